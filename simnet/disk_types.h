// The plain data types of a simulated disk: results of calls, costs, hooks and statistics.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>

#include "simnet/file_image.h"
#include "simnet/time.h"

namespace simnet {

enum class DiskStatus : std::uint8_t {
  ok,
  io_error,   // an injected fault
  no_space,   // an injected fault; only for a write that extends a file
  power_cut,  // the power was cut during this call
  off,        // the disk has no power, or it was cut earlier
  stale,      // the handle is from before a crash
  not_found,
  exists,
  busy,  // the lock is held by another handle
};

struct DiskOptions {
  // How long the process is busy with each call.
  Duration read_cost = std::chrono::microseconds(1);
  Duration write_cost = std::chrono::microseconds(2);
  Duration sync_cost = std::chrono::microseconds(300);
  // The size of what a power loss keeps, drops or tears: 512 or 4096. Applies to files created from
  // now on.
  std::uint32_t sector_bytes = FileImage::kDefaultSectorBytes;
  // As with the journal of ext4: creations, removals and renames reach the medium in their order.
  // Change it only while none of them is pending.
  bool ordered_names = false;
  SectorWrites sector_writes = SectorWrites::may_tear;
};

// What a power loss at this moment could take from a file.
struct AtRisk {
  bool content = false;     // a byte that can be read is not on the medium
  bool own_writes = false;  // the running process has written since the last sync
  bool truncation = false;  // what was cut off may come back
  bool name = false;        // the file may be gone, or another one may have its name

  bool operator==(const AtRisk&) const = default;
};

// Each may be empty. They are called from inside disk calls, so they must not call the disk and
// must not throw.
struct DiskHooks {
  std::function<void(Duration)> on_cost;
  // `hash`: of the file's size and the bytes that became durable.
  std::function<void(std::string_view file, std::uint64_t hash)> on_sync;
  // Called once per power cut. The owner must stop the host when the current task returns.
  std::function<void()> on_power_cut;
  // The file is created, written, cut, renamed or removed.
  std::function<void(std::string_view file)> on_change = {};
  // When a call begins that is made now: after those that on_cost was told of.
  std::function<Time()> start_of_call = {};
};

struct DiskStats {
  std::uint64_t calls = 0;  // calls that reached the disk: not those on stale handles
  std::uint64_t reads = 0;
  std::uint64_t writes = 0;
  std::uint64_t bytes_written = 0;
  std::uint64_t syncs = 0;
  std::uint64_t lied_syncs = 0;
  std::uint64_t injected_errors = 0;
  std::uint64_t stalls = 0;
  std::uint64_t lost_writes = 0;  // in sectors, like the next two
  std::uint64_t torn_writes = 0;
  std::uint64_t misdirected_writes = 0;
  std::uint64_t damaged_reads = 0;  // damaged sectors that were read
  std::uint64_t rotten_reads = 0;   // sectors read with a flipped bit
  std::uint64_t latent_errors = 0;  // reads that failed because of a sector
  std::uint64_t power_cuts = 0;
  std::uint64_t power_losses = 0;
  std::uint64_t process_crashes = 0;
  std::uint64_t disk_losses = 0;
  SectorFates sectors;
};

struct OpenMode {
  bool create = false;
  bool exclusive = false;  // with create: fails with `exists`
  // As on Unix, the name disappears at once, and the data when the handle is closed or the process
  // crashes.
  bool delete_on_close = false;
};

}  // namespace simnet
