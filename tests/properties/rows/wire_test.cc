#include "properties/rows/wire.h"

#include <gtest/gtest.h>

#include "properties/rows/database.h"
#include "simnet/tcp.h"
#include "tests/support/test_world.h"

namespace rows {
namespace {

using std::chrono_literals::operator""h;
using std::chrono_literals::operator""s;

support::awaitable<void> accept_and_wait(simnet::Host* host) {
  const simnet::stream_socket socket = co_await support::accept_one(*host, 1);
  co_await support::sleep_for(*host, 1h);
}

TEST(Wire, AConnectionThatItsProgramHasShutDownIsUnreadable) {
  simnet::World world(1);
  simnet::Host& server =
      support::run_on(world, "server", [](simnet::Host& host) { return accept_and_wait(&host); });
  simnet::Host& client = support::run_on(
      world, "client", [](simnet::Host& host) { return support::sleep_for(host, 1h); });
  world.run_until(support::at(1s));
  Wire wire = Wire::connect(client, server, 1);
  wire.send("first");
  ASSERT_FALSE(client.tcp().ends().front()->shutdown(false, true));
  EXPECT_THROW(wire.send("second"), Unreadable);
}

}  // namespace
}  // namespace rows
