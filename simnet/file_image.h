// Two versions of the content of one simulated file: what is on the medium, and what the process
// sees. They differ in the unsynced sectors and in size.
//
// A power loss decides:
//   - once per file, whether the truncations since the last sync happened. If not, the medium keeps
//     its old size, and everything that was written beyond the truncation point is lost;
//   - once per file, how far an extension got, to the byte;
//   - for each unsynced sector on its own, whether it is kept, dropped, or torn into a new prefix
//     and an old suffix. With SectorWrites::atomic none is torn.
// One file in four keeps all its sectors, and one in four loses all of them. With independent
// sectors alone, these cases would be far too rare: a write-back often has finished or has not
// begun.
//
// Limits: a sector holds its old or its newest content, never one in between; what was written
// beyond a truncation point before that truncation is lost with it; several truncations between two
// syncs happen all or not at all.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string_view>
#include <vector>

namespace simnet {

// Returns a uniform random number that depends on its key (purpose, a, b) only, so no draw changes
// another one.
using Draw =
    std::function<std::uint64_t(std::string_view purpose, std::uint64_t a, std::uint64_t b)>;

// What became of the unsynced sectors, summed over power losses.
struct SectorFates {
  std::uint64_t kept = 0;
  std::uint64_t dropped = 0;
  std::uint64_t torn = 0;
};

// What a power loss can do to a sector that is being written.
enum class SectorWrites : std::uint8_t {
  // The worst case, which SQLite is built for.
  may_tear,
  // It is old or new. NVMe guarantees that (Atomic Write Unit Power Fail is at least one block),
  // and PostgreSQL's pg_control and etcd's log depend on it.
  atomic,
};

class FileImage {
 public:
  static constexpr std::uint32_t kDefaultSectorBytes = 512;

  // REQUIRES: sector_bytes is a power of two.
  explicit FileImage(std::uint32_t sector_bytes = kDefaultSectorBytes);

  std::span<const std::byte> live() const { return live_; }
  std::span<const std::byte> durable() const { return durable_; }
  std::size_t size() const { return live_.size(); }
  std::size_t sector_bytes() const { return std::size_t{1} << sector_shift_; }
  // Distinct sectors written since the last sync and still within the file.
  std::size_t unsynced_sectors() const { return dirty_.size(); }
  std::span<const std::uint32_t> dirty() const { return dirty_; }
  bool is_dirty(std::uint32_t sector) const {
    return sector / 64 < dirty_bits_.size() && (dirty_bits_[sector / 64] >> (sector % 64) & 1) != 0;
  }

  // Whether every byte that the process sees is on the medium, also after abandon().
  bool has_durable_content() const;
  bool has_pending_truncation() const { return truncated_; }

  // Returns how many bytes were there to read.
  std::size_t read(std::size_t offset, std::span<std::byte> into) const;
  // Fills a gap before `offset` with zeros.
  void write(std::size_t offset, std::span<const std::byte> from);
  // Shrinks, or extends with zeros.
  void truncate(std::size_t size);

  // Makes the live view durable. `with_hash`: returns a hash of the size and of the
  // sectors that were unsynced; else 0.
  std::uint64_t sync(bool with_hash);

  // A sync that failed and dropped what it should have written: the sectors count as synced,
  // although they are not on the medium. With `revert`, the process sees the durable content again.
  // A pending change of size stays pending.
  void abandon(bool revert);

  // `draw` decides what survives. The result becomes both the durable and the live content. `key`
  // names the file. Returns the sectors that were written, whole or torn.
  std::vector<std::uint32_t> power_loss(const Draw& draw, std::uint64_t key, SectorFates& fates,
                                        SectorWrites writes = SectorWrites::may_tear);

 private:
  struct Outcome;

  void mark_dirty(std::size_t first, std::size_t last);
  void clear_dirty();
  void forget_dirty_sectors();
  Outcome resolve_size(const Draw& draw, std::uint64_t key);
  // Returns false if the sector keeps its old content.
  bool resolve_sector(const Draw& draw, std::uint64_t key, std::uint32_t sector,
                      const Outcome& outcome, SectorFates& fates);

  std::uint32_t sector_shift_;
  std::vector<std::byte> live_;
  std::vector<std::byte> durable_;
  std::vector<std::uint64_t> dirty_bits_;  // one per sector
  std::vector<std::uint32_t> dirty_;       // the set bits, in the order they were set
  bool truncated_ = false;                 // truncated below the durable size since the last sync
  bool abandoned_ = false;                 // sectors that count as synced may differ
  std::size_t truncated_to_ = 0;           // the lowest size since then
};

}  // namespace simnet
