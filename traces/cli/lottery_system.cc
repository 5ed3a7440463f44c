// The lottery, for the commands that every program has.
#include <filesystem>

#include "properties/oracle.h"
#include "properties/universe/shipped_scenarios.h"
#include "traces/cli/command.h"
#include "traces/cli/findings.h"
#include "traces/cli/probe_report.h"
#include "traces/cli/run_apart.h"
#include "traces/cli/shrink.h"
#include "traces/cli/trace_of.h"
#include "traces/cli/universe_subject.h"
#include "traces/cli/version.h"
#include "traces/terminal/this_program.h"

namespace cli {
namespace {

struct Rerun {
  simnet::Recording recording;
  std::vector<std::string> host_names;
};

// Null: the user interrupted the run.
std::optional<Rerun> run_again(const Recipe& recipe, const char* shown_as) {
  Rerun again;
  const properties::Report report =
      play(recipe, {.shown_as = shown_as,
                    .before = [](properties::Universe& universe) { universe.record(); },
                    .after =
                        [&](properties::Universe& universe) {
                          again = {universe.recording(), universe.host_names()};
                        }});
  return report.verdict == properties::Verdict::interrupted ? std::nullopt
                                                            : std::optional(std::move(again));
}

struct Lottery final : commands::System {
  RunOptions loaded(const std::string& scenario) const {
    RunOptions options;
    options.scenario = properties::load_scenario(scenario);
    return options;
  }

  // The commit does not describe a program with local changes or with a planted bug.
  std::string build() const override {
    std::error_code error;
    const auto self = std::filesystem::read_symlink("/proc/self/exe", error).filename().string();
    const bool described = self == name && !commit.ends_with('+') && commit != "unknown";
    return version + " " + commit +
           (described ? "" : " " + self + " " + traces::hex(terminal::hash_of_this_program()));
  }
  std::string content_of(const std::string& scenario) const override {
    return to_json(loaded(scenario).scenario)
        .dump(-1, ' ', false, faults::Json::error_handler_t::replace);
  }
  fuzz::Subject subject(const std::vector<std::string>& chosen) const override {
    std::vector<RunOptions> all;
    for (const std::string& scenario : chosen) {
      all.push_back(loaded(scenario));
    }
    return universe_subject(all, program);
  }
  std::function<std::string()> run_of(const traces::Trace& trace) const override {
    return cli::run_of(trace, {});
  }
  std::string trace_of_dead(const std::string& scenario, std::uint64_t seed,
                            const std::string& message) const override {
    return cli::trace_of_dead(loaded(scenario), seed, message);
  }
  std::string trace_name(const std::string& what, std::uint64_t seed) const override {
    return trace_file_name(what, seed);
  }
  std::string reproduce(const fuzz::SeedOf& run, fuzz::Kind kind) const override {
    RunOptions options;
    options.program = program;
    options.scenario_name = run.scenario;
    return options.reproduce(run.seed) +
           (kind == fuzz::Kind::non_determinism ? " --repeat-check" : "");
  }
  fuzz::ReportContext context(const fuzz::Overview&) const override {
    fuzz::ReportContext context;
    context.program_version = version + " (" + commit + ")";
    const properties::Oracle oracle;
    for (const auto& each : oracle.properties()) {
      context.properties.push_back({std::string(each->id()), std::string(each->statement())});
    }
    return context;
  }
  void print_probes(const fuzz::Counts& reached) const override {
    properties::ProbeCounts all = properties::no_probes();
    properties::add(all, reached);
    cli::print_probes(all);
  }
  void shrink(const std::string& file, const std::string& budget, std::size_t jobs,
              std::FILE* out) const override {
    shrink_file({.program = program,
                 .file = file,
                 .out = "",
                 .budget = budget,
                 .jobs = jobs,
                 .report = out});
  }
  std::string explain(const std::string& file, bool json) const override {
    return cli::explain({program, file, "0", json});
  }
  std::optional<std::string> parting(const terminal::TraceFile& a,
                                     const terminal::TraceFile& b) const override {
    const auto first = run_again(recipe_of(a.trace, a.name, program).recipe(a.trace.seed), "A, ");
    const auto second =
        first ? run_again(recipe_of(b.trace, b.name, program).recipe(b.trace.seed), "B, ") : first;
    if (!second) {
      return std::nullopt;
    }
    const Rerun& larger = first->host_names.size() > second->host_names.size() ? *first : *second;
    const auto found = compare(first->recording, second->recording, larger.host_names);
    return found ? found->report : "";
  }
};

}  // namespace

std::unique_ptr<commands::System> lottery_system(const std::string& called_as) {
  auto system = std::make_unique<Lottery>();
  system->name = "drawproof";
  system->program = called_as;
  system->version = version();
  system->commit = commit();
  system->reader = read_scenario;
  for (const auto& [name, text] : properties::shipped_scenarios()) {
    system->scenarios.push_back(name);
  }
  return system;
}

}  // namespace cli
