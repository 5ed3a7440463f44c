#include "system/traffic/endpoints.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "tests/support/sim_machines.h"

namespace {

using namespace std::chrono_literals;

std::vector<traffic::Target> servers(int count) {
  std::vector<traffic::Target> targets;
  for (int i = 1; i <= count; ++i) {
    targets.push_back({{"server-" + std::to_string(i), 80}});
  }
  return targets;
}

using Result = traffic::Endpoints::Result;

std::string key(int number) { return "user-" + std::to_string(number); }

class EndpointsTest : public ::testing::Test {
 protected:
  support::SimMachines machines;
};

TEST_F(EndpointsTest, EveryKeyHasAnOrderOfAllServersAndKeysAreSpread) {
  const traffic::Endpoints endpoints(machines.left(), servers(4));
  std::map<std::size_t, int> first;
  for (int i = 0; i < 1000; ++i) {
    std::vector<std::size_t> order = endpoints.order(key(i));
    EXPECT_EQ(order, endpoints.order(key(i)));
    ++first[order.front()];
    std::ranges::sort(order);
    EXPECT_EQ(order, (std::vector<std::size_t>{0, 1, 2, 3}));
  }
  for (const auto& [server, keys] : first) {
    EXPECT_NEAR(keys, 250, 60) << server;
  }
}

TEST_F(EndpointsTest, AServerThatIsAddedMovesOnlyTheKeysThatItGets) {
  const traffic::Endpoints before(machines.left(), servers(4));
  const traffic::Endpoints after(machines.left(), servers(5));
  int moved = 0;
  for (int i = 0; i < 1000; ++i) {
    const std::size_t now = after.order(key(i)).front();
    EXPECT_TRUE(now == 4 || now == before.order(key(i)).front());
    moved += now == 4 ? 1 : 0;
  }
  EXPECT_NEAR(moved, 200, 60);
}

TEST_F(EndpointsTest, ALowerTierComesFirstAndWhoRestsComesLast) {
  std::vector<traffic::Target> targets = servers(3);
  targets[0].tier = 1;
  traffic::Endpoints endpoints(machines.left(), targets);
  EXPECT_EQ(endpoints.order("any").back(), 0u);
  const std::size_t best = endpoints.order("any").front();
  endpoints.rest(best);
  EXPECT_EQ(endpoints.order("any").back(), best);
  machines.run(2s);
  EXPECT_EQ(endpoints.order("any").front(), best);
}

TEST_F(EndpointsTest, ByLoadABusyServerGivesUsersToTheirSecondChoice) {
  traffic::Endpoints endpoints(machines.left(), servers(4), traffic::Spread::by_load);
  const std::vector<std::size_t> usual = endpoints.order("ann");
  for (int calls = 0; calls < 4; ++calls) {
    endpoints.begin(usual[0], 1, "ann");
    EXPECT_EQ(endpoints.order("ann"), usual) << "she stays for so little";
  }
  endpoints.begin(usual[0], 1, "ann");
  EXPECT_EQ(endpoints.order("ann").front(), usual[1]);
  endpoints.begin(usual[1], 1, "ann");
  EXPECT_EQ(endpoints.order("ann"), usual);
  endpoints.begin(usual[0], 1, "ann");
  endpoints.begin(usual[0], 1, "ann");
  EXPECT_EQ(endpoints.order("ann").front(), usual[1]);
  endpoints.end(usual[0], Result::answered);
  EXPECT_EQ(endpoints.order("ann"), usual);
}

TEST_F(EndpointsTest, ByLoadAServerThatKeepsFailingIsLeftOut) {
  traffic::Endpoints endpoints(machines.left(), servers(4), traffic::Spread::by_load);
  const std::size_t own = endpoints.order("ann").front();
  for (int i = 0; i < 5; ++i) {
    endpoints.begin(own, 1, "ann");
    endpoints.end(own, Result::no_answer);
  }
  machines.run(2s);  // it does not rest any more
  EXPECT_EQ(endpoints.order("ann").back(), own);
  machines.run(30s);
  EXPECT_EQ(endpoints.order("ann").front(), own);
}

TEST_F(EndpointsTest, ByDistanceAServerThatKeepsFailingRestsLongerEachTime) {
  std::vector<traffic::Target> targets = servers(2);
  targets[1].tier = 1;
  traffic::Endpoints endpoints(machines.left(), targets, traffic::Spread::by_distance);
  const auto fail = [&](int times) {
    for (int i = 0; i < times; ++i) {
      endpoints.begin(0, 1, "ann");
      endpoints.end(0, Result::not_reached);
    }
  };
  fail(3);  // rests for 4 s
  machines.run(3s);
  EXPECT_EQ(endpoints.order("ann").front(), 1u);
  machines.run(2s);
  EXPECT_EQ(endpoints.order("ann").front(), 0u) << "the nearest one, which may be back";
  fail(10);
  machines.run(29s);
  EXPECT_EQ(endpoints.order("ann").front(), 1u);
  machines.run(2s);
  EXPECT_EQ(endpoints.order("ann").front(), 0u);
}

TEST_F(EndpointsTest, AServerThatReturnsGetsItsKeysBackLittleByLittle) {
  traffic::Endpoints endpoints(machines.left(), servers(2), traffic::Spread::by_load);
  std::vector<std::size_t> failed;
  endpoints.watch([&](std::size_t server) { failed.push_back(server); });
  std::vector<std::string> own;  // keys of server 0
  for (int i = 0; i < 2000; ++i) {
    if (endpoints.order(key(i)).front() == 0) {
      own.push_back(key(i));
    }
  }
  const auto there = [&] {
    return 100 *
           std::ranges::count_if(
               own, [&](const std::string& each) { return endpoints.order(each).front() == 0; }) /
           static_cast<std::int64_t>(own.size());
  };
  endpoints.begin(0, 1, "ann");
  endpoints.end(0, Result::not_reached);
  EXPECT_EQ(failed, std::vector<std::size_t>{0});
  machines.run(60s);
  EXPECT_EQ(there(), 0) << "nobody has said that it is well again";
  endpoints.returned(0);
  EXPECT_NEAR(there(), 10, 4);
  machines.run(5s);
  EXPECT_NEAR(there(), 55, 6);
  machines.run(5s);
  EXPECT_EQ(there(), 100);
}

// An overloaded server answers late. If it were taken out, the next one would be overloaded.
TEST_F(EndpointsTest, AServerThatOnlyDoesNotAnswerIsNotTakenOut) {
  traffic::Endpoints endpoints(machines.left(), servers(2), traffic::Spread::by_load);
  int failed = 0;
  endpoints.watch([&](std::size_t) { ++failed; });
  endpoints.begin(0, 1, "ann");
  endpoints.end(0, Result::no_answer);
  EXPECT_EQ(failed, 0);
}

}  // namespace
