// One row per (user, key): the request it stood for and the reply it got. Rows are replicated state
// like any other: written in the transaction of their effect, and they never expire.
// A failed key stays failed. Rows are stored in the order of arrival, and a table in memory finds
// them (key_hashes.h). Old rows move to the archive, where their number is their place; the table
// archive_keys finds those, so they take no memory.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/rules/key_hashes.h"
#include "system/lottery/rules/shelf.h"

namespace lottery {

// What a keyed command did. `purchase` is empty when the reply names none.
struct Outcome {
  Reply reply;
  std::string purchase;
  std::int64_t attempt = 0;
};

struct IdempotencyRow {
  std::string request_hash;
  Outcome outcome;
};

struct RequestKey {
  std::string user;
  std::string key;
  auto operator<=>(const RequestKey&) const = default;
};

class Idempotency final : public Shelf {
 public:
  // Reads the hashes of recent keys. Later, a row whose transaction was rolled back is not found.
  Idempotency(store::Database& database, store::Archive& archive);

  // The last row stays, because the next one is numbered after it.
  std::int64_t newest(std::int64_t) override { return rows_.last_stored() - 1; }

  std::optional<IdempotencyRow> find(std::string_view user, std::string_view key);
  void store(std::string_view user, std::string_view key, std::string_view request_hash,
             const Outcome& outcome);
  // Gives a row stored with 202 its terminal reply.
  void complete(std::string_view user, std::string_view key, const Reply& reply);
  // The requests that complete() has decided since begin().
  void begin() { decided_.clear(); }
  const std::vector<RequestKey>& decided() const { return decided_; }

 private:
  std::optional<IdempotencyRow> read(std::int64_t number, std::string_view full_key);
  // Calls `is` with the number of each row that may have this key, until it returns true.
  template <class Is>
  bool find_row(std::string_view full_key, const Is& is);
  std::int64_t take(std::int64_t last, store::PackedRows& rows) override;

  KeyHashes rows_;
  std::vector<RequestKey> decided_;
};

// XXH3-128 in hex of what a command with a key means: commands that differ only in `key` and
// `seen_available` are the same request. Every release gives a request the same hash.
std::string request_hash(const Command& command);

}  // namespace lottery
