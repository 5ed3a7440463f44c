#include "system/lottery/rules/key_hashes.h"

#include <gtest/gtest.h>

#include <string>

#include "system/lottery/rules/schema.h"

namespace {

using lottery::KeyHashes;
using lottery::KeyRows;

std::uint64_t hash_of(std::int64_t row) { return KeyRows::hash("key " + std::to_string(row)); }

class KeyHashesTest : public ::testing::Test {
 protected:
  KeyHashesTest() { lottery::create_schema(database); }

  std::int64_t number(const char* sql) {
    store::Query query = database.query(sql);
    query.step();
    return query.integer(0);
  }
  // Adds rows up to `last`; `together`: how many between two calls of store().
  void add(KeyHashes& hashes, std::int64_t last, std::int64_t together) {
    while (hashes.last() < last) {
      for (std::int64_t i = 0; i < together && hashes.last() < last; ++i) {
        hashes.add(hash_of(hashes.last() + 1), hashes.last() + 1);
      }
      hashes.store();
    }
  }
  // How many of the first `rows` rows are found, each at its place.
  static std::int64_t found(const KeyHashes& hashes, std::int64_t rows) {
    std::int64_t count = 0;
    for (std::int64_t row = 1; row <= rows; ++row) {
      const auto is_it = [&](std::int64_t at) { return at == row; };
      count += hashes.find(hash_of(row), is_it).has_value() ? 1 : 0;
    }
    return count;
  }

  store::Database database{{":memory:", ""}};
};

TEST_F(KeyHashesTest, AStartFindsAllThatWereStored) {
  for (const std::int64_t together : {1, 1000, 50'000}) {
    database.execute("DELETE FROM key_hashes");
    constexpr std::int64_t kRows = 50'000;
    KeyHashes hashes(database);
    add(hashes, kRows, together);
    EXPECT_EQ(found(hashes, kRows), kRows) << together;
    const KeyHashes again(database);
    EXPECT_GT(again.last(), kRows - 110) << together;
    EXPECT_EQ(found(again, kRows), again.last()) << together;
  }
}

TEST_F(KeyHashesTest, AStartReadsFewLongRows) {
  {
    KeyHashes hashes(database);
    add(hashes, 20'000, 3);
  }
  KeyHashes again(database);
  add(again, 50'000, 3);  // goes on where the others ended
  EXPECT_EQ(number("SELECT count(*) FROM key_hashes WHERE length(CAST(hashes AS BLOB)) > 1000"),
            50'000 / 7040);
  EXPECT_LT(number("SELECT count(*) FROM key_hashes"), 50'000 / 7040 + 64);
}

}  // namespace
