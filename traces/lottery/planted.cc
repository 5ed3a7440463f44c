#include "traces/lottery/planted.h"

#include <string_view>

#include "properties/engine/processes/this_program.h"

namespace cli {
namespace {

constexpr std::string_view kPlantedNote = "planted bug ";

// A note is text from a file, so nothing but a capital and two digits gets into a command.
bool is_bug_id(std::string_view id) {
  return id.size() == 3 && id[0] >= 'A' && id[0] <= 'Z' &&
         id.find_first_not_of("0123456789", 1) == std::string_view::npos;
}

std::string bug_of_this_program() {
  const std::string name = terminal::this_program().filename();
  for (const std::string_view prefix : {"drawproof-", "property_tests-"}) {
    if (name.starts_with(prefix) && is_bug_id(name.substr(prefix.size()))) {
      return name.substr(prefix.size());
    }
  }
  return {};
}

}  // namespace

std::string planted_note() {
  const std::string id = bug_of_this_program();
  return id.empty() ? "" : std::string(kPlantedNote) + id;
}

std::string demo_of(const traces::Trace& trace) {
  const std::size_t at = trace.note.find(kPlantedNote);
  if (at == std::string::npos) {
    return {};
  }
  const std::string rest = trace.note.substr(at + kPlantedNote.size());
  const std::string id = rest.substr(0, rest.find_first_of(":;,. "));
  return is_bug_id(id) && id != bug_of_this_program() ? "tests/demo " + id : "";
}

}  // namespace cli
