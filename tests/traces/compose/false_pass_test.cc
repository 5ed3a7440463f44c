// The projects in false_passes/ tempt a command to hold, to say "fixed" or to stay silent although
// their mistake is there. false_passes/run has those that need PostgreSQL or take longer.
#include "faults/input.h"
#include "tests/traces/compose/racing_shop.h"

namespace compose_command_test {
namespace {

class FalsePass : public ComposeCommand {
 protected:
  // Repairs the project no-fsync.
  void sync_the_orders() {
    edit("app/shop.py", "orders.write(order + \"\\n\")",
         "orders.write(order + \"\\n\"); orders.flush(); __import__(\"os\").sync()");
  }
  // The trace of the line "See it".
  static std::string trace_in(const Ended& ended) {
    const std::string rest = cli_test::after(ended.out, "drawproof view ");
    return rest.substr(0, rest.find(' '));
  }
};

TEST_F(FalsePass, APowerLossUndoesARenameInAFolderThatTwoServicesMount) {
  copy("shared-code");
  expect({"test"}, 1, {"is given out twice", "power loss on counter"});
}

TEST_F(FalsePass, FaultsAtFixedTimesProveNoFix) {
  copy("timed-fault");
  const std::string trace = trace_in(expect({"test"}, 1));
  const Variable later("WARM_UP", "10");
  const Ended ended = expect({"replay", trace, "--quiet"}, 0, {"could not be reproduced"});
  EXPECT_FALSE(has(ended.out, "fixed:"));
}

TEST_F(FalsePass, AnEditOfAFileWithoutAHashMovesTheFault) {
  copy("root-folder");
  const std::string trace = trace_in(expect({"test"}, 1));
  edit("files/srv/shop.sh", "# pay 1", "pay 1");
  expect({"replay", trace, "--quiet"}, 1, {"still fails, with fault 1 at request 2"});
}

TEST_F(FalsePass, ASecondChargeWithAnotherDescriptionIsNoFix) {
  copy("root-folder");
  const std::string trace = trace_in(expect({"test"}, 1));
  edit("files/srv/shop.sh", "amount=4500", "description=$2&amount=4500");
  expect({"replay", trace, "--quiet"}, 1, {"still fails"});
}

TEST_F(FalsePass, ASecondChargeOfAnotherAmountIsNoFix) {
  copy("root-folder");
  const std::string trace = trace_in(expect({"test"}, 1));
  edit("files/srv/shop.sh", "amount=4500", "amount=450${#2}");
  expect({"replay", trace, "--quiet"}, 1, {"still fails"});
}

TEST_F(FalsePass, TheMarkOfAFixedTraceIsHiddenFromServices) {
  copy("fixed-mark");
  expect({"fuzz", ".", "--runs", "1"}, 1);
  const Variable fixed("OK", "yes");
  expect({"fuzz", ".", "--runs", "1"}, 0, {"Fixed"});
  EXPECT_FALSE(has(expect_calm(0, {"prints \"compose.yaml\""}).out, "prints \"findings\""));
}

TEST_F(FalsePass, AnAnswerThatTheCallerHasLeftIsNotLost) {
  copy("refused-answer");
  expect({"test"}, 1, {"409 {sold out} (the caller has closed the connection)"});
}

TEST_F(FalsePass, AStartUpThatComputesForEverEndsAtTheLimit) {
  copy("busy-start");
  const Ended ended =
      expect({"test", "--hang-after", "1s"}, 5, {"server ended by itself: it computes for ever"});
  EXPECT_FALSE(has(ended.out, "Not explained")) << ended.out;
}

TEST_F(FalsePass, TheLimitOfACampaignGovernsItsStartUpToo) {
  copy("busy-start");
  expect({"fuzz", ".", "--runs", "1", "--hang-after", "1s"}, 5,
         {"server ended by itself: it computes for ever"});
}

TEST_F(FalsePass, AKindThatCannotStrikeIsAGap) {
  copy("named-kind");
  const Ended ended = expect({"test", "--seeds", "1..5"}, 6, {"INCONCLUSIVE", "disk_loss"});
  EXPECT_FALSE(has(ended.out, " 0 faults"));
  edit("compose.yaml", "crash, ", "");
  expect({"test"}, 2, {"disk_loss"});
}

TEST_F(FalsePass, TheBankCarriesOutARequestWhoseCallerHasGone) {
  copy("late-request");
  expect({"test", "--seed", "1", "--plan", "hold.json"}, 1, {"Paid twice"});
  expect({"test", "--seed", "1", "--plan", "error_and_hold.json"}, 1, {"Paid twice"});
}

TEST_F(FalsePass, TheAimedSearchFindsThatLateRequest) {
  copy("late-request");
  expect({"test", "--aim", "10", "--seeds", "1..1"}, 1, {"of the aimed search", "Paid twice"});
}

TEST_F(FalsePass, TheAimedSearchFindsAFaultThatAnotherCanHide) {
  copy("no-fsync");
  expect({"test", "--aim", "200", "--seeds", "1..1"}, 1,
         {"of the aimed search", "power loss on shop"});
}

TEST_F(FalsePass, AFaultThatHasSharedARunGetsOneOfItsOwn) {
  copy("no-fsync");
  sync_the_orders();
  expect({"test", "--aim", "25", "--seeds", "1..1"}, 0,
         {"Not covered", "were not tried", "shared a run with other faults"});
  const Ended whole = expect({"test", "--aim", "200", "--seeds", "1..1"}, 0, {"PASS"});
  EXPECT_FALSE(has(whole.out, "shared a run")) << whole.out;
  EXPECT_FALSE(has(whole.out, "not tried")) << whole.out;
}

TEST_F(FalsePass, ProveTriesEachAimedFaultOfAComposeFileAlone) {
  copy("no-fsync");
  expect({"prove", ".", "--only", "calls"}, 1, {"every single aimed fault", "power"});
  sync_the_orders();
  expect({"prove", ".", "--only", "calls"}, 0, {"every single aimed fault", "PROVED"});
}

TEST_F(FalsePass, TheLotterysProviderPaysOutLate) {
  copy("late-request");
  expect(
      {"run", "--scenario", "payout_provider", "--plan", "payout.json", "--save-trace", "t.json"},
      0);
  // The fault holds the request of 7.7 s for three seconds. Its retry would come at 18 s.
  expect({"replay", "t.json", "--from", "10.5", "--until", "11", "--follow", "payments"}, 0,
         {"payout-w47.0"});
}

TEST_F(FalsePass, ChargesThatNameNoOrderAreABlindSpot) {
  copy("pay");
  const Variable name("NAME", "cart_id");
  const Ended ended = expect({"test", "--seeds", "1..1", "--no-faults"}, 0,
                             {"PASS", "charges of shop name no order", "cart_id", "Add metadata"});
  EXPECT_FALSE(has(ended.out, "nobody pays twice"));
  const faults::Json spots =
      faults::Json::parse(expect({"test", "--seeds", "1..1", "--no-faults", "--json"}, 0).out)
          .at("blind_spots");
  EXPECT_EQ(spots.at(0).at("kind"), "unnamed_charge");
  EXPECT_EQ(spots.at(0).at("services"), faults::Json::array({"shop"}));
}

TEST_F(FalsePass, ADoubleChargeIsFoundWhateverItsMetadataIsCalled) {
  copy("pay");
  const Variable name("NAME", "cart_id");
  expect({"test", "--aim", "200", "--seeds", "1..3", "--explain", "0"}, 1, {"Paid twice"});
}

TEST_F(FalsePass, TheLastRequestOfAClientIsRepeatedAlthoughItEnds) {
  copy("pay");
  edit("compose.yaml", "{cart,address,shipping,terms,pay,thanks}", "pay");
  folder_.write("plan.json", R"({"version": 1, "faults": [{"kind": "call_error", "at_ms": 0,
      "for_ms": 5000, "hosts": ["buyer"], "effect": "repeat", "at_call": {"callers": ["buyer"],
      "callees": ["shop"], "operation": "POST /pay", "moment": "answer"}}]})");
  expect({"test", "--seed", "1", "--plan", "plan.json"}, 1, {"Paid twice"});
}

using BlindSpots = ComposeCommand;

TEST_F(BlindSpots, APlansFaultHasItsWholeLengthOrIsNamed) {
  add("server", "sleep 1000");
  client("client", "sleep 5");
  folder_.write("plan.json", R"({"version": 1, "faults": [
      {"kind": "pause", "at_ms": 2000, "for_ms": 60000, "hosts": ["server"]}]})");
  const std::vector<std::string> words{"test", "--seed", "1", "--plan", "plan.json"};
  EXPECT_FALSE(has(expect(words, 0).out, "Not covered"));
  top_ = "x-drawproof: {duration: 10s}\n";
  expect(words, 0, {"PASS", "faults at server were cut short", "for 60", "`duration`"});
}

TEST_F(BlindSpots, AConnectionThatIsNotDecodedIsNamed) {
  const std::string python = "exec /usr/bin/python3 -S -c 'import socket, time\n";
  add("store", python + R"(listener = socket.create_server(("", 7000))
while True: peer = listener.accept()[0]; peer.sendall(peer.recv(9))')");
  client("shop", python + R"(time.sleep(1)
peer = socket.create_connection((b"store", 7000)); peer.sendall(b"\1\2\3"); peer.recv(9)')");
  expect_calm(0, {"PASS", "the connections shop -> store (port 7000), which are not decoded"});
}

TEST_F(BlindSpots, AFileThatAPowerLossHasSparedIsNamed) {
  add("writer", "sleep 1; echo 1 >/app/note; sleep 1000");
  client("reader", "sleep 2; cat /app/note; sleep 5");
  folder_.write("plan.json", R"({"version": 1, "faults": [
      {"kind": "power_loss", "at_ms": 3000, "for_ms": 500, "hosts": ["writer"]}]})");
  expect({"test", "--seed", "1", "--plan", "plan.json"}, 0,
         {"PASS", "a power loss of writer has spared", "/app/note"});
}

TEST_F(BlindSpots, TheLotteryNamesAFaultOfAPlanThatIsCutShort) {
  folder_.write("plan.json", R"({"version": 1, "faults": [
      {"kind": "pause", "at_ms": 2000, "for_ms": 900000, "hosts": ["auditor"]}]})");
  expect({"run", "--scenario", "quick", "--plan", "plan.json"}, 0, {"PASS", "cut short"});
}

using FirstRun = RacingShop;

// No order of the calls shows the mistake, because the third buyer does not take part in them.
TEST_F(FirstRun, ThatFailsIsACounterexampleOfProve) {
  add_shop("def buy(name):\n    if store('INCR', 'asked') != 2: sell(name)",
           "apart('/buy/ann1', '/buy/bob2', '/buy/cyd3')");
  for (const char* const part : {"orders", "faults"}) {
    EXPECT_FALSE(has(expect({"prove", "compose.yaml", "--only", part}, 1).out, "PROVED"));
  }
}

TEST_F(FirstRun, ThatFailsAfterTheSeedsWouldHaveEndedIsAFinding) {
  top_ = "x-drawproof: {duration: 2s, grace: 5s}\n";
  add("server", "sleep 20\n" + asserts("always", R"("condition": false)") + "sleep 1000");
  expect_of_seeds(1, {"Found by a run without faults", "claim"});
}

TEST_F(FirstRun, WhoseFinalChecksFailAtAnotherTimeIsAGap) {
  top_ = "x-drawproof: {duration: 2s, grace: 8s, faults: none, linger: 0s}\n";
  add("server", "sleep 30; : >/app/late; sleep 1000");
  add("audit", "[ ! -e /app/late ]", "x-drawproof: {role: final}");
  expect_of_seeds(6, {"INCONCLUSIVE", "the final checks fail in the first run"});
}

using ReportFiles = ComposeCommand;

TEST_F(ReportFiles, ReplaceThoseOfOtherTools) {
  client("client", "true");
  folder_.write("results.xml", R"(<?xml version="1.0"?><testsuite name="pytest"/>)");
  folder_.write("scan.json", R"({"version": "2.1.0", "runs": []})");
  expect({"fuzz", ".", "--runs", "1", "--junit", "results.xml", "--sarif", "scan.json"}, 0);
  EXPECT_TRUE(has(read("results.xml"), R"(name="client must succeed")"));
  EXPECT_TRUE(has(read("scan.json"), "client must succeed"));
  expect({"fuzz", ".", "--runs", "1", "--junit", "client.sh"}, 2, {"client.sh"});
  EXPECT_EQ(read("client.sh"), "true");
  folder_.write("pom.xml", "<project/>");
  expect({"fuzz", ".", "--runs", "1", "--junit", "pom.xml"}, 2, {"pom.xml"});
}

TEST_F(ReportFiles, DigestsReplaceAListOfHashesButNoKey) {
  const std::string hash(64, 'a');
  const auto write_over = [&](const std::string& text, int code) {
    folder_.write("out", text);
    expect({"run", "--scenario", "tiny", "--seeds", "1..1", "--digests", "out"}, code);
    EXPECT_EQ(read("out") == text, code != 0) << text;
  };
  write_over(hash + "  drawproof.tar.gz\n", 0);
  write_over(hash + "\n", 2);
  write_over("API_KEY=" + hash + "\n", 2);
  write_over("key: " + hash + "\n", 2);
}

}  // namespace
}  // namespace compose_command_test
