#include "traces/explain/race.h"

#include <algorithm>
#include <set>

#include "traces/explain/call_words.h"
#include "traces/explain/doubled_effects.h"
#include "traces/explain/lost_update.h"
#include "traces/explain/short_text.h"
#include "traces/explain/subject.h"

namespace run_diff {
namespace {

using story::kNobody;
using story::Race;
using RowKind = Race::Row::Kind;

constexpr std::size_t kMostLinesOfRace = 19;

std::string title_of_group(const Run& run, std::size_t call) {
  constexpr std::size_t kTitle_bytes = 70;
  const std::size_t group = run.group_of(call);
  return run.is_request(group) ? run.story.hosts[run.calls[group].caller].name + ": " +
                                     cut_in_the_middle(brief_route(run, group), kTitle_bytes)
                               : ends_of(run, call);
}

Race race_of_groups(const Run& run, const LostUpdate& reads) {
  Race race;
  race.is_suspected = true;
  const std::vector<story::CallKey> keys = story::keys_of(run.calls, &story::CallRow::sent_us);
  std::multimap<story::Time_us, Race::Row> by_time;
  for (const std::size_t read : reads) {
    const bool has_request = run.is_request(run.group_of(read));
    constexpr story::Time_us kOneJob_us = 1'000'000;
    for (std::size_t i = 0; i < run.calls.size(); ++i) {
      const story::CallRow& call = run.calls[i];
      const bool is_of_job = !has_request && i > read &&
                             call.connection == run.calls[read].connection &&
                             call.sent_us < run.calls[read].sent_us + kOneJob_us;
      if (call.is_to_database() && (run.group_of(i) == run.group_of(read) || is_of_job)) {
        by_time.emplace(
            run.time_of(i),
            Race::Row{.column = race.columns.size(), .call = {}, .answer = {}, .key = keys[i]});
      }
    }
    race.columns.push_back(title_of_group(run, read));
  }
  for (auto& [at_us, row] : by_time) {
    race.rows.push_back(std::move(row));
  }
  return race;
}

// The first one that has most of the `telling` calls, and then most words of the violation. It must
// be about what that names. A request and
// its retry read alike in a correct program too, and the timeline shows both.
Race race_of_lost_update(const Comparison& compared, const std::set<std::size_t>& telling) {
  const Run& run = compared.failing;
  std::set<std::string> harmless;  // sites
  if (compared.passing) {
    for (const LostUpdate& reads : lost_updates(*compared.passing)) {
      harmless.insert(site_key(*compared.passing, reads[0]));
    }
  }
  const std::vector<bool> is_about = calls_about(run, compared.named);
  std::vector<LostUpdate> all = lost_updates(run);
  std::erase_if(all, [&](const LostUpdate& reads) {
    return run.calls[reads[1]].sent_us > compared.violation.at_us ||
           (run.is_request(run.group_of(reads[0])) && !compared.struck.empty() &&
            run.is_retry(run.group_of(reads[0]), run.group_of(reads[1]))) ||
           harmless.contains(site_key(run, reads[0])) ||
           (!compared.named.empty() && !(is_about[reads[0]] && is_about[reads[1]]));
  });
  const auto relevance = [&](const LostUpdate& reads) {
    const auto is_in_race = [&](std::size_t call) {
      return run.group_of(call) == run.group_of(reads[0]) ||
             run.group_of(call) == run.group_of(reads[1]);
    };
    const auto is_named = [&](std::string_view word) {
      return compared.words.contains(stem_of(word));
    };
    return std::pair(std::ranges::count_if(telling, is_in_race),
                     std::ranges::count_if(words_in(run.calls[reads[0]].request), is_named));
  };
  return all.empty() ? Race() : race_of_groups(run, *std::ranges::max_element(all, {}, relevance));
}

class RaceTrimmer {
 public:
  RaceTrimmer(const Comparison& compared, Race race, std::set<std::size_t> telling = {})
      : compared_(compared),
        run_(compared.failing),
        race_(std::move(race)),
        telling_(std::move(telling)) {
    for (const story::CallKey& key : story::keys_of(run_.calls, &story::CallRow::sent_us)) {
      indexes_.emplace(key, indexes_.size());
    }
  }

  Race trimmed(bool is_of_order) {
    drop([this](const Race::Row& row) {
      return call_of(row)->protocol == calls::Protocol::unknown;
    });
    reword(kLongRow_bytes);
    drop_if_long([this](const Race::Row& row) {
      const story::CallRow& call = *call_of(row);
      return call.access == story::CallRow::Access::other && !call.has_failed &&
             call.operation != "COMMIT" && call.operation != "EXEC" && call.operation != "ROLLBACK";
    });
    drop_if_long([this](const Race::Row& row) { return is_alone_with_its_data(row); });
    drop_if_long([this](const Race::Row& row) { return is_routine(row); });
    if (is_long() && has_equal_reads()) {
      drop([this](const Race::Row& row) { return !is_contested(row); });
    }
    drop_if_long([this](const Race::Row& row) { return is_needless_read(row); });
    if (std::ranges::any_of(race_.rows, [this](const Race::Row& row) { return is_telling(row); })) {
      drop_if_long([this](const Race::Row& row) { return !call_of(row)->data.empty(); });
    }
    if (!is_of_order) {
      add_effects_that_fit();
    }
    if (race_.left_out > 0) {
      drop([this](const Race::Row& row) { return is_idle_commit(row); });
    }
    if (is_long()) {
      reword(kShortRow_bytes);
    }
    if (is_of_order) {
      return std::move(race_);
    }
    if (is_retry_beside_slow_service()) {
      return {};
    }
    const bool is_of_two_requests = retitle();
    return !is_long() && (is_of_two_requests || has_equal_reads()) ? std::move(race_) : Race();
  }

 private:
  static constexpr std::size_t kLongRow_bytes = 130;
  static constexpr std::size_t kShortRow_bytes = 70;
  static constexpr std::size_t kAnswer_bytes = 80;

  // kNobody for a lock of SQLite.
  std::size_t index_of(const Race::Row& row) const {
    const auto found = indexes_.find(row.key);
    return found == indexes_.end() ? kNobody : found->second;
  }
  const story::CallRow* call_of(const Race::Row& row) const {
    return index_of(row) == kNobody ? nullptr : &run_.calls[index_of(row)];
  }
  bool is_telling(const Race::Row& row) const { return telling_.contains(index_of(row)); }
  bool is_long() const { return lines_of_race(race_) > kMostLinesOfRace; }

  void reword(std::size_t most_bytes) {
    for (Race::Row& row : race_.rows) {
      const std::size_t call = index_of(row);
      if (call == kNobody || row.kind == RowKind::answers || row.is_part) {
        continue;
      }
      if (row.kind != RowKind::goes_on) {
        row.call = cut_in_the_middle(brief_request(run_, call, {}), most_bytes);
      }
      if (row.kind != RowKind::waits && run_.calls[call].answered_us != story::kNever) {
        const std::string answer = cut_in_the_middle(brief_answer(run_, call), kAnswer_bytes);
        const bool is_echo =
            row.call.starts_with(answer) || (row.call == "COMMIT" && answer == "OK");
        row.answer = is_echo ? "" : answer;
      }
    }
  }

  void add_effects_that_fit() {
    const Race before = race_;
    if (add_doubled_effects(compared_, race_)) {
      reword(kLongRow_bytes);
      drop_if_long([this](const Race::Row& row) { return is_idle_write(row); });
      race_ = is_long() ? before : race_;
    }
  }

  template <class Test>
  void drop(const Test& is_dropped) {
    std::vector<Race::Row> kept;
    for (const Race::Row& row : race_.rows) {
      if (call_of(row) == nullptr || row.kind == RowKind::answers || is_telling(row) ||
          !is_dropped(row)) {
        kept.push_back(row);
      } else if (row.kind != RowKind::goes_on) {
        ++race_.left_out;
      }
    }
    race_.rows = std::move(kept);
  }
  template <class Test>
  void drop_if_long(const Test& is_dropped) {
    if (is_long()) {
      drop(is_dropped);
    }
  }

  template <class Test>
  bool any_other(const Race::Row& own, bool in_same_column, const Test& test) const {
    return std::ranges::any_of(race_.rows, [&](const Race::Row& other) {
      return (other.column == own.column) == in_same_column && other.key != own.key &&
             other.kind != RowKind::answers && call_of(other) != nullptr && test(*call_of(other));
    });
  }

  // No other column touches its data, or nobody changes it.
  bool is_alone_with_its_data(const Race::Row& row) const {
    const story::CallRow& own = *call_of(row);
    const auto shares = [&](const story::CallRow& other) { return may_share_data(own, other); };
    const auto writes = [&](const story::CallRow& other) {
      return shares(other) && other.access == story::CallRow::Access::write;
    };
    const bool is_written =
        writes(own) || any_other(row, true, writes) || any_other(row, false, writes);
    return !own.data.empty() && !(is_written && any_other(row, false, shares));
  }

  bool is_routine(const Race::Row& row) const {
    return !call_of(row)->data.empty() && run_.is_routine(index_of(row));
  }

  bool is_read_alike(const Race::Row& row) const {
    const story::CallRow& own = *call_of(row);
    return own.access == story::CallRow::Access::read &&
           any_other(row, false, [&](const story::CallRow& other) {
             return other.request == own.request && other.answer == own.answer;
           });
  }

  // Whether it concerns data that both have read alike.
  bool is_contested(const Race::Row& own) const {
    return call_of(own)->data.empty() || std::ranges::any_of(race_.rows, [&](const Race::Row& row) {
             return call_of(row) != nullptr && is_read_alike(row) &&
                    may_share_data(*call_of(row), *call_of(own));
           });
  }

  // In no column has this statement changed a row.
  bool is_idle_write(const Race::Row& row) const {
    const story::CallRow& own = *call_of(row);
    return own.is_sql() && own.access == story::CallRow::Access::write && !own.has_failed &&
           row.kind == RowKind::call && !has_changed_rows(own) &&
           !any_other(row, false, [&](const story::CallRow& other) {
             return other.operation == own.operation && has_changed_rows(other);
           });
  }

  // No other call of its transaction has a row.
  bool is_idle_commit(const Race::Row& row) const {
    const story::CallRow& own = *call_of(row);
    return own.is_sql() && own.data.empty() &&
           !any_other(row, true, [&](const story::CallRow& other) {
             return other.transaction == own.transaction && !other.data.empty();
           });
  }

  // The reads that both have made show the race, and those that wait for a lock.
  bool is_needless_read(const Race::Row& row) const {
    const story::CallRow& own = *call_of(row);
    const bool is_repeated = any_other(row, true, [&](const story::CallRow& other) {
      return other.sent_us < own.sent_us && other.request == own.request &&
             other.answer == own.answer;
    });
    return own.access == story::CallRow::Access::read && row.kind == RowKind::call &&
           (is_repeated || (has_equal_reads() && !is_read_alike(row)));
  }

  bool has_equal_reads() const {
    return std::ranges::any_of(race_.rows, [this](const Race::Row& row) {
      return call_of(row) != nullptr && is_read_alike(row);
    });
  }

  // A request and its retry overlap in a correct program too while another service is slow. Then
  // the calls to that service tell more than columns.
  bool is_retry_beside_slow_service() const {
    const auto is_to_database = [this](std::size_t call) {
      return run_.calls[call].is_to_database();
    };
    if (compared_.struck.empty() || std::ranges::any_of(compared_.struck, is_to_database)) {
      return false;
    }
    std::set<std::pair<std::size_t, std::size_t>> requests;  // with their columns
    for (const Race::Row& row : race_.rows) {
      if (index_of(row) != kNobody && run_.is_request(run_.group_of(index_of(row)))) {
        requests.emplace(run_.group_of(index_of(row)), row.column);
      }
    }
    return std::ranges::any_of(requests, [&](const auto& one) {
      return std::ranges::any_of(requests, [&](const auto& other) {
        return one.second != other.second && run_.is_retry(one.first, other.first);
      });
    });
  }

  // Returns whether each column has a single request.
  bool retitle() {
    bool is_single = true;
    for (std::size_t column = 0; column < race_.columns.size(); ++column) {
      std::vector<std::string> titles;
      for (const Race::Row& row : race_.rows) {
        if (row.column == column && index_of(row) != kNobody &&
            std::ranges::count(titles, title_of_group(run_, index_of(row))) == 0) {
          titles.push_back(title_of_group(run_, index_of(row)));
        }
      }
      if (!titles.empty()) {
        race_.columns[column] =
            titles.front() +
            (titles.size() == 1 ? "" : ", and " + std::to_string(titles.size() - 1) + " more");
      }
      is_single = is_single && titles.size() <= 1 &&
                  std::ranges::count(race_.rows, column, &Race::Row::column) != 0;
    }
    return is_single;
  }

  const Comparison& compared_;
  const Run& run_;
  Race race_;
  const std::set<std::size_t> telling_;
  std::map<story::CallKey, std::size_t> indexes_;  // of the calls
};

}  // namespace

story::Race shown_race(const Comparison& comparison, const std::set<std::size_t>& telling) {
  const story::Story& story = comparison.failing.story;
  if (!comparison.is_whole_story()) {
    return story.race;
  }
  if (!story.race.columns.empty()) {
    const bool is_of_order = story.recipe.faults == 0;
    if (Race race =
            RaceTrimmer(comparison, story.race, is_of_order ? telling : std::set<std::size_t>())
                .trimmed(is_of_order);
        !race.columns.empty()) {
      return race;
    }
  }
  Race suspected = race_of_lost_update(comparison, telling);
  return suspected.columns.empty() ? suspected
                                   : RaceTrimmer(comparison, std::move(suspected)).trimmed(false);
}

std::size_t lines_of_race(const story::Race& race) {
  constexpr std::size_t kAllColumns = 96;
  constexpr std::size_t kGapAndIndent = 4;
  std::size_t lines = 0;
  for (const Race::Row& row : race.rows) {
    lines += lines_of_words(row.call + (row.answer.empty() ? "" : " → " + row.answer),
                            (kAllColumns / race.columns.size()) - kGapAndIndent);
  }
  return lines;
}

}  // namespace run_diff
