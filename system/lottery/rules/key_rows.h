// Finds the row of an idempotency key by a table in memory instead of an index in the database.
// Keys are random, so every command would read, journal and write a page of its own of that index
// as soon as it is larger than SQLite's cache; rows in the order of arrival share pages.
//
// The table takes 9 to 19 bytes per key. It has many parts that grow one by one, so that no command
// waits until all of it has grown. Limits: 2^32 - 2 rows.
//
// A ledger that opens its books or receives a snapshot builds the table from the hashes in
// `key_hashes`, and from the latest rows. Keys of rows that have moved to the archive are in
// `archive_keys` instead.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

namespace lottery {

class KeyRows {
 public:
  static std::uint64_t hash(std::string_view key);

  // The row that was added under the key with this hash. The table keeps only a part of the hash,
  // so `is(row)` has to tell whether a row belongs to the key. It is called once, unless hashes
  // collide.
  template <class Is>
  std::optional<std::int64_t> find(std::uint64_t hash, const Is& is) const {
    const Part& part = parts_[hash >> kPartShift];
    if (part.used != 0) {
      for (std::size_t at = part.place(hash); part.slots[at].row != 0; at = part.after(at)) {
        const std::int64_t row = std::int64_t{part.slots[at].row} - 1;
        if (part.slots[at].print == print(hash) && is(row)) {
          return row;
        }
      }
    }
    return std::nullopt;
  }

  // REQUIRES: rows ascend.
  void add(std::uint64_t hash, std::int64_t row);
  // The same for consecutive rows, faster.
  void add(std::span<const std::uint64_t> hashes, std::int64_t first_row);
  void remove(std::uint64_t hash, std::int64_t row);
  // Makes room for so many rows in all, of which there are none yet.
  void reserve(std::int64_t rows);

 private:
  static constexpr int kPartShift = 56;

  struct Slot {
    std::uint32_t print = 0;
    std::uint32_t row = 0;  // plus one; 0: free
  };
  // Open addressing with linear probing; the number of slots is a power of two.
  struct Part {
    std::size_t place(std::uint64_t hash) const { return print(hash) & (slots.size() - 1); }
    std::size_t after(std::size_t at) const { return (at + 1) & (slots.size() - 1); }
    void put(Slot slot);
    void grow();
    bool is_full(std::size_t rows) const { return rows * 8 > slots.size() * 7; }

    std::vector<Slot> slots;
    std::size_t used = 0;
  };

  static std::uint32_t print(std::uint64_t hash) { return static_cast<std::uint32_t>(hash); }

  std::array<Part, 256> parts_;
};

}  // namespace lottery
