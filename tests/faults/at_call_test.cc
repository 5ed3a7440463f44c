// Faults that name a call: their form in a plan, and how their calls are counted.
#include <gtest/gtest.h>

#include "tests/faults/stage.h"

namespace faults {
namespace {

Plan plan_with(const std::string& members, const std::string& of_call = "") {
  const std::string text = R"({"version": 1, "faults": [{"at_ms": 5, "for_ms": 100, )" + members +
                           R"(, "at_call": {"callers": ["a"], "callees": ["b", "c"],
                                "operation": "PUT /seats/{id}")" +
                           of_call + "}}]}";
  return plan_from_json(parse_json(text, "plan"), "plan", {.hosts = {"a", "b", "c"}});
}

std::string at_call_error(const std::string& members, const std::string& of_call = "") {
  try {
    plan_with(members, of_call);
  } catch (const InputError& error) {
    return error.what();
  }
  return "no error";
}

constexpr const char* kCrash = R"("kind": "crash", "hosts": ["b", "c"])";
constexpr const char* kUntilAnswer =
    R"(, "until_call": {"callers": ["a"], "callees": ["b"], "operation": "GET /", "number": 2,
                        "moment": "answer", "after_us": 3000})";
constexpr const char* kClog = R"("kind": "clog", "hosts": ["a"], "peers": ["b"])";
constexpr const char* kCallError = R"("kind": "call_error", "hosts": ["a"])";

TEST(AtCallInAPlan, IsReadAsItWasWritten) {
  const std::string repeat = std::string(kCallError) + R"(, "effect": "repeat_elsewhere")";
  for (const Plan& plan :
       {plan_with(kCrash),
        plan_with(std::string(kClog) + kUntilAnswer, R"(, "request": 2, "writes": ["seats"])"),
        plan_with(std::string(kCallError) + R"(, "effect": "error", "status": 429)"),
        plan_with(kCrash, R"(, "serving": "", "moment": "answer")"),
        plan_with(
            repeat,
            R"(, "serving": "GET /", "number": 7, "after_us": 30, "prefers_caller": true)")}) {
    EXPECT_EQ(plan_from_json(to_json(plan), "plan", {.hosts = {"a", "b", "c"}}), plan);
  }
  EXPECT_NE(plan_with(kCrash), plan_with(kCrash, R"(, "serving": "")"));
}

TEST(AtCallInAPlan, IsRefusedWithThePlaceOfAMistake) {
  const std::string crash = kCrash;
  const std::string call_error = kCallError;
  for (const auto& [error, part] : std::vector<std::pair<std::string, std::string>>{
           {at_call_error(crash, R"(, "number": 0)"), "at_call.number"},
           {at_call_error(crash, R"(, "request": 0)"), "at_call.request"},
           {at_call_error(crash, R"(, "writes": "seats")"), "at_call.writes"},
           {at_call_error(crash + kUntilAnswer), "call_error and clog"},
           {at_call_error(crash, R"(, "moment": "soon")"), "answer, request"},
           {at_call_error(crash + R"(, "after_task": 1)"), "after_task"},
           {at_call_error(crash + R"(, "effect": "hold")"), "effect"},
           {at_call_error(call_error + R"(, "calls": ["GET /"])"), "calls"},
           {at_call_error(call_error, R"(, "after_us": 1)"), "after_us"},
           {at_call_error(R"("kind": "crash_leader", "hosts": ["a"])"), "at_call"}}) {
    EXPECT_NE(error.find(part), std::string::npos) << error;
  }
}

class AtCallOnStage : public Stage {
 protected:
  void pass(std::uint64_t id, CallMoment moment, const char* callee, const char* operation,
            const char* serving = "") {
    nemesis_->passes({.id = id,
                      .moment = moment,
                      .caller = "a",
                      .callee = callee,
                      .operation = operation,
                      .serving = serving});
    world_.run_until(world_.now() + std::chrono::milliseconds(1));
  }
};

TEST_F(AtCallOnStage, OnlyCallsOfItsSiteCountAndItWaitsForTheAnswerOfThatCall) {
  using enum CallMoment;
  start(plan_with(kCrash, R"(, "serving": "", "number": 2, "moment": "answer")").faults);
  pass(1, request, "b", "PUT /seats/{id}");  // before at_ms
  run_to(10);
  pass(2, request, "b", "GET /seats/{id}");
  pass(3, request, "b", "PUT /seats/{id}", "POST /orders");
  pass(4, request, "b", "PUT /seats/{id}");
  pass(5, request, "c", "PUT /seats/{id}");
  pass(4, answer, "b", "PUT /seats/{id}");
  EXPECT_EQ(nemesis_->idle().size(), 1U);
  pass(5, answer, "c", "PUT /seats/{id}");
  EXPECT_TRUE(host("b").up());
  EXPECT_FALSE(host("c").up());
  run_to(120);
  EXPECT_TRUE(host("c").up());
}

TEST_F(AtCallOnStage, OnlyCallsOfItsRequestCountThatCommitAtLeastItsTables) {
  start(plan_with(kCrash, R"(, "request": 2, "writes": ["orders", "seats"])").faults);
  run_to(10);
  const auto commit = [this](std::int64_t request, std::vector<std::string> writes) {
    nemesis_->passes({.caller = "a",
                      .callee = "b",
                      .operation = "PUT /seats/{id}",
                      .serving = "",
                      .request_number = request,
                      .writes = std::move(writes)});
    world_.run_until(world_.now() + std::chrono::milliseconds(1));
    return host("b").up();
  };
  EXPECT_TRUE(commit(1, {"orders", "seats"}));
  EXPECT_TRUE(commit(2, {"orders"}));
  EXPECT_FALSE(commit(2, {"keys", "orders", "seats"}));
}

TEST_F(AtCallOnStage, ItEndsAtItsSecondCallOrElseWhenItsTimeIsOver) {
  using enum CallMoment;
  Plan plan = plan_with(std::string(kClog) + kUntilAnswer);
  plan.faults.push_back(plan.faults.front());
  plan.faults.back().until_call.value().number = 1;  // it has passed before the strike
  start(plan.faults);
  run_to(10);
  pass(1, request, "b", "GET /");
  pass(1, answer, "b", "GET /");
  pass(2, request, "b", "PUT /seats/{id}");
  pass(3, request, "b", "GET /");
  pass(3, answer, "b", "GET /");
  run_to(200);
  nemesis_->release();
  std::vector<simnet::Duration> lengths;
  nemesis_->for_each_spell([&](const Fault&, simnet::Time from, simnet::Time until) {
    lengths.push_back(until - from);
  });
  using std::chrono::milliseconds;
  EXPECT_EQ(lengths, (std::vector<simnet::Duration>{milliseconds(2 + 3), milliseconds(100)}));
}

TEST_F(AtCallOnStage, ItMayPreferTheCaller) {
  const char* const of_all = R"("kind": "crash", "hosts": ["a", "b", "c"])";
  start(plan_with(of_all, R"(, "prefers_caller": true)").faults);
  run_to(10);
  pass(1, CallMoment::request, "b", "PUT /seats/{id}");
  EXPECT_FALSE(host("a").up());
  EXPECT_TRUE(host("b").up());
}

}  // namespace
}  // namespace faults
