#include "traces/compose/compose.h"

#include <algorithm>

#include "traces/apart.h"
#include "traces/commands/words.h"
#include "traces/compose/files.h"
#include "traces/compose/scene.h"
#include "traces/compose/suspects.h"
#include "traces/fuzz/quota_names.h"
#include "traces/story/json.h"
#include "traces/text.h"
#include "traces/trial/play.h"
#include "traces/writer.h"

namespace compose {
namespace {

using faults::Json;
using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr seconds kWithoutClients{60};

// What the scenes of one trial share.
struct Shared {
  Project project;
  std::set<std::string> expected = {};
  bool awaits_setup = false;
  Scene::Times* times = nullptr;
};

void note(const std::string& text) {
  traces::say(stderr, "drawproof: note: {}\n", input::harmless(text));
}

// `files`: those that a run has used.
trial::Source source_of(const Shared& shared, const std::string& called_as, const Json& files) {
  const Project& project = shared.project;
  Json variables = Json::object();
  std::string command;
  for (const auto& [name, value] : project.variables) {
    variables[name] = value ? Json(traces::legible(*value)) : Json();
    command += value && name != "HOME" && name != "PATH"
                   ? name + "=" + commands::quoted(*value) + " "
                   : "";
  }
  const Json noted{{"file", project.file},
                   {"variables", variables},
                   {"awaits_setup", shared.awaits_setup},
                   {"files", Json::object()}};
  return {noted, project.file,
          story::dumped({{"compose", noted}, {"files", files}, {"quotas", shared.expected}}),
          command + commands::quoted(called_as) + " test " + commands::quoted(project.file)};
}

trial::Trial trial_of(const std::shared_ptr<Shared>& shared, const std::string& called_as) {
  const Project& project = shared->project;
  const auto begin = [shared](trial::Run& run) {
    run.hold_faults(shared->awaits_setup);
    return std::make_unique<Scene>(run, shared->project, shared->expected, shared->times);
  };
  trial::Trial trial{.name = project.name,
                     .about = "The services of " + traces::legible(project.file),
                     .begin = begin,
                     .calm = project.grace,
                     .kinds = project.faults};
  for (const std::string& situation : shared->expected) {
    trial.sometimes.push_back({situation, situation == kHistoryIsDecided ? 50U : 0U});
  }
  trial.narration.describe = [](const story::Event& event) {
    return event.name == "history.witness" ? "| " + member_of(event, "text") : "";
  };
  trial.narration.choose = steps_to_show;
  trial.source = source_of(*shared, called_as, {});
  return trial;
}

bool has_clients(const Project& project) {
  return std::ranges::any_of(project.services, [](const Service& service) {
    return service.role == Role::client && !service.machines.empty();
  });
}

// What a run without faults shows: its times in milliseconds, its assertions, and its files.
Json observe(const std::shared_ptr<Shared>& shared) {
  constexpr unsigned kLimit_s = 600;
  const auto run = [&] {
    Scene::Times times;
    shared->times = &times;
    trial::Trial calm = trial_of(shared, "");
    calm.kinds.emplace();
    calm.lasts = has_clients(shared->project) ? seconds(1) : kWithoutClients;
    const trial::Played played = play(calm, {});
    Json seen{{"error", times.cannot_start},
              {"expected", Json::array()},
              {"notes", times.notes},
              {"files", played.trace.scenario.at("compose").at("files")}};
    for (const auto& [name, time] : {std::pair("setup", times.setup),
                                     {"first", times.first_client},
                                     {"last", times.last_client}}) {
      if (time) {
        seen[name] = time->time_since_epoch() / milliseconds(1);
      }
    }
    if (shared->project.history && !played.situations.contains(kHistoryIsDecided)) {
      seen["notes"].push_back("nobody writes results to " + shared->project.history->path +
                              ", or they cannot be judged");
    }
    for (const auto& [name, count] : played.situations) {
      if (const std::optional<std::string> quota = fuzz::quota_in(name)) {
        seen["expected"].push_back(*quota);
      }
    }
    return story::dumped(seen);
  };
  const std::optional<std::string> text = traces::Apart(run, kLimit_s).wait();
  if (!text) {
    throw faults::InputError(shared->project.file +
                             ": a run without faults has died, or has taken more than ten minutes");
  }
  return Json::parse(*text);
}

Json variables_of(const Json& scenario) {
  return scenario.is_null() ? Json::object()
                            : scenario.at("compose").value("variables", Json::object());
}

std::shared_ptr<Shared> read_shared(const Call& call) {
  const Json before = variables_of(call.scenario);
  const auto outside = [&](const std::string& name) -> std::optional<std::string> {
    if (std::optional<std::string> value = call.environment(name)) {
      return value;
    }
    const bool was_set = before.contains(name) && before.at(name).is_string();
    return was_set ? std::optional(before.at(name).get<std::string>()) : std::nullopt;
  };
  return std::make_shared<Shared>(Shared{read_project(call.file, outside)});
}

// When faults strike: from when, and for how long. `seen`: of observe().
std::pair<milliseconds, milliseconds> window_of(Shared& shared, const Json& seen) {
  const Project& project = shared.project;
  const auto time = [&](const char* name, milliseconds otherwise) {
    return milliseconds(seen.value(name, otherwise.count()));
  };
  const milliseconds first = time("first", {});
  const milliseconds end =
      has_clients(project) ? time("last", milliseconds::max()) : kWithoutClients;
  shared.awaits_setup = time("setup", end) < end;
  if (seen.contains("setup") && !shared.awaits_setup) {
    note("faults do not wait for antithesis_setup, because it comes when the clients are done");
  }
  const milliseconds from = shared.awaits_setup ? time("setup", {}) : first;
  if (!project.duration && has_clients(project) && !seen.contains("last")) {
    note(
        fmt::format("without faults the clients do not end in {} s, so faults strike for a minute; "
                    "x-drawproof has `duration` and `grace` for more time",
                    project.grace.count()));
  }
  return {from, project.duration        ? *project.duration
                : seen.contains("last") ? std::max<milliseconds>(end - from, seconds(1))
                                        : kWithoutClients};
}

}  // namespace

trial::Trial trial_for_seeds(const Call& call) {
  const std::shared_ptr<Shared> shared = read_shared(call);
  std::ranges::for_each(shared->project.notes, note);
  const Json seen = observe(shared);
  if (const std::string error = seen.at("error"); !error.empty()) {
    throw faults::InputError(error);
  }
  for (const std::string text : seen.at("notes")) {
    note("in a run without faults, " + text);
  }
  shared->expected = seen.at("expected").get<std::set<std::string>>();
  if (shared->project.history) {
    shared->expected.insert(kHistoryIsDecided);
  }
  const auto [from, length] = window_of(*shared, seen);
  trial::Trial trial = trial_of(shared, call.called_as);
  trial.faults_from = from;
  trial.lasts = std::chrono::ceil<seconds>(from + length);
  trial.source = source_of(*shared, call.called_as, seen.at("files"));
  return trial;
}

trial::Trial trial_for_trace(const Call& call) {
  const Json& scenario = call.scenario;
  const Json noted = scenario.is_null() ? Json::object() : scenario.at("compose");
  const Json before = variables_of(scenario);
  const std::shared_ptr<Shared> shared = read_shared(call);
  Project& project = shared->project;
  Words changed = changed_files(project, noted.value("files", Json::object()));
  for (const auto& [name, value] : project.variables) {
    if (value && before.contains(name) && before.at(name) != *value) {
      changed.push_back("the variable " + name);
    }
  }
  if (!changed.empty()) {
    note(fmt::format("changed since the trace was made: {}", fmt::join(changed, ", ")));
  }
  project.name = scenario.is_null() ? project.name : scenario.value("name", project.name);
  shared->awaits_setup = noted.value("awaits_setup", false);
  return trial_of(shared, call.called_as);
}

}  // namespace compose
