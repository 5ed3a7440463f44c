#include "simnet/calls/leases.h"

#include <gtest/gtest.h>

#include "simnet/calls/sql.h"
#include "tests/simnet/calls/conversation.h"

namespace calls_test {
namespace {

constexpr std::int64_t kNewYear2026_ms = 1'767'225'600'000;

std::optional<std::int64_t> lease_of_sql(const std::string& sql) {
  return calls::lease_ms_of({.protocol = calls::Protocol::postgres,
                             .request = analyse(sql, calls::Dialect::postgres).request},
                            kNewYear2026_ms);
}

std::optional<std::int64_t> lease_of_command(const std::vector<std::string>& words) {
  return lease_ms_of(decode({ask(redis(words)), reply("+OK\r\n")}).at(0), kNewYear2026_ms);
}

TEST(Leases, AnIntervalNextToTheClockIsOne) {
  for (const std::string until :
       {"now() + '90 s'", "now() + INTERVAL '1 min 30 seconds'", "now() + '00:01:30'",
        "CURRENT_TIMESTAMP + INTERVAL 90 SECOND", "now() + 90 * interval '1 second'",
        "now() + make_interval(secs => 90)"}) {
    EXPECT_EQ(lease_of_sql("UPDATE locks SET until = " + until), 90'000) << until;
  }
  EXPECT_EQ(lease_of_sql("DELETE FROM holds WHERE made < now() - '2 minutes'"), 120'000);
}

TEST(Leases, ATimeInTheNearFutureIsOne) {
  for (const std::string until :
       {"'2026-01-01 00:00:05'", "'2026-01-01T00:00:05.000Z'", "'2026-01-01 01:00:05.000000+0100'",
        "'2026-01-01 00:00:05+00:00:00'", "'2026-01-01 00:00:05 UTC'", "1767225605",
        "1767225605000"}) {
    EXPECT_EQ(lease_of_sql("UPDATE locks SET until = " + until), 5000) << until;
  }
  EXPECT_EQ(lease_of_command({"GETSET", "lock", "1767225605"}), 5000);
}

TEST(Leases, OtherValuesAreNone) {
  for (const std::string value :
       {"'90 s'", "now()", "now(), n = 90", "'2026-01-01 00:00:00'", "'2027-01-01 00:00:00'"}) {
    EXPECT_EQ(lease_of_sql("UPDATE notes SET text = " + value), std::nullopt) << value;
  }
  EXPECT_EQ(lease_of_command({"SET", "count", "3000"}), std::nullopt);
}

TEST(Leases, TheTimeToLiveOfAKeyIsOne) {
  EXPECT_EQ(lease_of_command({"SET", "lock", "a", "nx", "px", "3000"}), 3000);
  EXPECT_EQ(lease_of_command({"SETEX", "lock", "3", "a"}), 3000);
  EXPECT_EQ(lease_of_command({"EXPIREAT", "lock", "1767225603"}), 3000);
  EXPECT_EQ(lease_of_command({"EVAL", "redis.call('pexpire', KEYS[1], ARGV[1])", "1", "k", "3000"}),
            3000);
  EXPECT_EQ(lease_of_command({"EVAL", "redis.call('expire', KEYS[1], ARGV[1])", "1", "k", "3"}),
            3000);
  EXPECT_EQ(lease_of_command({"EVALSHA", "5f3a", "1", "k", "a", "3000"}), 3000);
}

}  // namespace
}  // namespace calls_test
