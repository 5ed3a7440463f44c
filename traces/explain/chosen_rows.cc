#include "traces/explain/chosen_rows.h"

#include <algorithm>

#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/explain/call_words.h"
#include "traces/explain/disturbed.h"
#include "traces/explain/short_text.h"

namespace run_diff {
namespace {

using story::kNobody;

// Empty: they differ only in ids and times.
std::string other_values(const story::CallRow& own, const story::CallRow& other) {
  constexpr std::size_t kMostValues = 2;
  const std::vector<std::string_view> ours = words_in(own.request);
  const std::vector<std::string_view> theirs = words_in(other.request);
  std::vector<std::string> parts;
  for (std::size_t i = 0; i < ours.size() && ours.size() == theirs.size(); ++i) {
    std::string part = fmt::format("{} instead of {}", theirs[i], ours[i]);
    if (parts.size() < kMostValues && masked(ours[i]) != masked(theirs[i]) &&
        std::ranges::count(parts, part) == 0) {
      parts.push_back(std::move(part));
    }
  }
  if (parts.empty()) {
    return masked(own.request) == masked(other.request) ? "" : "other values in the passing run";
  }
  return fmt::format("the passing run has {}", fmt::join(parts, ", "));
}

// For a write that is committed only after the answer to its request, as when its connection went
// back into a pool without a rollback. Otherwise empty.
std::string open_transaction_of(const Run& run, std::size_t call) {
  const story::CallRow& it = run.calls[call];
  const story::Time_us answered_us = run.calls[run.group_of(call)].answered_us;
  if (!it.is_sql() || it.access != story::CallRow::Access::write ||
      !run.is_request(run.group_of(call)) || it.answered_us > answered_us ||
      it.committed_us <= answered_us) {
    return "";
  }
  return fmt::format("its transaction stays open after the answer, and is committed at {:.3f} s",
                     traces::seconds(it.committed_us));
}

class ChosenRows {
 public:
  using Row = Timeline::Row;
  using Mark = Timeline::Mark;

  ChosenRows(const Comparison& comparison, const std::vector<RankedCall>& chosen,
             const EffectsOf& effects_of)
      : compared_(comparison), run_(comparison.failing), chosen_(chosen), effects_of_(effects_of) {
    for (const RankedCall& it : chosen) {
      if (!it.is_missing) {
        shown_.insert(it.call);
        if (run_.is_request(run_.group_of(it.call))) {
          shown_.insert(run_.group_of(it.call));
        }
      }
    }
  }

  std::vector<Row> rows() {
    const std::size_t overtaken = effects_of_ ? kNobody : overtaken_call();
    for (const std::size_t call : shown_) {
      add_call(call, call == overtaken);
    }
    for (const RankedCall& it : chosen_) {
      if (it.is_missing && compared_.passing) {
        add_missing(*compared_.passing, it.call);
      }
    }
    return std::move(rows_);
  }

 private:
  // A long statement is spelled out once.
  Row row_of(const Run& run, std::size_t call, const Ids& subject) {
    constexpr std::size_t kRepeated_bytes = 90;
    const std::size_t group = run.group_of(call);
    Row row;
    row.at_us = run.time_of(call);
    row.request = std::to_string(group);
    row.is_nested = run.is_request(group) && group != call;
    row.kind = "call";
    row.who = ends_of(run, call);
    row.what = brief_request(run, call, subject);
    if (!run.calls[call].is_http() && !operations_.insert(run.calls[call].operation).second &&
        row.what.size() > kRepeated_bytes * 4 / 3) {
      row.what = cut_in_the_middle(row.what, kRepeated_bytes);
    }
    return row;
  }

  std::size_t partner_of(std::size_t call) const {
    return compared_.passing ? compared_.alignment.partners[call] : kNobody;
  }

  // The first one that a call of another request has overtaken at the same service.
  std::size_t overtaken_call() const {
    if (!compared_.passing) {
      return kNobody;
    }
    const Run& passing = *compared_.passing;
    for (const std::size_t own : shown_) {
      const auto has_overtaken = [&](std::size_t other) {
        return partner_of(other) != kNobody && run_.group_of(other) != run_.group_of(own) &&
               run_.calls[other].callee == run_.calls[own].callee &&
               run_.time_of(other) < run_.time_of(own) &&
               passing.time_of(partner_of(own)) < passing.time_of(partner_of(other));
      };
      if (partner_of(own) != kNobody && !run_.is_request(own) &&
          std::ranges::any_of(shown_, has_overtaken)) {
        return own;
      }
    }
    return kNobody;
  }

  // Those that are left out are counted at the last equal one that is shown.
  std::vector<std::size_t> hidden_equals_of(std::size_t call) const {
    const auto own = std::ranges::find_if(
        chosen_, [&](const RankedCall& it) { return !it.is_missing && it.call == call; });
    if (own == chosen_.end()) {
      return {};
    }
    const auto is_shown = [this](std::size_t other) { return shown_.contains(other); };
    return std::ranges::any_of(own->equals, is_shown) ? std::vector<std::size_t>() : own->equals;
  }

  void add_call(std::size_t call, bool is_overtaken) {
    const story::CallRow& it = run_.calls[call];
    const Alignment::Change change = compared_.change_of(call);
    Row row = row_of(run_, call, compared_.subject);
    row.steps = {{story::Step::Of::message, it.request_message}};
    const std::string effects = effects_of_ ? effects_of_(call) : "";
    std::vector<std::string> notes{effects, fate_of(it)};
    const story::CallRow* other = nullptr;
    if (change == Alignment::Change::answer && compared_.passing) {
      other = &compared_.passing->calls[partner_of(call)];
      if (it.answer_message != kNobody) {
        notes.push_back("passing run: " + brief_answer(*compared_.passing, partner_of(call), &it));
      }
    }
    if (compared_.passing && partner_of(call) != kNobody && it.is_to_database()) {
      notes.push_back(other_values(it, compared_.passing->calls[partner_of(call)]));
    }
    if (it.answer_message != kNobody) {
      const std::string answer = brief_answer(run_, call, other);
      // As for COMMIT, and for "UPDATE 1" beside the row that it has changed.
      const bool is_plain = row.what.starts_with(answer) || (!effects.empty() && it.row_count == 0);
      row.what += is_plain ? "" : " → " + answer;
      row.steps.push_back({story::Step::Of::message, it.answer_message});
    }
    notes.push_back(open_transaction_of(run_, call));
    if (is_overtaken) {
      notes.emplace_back("earlier in the passing run");
    }
    if (const std::vector<std::size_t> more = hidden_equals_of(call); !more.empty()) {
      notes.push_back(fmt::format("{} more like it by {:.1f} s", more.size(),
                                  traces::seconds(run_.time_of(more.back()))));
    }
    std::erase(notes, "");
    row.more = fmt::format("{}", fmt::join(notes, "; "));
    row.mark = change == Alignment::Change::added                  ? Mark::added
               : change != Alignment::Change::none || is_overtaken ? Mark::changed
                                                                   : Mark::none;
    rows_.push_back(row);
    add_late_answer(call, std::move(row));
  }

  // What happens meanwhile then stands between the call and its answer.
  void add_late_answer(std::size_t call, Row row) {
    const story::CallRow& it = run_.calls[call];
    const bool is_anything_between = std::ranges::any_of(shown_, [&](std::size_t other) {
      return run_.time_of(other) > it.answered_us && run_.time_of(other) < it.returned_us;
    });
    if (it.returned_us - it.answered_us >= kLate_us && is_anything_between) {
      constexpr std::size_t kOperation_bytes = 45;
      row.at_us = it.returned_us;
      row.mark = Mark::none;
      row.kind = "answer";
      row.who = run_.story.hosts[it.caller].name;
      row.what = "gets the answer of " + traces::shortened(it.operation, kOperation_bytes);
      row.more.clear();
      row.steps.erase(row.steps.begin());
      rows_.push_back(std::move(row));
    }
  }

  // It stands behind the latest shown call that comes before it in the passing run.
  void add_missing(const Run& passing, std::size_t call) {
    Row row = row_of(passing, call, compared_.passing_subject);
    row.request.clear();
    for (const std::size_t shown : shown_) {
      if (const std::size_t partner = partner_of(shown); partner != kNobody && partner < call) {
        row.at_us = std::max(row.at_us, run_.time_of(shown) + 1);
        if (passing.group_of(partner) == passing.group_of(call)) {
          row.request = std::to_string(run_.group_of(shown));
        }
      }
    }
    row.at_us = std::min(row.at_us, compared_.violation.at_us);
    if (row.is_nested && row.request.empty()) {
      row.more = "for " + passing.calls[passing.group_of(call)].operation;
      row.is_nested = false;
    }
    row.mark = Mark::missing;
    rows_.push_back(std::move(row));
  }

  const Comparison& compared_;
  const Run& run_;
  const std::vector<RankedCall>& chosen_;
  const EffectsOf& effects_of_;
  std::set<std::size_t> shown_;  // of the failing run
  std::set<std::string> operations_;
  std::vector<Row> rows_;
};

}  // namespace

std::vector<Timeline::Row> rows_of_calls(const Comparison& comparison,
                                         const std::vector<RankedCall>& chosen,
                                         const EffectsOf& effects_of) {
  return ChosenRows(comparison, chosen, effects_of).rows();
}

}  // namespace run_diff
