#include "system/lottery/rules/schema.h"

#include <gtest/gtest.h>

#include <string>

#include "tests/system/lottery/rules/ledger_driver.h"
#include "tests/support/folder.h"

namespace lottery_test {
namespace {

TEST(Schema, OpensWhatItCreated) {
  store::Database database({":memory:", ""});
  lottery::create_schema(database);
  lottery::create_schema(database);
  EXPECT_EQ(lottery::read_meta(database, "applied_index"), 0);
}

std::string counted(LedgerDriver& ledger) {
  std::string text;
  for (const StateCount& row : ledger.state.purchase_counts()) {
    text += row.state + " " + std::to_string(row.purchases) + "; ";
  }
  return text;
}

// Three purchases in three states.
void trade(LedgerDriver& ledger) {
  ledger.open();
  ledger.held("one");
  const std::string two = ledger.held("two");
  ledger.pay(two, "pay");
  ledger.charge(two, 1, "captured");
  ledger.cancel(ledger.held("three"), "cancel");
}

TEST(Schema, KeepsHowManyPurchasesThereAre) {
  const support::Folder folder;
  for (int start = 0; start < 2; ++start) {
    LedgerDriver ledger(folder.file("books.db"));
    if (start == 0) {
      trade(ledger);
      ledger.state.commit();
    }
    EXPECT_EQ(counted(ledger), "CONFIRMED 1; EXPIRED 1; HELD 1; ");
  }
}

// For each step of the schema, the statements that undo it.
const std::map<std::int64_t, const char*> kBackTo{
    {10, "DROP TABLE provider; DROP TABLE payments; DROP TABLE disputes; DROP TABLE strays"},
    {9,
     "DROP TABLE archive_blocks; DROP TABLE archive_files; DROP TABLE archive_marks;"
     "DROP TABLE archive_shelves; DROP TABLE archive_keys; DROP TABLE archive_tickets;"
     "DROP INDEX draws_stepping"},
    {8, "ALTER TABLE meta DROP COLUMN purchases; DROP TABLE key_hashes; DROP INDEX jobs_used_up"}};

void go_back(store::Database& books, std::int64_t version) {
  for (std::int64_t step = store::version_of(books) - 1; step >= version; --step) {
    books.execute(kBackTo.at(step));
  }
  books.execute(("PRAGMA user_version = " + std::to_string(version)).c_str());
}

void opens_version(int version) {
  const support::Folder folder;
  std::int64_t applied = 0;
  {
    LedgerDriver ledger(folder.file("books.db"));
    trade(ledger);
    ledger.state.commit();
    applied = ledger.state.applied_index();
  }
  {
    store::Database books({folder.file("books.db"), ""});
    go_back(books, version);
  }
  LedgerDriver ledger(folder.file("books.db"));
  EXPECT_EQ(ledger.state.applied_index(), applied);
  EXPECT_EQ(counted(ledger), "CONFIRMED 1; EXPIRED 1; HELD 1; ");
  ledger.held("four");
  EXPECT_EQ(counted(ledger), "CONFIRMED 1; EXPIRED 1; HELD 2; ");
}

TEST(Schema, Version8IsBroughtToThePresentOne) { opens_version(8); }
TEST(Schema, Version9IsBroughtToThePresentOne) { opens_version(9); }

std::string tables_of(store::Database& books) {
  std::string text;
  store::Query row = books.query(
      "SELECT s.name, coalesce(c.name, '') FROM sqlite_schema s"
      " LEFT JOIN pragma_table_info(s.name) c ORDER BY s.name, c.cid");
  while (row.step()) {
    text += row.text(0) + "." + row.text(1) + "\n";
  }
  return text;
}

TEST(Schema, MigratedBooksEqualNewOnes) {
  LedgerDriver ledger;
  trade(ledger);
  ledger.state.commit();
  const std::string rows = ledger.dump();
  const std::string tables = tables_of(ledger.database);
  const store::Schema& schema = lottery::books_schema();
  const std::string counts = lottery::read_purchase_counts(ledger.database);
  ASSERT_NE(counts, "");
  std::string above = tables;
  for (std::int64_t version = schema.latest() - 1; version >= schema.oldest; --version) {
    go_back(ledger.database, version);
    EXPECT_NE(std::exchange(above, tables_of(ledger.database)), tables_of(ledger.database));
    store::migrate(ledger.database, schema);
    EXPECT_EQ(tables_of(ledger.database), tables) << version;
    EXPECT_EQ(ledger.dump(), rows) << version;
    EXPECT_EQ(lottery::read_purchase_counts(ledger.database), counts) << version;
  }
}

TEST(Schema, AFileOfAnotherVersionIsRefused) {
  for (const char* version : {"7", "12"}) {
    store::Database database({":memory:", ""});
    database.execute(("PRAGMA user_version = " + std::string(version)).c_str());
    try {
      lottery::create_schema(database);
      FAIL() << "version " << version << " was accepted";
    } catch (const store::Error& error) {
      EXPECT_EQ(error.what(), "books.db has version " + std::string(version) +
                                  ", and this program knows 8 to 11");
    }
  }
}

}  // namespace
}  // namespace lottery_test
