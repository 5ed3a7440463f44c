// The beacon: a chain that anybody can check, published round by round.
#include "system/lottery/beacon/beacon.h"

#include <gtest/gtest.h>

#include "system/lottery/protocol/sha256.h"
#include "tests/system/lottery/rules/drawn.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

TEST(BeaconChain, EachValueIsTheHashOfTheNext) {
  const BeaconChain chain("secret", 20);
  for (std::int64_t round = 1; round <= 20; ++round) {
    EXPECT_EQ(hex_of(sha256(bytes_of(digest_of_hex(chain.value(round))))), chain.value(round - 1));
  }
  EXPECT_NE(BeaconChain("other", 20).value(3), chain.value(3));
}

TEST(Beacon, PublishesAValueWhenItsTimeHasComeAndNotBefore) {
  constexpr std::int64_t kPeriod_us = 10'000'000;
  const std::int64_t now = sim_env::unix_us(simnet::Time()) / kPeriod_us;
  ServicesWorld world;
  world.add("beacon", [&](env::Env& env) {
    return Beacon::start(env, {"secret", kPeriod_us, now + 3});
  });
  const auto ask = [&](const std::string& round) {
    rpc::HttpRequest request;
    request.method = "GET";
    request.target = "/v1/rounds/" + round;
    return world.request("beacon", request);
  };
  const rpc::HttpResponse known = ask(std::to_string(now));
  EXPECT_EQ(known.status, 200);
  EXPECT_EQ(rpc::decode<BeaconValue>(known.body).value, BeaconChain("secret", now + 3).value(now));
  EXPECT_EQ(ask(std::to_string(now + 2)).status, 404);
  world.run_for(seconds(21));
  EXPECT_EQ(ask(std::to_string(now + 2)).status, 200);
  world.host("beacon").set("beacon.late_ms", 15'000);
  EXPECT_EQ(ask(std::to_string(now + 2)).status, 404);
  world.run_for(seconds(60));
  const auto value = [&](const std::string& round) {
    return rpc::decode<BeaconValue>(ask(round).body).value;
  };
  const std::string last = std::to_string(now + 3);
  const std::string next = std::to_string(now + 4);  // the first round of the second chain
  EXPECT_EQ(value(last), BeaconChain("secret", now + 3).value(now + 3));
  EXPECT_EQ(hex_of(sha256(bytes_of(digest_of_hex(value(next))))), value(last + "?for=" + next));
  EXPECT_EQ(ask(std::to_string(now + 50) + "?for=" + std::to_string(now + 60)).status, 404);
  EXPECT_EQ(ask("9223372036854775807").status, 404);
  EXPECT_EQ(ask("none").status, 404);
}

env::awaitable<rpc::HttpResponse> relay_says(const rpc::HttpResponse* said) { co_return *said; }

TEST(Beacon, PassesOnNothingButASignatureOfTheRound) {
  rpc::HttpResponse said;
  ServicesWorld world;
  world.add("relay", [&](env::Env& env) {
    rpc::serve_http(env, kHttpPort, [&](rpc::HttpRequest) { return relay_says(&said); });
    return std::make_shared<int>(0);
  });
  world.add("beacon", [](env::Env& env) {
    return Beacon::start(env, {"secret", 1'000'000, INT32_MAX, {"relay", kHttpPort}});
  });
  const auto ask = [&](std::int64_t round, int status, const std::string& body) {
    said = rpc::json_response(status, body);
    rpc::HttpRequest request;
    request.method = "GET";
    request.target = "/v1/quicknet/" + std::to_string(round);
    return world.request("beacon", request);
  };
  const std::string good =
      std::string(R"({"round":1000,"randomness":"","signature":")") + kSignature + "\"}";
  EXPECT_EQ(rpc::decode<BeaconValue>(ask(1000, 200, good).body).value, kSignature);
  EXPECT_EQ(ask(1001, 200, good).status, 503);
  EXPECT_EQ(ask(1000, 425, good).status, 503);
  EXPECT_EQ(ask(1000, 200, "<html>").status, 503);
  EXPECT_EQ(ask(1000, 200, R"({"round":1000,"signature":"b446"})").status, 503);
  EXPECT_EQ(ask(INT64_MAX, 200, good).status, 404);
  world.host("relay").stop(simnet::StopKind::process);
  EXPECT_EQ(ask(1000, 200, good).status, 503);
}

}  // namespace
}  // namespace lottery_test
