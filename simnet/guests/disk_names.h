// How the paths of guests lie on a disk, which knows no folders.
#pragma once

#include <filesystem>
#include <string>

#include "simnet/disk.h"

namespace guests {

// A folder is an empty file whose name ends with "/".
inline std::string folder_name(const std::string& path) {
  return path.back() == '/' ? path : path + "/";
}

// An empty file with this ending says that a guest has removed a file of the real machine.
inline constexpr char kRemoved[] = "\x01removed";

// Whether `path` is `folder`, or lies below it.
inline bool is_within(std::string_view path, std::string_view folder) {
  return path.starts_with(folder) && (path.size() == folder.size() || path[folder.size()] == '/');
}

inline std::string parent_of(const std::string& path) {
  return std::filesystem::path(path).parent_path();
}

// While it lives, calls of the disk take no time, and no fault strikes them.
struct Observed {
  explicit Observed(simnet::Disk& used) : disk(used) { disk.set_observed(true); }
  ~Observed() { disk.set_observed(was_observed); }
  simnet::Disk& disk;
  const bool was_observed = disk.observed();
};

}  // namespace guests
