#include "traces/compose/project/project.h"

#include <algorithm>
#include <filesystem>

#include "system/input/nearest.h"
#include "system/text/text.h"
#include "traces/compose/project/dependencies.h"
#include "traces/compose/project/loader.h"
#include "traces/compose/project/networks.h"
#include "traces/compose/project/ports.h"
#include "traces/compose/project/row_checks.h"
#include "traces/compose/project/service_keys.h"
#include "traces/compose/project/service_reader.h"
#include "traces/compose/project/volumes.h"

namespace compose {
namespace {

class ProjectReader {
 public:
  ProjectReader(Project& project, const Variables::Lookup& outside, const ReadOptions& options)
      : project_(project),
        outside_(outside),
        options_(options),
        reading_{Variables(outside), project} {
    reading_.variables.stand_ins = options.stand_ins;
    reading_.is_survey = options.is_survey;
  }

  void read() {
    try {
      read_file();
    } catch (const faults::InputError& error) {
      throw faults::InputError(redactor_of(reading_.hidden_secrets()).redacted(error.what()));
    }
    const std::vector<Secret> secrets = reading_.hidden_secrets();
    project_.redactor = redactor_of(secrets);
    project_.secret_variables = with_stand_ins(reading_.variables.found, secrets, reading_.listed);
    project_.stood_in.merge(reading_.variables.stood_in);
    project_.secret_names = reading_.listed;
    project_.variables = reading_.variables.used;
    reading_.attempt([&] { complete_row_checks(reading_.secrets(), project_); });
    std::ranges::transform(
        project_.problems, project_.problems.begin(),
        [this](const std::string& text) { return project_.redactor.redacted(text); });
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
    std::ranges::replace_if(project_.name, std::not_fn(is_name_character), '-');
    project_.name = project_.name.empty() ? "compose" : project_.name;
    ServiceSettings settings = read_settings(top["x-drawproof"]);
    ServiceImages images(top["x-drawproof"]["images"], outside_, options_);
    ServiceReader services(top, std::move(settings), images);
    for (const Value& keys : top["services"].members()) {
      reading_.attempt([&] { services.read(keys); });
    }
    read_links(top["services"]);
    read_needed_ports(top["services"]);
    if (options_.is_survey) {
      read_dependencies(top["services"]);
      return;
    }
    refuse_missing_images();
    if (!services.has_machines()) {
      top.fail("expected services");
    }
    read_dependencies(top["services"]);
    note_places(top["services"]);
    check_secret_names(top, services.has_left_out_any());
    share_attributes(project_);
    share_volumes(project_);
    add_provider_names(project_);
    add_docker_names(top);
  }

  // Otherwise their variables would count as the project's.
  void read_needed_ports(const Value& services) {
    const bool are_published = std::ranges::any_of(project_.services, &Service::is_in_host_network);
    for (Service& service : project_.services) {
      if (options_.is_survey || are_published || service.has_outside_name()) {
        service.ports = ports_of(services[service.name]);
      }
    }
    if (are_published) {
      reading_.ignored.erase("ports");
    }
  }

  void note_places(const Value& services) {
    for (Service& service : project_.services) {
      for (const auto& [name, keys] : services.node.members) {
        if (name->text == service.name) {
          service.file = name->file();
          service.line = name->line;
        }
      }
    }
  }

  void refuse_missing_images() const {
    Words commands;
    Words names;
    for (const auto& [name, missing] : project_.missing_images) {
      names.push_back(name);
      commands.push_back(missing.command);
    }
    if (!names.empty()) {
      throw faults::InputError(fmt::format(
          "{}: neither an archive nor Docker or Podman has {}. drawproof pulls and builds nothing; "
          "run this:  {}  To run this machine's programs instead, remove `image` and `build`",
          project_.file, fmt::join(names, ", "), fmt::join(commands, " && ")));
    }
  }

  // A misspelt name would leave a secret in the reports. The variables of a service that is left
  // out are not known.
  void check_secret_names(const Value& top, bool has_left_out_services) const {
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
      if (std::ranges::count(known, name) == 0 && !has_left_out_services) {
        item.fail("expected the name of a variable of this project" +
                  input::did_you_mean(name, known));
      }
    }
  }

  void add_notes() {
    std::set<std::string>& ignored = reading_.ignored;
    if (ignored.erase("image") > 0) {
      project_.notes.emplace_back(
          "image and build are ignored for a service that has a `root` or is built in");
    }
    for (const std::string& key : kUnsimulatedLimits) {
      if (ignored.erase(key) > 0) {
        project_.unsimulated_keys.insert(key);
      }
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
};

}  // namespace

const images::Defaults& Service::defaults() const {
  static const images::Defaults kNone;
  return image ? image->defaults : kNone;
}

bool Service::has_outside_name() const {
  return std::ranges::any_of(aliases, [this](const std::string& alias) {
    return alias != name && alias.find('.') != std::string::npos;
  });
}

bool Project::has_clients_with(Retries retries) const {
  return std::ranges::any_of(services, [retries](const Service& it) {
    return it.role == Role::client && it.retries == retries;
  });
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
                  .is_for_trace = options.is_for_trace};
  ProjectReader(project, outside, options).read();
  return project;
}

}  // namespace compose
