#include "traces/story/released/labels.h"

#include "traces/story/subject.h"

namespace story::released {

LogPart log_part_in(std::string_view label) {
  const std::int64_t first = number_after(label, "append ").value_or(0);
  return {.term = number_after(label, "(term ").value_or(-1),
          .first_entry = first,
          .last_entry = number_after(label, "..").value_or(first)};
}

bool is_read(const Message& message) {
  return message.kind == "query" || message.label.find(" read of ") != std::string::npos ||
         message.label.find("GET ") != std::string::npos;
}

Mentions mentions_of(const Violation& violation) {
  if (violation.mentions) {
    return *violation.mentions;
  }
  return {.nodes = numbers_after(violation.what, "node "),
          .terms = numbers_after(violation.what, "term "),
          .entries = numbers_after(violation.what, "entry "),
          .bank_rows = numbers_after(violation.what, "row ")};
}

}  // namespace story::released
