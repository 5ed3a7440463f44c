// Decides when rows move from the books to their archive, and into the file of which month.
//
// Rows do not say how old they are. So thirty times in the time for which they are kept, a mark
// notes how far each shelf has come. When a mark is older than that time, the rows before it move,
// a block with an entry of the log. Only the entries decide, so replicas with the same history move
// the same rows. No reply depends on where a row is, so other replicas need not.
#pragma once

#include <array>
#include <cstdint>

#include "system/lottery/rules/shelf.h"

namespace lottery {

inline constexpr std::int64_t kKeptInBooks_us = 30 * 86'400'000'000;  // so a mark for each day

class Retirement {
 public:
  using Shelves = std::array<Shelf*, 3>;

  // Ownership: the database and the shelves outlive this. Errors everywhere: store::Error.
  Retirement(store::Database& database, Shelves shelves, std::int64_t kept_us);

  // Call both before the commands of each entry. `before_us`: the time of the entry before it.
  void mark(std::int64_t entry, std::int64_t before_us, std::int64_t now_us);
  void move_some(std::int64_t entry, std::int64_t now_us);

 private:
  void find_oldest_mark();

  store::Database& database_;
  const Shelves shelves_;
  const std::int64_t kept_us_;
  std::int64_t oldest_mark_us_ = 0;
};

}  // namespace lottery
