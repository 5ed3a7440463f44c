#include "traces/explain/related_calls.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <tuple>

#include "properties/rows/words.h"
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

}  // namespace

std::size_t twin_of(const Comparison& compared, std::size_t call) {
  const Run& run = compared.failing;
  std::size_t similar = kNobody;
  for (std::size_t i = call; i-- > 0;) {
    if (site_key(run, i) != site_key(run, call) ||
        (run.calls[i].transaction != 0 &&
         run.calls[i].transaction == run.calls[call].transaction) ||
        run.calls[i].has_changed_no_row) {
      continue;
    }
    if (run.calls[i].request_values == run.calls[call].request_values) {
      return i;
    }
    const bool is_of_earlier_try =
        run.group_of(i) != run.group_of(call) && run.is_retry(run.group_of(i), run.group_of(call));
    if (similar == kNobody && (is_of_earlier_try || std::ranges::count(compared.struck, i) > 0)) {
      similar = i;
    }
  }
  return similar;
}

std::vector<std::size_t> basis_of(const Comparison& compared, const Run& run, std::size_t write) {
  const story::CallRow& made = run.calls[write];
  std::set<std::tuple<bool, bool, std::size_t>> ranked;
  for (const std::size_t call : calls_of_actor(run, write)) {
    const story::CallRow& it = run.calls[call];
    const bool is_read = it.access == story::CallRow::Access::read && call != run.group_of(call);
    const bool is_used = is_read && has_value_in_common(it.answer_values, made.request_values);
    const bool is_idle = it.is_sql() && it.has_changed_no_row &&
                         it.access == story::CallRow::Access::write &&
                         it.transaction == made.transaction;
    const bool differs =
        &run == &compared.failing && compared.change_of(call) == Alignment::Change::answer;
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

std::size_t creator_of(const Run& run, std::size_t call) {
  if (call == kNobody || !run.calls[call].is_http()) {
    return kNobody;
  }
  const story::CallRow& made = run.calls[call];
  for (std::size_t i = 0; i < call; ++i) {
    const story::CallRow& it = run.calls[i];
    const auto id = std::ranges::find(it.answer_values, "id", &story::NamedValue::first);
    if (it.callee == made.callee && id != it.answer_values.end() &&
        made.request.find("/" + id->second + "/") != std::string::npos) {
      return i;
    }
  }
  return kNobody;
}

std::size_t latest_write_before(const Run& run, const RowEffects& effects, std::size_t call) {
  const auto is_named = [&](const rows::Value& part) {
    return std::ranges::count(run.calls[call].request_values, part, &story::NamedValue::second) > 0;
  };
  std::size_t latest = kNobody;
  for (std::size_t e = effects.all().size(); e-- > 0;) {
    const Effect& it = effects.all()[e];
    if (it.change->at_us <= run.calls[call].sent_us && it.call != kNobody &&
        names_row(run.calls[call], *it.table, it.change->latest()) &&
        may_concern(run.calls[call], *it.table, it.change->latest())) {
      if (std::ranges::all_of(it.table->key_of(it.change->latest()), is_named)) {
        return it.call;
      }
      latest = latest == kNobody ? it.call : latest;
    }
  }
  return latest;
}

std::size_t nearest_request_about(const Run& run, const Effect& effect) {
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
  for (std::size_t i = 0; i < run.calls.size(); ++i) {
    const story::CallRow& call = run.calls[i];
    if (call.is_http() && call.access == story::CallRow::Access::write && !call.has_failed &&
        std::ranges::any_of(std::views::split(call.request, '/'), is_in_row)) {
      nearest = std::min(nearest, {std::abs(call.sent_us - effect.change->at_us), i});
    }
  }
  return nearest.second;
}

std::size_t unused_read_of(const Run& run, std::size_t write, const story::CallRow& passing) {
  std::vector<story::NamedValue> unused = passing.request_values;
  std::erase_if(unused, [&](const story::NamedValue& it) {
    return has_value_in_common({it}, run.calls[write].request_values);
  });
  constexpr story::Time_us kJustBefore_us = 100'000;
  const story::CallRow& made = run.calls[write];
  for (std::size_t i = write; i-- > 0 && run.calls[i].sent_us + kJustBefore_us > made.sent_us;) {
    const story::CallRow& it = run.calls[i];
    if (it.caller == made.caller && it.access == story::CallRow::Access::read &&
        has_value_in_common(unused, it.answer_values)) {
      return i;
    }
  }
  return kNobody;
}

}  // namespace run_diff
