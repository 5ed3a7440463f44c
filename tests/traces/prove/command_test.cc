// `drawproof prove` as its users meet it.
#include <gtest/gtest.h>

#include <csignal>
#include <filesystem>
#include <fstream>

#include "faults/input.h"
#include "tests/support/directories.h"
#include "tests/traces/program.h"

namespace cli_test {
namespace {

class Prove : public testing::Test {
 protected:
  Ended prove(std::vector<std::string> words, const std::string& program = drawproof()) const {
    words.insert(words.begin(), {"prove", "--findings", folder_.path()});
    return run_program(program, words);
  }
  static faults::Json searches_of(const Ended& ended) {
    return faults::parse_json(ended.out, "output").at("searches");
  }
  static bool says(const std::string& text, const std::string& part) {
    return text.find(part) != std::string::npos;
  }

  Folder folder_;
};

TEST_F(Prove, SaysProvedOnlyWithBoundsAndScope) {
  const Ended ended = prove({"--buyers", "2", "--keys", "1", "--path", "bank", "--faults", "0"});
  EXPECT_EQ(ended.code, 0) << ended.err;
  for (const char* part : {"2 buyers, 1 ticket, 1 payment key each, built-in bank", "states ",
                           "\nReal code ", "\nModelled ", "The replicas agree on one log",
                           "\nLeft out ", "record_payout", "PROVED within the bounds"}) {
    EXPECT_TRUE(says(ended.out, part)) << part << ended.out;
  }
}

TEST_F(Prove, CountsTheSameWithAnyNumberOfJobs) {
  const auto counts = [&](const char* jobs) {
    const faults::Json searches =
        searches_of(prove({"--keys", "1", "--path", "provider", "--from", "2.05", "--until", "2.06",
                           "--json", "--jobs", jobs}));
    EXPECT_EQ(searches.size(), 2U);
    return std::pair(searches.at(0).at("counts"), searches.at(1).at("counts"));
  };
  EXPECT_EQ(counts("1"), counts("3"));
}

TEST_F(Prove, ShardsMakeEachRunOnceAndProveNothingAlone) {
  const auto runs = [&](const char* shard) {
    const Ended ended =
        prove({"--only", "faults", "--from", "2", "--until", "2.06", "--json", "--shard", shard});
    return searches_of(ended).at(0).at("counts").at("runs").get<int>();
  };
  const int first = runs("0/2");
  const int second = runs("1/2");
  EXPECT_GT(std::min(first, second), 0);
  EXPECT_EQ(first + second, runs("0/1"));
  const Ended part = prove({"--buyers", "1", "--faults", "0", "--shard", "1/3"});
  EXPECT_EQ(part.code, 0);
  EXPECT_FALSE(says(part.out, "PROVED")) << part.out;
  EXPECT_FALSE(says(part.out, "built-in bank")) << part.out;
}

TEST_F(Prove, IsIncompleteWhenTimeOrMemoryEnds) {
  const std::string junit = folder_.file("report.xml");
  const Ended late =
      prove({"--buyers", "3", "--keys", "3", "--path", "bank", "--time", "1s", "--junit", junit});
  EXPECT_EQ(late.code, 6);
  EXPECT_TRUE(says(late.out, "the time is over (--time)")) << late.out;
  EXPECT_FALSE(says(late.out, "PROVED"));
  std::ifstream file(junit);
  EXPECT_TRUE(
      says({std::istreambuf_iterator<char>(file), {}}, R"(tests="2" failures="0" errors="2")"));
  const Ended full = prove({"--path", "bank", "--faults", "0", "--memory", "10"});
  EXPECT_EQ(full.code, 6);
  EXPECT_TRUE(says(full.out, "it needs more memory (--memory); nothing fails within 0 steps"))
      << full.out;
}

TEST_F(Prove, NoFaultAtAllProvesNothing) {
  const Ended ended = prove({"--only", "faults", "--from", "7.99", "--until", "7.995"});
  EXPECT_EQ(ended.code, 6);
  EXPECT_TRUE(says(ended.out, "nothing that a fault may strike")) << ended.out;
}

TEST_F(Prove, ReportsWhatItHasWhenInterrupted) {
  const Ended ended =
      run_program(drawproof(), {"prove", "--buyers", "3", "--keys", "3", "--path", "bank"}, SIGINT,
                  std::chrono::seconds(2));
  EXPECT_EQ(ended.code, 130);
  EXPECT_TRUE(says(ended.out, "INCONCLUSIVE")) << ended.out;
}

TEST_F(Prove, RefusesWhatCannotFitOrMakesNoSense) {
  expect_refused({"prove", "--buyers", "9", "--path", "bank"},
                 "expected bounds that fit into 4000 MB");
  expect_refused({"prove", "--buyers", "0"}, "--buyers");
  expect_refused({"prove", "--keys", "4"}, "--keys");
  expect_refused({"prove", "--faults", "3"}, "--faults");
  expect_refused({"prove", "--path", "cash"}, "--path: expected one of bank, provider, page");
  expect_refused({"prove", "--path", "bank", "--also", "disputes"},
                 "need the path provider or page");
  expect_refused({"prove", "--only", "faults", "--faults", "0"}, "nothing to search");
  expect_refused({"prove", "--only", "faults", "--from", "100"}, "--from: expected less than 8 s");
  expect_refused({"prove", "--only", "faults", "--also", "payouts"}, "--also");
  expect_refused({"prove", "--only", "orders", "--seed", "2"}, "--seed: it is about faults");
  expect_refused({"prove", "--junit", folder_.file("no/such.xml")}, "--junit");
}

class ProveABug : public Prove {
 protected:
  static std::string with_bug(const char* id) {
    return support::build_directory() + "/bugs/drawproof-" + id;
  }
  void SetUp() override {
    if (!std::filesystem::exists(with_bug("M25"))) {
      GTEST_SKIP() << "the target `bugs` was not built";
    }
  }
};

TEST_F(ProveABug, AShortestPathIsSavedAndReplayed) {
  const Ended found = prove({"--path", "bank", "--json"}, with_bug("M15"));
  EXPECT_EQ(found.code, 1);
  const faults::Json search = searches_of(found).back();
  EXPECT_EQ(search.at("property"), "S1");
  EXPECT_EQ(search.at("counts").at("steps"), 2);
  const std::string file = search.at("file");
  const Ended again = run_program(with_bug("M15"), {"replay", "--verify", file});
  EXPECT_EQ(again.code, 1);
  EXPECT_TRUE(says(again.out, "2  buyer-2 holds a ticket -> HELD")) << again.out;
  const Ended mended = run_drawproof({"replay", file});
  EXPECT_EQ(mended.code, 0);
  EXPECT_TRUE(says(mended.out, "2  buyer-2 holds a ticket -> sold_out")) << mended.out;
  EXPECT_EQ(run_drawproof({"replay", "--verify", file}).code, 4);
  expect_refused({"replay", file, "--without", "all"}, "is a path of `prove`");
  expect_refused({"view", file}, "got a path of `prove`");
}

TEST_F(ProveABug, TheStepsThatOnlySendAreToldToo) {
  const Ended found = prove({"--buyers", "1", "--path", "bank", "--faults", "0"}, with_bug("M26"));
  EXPECT_EQ(found.code, 1);
  EXPECT_TRUE(says(found.out, "+  a worker sends charge-p11.0-1 to the bank: no answer"))
      << found.out;
}

TEST_F(ProveABug, MoneyThatNeverComesBackIsAFailureOfLiveness) {
  const Ended found = prove(
      {"--buyers", "1", "--keys", "1", "--path", "page", "--also", "failed-refunds", "--json"},
      with_bug("F07"));
  EXPECT_EQ(found.code, 3);
  EXPECT_TRUE(says(found.out, "money that is owed does not come back")) << found.out;
  EXPECT_EQ(
      run_program(with_bug("F07"), {"replay", "--verify", searches_of(found).back().at("file")})
          .code,
      3);
}

TEST_F(ProveABug, ASingleFaultIsSavedAsATrace) {
  const Ended found = prove({"--only", "faults", "--json"}, with_bug("R02"));
  EXPECT_EQ(found.code, 1);
  const std::string file = searches_of(found).back().at("file");
  EXPECT_EQ(faults::read_json_file(file).at("plan").at("faults").size(), 1U);
  EXPECT_EQ(run_program(with_bug("R02"), {"replay", "--quiet", "--verify", file}).code, 1);
  EXPECT_EQ(run_drawproof({"replay", "--quiet", file}).code, 0);
}

TEST_F(Prove, ADamagedPathIsRefusedWithItsPlace) {
  const auto path = [&](const std::string& bounds, const std::string& events) {
    return folder_.write(
        "path.json",
        "\xEF\xBB\xBF{\"format\": \"drawproof-path\", \"version\": 1,\r\n\"bounds\": " + bounds +
            ", \"events\": " + events + "}");
  };
  const std::string bounds = R"({"buyers": 1, "tickets": 1, "keys": 1, "path": "bank"})";
  const Ended other =
      run_drawproof({"replay", path(bounds, R"(["buyer-1 holds a ticket", "it rains"])")});
  EXPECT_EQ(other.code, 0);
  EXPECT_TRUE(says(other.out, "step 2 of 2 cannot happen in this program: it rains")) << other.out;
  expect_refused({"replay", path(bounds, "[1]")}, "events");
  expect_refused({"replay", path(R"({"buyers": 10})", R"(["x"])")}, "bounds.buyers");
}

}  // namespace
}  // namespace cli_test
