#include "system/lottery/rules/idempotency.h"

#include <xxhash.h>

#include <algorithm>
#include <string>

#include "system/lottery/protocol/routes.h"
#include "system/lottery/protocol/sha256.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"
#include "system/probe/threshold.h"

namespace lottery {
namespace {

const probe::Threshold<std::int64_t> kKeysPerBlock{"archive.keys_per_block", 96, {1, 8}};

// Two users may use the same key, so the user is part of the full key. The length in front makes
// sure that no two pairs have the same full key.
std::string full_key(std::string_view user, std::string_view key) {
  std::string full = std::to_string(user.size()) + ' ';
  full += user;
  full += key;
  return full;
}

// Null when the row has another key.
template <class Row>
std::optional<IdempotencyRow> row_of_key(const Row& row, std::string_view full) {
  if (full_key(row.text(1), row.text(2)) != full) {
    return std::nullopt;
  }
  return IdempotencyRow{
      row.text(3), {{static_cast<int>(row.integer(4)), row.text(5)}, row.text(6), row.integer(7)}};
}

// What a request means, in the form of the hashes that the books keep for ever: its members, with
// an empty text for the key and a 0 for what decides nothing. Later members count by name, and only
// if they differ from their defaults.
template <UserCommand Kind>
void write_meaning(rpc::Writer& writer, const Kind& request) {
  boost::mp11::mp_for_each<rpc::detail::FirstMembers<Kind>>([&](auto member) {
    constexpr std::string_view kName = decltype(member)::name;
    if constexpr (kName == "key" || kName == "seen_available") {
      rpc::pack_into(writer, Kind{}.*member.pointer);
    } else {
      rpc::pack_into(writer, request.*member.pointer);
    }
  });
  rpc::detail::for_each_later(request, [&](auto member) {
    writer.text(member.name);
    rpc::pack_into(writer, request.*member.pointer);
  });
}

// SQLite stores these 47 bits in six bytes.
std::int64_t short_hash(std::uint64_t hash) { return static_cast<std::int64_t>(hash >> 17); }

}  // namespace

Idempotency::Idempotency(store::Database& database, store::Archive& archive)
    : Shelf(database, archive, "replies"), rows_(database, moved()) {
  store::Query rest = database_.query(
      "SELECT number, user, key FROM idempotency WHERE number > ?1 ORDER BY number", rows_.last());
  while (rest.step()) {
    rows_.add(KeyRows::hash(full_key(rest.text(1), rest.text(2))), rest.integer(0));
  }
}

std::optional<IdempotencyRow> Idempotency::read(std::int64_t number, std::string_view full) {
  store::Query query = database_.query("SELECT * FROM idempotency WHERE number = ?1", number);
  if (query.step()) {
    return row_of_key(query, full);
  }
  const std::vector<store::ArchivedRow> old = archived(number);
  probe::hit_if<"archive.reply_read">(!old.empty());
  return old.empty() ? std::nullopt : row_of_key(old.front(), full);
}

template <class Is>
bool Idempotency::find_row(std::string_view full, const Is& is) {
  const std::uint64_t hash = KeyRows::hash(full);
  bool found = rows_.find(hash, is).has_value();
  if (!found && moved() != 0) {
    store::Query old =
        database_.query("SELECT number FROM archive_keys WHERE hash = ?1", short_hash(hash));
    while (!found && old.step()) {
      found = is(old.integer(0));
    }
  }
  return found;
}

// A row that waits for its outcome stays in the books. Each key changes a page of its own in
// archive_keys, which is what limits a block.
std::int64_t Idempotency::take(std::int64_t last, store::PackedRows& rows) {
  probe::hit<"archive.replies_moved">();
  last = std::min(last, moved() + kKeysPerBlock);
  for (store::Query row = database_.query(
           "SELECT * FROM idempotency WHERE number > ?1 AND number <= ?2", moved(), last);
       row.step();) {
    const std::int64_t number = row.integer(0);
    const std::uint64_t hash = KeyRows::hash(full_key(row.view(1), row.view(2)));
    database_.run("INSERT INTO archive_keys VALUES (?1, ?2)", short_hash(hash), number);
    rows_.forget(hash, number);
    if (row.integer(4) != 202) {
      rows.add(number, "idempotency", row);
    }
  }
  database_.run("DELETE FROM idempotency WHERE number > ?1 AND number <= ?2 AND status <> 202",
                moved(), last);
  rows_.drop_stored(last);
  return last;
}

std::optional<IdempotencyRow> Idempotency::find(std::string_view user, std::string_view key) {
  const std::string full = full_key(user, key);
  std::optional<IdempotencyRow> row;
  find_row(full, [&](std::int64_t number) {
    row = read(number, full);
    return row.has_value();
  });
  return row;
}

void Idempotency::store(std::string_view user, std::string_view key, std::string_view request_hash,
                        const Outcome& outcome) {
  invariant(!user.empty(), "a key belongs to a user");
  invariant(!key.empty(), "a stored reply has a key");
  invariant(implies(outcome.reply.status == 202, !outcome.purchase.empty()),
            "an open reply names what it waits for");
  database_.run(
      "INSERT INTO idempotency(user, key, request_hash, status, body, purchase, attempt) "
      "VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
      user, key, request_hash, outcome.reply.status, outcome.reply.body, outcome.purchase,
      outcome.attempt);
  rows_.add(KeyRows::hash(full_key(user, key)), database_.last_row());
  rows_.store();
}

void Idempotency::complete(std::string_view user, std::string_view key, const Reply& reply) {
  invariant(reply.status != 202, "a key is completed with a final reply");
  // A row of another key, which only shares the hash, is not changed.
  const bool completed = find_row(full_key(user, key), [&](std::int64_t number) {
    return database_.run(
               "UPDATE idempotency SET status = ?4, body = ?5 "
               "WHERE number = ?1 AND user = ?2 AND key = ?3 AND status = 202",
               number, user, key, reply.status, reply.body) == 1;
  });
  if (!completed) {
    throw store::Error(SQLITE_CONSTRAINT, "key " + std::string(key) + " has its reply already");
  }
  decided_.push_back({std::string(user), std::string(key)});
}

std::string request_hash(const Command& command) {
  rpc::Writer writer;
  std::visit(
      [&]<class Kind>(const Kind& request) {
        if constexpr (UserCommand<Kind>) {
          writer.integer(command.index());
          write_meaning(writer, request);
        }
      },
      command);
  const std::string bytes = writer.take();
  XXH128_canonical_t hash;  // the highest byte first
  XXH128_canonicalFromHash(&hash, XXH3_128bits(bytes.data(), bytes.size()));
  return hex_of_bytes({reinterpret_cast<const char*>(hash.digest), sizeof hash.digest});
}

}  // namespace lottery
