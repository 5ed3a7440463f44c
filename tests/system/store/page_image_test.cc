// page_image: equal histories, equal pages; and what makes them differ.
#include "system/store/page_image.h"

#include <gtest/gtest.h>

#include <set>

#include "system/store/content_hash.h"
#include "tests/system/store/machine.h"

namespace store_tests {
namespace {

using store::Database;
using store::page_image;

TEST(PageImage, FollowsFromTheHistoryAndNotFromRestartsOrSnapshots) {
  Machine machine;
  Database one(machine.file("one.db"));
  fill(one);
  {
    Database another(machine.file("another.db"));
    fill(another);
  }
  Database another(machine.file("another.db"));
  EXPECT_EQ(page_image(one), page_image(another));
  Database copy(machine.file("copy.db"));
  replace(copy, bytes_of(one));
  EXPECT_EQ(page_image(one), page_image(copy));
  one.run("INSERT INTO ticket(owner, body) VALUES ('eve', 'x')");
  EXPECT_NE(page_image(one), page_image(copy));
  copy.run("INSERT INTO ticket(owner, body) VALUES ('eve', 'x')");
  EXPECT_EQ(page_image(one), page_image(copy));
}

TEST(WrittenPages, AreEqualForEqualTransactionsOnly) {
  Machine machine;
  Database one(machine.file("one.db"));
  Database another(machine.file("another.db"));
  fill(one);
  fill(another);
  EXPECT_EQ(store::take_written_pages(one), store::take_written_pages(another));
  EXPECT_EQ(store::take_written_pages(one), 0u) << "nothing since the last call";
  one.run("UPDATE ticket SET owner = 'eve' WHERE id = 1");
  another.run("UPDATE ticket SET owner = 'eve' WHERE id = 1");
  const auto written = store::take_written_pages(one);
  EXPECT_NE(written, 0u);
  EXPECT_EQ(written, store::take_written_pages(another));
  one.run("UPDATE ticket SET owner = 'bob' WHERE id = 1");
  another.run("UPDATE ticket SET owner = 'ann' WHERE id = 1");
  EXPECT_NE(store::take_written_pages(one), store::take_written_pages(another));
}

TEST(WrittenPages, DoNotShowHowOftenTheProcessStarted) {
  Machine machine;
  Database one(machine.file("one.db"));
  fill(one);
  for (int start = 0; start < 3; ++start) {
    Database another(machine.file("another.db"));
    if (start == 0) {
      fill(another);
    }
  }
  Database another(machine.file("another.db"));
  store::take_written_pages(one);
  store::take_written_pages(another);
  for (Database* database : {&one, &another}) {
    database->execute("CREATE TABLE t(x); INSERT INTO t VALUES (1)");  // changes page 1
  }
  EXPECT_EQ(store::take_written_pages(one), store::take_written_pages(another));
}

TEST(WrittenPages, AreUnknownWithoutAFile) {
  Database database(env::DatabaseFile{":memory:", ""});
  EXPECT_EQ(store::take_written_pages(database), std::nullopt);
}

TEST(PageImage, TellsWhereContentLies) {
  Machine machine;
  Database one(machine.file("one.db"));
  Database another(machine.file("another.db"));
  for (Database* database : {&one, &another}) {
    database->execute("CREATE TABLE t(k TEXT PRIMARY KEY, v TEXT) WITHOUT ROWID");
  }
  const std::string text(400, 'x');
  for (int i = 0; i < 100; ++i) {
    one.run("INSERT INTO t VALUES (?1, ?2)", 100 + i, text);
    another.run("INSERT INTO t VALUES (?1, ?2)", 199 - i, text);
  }
  EXPECT_EQ(store::content_hash(one), store::content_hash(another));
  EXPECT_NE(page_image(one), page_image(another));
}

TEST(PageImage, SeesEachPage) {
  Machine machine;
  Database database(machine.file());
  fill(database, 2000);
  std::set<std::string> images{page_image(database)};
  for (int i = 1; i <= 2000; i += 100) {
    database.run("UPDATE ticket SET owner = 'eve' WHERE id = ?1", i);
    images.insert(page_image(database));
  }
  EXPECT_GT(images.size(), 13u) << "a third of the rows is gone";
}

TEST(PageImage, KeepsTheRows) {
  Machine machine;
  Database database(machine.file());
  fill(database);
  const std::uint64_t before = store::content_hash(database);
  const std::string image = page_image(database);
  database.run("DELETE FROM ticket");
  EXPECT_EQ(store::content_hash_of_image(image), before);
  EXPECT_NE(store::content_hash(database), before);
}

TEST(PageImage, IsEmptyWhenAPageCannotBeRead) {
  Machine machine;
  {
    Database database(machine.file());
    fill(database);
  }
  std::string bytes = raw_bytes(machine.file());
  bytes[5 * store::kPageBytes + 40] ^= 4;
  set_raw_bytes(machine.file(), bytes);
  Database database(machine.file());
  EXPECT_EQ(page_image(database), "");
}

}  // namespace
}  // namespace store_tests
