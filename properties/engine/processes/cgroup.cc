#include "properties/engine/processes/cgroup.h"

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <sstream>
#include <vector>

namespace terminal {
namespace {

bool lists_controller(const std::string& list, const std::string& controller) {
  return ("," + list + ",").find("," + controller + ",") != std::string::npos;
}

// The kernel writes a space in a path as \040.
std::string mount_path(const std::string& field) {
  std::string path;
  for (std::size_t i = 0; i < field.size(); ++i) {
    if (field[i] == '\\' && i + 3 < field.size()) {
      path += static_cast<char>((field[i + 1] - '0') * 64 + (field[i + 2] - '0') * 8 +
                                (field[i + 3] - '0'));
      i += 3;
    } else {
      path += field[i];
    }
  }
  return path == "/" ? "" : path;
}

struct CgroupMount {
  bool unified = false;  // version 2
  std::string group;     // the one that is seen at `folder`; empty: the root
  std::string folder;
};

// proc_pid_mountinfo(5).
std::vector<CgroupMount> cgroup_mounts(const std::string& root, const std::string& controller) {
  std::vector<CgroupMount> mounts;
  std::ifstream file(root + "/proc/self/mountinfo");
  for (std::string line; std::getline(file, line);) {
    std::istringstream fields(line);
    std::string skipped, group, folder, type, options;
    fields >> skipped >> skipped >> skipped >> group >> folder;
    while (fields >> skipped && skipped != "-") {
    }
    fields >> type >> skipped >> options;
    if (type == "cgroup2" || (type == "cgroup" && lists_controller(options, controller))) {
      mounts.push_back({type == "cgroup2", mount_path(group), root + mount_path(folder)});
    }
  }
  return mounts;
}

// The path of this process's group below the mount's folder. Null: it is not seen there.
std::optional<std::string> own_cgroup(const std::string& root, const CgroupMount& mount,
                                      const std::string& controller) {
  std::ifstream file(root + "/proc/self/cgroup");
  for (std::string id, controllers, path; std::getline(file, id, ':') &&
                                          std::getline(file, controllers, ':') &&
                                          std::getline(file, path);) {
    if ((mount.unified ? controllers.empty() : lists_controller(controllers, controller)) &&
        (path + "/").starts_with(mount.group + "/") && !(path + "/").starts_with("/../")) {
      return path.substr(mount.group.size());
    }
  }
  return std::nullopt;
}

// A group without a quota has "max" or -1.
std::optional<std::size_t> cgroup_quota(const std::string& folder, bool unified) {
  std::int64_t quota_us = 0;
  std::int64_t period_us = 0;
  if (unified) {
    std::ifstream(folder + "/cpu.max") >> quota_us >> period_us;
  } else {
    std::ifstream(folder + "/cpu.cfs_quota_us") >> quota_us;
    std::ifstream(folder + "/cpu.cfs_period_us") >> period_us;
  }
  if (quota_us <= 0 || period_us <= 0) {
    return std::nullopt;
  }
  return static_cast<std::size_t>((quota_us - 1) / period_us + 1);
}

// A group without a limit has "max", or a number near 2^63.
std::optional<std::uint64_t> cgroup_memory(const std::string& folder, bool unified) {
  std::uint64_t bytes = 0;
  std::ifstream(folder + (unified ? "/memory.max" : "/memory.limit_in_bytes")) >> bytes;
  return bytes == 0 ? std::nullopt : std::optional(bytes);
}

template <class Limit>
std::optional<Limit> least_limit(const std::string& root, const std::string& controller,
                                 std::optional<Limit> (*limit_in)(const std::string&, bool)) {
  std::optional<Limit> least;
  for (const CgroupMount& mount : cgroup_mounts(root, controller)) {
    std::optional<std::string> group = own_cgroup(root, mount, controller);
    while (group) {
      if (const auto limit = limit_in(mount.folder + *group, mount.unified)) {
        least = std::min(*limit, least.value_or(*limit));
      }
      group = group->empty() ? std::nullopt : std::optional(group->substr(0, group->rfind('/')));
    }
  }
  return least;
}

}  // namespace

std::optional<std::size_t> cgroup_processors(const std::string& root) {
  return least_limit(root, "cpu", cgroup_quota);
}

std::optional<std::uint64_t> cgroup_memory_bytes(const std::string& root) {
  return least_limit(root, "memory", cgroup_memory);
}

}  // namespace terminal
