#include "traces/compose/baseline.h"

#include <algorithm>

#include "system/input/options.h"
#include "traces/apart.h"
#include "traces/fuzz/quota_names.h"
#include "traces/story/json.h"
#include "traces/text.h"
#include "traces/trial/boots.h"
#include "traces/trial/run_progress.h"
#include "traces/trial/sweep.h"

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

Words checks_of(const Project& project, const Scene::Observed& observed, bool has_history) {
  Words checks;
  const auto add = [&](const char* what, const Words& names) {
    if (!names.empty()) {
      checks.push_back(fmt::format("{} of {}", what, fmt::join(names, ", ")));
    }
  };
  add("the exit code",
      names_of(project, [](const Service& it) { return it.role != Role::server; }));
  add("the health",
      names_of(project, [](const Service& it) { return it.role == Role::server && it.health; }));
  if (observed.has_run_templates) {
    add("the test commands", names_of(project, has_test_commands));
  }
  if (observed.assertions > 0) {
    checks.push_back(
        fmt::format("{} assertion{}", observed.assertions, observed.assertions == 1 ? "" : "s"));
  }
  if (has_history) {
    checks.emplace_back("the history");
  }
  if (observed.bank_was_called) {
    checks.emplace_back("that nobody pays twice");
  }
  return checks;
}

// What the run has shown, with times in milliseconds.
Json seen_in(const Project& project, const Scene::Observed& observed, const trial::Played& played) {
  const bool has_history = played.situations.contains(kHistoryIsDecided);
  Json seen{{"error", observed.cannot_start},
            {"expected", Json::array()},
            {"has_history", has_history},
            {"failed_servers", observed.failed_servers},
            {"outside_names", observed.outside_names},
            {"has_run_templates", observed.has_run_templates},
            {"is_cut_short", played.trace.verdict.outcome == traces::Outcome::unsupported},
            {"checks", checks_of(project, observed, has_history)},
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

// Whether this run has failed as a seed would. Seeds have more time, and only they keep to
// `duration`.
bool is_finding(const Project& project, const trial::Trial& calm, const traces::Verdict& verdict) {
  return verdict.outcome == traces::Outcome::safety_violated && has_clients(project) &&
         !project.duration && std::chrono::microseconds(verdict.at_us) < calm.lasts + calm.calm;
}

// The start-up runs in this process, so that it stays as a snapshot. The rest runs in a fork.
// Null: it has died or hung.
std::optional<Json> run_without_faults(const Project& project, const MakeTrial& make_trial,
                                       const std::shared_ptr<const Scene::Plan>& plan) {
  constexpr unsigned kLimit_s = 600;
  trial::RunProgress progress("a first run, without faults");
  const auto observed = std::make_shared<Scene::Observed>();
  observed->on_failure = [&](const std::string& what, const std::string& lines) {
    progress.clear();
    traces::say(stderr, "drawproof: note: {}{}{}\n{}", kInBaseline, what,
                lines.empty() ? "" : ". Its last lines:", lines);
  };
  trial::Trial calm = make_trial(plan, observed);
  calm.kinds.emplace();
  calm.lasts = has_clients(project) ? seconds(1) : kWithoutClients;
  trial::Play how;
  progress.watch(how);
  if (trial::Boots& boots = *calm.source->boots; !project.has_faults_in_start_up) {
    trial::Trial starting = calm;
    if (has_clients(project)) {
      starting.lasts += std::exchange(starting.calm, {});
    }
    if (const auto whole = boots.find_start_up(starting, how, project.seeds_per_boot)) {
      return whole->trace.verdict.whole ? std::optional(seen_in(project, *observed, *whole))
                                        : std::nullopt;
    }
    const milliseconds until = boots.boot_of(calm, how).value_or(trial::Boot()).until;
    calm.lasts = std::max(calm.lasts, std::chrono::floor<seconds>(until) + seconds(1));
  }
  const auto rest = [&] {
    if (!calm.source->boots->has_snapshots()) {  // it starts up again
      *observed = {.on_failure = observed->on_failure};
    }
    const trial::Played played = play(calm, how);
    progress.clear();
    Json seen = seen_in(project, *observed, played);
    if (is_finding(project, calm, played.trace.verdict)) {
      seen["failure"] = fuzz::to_text(trial::result_of(played, false));
    }
    return story::dumped(seen);
  };
  const std::optional<std::string> text = traces::Apart(rest, kLimit_s).wait();
  observed->on_failure = [](const std::string&, const std::string&) {};
  return text ? std::optional(Json::parse(*text)) : std::nullopt;
}

// Decides from when faults strike, and for how long.
void plan_faults(const Project& project, const Json& seen, Baseline& baseline) {
  const auto time = [&](const char* name, milliseconds otherwise) {
    return milliseconds(seen.value(name, otherwise.count()));
  };
  const milliseconds end =
      has_clients(project) ? time("last", milliseconds::max()) : kWithoutClients;
  Scene::Plan& plan = *baseline.plan;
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

}  // namespace

Baseline run_baseline(const Project& project, const MakeTrial& make_trial) {
  Baseline baseline;
  const std::optional<Json> run = run_without_faults(project, make_trial, baseline.plan);
  if (!run) {
    throw faults::InputError(project.file +
                             ": a run without faults has died, or has taken more than ten minutes");
  }
  const Json& seen = *run;
  if (const std::string error = seen.at("error"); !error.empty()) {
    throw faults::InputError(error);
  }
  baseline.files = seen.at("files");
  baseline.checks = seen.at("checks").get<Words>();
  for (const std::string name : seen.at("failed_servers")) {
    baseline.warnings.push_back(name +
                                " fails even without faults. That does not count, because it "
                                "has no healthcheck");
  }
  if (const Words names = seen.at("outside_names"); !names.empty()) {
    print_note(project,
               fmt::format("the simulation is offline, so nothing is at {}. To stand in for "
                           "one, give its name to a service as an alias",
                           fmt::join(names, ", ")));
  }
  if (!seen.at("has_run_templates") && !names_of(project, has_test_commands).empty()) {
    baseline.warnings.emplace_back(
        "no test command has run, because no service reports antithesis_setup in time");
  }
  if (seen.contains("crash_loop")) {
    baseline.warnings.emplace_back(
        "no fault was injected, because a server could not start in seed 1");
    const Json& failure = seen.at("crash_loop");
    baseline.set_up_failure = trial::Violation{{}, failure.at(0), failure.at(1), {}};
    baseline.faults_last = kWithoutClients;
    return baseline;
  }
  baseline.failed_run = seen.value("failure", "");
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

void print_note(const Project& project, const std::string& text) {
  traces::say(stderr, "drawproof: note: {}\n", input::harmless(project.redactor.redacted(text)));
}

}  // namespace compose
