#include "properties/engine/search/orders/ownership.h"

#include <gtest/gtest.h>

#include "simnet/calls/sql.h"

namespace ownership_test {
namespace {

constexpr std::size_t kAnn = 0;
constexpr std::size_t kBob = 1;

class Owners : public testing::Test {
 protected:
  // Makes a call, and returns whose it seems to be. `member`: whose it is; null for nobody's.
  std::optional<std::size_t> call(std::optional<std::size_t> member, const std::string& sql,
                                  std::uint64_t connection = 0) {
    calls_.push_back({.connection = connection,
                      .protocol = calls::Protocol::postgres,
                      .request = analyse(sql, calls::Dialect::postgres).request});
    const std::optional<std::size_t> owner = ownership_.owner_of(calls_.size() - 1);
    if (member) {
      ownership_.add(calls_.size() - 1, *member);
    }
    calls_.back().answer.emplace();
    return owner;
  }
  std::optional<std::size_t> read(std::optional<std::size_t> member, const std::string& table,
                                  const std::string& id) {
    return call(member, "SELECT 1 FROM " + table + " WHERE id = '" + id + "_0123456789abcdef'");
  }

  std::vector<calls::Call> calls_;
  calls::Footprints footprints_{calls_};
  orders::Ownership ownership_{calls_, footprints_};
};

TEST_F(Owners, ATransactionHasOne) {
  call(kAnn, "BEGIN", 1);
  call(kAnn, "UPDATE stock SET free = 0", 1);
  EXPECT_EQ(call(kBob, "SELECT 1 FROM stock", 2), std::nullopt);
  EXPECT_EQ(call(kAnn, "COMMIT", 1), kAnn);
  EXPECT_EQ(call(kBob, "SELECT 1 FROM stock", 1), std::nullopt);
}

TEST_F(Owners, AnIdBelongsToTheMemberThatHasMadeItUp) {
  EXPECT_EQ(read(kAnn, "orders", "new"), std::nullopt);
  EXPECT_EQ(read(kAnn, "lines", "new"), kAnn);
}

TEST_F(Owners, AnOlderIdBelongsToAMemberOnceAnotherHasDoneWithoutIt) {
  for (const char* const id : {"ann", "bob", "lamp"}) {
    read(std::nullopt, "things", id);
  }
  read(kAnn, "things", "ann");
  read(kAnn, "things", "lamp");
  EXPECT_EQ(read(kAnn, "lines", "ann"), std::nullopt);
  read(kBob, "things", "bob");
  EXPECT_EQ(read(kAnn, "lines", "ann"), kAnn);
  EXPECT_EQ(read(kBob, "things", "lamp"), std::nullopt);
  EXPECT_EQ(read(kBob, "stock", "lamp"), std::nullopt);
}

}  // namespace
}  // namespace ownership_test
