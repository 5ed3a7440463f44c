#include "traces/cli/faults_page.h"

#include <vector>

#include "faults/descriptions.h"
#include "system/text/text.h"
#include "traces/terminal/markdown.h"

namespace cli {
namespace {

std::string fields_of_kind(const faults::Shape& shape) {
  std::vector<std::string> fields;
  for (const auto& [has, name] : {std::pair(shape.lasts, "`for_ms`"),
                                  {shape.hosts, "`hosts`"},
                                  {shape.peers, "`peers`"},
                                  {shape.bridges, "`bridges`"},
                                  {shape.regions, "`regions`"},
                                  {shape.named, "`name`"},
                                  {shape.checksum, "`checksum` (true)"},
                                  {shape.calls, "`calls`, `then`"}}) {
    if (has) {
      fields.emplace_back(name);
    }
  }
  for (const faults::Number& number : shape.numbers) {
    fields.push_back(fmt::format("`{}` {} to {}{}", number.name, number.low, number.high,
                                 number.otherwise ? fmt::format(" ({})", *number.otherwise) : ""));
  }
  if (!shape.variants.name.empty()) {
    fields.push_back(fmt::format("`{}`: `{}` (the first)", shape.variants.name,
                                 fmt::join(shape.variants.words, "` or `")));
  }
  return fmt::format("{}", fmt::join(fields, ", "));
}

}  // namespace

std::string faults_page() {
  std::string body =
      "[Fault plans](fault-plans.md) describes the file, and what a system must survive. Each "
      "fault has `kind` and `at_ms`.\nDefaults are in parentheses. *Links* are those between "
      "`hosts` and `peers`, in both directions.\n";
  using faults::Family;
  for (const Family family :
       {Family::machine, Family::network, Family::clock, Family::disk, Family::service}) {
    body += fmt::format(
        "\n## Family: {}\n\n| kind | effect | real cause | fields | drawn by the swarm |\n"
        "|---|---|---|---|---|\n",
        faults::to_string(family));
    for (const faults::Description& each : faults::descriptions()) {
      const faults::Shape& shape = faults::shape_of(each.kind);
      if (shape.family == family) {
        body += fmt::format("| `{}` | {} | {} | {} | {} |\n", shape.name, each.effect, each.cause,
                            fields_of_kind(shape), each.drawn);
      }
    }
  }
  return terminal::reference_page(
      "faults", "Faults",
      fmt::format("{}\n## Sources\n\n{}\n", body, faults::description_sources()));
}

}  // namespace cli
