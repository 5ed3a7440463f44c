#include "traces/terminal/system_words.h"

#include <algorithm>

#include "properties/engine/processes/this_program.h"
#include "system/text/text.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/words.h"

namespace commands {
namespace {

std::vector<std::string> unreached(std::vector<std::string> probes, const fuzz::Counts& reached) {
  std::erase_if(probes, [&](const std::string& name) {
    const auto hits = reached.find(name);
    return hits != reached.end() && hits->second > 0;
  });
  return probes;
}

}  // namespace

std::string title_of(const runs::Description& system) {
  return system.commit.empty()
             ? system.name
             : fmt::format("{} {} ({})", system.name, system.version, system.commit);
}

// The commit does not describe a program with local changes or with a planted bug.
std::string build_of(const runs::Description& system) {
  const auto hash = [] { return traces::hex(terminal::hash_of_this_program()); };
  if (system.commit.empty()) {
    return system.name + " " + hash();
  }
  const std::string self = terminal::this_program().filename();
  const bool is_described =
      self == system.name && !system.commit.ends_with('+') && system.commit != "unknown";
  return system.version + " " + system.commit + (is_described ? "" : " " + self + " " + hash());
}

std::string label_of(const runs::Description& system, const std::string& property) {
  const auto known = std::ranges::find(system.properties, property, &runs::Property::id);
  return known == system.properties.end() ? property : known->label;
}

std::string origin_of(const runs::Description& system, const traces::Trace& trace) {
  std::string text = trace.note.empty() ? "" : "; its note says: " + trace.note;
  if (!system.commit.empty() && trace.made_by.commit != system.commit) {
    text += fmt::format("; it was made by {}, this is {}", to_string(trace.made_by),
                        to_string(traces::MadeBy{system.version, system.commit}));
  }
  return text;
}

std::string command_for_seed(const runs::Description& system, const std::string& scenario,
                             std::uint64_t seed, fuzz::Kind failure) {
  return fmt::format("{}{} --seed {}{}",
                     system.command.empty() ? quoted(system.program) + " run" : system.command,
                     system.scenario_directory.empty() ? "" : " --scenario " + quoted(scenario),
                     seed, failure == fuzz::Kind::non_determinism ? " --repeat-check" : "");
}

std::string row_of_probes(const std::vector<std::string>& probes, const fuzz::Counts& reached) {
  return probes.empty()
             ? ""
             : fmt::format("Probes         {} of {} rare situations reached\n",
                           probes.size() - unreached(probes, reached).size(), probes.size());
}

std::string row_of_unreached(const std::vector<std::string>& probes, const fuzz::Counts& reached) {
  constexpr std::size_t kIndent = 15;
  const std::string names = fmt::to_string(fmt::join(unreached(probes, reached), " "));
  return names.empty()
             ? ""
             : fmt::format("Never reached  {}\n",
                           terminal::wrapped(names, terminal::paper_width(), kIndent, kIndent));
}

const char* default_shrink_budget(const runs::Description& system) {
  return system.has_slow_runs() ? "faults" : "auto";
}

}  // namespace commands
