#include "traces/compose/project/temporary_files.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "system/text/text.h"

namespace compose {
namespace {

constexpr std::string_view kInTemporaryFolder = P_tmpdir "/";

bool is_real_temporary_file(const std::string& path) {
  std::error_code ignored;
  return path.size() > kInTemporaryFolder.size() && path.starts_with(kInTemporaryFolder) &&
         std::filesystem::exists(path, ignored);
}

// The paths below the temporary folder in an option, a list of folders or a line of shell.
Words temporary_paths_in(const std::string& text) {
  Words paths;
  for (std::size_t begin = 0, end = 0; end != std::string::npos; begin = end + 1) {
    end = text.find_first_of(" \t\n\"'=:;,", begin);
    if (std::string word = text.substr(begin, end - begin); word.starts_with(kInTemporaryFolder)) {
      paths.push_back(std::move(word));
    }
  }
  return paths;
}

// Where the project and the programs of the service are.
Words needed_paths(const Service& service, const Project& project) {
  Words paths{std::filesystem::canonical(project.file).parent_path(), service.program.file};
  if (service.health) {
    paths.push_back(service.health->command.front());
  }
  for (const std::string& entry : service.program.environment.value_or(Words())) {
    if (entry.starts_with("PATH=")) {
      std::ranges::move(temporary_paths_in(entry), std::back_inserter(paths));
    }
  }
  return paths;
}

Words named_paths(const Service& service) {
  Words paths;
  for (const Words& texts :
       {service.program.arguments, service.program.environment.value_or(Words()),
        service.health ? service.health->command : Words()}) {
    for (const std::string& text : texts) {
      std::ranges::move(temporary_paths_in(text), std::back_inserter(paths));
    }
  }
  return paths;
}

bool is_in_a_mount(const guests::Program& program, const std::string& path) {
  return std::ranges::any_of(program.mounts, [&](const auto& mount) {
    return mount.first != P_tmpdir && (path + "/").starts_with(mount.first + "/");
  });
}

}  // namespace

void mount_temporary_files(Service& service, Project& project) {
  guests::Program& program = service.program;
  if (service.image) {
    return;
  }
  const bool has_volume = !program.mounts.try_emplace(P_tmpdir).second;
  if (has_volume || std::ranges::count(program.roots, "/") == 0) {
    return;
  }
  for (const std::string& written : needed_paths(service, project)) {
    if (const std::string path = std::filesystem::path(written).lexically_normal();
        is_real_temporary_file(path)) {
      // All of the topmost folder, because a program's libraries and data lie beside it.
      const std::string top = path.substr(0, path.find('/', kInTemporaryFolder.size()));
      program.mounts.try_emplace(top, std::filesystem::canonical(top));
    }
  }
  for (const std::string& path : named_paths(service)) {
    if (is_real_temporary_file(path) && !is_in_a_mount(program, path)) {
      project.notes.push_back(
          fmt::format("{} does not see this machine's {}, because {} begins empty; if it needs "
                      "that, add it to its volumes",
                      service.name, path, P_tmpdir));
    }
  }
}

}  // namespace compose
