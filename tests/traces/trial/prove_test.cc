// `prove` in the program of a trial.
#include <gtest/gtest.h>

#include <cstdio>

#include "tests/support/folder.h"
#include "tests/traces/trial/captured.h"
#include "tests/traces/trial/shop.h"
#include "traces/trial/program.h"

namespace trial_test {
namespace {

trial::Trial small_shop(Bug bug) {
  trial::Trial small = shop(bug);
  small.steps = [](simnet::Random&) {
    return std::vector<trial::Step>{{1000, "buy", {{"who", "customer-1"}}}};
  };
  return small;
}

// It counts what it is told over datagrams, and takes two failures for one too many.
class Tally : public trial::Scene {
 public:
  Tally(trial::Run& run, std::uint64_t crashes_max) : run_(run), crashes_max_(crashes_max) {
    run.add({.name = "counter", .program = [&run](simnet::Host& host) {
               run.tell(host, "starts");
               return std::shared_ptr<void>();
             }});
    run.add({.name = "sender",
             .program = [](simnet::Host&) { return std::shared_ptr<void>(); },
             .spared = true});
  }

  void act(const trial::Step& /*step*/) override {
    ++sent_;
    simnet::Network& network = run_.world().network();
    network.send(network.link(2, 1), {.type = simnet::Packet::Type::datagram,
                                      .bytes = simnet::Payload::copy_of("one")});
  }

  void end() override {
    if (run_.world().network().statistics().delivered > 1) {
      run_.violated("it counts once", sent_ > 1 ? "it was sent twice" : "it came twice");
    }
    if (run_.world().statistics().process_crashes > crashes_max_) {
      run_.violated("it survives", "it crashed too often");
    }
  }

 private:
  trial::Run& run_;
  const std::uint64_t crashes_max_;
  int sent_ = 0;
};

trial::Trial tally(std::vector<faults::Kind> kinds, std::uint64_t crashes_max = 2) {
  return {.name = "tally",
          .begin = [=](trial::Run& run) { return std::make_unique<Tally>(run, crashes_max); },
          .steps = [](simnet::Random&) { return std::vector<trial::Step>{{1000, "send"}}; },
          .kinds = std::move(kinds)};
}

class TrialProve : public testing::Test {
 protected:
  int run(const trial::Trial& trial, std::vector<std::string> words) {
    std::string err;
    return run_captured(trial, std::move(words), out_, err);
  }
  int prove(const trial::Trial& trial, std::vector<std::string> words = {}) {
    words.insert(words.begin(), {"prove", "--json", "--findings", folder_.path()});
    const int code = run(trial, std::move(words));
    last_ = faults::parse_json(out_, "output").at("searches").back();
    return code;
  }
  bool says(const char* part) const {
    return last_.value("message", "").find(part) != std::string::npos;
  }

  support::Folder folder_;
  std::string out_;
  faults::Json last_;
};

TEST_F(TrialProve, ACorrectShopHoldsWithAndWithoutForks) {
  trial::Trial correct = small_shop(Bug::none);
  EXPECT_EQ(prove(correct), 0) << out_;
  const faults::Json counts = last_.at("counts");
  EXPECT_EQ(counts.at("lost messages"), 3) << "the request to connect, the request and the answer";
  EXPECT_GT(counts.at("crashes"), 0);
  correct.may_fork = true;
  EXPECT_EQ(prove(correct), 0) << out_;
  EXPECT_EQ(last_.at("counts"), counts);
}

TEST_F(TrialProve, TheSecondSaleIsFoundWithAndWithoutForks) {
  trial::Trial wrong = small_shop(Bug::sells_again);
  EXPECT_EQ(prove(wrong), 1) << out_;
  const faults::Json plain = last_;
  EXPECT_TRUE(says("customer-1 has bought twice")) << out_;
  EXPECT_EQ(run(wrong, {"replay", "--verify", plain.at("file")}), 1) << out_;
  wrong.may_fork = true;
  EXPECT_EQ(prove(wrong), 1) << out_;
  EXPECT_EQ(last_.at("message"), plain.at("message"));
  EXPECT_EQ(last_.at("counts"), plain.at("counts"));
}

TEST_F(TrialProve, AFailureThatNeedsNoFaultSaysSo) {
  EXPECT_EQ(prove(shop(Bug::spoils)), 1) << out_;
  EXPECT_TRUE(says("without any fault")) << out_;
  EXPECT_EQ(prove(shop(Bug::crashes)), 5) << out_;
  EXPECT_TRUE(says("the run dies")) << out_;
}

TEST_F(TrialProve, ADatagramIsDoubledIfTheTrialAllowsIt) {
  EXPECT_EQ(prove(tally({faults::Kind::partition})), 0) << out_;
  EXPECT_EQ(prove(tally({faults::Kind::degrade})), 1) << out_;
  EXPECT_TRUE(says("from sender to counter at 1.000 s is doubled: it came twice")) << out_;
}

TEST_F(TrialProve, AStepIsRepeatedIfTheTrialAllowsIt) {
  trial::Trial trial = tally({faults::Kind::partition});
  trial.may_repeat = [](const trial::Step& step) { return step.what == "send"; };
  EXPECT_EQ(prove(trial), 1) << out_;
  EXPECT_TRUE(says("the step send at 1.000 s is repeated: it was sent twice")) << out_;
}

TEST_F(TrialProve, ASecondFaultMayStrikeWhatOnlyTheFirstHasCaused) {
  trial::Trial trial = tally({faults::Kind::crash}, 1);
  trial.may_fork = true;
  EXPECT_EQ(prove(trial), 0) << out_;
  EXPECT_EQ(prove(trial, {"--faults", "2"}), 1) << out_;
  EXPECT_TRUE(says("at 0.000 s, and counter crashes after its task 1 at 4.000 s")) << out_;
}

}  // namespace
}  // namespace trial_test
