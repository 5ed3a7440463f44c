#include "properties/engine/observed/race_rows.h"

#include <algorithm>
#include <map>

#include "simnet/calls/sql.h"
#include "simnet/calls/words.h"
#include "system/text/json_text.h"
#include "system/text/plain_text.h"
#include "system/text/text.h"

namespace story {
namespace {

constexpr std::size_t kRowsOfShortRace = 18;
constexpr std::size_t kMostRowsOfRace = 24;
constexpr std::size_t kBriefAnswer_bytes = 90;
constexpr std::int64_t kLockWait_us = 150'000;  // a database that answers later has waited
constexpr const char* kImplicitCommit = "(the database commits)";

std::string brief_answer(const calls::Call& call, const traces::Redactor& redactor) {
  const std::string words = call.answer ? traces::plain_text(answer_words(call, redactor)) : "";
  return words == "SELECT 0" ? "no rows" : traces::shortened(words, kBriefAnswer_bytes);
}

// The call as far as this step concerns it.
calls::Call part_of(calls::Call call, const std::optional<RacingCall::Part>& part) {
  if (!part) {
    return call;
  }
  call.answer_transfer.sent_us = part->answered_us;
  if (part->is_commit) {
    call.request = {.operation = kImplicitCommit, .text = kImplicitCommit};
    call.answer = part->answer && part->answer->has_failed ? part->answer : std::nullopt;
  } else if (!part->sql.empty()) {
    const bool is_mysql = call.protocol == calls::Protocol::mysql;
    call.request =
        analyse(part->sql, is_mysql ? calls::Dialect::mysql : calls::Dialect::postgres).request;
    call.answer = part->answer;
  }
  return call;
}

class RaceRows {
 public:
  RaceRows(std::vector<RacingCall> racing, const std::vector<calls::Call>& calls,
           calls::Footprints& footprints)
      : racing_(std::move(racing)), calls_(calls), footprints_(footprints) {
    std::ranges::stable_sort(racing_, {}, &RacingCall::at_us);
    drop_immediate_commits();
  }

  // Returns how many calls it has dropped. A pause is only understood with the calls on the lease.
  std::size_t trim(bool has_pause) {
    const std::size_t before = racing_.size();
    drop_retries();
    const std::size_t without_retries = racing_.size();
    const calls::Footprint contested = read_alike_and_written();
    keep_if_long([&](const RacingCall& it) { return !follows_the_answer(it); });
    keep_if_long([&](const RacingCall& it) { return conflicts_with_another_column(it); });
    if (!contested.empty() && !has_pause) {
      keep_if_long([&](const RacingCall& it) { return concerns(it, contested); });
    }
    if (racing_.size() < without_retries) {
      keep([&](const RacingCall& it) { return !repeats_an_earlier_read(it); });
    }
    if (racing_.size() > kMostRowsOfRace) {
      constexpr auto kHalf = static_cast<std::ptrdiff_t>(kMostRowsOfRace / 2);
      racing_.erase(racing_.begin() + kHalf, racing_.end() - kHalf);
    }
    return before - racing_.size();
  }

  std::vector<Race::Row> rows(const traces::Redactor& redactor,
                              const std::optional<RacePause>& pause) const {
    const std::vector<CallKey> keys =
        keys_of(calls_, [](const calls::Call& it) { return it.request_transfer.sent_us; });
    std::multimap<std::int64_t, Race::Row> by_time;
    for (const RacingCall& it : racing_) {
      const calls::Call call = part_of(calls_[it.call], it.part);
      const bool is_part = it.part && (it.part->is_commit || !it.part->sql.empty());
      const std::string answer = it.was_refused ? "busy" : brief_answer(call, redactor);
      const std::int64_t answered_us = std::max(call.answer_transfer.sent_us, it.at_us);
      const bool has_waited = call.is_to_database() && answered_us - it.at_us > kLockWait_us;
      using Kind = Race::Row::Kind;
      const auto add = [&](Kind kind, const std::string& left, const std::string& right) {
        by_time.emplace(kind == Kind::call || kind == Kind::waits ? it.at_us : answered_us,
                        Race::Row{.column = it.column,
                                  .call = left,
                                  .answer = right,
                                  .kind = kind,
                                  .key = keys[it.call],
                                  .is_part = is_part});
      };
      if (it.is_request) {
        if (call.answer) {
          add(Kind::answers, "answers " + answer, "");
        }
      } else if (has_waited) {
        add(Kind::waits, brief_request(call, redactor), "waits");
        add(Kind::goes_on, "goes on", answer);
      } else {
        const std::string words = brief_request(call, redactor);
        const bool is_echo = !answer.empty() && words.starts_with(answer);  // as for COMMIT
        add(Kind::call, words, is_echo ? "" : answer);
      }
    }
    if (pause) {
      const std::string words =
          fmt::format("({:g} s pass)", traces::seconds(pause->lasts_ms * 1000));
      by_time.emplace(
          pause->at_us,
          Race::Row{.column = pause->column, .call = words, .answer = "", .is_part = true});
    }
    std::vector<Race::Row> all;
    for (auto& [at_us, row] : by_time) {
      all.push_back(std::move(row));
    }
    return all;
  }

 private:
  // A commit that the client has not asked for is only shown if another request comes before it.
  void drop_immediate_commits() {
    const auto immediate =
        std::ranges::unique(racing_, [](const RacingCall& a, const RacingCall& b) {
          return a.column == b.column && b.part && b.part->is_commit &&
                 !(b.part->answer && b.part->answer->has_failed) &&
                 !(a.part && a.part->answered_us - a.at_us > kLockWait_us);
        });
    racing_.erase(immediate.begin(), immediate.end());
  }

  // Such as those of a lock that is busy.
  void drop_retries() {
    const auto retries =
        std::ranges::unique(racing_, [this](const RacingCall& a, const RacingCall& b) {
          const calls::Call& call = calls_[a.call];
          return !b.part && a.column == b.column && a.was_refused == b.was_refused &&
                 call.request == calls_[b.call].request && call.answer == calls_[b.call].answer &&
                 (call.protocol == calls::Protocol::sqlite || call.request.only_reads());
        });
    racing_.erase(retries.begin(), retries.end());
  }

  template <class Test>
  void keep_if_long(const Test& test) {
    if (racing_.size() > kRowsOfShortRace) {
      keep(test);
    }
  }
  template <class Test>
  void keep(const Test& test) {
    std::vector<RacingCall> kept;
    std::ranges::copy_if(racing_, std::back_inserter(kept),
                         [&](const RacingCall& it) { return it.is_request || test(it); });
    racing_ = std::move(kept);
  }

  const calls::Footprint& footprint_of(const RacingCall& it) const {
    static const calls::Footprint kNone;
    return it.is_request ? kNone : footprints_.of(it.call);
  }

  // Such a call is often one of a job that the request has woken.
  bool follows_the_answer(const RacingCall& own) const {
    return std::ranges::any_of(racing_, [&](const RacingCall& it) {
      const calls::Call& request = calls_[it.call];
      return it.is_request && it.column == own.column && request.answer &&
             request.answer_transfer.sent_us < own.at_us;
    });
  }

  bool conflicts_with_another_column(const RacingCall& own) const {
    return std::ranges::any_of(racing_, [&](const RacingCall& other) {
      return other.column != own.column &&
             conflict(footprint_of(own), footprint_of(other), calls::Grain::rows);
    });
  }

  bool are_equal_reads(const RacingCall& a, const RacingCall& b) const {
    const calls::Call& call = calls_[a.call];
    return call.request.only_reads() && call.request == calls_[b.call].request &&
           call.answer == calls_[b.call].answer;
  }

  bool repeats_an_earlier_read(const RacingCall& own) const {
    return std::ranges::any_of(racing_, [&](const RacingCall& other) {
      return other.column == own.column && other.call < own.call && are_equal_reads(own, other);
    });
  }

  calls::Footprint read_alike_and_written() const {
    calls::Footprint written;
    for (const RacingCall& it : racing_) {
      if (!calls_[it.call].request.writes.empty()) {
        add_touches(written, footprint_of(it));
      }
    }
    std::erase_if(written, [](const calls::Touch& it) { return it.mode == calls::Mode::read; });
    calls::Footprint contested;
    for (const RacingCall& own : racing_) {
      const auto is_twin = [&](const RacingCall& other) {
        return other.column > own.column && are_equal_reads(own, other);
      };
      if (std::ranges::none_of(racing_, is_twin)) {
        continue;
      }
      for (const calls::Touch& read : footprint_of(own)) {
        if (!read.name.empty() && concerns({read}, written)) {
          add_touches(contested, {read});
        }
      }
    }
    return contested;
  }

  static bool concerns(const calls::Footprint& footprint, const calls::Footprint& data) {
    return std::ranges::any_of(footprint, [&](const calls::Touch& touch) {
      const bool is_snapshot = touch.mode == calls::Mode::read && touch.name.empty();
      return !is_snapshot && std::ranges::any_of(data, [&](const calls::Touch& other) {
        return overlap(touch, other, calls::Grain::rows);
      });
    });
  }
  bool concerns(const RacingCall& it, const calls::Footprint& data) const {
    return concerns(footprint_of(it), data);
  }

  std::vector<RacingCall> racing_;
  const std::vector<calls::Call>& calls_;
  calls::Footprints& footprints_;
};

}  // namespace

std::string brief_request(const calls::Call& call, const traces::Redactor& redactor) {
  constexpr std::size_t kLongestColumns_bytes = 80;
  constexpr std::size_t kHead_bytes = 130;
  constexpr std::size_t kTail_bytes = 70;  // the parameters stand at the end
  std::string words = traces::plain_text(request_words(call, redactor));
  words.erase(0, words.find_first_not_of(' '));
  const auto repeated =
      std::ranges::unique(words, [](char a, char b) { return a == ' ' && b == ' '; });
  words.erase(repeated.begin(), repeated.end());
  words.erase(words.find_last_not_of(' ') + 1);
  if (const std::size_t from = words.find(" FROM ");
      words.starts_with("SELECT ") && from != std::string::npos && from > kLongestColumns_bytes) {
    words.replace(0, from, "SELECT ...");
  }
  if (words.size() <= kHead_bytes + kTail_bytes) {
    return words;
  }
  // The second cut may fall into a character.
  return traces::shortened(words, kHead_bytes) +
         traces::plain_text(words.substr(words.size() - kTail_bytes));
}

Race race_of(std::vector<std::string> columns, std::vector<RacingCall> racing,
             const std::vector<calls::Call>& calls, calls::Footprints& footprints,
             const traces::Redactor& redactor, const std::optional<RacePause>& pause) {
  RaceRows rows(std::move(racing), calls, footprints);
  const std::size_t left_out = rows.trim(pause.has_value());
  return {.columns = std::move(columns), .rows = rows.rows(redactor, pause), .left_out = left_out};
}

}  // namespace story
