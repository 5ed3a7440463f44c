// The few steps that tell why a property was violated, and the words for them.
#include "traces/story/gist.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "tests/traces/story/paper_story.h"
#include "traces/story/slice.h"
#include "traces/story/words.h"

namespace story {
namespace {

// A worker charges twice under different keys, among much that is of less importance.
Story double_charge() {
  Story story;
  story.narration = witness::narration();
  story.hosts = {{"app-1", "app", "r1"}, {"bank", "bank", "r1"}};
  const auto event = [&](Time_us at, HostIndex host, const char* name, const std::string& fields) {
    story.events.push_back({at, host, name, fields});
  };
  event(1000, 0, "worker.bank_call", R"({"kind":"charge","purchase":"p5.0","key":"k1"})");
  event(2000, 1, "bank.moved", R"({"kind":"charge","amount":1000,"reference":"p5.0","key":"k1"})");
  for (Time_us at = 3000; at < 3030; ++at) {
    event(at, 0, "raft.commit", R"({"of":"p5.0","index":)" + std::to_string(at) + "}");
  }
  event(4000, 0, "worker.bank_call", R"({"kind":"charge","purchase":"p5.0","key":"k2"})");
  event(5000, 1, "bank.moved", R"({"kind":"charge","amount":1000,"reference":"p5.0","key":"k2"})");
  Violation violation;
  violation.at_us = 5000;
  violation.property = "S3";
  violation.what = "user-1 paid 20.00 for a ticket that costs 10.00 (2 charges for p5.0)";
  story.violations = {violation};
  story.recipe.faults = 1;
  slice(story);
  return story;
}

TEST(Gist, KeepsWhatMattersInTheOrderOfTime) {
  const Story story = double_charge();
  ASSERT_GT(story.violations[0].steps.size(), 10U);
  Words words(story);
  std::string told;
  for (const Step& step : gist_of(story, story.violations[0], 4)) {
    const Line line = words.line(step);
    told += line.who + " " + line.what + "\n";
  }
  EXPECT_EQ(told,
            "app-1 calls the bank: charge for p5.0 under key k1\n"
            "bank CHARGES 10.00 for p5.0 under key k1\n"
            "app-1 calls the bank: charge for p5.0 under key k2\n"
            "bank CHARGES 10.00 for p5.0 under key k2\n");
}

TEST(Gist, APowerCutThatWaitsForAMomentIsNoSetting) {
  Story story;
  story.hosts = {{"ledger-1", "ledger", "here"}, {"bank", "bank", "here"}};
  const char* const fault = R"({"hosts":["ledger-1"],"name":"raft.suffix_replaced","value":2})";
  story.spans.push_back({0, 0, "fault", "power_cut_when", {0}, fault});
  EXPECT_EQ(Words(story).line({Step::Of::span, 0}).what,
            "power cut on ledger-1, 2 disk calls after raft.suffix_replaced");
}

TEST(Gist, EveryPropertyHasItsWords) {
  const Story story = double_charge();
  EXPECT_EQ(Words(story).headline("S3"), "A user was charged more than once");
}

TEST(Gist, AMessageWithoutAnAnswerSaysSo) {
  Story story = double_charge();
  story.messages.push_back({0, 1, 100, 200, Fate::arrived, 0, "request", "POST /v1/charges", ""});
  const Line line = Words(story).line({Step::Of::message, 0});
  EXPECT_EQ(line.who, "app-1 \xE2\x86\x92 bank");
  EXPECT_NE(line.more.find("NO ANSWER"), std::string::npos) << line.more;
}

}  // namespace
}  // namespace story
