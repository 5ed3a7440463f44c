// A disk as the kernel uses it.
#pragma once

#include "simnet/guests/kernel/files/inotify.h"
#include "simnet/guests/kernel/files/shared_mappings.h"

namespace guests::kernel {

struct Mount {
  // Only the calling thread waits for the disk. The seed decides whether `call` takes effect before
  // or after that wait, in which other threads write and the power may fail. Errors: Failure.
  void sync(const std::function<simnet::DiskStatus()>& call);

  const Machine machine;
  simnet::Disk& disk;
  const dev_t device;
  const bool sync_keeps_name;  // as in guests::Program
  const Owner owner;           // of the files that no guest has made
  const std::function<void(Duration)> wait;
  const Inotifies& inotifies;
  SharedMappings mappings = {};
};

}  // namespace guests::kernel
