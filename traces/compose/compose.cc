#include "traces/compose/compose.h"

#include <algorithm>
#include <filesystem>

#include "properties/engine/processes/snapshot.h"
#include "properties/engine/processes/snapshot_memory.h"
#include "properties/engine/trace/writer.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/compose/baseline.h"
#include "traces/compose/files.h"
#include "traces/compose/init/suggested_checks.h"
#include "traces/compose/own_output.h"
#include "traces/compose/places.h"
#include "traces/compose/project/date.h"
#include "traces/compose/targets.h"
#include "traces/terminal/words.h"
#include "traces/trial/bank.h"
#include "traces/trial/engine/boots.h"
#include "traces/trial/engine/fault_plan.h"

namespace compose {
namespace {

using faults::Json;
using std::chrono::milliseconds;
using SharedProject = std::shared_ptr<const Project>;

// For the beginning of a command line. A secret comes from the environment of whoever runs it.
std::string assignment(const std::string& name, const std::string& value, bool is_secret) {
  if (name == "HOME" || name == "PATH") {
    return {};
  }
  return name + "=" + (is_secret ? "\"${" + name + "?}\"" : commands::quoted(value)) + " ";
}

// Of `scenario.compose`. Without it, a trace is of the first format, which is read alike.
constexpr int kFormat = 2;
constexpr const char* kDeclinedTls = "declined_tls";  // its member with the TlsLinks

std::string test_command(const std::string& called_as, const std::string& file,
                         const Words& more_files) {
  std::string command = commands::quoted(called_as) + " test " + commands::quoted(file);
  for (const std::string& more : more_files) {
    command += " -f " + commands::quoted(more);
  }
  return command;
}

// They are noted relative to the first file, so that they move with it.
Words more_files_in(const Json& noted, const std::string& file) {
  Words files = noted.value("more_files", Words());
  for (std::string& more : files) {
    more = (std::filesystem::path(file).parent_path() / more).lexically_normal();
  }
  return files;
}

void note_files_and_images(const Project& project, Json& noted) {
  namespace fs = std::filesystem;
  noted["format"] = kFormat;
  for (const std::string& file : project.more_files) {
    noted["more_files"].push_back(
        fs::absolute(file)
            .lexically_normal()
            .lexically_relative(fs::absolute(project.file).lexically_normal().parent_path())
            .string());
  }
  for (const Service& service : project.services) {
    if (service.image) {
      noted["images"][service.name] = {{"name", service.image_name},
                                       {"digest", service.image->digest}};
    }
  }
}

Values image_digests_in(const Json& noted) {
  Values digests;
  const Json images = noted.value("images", Json::object());
  for (const auto& [service, image] : images.items()) {
    digests[service] = image.at("digest");
  }
  return digests;
}

Json noted_of(const Project& project, const ScenePlan& plan) {
  Json variables = Json::object();
  for (const auto& [name, value] : project.variables) {
    if (!project.secret_variables.contains(name)) {
      variables[name] = value ? Json(traces::legible(*value)) : Json();
    }
  }
  Json noted{{"file", project.file},
             {"variables", variables},
             {"awaits_setup", plan.awaits_setup},
             {"faults_from_ms", plan.faults_from.time_since_epoch() / milliseconds(1)},
             {"files", Json::object()}};
  if (!project.secret_variables.empty()) {
    noted["secrets"] = project.secret_variables;
  }
  if (project.date) {
    noted["date"] = date_text(*project.date);
  }
  if (!plan.declined_tls.empty()) {
    noted[kDeclinedTls] = plan.declined_tls;
  }
  note_files_and_images(project, noted);
  return noted;
}

trial::Setup setup_of(const SharedProject& project, const std::shared_ptr<trial::Boots>& boots,
                      const std::shared_ptr<const ScenePlan>& plan,
                      const std::shared_ptr<Observed>& observed) {
  const auto begin = [project, plan, observed](trial::Run& run) {
    return std::make_unique<Scene>(run, *project, *plan, observed.get());
  };
  trial::Setup setup{
      .name = project->name,
      .about = "The services of " + traces::legible(project->file),
      .begin = begin,
      .calm = project->grace + (project->has_row_checks()
                                    ? std::chrono::ceil<std::chrono::seconds>(project->rest)
                                    : std::chrono::seconds()),
      .kinds = project->faults,
      .may_fork = terminal::snapshot_memory_bytes() > 0 && traces::can_snapshot_guests(),
      .programs = trial::Programs{.member = kScenarioMember,
                                  .noted = noted_of(*project, *plan),
                                  .redactor = project->redactor,
                                  .boots = boots,
                                  .may_prolong_faults = !project->duration}};
  const bool has_bank = std::ranges::any_of(project->services, &Service::is_bank);
  if (constexpr std::size_t kMemo_bytes = 256 << 20; has_bank || !project->tables.empty()) {
    setup.programs->memo = std::make_shared<traces::SharedMemo>(kMemo_bytes);
  }
  for (const std::string& situation : plan->expected) {
    setup.sometimes.push_back({situation, situation == kHistoryIsDecided ? 50U : 0U});
  }
  setup.narration.describe = [](const story::Event& event) {
    return event.name == "history.witness" ? "| " + member_of(event, "text") : "";
  };
  setup.narration.is_told_by_calls = true;
  return setup;
}

// `files`: those that a run has used.
std::shared_ptr<ComposeSystem> system_of(const Project& project, const ScenePlan& plan,
                                         trial::Setup setup, const std::string& called_as,
                                         const Json& files) {
  auto system = std::make_shared<ComposeSystem>(std::move(setup), project.file, called_as);
  system->about.scenarios.front().content = traces::dumped(
      {{kScenarioMember, noted_of(project, plan)}, {"files", files}, {"quotas", plan.expected}});
  for (const auto& [name, value] : project.variables) {
    system->about.command +=
        value ? assignment(name, *value, project.secret_variables.contains(name)) : "";
  }
  system->about.command += test_command(called_as, project.file, project.more_files);
  system->about.baseline.evidence.accepted = project.accepted_gaps;
  system->about.project->regressions =
      std::filesystem::path(project.file).replace_filename(kRegressionsFolder);
  system->about.project->place_of = std::bind_front(place_of_finding, project);
  return system;
}

// What a trace or a campaign has noted of its project.
Json noted_in(const Json& scenario) {
  return scenario.is_null() ? Json::object() : scenario.at(kScenarioMember);
}

// `options`: without what the call says.
Project project_of(const Call& call, ReadOptions options = {}) {
  const Json noted = noted_in(call.scenario);
  const Json before = noted.value("variables", Json::object());
  const auto outside = [&](const std::string& name) -> std::optional<std::string> {
    if (std::optional<std::string> value = call.environment(name)) {
      return value;
    }
    const bool was_set = before.contains(name) && before.at(name).is_string();
    return was_set ? std::optional(before.at(name).get<std::string>()) : std::nullopt;
  };
  options.more_files = call.more_files.value_or(more_files_in(noted, call.file));
  options.stand_ins = noted.value("secrets", Values());
  options.image_digests = image_digests_in(noted);
  Project project = read_project(call.file, outside, options);
  hide_own_output(project);
  return project;
}

void note_stand_ins(const Project& project) {
  for (const std::string& name : project.stood_in) {
    print_note(project, name +
                            " is a secret, so its value was not stored. It is not set, and a "
                            "stand-in takes its place; the run may differ");
  }
}

Project project_of_trace(const Call& call) {
  if (noted_in(call.scenario).value("format", 1) > kFormat) {
    throw faults::InputError(call.file + ": its trace was made by a later release of drawproof");
  }
  return project_of(call, {.is_for_trace = true});
}

Words changed_images(const Project& project, Values before) {
  Words changed;
  for (const Service& service : project.services) {
    if (before[service.name] != (service.image ? service.image->digest : "")) {
      changed.push_back("the image of " + service.name);
    }
  }
  return changed;
}

// Some kinds need what only a trial in C++ can name, such as leaders or calls.
bool strikes_any_project(faults::Kind kind) {
  const auto begin = [](trial::Run& run) {
    for (const char* const name : {"a", "b", "c"}) {
      run.add({.name = name, .standing = {.keeps = true}});
    }
    return std::make_unique<trial::Scene>();
  };
  return trial::idle_kinds({.name = "", .begin = begin, .kinds = Kinds{kind}}).empty();
}

// Returns the kinds that the file names and that never strike. Errors: faults::InputError if it
// asks for nothing else, and no project could have them.
traces::BlindSpots check_named_faults(const Project& project, trial::Setup setup) {
  if (!project.faults.empty() && std::ranges::none_of(project.faults, strikes_any_project) &&
      !project.named_faults.empty()) {
    const auto& [kind, place] = *project.named_faults.begin();
    throw faults::InputError(
        fmt::format("{}: faults: {} cannot strike the services of a Compose file; expected a "
                    "kind that docs/reference/compose.md lists",
                    place, to_string(kind)));
  }
  setup.kinds.emplace();
  for (const auto& [kind, place] : project.named_faults) {
    setup.kinds->push_back(kind);
  }
  traces::BlindSpots spots;
  for (const faults::Kind kind : idle_kinds(setup)) {
    spots.insert({.kind = traces::BlindSpot::Kind::impossible_kind,
                  .subject = std::string(to_string(kind))});
  }
  return spots;
}

// Without a check of the state, a longer run would have nothing more to show. `tables` is none,
// because the serial runs have the same jobs.
void look_for_late_effects(const Project& project, const trial::Setup& setup,
                           runs::Baseline& known) {
  using enum traces::BlindSpot::Kind;
  traces::BlindSpots& spots = known.evidence.blind_spots;
  const bool checks_state = !project.checks.empty() ||
                            std::ranges::count(project.services, Role::final, &Service::role) > 0;
  if (!checks_state && !project.tables.empty()) {
    spots.insert({.kind = late_effects,
                  .subject = fmt::format("{} s", project.rest / std::chrono::seconds(1))});
  }
  const bool may_fail = checks_state ||
                        known.evidence.properties.contains(trial::kNobodyPaysTwice) ||
                        !setup.sometimes.empty();
  if (!may_fail || project.linger == std::chrono::seconds()) {
    return;
  }
  const fuzz::Result result = run_for_late_effects(project, setup);
  if (result.outcome != traces::Outcome::holds) {
    known.failed_run = result;
    return;
  }
  traces::add(spots, result.blind_spots);
  if (!has_kind(spots, late_effects)) {
    known.evidence.checked.value().push_back(
        fmt::format("late effects for {} s after the clients", project.linger.count()));
  }
}

}  // namespace

std::shared_ptr<ComposeSystem> system_for_seeds(const Call& call) {
  const SharedProject project = std::make_shared<Project>(project_of(call));
  note_stand_ins(*project);
  const MakeSetup make_setup = std::bind_front(setup_of, project);
  for (const std::string& text : project->notes) {
    print_note(*project, text);
  }
  const traces::BlindSpots idle =
      call.has_faults
          ? check_named_faults(*project, make_setup({}, std::make_shared<ScenePlan>(), {}))
          : traces::BlindSpots();
  const Baseline baseline = run_baseline(*project, make_setup);
  trial::Setup setup = with_times_of(baseline, make_setup(baseline.boots, baseline.plan, {}));
  if (baseline.set_up_failure) {  // faults would only hide it, and make each run longer
    setup.kinds.emplace();
  }
  auto system = system_of(*project, *baseline.plan, setup, call.called_as, baseline.files);
  system->about.aiming = std::make_shared<fuzz::Aiming>(
      fuzz::Aiming{.scenes = {targets_of(*project, setup.faults_from, baseline.start_up_calls)}});
  system->about.scenarios.front().default_search = fuzz::SearchMode::aimed;
  runs::Baseline& known = system->about.baseline;
  known.evidence = baseline.evidence;
  known.evidence.accepted = project->accepted_gaps;
  traces::add(known.evidence.blind_spots, idle);
  for (const std::string& key : project->unsimulated_keys) {
    known.evidence.blind_spots.insert(
        {.kind = traces::BlindSpot::Kind::unsimulated_key, .subject = key});
  }
  if (baseline.set_up_failure) {
    known.set_up_failure = as_failure(*baseline.set_up_failure);
  }
  known.failed_run =
      baseline.is_suspect ? failure_without_faults(*project, setup, 1) : baseline.failed_run;
  if (!known.failed_run && !baseline.final_failure.empty()) {
    known.evidence.blind_spots.insert(
        {.kind = traces::BlindSpot::Kind::other_timing, .subject = baseline.final_failure});
  }
  if (call.is_search && !known.failed_run && !known.set_up_failure &&
      !known.evidence.tests_nothing()) {
    look_for_late_effects(*project, setup, known);
  }
  if (known.evidence.checked && known.evidence.checked->empty()) {
    known.evidence.blind_spots.insert({.kind = traces::BlindSpot::Kind::no_check});
  }
  return system;
}

SuggestedChecks checks_for(const Call& call) {
  const Project project = project_of(call);
  const auto unchecked = std::make_shared<Project>(project);
  unchecked->checks.clear();
  unchecked->tables.clear();
  const MakeSetup make_setup = std::bind_front(setup_of, unchecked);
  const Baseline baseline = run_baseline(*unchecked, make_setup);
  if (baseline.set_up_failure) {
    throw faults::InputError(baseline.set_up_failure->what);
  }
  return suggest_by_serial_runs(
      project, with_times_of(baseline, make_setup(baseline.boots, baseline.plan, {})));
}

std::shared_ptr<ComposeSystem> system_for_trace(const Call& call) {
  const Json noted = noted_in(call.scenario);
  const Json before = noted.value("variables", Json::object());
  Project project = project_of_trace(call);
  note_stand_ins(project);
  Words changed = changed_files(project, noted.value("files", Json::object()));
  std::ranges::move(changed_images(project, image_digests_in(noted)), std::back_inserter(changed));
  for (const auto& [name, value] : project.variables) {
    if (value && before.contains(name) && before.at(name) != *value) {
      changed.push_back("the variable " + name);
    }
  }
  if (const std::string date = noted.value("date", date_text(simnet::kUsualDate));
      !call.scenario.is_null() && date != date_text(project.date.value_or(simnet::kUsualDate))) {
    changed.push_back("the date, which was " + date);
  }
  if (!changed.empty()) {
    print_note(project,
               fmt::format("changed since the trace was made: {}", fmt::join(changed, ", ")));
  }
  project.name = call.scenario.is_null() ? project.name : call.scenario.value("name", project.name);
  constexpr std::int64_t kDay_ms = 86'400'000;
  const milliseconds faults_from(
      std::clamp<std::int64_t>(noted.value("faults_from_ms", std::int64_t{0}), 0, kDay_ms));
  const auto plan = std::make_shared<ScenePlan>(ScenePlan{
      .expected = {},
      .awaits_setup = noted.value("awaits_setup", false),
      .faults_from = simnet::Time(faults_from),
      .declined_tls =
          project.keeps_database_tls ? TlsLinks() : noted.value(kDeclinedTls, TlsLinks())});
  if (!changed.empty() && !plan->declined_tls.empty()) {
    print_note(project,
               "TLS to the database is declined, as when the trace was made. If a service needs it "
               "now, write `database_tls: keep` in x-drawproof");
  }
  const SharedProject shared = std::make_shared<Project>(std::move(project));
  auto system =
      system_of(*shared, *plan, setup_of(shared, new_boots(), plan, nullptr), call.called_as, {});
  system->about.project->changes = changed;
  return system;
}

std::shared_ptr<ComposeSystem> system_for_words(const Json& scenario,
                                                const std::string& called_as) {
  const Json noted = noted_in(scenario);
  const Values secrets = noted.value("secrets", Values());
  // Release 0.3.0, which noted no such time, has stored secrets among the variables. Without the
  // project they cannot be told from the others.
  const bool may_have_secrets = !noted.contains("faults_from_ms");
  const Json variables = noted.value("variables", Json::object());
  std::string command;
  for (const auto& [name, value] : variables.items()) {
    if (value.is_string()) {
      command += assignment(name, value, may_have_secrets);
    }
  }
  for (const auto& [name, stand_in] : secrets) {
    command += assignment(name, "", true);
  }
  const std::string file = noted.at("file");
  auto system = std::make_shared<ComposeSystem>(
      trial::Setup{.name = "",
                   .programs = trial::Programs{.member = kScenarioMember, .noted = noted}},
      file, called_as);
  system->about.command = command + test_command(called_as, file, more_files_in(noted, file));
  return system;
}

}  // namespace compose
