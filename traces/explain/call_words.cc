#include "traces/explain/call_words.h"

#include <algorithm>
#include <array>
#include <cctype>

#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/explain/disturbed.h"
#include "traces/explain/short_text.h"

namespace run_diff {
namespace {

using story::NamedValue;
using NamedValues = std::vector<NamedValue>;

constexpr std::size_t kBriefFields = 3;
constexpr std::size_t kBriefValue_bytes = 48;
constexpr std::size_t kBriefRows_bytes = 110;
constexpr std::size_t kBriefRequest_bytes = 170;

bool has_body(const story::CallRow& call) {
  return call.is_http() || call.protocol == calls::Protocol::rpc;
}

// Without the index in a list.
std::string last_name_of(std::string name) {
  if (const std::size_t dot = name.find_last_not_of("0123456789");
      dot != std::string::npos && name[dot] == '.') {
    name.resize(dot);
  }
  return name.substr(name.rfind('.') + 1);
}

std::string fields_text(const NamedValues& fields) {
  std::vector<std::string> parts;
  for (const auto& [name, value] : fields) {
    parts.push_back(name.empty() ? value : std::string(name).append("=").append(value));
  }
  return parts.empty() ? "" : fmt::format(" {{{}}}", fmt::join(parts, ", "));
}

// The lower, the more it tells. Null: nothing.
std::optional<int> rank_of_field(const NamedValue& field, const Ids& ids,
                                 const NamedValues* others) {
  constexpr std::array kTelling{"type", "status", "state", "code", "errorCode", "message"};
  const std::string name = last_name_of(field.first);
  const auto is_alike = [&](const NamedValue& other) {
    return other.first == field.first && masked(other.second) == masked(field.second);
  };
  const bool is_telling = std::ranges::count(kTelling, name) != 0;
  if (others != nullptr && std::ranges::none_of(*others, is_alike)) {
    return is_telling ? 0 : 4;
  }
  const bool is_outermost = field.first.size() == name.size();
  if (is_outermost && (is_telling || name == "id")) {
    return 1;
  }
  const bool has_id = std::ranges::any_of(ids, [&](const std::string& id) {
    return id == field.second || id == stem_of(name) + " " + field.second;
  });
  if (has_id || (is_outermost && name == "amount")) {
    return 2;
  }
  return is_telling && (ids.empty() || field.first.starts_with("error")) ? std::optional(3)
                                                                         : std::nullopt;
}

std::string brief_fields(const NamedValues& all, const Ids& ids, const NamedValues* others) {
  std::set<std::pair<int, std::size_t>> ranked;
  std::set<std::string> seen;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const std::optional<int> rank =
        all[i].second.starts_with("http") && all.size() > 1 ? std::nullopt
        : all.size() <= kBriefFields                        ? 0
                                                            : rank_of_field(all[i], ids, others);
    if (rank && (all.size() <= kBriefFields || seen.insert(all[i].second).second)) {
      ranked.emplace(*rank, i);
    }
  }
  std::set<std::size_t> kept;
  for (const auto& [rank, i] : ranked) {
    if (kept.size() < kBriefFields) {
      kept.insert(i);
    }
  }
  NamedValues fields;
  for (const std::size_t i : kept) {
    // The operation of a query of GraphQL stands in the request's words.
    if (all[i].first != "query" && all[i] != NamedValue("", "null")) {
      fields.emplace_back(last_name_of(all[i].first),
                          traces::shortened(all[i].second, kBriefValue_bytes));
    }
  }
  return fields_text(fields);
}

// Keeps of each long id as much as no other one of the run begins with.
std::string with_short_ids(const Run& run, const std::string& text) {
  constexpr std::size_t kLongId_bytes = 15;
  constexpr std::size_t kKept_bytes = 6;
  std::string brief;
  const char* copied = text.data();
  for (const std::string_view word : words_in(text)) {
    const std::string id(word);
    if (id.size() < kLongId_bytes || !run.ids.has(id) || id.find('@') != std::string::npos ||
        std::ranges::count_if(id, [](unsigned char c) { return std::isdigit(c) != 0; }) < 4) {
      continue;
    }
    const std::size_t first_figure = id.find_first_of("0123456789");
    const std::size_t prefix = id.find_last_of("_-", first_figure) + 1;
    const std::size_t kept = std::max(prefix + kKept_bytes, run.ids.unique_beginning(id));
    if (kept + 2 < id.size()) {
      brief.append(copied, word.data() + kept).append("…");
      copied = word.data() + word.size();
    }
  }
  return brief.append(copied, text.data() + text.size());
}

// The scripts of one program often begin alike.
void cut_common_beginning(const Run& run, std::size_t call, std::string& words) {
  constexpr std::size_t kWorthCutting_bytes = 40;
  const story::CallRow& own = run.calls[call];
  std::size_t common = words.size();
  for (const story::CallRow& other : run.calls) {
    if (other.is_script() && other.operation != own.operation) {
      const auto end = std::ranges::mismatch(words, other.request).in1;
      common = std::min(common, static_cast<std::size_t>(end - words.begin()));
    }
  }
  if (common >= kWorthCutting_bytes && common < words.size()) {
    words.replace(0, words.rfind(' ', common - 1), "EVAL ...");
  }
}

// Nothing is known of an unknown protocol but the words for its messages.
std::string request_line(const Run& run, const story::CallRow& call) {
  if (call.protocol == calls::Protocol::unknown &&
      call.request_message < run.story.messages.size()) {
    return call.request + ": " + run.story.messages[call.request_message].label;
  }
  return call.protocol == calls::Protocol::rpc ? call.operation : call.request;
}

std::string answer_line(const story::CallRow& call) {
  if (call.protocol == calls::Protocol::rpc) {
    return call.has_failed ? "refused" : "done";
  }
  if (call.is_http()) {  // its reason phrase says nothing more
    return call.answer.substr(0, call.answer.find(' '));
  }
  return call.answer == "SELECT 0" ? "no rows" : call.answer;
}

// Of one long row only the cells that differ from the other run's, or else those that are neither
// ids nor addresses.
std::string brief_cells(const story::CallRow& call, const story::CallRow* other) {
  constexpr std::size_t kFewCells = 4;
  const NamedValues& cells = call.answer_values;
  if (!call.is_to_database() || call.row_count != 1 || cells.size() <= kFewCells ||
      call.access == story::CallRow::Access::write) {
    return answer_line(call);
  }
  const bool can_compare = other != nullptr && other->row_count == 1;
  std::vector<std::string> parts;
  for (const auto& [name, value] : cells) {
    const auto is_alike = [&, own = masked(value)](const NamedValue& it) {
      return masked(it.second) == own;
    };
    const bool is_dull = can_compare
                             ? std::ranges::any_of(other->answer_values, is_alike)
                             : masked(value) != value && value.size() > kBriefValue_bytes / 4;
    if (!is_dull || parts.empty() || parts.back() != "…") {
      parts.push_back(is_dull ? "…" : value);
    }
  }
  return fmt::format("({})", fmt::join(parts, ", "));
}

}  // namespace

std::string brief_route(const Run& run, std::size_t call) {
  const story::CallRow& it = run.calls[call];
  std::string words = request_line(run, it);
  if (it.is_script()) {
    cut_common_beginning(run, call, words);
    if (constexpr std::size_t kScript_bytes = 215; run.ids.in_request(call).empty()) {
      return traces::shortened(words, kScript_bytes);  // its arguments say nothing
    }
  }
  words = with_short_times(it.is_sql() ? brief_statement(words) : words);
  return cut_in_the_middle(with_short_ids(run, words), kBriefRequest_bytes);
}

std::string brief_request(const Run& run, std::size_t call, const Ids& ids) {
  const story::CallRow& it = run.calls[call];
  NamedValues fields = it.request_values;
  std::erase_if(fields, [&](const NamedValue& field) {
    return it.protocol == calls::Protocol::rpc && field.first == "type";  // it is the operation
  });
  return brief_route(run, call) +
         (has_body(it) ? with_short_ids(run, brief_fields(fields, ids, nullptr)) : "");
}

std::string brief_answer(const Run& run, std::size_t call, const story::CallRow* other) {
  const story::CallRow& it = run.calls[call];
  const NamedValues* const others = other == nullptr ? nullptr : &other->answer_values;
  NamedValues news = it.answer_values;
  if (news.size() > kBriefFields) {
    std::erase_if(news, [&](const NamedValue& field) {
      return std::ranges::count(it.request_values, field) != 0;
    });
  }
  const std::string words = with_short_times(with_short_ids(run, brief_cells(it, other)));
  return traces::shortened(words, kBriefRows_bytes) +
         (has_body(it) ? with_short_ids(run, brief_fields(news, {}, others)) : "");
}

std::string whole_request(const Run& run, std::size_t call) {
  const story::CallRow& it = run.calls[call];
  return request_line(run, it) + (has_body(it) ? fields_text(it.request_values) : "");
}

std::string whole_answer(const story::CallRow& call) {
  return answer_line(call) + (has_body(call) ? fields_text(call.answer_values) : "");
}

std::string fate_of(const story::CallRow& call) {
  const auto late = [](const char* what, story::Time_us took_us) {
    return fmt::format("{} {:.2f} s late", what, traces::seconds(took_us));
  };
  std::vector<std::string> parts;
  if (call.arrived_us == story::kNever) {
    parts.emplace_back("it never arrives");
  } else if (call.arrived_us - call.sent_us >= kLate_us) {
    parts.push_back(late("it arrives", call.arrived_us - call.sent_us));
  }
  if (call.is_abandoned) {
    parts.emplace_back("the caller has closed the connection");
  } else if (call.arrived_us != story::kNever && call.is_unanswered()) {
    parts.emplace_back(call.answered_us == story::kNever ? "it gets no answer"
                                                         : "the answer is lost");
  } else if (call.returned_us - call.answered_us >= kLate_us) {
    parts.push_back(late("the answer arrives", call.returned_us - call.answered_us));
  }
  if (call.is_uncommitted()) {
    parts.emplace_back("no commit is confirmed");
  }
  return fmt::format("{}", fmt::join(parts, ", "));
}

std::string ends_of(const Run& run, std::size_t call) {
  const story::CallRow& it = run.calls[call];
  return run.story.hosts[it.caller].name + " → " + run.story.hosts[it.callee].name;
}

}  // namespace run_diff
