// The file systems that a guest sees mounted, as in a container.
#pragma once

#include <linux/magic.h>

#include <array>
#include <string>

namespace guests::kernel {

struct MountPoint {
  unsigned number;  // in mountinfo, and the minor number of its device
  const char* source;
  const char* folder;
  const char* type;
  long magic;  // for statfs(2)
  const char* access;
};

// Each comes after the one that it is mounted on.
inline constexpr std::array<MountPoint, 6> kMountPoints{
    {{1, "/dev/root", "/", "ext4", EXT4_SUPER_MAGIC, "rw"},
     {3, "proc", "/proc", "proc", PROC_SUPER_MAGIC, "rw"},
     {4, "tmpfs", "/dev", "tmpfs", TMPFS_MAGIC, "rw"},
     // MariaDB does not sync a log that is on the device of /dev/shm.
     {2, "shm", "/dev/shm", "tmpfs", TMPFS_MAGIC, "rw"},
     {5, "sysfs", "/sys", "sysfs", SYSFS_MAGIC, "ro"},
     {6, "cgroup", "/sys/fs/cgroup", "cgroup2", CGROUP2_SUPER_MAGIC, "ro"}}};

// REQUIRES: the path is absolute and normal.
inline const MountPoint& mount_point_of(const std::string& path) {
  const MountPoint* innermost = kMountPoints.data();
  for (const MountPoint& mount : kMountPoints) {
    if ((path + "/").starts_with(std::string(mount.folder) + "/")) {
      innermost = &mount;
    }
  }
  return *innermost;
}

}  // namespace guests::kernel
