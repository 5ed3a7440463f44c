// The faults of one simulated disk, as plain data. They are an overlay: none of them changes the
// true bytes, so a disk whose faults are switched off behaves as if it had never had any. (Crashes
// and power losses are not faults in this sense.)
//
// Whether a fault strikes a sector depends on the sector's content and position: a hash of the
// content, the file and the sector number goes through `draw`. Reading the sector again therefore
// does not heal it. Other content in the same place has a new chance. The same content fails again
// when it is written to the same place.
//
// Faults on writes strike when a sync writes a sector to the medium. A process reads what is on the
// medium, except for sectors that are not synced yet: clean sectors are assumed not to be in the
// page cache.
//
// Limits: all files of a disk have the same rates; a write fault never strikes the unsynced sectors
// that a power loss keeps; the capacity counts the sizes of named files only.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>

#include "simnet/file_image.h"
#include "simnet/time.h"

namespace simnet {

// Which calls fail: the first `spare` succeed, the next `fail` fail, and of the later ones
// `permille` in a thousand fail.
struct FaultRate {
  std::uint64_t spare = 0;
  std::uint64_t fail = 0;
  std::uint32_t permille = 0;

  bool any() const { return spare != 0 || fail != 0 || permille != 0; }
};

// What a failed sync leaves behind. Rebello et al., "Can Applications Recover from fsync
// Failures?", USENIX ATC 2020, section 3: ext4 and XFS mark the pages clean and keep their new
// content in memory, Btrfs goes back to the old content.
enum class FailedSync : std::uint8_t {
  stays_dirty,  // the next sync tries again
  clean,        // the next sync has nothing to do; the process sees the new content
  reverted,     // the same, and the process sees the old content
};

struct DiskFaults {
  // Calls that fail.
  FaultRate io_error{};              // all but locking and closing
  FaultRate sync_error{};            // sync, of a file or the directory, on top of io_error
  FaultRate no_space{};              // writes that extend a file
  std::uint64_t capacity_bytes = 0;  // 0: no limit; else writes beyond it have no_space
  FailedSync failed_sync = FailedSync::stays_dirty;
  // Calls that take longer.
  std::uint32_t cost_permille = 1000;  // how long calls take, relative to DiskOptions
  std::uint32_t stall_permille = 0;    // reads, writes and syncs that take `stall` longer
  Duration stall{};
  // Calls that begin from then on are not slowed. A task makes all its calls in one event, so
  // resetting the members above at that time would come too late for them.
  Time slow_until = Time::max();
  // Silent faults, and sectors that cannot be read. The rates are in parts per million of the
  // sectors that are written or read.
  bool lying_sync = false;                  // sync reports success and does nothing
  std::uint32_t lost_write_ppm = 0;         // the medium keeps the old content
  std::uint32_t torn_write_ppm = 0;         // new prefix, old suffix
  std::uint32_t misdirected_write_ppm = 0;  // the content goes to another sector of the file
  std::uint32_t bit_rot_ppm = 0;            // one bit is read flipped
  std::uint32_t latent_error_ppm = 0;       // the sector cannot be read
  // Damage from earlier write faults stays visible even if all their rates are 0.
  bool damage_stays = false;

  Draw draw;  // REQUIRED for any permille or ppm above 0
  // Asked at each call that `io_error` may strike; true: it fails like that. `call` is one of open,
  // read, write, truncate, sync, size, exists, rename and remove. May be empty.
  std::function<bool(std::string_view call, std::string_view file)> fails = {};

  bool strikes_writes() const {
    return (lost_write_ppm | torn_write_ppm | misdirected_write_ppm) != 0;
  }
  bool strikes_reads() const {
    return (bit_rot_ppm | latent_error_ppm) != 0 || strikes_writes() || damage_stays;
  }
  bool any() const {
    return io_error.any() || sync_error.any() || no_space.any() || capacity_bytes != 0 ||
           cost_permille != 1000 || stall_permille != 0 || lying_sync || strikes_reads() || fails;
  }
};

}  // namespace simnet
