// `drawproof bugs`, and what the correct program says about the trace of a planted bug.
#include <gtest/gtest.h>

#include <filesystem>

#include "faults/input.h"
#include "tests/support/directories.h"
#include "tests/traces/program.h"

namespace cli_test {
namespace {

const std::string kTraceOfM25 =
    support::source_directory() + "/traces/corpus/M25-fresh-key-per-try.json";

bool mentions(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

class PlantedBugs : public testing::Test {
 protected:
  void SetUp() override {
    if (!std::filesystem::exists(support::build_directory() + "/bugs/drawproof-M25")) {
      GTEST_SKIP() << "the target `bugs` was not built";
    }
  }

  // A catalogue with M25, which needs a fault and so escapes some seeds of `quick`.
  std::string catalogue(const std::string& more) const {
    return folder_.write("bugs.json", R"({"version": 1, "bugs": [{"id": "M25", "name": "fresh",
      "file": "system/worker.cc", "search": "\"seed\": 7,", "replace": "\"seeds\": 8", )" +
                                          more + R"("caught_by": ["S3"], "needs_fault": true,
      "fast": true, "scenario": "quick", "seeds": 100, "fault": "lost reply", "source": "ours"}]})");
  }

  Folder folder_;
};

TEST_F(PlantedBugs, TheStoredSeedIsReplacedWhenAnotherCatchesTheBug) {
  const auto stored = [](const std::string& file) {
    run_drawproof({"bugs", "--catalogue", file, "--caught-only", "--store-seeds"});
    return faults::read_json_file(file);
  };
  const faults::Json fresh = stored(catalogue(""));
  EXPECT_EQ(stored(catalogue(R"("seed" : 1, )")), fresh);
}

TEST_F(PlantedBugs, TheSeedThatCatchesOneIsStoredAndThenGoesFirst) {
  const std::string file = catalogue("");
  const faults::Json before = faults::read_json_file(file);
  const Ended first =
      run_drawproof({"bugs", "--catalogue", file, "--caught-only", "--store-seeds"});
  EXPECT_EQ(first.code, 0) << first.out << first.err;
  faults::Json after = faults::read_json_file(file);
  EXPECT_GT(after["bugs"][0].value("seed", 1), 1);
  after["bugs"][0].erase("seed");
  EXPECT_EQ(after, before);

  const Ended second = run_drawproof({"bugs", "--catalogue", file, "--caught-only"});
  EXPECT_TRUE(mentions(second.out, "killed         1 ")) << second.out;
  EXPECT_TRUE(mentions(second.out, "not asked")) << second.out;
  EXPECT_FALSE(mentions(second.out, "another seed")) << second.out;
}

TEST_F(PlantedBugs, FilesChooseAmongThem) {
  const std::string other = folder_.write("other.cc", "");
  const Ended none = run_drawproof({"bugs", "--catalogue", catalogue(""), "--in", other});
  EXPECT_EQ(none.code, 0);
  EXPECT_EQ(last_line(none.out), "These files have no planted bug to run");
  const Ended one = run_drawproof({"bugs", "--catalogue", catalogue(""), "--seeds", "1..1",
                                   "--caught-only", "--in", other, "./system/worker.cc"});
  EXPECT_TRUE(mentions(last_line(one.out), " of 1 planted bugs")) << one.out;
  expect_refused({"bugs", "--catalogue", catalogue(""), "--in", "system/wroker.cc"},
                 "--in: there is no file");
}

TEST(ListOfPlantedBugs, HasThoseThatAreChosen) {
  const std::string all = support::source_directory() + "/properties/bugs.json";
  const Ended one = run_drawproof({"bugs", "--catalogue", all, "--list", "--filter", "M25"});
  EXPECT_TRUE(one.out.starts_with("M25 ")) << one.out;
  EXPECT_EQ(lines_in(one.out), 3U);
}

TEST_F(PlantedBugs, AStoredSeedLiesWithinTheSeeds) {
  expect_refused({"bugs", "--catalogue", catalogue("\"seed\": 101,")}, "bugs[0].seed: expected");
}

TEST_F(PlantedBugs, TheirOwnProgramNamesNoDemo) {
  const Ended replayed = run_program(support::build_directory() + "/bugs/drawproof-M25",
                                     {"replay", "--quiet", kTraceOfM25});
  EXPECT_EQ(replayed.code, 1) << "this trace must fail; renew it";
  EXPECT_TRUE(mentions(replayed.out, "planted bug M25")) << replayed.out;
  EXPECT_FALSE(mentions(replayed.out, "tests/demo")) << replayed.out;
}

TEST(TraceOfAPlantedBug, ReplayNamesTheDemoAndExplainTheBug) {
  const Folder folder;
  const Ended replayed = run_drawproof({"replay", "--quiet", kTraceOfM25});
  EXPECT_EQ(replayed.code, 0);
  EXPECT_TRUE(after(replayed.out, "See it fail    ").starts_with("tests/demo M25 "))
      << replayed.out;
  for (const char* budget : {"0", "5s"}) {
    const Ended explained = run_drawproof(
        {"explain", kTraceOfM25, "--budget", budget, "--output", folder.file("small.json")});
    EXPECT_NE(explained.code, 0);
    EXPECT_TRUE(mentions(explained.err, "planted bug M25")) << explained.err;
  }
}

TEST(TraceOfAPlantedBug, EachOfTheCorpusNamesItsBug) {
  int planted = 0;
  for (const auto& entry :
       std::filesystem::directory_iterator(support::source_directory() + "/traces/corpus")) {
    const std::string name = entry.path().filename();
    if (name.find('-') == 3 && std::isupper(name.front()) != 0) {
      const Ended replayed = run_drawproof({"replay", "--quiet", "--until", "0", entry.path()});
      EXPECT_TRUE(mentions(replayed.out, "tests/demo " + name.substr(0, 3)))
          << name << replayed.err;
      ++planted;
    }
  }
  EXPECT_GT(planted, 0);
}

TEST(TraceOfAPlantedBug, ANoteBecomesNoCommand) {
  const Folder folder;
  faults::Json trace = faults::read_json_file(kTraceOfM25);
  trace["note"] = "planted bug $(reboot)";
  const Ended replayed = run_drawproof({"replay", "--quiet", folder.write("t.json", trace.dump())});
  EXPECT_EQ(replayed.code, 0) << replayed.err;
  EXPECT_FALSE(mentions(replayed.out, "tests/demo")) << replayed.out;
}

}  // namespace
}  // namespace cli_test
