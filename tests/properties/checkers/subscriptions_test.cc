#include "properties/lottery/monitors/subscriptions.h"

#include <gtest/gtest.h>

#include "simnet/world.h"
#include "system/probe/invariant.h"
#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

struct NumberMonitor final : Monitor {
  void on_tracepoint(const Context& /*context*/, const probe::Tracepoint& point) override {
    ++calls;
    numbers += is_awake && point.as<int>() != nullptr ? 1 : 0;
  }
  bool is_awake = true;
  int calls = 0;
  int numbers = 0;
};

class Subscribed : public testing::Test {
 protected:
  Subscribed() { subscriptions.add(monitor); }
  template <class Value>
  void pass(int times) {
    const Value value{};
    for (int i = 0; i < times; ++i) {
      subscriptions.deliver({simnet::Time(), host, outside, reference}, probe::Tracepoint(&value));
    }
  }

  simnet::World world{1};
  simnet::Host& host = world.add_host({"a", "here"});
  PaperWorld outside;
  Reference reference;
  NumberMonitor monitor;
  Subscriptions subscriptions;
};

TEST_F(Subscribed, AMonitorGetsAllTracepointsOfItsTypesAndFewOthers) {
  pass<char>(1000);
  pass<int>(1000);
  EXPECT_EQ(monitor.numbers, 1000);
  EXPECT_LT(monitor.calls, 1020);
}

TEST_F(Subscribed, AMonitorThatAsksOnlyInSomeStatesBreaksAnInvariant) {
  monitor.is_awake = false;
  pass<int>(100);
  monitor.is_awake = true;
  EXPECT_THROW(pass<int>(100), probe::BrokenInvariant);
}

}  // namespace
}  // namespace properties
