// A story as a caller of release 0.2.0 fills it: without a narration. The expected texts are what
// that release says.
#include <gtest/gtest.h>

#include "tests/traces/story/paper_story.h"
#include "traces/story/gist.h"
#include "traces/story/slice.h"
#include "traces/story/words.h"

namespace story::released_test {
namespace {

Story sliced_without_a_narration(std::size_t faults) {
  Story story = paper_story();
  story.narration = {};
  story.recipe.faults = faults;
  story.spans.push_back({3'000,
                         3'600,
                         "fault",
                         "setting",
                         {kBank},
                         R"({"hosts":["bank"],"name":"bank.mute_ppm","value":300000})"});
  story.spans.push_back({100, 200, "fault", "pause", {kLedger2}, R"({"hosts":["ledger-2"]})"});
  slice(story);
  return story;
}

std::string told(const Story& story, const std::vector<Step>& steps) {
  Words words(story);
  std::string text;
  for (const Step& step : steps) {
    const Line line = words.line(step);
    text += line.who + " " + line.what + "\n";
  }
  return text;
}

TEST(StoryWithoutANarration, HasTheWordsAndStepsOfTheRelease) {
  const Story story = sliced_without_a_narration(40);
  const Violation& violation = story.violations.front();
  EXPECT_EQ(violation.named,
            (std::vector<std::string>{"p5.0", "charge-p5.0-1-1", "charge-p5.0-1-2"}));
  EXPECT_EQ(told(story, violation.steps),
            "ledger-1 entry 5 is applied to the books: undefined\n"
            "FAULT bank executes but does not answer 30 % of calls\n"
            "app-1 → bank asks POST /v1/charges\n"
            "FAULT partition\n"
            "FAULT crash\n"
            "bank PAYS OUT 5.00 for p5.0 under key charge-p5.0-1-1\n"
            "bank → app-1 answers 200 to POST /v1/charges\n"
            "app-1 → bank asks POST /v1/charges\n"
            "bank PAYS OUT 5.00 for p5.0 under key charge-p5.0-1-2\n");
  EXPECT_EQ(told(story, gist_of(story, violation, 3)),
            "FAULT bank executes but does not answer 30 % of calls\n"
            "FAULT partition\n"
            "bank PAYS OUT 5.00 for p5.0 under key charge-p5.0-1-2\n");
}

TEST(StoryWithoutANarration, HasTheHeadlinesOfTheRelease) {
  const Story story;
  Words words(story);
  EXPECT_EQ(words.headline("S3"), "A user was charged more than once");
  EXPECT_EQ(words.headline("S999"), "A property was violated");
  EXPECT_EQ(words.headline("votes count once"), "Does not hold: votes count once");
}

TEST(StoryWithoutANarration, HasEachOfFewFaultsOnce) {
  Story story = sliced_without_a_narration(3);
  Violation& violation = story.violations.front();
  const std::string before = told(story, violation.steps);
  EXPECT_NE(before.find("FAULT pause on ledger-2"), std::string::npos) << before;
  blame(story, violation, {});
  EXPECT_EQ(told(story, violation.steps), before);
}

TEST(StoryWithoutANarration, EndsWithAnyMemberOfOne) {
  Story story = paper_story();
  story.narration = {.regions = {"home"}};
  EXPECT_EQ(Words(story).headline("S3"), "Does not hold: S3");
}

}  // namespace
}  // namespace story::released_test
