#include "system/lottery/web/allowance.h"

#include <gtest/gtest.h>

namespace lottery {
namespace {

std::string visitor(std::string peer, std::string forwarded_for = {}) {
  rpc::HttpRequest request;
  request.peer = std::move(peer);
  if (!forwarded_for.empty()) {
    request.headers.emplace("x-forwarded-for", std::move(forwarded_for));
  }
  return visitor_address(request);
}

TEST(VisitorAddress, IsThatOfOneSubscriber) {
  EXPECT_EQ(visitor("192.0.2.7"), "192.0.2.7");
  EXPECT_EQ(visitor("2001:db8:1:2:3:4:5:6"), visitor("2001:db8:1:2::9"));
  EXPECT_NE(visitor("2001:db8:1:2::9"), visitor("2001:db8:1:3::9"));
}

TEST(VisitorAddress, IsTheSameForAServerThatListensOnBothKindsOfAddresses) {
  EXPECT_EQ(visitor("::ffff:192.0.2.7"), "192.0.2.7");
  EXPECT_NE(visitor("::ffff:192.0.2.7"), visitor("::ffff:192.0.2.8"));
  EXPECT_EQ(visitor("::ffff:127.0.0.1"), "");
}

TEST(VisitorAddress, IsBelievedFromAProxyOnThisMachineOnly) {
  EXPECT_EQ(visitor("127.0.0.1", "198.51.100.1, 192.0.2.7"), "192.0.2.7");
  EXPECT_EQ(visitor("::1", "::ffff:192.0.2.7"), "192.0.2.7");
  EXPECT_EQ(visitor("198.51.100.1", "192.0.2.7"), "198.51.100.1");
  EXPECT_EQ(visitor("127.0.0.1"), "");
  EXPECT_EQ(visitor("127.0.0.1", "nobody"), "");
}

TEST(Allowance, IsUsedUpUntilThePeriodEnds) {
  Allowance allowance(2, std::chrono::seconds(10));
  const env::Instant now{std::chrono::hours(1)};
  EXPECT_TRUE(allowance.take("192.0.2.7", now));
  EXPECT_TRUE(allowance.take("192.0.2.7", now));
  EXPECT_FALSE(allowance.take("192.0.2.7", now + std::chrono::seconds(9)));
  EXPECT_TRUE(allowance.take("192.0.2.8", now));
  EXPECT_TRUE(allowance.take("192.0.2.7", now + std::chrono::seconds(10)));
}

}  // namespace
}  // namespace lottery
