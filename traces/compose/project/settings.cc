#include "traces/compose/project/settings.h"

#include <algorithm>
#include <filesystem>

#include "properties/linearizability/input_error.h"
#include "traces/compose/project/date.h"
#include "traces/compose/project/row_checks.h"

namespace compose {
namespace {

std::chrono::seconds whole_seconds(const Value& value) {
  return std::max(std::chrono::ceil<std::chrono::seconds>(value.duration()),
                  std::chrono::seconds(1));
}

void read_times(const Value& keys, Project& project) {
  if (keys["duration"]) {
    project.duration = whole_seconds(keys["duration"]);
  }
  if (keys["grace"]) {
    project.grace = whole_seconds(keys["grace"]);
  }
  if (keys["linger"]) {
    project.linger = std::chrono::ceil<std::chrono::seconds>(keys["linger"].duration());
  }
  if (keys["date"]) {
    project.date = read_date(keys["date"]);
  }
  if (keys["longest_hold"]) {
    project.longest_hold = whole_seconds(keys["longest_hold"]);
  }
}

void read_accepted_gaps(const Value& given, Project& project) {
  std::vector<traces::BlindSpot::Kind> kinds;
  Words names;
  for (const traces::BlindSpot::Kind kind : traces::acceptable_gaps()) {
    kinds.push_back(kind);
    names.emplace_back(to_string(kind));
  }
  for (const Value& item : given.items()) {
    project.accepted_gaps.insert(kinds[item.choice(names)]);
  }
}

void read_start_up(const Value& keys, Project& project) {
  project.has_faults_in_start_up = keys["faults_in_start_up"].is_true();
  if (keys["seeds_per_boot"]) {
    if (project.has_faults_in_start_up) {
      keys["seeds_per_boot"].fail("with faults_in_start_up, each seed has its own start-up");
    }
    project.seeds_per_boot = keys["seeds_per_boot"].number(1, UINT32_MAX);
  }
}

void read_repeats(const Value& keys, Project& project) {
  if (keys["repeat_posts"]) {
    project.repeats_posts = keys["repeat_posts"].is_true();
  }
  for (const Value& item : keys["never_repeat"].items()) {
    const std::string& pattern = project.never_repeated.emplace_back(item.text());
    if (pattern.find(" /") == std::string::npos && pattern.find('*') == std::string::npos) {
      item.expected("a method and a route, such as \"POST /orders/{id}\", or a pattern with *");
    }
  }
}

void read_caches(const Value& given, ServiceSettings& settings) {
  settings.has_usual_caches = false;
  for (const Value& item : given.items()) {
    const std::string word = item.text();
    if (word.starts_with('/') || word.starts_with('*')) {
      settings.caches.push_back(word);
    } else if (word == "default") {
      settings.has_usual_caches = true;
    } else if (word != "none") {
      item.expected("default, none, or a pattern of paths that begins with / or *");
    }
  }
}

History read_history(const Value& keys) {
  namespace lin = linearizability;
  keys.allow(
      {"file", "model", "level", "initial", "key_independent", "allow_negative", "nil_reads"});
  if (!keys["file"] || !keys["model"] || !keys["file"].text().starts_with('/')) {
    keys.fail("expected a model, and a file with an absolute path, to which the services append");
  }
  const Words models(lin::kModelNames.begin(), lin::kModelNames.end());
  History history{keys["file"].text(), {models[keys["model"].choice(models)]}};
  if (keys["level"]) {
    history.how.level = static_cast<lin::Level>(
        keys["level"].choice({lin::kLevelNames.begin(), lin::kLevelNames.end()}));
  }
  if (keys["nil_reads"]) {
    history.how.nil_reads = static_cast<lin::NilReads>(
        keys["nil_reads"].choice({lin::kNilReadsNames.begin(), lin::kNilReadsNames.end()}));
  }
  history.how.initial = keys["initial"].text_or("");
  history.how.key_independent = keys["key_independent"].is_true();
  history.how.allow_negative = keys["allow_negative"].is_true();
  try {
    lin::judge("", history.path, history.how);
  } catch (const lin::InputError& error) {
    keys.fail(error.what());
  }
  return history;
}

}  // namespace

Kinds read_faults(const Value& given, const Kinds& all) {
  Words words{"none", "network", "all"};
  const std::size_t first_kind = words.size();
  for (const faults::Kind kind : faults::all_kinds()) {
    words.emplace_back(to_string(kind));
  }
  Kinds kinds;
  for (const Value& item : given.items()) {
    const std::size_t word = item.choice(words);
    if (word >= first_kind) {
      given.reading.project.named_faults.emplace(faults::all_kinds()[word - first_kind],
                                                 item.node.place);
    }
    std::ranges::copy_if(
        word < first_kind ? all : faults::all_kinds(), std::back_inserter(kinds),
        [&](faults::Kind kind) {
          return words[word] == "all" || words[word] == to_string(kind) ||
                 (words[word] == "network" && shape_of(kind).family == faults::Family::network);
        });
  }
  return kinds;
}

Retries read_retries(const Value& given, Retries otherwise) {
  return given ? static_cast<Retries>(given.choice({"own", "requests", "restart", "none"}))
               : otherwise;
}

Words read_roots(const Value& given, Words otherwise) {
  Words roots;
  for (const Value& item : given.items()) {
    if (!std::filesystem::is_directory(roots.emplace_back(item.real_path(item.text())))) {
      item.expected("a folder");
    }
  }
  return roots.empty() ? otherwise : roots;
}

void read_secret_names(const Value& keys) {
  SecretNames& listed = keys.reading.listed;
  for (const auto& [key, names] :
       {std::pair("secrets", &listed.secret), {"not_secrets", &listed.not_secret}}) {
    for (const Value& item : keys[key].items()) {
      names->insert(item.text());
    }
  }
}

ServiceSettings read_settings(const Value& keys) {
  keys.allow(
      {"duration",     "grace",        "faults",       "history",        "root",
       "caches",       "secrets",      "not_secrets",  "seeds_per_boot", "faults_in_start_up",
       "longest_hold", "repeat_posts", "never_repeat", "images",         "database_tls",
       "checks",       "tables",       "rest",         "date",           "retries",
       "accept",       "linger"});
  Project& project = keys.reading.project;
  ServiceSettings settings;
  read_secret_names(keys);
  if (keys["caches"]) {
    read_caches(keys["caches"], settings);
  }
  if (keys["retries"]) {
    settings.retries = read_retries(keys["retries"], Retries::own);
  }
  read_accepted_gaps(keys["accept"], project);
  read_times(keys, project);
  read_repeats(keys, project);
  read_start_up(keys, project);
  read_row_checks(keys, project);
  project.keeps_database_tls =
      keys["database_tls"] && keys["database_tls"].choice({"decline", "keep"}) == 1;
  project.faults = settings.faults =
      keys["faults"] ? read_faults(keys["faults"], usual_faults()) : usual_faults();
  if (const std::string overlay = keys.reading.variables.find(kOverlayVariable).value_or("");
      !overlay.empty()) {
    settings.machine_roots.insert(settings.machine_roots.begin(),
                                  std::filesystem::absolute(overlay));
  }
  settings.roots = read_roots(keys["root"], {});
  if (keys["history"]) {
    project.history = read_history(keys["history"]);
  }
  return settings;
}

}  // namespace compose
