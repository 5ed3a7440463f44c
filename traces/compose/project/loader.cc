#include "traces/compose/project/loader.h"

#include <algorithm>
#include <filesystem>

#include "system/input/nearest.h"
#include "system/text/text.h"
#include "traces/compose/project/merge.h"

namespace compose {
namespace {

namespace fs = std::filesystem;
using Scope = std::shared_ptr<const FileScope>;
using Documents = std::vector<Node::Ptr>;

const Words kUsualFiles{"compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"};
const Words kOverrideFiles{"compose.override.yml", "compose.override.yaml",
                           "docker-compose.override.yml", "docker-compose.override.yaml"};

// Empty: none is there.
std::string first_file_in(const fs::path& folder, const Words& names) {
  for (const std::string& name : names) {
    if (std::error_code error; fs::exists(folder / name, error)) {
      return (folder / name).lexically_normal();
    }
  }
  return {};
}

Node::Ptr member_node(const Node::Ptr& map, const std::string& name) {
  const auto found =
      std::ranges::find(map->members, name, [](const auto& it) { return it.first->text; });
  return found == map->members.end() ? nullptr : found->second;
}

std::string normal_project_name(std::string name) {
  std::ranges::transform(name, name.begin(), [](unsigned char c) { return std::tolower(c); });
  std::erase_if(name, [](unsigned char c) { return std::isalnum(c) == 0 && c != '-' && c != '_'; });
  return name.erase(0, name.find_first_not_of("-_"));
}

class Loader {
 public:
  explicit Loader(Reading& reading) : reading_(reading), project_(reading.project) {}

  Node::Ptr load() {
    const fs::path folder = fs::path(project_.file).parent_path();
    const Scope scope = std::make_shared<FileScope>(FileScope{.folder = folder, .variables = {}});
    Words files{project_.file};
    files.insert(files.end(), project_.more_files.begin(), project_.more_files.end());
    parsed(project_.file, scope);
    if (std::error_code error; fs::is_regular_file(folder / ".env", error)) {
      Values defaults;
      reading_.variables.read_env_file(project_.files.emplace_back(folder / ".env"), defaults);
      reading_.variables.defaults = std::move(defaults);
    }
    std::string name = fs::canonical(project_.file).parent_path().filename();
    for (const std::string& file : files) {
      for (const Node::Ptr& document : parsed(file, scope)) {
        name = Value(reading_, *document, "")["name"].text_or(name);
      }
    }
    project_.written_name = name;
    reading_.variables.implied["COMPOSE_PROJECT_NAME"] = normal_project_name(name);
    return document_of(files, scope);
  }

 private:
  const Documents& parsed(const std::string& file, const Scope& scope) {
    constexpr std::size_t kMostFiles = 64;
    const auto [known, is_new] = parsed_.try_emplace({file, scope});
    Documents& documents = known->second;
    if (!is_new) {
      return documents;
    }
    if (parsed_.size() > kMostFiles) {
      throw faults::InputError(fmt::format(
          "{}: expected at most {} Compose files, with those that are included", file, kMostFiles));
    }
    documents = parse_yaml(input::read_text_file(file, kLargestFile_bytes), file, scope);
    if (documents.empty() && file == project_.file) {
      throw faults::InputError(file + ": expected a map with services, got an empty file");
    }
    documents = documents.empty() ? parse_yaml("{}", file, scope) : documents;
    for (const Node::Ptr& document : documents) {
      Value(reading_, *document, "").members();
    }
    if (file != project_.file) {
      project_.files.push_back(file);
    }
    return documents;
  }

  // `base` may be null.
  Node::Ptr laid_over(const Node::Ptr& base, const Node::Ptr& document) {
    return without_tags(base ? merged(reading_, base, document) : document);
  }

  // Each document of a file counts as a file of its own.
  Node::Ptr document_of(const Words& files, const Scope& scope) {
    Node::Ptr all;
    for (const std::string& file : files) {
      for (const Node::Ptr& document : parsed(file, scope)) {
        const Node::Ptr imported = imports_of(file, document);
        all = imported ? laid_over(all, imported) : all;
        all = laid_over(all, with_member(with_bases(document, imported), "include", nullptr));
      }
    }
    return all;
  }

  // Null: it includes nothing.
  Node::Ptr imports_of(const std::string& file, const Node::Ptr& document) {
    including_.push_back(fs::weakly_canonical(file));
    Node::Ptr imported;
    for (const Value& item : Value(reading_, *document, "")["include"].items()) {
      const Node::Ptr other = with_member(included(item), "name", nullptr);
      imported = imported ? merged(reading_, imported, other) : other;
    }
    including_.pop_back();
    return imported;
  }

  Node::Ptr included(const Value& item) {
    if (item.is_map()) {
      item.allow({"path", "project_directory", "env_file"});
    }
    Words files;
    for (const Value& path : (item.is_map() ? item["path"] : item).items()) {
      if (std::ranges::count(including_, files.emplace_back(path.real_path(path.text()))) != 0) {
        path.fail("it leads to files that include each other");
      }
    }
    if (files.empty()) {
      item.fail("expected a path");
    }
    const Value folder = item["project_directory"];
    FileScope scope{.folder = folder ? folder.real_path(folder.text())
                                     : fs::path(files.front()).parent_path().string(),
                    .variables = {}};
    Words env_files;
    for (const Value& path : item["env_file"].items()) {
      env_files.push_back(path.real_path(path.text()));
    }
    if (std::error_code error;
        env_files.empty() && fs::is_regular_file(scope.folder + "/.env", error)) {
      env_files.push_back(scope.folder + "/.env");
    }
    const InScope outer(reading_.variables, item.node);
    for (const std::string& file : env_files) {
      reading_.variables.read_env_file(project_.files.emplace_back(file), scope.variables);
    }
    for (const auto& [name, value] : item.node.scope->variables) {
      scope.variables[name] = value;
    }
    return document_of(files, std::make_shared<FileScope>(std::move(scope)));
  }

  // Each service is laid over the one that it extends. `imported`: what the file includes, or null.
  Node::Ptr with_bases(const Node::Ptr& document, const Node::Ptr& imported) {
    const Node::Ptr services = member_node(document, "services");
    if (!services) {
      return document;
    }
    Node all = *services;
    for (auto& [name, keys] : all.members) {
      keys = extended(keys, {document, imported}, 0);
    }
    return with_member(document, "services", std::make_shared<Node>(std::move(all)));
  }

  // `documents`: where a base is looked for if no file is named; some may be null.
  Node::Ptr extended(const Node::Ptr& keys, Documents documents, int depth) {
    constexpr int kDeepest = 32;
    const Value extends = Value(reading_, *keys, "")["extends"];
    if (!extends) {
      return with_member(keys, "extends", nullptr);
    }
    if (depth > kDeepest) {
      extends.fail("it leads to services that extend each other, or to more than 32");
    }
    if (extends.is_map()) {
      extends.allow({"file", "service"});
    }
    if (const Value file = extends["file"]) {
      const std::string path = file.real_path(file.text());
      Scope& scope = scopes_of_bases_[{path, file.node.scope->variables}];
      scope = scope
                  ? scope
                  : std::make_shared<FileScope>(FileScope{.folder = fs::path(path).parent_path(),
                                                          .variables = file.node.scope->variables});
      documents = parsed(path, scope);
      if (documents.size() > 1) {
        file.fail("expected a file with one YAML document");
      }
    }
    if (extends.is_map() && !extends["service"]) {
      extends.fail("expected a service");
    }
    const std::string name = (extends.is_map() ? extends["service"] : extends).text();
    for (const Node::Ptr& document : documents) {
      const Node::Ptr services = document ? member_node(document, "services") : nullptr;
      if (const Node::Ptr base = services ? member_node(services, name) : nullptr) {
        Node whole = *merged(reading_, without_tags(extended(base, documents, depth + 1)),
                             with_member(keys, "extends", nullptr), {"services", name});
        whole.place = keys->place;
        return std::make_shared<Node>(std::move(whole));
      }
    }
    extends.fail("there is no service " + name);
  }

  Reading& reading_;
  Project& project_;
  std::map<std::pair<std::string, Scope>, Documents> parsed_;
  std::map<std::pair<std::string, Values>, Scope> scopes_of_bases_;
  Words including_;  // real paths
};

}  // namespace

Node::Ptr load_document(Reading& reading) {
  Node::Ptr document = Loader(reading).load();
  reading.public_names.insert(reading.project.written_name);
  const Value services = Value(reading, *document, "")["services"];
  for (const auto& [name, keys] : services.node.members) {
    reading.public_names.insert(name->text);
  }
  return document;
}

bool is_in_profile(const Value& service) {
  const std::vector<Value> profiles = service["profiles"].items();
  if (profiles.empty()) {
    return true;
  }
  const Words chosen =
      split_at(',', service.reading.variables.find("COMPOSE_PROFILES").value_or(""));
  return std::ranges::count(chosen, "*") != 0 ||
         std::ranges::any_of(profiles, [&](const Value& profile) {
           return std::ranges::count(chosen, profile.text()) != 0;
         });
}

std::string override_file_of(const std::string& file) {
  const fs::path path = file;
  return std::ranges::count(kUsualFiles, path.filename().string()) == 0
             ? ""
             : first_file_in(path.parent_path(), kOverrideFiles);
}

bool has_default_file(const std::string& folder, const Variables::Lookup& environment) {
  return environment("COMPOSE_FILE") || !first_file_in(folder, kUsualFiles).empty();
}

Words default_files(const std::string& folder, const Variables::Lookup& environment) {
  Variables variables(environment);
  if (std::error_code error; fs::is_regular_file(fs::path(folder) / ".env", error)) {
    Values defaults;
    variables.read_env_file(fs::path(folder) / ".env", defaults);
    variables.defaults = std::move(defaults);
  }
  Words files = split_at(':', variables.find("COMPOSE_FILE").value_or(""));
  for (std::string& file : files) {
    file = (fs::path(folder) / file).lexically_normal();
  }
  if (files.empty()) {
    files = {first_file_in(folder, kUsualFiles)};
    if (files.front().empty()) {
      throw faults::InputError(fmt::format("{}: expected one of {}; or name the Compose file",
                                           folder, fmt::join(kUsualFiles, ", ")));
    }
    files.push_back(override_file_of(files.front()));
  }
  if (const std::string own = first_file_in(fs::path(files.front()).parent_path(), {kOwnFile});
      std::ranges::count(files, own) == 0) {
    files.push_back(own);
  }
  std::erase(files, "");
  return files;
}

}  // namespace compose
