#include "traces/commands/fuzz_options.h"

#include "properties/engine/processes/machine.h"
#include "properties/engine/processes/this_program.h"
#include "properties/engine/trace/writer.h"
#include "system/input/duration.h"
#include "system/text/text.h"
#include "traces/findings/own_files.h"
#include "traces/terminal/system_words.h"
#include "traces/terminal/words.h"

namespace commands {
void FuzzOptions::continue_with(const fuzz::Resumable& campaign) {
  if (campaign.build != build_of(system.about)) {
    throw faults::InputError("--resume: the newest campaign in " + db + " ran " + campaign.build +
                             ", this program is " + build_of(system.about));
  }
  if (scenario_names.empty()) {
    scenario_names = campaign.scenarios;
  }
  if (search.empty() && runs.empty() && seed_base.empty()) {
    search = campaign.search;
  }
  if (seed_base.empty()) {
    seed_base = std::to_string(campaign.seed_base);
  }
  if (shard.empty()) {
    shard = fmt::format("{}/{}", campaign.shard, campaign.shards);
  }
}

void FuzzOptions::check() {
  fuzz::ScheduleOptions& schedule = fuzzer.schedule;
  if (!runs.empty()) {
    schedule.runs = natural(runs, "--runs", 1);
  }
  if (runs.empty() || !time.empty()) {
    fuzzer.time_us = input::parse_duration(time.empty() ? kTimeDefault : time, "--time");
  }
  if (scenario_names.empty()) {
    scenario_names = system.about.scenario_names();
  }
  for (const std::string& name : scenario_names) {
    if (std::ranges::count(scenario_names, name) > 1) {
      throw faults::InputError("--scenario: \"" + name + "\" is given twice");
    }
  }
  selected = system.select({.scenarios = scenario_names});
  const bool aims = std::ranges::all_of(selected->about.scenarios, [](const runs::Scenario& it) {
    return it.default_search == fuzz::SearchMode::aimed;
  });
  const bool names_seeds = !runs.empty() || !seed_base.empty();
  const char* const usual = names_seeds ? "seeds" : aims ? "aimed" : "guided";
  const auto mode = fuzz::search_mode_from(search.empty() ? usual : search);
  if (!mode || (mode == fuzz::SearchMode::aimed && !system.about.aiming)) {
    throw faults::InputError(
        fmt::format("--search: expected {}guided, branches or seeds, got \"{}\"",
                    system.about.aiming ? "aimed, " : "", search));
  }
  fuzzer.search = *mode;
  fuzzer.stops_at_first = stops_at_first;
  search_of(shrink, "--shrink");
  fuzzer.pool.hang_after_us = input::parse_duration(hang_after, "--hang-after");
  fuzzer.pool.jobs = jobs.empty() ? terminal::processors() : natural(jobs, "--jobs", 1, 1024);
  schedule.repeat_percent = static_cast<unsigned>(natural(repeat, "--repeat", 0, 100));
  schedule.seed_base = seed_base.empty() ? terminal::new_seed_base(system.about.commit)
                                         : natural(seed_base, "--seed-base");
  if (!shard.empty()) {
    const search::Shard part = parse_shard(shard, "--shard");
    schedule.shard = part.index;
    schedule.shards = part.count;
  }
  schedule.scenarios = scenario_names.size();
  check_distinct({{"--db", db}, {"--junit", junit}, {"--sarif", sarif}, {"--summary", summary}});
  if (!junit.empty()) {
    traces::check_can_save(junit, may_renew(junit, FileKind::junit, force), "--junit");
  }
  if (!sarif.empty()) {
    traces::check_can_save(sarif, may_renew(sarif, FileKind::sarif, force), "--sarif");
  }
  if (!summary.empty()) {
    traces::check_can_save(summary, true, "--summary");  // it is only appended to
  }
}

fuzz::Identity FuzzOptions::identity() const {
  fuzz::Identity identity;
  identity.build = build_of(system.about);
  identity.seed_base = fuzzer.schedule.seed_base;
  identity.shard = fuzzer.schedule.shard;
  identity.shards = fuzzer.schedule.shards;
  for (const runs::Scenario& scenario : selected->about.scenarios) {
    identity.scenarios.push_back({scenario.name, scenario.content});
  }
  return identity;
}

}  // namespace commands
