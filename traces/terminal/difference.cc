#include "traces/terminal/difference.h"

#include <algorithm>
#include <vector>

#include "properties/engine/trace/compare.h"
#include "system/text/text.h"
#include "traces/terminal/recipe_difference.h"

namespace terminal {
namespace {

std::string described(const TraceFile& file) {
  const traces::Verdict& verdict = file.trace.verdict;
  const std::string text =
      fmt::format("{}  made by {}\n               {}{}{} at {:.6f} s, digest {}", file.name,
                  to_string(file.trace.made_by), to_string(verdict.outcome),
                  verdict.property.empty() ? "" : " ", verdict.property,
                  traces::seconds(verdict.at_us), traces::hex(verdict.digest));
  return verdict.message.empty() ? text : text + "\n               " + verdict.message;
}

}  // namespace

std::string row(const char* name, std::string text) {
  std::ranges::replace_if(
      text, [](unsigned char c) { return (c < 0x20 && c != '\n') || c == 0x7f; }, '?');
  return fmt::format("{:15}{}\n", name, text);
}

std::string verdicts(const TraceFile& a, const TraceFile& b) {
  return row("A", described(a)) + row("B", described(b));
}

Difference difference(const TraceFile& a, const TraceFile& b) {
  const traces::Verdict& verdict = b.trace.verdict;
  const std::vector<std::string> recipes = traces::recipe_difference(a.trace, b.trace);
  Difference found;
  found.of_recipes =
      row("Recipe", recipes.empty() ? "the same" : "- only in A, + only in B, A | B");
  for (const std::string& line : recipes) {
    found.of_recipes += row("", line);
  }
  const auto compared = traces::compare(
      a.trace, {verdict, b.trace.checkpoints,
                simnet::Time(std::chrono::microseconds(verdict.at_us)), verdict.whole});
  found.of_recipes += row("Checkpoints", compared.text);
  found.text = verdicts(a, b) + found.of_recipes;
  found.two_runs =
      recipes.empty() && a.trace.verdict.whole && verdict.whole && a.trace.verdict != verdict;
  return found;
}

}  // namespace terminal
