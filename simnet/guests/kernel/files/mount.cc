#include "simnet/guests/kernel/files/mount.h"

#include "simnet/host.h"

namespace guests::kernel {

void Mount::sync(const std::function<simnet::DiskStatus()>& call) {
  if (!wait || disk.observed()) {
    succeed(call());
    return;
  }
  const Duration usual = disk.options().sync_cost * disk.faults().cost_permille / 1000;
  const Duration before = (machine.random("guest.sync") & 1) != 0 ? usual : Duration();
  wait(before);
  simnet::DiskStatus status{};
  wait(machine.host().cost_of([&] { status = call(); }) - before);
  succeed(status);
}

}  // namespace guests::kernel
