#include "traces/compose/files.h"

#include <algorithm>
#include <filesystem>

#include "properties/engine/trace/writer.h"
#include "simnet/digest.h"
#include "traces/compose/project/secrets.h"

namespace compose {
namespace {

namespace fs = std::filesystem;

// Of its text after redaction. Empty: it cannot be read.
std::string hash_of_file(const fs::path& path, const traces::Redactor& redactor = {}) {
  constexpr std::size_t kLargest_bytes = 256 << 20;
  try {
    return fs::is_regular_file(path) ? traces::hex(simnet::hash_bytes(redactor.redacted(
                                           input::read_text_file(path, kLargest_bytes))))
                                     : "";
  } catch (const std::runtime_error&) {
    return {};
  }
}

// A password could be guessed from the hash of the file that has it.
std::string hash_without_secrets(const Project& project, const fs::path& path) {
  const auto is_it = [&](const std::string& file) {
    std::error_code ignored;
    return fs::equivalent(file, path, ignored);
  };
  if (is_it(project.file) || std::ranges::any_of(project.files, is_it)) {
    return hash_of_file(path, project.redactor);
  }
  traces::Redactor of_file;
  if (is_mounted(project, path)) {
    hide_secrets_of_file(path, project.secret_names, of_file);
  }
  return hash_of_file(path, of_file);
}

// Its digest stands for all of its files.
bool is_of_image(const Project& project, const std::string& path) {
  return std::ranges::any_of(project.services, [&](const Service& service) {
    return service.image && service.image->attributes_of(path);
  });
}

bool is_program(const std::string& path) {
  std::error_code error;
  return (fs::status(path, error).permissions() & fs::perms::owner_exec) != fs::perms::none &&
         fs::path(path).filename().string().find(".so") == std::string::npos;
}

}  // namespace

bool is_mounted(const Project& project, const std::string& path) {
  return std::ranges::any_of(project.services, [&](const Service& service) {
    return std::ranges::any_of(service.program.mounts, [&](const auto& mount) {
      return !mount.second.empty() && (path + "/").starts_with(mount.second + "/");
    });
  });
}

faults::Json hashes_of(const Project& project, const std::set<std::string>& opened) {
  const fs::path main = fs::weakly_canonical(project.file);
  std::set<std::string> paths{main};
  for (const std::string& path : project.files) {
    paths.insert(fs::weakly_canonical(path));
  }
  std::ranges::copy_if(opened, std::inserter(paths, paths.end()), [&](const std::string& path) {
    return (is_mounted(project, path) || is_program(path)) && !is_of_image(project, path);
  });
  const std::string folder = main.parent_path() / "";
  faults::Json hashes = faults::Json::object();
  for (const std::string& path : paths) {
    hashes[traces::legible(path.substr(path.starts_with(folder) ? folder.size() : 0))] =
        hash_without_secrets(project, path);
  }
  return hashes;
}

Words changed_files(const Project& project, const faults::Json& hashes) {
  Words changed;
  for (const auto& [path, hash] : hashes.items()) {
    const fs::path file = fs::weakly_canonical(project.file).parent_path() / path;
    // Release 0.3.0 has hashed the secrets too.
    if (hash != hash_without_secrets(project, file) && hash != hash_of_file(file)) {
      changed.push_back(path);
    }
  }
  return changed;
}

}  // namespace compose
