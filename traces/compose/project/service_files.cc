#include "traces/compose/project/service_files.h"

#include <deque>
#include <filesystem>
#include <ranges>

#include "simnet/guests/disk_names.h"
#include "traces/compose/project/value.h"

namespace compose {
namespace {

// REQUIRES: no folder above the path is a link.
std::string real_file_at(const Words& roots, const Mounts& mounts, const std::string& path) {
  Words candidates;
  for (const std::string& root : roots) {
    candidates.push_back((root == "/" ? "" : root) + path);
  }
  for (const auto& [target, source] : mounts) {  // the innermost comes last
    if (guests::is_within(path, target)) {
      candidates = source.empty() ? Words() : Words{source + path.substr(target.size())};
    }
  }
  for (const std::string& candidate : candidates) {
    if (std::error_code error; exists(std::filesystem::symlink_status(candidate, error))) {
      return candidate;
    }
  }
  return {};
}

}  // namespace

RealPlace find_real(const Words& roots, const Mounts& mounts, const std::string& path) {
  constexpr int kMostLinks = 40;
  const Words names = split_at('/', path);
  std::deque<std::string> rest(names.begin(), names.end());
  std::string done;
  for (int links = 0; !rest.empty(); rest.pop_front()) {
    const std::string name = rest.front();
    if (name.empty() || name == "." || name == "..") {
      done.resize(name == ".." && !done.empty() ? done.rfind('/') : done.size());
      continue;
    }
    std::error_code error;
    const std::string target =
        std::filesystem::read_symlink(real_file_at(roots, mounts, done + "/" + name), error);
    if (error) {
      done += "/" + name;
      continue;
    }
    if (++links > kMostLinks) {
      return {.path = path, .real = {}};
    }
    const Words more = split_at('/', target);
    rest.insert(rest.begin() + 1, more.begin(), more.end());
    done.resize(target.starts_with('/') ? 0 : done.size());
  }
  done = done.empty() ? "/" : done;
  return {.path = done, .real = real_file_at(roots, mounts, done)};
}

std::set<std::string> names_in_folder(const guests::Program& program, const std::string& folder) {
  std::set<std::string> names;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(
           find_real(program.roots, program.mounts, folder).real, error)) {
    names.insert(entry.path().filename());
  }
  for (const auto& [target, source] : program.mounts) {
    if (target.starts_with(folder + "/")) {
      names.insert(split_at('/', target.substr(folder.size() + 1)).front());
    }
  }
  return names;
}

}  // namespace compose
