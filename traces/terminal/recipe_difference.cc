#include "traces/terminal/recipe_difference.h"

#include <algorithm>

namespace traces {
namespace {

using Lines = std::vector<std::string>;

std::string shown(const Json& scenario, const std::string& member) {
  return scenario.contains(member)
             ? scenario.at(member).dump(-1, ' ', false, Json::error_handler_t::replace)
             : "(none)";
}

void compare_scenarios(const Json& a, const Json& b, Lines& lines) {
  std::vector<std::string> members;
  for (const Json* scenario : {&a, &b}) {
    for (const auto& [member, value] : scenario->items()) {
      if (std::ranges::find(members, member) == members.end()) {
        members.push_back(member);
      }
    }
  }
  for (const std::string& member : members) {
    const std::string was = shown(a, member);
    const std::string is = shown(b, member);
    if (was != is) {
      lines.push_back("scenario." + member + "  " + was + " | " + is);
    }
  }
}

// Adds a line for each of `from` that `other` does not have.
template <class Text>
void only_in(const auto& from, const auto& other, const char* sign, Text text, Lines& lines) {
  auto partners = other;
  for (const auto& each : from) {
    const auto found = std::ranges::find(partners, each);
    if (found != partners.end()) {
      partners.erase(found);
    } else {
      lines.push_back(sign + text(each));
    }
  }
}

// The users of a workload, or its steps.
std::vector<Json> entries_of(const Json& workload) {
  const Json& entries = workload.at(workload.contains("steps") ? "steps" : "users");
  return {entries.begin(), entries.end()};
}

void compare_workloads(const Json& a, const Json& b, Lines& lines) {
  if (a.is_null() || b.is_null()) {
    if (a.is_null() != b.is_null()) {
      lines.push_back(std::string("workload  ") + (a.is_null() ? "(drawn)" : "given") + " | " +
                      (b.is_null() ? "(drawn)" : "given"));
    }
    return;
  }
  const auto text = [](const Json& entry) { return entry.dump(); };
  only_in(entries_of(a), entries_of(b), "- ", text, lines);
  only_in(entries_of(b), entries_of(a), "+ ", text, lines);
}

}  // namespace

Lines recipe_difference(const Trace& a, const Trace& b) {
  Lines lines;
  if (a.seed != b.seed) {
    lines.push_back("seed  " + std::to_string(a.seed) + " | " + std::to_string(b.seed));
  }
  compare_scenarios(a.scenario, b.scenario, lines);
  const auto text = [](const faults::Fault& fault) { return faults::to_json(fault).dump(); };
  only_in(a.plan.faults, b.plan.faults, "- ", text, lines);
  only_in(b.plan.faults, a.plan.faults, "+ ", text, lines);
  compare_workloads(a.workload, b.workload, lines);
  if (a.tape != b.tape) {
    lines.push_back("tape  " + std::to_string(a.tape.size()) + " | " +
                    std::to_string(b.tape.size()) + " choices, not the same");
  }
  return lines;
}

}  // namespace traces
