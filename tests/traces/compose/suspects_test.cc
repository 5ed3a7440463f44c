#include "traces/compose/suspects.h"

#include <gtest/gtest.h>

#include "tests/traces/story/recorded_calls.h"

namespace suspects_test {
namespace {

using namespace calls_test;
using Labels = std::vector<std::string>;

enum Host : std::uint32_t { kUser, kProxy, kShop, kDatabase, kBank };

class SuspectCalls : public testing::Test {
 protected:
  SuspectCalls() {
    for (const char* const name : {"user", "proxy", "shop", "db", "bank"}) {
      run_.add_host({name, name, ""});
    }
  }

  // The labels of the requests that explain a violation with this text.
  Labels suspects(const std::string& what) {
    const story::Story story = run_.finish({});
    story::Violation violation;
    violation.at_us = story.end_us;
    violation.what = what;
    Labels labels;
    for (const story::Step& step : compose::steps_to_show(story, violation, 20)) {
      if (story.messages.at(step.index).kind == "request") {
        labels.push_back(story.messages[step.index].label);
      }
    }
    return labels;
  }

  void charge(const std::string& key, const std::string& id) {
    const std::string body = R"({"id": ")" + id + "\"}";
    run_.send({9, kShop, kBank},
              {ask("POST /charges HTTP/1.1\r\nIdempotency-Key: " + key + "\r\n\r\n"),
               reply("HTTP/1.1 200 OK\r\nContent-Length: " + std::to_string(body.size()) +
                     "\r\n\r\n" + body)});
  }

  RecordedCalls run_;
};

TEST_F(SuspectCalls, ALostUpdateComesWithTheRequestsOfTheUsers) {
  const std::string read = "SELECT seats FROM concert";
  const std::string write = "UPDATE concert SET seats = 2";
  for (const std::uint64_t n : {1, 2}) {
    run_.send({10 + n, kUser, kProxy}, {ask(post("/buy/" + std::to_string(n), ""))});
    run_.send({20 + n, kProxy, kShop}, {ask(post("/inner", ""))});
    run_.send(
        {n, kShop, kDatabase},
        pg::login() + Conversation{ask(pg::query(read)), reply(pg::row({"3"}) + pg::ready())});
  }
  for (const std::uint64_t n : {1, 2}) {
    run_.send({n, kShop, kDatabase},
              {ask(pg::query(write)), reply(pg::complete("UPDATE 1") + pg::ready())});
  }
  EXPECT_EQ(suspects("oversold"), (Labels{"POST /buy/1", read, "POST /buy/2", read, write, write}));
}

TEST_F(SuspectCalls, AnObjectInTheViolationIsFoundByItsIdOrItsKey) {
  charge("first-key", "charge-01");
  charge("unrelated", "charge-02");
  charge("second-key", "charge-03");
  charge("second-key", "charge-03");
  charge("1", "2");
  EXPECT_EQ(suspects("12 eur: charge-01, and another one under second-key"),
            (Labels{"POST /charges, key first-key", "POST /charges, key second-key"}));
}

TEST_F(SuspectCalls, TwoObjectsUnderOneKeyAreBothShown) {
  charge("order-12", "charge-00");
  charge("order-123", "charge-01");
  charge("order-123", "charge-02");
  EXPECT_EQ(suspects("charge-01 under the key order-123, and charge-02 under the key order-123"),
            Labels(2, "POST /charges, key order-123"));
}

}  // namespace
}  // namespace suspects_test
