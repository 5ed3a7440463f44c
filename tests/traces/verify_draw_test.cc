// `verify-draw`: the record of a run is correct, a forged one is not, and what is no record is
// refused.
#include <gtest/gtest.h>

#include "faults/input.h"
#include "system/lottery/protocol/messages.h"
#include "system/rpc/codec.h"
#include "tests/traces/program.h"

namespace cli_test {
namespace {

class VerifyDraw : public testing::Test {
 protected:
  VerifyDraw() {
    const std::string file = folder.path() + "/draws.json";
    const Ended run = run_drawproof(
        {"run", "--scenario", "quick", "--no-faults", "--seed", "2", "--save-draws", file});
    EXPECT_EQ(run.code, 0) << run.err;
    EXPECT_NE(run.out.find("verify-draw " + file), std::string::npos);
    record = faults::read_json_file(file);
  }
  template <class Change>
  Ended with(Change change) {
    faults::Json json = record;
    change(json["draws"][0]);
    return run_drawproof({"verify-draw", folder.write("changed.json", json.dump())});
  }

  Folder folder;
  faults::Json record;
};

TEST_F(VerifyDraw, TheRecordOfARunIsCorrect) {
  const Ended ended = with([](faults::Json&) {});
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  EXPECT_NE(ended.out.find("correct"), std::string::npos);
}

TEST_F(VerifyDraw, AForgedRecordIsWrong) {
  const auto forged = [&](auto change) {
    const Ended ended = with(change);
    EXPECT_EQ(ended.code, 1) << ended.out << ended.err;
    EXPECT_NE(ended.out.find("WRONG"), std::string::npos);
  };
  forged([](faults::Json& draw) { draw["numbers"][0] = draw["numbers"][1]; });
  forged([](faults::Json& draw) { draw["seed"] = ""; });
  forged([](faults::Json& draw) { draw["tickets"][0]["owner"] = "me"; });
  forged([](faults::Json& draw) { draw["tiers"][0]["amount"] = 5'000'000; });
  forged([](faults::Json& draw) { draw["beacon_value"] = draw["root"]; });
  forged([](faults::Json& draw) {
    draw["seed"] = "";
    draw["numbers"] = {1};
  });
}

TEST_F(VerifyDraw, WhatIsNoRecordIsRefusedByName) {
  const auto refused = [&](const std::string& member, auto change) {
    const Ended ended = with(change);
    EXPECT_EQ(ended.code, 2) << member << ended.out;
    EXPECT_NE(ended.err.find("draws[0]." + member), std::string::npos) << ended.err;
  };
  refused("state", [](faults::Json& draw) { draw["state"] = "settled"; });
  refused("root", [](faults::Json& draw) { draw["root"] = "zz"; });
  refused("beacon_value", [](faults::Json& draw) { draw["beacon_value"] = ""; });
  refused("beacon", [](faults::Json& draw) { draw["beacon"]["known_round"] = 1; });
  refused("game", [](faults::Json& draw) { draw["game"]["kind"] = "roulette"; });
  refused("tickets[1].number", [](faults::Json& draw) { draw["tickets"][1]["number"] = 7; });
  refused("tickets[0].price", [](faults::Json& draw) { draw["tickets"][0]["price"] = -1; });
  refused("jackpot", [](faults::Json& draw) { draw["jackpot"] = INT64_MAX; });
}

TEST(VerifyDrawOfTheWebsite, SaysThatTheResultLacksTheTickets) {
  const Folder folder;
  const std::string file = folder.write("result.json", rpc::encode(lottery::DrawResultView()));
  expect_refused({"verify-draw", file}, "expected a record with the tickets");
  expect_refused({"verify-draw", file}, "--save-draws");
}

}  // namespace
}  // namespace cli_test
