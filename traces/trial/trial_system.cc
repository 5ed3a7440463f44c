// A trial, for the commands that every program has.
#include "traces/commands/words.h"
#include "traces/fuzz/duration.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/this_program.h"
#include "traces/text.h"
#include "traces/trial/findings.h"
#include "traces/trial/parting.h"
#include "traces/trial/play.h"
#include "traces/trial/recipe.h"
#include "traces/trial/sweep.h"
#include "traces/trial/trace_commands.h"
#include "traces/writer.h"

namespace trial {
namespace {

struct TrialSystem final : commands::System {
  explicit TrialSystem(const Trial& tried) : trial(tried) {}

  std::string build() const override {
    return name + " " + traces::hex(terminal::hash_of_this_program());
  }
  std::string content_of(const std::string& scenario) const override {
    if (scenario != name) {
      throw faults::InputError("--scenario: expected " + name + ", got \"" + scenario + "\"");
    }
    return trial.about;
  }
  fuzz::Subject subject(const std::vector<std::string>&) const override {
    return subject_of(trial);
  }
  std::function<std::string()> run_of(const traces::Trace& trace) const override {
    return [this, trace] {
      try {
        return traces::to_text(
            play(trial, {.recipe = &trace, .interrupted = terminal::interrupted}).trace);
      } catch (const faults::InputError&) {  // it is a trace of other machines
        return std::string();
      }
    };
  }
  // Only a run tells which machines there are.
  std::string trace_of_dead(const std::string&, std::uint64_t, const std::string&) const override {
    return {};
  }
  std::string trace_name(const std::string&, std::uint64_t seed) const override {
    return "seed-" + std::to_string(seed) + ".json";
  }
  std::string reproduce(const fuzz::SeedOf& run, fuzz::Kind) const override {
    return commands::quoted(program) + " run --seed " + std::to_string(run.seed);
  }
  // What must hold stands in the scene, so only the violated properties are known by name.
  fuzz::ReportContext context(const fuzz::Overview& overview) const override {
    fuzz::ReportContext context{terminal::commit_in_ci(), {}, {}, ""};
    for (const fuzz::FindingView& finding : overview.findings) {
      const std::string& id = finding.cause.property;
      if (!id.empty() && std::ranges::count(context.properties, id, &fuzz::Rule::id) == 0) {
        context.properties.push_back({id, trial.about});
      }
    }
    return context;
  }
  void shrink(const std::string& file, const std::string& budget, std::size_t jobs,
              std::FILE* out) const override {
    const double budget_s = static_cast<double>(fuzz::parse_duration(budget, "--shrink")) / 1e6;
    const traces::Trace trace = read_trace(trial, file);
    if (const auto small = make_small(trial, trace, budget_s, jobs, terminal::interrupted)) {
      traces::save(small->trace, commands::small_file(file), true, "--findings");
      traces::say(out, "{} {}\n", size_text(small->trace, small->whole),
                  commands::small_file(file));
    }
  }
  std::string explain(const std::string& file, bool json) const override {
    try {
      const traces::Trace trace = read_trace(trial, file);
      return json ? explain_as_json(trial, trace) : explained_file(trial, trace, program, file);
    } catch (const faults::InputError& error) {
      return std::string("Not explained  ") + error.what() + "\n";
    }
  }
  std::optional<std::string> parting(const terminal::TraceFile& a,
                                     const terminal::TraceFile& b) const override {
    const std::string where =
        trial::parting(trial, read_trace(trial, a.name), read_trace(trial, b.name));
    return where.empty() ? "" : "the runs part here: " + where;
  }

  const Trial& trial;
};

}  // namespace

std::unique_ptr<commands::System> system_of(const Trial& trial, const std::string& called_as) {
  auto system = std::make_unique<TrialSystem>(trial);
  system->name = trial.name;
  system->program = called_as;
  system->scenarios = {trial.name};
  system->reader = scenario_reader(trial);
  return system;
}

}  // namespace trial
