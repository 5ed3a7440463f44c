// Who gets into the sale, and when.
#include "system/lottery/edge/waiting_room.h"

#include <gtest/gtest.h>

#include "tests/support/sim_machines.h"

namespace lottery_test {
namespace {

using namespace std::chrono_literals;
using lottery::WaitingRoom;

class WaitingRoomTest : public testing::Test {
 protected:
  static lottery::WaitingRoomOptions options() { return {"secret", 20, 1}; }

  // Everybody asks once a second, in this order. Returns who got in, in the order of their
  // admission.
  std::vector<std::string> wait(const std::vector<std::string>& users, int seconds) {
    std::vector<std::string> in;
    for (int second = 0; second < seconds; ++second) {
      room.set_share(20);
      for (const std::string& user : users) {
        std::string& place = places[user];
        if (place == "in") {
          continue;
        }
        const WaitingRoom::Answer answer = room.enter(user, "", place);
        place = answer.pass.empty() ? answer.place : "in";
        if (place == "in") {
          in.push_back(user);
        }
      }
      machines.run(1s);
    }
    return in;
  }

  support::SimMachines machines;
  WaitingRoom room{machines.left(), options()};
  std::map<std::string, std::string> places;
};

// Two get in each second; which of the two asks first is chance.
TEST_F(WaitingRoomTest, UsersGetInInTheOrderInWhichTheyCame) {
  const std::vector<std::string> came{"ann", "dora", "bob", "carl", "eve", "fred"};
  for (const std::string& user : came) {
    places[user] = room.enter(user, "", "").place;
    machines.run(1ms);
  }
  EXPECT_EQ(wait({"ann", "bob", "carl", "dora", "eve", "fred"}, 10), came);
}

TEST_F(WaitingRoomTest, TwoASecondAndNoMoreThanFourAtOnce) {
  std::vector<std::string> users;
  for (int i = 0; i < 100; ++i) {
    users.push_back("user-" + std::to_string(i));
  }
  machines.run(60s);  // nobody came, and the admissions of that minute are gone
  EXPECT_LE(wait(users, 1).size(), 4u);
  EXPECT_NEAR(static_cast<double>(wait(users, 20).size()), 40, 2);
}

TEST_F(WaitingRoomTest, WhoLeavesHoldsUpNobodyAndKeepsHisPlace) {
  places["ann"] = room.enter("ann", "", "").place;
  machines.run(1ms);
  places["bob"] = room.enter("bob", "", "").place;
  machines.run(6s);  // both are silent
  const WaitingRoom::Answer bob = room.enter("bob", "", places["bob"]);
  EXPECT_FALSE(bob.pass.empty());
  EXPECT_FALSE(room.enter("ann", "", places["ann"]).pass.empty());
}

TEST_F(WaitingRoomTest, PassesAndPlacesAreBoundToTheAccountAndGoodAtEveryEdge) {
  machines.run(5s);
  const std::string pass = room.enter("ann", "", "").pass;
  ASSERT_FALSE(pass.empty());
  WaitingRoom other(machines.right(), options());
  EXPECT_EQ(other.enter("ann", pass, "").pass, pass);
  EXPECT_TRUE(other.enter("bob", pass, "").pass.empty());
  EXPECT_TRUE(other.enter("bob", "99999999999999999.0123", "1.2").pass.empty());
  machines.run(6min);
  EXPECT_NE(other.enter("ann", pass, "").pass, pass) << "it has an end";
}

TEST_F(WaitingRoomTest, APassIsRenewedOnlyForItsOwnerAndBeforeItsEnd) {
  machines.run(5s);
  const std::string first = room.enter("ann", "", "").pass;
  WaitingRoom other(machines.right(), options());
  EXPECT_EQ(other.renewed("ann", first), "") << "it is still new";
  machines.run(4min);
  EXPECT_EQ(other.renewed("bob", first), "");
  const std::string second = other.renewed("ann", first);
  ASSERT_NE(second, "");
  machines.run(4min);
  EXPECT_EQ(other.renewed("ann", first), "");
  EXPECT_EQ(other.enter("ann", second, "").pass, second);
}

TEST_F(WaitingRoomTest, AnOutageOfTheEdgeDoesNotCountAgainstAPass) {
  wait({}, 5);
  const std::string pass = room.enter("ann", "", "").pass;
  machines.run(10min);
  EXPECT_NE(room.renewed("ann", pass), "") << "before the controller is heard again";
  EXPECT_EQ(room.renewed("bob", pass), "");
}

TEST_F(WaitingRoomTest, SeveralOutagesAddUpAndThePassEndsAfterThem) {
  wait({}, 5);
  const std::string pass = room.enter("ann", "", "").pass;
  for (int outage = 0; outage < 3; ++outage) {
    machines.run(6min);
    wait({}, 1);
  }
  wait({}, 270);
  EXPECT_NE(room.renewed("ann", pass), "");
  wait({}, 30);
  EXPECT_EQ(room.renewed("ann", pass), "");
}

TEST_F(WaitingRoomTest, AnOutageDoesNotLengthenALaterPass) {
  wait({}, 5);
  machines.run(10min);
  wait({}, 5);
  const std::string pass = room.enter("ann", "", "").pass;
  ASSERT_NE(pass, "");
  wait({}, 240);
  machines.run(10s);
  wait({}, 70);
  EXPECT_EQ(room.renewed("ann", pass), "");
}

}  // namespace
}  // namespace lottery_test
