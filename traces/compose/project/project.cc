#include "traces/compose/project/project.h"

#include <algorithm>
#include <filesystem>

#include "properties/linearizability/input_error.h"
#include "system/input/nearest.h"
#include "system/input/options.h"
#include "traces/compose/project/caches.h"
#include "traces/compose/project/container.h"
#include "traces/compose/project/grants.h"
#include "traces/compose/project/health_check.h"
#include "traces/compose/project/loader.h"
#include "traces/compose/project/networks.h"
#include "traces/compose/project/service_images.h"
#include "traces/compose/project/service_keys.h"
#include "traces/compose/project/temporary_files.h"
#include "traces/compose/project/test_commands.h"
#include "traces/compose/project/volumes.h"
#include "traces/text.h"

namespace compose {
namespace {

bool is_plain(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_';
}

// `all`: what that word stands for.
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

Words read_roots(const Value& given, Words otherwise) {
  Words roots;
  for (const Value& item : given.items()) {
    if (!std::filesystem::is_directory(roots.emplace_back(item.real_path(item.text())))) {
      item.expected("a folder");
    }
  }
  return roots.empty() ? otherwise : roots;
}

void read_restart(const Value& restart, Service& service) {
  const std::string word = restart.text_or("no");
  if (word.starts_with("on-failure:") &&
      input::parse_number(word.substr(11), service.most_restarts)) {
    service.restart = guests::Restart::on_failure;
  } else if (word != "no" && word != "false") {
    service.restart = restart.choice({"no", "on-failure", "always", "unless-stopped"}) == 1
                          ? guests::Restart::on_failure
                          : guests::Restart::always;
  }
}

class ProjectReader {
 public:
  ProjectReader(Project& project, const Variables::Lookup& outside, const ReadOptions& options)
      : project_(project),
        outside_(outside),
        options_(options),
        reading_{Variables(outside), project} {
    reading_.variables.stand_ins = options.stand_ins;
  }

  void read() {
    try {
      read_file();
    } catch (const faults::InputError& error) {
      throw faults::InputError(redactor_of(reading_.secrets()).redacted(error.what()));
    }
    const std::vector<Secret> secrets = reading_.secrets();
    project_.redactor = redactor_of(secrets);
    project_.secret_variables = with_stand_ins(reading_.variables.found, secrets, reading_.listed);
    project_.stood_in.merge(reading_.variables.stood_in);
    project_.variables = reading_.variables.used;
    add_notes();
  }

 private:
  void read_file() {
    const Node::Ptr document = load_document(reading_);
    const Value top(reading_, *document, "");
    top.allow(kTopKeys);
    const std::string stem = std::filesystem::path(project_.file).stem();
    project_.name =
        project_.written_name + (stem == "compose" || stem == "docker-compose" ? "" : "-" + stem);
    std::ranges::replace_if(project_.name, std::not_fn(is_plain), '-');
    project_.name = project_.name.empty() ? "compose" : project_.name;
    read_settings(top["x-drawproof"]);
    images_.emplace(top["x-drawproof"]["images"], outside_, options_);
    for (const Value& keys : top["services"].members()) {
      try {
        read_service(keys, top);
      } catch (const faults::InputError& error) {
        if (!options_.is_survey) {
          throw;
        }
        project_.problems.push_back(redactor_of(reading_.secrets()).redacted(error.what()));
      }
    }
    if (options_.is_survey) {
      return;
    }
    refuse_missing_images();
    if (machines_.empty()) {
      top.fail("expected services");
    }
    for (Service& service : project_.services) {
      read_dependencies(top["services"][service.name]["depends_on"], service);
      for (const auto& [name, keys] : top["services"].node.members) {
        if (name->text == service.name) {
          service.file = name->place.substr(0, name->place.rfind(": line "));
          service.line = name->line;
        }
      }
    }
    refuse_cycles(top["services"]);
    check_secret_names(top);
    share_attributes(project_);
    if (!project_.runs_as_first_format) {
      share_volumes(project_);
      add_provider_names(project_);
    }
  }

  void refuse_missing_images() const {
    Words commands;
    Words names;
    for (const auto& [name, missing] : project_.missing_images) {
      if (missing.is_needed) {
        names.push_back(name);
        commands.push_back(missing.command);
      }
    }
    if (!names.empty()) {
      throw faults::InputError(fmt::format(
          "{}: neither an archive nor Docker or Podman has {}. drawproof pulls and builds nothing; "
          "run this:  {}",
          project_.file, fmt::join(names, ", "), fmt::join(commands, " && ")));
    }
  }

  void read_settings(const Value& keys) {
    keys.allow({"duration", "grace", "faults", "history", "root", "caches", "secrets",
                "not_secrets", "seeds_per_boot", "faults_in_start_up", "longest_hold",
                "repeat_posts", "never_repeat", "images"});
    for (const auto& [key, names] : {std::pair("secrets", &reading_.listed.secret),
                                     {"not_secrets", &reading_.listed.not_secret}}) {
      for (const Value& item : keys[key].items()) {
        names->insert(item.text());
      }
    }
    if (keys["caches"]) {
      read_caches(keys["caches"]);
    }
    const auto seconds = [](const Value& value) {
      return std::max(std::chrono::ceil<std::chrono::seconds>(value.duration()),
                      std::chrono::seconds(1));
    };
    project_.duration = keys["duration"] ? std::optional(seconds(keys["duration"])) : std::nullopt;
    project_.grace = keys["grace"] ? seconds(keys["grace"]) : project_.grace;
    if (keys["longest_hold"]) {
      project_.longest_hold = seconds(keys["longest_hold"]);
    }
    read_repeats(keys);
    project_.has_faults_in_start_up = keys["faults_in_start_up"].is_true();
    if (keys["seeds_per_boot"]) {
      if (project_.has_faults_in_start_up) {
        keys["seeds_per_boot"].fail("with faults_in_start_up, each seed has its own start-up");
      }
      project_.seeds_per_boot = keys["seeds_per_boot"].number(1, UINT32_MAX);
    }
    project_.faults = drawn_ =
        keys["faults"] ? read_faults(keys["faults"], usual_faults()) : usual_faults();
    if (const std::string overlay = reading_.variables.find(kOverlayVariable).value_or("");
        !overlay.empty()) {
      roots_.insert(roots_.begin(), std::filesystem::absolute(overlay));
    }
    own_roots_ = read_roots(keys["root"], {});
    if (keys["history"]) {
      read_history(keys["history"]);
    }
  }

  void read_repeats(const Value& keys) {
    if (keys["repeat_posts"]) {
      project_.repeats_posts = keys["repeat_posts"].is_true();
    }
    for (const Value& item : keys["never_repeat"].items()) {
      const std::string& pattern = project_.never_repeated.emplace_back(item.text());
      if (pattern.find(" /") == std::string::npos && pattern.find('*') == std::string::npos) {
        item.expected("a method and a route, such as \"POST /orders/{id}\", or a pattern with *");
      }
    }
  }

  // A misspelt name would leave a secret in the reports.
  void check_secret_names(const Value& top) const {
    const Value keys = top["x-drawproof"];
    Words known;
    std::ranges::transform(top["secrets"].members(), std::back_inserter(known), &Value::key);
    for (const auto& [name, value] : reading_.variables.used) {
      known.push_back(name);
    }
    for (const auto& [name, value] : reading_.variables.of_files) {
      known.push_back(name);
    }
    for (const Service& service : project_.services) {
      for (const std::string& entry : service.program.environment.value_or(Words())) {
        known.push_back(entry.substr(0, entry.find('=')));
      }
    }
    for (const Value& item : keys["secrets"].items()) {
      const std::string name = item.text();
      if (reading_.listed.not_secret.contains(name)) {
        item.fail(name + " is in not_secrets too");
      }
      if (std::ranges::count(known, name) == 0 && !has_left_out_services_) {
        item.fail("expected the name of a variable of this project" +
                  input::did_you_mean(name, known));
      }
    }
  }

  void read_caches(const Value& given) {
    has_usual_caches_ = false;
    for (const Value& item : given.items()) {
      const std::string word = item.text();
      if (word.starts_with('/') || word.starts_with('*')) {
        caches_.push_back(word);
      } else if (word == "default") {
        has_usual_caches_ = true;
      } else if (word != "none") {
        item.expected("default, none, or a pattern of paths that begins with / or *");
      }
    }
  }

  void read_history(const Value& keys) {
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
    project_.history = std::move(history);
  }

  void read_service(const Value& keys, const Value& top) {
    for (const std::string& key : kRefusedKeys) {
      if (keys[key]) {
        keys[key].fail(key == "volumes_from" ? "not supported; give both services a named volume"
                                             : "not supported");
      }
    }
    keys.allow(kServiceKeys, kIgnoredKeys);
    if (keys.key.empty() ||
        !std::ranges::all_of(keys.key, [](char c) { return is_plain(c) || c == '.'; })) {
      keys.fail("expected a name of letters, digits, '-', '_' and '.'");
    }
    if (!is_in_profile(keys)) {
      has_left_out_services_ = true;
      project_.notes.push_back(keys.key +
                               " is left out, because COMPOSE_PROFILES names none of its profiles");
      return;
    }
    const Value own = keys["x-drawproof"];
    own.allow({"role", "faults", "builtin", "root"});
    Service& service = project_.services.emplace_back(Service{keys.key, keys.node.place, {}});
    service.role = own["role"]
                       ? static_cast<Role>(own["role"].choice({"server", "client", "final"}))
                       : Role::server;
    service.is_bank = own["builtin"] && own["builtin"].choice({"bank"}) == 0;
    set_faults(own["faults"], service);
    read_machines(keys, service);
    read_restart(keys["restart"], service);
    if (options_.is_survey) {
      service.port = first_port_of(keys);
      const Value awaited = keys["depends_on"];
      for (const Value& item : awaited.is_map() ? awaited.members() : awaited.items()) {
        service.depends_on.try_emplace(awaited.is_map() ? item.key : item.text());
      }
    }
    const bool can_run = choose_roots(keys, service);
    read_volumes(keys, top["volumes"], service);
    read_grants(keys, top, service);
    if (!service.is_bank) {
      service.health = read_health(keys["healthcheck"], service.defaults().health);
    }
    if (!can_run) {
      return;
    }
    read_container(keys, service);
    if (!service.is_bank && !project_.runs_as_first_format) {
      find_test_commands(service, project_);
    }
    service.caches = has_usual_caches_ ? usual_caches(service.program) : Words();
    service.caches.insert(service.caches.end(), caches_.begin(), caches_.end());
    mount_temporary_files(service, project_);
    for (const std::string& machine : service.machines) {
      if (!machines_.insert(machine).second || machines_.size() > kMostMachines) {
        keys.fail(fmt::format("expected at most {} machines with different names, got {}",
                              kMostMachines, machine));
      }
    }
  }

  // False: its image is missing, and it cannot run without it.
  bool choose_roots(const Value& keys, Service& service) {
    Words& roots = service.program.roots = read_roots(keys["x-drawproof"]["root"], own_roots_);
    const bool has_image = keys["image"] || keys["build"];
    bool can_run = true;
    if (has_image && (!roots.empty() || service.is_bank || project_.runs_as_first_format)) {
      reading_.ignored.insert("image");
    } else if (has_image && !service.machines.empty()) {
      can_run = images_->find(keys, service);
    } else if (has_image) {
      can_run = names_program(keys);
    }
    roots = service.image ? Words{service.image->root} : roots;
    std::ranges::remove_copy(roots, std::back_inserter(service.image_roots), "/");
    roots = roots.empty() ? roots_ : roots;
    return can_run;
  }

  void set_faults(const Value& given, Service& service) {
    service.faults = given ? read_faults(given, drawn_.empty() ? usual_faults() : drawn_)
                     : service.role == Role::final ? Kinds()
                                                   : drawn_;
    std::erase_if(service.faults, [&](faults::Kind kind) {
      return !given && (service.role == Role::client || service.is_bank) &&
             shape_of(kind).family != faults::Family::network;
    });
    std::ranges::copy_if(
        service.faults, std::back_inserter(project_.faults),
        [this](faults::Kind kind) { return std::ranges::count(project_.faults, kind) == 0; });
  }

  void read_dependencies(const Value& given, Service& service) const {
    Words names;
    std::ranges::transform(project_.services, std::back_inserter(names), &Service::name);
    for (const Value& item : given.is_map() ? given.members() : given.items()) {
      const std::string name = given.is_map() ? item.key : item.text();
      if (given.is_map()) {
        item.allow({"condition", "required"}, {"restart"});
      }
      const auto other = std::ranges::find(project_.services, name, &Service::name);
      if (other == project_.services.end() && item["required"] && !item["required"].is_true()) {
        continue;
      }
      if (other == project_.services.end()) {
        item.fail("there is no service " + name + input::did_you_mean(name, names));
      }
      const Condition condition = service.depends_on[name] =
          item["condition"]
              ? static_cast<Condition>(item["condition"].choice(
                    {"service_started", "service_healthy", "service_completed_successfully"}))
              : Condition::started;
      if (condition == Condition::healthy && !other->health && !other->is_bank) {
        item.fail("expected a healthcheck in " + name);
      }
      if (other->role == Role::final && service.role != Role::final) {
        item.fail(name + " runs last, so only a final service can wait for it");
      }
    }
  }

  void refuse_cycles(const Value& services) const {
    std::set<std::string> can_start;
    for (std::size_t round = 0; round <= project_.services.size(); ++round) {
      for (const Service& service : project_.services) {
        if (std::ranges::all_of(service.depends_on,
                                [&](const auto& it) { return can_start.contains(it.first); })) {
          can_start.insert(service.name);
        } else if (round == project_.services.size()) {
          services[service.name]["depends_on"].fail(
              "it leads to services that wait for each other");
        }
      }
    }
  }

  void add_notes() {
    std::set<std::string>& ignored = reading_.ignored;
    if (ignored.erase("image") > 0) {
      project_.notes.emplace_back(
          "image and build are ignored: programs come from this machine, or from a root folder");
    }
    for (const auto& [name, missing] : project_.missing_images) {
      if (!options_.is_survey) {
        project_.notes.push_back(
            fmt::format("the image {} is missing, so the files of this machine stand in for it in "
                        "{}. To get it:  {}",
                        name, fmt::join(missing.services, ", "), missing.command));
      }
    }
    if (are_any_isolated(project_)) {
      ignored.insert("networks");
    }
    const auto is_read = [this](const std::string& file) {
      return std::ranges::any_of(project_.files, [&](const std::string& read) {
        std::error_code error;
        return std::filesystem::equivalent(read, file, error);
      });
    };
    if (const std::string file = override_file_of(project_.file); !file.empty() && !is_read(file)) {
      project_.notes.push_back(file + " is not read, because files are named; add it with -f");
    }
    if (!ignored.empty()) {
      project_.notes.push_back(
          fmt::format("ignored in the simulation: {}", fmt::join(ignored, ", ")));
    }
    for (const std::string& place : reading_.variables.missing_in_secrets) {
      project_.notes.push_back(
          place + ": a variable in this value is not set, and so empty; a plain $ is written $$");
    }
    if (!reading_.variables.missing.empty()) {
      project_.notes.push_back(
          fmt::format("not set, and so empty: {}", fmt::join(reading_.variables.missing, ", ")));
    }
  }

  Project& project_;
  const Variables::Lookup& outside_;
  const ReadOptions& options_;
  Reading reading_;
  std::optional<ServiceImages> images_;
  Words roots_{"/"};                    // of this machine
  Words own_roots_;                     // that the top of the file names
  bool has_left_out_services_ = false;  // whose variables are not known
  bool has_usual_caches_ = true;
  Words caches_;
  Kinds drawn_;  // for all services
  std::set<std::string> machines_;
};

}  // namespace

const images::Defaults& Service::defaults() const {
  static const images::Defaults kNone;
  return image ? image->defaults : kNone;
}

void Project::add_note(const std::string& text) {
  if (std::ranges::count(notes, text) == 0) {
    notes.push_back(text);
  }
}

Kinds usual_faults() {
  using enum faults::Kind;
  return {crash,     restart, pause, power_loss, power_cut,
          partition, one_way, reset, degrade,    disk_slow};
}

Project read_project(const std::string& file, const Variables::Lookup& outside,
                     const ReadOptions& options) {
  Project project{.name = {},
                  .file = file,
                  .more_files = options.more_files,
                  .is_for_trace = options.is_for_trace,
                  .runs_as_first_format = options.runs_as_first_format};
  ProjectReader(project, outside, options).read();
  return project;
}

}  // namespace compose
