#include "traces/explain/row_choice.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "traces/explain/outside_writes.h"
#include "traces/explain/related_calls.h"
#include "traces/explain/stale_reads.h"

namespace run_diff {
namespace {

using story::kNobody;

class RowChooser {
 public:
  explicit RowChooser(const RowComparison& rows)
      : rows_(rows), compared_(rows.compared), run_(compared_.failing) {
    for (const std::size_t call : compared_.struck) {
      const std::vector<std::size_t> actor = calls_of_actor(run_, call);
      of_struck_.insert(actor.begin(), actor.end());
    }
  }

  // First what shows a cause, then the rest of each row's history.
  std::vector<CallGroup> choose() {
    constexpr std::size_t kMostRows = 12;
    constexpr std::size_t kFirstRows = 2;
    const std::vector<StaleRead> stale = suspect_reads();
    const OutsideWrites outside = outside_writes(compared_);
    const std::span wrong =
        std::span(rows_.wrong_rows).first(std::min(rows_.wrong_rows.size(), kMostRows));
    if (!compared_.struck.empty()) {
      add({compared_.struck.back()});
    }
    add(named_pair_of_writes(compared_));
    if (!stale.empty()) {
      add_stale_read(stale.front());
    }
    if (!outside.added.empty()) {
      const std::size_t write = moving_step_of(outside.added.front());
      add_added_write(write, twin_of(compared_, write));
    }
    for (std::size_t i = 0; i < wrong.size(); ++i) {
      if (i == kFirstRows) {
        add_details(stale, outside);
      }
      add_first_difference(wrong[i]);
    }
    if (wrong.size() <= kFirstRows) {
      add_details(stale, outside);
    }
    for (const WrongRow& row : wrong) {
      add_history(row);
    }
    return std::move(groups_);
  }

 private:
  const Effect& own(std::size_t effect) const { return rows_.failing.all()[effect]; }

  CallGroup& add(const std::vector<std::size_t>& calls) {
    CallGroup& group = groups_.emplace_back();
    for (const std::size_t call : calls) {
      if (call != kNobody && !run_.is_of_final_check(call) &&
          run_.calls[call].sent_us <= compared_.violation.at_us) {
        group.calls.push_back({.call = call});
      }
    }
    return group;
  }

  void add_effects(const std::vector<std::size_t>& effects) {
    std::vector<std::size_t> calls;
    std::vector<std::size_t> without_statement;
    for (const std::size_t effect : effects) {
      const std::size_t call = own(effect).call;
      calls.push_back(call);
      if (call == kNobody || !run_.calls[call].is_to_database()) {
        without_statement.push_back(effect);
      }
    }
    add(calls).effects = without_statement;
  }

  // The place of the first wrong row that the request or job of this call has made differ.
  std::size_t rank_of_actor(std::size_t call) const {
    const std::vector<std::size_t> actor = calls_of_actor(run_, call);
    const auto is_its = [&](std::size_t effect) {
      return std::ranges::count(actor, own(effect).call) > 0;
    };
    const auto found = std::ranges::find_if(rows_.wrong_rows, [&](const WrongRow& row) {
      return row.own != nullptr &&
             std::ranges::any_of(rows_.passing ? row.added : row.own->effects, is_its);
    });
    return found == rows_.wrong_rows.end()
               ? kNobody
               : static_cast<std::size_t>(found - rows_.wrong_rows.begin());
  }

  // Without those that the passing run has too, which do no harm.
  std::vector<StaleRead> suspect_reads() const {
    std::set<std::string> harmless;
    const auto key_of = [](const Run& run, const RowEffects& effects, const StaleRead& it) {
      return site_key(run, it.read) + site_key(run, effects.all()[it.effect].call) +
             site_key(run, it.write) + answer_key(run.calls[it.write]);
    };
    if (rows_.passing && compared_.passing) {
      for (const StaleRead& it : stale_reads(*compared_.passing, *rows_.passing)) {
        harmless.insert(key_of(*compared_.passing, *rows_.passing, it));
      }
    }
    using Rank = std::tuple<bool, bool, bool, bool, bool, std::size_t>;
    std::multimap<Rank, StaleRead> ranked;
    for (const StaleRead& it : stale_reads(run_, rows_.failing)) {
      const Effect& rival = own(it.effect);
      const WrongRow* const row = rows_.wrong_row_of(rival);
      const std::size_t place = std::min(
          {rank_of_actor(it.read), rank_of_actor(rival.call),
           row == nullptr ? kNobody : static_cast<std::size_t>(row - rows_.wrong_rows.data())});
      const bool is_struck = of_struck_.contains(it.read) || of_struck_.contains(rival.call);
      const bool is_known = harmless.contains(key_of(run_, rows_.failing, it));
      if (place != kNobody ? is_struck || !is_known : !is_known && (is_struck || !rows_.passing)) {
        ranked.emplace(Rank(place == kNobody, !is_struck, it.is_read_again,
                            !may_share_data(run_.calls[it.write], run_.calls[it.read]),
                            compared_.change_of(it.write) == Alignment::Change::none, place),
                       it);
      }
    }
    std::vector<StaleRead> all;
    for (const auto& [rank, it] : ranked) {
      all.push_back(it);
    }
    return all;
  }

  // With the rival's equal read, and with its write to where the reader has written.
  void add_stale_read(const StaleRead& it) {
    const std::size_t rival = own(it.effect).call;
    std::vector calls{it.read, rival, it.write};
    std::size_t equal_read = kNobody;
    std::size_t beside = kNobody;
    for (const std::size_t call : calls_of_actor(run_, rival)) {
      const story::CallRow& theirs = run_.calls[call];
      if (call < rival && theirs.operation == run_.calls[it.read].operation) {
        equal_read = call;
      } else if (theirs.access == story::CallRow::Access::write &&
                 theirs.callee == run_.calls[it.write].callee &&
                 theirs.callee != run_.calls[rival].callee) {
        beside = call;
      }
    }
    add(calls).is_stale_read = true;
    add({equal_read, beside});
  }

  void add_added_write(std::size_t write, std::size_t twin) {
    add({write, twin});
    if (twin != kNobody && creator_of(run_, write) != creator_of(run_, twin)) {
      add({creator_of(run_, write), creator_of(run_, twin)});
    }
    for (const std::size_t call : basis_of(compared_, run_, write)) {
      add({call});
    }
  }

  // If the write makes a payment: the first write that goes on with it, such as its confirmation,
  // because only that moves money. Otherwise the write itself.
  std::size_t moving_step_of(std::size_t write) const {
    for (std::size_t i = write + 1; i < run_.calls.size(); ++i) {
      const story::CallRow& call = run_.calls[i];
      if (call.callee == run_.calls[write].callee && call.access == story::CallRow::Access::write &&
          call.sent_us <= compared_.violation.at_us && creator_of(run_, i) == write) {
        return i;
      }
    }
    return write;
  }

  // Where the same request, and its last retry, have stopped instead. For a job: its next look at
  // the row.
  void add_why_missing(const Run& passing, std::size_t write, story::Time_us from_us) {
    const std::size_t group = passing.group_of(write);
    const auto partner = std::ranges::find(compared_.alignment.partners, group);
    if (passing.is_request(group) && partner != compared_.alignment.partners.end()) {
      const auto first = static_cast<std::size_t>(partner - compared_.alignment.partners.begin());
      std::size_t last = first;
      for (std::size_t i = first + 1; i < run_.calls.size(); ++i) {
        last = run_.group_of(i) == i && run_.is_retry(i, first) ? i : last;
      }
      std::vector<std::size_t> actor = calls_of_actor(run_, last);
      std::erase_if(actor, [&](std::size_t it) {
        return !run_.calls[it].is_to_database() || run_.calls[it].data.empty() ||
               run_.is_routine(it);
      });
      add(actor.empty()
              ? std::vector{last}
              : std::vector{actor.back(), latest_write_before(run_, rows_.failing, actor.back())});
      return;
    }
    for (const std::size_t read : basis_of(compared_, passing, write)) {
      for (std::size_t i = 0; i < run_.calls.size(); ++i) {
        if (run_.calls[i].sent_us > from_us && site_key(run_, i) == site_key(passing, read) &&
            !run_.calls[i].has_failed && run_.calls[i].answered_us != story::kNever &&
            (run_.calls[i].request == passing.calls[read].request ||
             masked(run_.calls[i].request) == masked(passing.calls[read].request))) {
          add({i});
          return;
        }
      }
    }
  }

  void add_missing_write(std::size_t write, const RowLife* row) {
    if (write == kNobody || !compared_.passing) {
      return;
    }
    const std::size_t last = row == nullptr ? kNobody : row->effects.back();
    const auto partner = std::ranges::find(compared_.alignment.partners, write);
    const auto tried = static_cast<std::size_t>(partner - compared_.alignment.partners.begin());
    if (partner == compared_.alignment.partners.end()) {
      add({}).calls.push_back({.call = write, .is_missing = true});
    } else if (run_.calls[tried].is_sql() && run_.calls[tried].committed_us == story::kNever &&
               run_.is_request(run_.group_of(tried))) {
      add({tried});
    } else {  // it is made, with another effect
      add_added_write(tried, kNobody);
      return;
    }
    add_why_missing(
        *compared_.passing, write,
        last == kNobody ? compared_.passing->calls[write].sent_us : own(last).change->at_us);
    add({last == kNobody ? kNobody : own(last).call});
  }

  // The first write that only this run has, between its neighbours; of a counter, beside the equal
  // write before it.
  void add_first_difference(const WrongRow& row) {
    if (!row.added.empty()) {
      const std::size_t first = row.added.front();
      const std::vector<std::size_t>& all = row.own->effects;
      const auto at = std::ranges::find(all, first);
      const std::size_t call = own(first).call;
      std::vector effects{first};
      if (all.size() <= kShortHistory && at + 1 != all.end()) {
        effects.push_back(*(at + 1));
      }
      add_effects(effects);
      add({nearest_request_about(run_, own(first))});
      if (call != kNobody && !row.missing.empty() && rows_.passing && compared_.passing) {
        const std::size_t other = rows_.passing->all()[row.missing.front()].call;
        if (other != kNobody &&
            compared_.passing->calls[other].operation == run_.calls[call].operation) {
          add({unused_read_of(run_, call, compared_.passing->calls[other])});
        }
      }
      if (call != kNobody && run_.calls[call].is_to_database()) {
        add_added_write(call, twin_of(compared_, call));
      }
      if (at != all.begin() && (all.size() <= kShortHistory || call == kNobody)) {
        add_effects({*(at - 1)});
      }
    }
    if (!row.missing.empty() && rows_.passing) {
      add_missing_write(rows_.passing->all()[row.missing.front()].call, row.own);
    }
  }

  void add_details(const std::vector<StaleRead>& stale, const OutsideWrites& outside) {
    if (!outside.missing.empty()) {
      add_missing_write(outside.missing.front(), nullptr);
    }
    for (const std::size_t call : compared_.struck) {
      add({call});
    }
    if (stale.size() > 1) {
      add_stale_read(stale[1]);
    }
    for (const std::size_t call : compared_.struck) {
      add_repeated_write(run_.group_of(call));
    }
    if (!compared_.struck.empty()) {
      add_left_behind(compared_.struck.back());
    }
  }

  // The last write that the request or job of a struck call has made for good before it. A retry
  // finds that, and may take it for the whole work.
  void add_left_behind(std::size_t struck) {
    const std::vector<std::size_t> actor = calls_of_actor(run_, struck);
    const auto last = std::find_if(actor.rbegin(), actor.rend(), [&](std::size_t call) {
      const story::CallRow& it = run_.calls[call];
      return call < struck && it.caller == run_.calls[struck].caller &&
             it.access == story::CallRow::Access::write && has_changed_rows(it) && !it.has_failed &&
             !it.is_uncommitted() && !run_.is_routine(call);
    });
    add({last == actor.rend() ? kNobody : *last});
  }

  // The first write that a retry of this request has made once more. Its row may be gone at once,
  // as that of a job in a queue is.
  void add_repeated_write(std::size_t request) {
    for (std::size_t i = request + 1; i < run_.calls.size() && run_.is_request(request); ++i) {
      const story::CallRow& call = run_.calls[i];
      if (call.is_to_database() && call.access == story::CallRow::Access::write &&
          has_changed_rows(call) && !run_.is_routine(i) && run_.group_of(i) != request &&
          run_.is_retry(run_.group_of(i), request) && twin_of(compared_, i) != kNobody) {
        add({i, twin_of(compared_, i)});
        return;
      }
    }
  }

  void add_history(const WrongRow& row) {
    if (row.own == nullptr) {
      return;
    }
    const bool is_short = row.own->effects.size() <= kShortHistory || !rows_.passing;
    const std::vector<std::size_t>& effects = is_short ? row.own->effects : row.added;
    for (auto effect = effects.rbegin(); effect != effects.rend(); ++effect) {
      add_effects({*effect});
    }
  }

  static constexpr std::size_t kShortHistory = 6;  // a longer one is that of a counter

  const RowComparison& rows_;
  const Comparison& compared_;
  const Run& run_;
  std::set<std::size_t> of_struck_;  // the calls of their requests and jobs
  std::vector<CallGroup> groups_;
};

}  // namespace

std::vector<CallGroup> choose_by_rows(const RowComparison& rows) {
  return RowChooser(rows).choose();
}

}  // namespace run_diff
