// The guided search on a trial whose failure plain seeds hardly ever reach.
#include <gtest/gtest.h>
#include <unistd.h>

#include "tests/support/folder.h"
#include "tests/traces/trial/captured.h"

namespace trial_test {
namespace {

// It opens when the digit 0 is pressed ten times in a row: in one seed of 60,000.
class Lock : public trial::Scene {
 public:
  Lock(trial::Run& run, bool crashes) : run_(run), crashes_(crashes) {
    run.add({.name = "lock", .program = [](simnet::Host&) { return std::make_shared<int>(); }});
  }
  void act(const trial::Step& step) override {
    right_ = step.what == "0" ? right_ + 1 : 0;
    run_.in_state({right_});
    if (right_ == 10 && crashes_) {
      _exit(9);
    } else if (right_ == 10) {
      run_.violated("the lock stays shut", "it is open");
    }
  }

 private:
  trial::Run& run_;
  bool crashes_;
  std::int64_t right_ = 0;
};

class TrialSearch : public testing::Test {
 protected:
  int command(std::vector<std::string> words) {
    std::string err;
    return run_captured(lock, std::move(words), out, err);
  }
  faults::Json findings(const char* mode, const char* runs) {
    command({"fuzz", "--search", mode, "--runs", runs, "--seed-base", "1", "--jobs", "1",
             "--shrink", "0", "--stop-at-first", "--json", "--db",
             folder.file(std::string(mode) + ".db"), "--findings", folder.file(mode)});
    return faults::Json::parse(out).at("findings");
  }

  support::Folder folder;
  bool crashes = false;
  std::string out;
  trial::Trial lock{
      .name = "lock",
      .begin = [this](trial::Run& run) { return std::make_unique<Lock>(run, crashes); },
      .steps =
          [](simnet::Random& random) {
            std::vector<trial::Step> steps;
            for (std::int64_t at_ms = 1000; at_ms <= 30'000; at_ms += 1000) {
              steps.push_back({at_ms, std::to_string(random.below(4))});
            }
            return steps;
          },
      .kinds = std::vector<faults::Kind>(),
      .may_mix_steps = true};
};

TEST_F(TrialSearch, FollowsAbstractStatesToAFailureWhoseTraceReplays) {
  const faults::Json found = findings("guided", "2000");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].at("branch"), true);
  const std::string trace = found[0].at("trace");
  EXPECT_NE(found[0].at("reproduce").get<std::string>().find(" replay "), std::string::npos);
  EXPECT_EQ(command({"replay", trace}), 1) << out;
  command({"explain", trace});
  EXPECT_NE(out.find("lock, branch of seed " + found[0].at("seed").dump()), std::string::npos)
      << out;
  EXPECT_EQ(command({"shrink", trace, "-o", folder.file("small.json")}), 0) << out;
  EXPECT_EQ(faults::read_json_file(folder.file("small.json")).at("workload").at("steps").size(),
            10U);
  EXPECT_EQ(command({"run", "--seed", found[0].at("seed").dump()}), 0) << out;
}

TEST_F(TrialSearch, ABranchWhoseProcessDiesLeavesATrace) {
  crashes = true;
  const faults::Json found = findings("guided", "2000");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].at("kind"), "crashed");
  crashes = false;
  EXPECT_EQ(command({"replay", found[0].at("trace")}), 1) << out;
}

TEST_F(TrialSearch, StepsAreMixedOnlyIfTheTrialAllowsIt) {
  lock.may_mix_steps = false;
  EXPECT_TRUE(findings("guided", "1000").empty());
  EXPECT_GT(faults::Json::parse(out).at("search").at("branches"), 0);
}

}  // namespace
}  // namespace trial_test
