#include "traces/explain/stale_reads.h"

#include <algorithm>

namespace run_diff {
namespace {

bool is_made_untrue(const story::CallRow& read, const Effect& effect) {
  const rows::Change& change = *effect.change;
  const bool has_all_columns = !read.is_sql() || read.operation.find('*') != std::string::npos;
  const bool is_update = !change.before.empty() && !change.after.empty();
  return !effect.signature.empty() && names_row(read, *effect.table, change.latest()) &&
         (may_concern(read, *effect.table, change.latest()) ||
          (is_update && may_concern(read, *effect.table, change.before))) &&
         (!is_update || has_all_columns || names_changed_column(read, effect));
}

// Whether the read has returned the new values. One that has waited for the writer's lock may be
// answered a moment before the writer's COMMIT is.
bool has_seen(const story::CallRow& read, const rows::Change& change) {
  constexpr story::Time_us kMoment_us = 2000;
  const auto is_in_answer = [&](const rows::Value& value) {
    return std::ranges::count(read.answer_values, value, &story::NamedValue::second) > 0;
  };
  bool has_new_value = false;
  for (std::size_t i = 0; i < std::min(change.before.size(), change.after.size()); ++i) {
    if (change.before[i] != change.after[i]) {
      if (is_in_answer(change.before[i])) {
        return false;
      }
      has_new_value = has_new_value || is_in_answer(change.after[i]);
    }
  }
  return has_new_value && change.at_us - read.answered_us <= kMoment_us;
}

// Whether the call has changed this row without naming its table, as through a trigger.
bool changes_indirectly(const RowEffects& effects, std::size_t call, std::size_t row) {
  return std::ranges::any_of(effects.rows()[row].effects, [&](std::size_t it) {
    return effects.all()[it].call == call && effects.all()[it].is_indirect;
  });
}

bool has_taken_effect(const story::CallRow& call) {
  return (call.access == story::CallRow::Access::write || call.is_script()) &&
         call.answered_us != story::kNever && !call.has_failed && !call.is_uncommitted();
}

}  // namespace

std::vector<std::size_t> calls_of_actor(const Run& run, std::size_t call) {
  constexpr story::Time_us kPauseOfJob_us = 100'000;
  constexpr std::size_t kCallsOfJob = 40;  // before this one, and after it
  const std::size_t group = run.group_of(call);
  std::vector<std::size_t> all;
  for (std::size_t i = run.is_request(group) ? group : 0; i < run.calls.size(); ++i) {
    if (run.is_request(group)
            ? run.group_of(i) == group
            : run.calls[i].caller == run.calls[call].caller && !run.is_request(run.group_of(i))) {
      all.push_back(i);
    }
  }
  if (run.is_request(group)) {
    return all;
  }
  const auto follows = [&](std::size_t earlier, std::size_t later) {
    const story::CallRow& it = run.calls[earlier];
    return it.is_unanswered() ||
           run.calls[later].sent_us - std::max(it.sent_us, it.returned_us) < kPauseOfJob_us;
  };
  const auto own = static_cast<std::size_t>(std::ranges::find(all, call) - all.begin());
  std::size_t begin = own;
  while (begin > 0 && own - begin < kCallsOfJob && follows(all[begin - 1], all[begin])) {
    --begin;
  }
  std::size_t end = own + 1;
  while (end < all.size() && end - own < kCallsOfJob && follows(all[end - 1], all[end])) {
    ++end;
  }
  const std::span job = std::span(all).subspan(begin, end - begin);
  return {job.begin(), job.end()};
}

std::vector<StaleRead> stale_reads(const Run& run, const RowEffects& effects) {
  std::vector<StaleRead> found;
  for (std::size_t i = 0; i < run.calls.size(); ++i) {
    const story::CallRow& read = run.calls[i];
    if (!read.is_to_database() || read.access != story::CallRow::Access::read || read.has_failed ||
        read.answered_us == story::kNever || read.answer == "QUEUED" || run.is_of_final_check(i)) {
      continue;
    }
    std::optional<std::vector<std::size_t>> actor;
    for (std::size_t e = 0; e < effects.all().size(); ++e) {
      const Effect& effect = effects.all()[e];
      if (effect.change->at_us <= read.answered_us || effect.call == story::kNobody ||
          !is_made_untrue(read, effect) || has_seen(read, *effect.change)) {
        continue;
      }
      if (!actor) {
        actor = calls_of_actor(run, i);
      }
      const bool was_pending = run.calls[effect.call].sent_us < read.answered_us;
      std::vector<std::size_t> writes = *actor;
      std::erase_if(writes, [&](std::size_t it) {
        const story::CallRow& call = run.calls[it];
        const bool is_of_poll = !run.is_request(run.group_of(it)) && !has_changed_rows(call) &&
                                !may_share_data(call, read);
        return it <= i || !has_taken_effect(call) || is_of_poll ||
               !(was_pending ||
                 std::max(call.committed_us, call.answered_us) > effect.change->at_us);
      });
      if (writes.empty() || std::ranges::count(*actor, effect.call) > 0) {
        continue;
      }
      const std::size_t write = *std::ranges::max_element(writes, {}, [&](std::size_t it) {
        return std::pair(changes_indirectly(effects, it, effect.row),
                         may_share_data(run.calls[it], read));
      });
      const bool is_read_again = std::ranges::any_of(*actor, [&](std::size_t it) {
        const story::CallRow& call = run.calls[it];
        return it < write && call.access == story::CallRow::Access::read &&
               call.answered_us >= effect.change->at_us && is_made_untrue(call, effect);
      });
      found.push_back({.read = i, .effect = e, .write = write, .is_read_again = is_read_again});
      break;
    }
  }
  return found;
}

}  // namespace run_diff
