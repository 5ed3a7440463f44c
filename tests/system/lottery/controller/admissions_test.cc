// The shares of the edges never add up to more than the sale can take, whoever hears of them when.
#include "system/lottery/controller/admissions.h"

#include <gtest/gtest.h>

#include <numeric>
#include <random>

#include "system/lottery/edge/waiting_room.h"

namespace lottery_test {
namespace {

using namespace std::chrono_literals;

env::Instant moment(env::Duration time) { return env::Instant{} + 1h + time; }

TEST(Admissions, TheLargerPartGoesWhereMostWait) {
  lottery::Admissions admissions(60, 3);
  EXPECT_EQ(admissions.share_out({0, 0, 0}, moment(0s)), (std::vector<std::int64_t>{10, 10, 10}))
      << "a new planner does not know what the last one gave";
  std::vector<std::int64_t> shares;
  for (int second = 10; second < 40; second += 2) {
    shares = admissions.share_out({100, 0, 0}, moment(std::chrono::seconds(second)));
  }
  EXPECT_GE(shares[0], 38);
  EXPECT_GE(shares[1], 10);
}

// Each edge hears of its share or not, and uses the last one that it heard of for its lease.
TEST(Admissions, EdgesThatHearNothingNeverMakeItTooMuch) {
  constexpr std::int64_t kLimit = 90;
  std::mt19937 random(7);  // a fixed seed: the same cases in every run
  lottery::Admissions admissions(kLimit, 3);
  struct Edge {
    std::int64_t share = 0;
    env::Instant until{};
  };
  std::vector<Edge> edges(3);
  for (int second = 0; second < 5000; second += 2) {
    const env::Instant now = moment(std::chrono::seconds(second));
    const auto users = [&] { return static_cast<std::int64_t>(random() % 50); };
    const std::vector<std::int64_t> waiting{users(), users(), users()};
    const std::vector<std::int64_t> shares = admissions.share_out(waiting, now);
    std::int64_t used = 0;
    for (std::size_t i = 0; i < edges.size(); ++i) {
      if (random() % 3 != 0) {
        edges[i] = {shares[i], now + lottery::kAdmissionLease};
      }
      used += now < edges[i].until ? edges[i].share : lottery::least_share(kLimit, 3);
    }
    ASSERT_LE(used, kLimit) << second;
  }
}

}  // namespace
}  // namespace lottery_test
