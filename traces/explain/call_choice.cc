#include "traces/explain/call_choice.h"

#include <algorithm>

#include "traces/explain/subject.h"

namespace run_diff {
namespace {

using Access = story::CallRow::Access;
using Change = Alignment::Change;

// The points of a call. It is shown from kEnough on, as far as there is room.
constexpr int kEnough = 48;
constexpr int kEnoughBesideRace = 85;
constexpr int kForStruck = 1000;
constexpr int kForServiceWrite = 55;  // over HTTP, as a payment
constexpr int kForWrite = 40;
constexpr int kForRead = 15;  // also a request, which comes with any of its calls
constexpr int kForDifference = 35;
constexpr int kForError = 25;
constexpr int kForStruckRequest = 25;
constexpr int kForCause = 55;
constexpr int kForNamedId = 60;  // shared by the writes that have it
constexpr int kForSubject = 10;
constexpr int kForWord = 8;
constexpr int kAgainstRoutine = 45;
constexpr int kAgainstRepetition = 30;  // for each equal call beyond the second
constexpr int kAgainstConsequence = 3;  // for each differing group that comes earlier

class CallRanker {
 public:
  CallRanker(const Comparison& comparison, const story::Race& race)
      : compared_(comparison),
        race_(race),
        run_(comparison.failing),
        keys_(story::keys_of(run_.calls, &story::CallRow::sent_us)),
        is_about_(calls_about(run_, comparison.subject)) {
    classify_sites();
    find_struck_groups();
    favour_named_ids();
    for (const story::Span& span : run_.story.spans) {
      if (span.family == "disk" && span.until_us <= compared_.violation.at_us &&
          !compared_.struck.empty()) {
        favour_lost_write(span);
      }
    }
  }

  std::vector<RankedCall> rank() {
    std::vector<RankedCall> ranked = calls_of_failing_run();
    add_missing(ranked);
    const int enough = race_.rows.empty() ? kEnough : kEnoughBesideRace;
    std::erase_if(ranked, [&](const RankedCall& it) {
      return it.points < enough || (!it.is_missing && is_in_race(it.call));
    });
    std::ranges::sort(ranked, {}, [](const RankedCall& it) {
      return std::tuple(-it.points, it.is_missing, it.call);
    });
    return ranked;
  }

 private:
  bool is_in_race(std::size_t call) const {
    return std::ranges::count(race_.rows, keys_[call], &story::Race::Row::key) != 0;
  }

  // A call may be given to the wrong group, so the majority decides what a site is.
  void classify_sites() {
    std::map<std::string, int> balance;
    std::map<std::string, std::size_t> of_jobs;
    for (std::size_t i = 0; i < run_.calls.size(); ++i) {
      const bool is_in_request = run_.is_request(run_.group_of(i));
      balance[site_key(run_, i)] += run_.is_request(i) ? 1 : is_in_request ? -1 : 0;
      of_jobs[site_key(run_, i)] += is_in_request ? 0 : 1;
    }
    constexpr std::size_t kCallsOfChore = 12;
    for (const auto& [site, surplus] : balance) {
      if (surplus > 0) {
        requests_.insert(site);
      } else if (of_jobs[site] >= kCallsOfChore) {
        chores_.insert(site);
      }
    }
  }

  // A retry or a copy of a struck request belongs to it.
  void find_struck_groups() {
    for (std::size_t i = 0; i < run_.calls.size(); ++i) {
      const auto is_equal = [&](std::size_t struck) {
        return run_.is_retry(i, run_.group_of(struck));
      };
      if (run_.is_request(i) && std::ranges::any_of(compared_.struck, is_equal)) {
        struck_groups_.insert(i);
      }
    }
    for (const std::size_t call : compared_.struck) {
      struck_groups_.insert(run_.group_of(call));
    }
  }

  // The fewer writes have such an id, the more each of them says.
  void favour_named_ids() {
    for (const std::string& id : compared_.named) {
      std::vector<std::size_t> writes;
      for (std::size_t i = 0; i < run_.calls.size(); ++i) {
        if (run_.calls[i].access == Access::write && run_.ids.of(i).contains(id) &&
            !requests_.contains(site_key(run_, i))) {
          writes.push_back(i);
        }
      }
      for (const std::size_t call : writes) {
        extra_[call] = std::max(extra_[call], kForNamedId / static_cast<int>(writes.size()));
      }
    }
  }

  // The last write before a power loss is the first that it takes.
  void favour_lost_write(const story::Span& loss) {
    for (std::size_t i = run_.calls.size(); i-- > 0;) {
      const story::CallRow& call = run_.calls[i];
      if (call.callee == loss.hosts.front() && call.access == Access::write && is_about_[i] &&
          call.arrived_us != story::kNever && call.arrived_us <= loss.until_us &&
          std::ranges::count(compared_.struck, i) == 0) {
        extra_[i] = kForCause;
        return;
      }
    }
  }

  // For the name of a table or route, and for a value that it writes, such as a state.
  int points_for_words(const story::CallRow& call) const {
    const auto has_word = [this](const std::string& text) { return compared_.has_word_of(text); };
    const bool writes_word =
        call.is_sql() && call.access == Access::write &&
        std::ranges::any_of(call.request_values, has_word, &story::NamedValue::second);
    return (std::ranges::any_of(call.data, has_word) ? kForWord : 0) +
           (writes_word ? 2 * kForWord : 0);
  }

  // What does not depend on the other run. 0: it is never shown.
  int points_of(const Run& run, std::size_t index, const Ids& subject) const {
    const story::CallRow& call = run.calls[index];
    const bool is_lost_commit = call.operation == "COMMIT" && call.is_unanswered();
    if (run.is_of_final_check(index) || call.protocol == calls::Protocol::unknown ||
        (call.access == Access::other && !call.has_failed && !is_lost_commit)) {
      return 0;
    }
    const std::string site = site_key(run, index);
    int points = call.access == Access::read || requests_.contains(site)         ? kForRead
                 : call.is_http() && run.story.hosts[call.caller].role != "user" ? kForServiceWrite
                                                                                 : kForWrite;
    points += have_one_in_common(run.ids.of(index), subject) ? kForSubject : 0;
    points += points_for_words(call);
    return std::max(1, points - (run.is_routine(index) ? kAgainstRoutine : 0));
  }

  int points_for_difference(std::size_t index) const {
    const story::CallRow& call = run_.calls[index];
    const bool has_gone_wrong = call.has_failed || call.is_unanswered() || call.is_uncommitted();
    if (compared_.change_of(index) == Change::none) {
      const bool is_chore = chores_.contains(site_key(run_, index)) && !extra_.contains(index);
      return has_gone_wrong && (!compared_.passing || !call.has_failed) ? kForError
             : is_chore                                                 ? -kForError
                                                                        : 0;
    }
    // A request that has no effect, such as an event that is ignored.
    const bool is_idle = requests_.contains(site_key(run_, index)) && !run_.is_request(index);
    return (is_idle ? 0 : kForDifference) + (has_gone_wrong ? kForError / 2 : 0);
  }

  std::string repetition_key(std::size_t index, bool with_answer) const {
    const story::CallRow& call = run_.calls[index];
    std::string key = site_key(run_, index) + (with_answer ? answer_key(call) : "");
    for (const auto& [name, value] : call.request_values) {
      key += masked(value);
    }
    return key + masked(call.request);
  }

  std::vector<RankedCall> calls_of_failing_run() const {
    std::vector<RankedCall> ranked;
    std::map<std::string, std::vector<std::size_t>> equals;  // in `ranked`
    std::set<std::size_t> differing_groups;
    for (std::size_t i = 0; i < run_.calls.size(); ++i) {
      const bool is_struck = std::ranges::count(compared_.struck, i) != 0;
      const bool is_of_struck = struck_groups_.contains(run_.group_of(i));
      if (run_.calls[i].sent_us > compared_.violation.at_us || !(is_about_[i] || is_of_struck)) {
        continue;
      }
      // An earlier fault often only prepares the last one, and its own row names the call.
      const int own = !is_struck                     ? points_of(run_, i, compared_.subject)
                      : i == compared_.struck.back() ? kForStruck
                                                     : kForWrite;
      if (own == 0) {
        continue;
      }
      std::vector<std::size_t>& earlier = equals[repetition_key(i, true)];
      const int extra = extra_.contains(i) && !run_.is_routine(i) ? extra_.at(i) : 0;
      const int repetitions =
          extra >= kForCause / 2 ? 0 : std::max(static_cast<int>(earlier.size()) - 1, 0);
      int points = own + extra + (run_.is_routine(i) ? 0 : points_for_difference(i)) +
                   (is_of_struck ? kForStruckRequest : 0) - (kAgainstRepetition * repetitions);
      if (compared_.change_of(i) != Change::none && points >= kEnough) {
        differing_groups.insert(run_.group_of(i));
        points -= kAgainstConsequence * (static_cast<int>(differing_groups.size()) - 1);
      }
      for (const std::size_t other : earlier) {
        ranked[other].equals.push_back(i);
      }
      earlier.push_back(ranked.size());
      ranked.push_back({.call = i, .points = points});
    }
    favour_earlier_writes(ranked);
    return ranked;
  }

  // An added write means little without the one that it repeats, and the one that it overwrites.
  // Beside a race or a system's own events, no other call is shown that the passing run has too.
  void favour_earlier_writes(std::vector<RankedCall>& ranked) const {
    std::map<std::size_t, int> raised;  // points, by place in `ranked`
    for (std::size_t place = 0; place < ranked.size(); ++place) {
      const std::size_t own = ranked[place].call;
      const auto is_write = [this](std::size_t call) {
        return run_.calls[call].access == Access::write && !run_.is_routine(call) &&
               !requests_.contains(site_key(run_, call)) &&
               run_.calls[call].answered_us != story::kNever;
      };
      if (compared_.change_of(own) != Change::added || !is_write(own)) {
        continue;
      }
      const auto raise_latest = [&](const auto& is_related, int less) {
        for (std::size_t earlier = place; earlier-- > 0;) {
          const std::size_t call = ranked[earlier].call;
          if (is_write(call) && run_.group_of(call) != run_.group_of(own) && is_related(call)) {
            raised[earlier] = std::max(raised[earlier], ranked[place].points - less);
            return;
          }
        }
      };
      raise_latest(
          [&](std::size_t call) {
            return repetition_key(call, false) == repetition_key(own, false);
          },
          0);
      raise_latest(
          [&](std::size_t call) {
            return race_.rows.empty() && run_.calls[own].is_sql() &&
                   may_share_data(run_.calls[call], run_.calls[own]) &&
                   !run_.calls[own].operation.starts_with("INSERT") &&
                   has_changed_rows(run_.calls[call]);
          },
          kForSubject);
    }
    for (std::size_t place = 0; place < ranked.size(); ++place) {
      RankedCall& it = ranked[place];
      const bool is_plain =
          compared_.change_of(it.call) == Change::none && it.points < kForStruck / 2;
      if (is_plain && !raised.contains(place) &&
          (!compared_.is_whole_story() || !race_.rows.empty())) {
        it.points = 0;
      }
      it.points = std::max(it.points, std::min(raised[place], it.points + kForCause));
    }
  }

  // As when a worker finishes what a request has left. Then neither call is a suspect.
  bool is_made_elsewhere(const story::CallRow& missing, std::vector<RankedCall>& ranked) const {
    const std::string words = masked(missing.request);
    const auto found = std::ranges::find_if(ranked, [&](const RankedCall& it) {
      return !it.is_missing && compared_.change_of(it.call) == Change::added &&
             run_.calls[it.call].answer == missing.answer &&
             masked(run_.calls[it.call].request) == words;
    });
    if (found == ranked.end() || !missing.is_to_database()) {
      return false;
    }
    found->points -= kForDifference;
    return true;
  }

  // A read that is missing changes nothing. Nor is a call missing that would come after the
  // failure.
  void add_missing(std::vector<RankedCall>& ranked) const {
    if (!compared_.passing) {
      return;
    }
    const Run& passing = *compared_.passing;
    const std::vector<bool> is_about = calls_about(passing, compared_.passing_subject);
    std::set<std::string> sites;
    std::set<std::size_t> groups;
    for (const std::size_t i : compared_.alignment.missing) {
      const int own = is_about[i] ? points_of(passing, i, compared_.passing_subject) : 0;
      if (own >= kForWrite && passing.calls[i].sent_us <= compared_.violation.at_us &&
          passing.story.hosts[passing.calls[i].caller].role != "user" &&
          !is_made_elsewhere(passing.calls[i], ranked) &&
          sites.insert(site_key(passing, i)).second) {
        groups.insert(passing.group_of(i));
        const int later =
            (3 * static_cast<int>(groups.size() - 1)) + static_cast<int>(sites.size());
        ranked.push_back({.call = i,
                          .is_missing = true,
                          .points = own + kForDifference - (kAgainstConsequence * later)});
      }
    }
  }

  const Comparison& compared_;
  const story::Race& race_;
  const Run& run_;
  const std::vector<story::CallKey> keys_;
  std::vector<bool> is_about_;
  std::set<std::size_t> struck_groups_;
  std::set<std::string> requests_;    // the sites at which calls are requests
  std::set<std::string> chores_;      // those that background jobs call again and again
  std::map<std::size_t, int> extra_;  // points, by call
};

}  // namespace

std::vector<RankedCall> rank_calls(const Comparison& comparison, const story::Race& race) {
  return CallRanker(comparison, race).rank();
}

}  // namespace run_diff
