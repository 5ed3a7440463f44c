// What becomes of a trace when the program is edited: `replay`, `test` and `fuzz` try it again.
#include <filesystem>

#include "tests/traces/compose/racing_shop.h"

namespace compose_command_test {
namespace {

// Each try of the only buyer sells a seat, unless the shop has noted the first one.
constexpr const char* kSellsTwice = "def buy(name):\n    sell(name)";
constexpr const char* kSellsOnce =
    "def buy(name):\n    if store('GETSET', name, 1) == 0: sell(name)";
constexpr const char* kOneBuyer = "apart('/buy/ann1')";
constexpr const char* kStored = "drawproof-regressions/twice.json";

class StoredTraces : public RacingShop {
 protected:
  // The answer to the buyer is lost.
  void SetUp() override {
    top_ = "name: shop\nx-drawproof: {grace: 30s}\n";
    add_shop(kSellsTwice, kOneBuyer);
    folder_.write("plan.json",
                  R"({"version": 1, "faults": [{"kind": "call_error", "at_ms": 0, "for_ms": 1,
        "hosts": ["buyers"], "effect": "lose", "at_call": {"callers": ["buyers"], "callees": ["shop"],
        "operation": "POST /buy/{id}", "moment": "answer"}}]})");
    std::filesystem::create_directory(folder_.file("drawproof-regressions"));
    expect({"test", "compose.yaml", "--seed", "1", "--plan", "plan.json", "--save-trace", kStored},
           1);
  }
};

TEST_F(StoredTraces, TheExplanationShowsTheRetryAndHowToKeepTheTrace) {
  std::filesystem::rename(folder_.file(kStored), folder_.file("t.json"));
  expect({"explain", "t.json"}, 0,
         {"Compared with the run without the fault", "POST /buy/ann1", "INCR sold → (1)", "FAULT",
          "\n+ ", "POST /buy/ann1", "\n+ ", "INCR sold → (2)",
          "Keep it        install -Dm644 t.small.json drawproof-regressions/audit-must-succeed-"});
}

TEST_F(StoredTraces, AFurtherRequestMovesTheFaultToTheNextCall) {
  add_shop(std::string(kSellsTwice) + " if name == 'ann1' else 0",
           "apart('/buy/test1', '/buy/ann1')");
  expect({"replay", kStored, "--quiet"}, 1,
         {"still fails, with fault 1 at call 2 of its site", "--save-trace"});
  expect({"replay", kStored, "--quiet", "--verify"}, 4);
  expect({"replay", kStored, "--quiet", "--save-trace", "moved.json"}, 1);
  expect({"replay", "moved.json", "--quiet", "--verify"}, 1);
}

TEST_F(StoredTraces, AFixIsToldFromACallThatNoLongerHappens) {
  add_shop(kSellsOnce, kOneBuyer);
  expect({"replay", kStored, "--quiet"}, 0, {"fixed: the faults struck and it holds"});
  add_shop(kSellsTwice, "time.sleep(2)");
  const Ended ended = expect(
      {"replay", kStored, "--quiet"}, 0,
      {"could not be reproduced: this call no longer happens: buyers → shop POST /buy/{id}"});
  EXPECT_FALSE(has(ended.out, "fixed"));
}

TEST_F(StoredTraces, OneThatNoLongerReproducesIsNeverGreen) {
  expect({"fuzz", ".", "--runs", "12", "--seed-base", "1", "--search", "aimed"}, 1);
  folder_.write("buyers.py", std::string(kSmallClient) + "apart('/audit/all')");
  expect({"test", "--regressions", "drawproof-regressions", "--seeds", "1..1"}, 6,
         {"INCONCLUSIVE", "neither reproduce their failure nor show it fixed", kStored});
  expect({"report", "campaign.db", "-o", "r.html"}, 0, {"INCONCLUSIVE"});
  EXPECT_TRUE(has(read("r.html"), "<td class=soft>Not reproduced</td><td>audit must succeed"));
  EXPECT_FALSE(has(read("r.html"), "Passed"));
}

TEST_F(StoredTraces, TestReplaysThemFirstAlsoWithAnotherNameAndAFurtherService) {
  const std::string before = read(kStored);
  top_ = "name: other\nx-drawproof: {grace: 30s}\n";
  add("cache", "sleep 1000");
  const Ended ended =
      expect({"test", "compose.yaml"}, 1,
             {"Stored trace   drawproof-regressions/twice.json", "still fails",
              "Found by the stored trace", "Stored traces  1 still failing, 0 fixed"});
  EXPECT_FALSE(has(ended.out, "Keep it"));
  EXPECT_EQ(read(kStored), before);
}

TEST_F(StoredTraces, AFixedOneCostsOneRunUntilItsRequestChanges) {
  const std::vector<std::string> words{"test", "--seeds", "1..1", "--regressions",
                                       "drawproof-regressions"};
  add_shop(kSellsOnce, kOneBuyer);
  expect(words, 0, {"fixed", "runs near it"});
  expect(words, 0, {"fixed", "the runs near it have held before"});
  add_shop(std::string(kSellsOnce) + "; store('GET', 'price')", kOneBuyer);
  expect(words, 0, {"fixed", "also in"});
}

TEST_F(StoredTraces, ThoseOfAnotherFileInTheFolderAreSkipped) {
  folder_.write("other.yaml", read("compose.yaml"));
  const Ended ended = expect({"test", "other.yaml", "--seeds", "1..1", "--regressions",
                              "drawproof-regressions", "--explain", "0"},
                             0);
  EXPECT_FALSE(has(ended.out, "Stored trace"));
}

TEST_F(StoredTraces, NamedSeedsReplayThemOnlyIfAsked) {
  std::filesystem::copy(folder_.file(kStored),
                        folder_.file("drawproof-regressions/twice.small.json"));
  add_shop(kSellsOnce, kOneBuyer);
  const std::vector<std::string> seeds{"test", "compose.yaml", "--seeds", "1..1", "--json"};
  EXPECT_FALSE(input::Json::parse(expect(seeds, 0).out).contains("stored"));
  std::vector<std::string> asked = seeds;
  asked.insert(asked.end(), {"--regressions", "drawproof-regressions"});
  const input::Json stored = input::Json::parse(expect(asked, 0).out).at("stored");
  ASSERT_EQ(stored.size(), 1U);
  EXPECT_EQ(stored.at(0).at("status"), "fixed");
}

TEST_F(StoredTraces, AFileThatIsNoTraceIsRefused) {
  folder_.write("drawproof-regressions/notes.json", "{\"a\": 1}");
  expect({"test", "compose.yaml"}, 2, {"drawproof-regressions/notes.json: "});
  expect({"test", "compose.yaml", "--regressions", "nowhere"}, 2,
         {"nowhere: expected a folder of traces"});
}

TEST_F(StoredTraces, FuzzUsesTheSameWords) {
  std::filesystem::create_directories(folder_.file("findings/shop"));
  std::filesystem::copy(folder_.file(kStored), folder_.file("findings/shop/seed-9.json"));
  top_ = "name: shop\nx-drawproof: {grace: 30s, faults: []}\n";
  const std::vector<std::string> fuzz{"fuzz", "compose.yaml", "--runs", "1", "--summary", "s.md"};
  add_shop(kSellsTwice, "time.sleep(2)");
  expect(fuzz, 0, {"Not reproduced", "could not be reproduced: this call no longer happens"});
  EXPECT_TRUE(has(read("s.md"), "0 fixed, 1 could not be reproduced")) << read("s.md");
  add_shop(std::string(kSellsTwice) + " if name == 'ann1' else 0",
           "apart('/buy/test1', '/buy/ann1')");
  expect(fuzz, 1, {"Still failing"});
  add_shop(kSellsOnce, "apart('/buy/ann1', '/buy/ann1')");
  expect(fuzz, 0, {"Fixed", "fixed: the faults struck and it holds"});
}

using TimedFaults = RacingShop;

TEST_F(TimedFaults, ShrinkingNamesThemByACall) {
  top_ = "x-drawproof: {grace: 30s}\n";
  add_shop("def buy(name):\n    sell(name); time.sleep(1)", kOneBuyer);
  folder_.write("plan.json", R"({"version": 1, "faults": [
      {"kind": "crash", "at_ms": 1700, "for_ms": 100, "hosts": ["shop"]}]})");
  expect({"test", "compose.yaml", "--seed", "1", "--plan", "plan.json", "--save-trace", "t.json"},
         1);
  expect({"shrink", "t.json"}, 0);
  const input::Json faults = input::Json::parse(read("t.small.json")).at("plan").at("faults");
  ASSERT_EQ(faults.size(), 1U);
  EXPECT_EQ(faults.at(0).at("at_call").at("operation"), "POST /buy/{id}") << faults;

  // The same mistake, but the buyer comes when the crash is over.
  add_shop("def buy(name):\n    sell(name); time.sleep(1)",
           std::string("time.sleep(5); ") + kOneBuyer);
  expect({"replay", "t.json", "--quiet"}, 0,
         {"could not be reproduced: it holds, but its faults strike at fixed times"});
  expect({"replay", "t.small.json", "--quiet"}, 1, {"still fails"});
}

using StoredHolds = RacingShop;

TEST_F(StoredHolds, GetTheirWholeLengthWhenTheCallComesLater) {
  top_ = "x-drawproof: {duration: 30s}\n";
  add_shop(kSellsTwice, kOneBuyer);
  folder_.write("plan.json", R"({"version": 1, "faults": [{"kind": "call_error", "at_ms": 0,
      "for_ms": 25000, "hosts": ["buyers"], "effect": "hold", "at_call": {"callers": ["buyers"],
      "callees": ["shop"], "operation": "POST /buy/{id}", "moment": "answer"}}]})");
  expect({"test", "--seed", "1", "--plan", "plan.json", "--save-trace", "t.json"}, 1);
  add_shop(kSellsTwice, std::string("time.sleep(24)\n") + kOneBuyer);
  expect({"replay", "t.json", "--quiet"}, 1, {"still fails"});
}

// The shop goes wrong if it waits for the store for more than 3 s. After the edit, its retry comes
// before that.
TEST_F(StoredHolds, AreAlsoTriedWithTheirRetries) {
  const std::string checkout = R"py(
def buy(name):
    begin = time.time()
    socket.setdefaulttimeout(LIMIT)
    while True:
        try: store("GET", "price"); break
        except OSError: pass
    socket.setdefaulttimeout(None)
    if time.time() - begin > 3: sell(name); sell(name))py";
  add_shop("LIMIT = 4" + checkout, kOneBuyer);
  folder_.write("plan.json", R"({"version": 1, "faults": [{"kind": "call_error", "at_ms": 0,
      "for_ms": 11000, "hosts": ["shop"], "effect": "hold", "at_call": {"callers": ["shop"],
      "callees": ["store"], "operation": "GET", "moment": "answer"}}]})");
  expect({"test", "--seed", "1", "--plan", "plan.json", "--save-trace", "t.json"}, 1);
  add_shop("LIMIT = 2" + checkout, kOneBuyer);
  expect({"replay", "t.json", "--quiet"}, 1,
         {"still fails, with fault 1 for all calls of its link"});
}

using StoredOrders = RacingShop;

TEST_F(StoredOrders, PipelinedCallsKeepTheirOwnRows) {
  add_shop(R"py(def buy(name):
    if store('GET', 'sold') > 0: return
    with socket.create_connection((b"store", 6379)) as peer, peer.makefile("rb") as answers:
        peer.sendall(command("SET", "owner", len(name)) + command("INCR", "sold"))
        answers.readline(); answers.readline())py");
  expect({"prove", "compose.yaml", "--only", "orders"}, 1,
         {"No fault is needed", "SET owner", "INCR sold → (1)", "INCR sold → (2)"});
}

TEST_F(StoredOrders, AnOrderOfProveSurvivesAFurtherQuery) {
  top_ = "name: shop\n";
  add_shop(kCheckThenAct);
  const input::Json proof =
      input::Json::parse(expect({"prove", "compose.yaml", "--only", "orders", "--json"}, 1).out);
  const std::string trace = proof.at("searches").at(0).at("file");
  add_shop(
      "def buy(name):\n    store('INCR', 'a'); store('INCR', 'b')\n    if store('GET', 'sold') == "
      "0: sell(name)");
  expect({"replay", trace, "--quiet"}, 1, {"still fails"});
  add_shop(kAtomic);
  expect({"replay", trace, "--quiet"}, 0, {"fixed: the requests met and it holds"});
  add_shop(kCheckThenAct, "apart('/buy/ann1')");
  expect({"replay", trace, "--quiet"}, 0,
         {"could not be reproduced: this request no longer happens"});
}

}  // namespace
}  // namespace compose_command_test
