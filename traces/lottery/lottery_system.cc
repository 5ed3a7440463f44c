#include "traces/lottery/lottery_system.h"

#include "properties/engine/runs/seed_job.h"
#include "properties/lottery/oracle.h"
#include "properties/lottery/universe/probes.h"
#include "system/text/json_text.h"
#include "traces/lottery/story_of.h"
#include "traces/lottery/trace_of.h"
#include "traces/lottery/universes.h"
#include "traces/lottery/waits.h"
#include "traces/lottery/witness/narration.h"
#include "traces/lottery/witness/simplifier.h"
#include "traces/version.h"

namespace cli {
namespace {

// The ledger commits its database only after many entries, because its log has them.
std::optional<traces::OpenDatabase> open_books(properties::Universe& universe,
                                               const std::string& host, const std::string& file) {
  store::Database* const books = file == "books.db" ? universe.books_of(host) : nullptr;
  if (books == nullptr) {
    return std::nullopt;
  }
  sqlite3* const connection = books->native_handle();
  const auto image = [connection] {
    sqlite3_int64 size = 0;
    const std::unique_ptr<unsigned char, decltype(&sqlite3_free)> bytes(
        sqlite3_serialize(connection, "main", &size, 0), sqlite3_free);
    return bytes ? std::string(bytes.get(), bytes.get() + size) : std::string();
  };
  return traces::OpenDatabase{.changes = sqlite3_total_changes64(connection), .image = image};
}

runs::Played play_again(const runs::Replay& replay) {
  const Recipe recipe = recipe_of(replay.trace, "recipe", "").recipe(replay.trace.seed);
  const traces::RunHow& run = replay.how;
  const simnet::Time turn_at{std::chrono::seconds(run.turn_at_s)};
  Playing how;
  how.heeds_interrupts = run.heeds_interrupts;
  how.records = replay.records;
  how.before = [&](properties::Universe& universe) {
    universe.turn(run.turn_at_s == 0 ? run.future : 0);
    if (run.between) {
      const traces::LiveRun live{
          .world = universe.world(),
          .nemesis = universe.nemesis(),
          .waits = [&universe](
                       const std::set<std::string>& hosts,
                       std::size_t most) { return waits_text(universe.waits(), hosts, most); },
          .open_database = std::bind_front(open_books, std::ref(universe))};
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
          .seen = replay.watched ? std::optional(std::move(played.seen)) : std::nullopt,
          .recording = std::move(played.recording),
          .host_names = std::move(played.host_names)};
}

// It has its own search of interleavings and no databases of others, so play() ignores
// Replay::steering and Replay::reads_rows.
class Lottery final : public runs::System {
 public:
  explicit Lottery(const std::string& called_as) {
    about.name = "drawproof";
    about.program = called_as;
    about.version = version();
    about.commit = commit();
    about.tool_version = about.version + " (" + about.commit + ")";
    about.scenarios = {{.name = kCampaignScenario}};
    about.scenario_directory = "properties/scenarios";
    about.reader = read_scenario;
    const properties::Oracle oracle;
    for (const auto& each : oracle.properties()) {
      const std::string id(each->id());
      about.properties.push_back({id, properties::label_of(id), std::string(each->statement())});
    }
    about.probes = properties::never_reached(properties::no_probes());
    about.narration = std::make_shared<story::Narration>(witness::narration());
    about.aiming = std::make_shared<fuzz::Aiming>();
    about.forking = runs::Forking::branches;
    about.worker_command = {called_as, kWorkerCommand};
  }

  Lottery(const std::string& called_as, std::vector<RunOptions> scenarios) : Lottery(called_as) {
    about.scenarios.clear();
    for (const RunOptions& each : scenarios) {
      const bool has_scenes = each.scenario.is_mixed || each.scenario.scene;
      about.scenarios.push_back(
          {.name = each.scenario_name,
           .content = traces::dumped(to_json(each.scenario)),
           .default_search = has_scenes ? fuzz::SearchMode::aimed : fuzz::SearchMode::guided});
    }
    universes_ = std::make_shared<Universes>(std::move(scenarios));
    about.aiming = universes_->aiming();
  }

  traces::Trace draw(const fuzz::Task& task) const override { return universes_->draw(task); }

  runs::Played play(const runs::Replay& replay) const override {
    return replay.tells ? told_run_of(replay.trace) : play_again(replay);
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
    return lottery_system(about.program, std::move(all));
  }

  runs::PlayedSeed play_seed(const fuzz::Task& task, bool) const override {
    return universes_->play(task);
  }

  void prepare_shrinking(traces::Trace& trace, traces::ShrinkingOptions& options) const override {
    trace.workload = to_json(recipe_of(trace, "trace", "").workload_for(trace.seed));
    options.guesses = guesses_of;
    options.simplifier = witness::simplifier();
  }

 private:
  std::shared_ptr<const Universes> universes_;  // null: no scenarios are selected
};

}  // namespace

std::shared_ptr<const runs::System> lottery_system(const std::string& called_as) {
  return std::make_shared<Lottery>(called_as);
}

std::shared_ptr<const runs::System> lottery_system(const std::string& called_as,
                                                   std::vector<RunOptions> scenarios) {
  return std::make_shared<Lottery>(called_as, std::move(scenarios));
}

void serve_universe() {
  runs::serve_task([](const std::vector<std::string>& contents) {
    std::vector<RunOptions> scenarios;
    for (const std::string& content : contents) {
      scenarios.emplace_back().scenario =
          properties::scenario_from_json(faults::parse_json(content, "request"), "request");
    }
    return lottery_system("drawproof", std::move(scenarios));
  });
}

}  // namespace cli
