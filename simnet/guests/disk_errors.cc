#include "simnet/guests/disk_errors.h"

#include <cerrno>

namespace guests {

int error_of(simnet::DiskStatus status) {
  using simnet::DiskStatus;
  switch (status) {
    case DiskStatus::ok:
      return 0;
    case DiskStatus::no_space:
      return -ENOSPC;
    case DiskStatus::not_found:
      return -ENOENT;
    case DiskStatus::exists:
      return -EEXIST;
    case DiskStatus::busy:
      return -EAGAIN;
    case DiskStatus::io_error:
    case DiskStatus::power_cut:
    case DiskStatus::off:
    case DiskStatus::stale:
      break;
  }
  return -EIO;
}

}  // namespace guests
