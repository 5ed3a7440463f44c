#include "traces/explain/row_choice.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <tuple>

#include "traces/explain/outside_writes.h"
#include "traces/explain/stale_reads.h"

namespace run_diff {
namespace {

using story::kNobody;

bool has_value_in_common(const std::vector<story::NamedValue>& a,
                         const std::vector<story::NamedValue>& b) {
  return std::ranges::any_of(a, [&](const story::NamedValue& it) {
    return !it.second.empty() && std::ranges::count(b, it.second, &story::NamedValue::second) > 0;
  });
}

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
    if (!stale.empty()) {
      add_stale_read(stale.front());
    }
    if (!outside.added.empty()) {
      add_added_write(outside.added.front(), twin_of(outside.added.front()));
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

  // The latest earlier call of its site that asks the same of one order or payment, or was made for
  // an earlier try of the same request.
  std::size_t twin_of(std::size_t call) const {
    std::size_t similar = kNobody;
    for (std::size_t i = call; i-- > 0;) {
      if (site_key(run_, i) != site_key(run_, call) ||
          (run_.calls[i].transaction != 0 &&
           run_.calls[i].transaction == run_.calls[call].transaction) ||
          run_.calls[i].has_changed_no_row) {
        continue;
      }
      if (run_.calls[i].request_values == run_.calls[call].request_values) {
        return i;
      }
      const bool is_of_earlier_try = run_.group_of(i) != run_.group_of(call) &&
                                     run_.is_retry(run_.group_of(i), run_.group_of(call));
      if (similar == kNobody &&
          (is_of_earlier_try || std::ranges::count(compared_.struck, i) > 0)) {
        similar = i;
      }
    }
    return similar;
  }

  // At most two: a statement that has changed no row, and the reads whose values it has used or
  // whose table it writes. One whose answer the passing run lacks comes first.
  std::vector<std::size_t> basis_of(const Run& run, std::size_t write) const {
    const story::CallRow& made = run.calls[write];
    std::set<std::tuple<bool, bool, std::size_t>> ranked;
    for (const std::size_t call : calls_of_actor(run, write)) {
      const story::CallRow& it = run.calls[call];
      const bool is_read = it.access == story::CallRow::Access::read && call != run.group_of(call);
      const bool is_used = is_read && has_value_in_common(it.answer_values, made.request_values);
      const bool is_idle = it.is_sql() && it.has_changed_no_row &&
                           it.access == story::CallRow::Access::write &&
                           it.transaction == made.transaction;
      const bool differs = &run == &run_ && compared_.change_of(call) == Alignment::Change::answer;
      const bool is_related = is_used || (is_read && may_share_data(it, made));
      if (call < write && it.caller == made.caller && !run.is_routine(call) &&
          (is_related || is_idle || (differs && !run.is_request(call)))) {
        ranked.emplace(differs || is_idle, is_used, call);
      }
    }
    std::vector<std::size_t> calls;
    for (auto it = ranked.rbegin(); it != ranked.rend() && calls.size() < 2; ++it) {
      calls.push_back(std::get<2>(*it));
    }
    return calls;
  }

  // The request that has created what this one names in its path, such as a payment.
  std::size_t creator_of(std::size_t call) const {
    if (call == kNobody || !run_.calls[call].is_http()) {
      return kNobody;
    }
    const story::CallRow& made = run_.calls[call];
    for (std::size_t i = 0; i < call; ++i) {
      const story::CallRow& it = run_.calls[i];
      const auto id = std::ranges::find(it.answer_values, "id", &story::NamedValue::first);
      if (it.callee == made.callee && id != it.answer_values.end() &&
          made.request.find("/" + id->second + "/") != std::string::npos) {
        return i;
      }
    }
    return kNobody;
  }

  void add_added_write(std::size_t write, std::size_t twin) {
    add({write, twin});
    if (twin != kNobody && creator_of(write) != creator_of(twin)) {
      add({creator_of(write), creator_of(twin)});
    }
    for (const std::size_t call : basis_of(run_, write)) {
      add({call});
    }
  }

  // The latest effect before this call on what it reads or writes. One on a row whose key the call
  // names comes first.
  std::size_t latest_write_before(std::size_t call) const {
    const auto is_named = [&](const rows::Value& part) {
      return std::ranges::count(run_.calls[call].request_values, part, &story::NamedValue::second) >
             0;
    };
    std::size_t latest = kNobody;
    for (std::size_t e = rows_.failing.all().size(); e-- > 0;) {
      const Effect& it = own(e);
      if (it.change->at_us <= run_.calls[call].sent_us && it.call != kNobody &&
          names_row(run_.calls[call], *it.table, it.change->latest()) &&
          may_concern(run_.calls[call], *it.table, it.change->latest())) {
        if (std::ranges::all_of(it.table->key_of(it.change->latest()), is_named)) {
          return it.call;
        }
        latest = latest == kNobody ? it.call : latest;
      }
    }
    return latest;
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
      add(actor.empty() ? std::vector{last}
                        : std::vector{actor.back(), latest_write_before(actor.back())});
      return;
    }
    for (const std::size_t read : basis_of(passing, write)) {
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

  // The request nearest to this effect that changes what the row refers to elsewhere, such as
  // its payment. It has a token of the row in its path, other than the row's key.
  std::size_t nearest_request_about(const Effect& effect) const {
    const rows::Row& row = effect.change->before;
    const auto is_in_row = [&](const auto& part) {
      const std::string word(part.begin(), part.end());
      for (std::size_t i = 0; i < row.size(); ++i) {
        if (std::ranges::count(effect.table->key, i) == 0 &&
            row[i].value_or("").find(word) != std::string::npos) {
          return rows::without_tokens(word) == rows::kMasked;
        }
      }
      return false;
    };
    std::pair<story::Time_us, std::size_t> nearest(INT64_MAX, kNobody);
    for (std::size_t i = 0; i < run_.calls.size(); ++i) {
      const story::CallRow& call = run_.calls[i];
      if (call.is_http() && call.access == story::CallRow::Access::write && !call.has_failed &&
          std::ranges::any_of(std::views::split(call.request, '/'), is_in_row)) {
        nearest = std::min(nearest, {std::abs(call.sent_us - effect.change->at_us), i});
      }
    }
    return nearest.second;
  }

  // A read just before this write that has returned a value which only the write of the
  // passing run has. The program had the right value at hand, and has written another.
  std::size_t unused_read_of(std::size_t write, const story::CallRow& passing) const {
    std::vector<story::NamedValue> unused = passing.request_values;
    std::erase_if(unused, [&](const story::NamedValue& it) {
      return has_value_in_common({it}, run_.calls[write].request_values);
    });
    constexpr story::Time_us kJustBefore_us = 100'000;
    const story::CallRow& made = run_.calls[write];
    for (std::size_t i = write; i-- > 0 && run_.calls[i].sent_us + kJustBefore_us > made.sent_us;) {
      const story::CallRow& it = run_.calls[i];
      if (it.caller == made.caller && it.access == story::CallRow::Access::read &&
          has_value_in_common(unused, it.answer_values)) {
        return i;
      }
    }
    return kNobody;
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
      add({nearest_request_about(own(first))});
      if (call != kNobody && !row.missing.empty() && rows_.passing && compared_.passing) {
        const std::size_t other = rows_.passing->all()[row.missing.front()].call;
        if (other != kNobody &&
            compared_.passing->calls[other].operation == run_.calls[call].operation) {
          add({unused_read_of(call, compared_.passing->calls[other])});
        }
      }
      if (call != kNobody && run_.calls[call].is_to_database()) {
        add_added_write(call, twin_of(call));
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
  }

  // The first write that a retry of this request has made once more. Its row may be gone at once,
  // as that of a job in a queue is.
  void add_repeated_write(std::size_t request) {
    for (std::size_t i = request + 1; i < run_.calls.size() && run_.is_request(request); ++i) {
      const story::CallRow& call = run_.calls[i];
      if (call.is_to_database() && call.access == story::CallRow::Access::write &&
          has_changed_rows(call) && !run_.is_routine(i) && run_.group_of(i) != request &&
          run_.is_retry(run_.group_of(i), request) && twin_of(i) != kNobody) {
        add({i, twin_of(i)});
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
