#include "traces/compose/baseline.h"

#include <algorithm>

#include "properties/engine/processes/apart.h"
#include "properties/engine/processes/hang_limit.h"
#include "properties/engine/processes/snapshot_memory.h"
#include "properties/engine/runs/quota_names.h"
#include "system/input/options.h"
#include "system/text/json_text.h"
#include "system/text/plain_text.h"
#include "system/text/text.h"
#include "traces/trial/bank.h"
#include "traces/trial/engine/boots.h"
#include "traces/trial/engine/playing.h"
#include "traces/trial/engine/run_progress.h"

namespace compose {
namespace {

using faults::Json;
using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr seconds kWithoutClients{60};
constexpr const char* kInBaseline = "in a run without faults, ";

template <class Test>
Words names_of(const Project& project, Test test) {
  Words names;
  for (const Service& service : project.services) {
    if (!service.machines.empty() && test(service)) {
      names.push_back(service.name);
    }
  }
  return names;
}

bool has_clients(const Project& project) {
  return !names_of(project, [](const Service& it) { return it.role == Role::client; }).empty();
}

bool has_test_commands(const Service& service) { return !service.test_commands.empty(); }

// Only what could have failed in this run.
fuzz::Evidence evidence_of(const Project& project, const Observed& observed,
                           const trial::Played& played) {
  fuzz::Evidence evidence{.properties = observed.assertions, .blind_spots = played.blind_spots};
  traces::add(evidence.blind_spots, observed.of_workload);
  Words& checks = evidence.checked.emplace();
  const auto add = [&](const char* what, const Words& names) {
    if (!names.empty()) {
      checks.push_back(fmt::format("{} of {}", what, fmt::join(names, ", ")));
    }
  };
  const Words ending = names_of(project, [](const Service& it) { return it.role != Role::server; });
  const auto may_give_up = [](const Service& it) {
    return it.role == Role::client && it.retries != Retries::own;
  };
  add("the exit code", names_of(project, [&](const Service& it) {
        return it.role != Role::server && !may_give_up(it);
      }));
  add("without faults, the exit code", names_of(project, may_give_up));
  for (const std::string& name : ending) {
    evidence.properties.insert({name + " must succeed", name + " must end"});
  }
  if (!names_of(project, may_give_up).empty()) {
    checks.emplace_back("that each request after the faults gets a response");
    evidence.properties.insert(kAllRespond);
  }
  const Words with_health =
      names_of(project, [](const Service& it) { return it.role == Role::server && it.health; });
  add("the health", with_health);
  evidence.properties.insert(kAllStart);
  if (!with_health.empty()) {
    evidence.properties.insert(kAllRecover);
  }
  if (observed.has_run_templates) {
    add("the test commands", names_of(project, has_test_commands));
    for (const Service& service : project.services) {
      for (const TestCommand& command : service.test_commands) {
        evidence.properties.insert(project.redactor.redacted(command.title()) + " must succeed");
      }
    }
  }
  if (const std::size_t count = observed.assertions.size(); count > 0) {
    checks.push_back(fmt::format("{} assertion{}", count, count == 1 ? "" : "s"));
  }
  if (project.history && played.situations.contains(kHistoryIsDecided)) {
    checks.emplace_back("the history");
    evidence.properties.insert(property_of(*project.history));
  }
  for (const RowQuery& check : project.checks) {
    evidence.properties.insert(traces::plain_text(project.redactor.redacted(check.name)));
  }
  if (const std::size_t count = project.checks.size(); count > 0) {
    checks.push_back(fmt::format("{} quer{}", count, count == 1 ? "y" : "ies"));
  }
  if (const std::size_t count = project.tables.size(); count > 0) {
    checks.push_back(fmt::format("{} table{} against serial runs", count, count == 1 ? "" : "s"));
    evidence.properties.insert(kRowsAreSerial);
  }
  if (observed.has_seen_a_charge) {
    checks.emplace_back(observed.has_judged_all_charges ? "that nobody pays twice"
                                                        : "that no fault makes anybody pay twice");
    evidence.properties.insert(trial::kNobodyPaysTwice);
  }
  return evidence;
}

// What the run has shown, with times in milliseconds.
Json seen_in(const Project& project, const Observed& observed, const trial::Played& played) {
  Json seen{{"error", observed.cannot_start},
            {"check_error", observed.check_error},
            {"expected", Json::array()},
            {"has_history", played.situations.contains(kHistoryIsDecided)},
            {"failed_servers", observed.failed_servers},
            {"outside_names", observed.outside_names},
            {"unknown_parameters", observed.unknown_parameters},
            {"has_run_templates", observed.has_run_templates},
            {"is_cut_short", played.trace.verdict.outcome == traces::Outcome::unsupported},
            {"has_failed", runs::is_failure(played.trace.verdict)},
            {"evidence", json_of(evidence_of(project, observed, played), {})},
            {"encrypted_links", observed.encrypted_links},
            {"needed_tls", observed.needed_tls},
            {"start_up_calls", observed.start_up_calls},
            {"files", played.trace.scenario.at("compose").at("files")}};
  for (const auto& [name, time] : {std::pair("setup", observed.setup),
                                   {"first", observed.first_client},
                                   {"last", observed.last_client}}) {
    if (time) {
      seen[name] = time->time_since_epoch() / milliseconds(1);
    }
  }
  if (observed.crash_loop) {
    seen["crash_loop"] = {observed.crash_loop->property, observed.crash_loop->what};
  }
  for (const auto& [name, count] : played.situations) {
    if (const std::optional<std::string> quota = fuzz::quota_in(name)) {
      seen["expected"].push_back(*quota);
    }
  }
  return seen;
}

// The first run has less time for its clients than a seed has.
bool has_run_out_of_time(const Project& project, const trial::Setup& calm,
                         const traces::Verdict& verdict) {
  return has_clients(project) && std::chrono::microseconds(verdict.at_us) >= calm.lasts + calm.calm;
}

// Whether a seed could have failed like this run. Only seeds keep to `duration`, so what a final
// check sees may differ.
bool is_finding(const Project& project, const trial::Setup& calm, const Observed& observed,
                const traces::Verdict& verdict) {
  if (verdict.outcome != traces::Outcome::safety_violated) {
    return verdict.outcome == traces::Outcome::aborted;
  }
  const simnet::Time at{std::chrono::microseconds(verdict.at_us)};
  if (!has_clients(project)) {
    return at < simnet::Time(calm.lasts);
  }
  return !has_run_out_of_time(project, calm, verdict) &&
         (!project.duration || at <= observed.last_client.value_or(at));
}

[[noreturn]] void refuse_dead_run(const Project& project, const std::string& awaited) {
  throw faults::InputError(fmt::format(
      "{}: a run without faults has died, or has taken more than {} s of processor time{}{}",
      project.file, runs::hang_limit().seconds(), awaited.empty() ? "" : "; ", awaited));
}

// The start-up runs in this process, so that it stays as a snapshot. The rest runs in a fork.
Json run_without_faults(const Project& project, const MakeSetup& make_setup,
                        const Baseline& baseline) {
  trial::RunProgress progress("a first run, without faults");
  const auto observed = std::make_shared<Observed>();
  observed->on_failure = [&](const std::string& what, const std::string& lines) {
    progress.clear();
    traces::say(stderr, "drawproof: note: {}{}{}\n{}", kInBaseline, what,
                lines.empty() ? "" : ". Its last lines:", lines);
  };
  trial::Setup calm = make_setup(baseline.boots, baseline.plan, observed);
  calm.kinds.emplace();
  calm.lasts = has_clients(project) ? seconds(1) : kWithoutClients;
  trial::Play how;
  const auto report_of = [&](const trial::Played& played) {
    Json seen = seen_in(project, *observed, played);
    const traces::Verdict& verdict = played.trace.verdict;
    if (is_finding(project, calm, *observed, verdict)) {
      seen["failure"] = fuzz::to_text(result_of(trial::described(played), false));
    } else if (runs::is_failure(verdict) && !has_run_out_of_time(project, calm, verdict)) {
      seen["final_failure"] = verdict.message;
    }
    return seen;
  };
  progress.watch(how);
  if (trial::Boots& boots = *calm.boots(); !project.has_faults_in_start_up) {
    trial::Setup starting = calm;
    if (has_clients(project)) {
      starting.lasts += std::exchange(starting.calm, {});
    }
    if (const auto whole = boots.find_start_up(starting, how, project.seeds_per_boot)) {
      const traces::Verdict& verdict = whole->trace.verdict;
      if (!verdict.whole && !runs::is_failure(verdict)) {
        progress.clear();
        refuse_dead_run(project, observed->awaited);
      }
      return report_of(*whole);
    }
    const milliseconds until = boots.boot_of(calm, how).value_or(trial::Boot()).until;
    calm.lasts = std::max(calm.lasts, std::chrono::floor<seconds>(until) + seconds(1));
  }
  const auto rest = [&] {
    if (!calm.boots()->has_snapshots()) {  // it starts up again
      *observed = {.on_failure = observed->on_failure};
    }
    const trial::Played played = play(calm, how);
    progress.clear();
    return traces::dumped(report_of(played));
  };
  // A guest that computes without end is stopped a moment earlier, and is then named.
  const std::optional<std::string> text =
      traces::Apart(rest, runs::hang_limit().seconds() + 1).wait();
  observed->on_failure = [](const std::string&, const std::string&) {};
  observed->is_first_run = false;
  if (!text) {
    refuse_dead_run(project, "");
  }
  return Json::parse(*text);
}

// Decides from when faults strike, and for how long.
void plan_faults(const Project& project, const Json& seen, Baseline& baseline) {
  baseline.start_up_calls = seen.value("start_up_calls", StartUpCalls());
  const auto time = [&](const char* name, milliseconds otherwise) {
    return milliseconds(seen.value(name, otherwise.count()));
  };
  const milliseconds end =
      has_clients(project) ? time("last", milliseconds::max()) : kWithoutClients;
  ScenePlan& plan = *baseline.plan;
  plan.awaits_setup = time("setup", end) < end && !project.has_faults_in_start_up;
  if (seen.contains("setup") && time("setup", end) >= end) {
    print_note(
        project,
        "faults do not wait for antithesis_setup, because it comes when the clients are done");
  }
  const milliseconds from = project.has_faults_in_start_up
                                ? milliseconds(1)
                                : time(plan.awaits_setup ? "setup" : "first", {});
  plan.faults_from = simnet::Time(from);
  if (!project.duration && seen.contains("first") && !seen.contains("last") &&
      !seen.at("is_cut_short") && !seen.contains("failure")) {
    print_note(
        project,
        fmt::format("without faults the clients do not end in {} s, so faults strike for a minute; "
                    "x-drawproof has `duration` and `grace` for more time",
                    project.grace.count()));
  }
  baseline.faults_last = project.duration        ? *project.duration
                         : seen.contains("last") ? std::max<milliseconds>(end - from, seconds(1))
                                                 : kWithoutClients;
}

Baseline baseline_with(const Project& project, const MakeSetup& make_setup, TlsLinks declined) {
  using enum traces::BlindSpot::Kind;
  Baseline baseline{.boots = new_boots()};
  baseline.plan->declined_tls = std::move(declined);
  const Json seen = run_without_faults(project, make_setup, baseline);
  if (const std::string error = seen.at("error"); !error.empty()) {
    throw faults::InputError(error);
  }
  baseline.encrypted_links = seen.at("encrypted_links");
  baseline.needed_tls = seen.at("needed_tls");
  if (!baseline.needed_tls.empty()) {
    return baseline;
  }
  baseline.check_error = seen.at("check_error");
  baseline.files = seen.at("files");
  baseline.evidence = fuzz::evidence_from(seen.at("evidence"));
  traces::BlindSpots& spots = baseline.evidence.blind_spots;
  for (const std::string name : seen.at("failed_servers")) {
    spots.insert({.kind = server_down, .services = {name}});
  }
  if (const Words names = seen.at("outside_names"); !names.empty()) {
    print_note(project,
               fmt::format("the simulation is offline, so nothing is at {}. To stand in for "
                           "one, give its name to a service as an alias",
                           fmt::join(names, ", ")));
  }
  if (const Words names = seen.at("unknown_parameters"); !names.empty()) {
    print_note(project,
               fmt::format("the bank accepts these parameters, but they have no effect: {}",
                           fmt::join(names, ", ")));
  }
  if (const Words names = names_of(project, has_test_commands);
      !seen.at("has_run_templates") && !names.empty()) {
    spots.insert({.kind = no_test_command, .services = names});
  }
  if (seen.contains("crash_loop")) {
    const Json& failure = seen.at("crash_loop");
    baseline.set_up_failure = trial::Violation{{}, failure.at(0), failure.at(1), {}};
    baseline.faults_last = kWithoutClients;
    return baseline;
  }
  baseline.failed_run = fuzz::result_from_text(seen.value("failure", ""));
  baseline.is_suspect = seen.at("has_failed") && !baseline.failed_run;
  baseline.final_failure = seen.value("final_failure", "");
  baseline.plan->expected = seen.at("expected").get<std::set<std::string>>();
  if (project.history) {
    baseline.plan->expected.insert(kHistoryIsDecided);
    if (!seen.at("has_history")) {
      print_note(project, kInBaseline + ("nobody writes results to " + project.history->path) +
                              ", or they cannot be judged");
    }
  }
  plan_faults(project, seen, baseline);
  return baseline;
}

std::string links_in_words(const TlsLinks& links) {
  Words words;
  for (const auto& [client, database] : links) {
    words.push_back(fmt::format("{} to {}", client, database));
  }
  return fmt::format("{}", fmt::join(words, ", "));
}

constexpr std::uint64_t kFurtherSeeds = 2;

// How many of those fail without faults.
std::uint64_t further_failures(const Project& project, const MakeSetup& make_setup,
                               const Baseline& baseline) {
  if (baseline.set_up_failure) {
    return kFurtherSeeds;
  }
  const trial::Setup setup = with_times_of(baseline, make_setup(baseline.boots, baseline.plan, {}));
  std::uint64_t failures = 0;
  for (std::uint64_t seed = 2; seed < 2 + kFurtherSeeds; ++seed) {
    failures += failure_without_faults(project, setup, seed) ? 1 : 0;
  }
  return failures;
}

Baseline baseline_with_least_tls(const Project& project, const MakeSetup& make_setup) {
  Baseline baseline = baseline_with(project, make_setup, {});
  TlsLinks declined = project.keeps_database_tls ? TlsLinks() : baseline.encrypted_links;
  if (declined.empty()) {
    return baseline;
  }
  const bool has_failed_with_tls = baseline.has_failed();
  // Then that run has not passed, and says nothing against a failure without TLS.
  const bool could_not_check_with_tls = !baseline.check_error.empty();
  const bool has_finding_with_tls = baseline.failed_run.has_value();
  const auto start_again = [&](const TlsLinks& links, const std::string& why) {
    print_note(project, why);
    baseline.boots.reset();
    baseline = baseline_with(project, make_setup, links);
  };
  start_again(
      declined,
      fmt::format("the services start again, and optional TLS from {} is declined, so that "
                  "the statements can be read. `database_tls: keep` in x-drawproof keeps it",
                  links_in_words(declined)));
  while (!baseline.needed_tls.empty()) {
    const TlsLinks needed = baseline.needed_tls;
    std::erase_if(declined, [&](const auto& link) { return needed.contains(link); });
    start_again(declined, fmt::format("TLS is needed from {}, so the services start again with it",
                                      links_in_words(needed)));
  }
  if (declined.empty()) {
    return baseline;
  }
  if (has_finding_with_tls && !baseline.failed_run) {
    start_again({}, "only the run with TLS has failed, so the services start again with it");
  } else if (!has_failed_with_tls && !could_not_check_with_tls && baseline.has_failed() &&
             further_failures(project, make_setup, baseline) == kFurtherSeeds) {
    // A program may log in without TLS, and then refuse to work. A race would spare some seeds, or
    // fail with TLS too.
    start_again({}, "it fails without TLS to its database, so the services start again with it");
    if (further_failures(project, make_setup, baseline) > 0) {
      start_again(declined, "it fails with TLS too, so the services start again without it");
    }
  }
  return baseline;
}

}  // namespace

std::shared_ptr<trial::Boots> new_boots() {
  return std::make_shared<trial::Boots>(terminal::snapshot_memory_bytes());
}

Baseline run_baseline(const Project& project, const MakeSetup& make_setup) {
  Baseline baseline = baseline_with_least_tls(project, make_setup);
  if (!baseline.check_error.empty()) {
    throw faults::InputError(baseline.check_error);
  }
  return baseline;
}

trial::Setup with_times_of(const Baseline& baseline, trial::Setup setup) {
  setup.faults_from =
      std::chrono::duration_cast<milliseconds>(baseline.plan->faults_from.time_since_epoch());
  if (const std::optional<trial::Boot> boot = baseline.boots->boot_of(setup, {})) {
    setup.faults_from = std::max(setup.faults_from, boot->until);
  }
  setup.lasts = std::chrono::ceil<seconds>(setup.faults_from + baseline.faults_last);
  return setup;
}

std::optional<fuzz::Result> failure_without_faults(const Project& project, trial::Setup setup,
                                                   std::uint64_t seed) {
  setup.kinds.emplace();
  const auto run = [&] {
    const trial::Played played = play(setup, {.seed = seed, .drops_trace_that_holds = true});
    return runs::is_failure(played.trace.verdict)
               ? fuzz::to_text(result_of(trial::described(played), false))
               : "";
  };
  const std::optional<std::string> text =
      traces::Apart(run, runs::hang_limit().seconds() + 2).wait();
  if (!text) {
    refuse_dead_run(project, "");
  }
  return fuzz::result_from_text(*text);
}

fuzz::Result run_for_late_effects(const Project& project, trial::Setup setup) {
  constexpr unsigned kForTheWait_s = 60;  // of CPU time
  setup.kinds.emplace();
  setup.calm += project.linger + project.grace;
  trial::RunProgress progress("a run that waits for late effects");
  const auto run = [&] {
    setup.programs.value().noted[kLingerMember] =
        static_cast<std::uint64_t>(project.linger.count());
    trial::Play how{.seed = 1, .drops_trace_that_holds = true};
    progress.watch(how);
    const trial::Played played = play(setup, how);
    progress.clear();
    return fuzz::to_text(result_of(trial::described(played), false));
  };
  const std::optional<fuzz::Result> result = fuzz::result_from_text(
      traces::Apart(run, runs::hang_limit().seconds() + kForTheWait_s).wait().value_or(""));
  if (!result) {
    refuse_dead_run(project, "it was waiting for late effects, for which `linger` sets the time");
  }
  return *result;
}

void print_note(const Project& project, const std::string& text) {
  traces::say(stderr, "drawproof: note: {}\n", input::harmless(project.redactor.redacted(text)));
}

}  // namespace compose
