// A server that has failed comes back by its health checks, not by users who try it.
#include "system/traffic/health_checks.h"

#include <gtest/gtest.h>

#include "system/env/async.h"
#include "tests/support/sim_machines.h"

namespace {

using namespace std::chrono_literals;

env::awaitable<rpc::HttpResponse> answer(int* checks, rpc::HttpRequest request) {
  *checks += request.target == traffic::kHealthPath ? 1 : 0;
  co_return rpc::json_response(200, "{}");
}

env::awaitable<void> call(traffic::HttpCaller* caller, env::Instant deadline, std::size_t* asked) {
  rpc::HttpRequest request;
  request.method = "GET";
  request.target = "/";
  const traffic::HttpCaller::Outcome outcome =
      co_await caller->call("ann", std::move(request), deadline);
  *asked = outcome.response ? outcome.asked : 0;
}

class HealthChecksTest : public testing::Test {
 protected:
  // Returns how many servers were asked until one answered; 0: none did.
  std::size_t call() {
    std::size_t asked = 99;
    env::spawn(machines.left(), ::call(&caller, machines.left().now() + 5s, &asked));
    machines.run(1s);
    return asked;
  }
  void open(std::uint16_t port) {
    rpc::serve_http(machines.right(), port, [this](rpc::HttpRequest request) {
      return answer(&checks, std::move(request));
    });
  }

  support::SimMachines machines;
  int checks = 0;
  traffic::HttpCaller caller{
      machines.left(), {{{"right", 1}, 0}, {{"right", 2}, 1}}, traffic::Spread::by_load};
  traffic::HealthChecks health{machines.left(), caller};
};

TEST_F(HealthChecksTest, TwoGoodAnswersBringAServerBackAndWellOnesAreNotAsked) {
  open(2);
  EXPECT_EQ(call(), 2u);
  EXPECT_EQ(call(), 1u) << "the one that is down comes last now";
  machines.run(60s);
  EXPECT_EQ(call(), 1u);
  EXPECT_EQ(checks, 0) << "the other one has answered";
  open(1);
  machines.run(4s);
  EXPECT_EQ(checks, 2);
  machines.run(60s);
  EXPECT_EQ(checks, 2);
  EXPECT_EQ(caller.endpoints().order("ann").front(), 0u);
}

}  // namespace
