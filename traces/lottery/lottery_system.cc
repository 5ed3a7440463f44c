// The lottery, for the commands that every program has.
#include "properties/catalogue.h"
#include "properties/oracle.h"
#include "traces/lottery/commands.h"
#include "traces/lottery/prove/paths.h"
#include "traces/lottery/report.h"
#include "traces/lottery/story_of.h"
#include "traces/lottery/trace_of.h"
#include "traces/lottery/universe_subject.h"
#include "traces/lottery/waits.h"
#include "traces/lottery/witness/narration.h"
#include "traces/lottery/witness/simplifier.h"
#include "traces/story/json.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/this_program.h"
#include "traces/text.h"
#include "traces/version.h"
#include "traces/writer.h"

namespace cli {
namespace {

runs::Played play_again(const runs::Replay& replay) {
  const Recipe recipe = recipe_of(replay.trace, "recipe", "").recipe(replay.trace.seed);
  const traces::RunHow& run = replay.how;
  const simnet::Time turn_at{std::chrono::seconds(run.turn_at_s)};
  Playing how;
  how.heeds_interrupts = run.heeds_interrupts;
  how.before = [&](properties::Universe& universe) {
    universe.turn(run.turn_at_s == 0 ? run.future : 0);
    if (run.between) {
      const traces::LiveRun live{universe.world(), universe.nemesis(),
                                 [&universe](const std::set<std::string>& hosts, std::size_t most) {
                                   return waits_text(universe.waits(), hosts, most);
                                 }};
      universe.world().set_between([&run, live](simnet::Time next) { run.between(live, next); });
      universe.before_the_end([&run, live] { run.between(live, simnet::Time::max()); });
    }
  };
  how.go_on = [&](properties::Universe& universe, const properties::Progress& progress) {
    universe.turn(progress.now >= turn_at ? run.future : 0);
    return !(run.stop_when_unsafe && progress.unsafe);
  };
  how.targets = replay.watched.get();
  how.sees_until = simnet::Time(std::chrono::seconds(recipe.scenario.duration_s));
  Played played = play(recipe, how);
  return {.trace = trace_of(recipe, played.report),
          .counted = counted_of(played.report),
          .seen = replay.watched ? std::optional(std::move(played.seen)) : std::nullopt};
}

// It tells its runs in tell(), which also knows what its tasks wait for, and has its own search
// of orders. So play() ignores Replay::tells and Replay::steering.
struct Lottery final : runs::System {
  std::shared_ptr<const Universes> universes;  // null: select() has not chosen its scenarios

  RunOptions loaded(const std::string& scenario) const {
    RunOptions options;
    options.scenario = properties::load_scenario(scenario);
    return options;
  }

  traces::Trace read(const std::string& file) const override {
    try {
      return System::read(file);
    } catch (const faults::InputError&) {
      if (is_path_file(file)) {
        throw faults::InputError(file +
                                 ": expected a trace, got a path of `prove`; `replay` explains it");
      }
      throw;
    }
  }
  std::optional<int> replay_other(const std::string& file, const CLI::App& command) const override {
    return is_path_file(file) ? std::optional(replay_path(file, command)) : std::nullopt;
  }

  // The commit does not describe a program with local changes or with a planted bug.
  std::string build() const override {
    const std::string self = terminal::this_program().filename();
    const bool described = self == name && !commit.ends_with('+') && commit != "unknown";
    return version + " " + commit +
           (described ? "" : " " + self + " " + traces::hex(terminal::hash_of_this_program()));
  }
  std::string content_of(const std::string& scenario) const override {
    return story::dumped(to_json(loaded(scenario).scenario));
  }
  std::shared_ptr<const runs::System> select(const runs::Selection& selection) const override {
    std::vector<RunOptions> all;
    for (const std::string& scenario : selection.scenarios) {
      RunOptions& options = all.emplace_back();
      options.scenario_name = scenario;
      options.no_faults = selection.has_no_faults;
      options.workload_file = selection.workload_file;
      options.range = SeedRange();  // so that each seed of a mixed scenario draws its own
      options.read_files();
      options.plan = selection.plan ? selection.plan : options.plan;
    }
    const auto selected = std::make_shared<Lottery>(*this);
    selected->universes = std::make_shared<Universes>(std::move(all));
    selected->aiming = selected->universes->aiming();
    selected->worker_command = {program, kWorkerCommand};
    return selected;
  }
  traces::Trace draw(const fuzz::Task& task) const override { return universes->draw(task); }
  runs::PlayedSeed play_seed(const fuzz::Task& task, bool) const override {
    return universes->play(task);
  }
  std::string request_for(const fuzz::Task& task) const override {
    return universes->request_for(task);
  }
  bool prefers_to_aim(const std::string& name) const override {
    const properties::Scenario scenario = loaded(name).scenario;
    return scenario.is_mixed || scenario.scene;
  }
  runs::Played play(const runs::Replay& replay) const override { return play_again(replay); }
  faults::Json present_hosts() const override { return {}; }
  std::optional<std::string> retold(const traces::Trace& trace, const std::string& file,
                                    const commands::Retelling& write) const override {
    return tell(trace, file, write);
  }
  std::optional<std::string> tell(const traces::Trace& trace, const std::string& file,
                                  const commands::Retelling& write) const override {
    std::optional<commands::Retold> run = story_of(trace, file, program);
    return run ? std::optional(write(*run)) : std::nullopt;
  }
  story::Narration narration() const override { return witness::narration(); }
  std::string origin_of(const traces::Trace& trace) const override { return cli::origin_of(trace); }
  std::string label_of(const std::string& property) const override {
    return properties::label_of(property);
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
  std::vector<std::string> probes() const override {
    return properties::never_reached(properties::no_probes());
  }
  void print_probes(const fuzz::Counts& reached) const override {
    properties::ProbeCounts all = properties::no_probes();
    properties::add(all, reached);
    cli::print_probes(all, true);
  }
  void prepare_shrinking(traces::Trace& trace, traces::ShrinkingOptions& options) const override {
    trace.workload = to_json(recipe_of(trace, "trace", "").workload_for(trace.seed));
    options.guesses = guesses_of;
    options.simplifier = witness::simplifier();
  }
  std::string sizes(const traces::RecipeSize& before, const traces::RecipeSize& after,
                    bool whole) const override {
    using Size = traces::RecipeSize;
    const auto row = [&](const char* what, auto member) {
      return fmt::format("{:14} {:8} {:8}\n", what, before.*member, after.*member);
    };
    std::string text = "                 before    after\n" + row("Faults", &Size::faults) +
                       row("Users", &Size::users) + row("Intents", &Size::intents) +
                       row("Tape", &Size::tape) + row("Virtual s", &Size::duration_s) +
                       row("For sale", &Size::capacity);
    if (after.faults == before.faults && after.intents == before.intents) {
      text += fmt::format("Nothing became smaller: no fault and no intent could be left out{}\n",
                          whole ? "" : " in this time");
    }
    return text;
  }
  std::optional<std::string> parting(const terminal::TraceFile& a,
                                     const terminal::TraceFile& b) const override {
    const auto again = [this](const terminal::TraceFile& file, const char* shown_as) {
      return cli::play(recipe_of(file.trace, file.name, program).recipe(file.trace.seed),
                       {.shown_as = shown_as, .records = true});
    };
    const Played first = again(a, "A, ");
    const Played second = again(b, "B, ");
    return terminal::interrupted() ? std::nullopt : std::optional(cli::parting(first, second));
  }
};

}  // namespace

std::unique_ptr<runs::System> lottery_system(const std::string& called_as) {
  auto system = std::make_unique<Lottery>();
  system->name = "drawproof";
  system->program = called_as;
  system->version = version();
  system->commit = commit();
  system->reader = read_scenario;
  system->scenarios = {"mixed"};
  system->is_trial = false;
  system->may_fork = system->plays_forks = true;
  system->can_aim = true;
  return system;
}

}  // namespace cli
