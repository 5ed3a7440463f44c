// Explanations name the faults that a failure needs, and `replay` adds and removes faults.
#include <gtest/gtest.h>

#include "faults/input.h"
#include "tests/traces/lossy.h"
#include "traces/causes/rerun.h"

namespace cli_test {
namespace {

using faults::Json;

Json verdict_of_replay(const Folder& folder, const std::string& name, const Json& trace) {
  folder.write(name, trace.dump());
  return Json::parse(last_line(run_in(folder, {"replay", name, "--quiet", "--json"}).out))
      .at("verdict");
}

TEST(WhatIf, TheBanksLostDiskIsNamedAndNoFaultThatIsNotNeeded) {
  const Folder folder;
  const Ended ended = run_in(folder, {"run", "--scenario", "./lossy.json", "--seed",
                                      save_double_charge(folder), "--json"});
  const Json told = Json::parse(ended.out).at("explanation");
  const auto count = [&](const char* list, const std::string& words) {
    return std::ranges::count_if(told.at(list),
                                 [&](const Json& step) { return has(step.at("what"), words); });
  };
  EXPECT_EQ(count("causes", "disk loss on bank"), 1) << told;
  EXPECT_EQ(count("steps", "CHARGES"), 2) << told;
  const Json small = faults::read_json_file(folder.file(told.at("trace")));
  ASSERT_EQ(small.at("plan").at("faults").size(), told.at("causes").size());
  EXPECT_EQ(verdict_of_replay(folder, "only.json", small).at("property"), "S3");
  for (std::size_t i = 0; i < told.at("causes").size(); ++i) {
    Json without = small;
    without.at("plan").at("faults").erase(i);
    const Json verdict = verdict_of_replay(folder, "without.json", without);
    EXPECT_NE(verdict.value("property", ""), "S3");
    EXPECT_EQ(verdict.at("outcome") == "holds", told.at("causes").at(i).at("without") == "holds");
  }
  const Ended replayed = run_in(folder, {"replay", told.at("trace"), "--quiet"});
  EXPECT_TRUE(has(replayed.out, "disk loss on bank, for 1.00 s, without it: ")) << replayed.out;
}

TEST(WhatIf, WithoutEvidenceNoFaultIsNamed) {
  const Folder folder;
  save_double_charge(folder);
  const Ended cut = run_in(folder, {"explain", "whole.json", "--brief", "--budget", "2runs"});
  EXPECT_TRUE(has(cut.out, "Cause          not known: the budget ended with ")) << cut.out;
  const Ended whole = run_in(folder, {"explain", "whole.json", "--brief", "--budget", "0"});
  EXPECT_TRUE(has(whole.out, "Cause          not known: some of its ")) << whole.out;
  for (const Ended& ended : {cut, whole}) {
    EXPECT_FALSE(has(ended.out, "FAULT") || has(ended.out, "Needed")) << ended.out;
  }
}

TEST(WhatIf, TheExplanationDoesNotDependOnTheJobs) {
  const Folder folder;
  save_double_charge(folder);
  const auto with = [&](const char* jobs) {
    return run_in(folder,
                  {"explain", "whole.json", "--brief", "--budget", "50runs", "--jobs", jobs})
        .out;
  };
  const std::string alone = with("1");
  EXPECT_TRUE(has(alone, "Needed")) << alone;
  EXPECT_EQ(with("3"), alone);
}

TEST(WhatIf, AFaultIsRemovedAndPutBack) {
  const Folder folder;
  save_double_charge(folder);
  const Ended without = run_in(folder, {"replay", "--without", "disk_loss:bank", "whole.json",
                                        "--quiet", "--save-trace", "without.json"});
  EXPECT_EQ(without.code, 0) << without.out << without.err;
  EXPECT_TRUE(after(without.out, "Before         ").starts_with("safety_violated S3"));
  EXPECT_EQ(after(without.out, "Now            "), "holds");
  EXPECT_TRUE(after(without.out, "Events         ").starts_with("the first that differs is #"));
  EXPECT_EQ(run_in(folder, {"replay", "without.json", "--quiet", "--verify"}).code, 0);

  const Ended with =
      run_in(folder, {"replay", "without.json", "--quiet", "--with", "disk_loss:bank@30+1"});
  EXPECT_EQ(with.code, 1) << with.out << with.err;
  EXPECT_EQ(after(with.out, "Now            "), after(without.out, "Before         "));
  EXPECT_TRUE(
      after(with.out, "Run it again   ").ends_with("without.json --with disk_loss:bank@30+1") ||
      after(with.out, "Run it again   ").ends_with("without.json --with 'disk_loss:bank@30+1'"))
      << with.out;
}

TEST(WhatIf, EventsWithTheSameWordsShowTheMemberThatDiffers) {
  story::Story a;
  a.hosts = {{"db-1", "server", "here"}};
  a.narration.describe = [](const story::Event&) { return "appends"; };
  story::Story b = a;
  a.events = {{1, 0, "appended", R"({"index":3,"hash":"aa"})"}};
  b.events = {{1, 0, "appended", R"({"index":3,"hash":"ab"})"}};
  const std::string text = commands::first_difference(a, "A", b, "B");
  EXPECT_TRUE(has(text, R"(db-1 appends, "hash":"aa")") &&
              has(text, R"(db-1 appends, "hash":"ab")"))
      << text;
}

TEST(WhatIf, DiffGivesTheVerdictOfAnEditedTrace) {
  const Folder folder;
  save_double_charge(folder);
  Json edited = faults::read_json_file(folder.file("whole.json"));
  edited.at("plan").at("faults") = Json::array();
  folder.write("edited.json", edited.dump());
  const Ended ended = run_in(folder, {"diff", "whole.json", "edited.json"});
  const std::string of_b = ended.out.substr(ended.out.find("\nB "));
  EXPECT_TRUE(has(of_b, "\n               holds at ")) << ended.out;
  EXPECT_FALSE(has(of_b, "safety_violated S3")) << ended.out;
  EXPECT_EQ(after(ended.out, "Out of date    "), "the file B has another result: safety_violated");
}

TEST(WhatIf, WrongFaultsAreRefused) {
  const Folder folder;
  const std::string file = folder.file("t.json");
  run_drawproof({"run", "--scenario", "quick", "--seed", "1", "--no-faults", "--save-trace", file});
  const auto refused = [&](const char* option, const char* value, const std::string& message) {
    expect_refused({"replay", file, option, value}, message);
  };
  refused("--without", "1", "--without: expected one of the 0 faults of the trace, got \"1\"");
  refused("--without", "crsh", "expected one of crash, ");
  refused("--without", "crash@soon", "--without: expected virtual seconds");
  refused("--with", "crash:app-1", "--with: expected KIND:HOSTS@SECONDS");
  refused("--with", "crash:app-9@1", "there is no host \"app-9\"");
  refused("--with", "partition:app-1@1", "peers");
  refused("--with", "crash:app-1@1:colour=red", "colour");
  refused("--with", "crash:app-1@61", "--with: expected a time up to 60 s");
  refused("--with", "{\"kind\":", "--with");
  refused("--save-trace", file.c_str(), "exists");
}

}  // namespace
}  // namespace cli_test
