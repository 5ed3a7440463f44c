#include "traces/compose/compose.h"

#include <algorithm>
#include <cstdlib>

#include "traces/apart.h"
#include "traces/commands/words.h"
#include "traces/compose/files.h"
#include "traces/compose/scene.h"
#include "traces/compose/suspects.h"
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

std::optional<std::string> from_environment(const std::string& name) {
  const char* const value = std::getenv(name.c_str());
  return value == nullptr ? std::nullopt : std::optional<std::string>(value);
}

trial::Source source_of(const Shared& shared, const std::string& called_as) {
  const Project& project = shared.project;
  Json variables = Json::object();
  std::string command;
  for (const auto& [name, value] : project.variables) {
    variables[name] = value ? Json(traces::legible(*value)) : Json();
    command += value && name != "HOME" && name != "PATH"
                   ? name + "=" + commands::quoted(*value) + " "
                   : "";
  }
  return {{{"file", project.file},
           {"variables", variables},
           {"awaits_setup", shared.awaits_setup},
           {"files", Json::object()}},
          project.file,
          project.text + story::dumped(variables),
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
    trial.sometimes.push_back({situation});
  }
  trial.narration.describe = [](const story::Event& event) {
    return event.name == "history.witness" ? "| " + member_of(event, "text") : "";
  };
  trial.narration.choose = steps_to_show;
  trial.source = source_of(*shared, called_as);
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
              {"files", played.trace.scenario.at("compose").at("files")}};
    for (const auto& [name, time] : {std::pair("setup", times.setup),
                                     {"first", times.first_client},
                                     {"last", times.last_client}}) {
      if (time) {
        seen[name] = time->time_since_epoch() / milliseconds(1);
      }
    }
    for (const auto& [name, count] : played.situations) {
      if (name.starts_with(trial::Run::kExpected)) {
        seen["expected"].push_back(name.substr(std::string_view(trial::Run::kExpected).size()));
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

std::shared_ptr<Shared> read_shared(const std::string& file, const Variables::Lookup& outside) {
  auto shared = std::make_shared<Shared>(Shared{read_project(file, outside)});
  std::ranges::for_each(shared->project.notes, note);
  return shared;
}

}  // namespace

trial::Trial trial_for_seeds(const std::string& file, const std::string& called_as) {
  const std::shared_ptr<Shared> shared = read_shared(file, from_environment);
  const Json seen = observe(shared);
  if (const std::string error = seen.at("error"); !error.empty()) {
    throw faults::InputError(error);
  }
  shared->expected = seen.at("expected").get<std::set<std::string>>();
  if (shared->project.history) {
    shared->expected.insert("the history is decided");
  }
  shared->awaits_setup = seen.contains("setup");
  trial::Trial trial = trial_of(shared, called_as);
  const milliseconds from(seen.value("setup", seen.value("first", std::int64_t{0})));
  const milliseconds last(seen.value("last", std::int64_t{0}));
  const milliseconds length = shared->project.duration ? *shared->project.duration
                              : last > from            ? last - from
                                                       : kWithoutClients;
  trial.faults_from = from;
  trial.lasts = std::chrono::ceil<seconds>(from + length);
  trial.source->content += story::dumped(seen.at("files"));
  return trial;
}

trial::Trial trial_for_trace(const std::string& file, const std::string& called_as,
                             const Json& scenario) {
  const Json noted = scenario.is_null() ? Json::object() : scenario.at("compose");
  const Json before = noted.value("variables", Json::object());
  const std::shared_ptr<Shared> shared = read_shared(file, [&](const std::string& name) {
    const std::optional<std::string> now = from_environment(name);
    const bool was_set = before.contains(name) && before.at(name).is_string();
    return now || !was_set ? now : before.at(name).get<std::string>();
  });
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
  return trial_of(shared, called_as);
}

}  // namespace compose
