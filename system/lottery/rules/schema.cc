#include "system/lottery/rules/schema.h"

#include <string>

#include "system/store/archive.h"

namespace lottery {
namespace {

// `purchases`: how many there are in each state (PurchaseTable::counts).
constexpr const char* kMeta = R"sql(
CREATE TABLE meta(
  id INTEGER PRIMARY KEY,
  applied_index INTEGER NOT NULL,
  last_now_us INTEGER NOT NULL,
  settled_sequence INTEGER NOT NULL,
  purchases TEXT NOT NULL);
)sql";

// The hashes of the keys of some consecutive rows of idempotency, of which `last` is the last: 8
// bytes each, the lowest first. A start reads them instead of the rows.
constexpr const char* kKeyHashes = R"sql(
CREATE TABLE key_hashes(
  last INTEGER PRIMARY KEY,
  hashes TEXT NOT NULL);
)sql";

// Leases look for these first (jobs.cc); 5 is kMaxJobAttempts.
constexpr const char* kUsedUpJobs =
    "CREATE INDEX jobs_used_up ON jobs(due_us, entry, position) "
    "WHERE state = 'OPEN' AND attempt >= 5;";

// Most tables are b-trees of their primary key. Tables with long texts, such as the replies in
// idempotency, are b-trees of a row number, because long texts would spill out of the small cells
// of a keyed b-tree (231 bytes on 1 KiB pages). The row number of idempotency is the order of
// arrival, as the newest row is never deleted. (user, key) has no index there (key_rows.h gives the
// reason), so the schema does not keep it unique.
//
// No CHECK enforces the limits of accounts; only Books does. The partial indexes hold only live
// purchases, so the history does not slow anything down: ExpireHolds and LeaseBankCalls cost as
// much as they find, and closing a draw as much as there are live purchases. Every further index
// would slow down each hold. Their predicates are ORs of comparisons: for IN with more than two
// values SQLite fills a temporary table at every INSERT.
constexpr const char* kTables = R"sql(
CREATE TABLE accounts(
  id TEXT PRIMARY KEY,
  ledger TEXT NOT NULL,
  debits_pending INTEGER NOT NULL,
  debits_posted INTEGER NOT NULL,
  credits_pending INTEGER NOT NULL,
  credits_posted INTEGER NOT NULL) WITHOUT ROWID;

CREATE TABLE transfers(
  id TEXT PRIMARY KEY,
  debit TEXT NOT NULL,
  credit TEXT NOT NULL,
  amount INTEGER NOT NULL,
  state TEXT NOT NULL) WITHOUT ROWID;

CREATE TABLE draws(
  id TEXT PRIMARY KEY,
  sku TEXT NOT NULL,
  state TEXT NOT NULL,
  capacity INTEGER NOT NULL,
  price INTEGER NOT NULL,
  closes_at_us INTEGER NOT NULL,
  hold_ttl_us INTEGER NOT NULL,
  next_ticket INTEGER NOT NULL,
  version INTEGER NOT NULL,
  commitment TEXT NOT NULL,
  game TEXT NOT NULL,
  numbers_at_us INTEGER NOT NULL) WITHOUT ROWID;
CREATE INDEX draws_commitments ON draws(commitment) WHERE commitment <> '';
CREATE INDEX draws_open ON draws(closes_at_us) WHERE state = 'OPEN';

CREATE TABLE games(
  draw TEXT PRIMARY KEY,
  game TEXT NOT NULL,
  beacon TEXT NOT NULL,
  series TEXT NOT NULL);

CREATE TABLE purchases(
  id TEXT PRIMARY KEY,
  entry INTEGER NOT NULL,
  position INTEGER NOT NULL,
  user TEXT NOT NULL,
  draw TEXT NOT NULL,
  sku TEXT NOT NULL,
  count INTEGER NOT NULL,
  price INTEGER NOT NULL,
  state TEXT NOT NULL,
  attempt INTEGER NOT NULL,
  hold_deadline_us INTEGER NOT NULL,
  charging_since_us INTEGER NOT NULL,
  bank_key TEXT NOT NULL,
  card TEXT NOT NULL,
  pay_key TEXT NOT NULL,
  refund_key TEXT NOT NULL,
  call_due_us INTEGER NOT NULL,
  sends INTEGER NOT NULL,
  first_ticket INTEGER NOT NULL,
  draw_version INTEGER NOT NULL,
  not_after_us INTEGER NOT NULL) WITHOUT ROWID;
CREATE INDEX purchases_held ON purchases(hold_deadline_us, entry, position)
  WHERE state = 'HELD';
CREATE INDEX purchases_calling ON purchases(call_due_us, entry, position)
  WHERE state = 'CHARGING' OR state = 'ABANDONING' OR state = 'REFUNDING';

CREATE TABLE tickets(
  draw TEXT NOT NULL,
  number INTEGER NOT NULL,
  purchase TEXT NOT NULL,
  owner TEXT NOT NULL,
  PRIMARY KEY(draw, number)) WITHOUT ROWID;

CREATE TABLE idempotency(
  number INTEGER PRIMARY KEY,
  user TEXT NOT NULL,
  key TEXT NOT NULL,
  request_hash TEXT NOT NULL,
  status INTEGER NOT NULL,
  body TEXT NOT NULL,
  purchase TEXT NOT NULL,
  attempt INTEGER NOT NULL);

CREATE TABLE sessions(
  id TEXT PRIMARY KEY,
  user TEXT NOT NULL,
  version INTEGER NOT NULL,
  data TEXT NOT NULL);

CREATE TABLE locks(
  resource TEXT PRIMARY KEY,
  owner TEXT NOT NULL,
  token INTEGER NOT NULL,
  ttl_us INTEGER NOT NULL,
  expires_at_us INTEGER NOT NULL) WITHOUT ROWID;

CREATE TABLE plans(
  resource TEXT PRIMARY KEY,
  generation INTEGER NOT NULL,
  token INTEGER NOT NULL,
  value TEXT NOT NULL);

CREATE TABLE outbox(
  sequence INTEGER PRIMARY KEY,
  topic TEXT NOT NULL,
  kind TEXT NOT NULL,
  payload TEXT NOT NULL,
  place INTEGER NOT NULL,
  before INTEGER NOT NULL);

CREATE TABLE outbox_topics(
  topic TEXT PRIMARY KEY,
  place INTEGER NOT NULL,
  sequence INTEGER NOT NULL) WITHOUT ROWID;

CREATE TABLE outbox_consumers(
  consumer TEXT PRIMARY KEY,
  sequence INTEGER NOT NULL) WITHOUT ROWID;

CREATE TABLE jobs(
  id TEXT PRIMARY KEY,
  entry INTEGER NOT NULL,
  position INTEGER NOT NULL,
  kind TEXT NOT NULL,
  lane TEXT NOT NULL,
  payload TEXT NOT NULL,
  state TEXT NOT NULL,
  attempt INTEGER NOT NULL,
  token INTEGER NOT NULL,
  due_us INTEGER NOT NULL,
  reason TEXT NOT NULL) WITHOUT ROWID;
CREATE INDEX jobs_lanes ON jobs(lane, entry, position) WHERE state = 'OPEN';
CREATE INDEX jobs_due ON jobs(due_us, entry, position) WHERE state = 'OPEN';
CREATE INDEX jobs_parked ON jobs(id) WHERE state = 'POISONED';

CREATE TABLE receipts(
  purchase TEXT PRIMARY KEY,
  text TEXT NOT NULL);

CREATE TABLE draw_results(
  draw TEXT PRIMARY KEY,
  count INTEGER NOT NULL,
  sum INTEGER NOT NULL,
  root TEXT NOT NULL,
  seed TEXT NOT NULL,
  beacon TEXT NOT NULL,
  numbers TEXT NOT NULL,
  log_offset INTEGER NOT NULL,
  checked INTEGER NOT NULL,
  wins INTEGER NOT NULL,
  credited INTEGER NOT NULL,
  notice TEXT NOT NULL);

CREATE TABLE prizes(
  draw TEXT NOT NULL,
  tier INTEGER NOT NULL,
  winners INTEGER NOT NULL,
  amount INTEGER NOT NULL,
  PRIMARY KEY(draw, tier)) WITHOUT ROWID;

CREATE TABLE wins(
  draw TEXT NOT NULL,
  number INTEGER NOT NULL,
  ticket INTEGER NOT NULL,
  tier INTEGER NOT NULL,
  PRIMARY KEY(draw, number)) WITHOUT ROWID;

CREATE TABLE payouts(
  id TEXT PRIMARY KEY,
  entry INTEGER NOT NULL,
  position INTEGER NOT NULL,
  user TEXT NOT NULL,
  amount INTEGER NOT NULL,
  account TEXT NOT NULL,
  state TEXT NOT NULL,
  pay_key TEXT NOT NULL,
  call_due_us INTEGER NOT NULL,
  sends INTEGER NOT NULL,
  not_after_us INTEGER NOT NULL) WITHOUT ROWID;
CREATE INDEX payouts_calling ON payouts(call_due_us, entry, position) WHERE state = 'PAYING';

INSERT INTO meta VALUES (1, 0, 0, 0, '');
)sql";

// What version 10 has more than version 9, beside the tables of store::Archive.
//
// archive_marks: at `at_us` the shelf had the places up to `last` (retirement.h).
// archive_shelves: the places up to `last` have been looked at, and most of them have moved.
// archive_keys: the rows of idempotency that key_hashes.h has forgotten, by the hash of the key.
// archive_tickets: the block of this place has tickets of the draw from `first` to `last`.
constexpr const char* kArchiveTables = R"sql(
CREATE TABLE archive_marks(
  shelf TEXT NOT NULL,
  last INTEGER NOT NULL,
  at_us INTEGER NOT NULL,
  PRIMARY KEY(shelf, last)) WITHOUT ROWID;
CREATE TABLE archive_shelves(
  shelf TEXT PRIMARY KEY,
  last INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE archive_keys(
  hash INTEGER NOT NULL,
  number INTEGER NOT NULL,
  PRIMARY KEY(hash, number)) WITHOUT ROWID;
CREATE TABLE archive_tickets(
  draw TEXT NOT NULL,
  last INTEGER NOT NULL,
  first INTEGER NOT NULL,
  place INTEGER NOT NULL,
  PRIMARY KEY(draw, last)) WITHOUT ROWID;
CREATE INDEX draws_stepping ON draws(closes_at_us, id)
  WHERE state = 'CLOSED' OR state = 'SEALED' OR state = 'DRAWN';
)sql";

// What version 11 has more than version 10 (docs/lottery/ledger-payments.md). `provider` has one
// row once a provider is used. A payment that is over has due_us 0.
constexpr const char* kPaymentTables = R"sql(
CREATE TABLE provider(
  since_us INTEGER NOT NULL,
  confirm_within_us INTEGER NOT NULL,
  keys_kept_us INTEGER NOT NULL,
  cursor TEXT NOT NULL);
CREATE TABLE payments(
  key TEXT PRIMARY KEY,
  since_us INTEGER NOT NULL,
  reference TEXT NOT NULL,
  state TEXT NOT NULL,
  object TEXT NOT NULL,
  intent TEXT NOT NULL,
  url TEXT NOT NULL,
  until_us INTEGER NOT NULL,
  due_us INTEGER NOT NULL,
  sends INTEGER NOT NULL) WITHOUT ROWID;
CREATE INDEX payments_open ON payments(due_us, key) WHERE due_us > 0;
CREATE TABLE disputes(
  id TEXT PRIMARY KEY,
  purchase TEXT NOT NULL,
  user TEXT NOT NULL,
  amount INTEGER NOT NULL,
  state TEXT NOT NULL,
  decision TEXT NOT NULL) WITHOUT ROWID;
CREATE INDEX disputes_undecided ON disputes(user) WHERE decision = '';
CREATE TABLE strays(
  movement TEXT PRIMARY KEY,
  kind TEXT NOT NULL,
  payment TEXT NOT NULL,
  object TEXT NOT NULL,
  amount INTEGER NOT NULL,
  at_us INTEGER NOT NULL) WITHOUT ROWID;
)sql";

// Version 8 had neither numbers of purchases nor hashes of keys, and one index less. The numbers
// get the very text that an entry writes, because an audit compares the books of ledgers.
store::Step to_version_9() {
  return std::string("ALTER TABLE meta RENAME TO meta_8;") + kMeta + kKeyHashes + kUsedUpJobs +
         "INSERT INTO meta SELECT id, applied_index, last_now_us, settled_sequence,"
         " (SELECT coalesce(group_concat(state || ' ' || purchases || ' ', ''), '') FROM"
         "  (SELECT state, count(*) AS purchases FROM purchases GROUP BY state)) FROM meta_8;"
         "DROP TABLE meta_8";
}

store::Step to_version_10() { return std::string(store::Archive::kTables) + kArchiveTables; }

store::Step to_version_11() { return kPaymentTables; }

}  // namespace

const store::Schema& books_schema() {
  static const store::Schema schema{
      "books.db", 8, {to_version_9(), to_version_10(), to_version_11()}};
  return schema;
}

// New books begin at the latest version, which costs less than all steps.
void create_schema(store::Database& database) {
  if (store::version_of(database) != 0) {
    store::migrate(database, books_schema());
    return;
  }
  static const std::string new_books = store::Database::prepare_content(
      std::string(kMeta) + kKeyHashes + kTables + kUsedUpJobs + store::Archive::kTables +
      kArchiveTables + kPaymentTables +
      "PRAGMA user_version = " + std::to_string(books_schema().latest()));
  database.begin_with(new_books);
}

std::int64_t read_meta(store::Database& database, std::string_view name) {
  store::Query query = database.query("SELECT " + std::string(name) + " FROM meta");
  if (!query.step()) {
    throw store::Error(SQLITE_CORRUPT, "the row of meta is missing");
  }
  return query.integer(0);
}

std::string read_purchase_counts(store::Database& database) {
  store::Query query = database.query("SELECT purchases FROM meta");
  return query.step() ? query.text(0) : std::string();
}

void record_progress(store::Database& database, std::int64_t index, std::int64_t now_us,
                     std::string_view purchases) {
  database.run("UPDATE meta SET applied_index = ?1, last_now_us = ?2, purchases = ?3 WHERE id = 1",
               index, now_us, purchases);
}

void record_settled(store::Database& database, std::int64_t sequence) {
  database.run("UPDATE meta SET settled_sequence = max(settled_sequence, ?1) WHERE id = 1",
               sequence);
}

}  // namespace lottery
