// The idempotency keys of a ledger: finds the row of a key, and stores hashes of the keys, so that
// a start reads them instead of the rows.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "system/lottery/rules/key_rows.h"
#include "system/store/database.h"

namespace lottery {

class KeyHashes {
 public:
  // Reads the stored hashes of the rows after `forgotten`. Ownership: the database outlives this.
  explicit KeyHashes(store::Database& database, std::int64_t forgotten = 0);

  // The number of the latest row.
  std::int64_t last() const { return last_; }
  // Adds the row that follows last(). Its hash is stored by a later call of store().
  void add(std::uint64_t hash, std::int64_t row);
  void store();
  std::int64_t last_stored() const { return last_ - std::ssize(new_); }
  void forget(std::uint64_t hash, std::int64_t row) { rows_.remove(hash, row); }
  // Deletes stored hashes of the rows up to `last`, which are forgotten. The latest ones stay: they
  // tell the next start where to go on.
  void drop_stored(std::int64_t last);

  template <class Is>
  std::optional<std::int64_t> find(std::uint64_t hash, const Is& is) const {
    return rows_.find(hash, is);
  }

 private:
  void join();

  store::Database& database_;
  KeyRows rows_;
  std::int64_t last_ = 0;
  std::int64_t joined_ = 0;         // the last one of the latest long row of key_hashes
  std::vector<std::uint64_t> new_;  // of the latest rows, which are not in key_hashes yet
};

}  // namespace lottery
