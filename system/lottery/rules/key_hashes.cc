#include "system/lottery/rules/key_hashes.h"

#include <algorithm>
#include <cstring>
#include <string>
#include <string_view>

#include "system/probe/threshold.h"

namespace lottery {
namespace {

// A short row of key_hashes fills a page. Many of them become a long one, whose pages lie side by
// side: a start would have to look for single pages all over the file.
const probe::Threshold<std::int64_t> kShort{"ledger.key_hashes_per_row", 110, {1, 4}};
const probe::Threshold<std::int64_t> kJoined{"ledger.key_hash_rows_joined", 64, {2, 3}};

}  // namespace

KeyHashes::KeyHashes(store::Database& database, std::int64_t forgotten) : database_(database) {
  const std::int64_t newest = database_.integer("SELECT coalesce(max(last), 0) FROM key_hashes");
  rows_.reserve(std::max<std::int64_t>(newest - forgotten, 0));
  std::vector<std::uint64_t> hashes;
  store::Query stored = database_.query("SELECT last, hashes FROM key_hashes ORDER BY last");
  while (stored.step()) {
    const std::string_view bytes = stored.view(1);
    hashes.resize(bytes.size() / sizeof(std::uint64_t));
    std::memcpy(hashes.data(), bytes.data(), hashes.size() * sizeof(std::uint64_t));
    const auto count = static_cast<std::int64_t>(hashes.size());
    last_ = stored.integer(0);
    const std::int64_t kept = std::clamp<std::int64_t>(last_ - forgotten, 0, count);
    rows_.add(std::span(hashes).last(static_cast<std::size_t>(kept)), last_ - kept + 1);
    if (count > kShort) {
      joined_ = last_;
    }
  }
}

void KeyHashes::add(std::uint64_t hash, std::int64_t row) {
  rows_.add(hash, row);
  new_.push_back(hash);
  last_ = row;
}

// Books of version 8 have no hashes, and get all of them at once.
void KeyHashes::store() {
  std::int64_t stored = last_stored();
  auto next = new_.begin();
  for (; new_.end() - next >= kShort; next += kShort) {
    stored += kShort;
    const std::string_view bytes(reinterpret_cast<const char*>(&*next),
                                 kShort * sizeof(std::uint64_t));
    database_.run("INSERT INTO key_hashes VALUES (?1, ?2)", stored, bytes);
    if (stored - joined_ >= kJoined * kShort) {
      join();
    }
  }
  new_.erase(new_.begin(), next);
}

void KeyHashes::drop_stored(std::int64_t last) {
  database_.run("DELETE FROM key_hashes WHERE last <= ?1", std::min(last, joined_ - 1));
}

// The long row is written before the short ones go, because it would get their places.
void KeyHashes::join() {
  std::int64_t last = 0;
  std::string joined;
  {
    store::Query row = database_.query(
        "SELECT last, hashes FROM key_hashes WHERE last > ?1 ORDER BY last LIMIT ?2", joined_,
        kJoined.get());
    while (row.step()) {
      last = row.integer(0);
      joined += row.view(1);
    }
  }
  database_.run("INSERT OR REPLACE INTO key_hashes VALUES (?1, ?2)", last, joined);
  database_.run("DELETE FROM key_hashes WHERE last > ?1 AND last < ?2", joined_, last);
  joined_ = last;
}

}  // namespace lottery
