// `prove --only orders` for a Compose file. tests/traces/compose/orders does the same on real
// databases.
#include "system/input/format.h"
#include "tests/traces/compose/racing_shop.h"

namespace compose_command_test {
namespace {

class Orders : public RacingShop {
 protected:
  Ended prove(std::vector<std::string> options, int code,
              const std::vector<std::string>& texts = {}) {
    options.insert(options.begin(), {"prove", "compose.yaml", "--only", "orders"});
    return expect(options, code, texts);
  }
  input::Json searches(std::vector<std::string> options, int code) {
    options.emplace_back("--json");
    return input::Json::parse(prove(options, code).out).at("searches");
  }
};

TEST_F(Orders, ARaceIsShownInTwoColumnsAndReplays) {
  add_shop(kCheckThenAct);
  const input::Json search = searches({}, 1).at(0);
  const std::string explanation = search.at("explanation");
  const std::string right(52, ' ');
  for (const std::string& part :
       {std::string("No fault is needed"), std::string("\n    GET sold → (0)\n"),
        "\n" + right + "GET sold → (0)\n", right + "INCR sold → ("}) {
    EXPECT_TRUE(has(explanation, part)) << part << " in " << explanation;
  }
  EXPECT_TRUE(has(search.at("message"), "in an order with 1 preemption:")) << search;
  const std::string file = search.at("file");
  expect({"replay", "--verify", file}, 1, {"2 sold", "GET sold → (0)"});

  input::Json trace = input::Json::parse(read(file));
  EXPECT_TRUE(trace.at("plan").at("faults").empty());
  trace["scenario"]["order"]["turns"][0] = 2;
  expect({"replay", folder_.write("spoilt.json", trace.dump())}, 2,
         {"order.turns: expected places"});

  add_shop(kAtomic);
  expect({"replay", "--quiet", file}, 0);
}

TEST_F(Orders, TheReductionKeepsTheFinalStatesAndJobsChangeNothing) {
  add_shop(kAtomic);
  const input::Json reduced = searches({"--jobs", "1"}, 0).at(0);
  const input::Json all = searches({"--reduction", "none", "--jobs", "2"}, 0).at(0);
  EXPECT_EQ(reduced.at("counts").at("orders"), 2);
  // Four steps of the winner and two of the loser have 15 orders, and in 3 the loser would win.
  EXPECT_EQ(all.at("counts").at("orders"), 2 * 12);
  EXPECT_EQ(reduced.at("final_states").size(), 2U);
  EXPECT_EQ(reduced.at("final_states"), all.at("final_states"));
  EXPECT_EQ(searches({"--jobs", "2"}, 0).at(0).at("counts"), reduced.at("counts"));
}

TEST_F(Orders, ABoundOnPreemptionsIsKeptAndNamed) {
  add_shop(kCheckThenAct);
  prove({"--preemptions", "0"}, 0,
        {"#1 buyers: POST /buy/ann1 | #2 buyers: POST /buy/barbara2; seed 1, at most 0",
         "preemptions", "orders 2,", "orders with more than 0 preemptions", "PROVED"});
}

TEST_F(Orders, SomeRacesNeedThreeRequests) {
  add_shop(
      "def buy(name):\n    if store('INCR', 'inside') == 3: store('SET', 'sold', 2)\n    else: "
      "store('SET', 'inside', 0)",
      "apart('/buy/a1', '/buy/b2', '/buy/c3')");
  prove({"--at-once", "3"}, 1, {"2 preemptions", "INCR inside → (3)"});
}

TEST_F(Orders, PatternsAndShardsChooseTheRequests) {
  add_shop(kAtomic, "apart('/buy/a1', '/buy/b2', '/buy/c3')");
  const auto requests_of = [&](const std::vector<std::string>& options) {
    const input::Json all = searches(options, 0);
    EXPECT_EQ(all.size(), 1U);
    return all.at(0).at("bounds").at("requests").dump();
  };
  EXPECT_EQ(requests_of({"--requests", "*/a1", "--requests", "POST /buy/c3"}),
            R"(["buyers: POST /buy/a1","buyers: POST /buy/c3"])");
  EXPECT_EQ(requests_of({"--shard", "1/2"}), R"(["buyers: POST /buy/b2","buyers: POST /buy/c3"])");
  prove({"--requests", "GET *"}, 6,
        {"expected at least 2 requests, got 0", "'POST /buy/{id}'", "INCONCLUSIVE"});
}

TEST_F(Orders, RequestsThatAreNoNeighboursMeet) {
  add_shop(
      "def buy(name):\n    store('INCR', 'asked')\n"
      "    if name != 'b2' and store('GET', 'sold') == 0: sell(name)",
      "apart('/buy/a1', '/buy/b2', '/buy/c3')");
  EXPECT_EQ(searches({}, 1).back().at("bounds").at("numbers").dump(), "[1,3]");
}

TEST_F(Orders, APairStandsForThoseThatAreAlike) {
  add_shop(kAtomic, "apart('/buy/a1', '/buy/b2', '/buy/c3')");
  prove({}, 0, {"it stands for pairs that are alike: #1 | #3", "PROVED"});
}

TEST_F(Orders, APairThatCannotBeMadeToMeetLeavesTheProofIncomplete) {
  top_ = "x-drawproof: {longest_hold: 2s}\n";
  add_shop(std::string(kAtomic) + "\ndef undo(name): store('SET', 'owner', 0)",
           "apart('/buy/a1', '/buy/b2'); time.sleep(3); apart('/undo/c3')");
  prove({}, 6, {"holds", "#3 buyers: POST /undo/c3", "1 pair like this could not be tried"});
}

TEST_F(Orders, ARaceInTheMemoryOfAServerIsFound) {
  add_shop(R"py(sold = []
def buy(name):
    if sold: return
    store("GET", "price")
    sold.append(name)
def audit(): return len(sold), 0)py");
  prove({}, 1, {"1 preemption", "2 sold"});
}

// A single preemption only changes a number. The oversell needs two.
TEST_F(Orders, AFinalStateThatTheReductionMissesWidensIt) {
  const std::string checkout = R"py(seen = []
def buy(name):
    for _ in range(2):
        store("GET", "price")
        seen.append(name)
def audit():
    changes = sum(a != b for a, b in zip(seen, seen[1:]))
    return )py";
  add_shop(checkout + "2 * (changes == 3), changes");
  prove({}, 1, {"2 preemptions"});
  add_shop(checkout + "0, changes");
  prove({}, 0, {"reordered with all others: GET", "PROVED"});
}

TEST_F(Orders, AJobThatBeginsAfterTheAnswerIsReordered) {
  const std::string checkout = R"py(def buy(name):
    store("GET", "sold")
    _thread.start_new_thread(later, (name,))
def later(name):
    time.sleep(0.05)
    )py";
  add_shop(checkout + "if store('GET', 'sold') == 0: sell(name)");
  const std::string file = searches({}, 1).back().at("file");
  expect({"replay", "--verify", file}, 1, {"2 sold", "a job of shop"});
  add_shop(checkout + "if store('INCR', 'asked') == 1: sell(name)");
  prove({}, 0, {"a job of shop", "PROVED"});
}

TEST_F(Orders, JobsAloneProveNothingAboutBuyers) {
  add_shop(R"py(def buy(name):
    if store("GET", "sold") == 0: sell(name)
    _thread.start_new_thread(later, ())
def later():
    time.sleep(0.05)
    store("INCR", "owner"))py",
           "time.sleep(1); ask('/buy/a1'); time.sleep(2); ask('/buy/b2'); time.sleep(2)");
  prove({}, 6, {"a job of shop", "no two different requests meet"});
  prove({"--requests", "GET *"}, 6, {"expected at least 2 requests, got 0"});
}

TEST_F(Orders, ARequestMeetsItsDuplicateIfItMayBeRepeated) {
  const std::string checkout =
      "def buy(name):\n    store('INCR', 'asked')\n"
      "    if name == 'ann1' and store('GET', 'sold') == 0: sell(name)";
  add_shop(checkout);
  prove({}, 0);
  top_ = "x-drawproof: {repeat_posts: true}\n";
  add_shop(checkout);
  const std::string file = searches({}, 1).back().at("file");
  expect({"replay", "--verify", file}, 1, {"2 sold"});
}

// The second buyer must read the clock after the pause, and so before his first call.
TEST_F(Orders, ALeaseEndsAtAnyStepOrIsNamed) {
  const std::string checkout = R"py(def buy(name):
    now = int(time.time())
    if store("GETSET", "lock", now + 3) > now: return
    if store("GET", "sold") == 0: sell(name))py";
  add_shop(checkout, "apart('/buy/ann1', '/buy/barbara2')");
  const std::string file = searches({}, 1).back().at("file");
  expect({"replay", "--verify", file}, 1, {"2 sold", " s pass)"});
  top_ = "x-drawproof: {longest_hold: 3s}\n";
  add_shop(checkout);
  prove({}, 0, {"the end of a lease of"});
}

TEST_F(Orders, ALeaseThatIsSetInATransactionOfRedisCounts) {
  add_shop(R"py(def buy(name):
    with socket.create_connection((b"store", 6379)) as peer:
        for words in (["MULTI"], ["EXPIRE", "lock", 3], ["EXEC"]):
            peer.sendall(command(*words)); peer.recv(99))py");
  prove({}, 0, {"outlasts the lease of: EXPIRE"});
}

// The loser's refusal is overwritten if its other call is answered later.
TEST_F(Orders, EachParallelCallNextToAConflictIsSlowOnce) {
  const std::string checkout = R"py(def buy(name):
    done, verdicts = _thread.allocate_lock(), []
    def price():
        store("GET", "price"); verdicts.append(True); done.release()
    done.acquire(); _thread.start_new_thread(price, ()); time.sleep(0.0002)
    verdicts.append(store("INCR", "asked") == 1)
    done.acquire()
    if )py";
  add_shop(checkout + "verdicts[-1]: sell(name)");
  const input::Json found = searches({}, 1).back();
  EXPECT_TRUE(has(found.at("message"), "and a slow call")) << found;
  expect({"replay", "--verify", found.at("file")}, 1, {"2 sold"});
  add_shop(checkout + "all(verdicts): sell(name)");
  prove({}, 0, {"runs with a slow call", "PROVED"});
}

TEST_F(Orders, ARequestThatPollsForALockIsBlocked) {
  const std::string lock =
      "def buy(name):\n    while store('GETSET', 'lock', 1): time.sleep(0.05)\n";
  add_shop(lock + "    if store('GET', 'sold') == 0: sell(name)\n    store('SET', 'lock', 0)");
  EXPECT_EQ(searches({}, 0).at(0).at("final_states").size(), 2U);
  add_shop(
      lock +
      "    sold = store('GET', 'sold')\n    store('SET', 'lock', 0)\n    if sold == 0: sell(name)");
  prove({}, 1, {"No fault is needed"});
}

TEST_F(Orders, ReadsOfALockByItsHolderAddNoPolls) {
  const auto counts_with = [this](const std::string& take, int reads) {
    add_shop(fmt::format(R"py(def buy(name):
    while {}: time.sleep(0.05)
    for _ in range({}): store("GET", "lock")
    store("SET", "lock", 0))py",
                         take, reads));
    return searches({}, 0).at(0).at("counts");
  };
  const std::string refused = "not store('SETNX', 'lock', 1)";
  EXPECT_EQ(counts_with(refused, 3).at("orders"), counts_with(refused, 0).at("orders"));
  // Each has its arrival, the lock, a read and the unlock. One tries twice in vain.
  EXPECT_EQ(counts_with("store('GETSET', 'lock', 1)", 1).at("most steps"), (2 * 4) + 2);
}

TEST_F(Orders, ACallThatTimesOutWhileALeaseEndsIsNotTakenForAMutex) {
  const auto orders_with = [this](const std::string& timeout) {
    add_shop(fmt::format(R"py(def buy(name):
    socket.setdefaulttimeout({})
    try: store("EXPIRE", "lock", 3); store("GET", "price"); store("GET", "tax")
    finally: socket.setdefaulttimeout(None))py",
                         timeout));
    return searches({}, 0).at(0).at("counts").at("orders").get<int>();
  };
  EXPECT_LE(orders_with("3"), orders_with("None"));
}

TEST_F(Orders, ARequestThatWaitsForAMutexIsBlocked) {
  add_shop(
      "mutex = _thread.allocate_lock()\ndef buy(name):\n    with mutex:\n        if store('GET', "
      "'sold') == 0: sell(name)");
  EXPECT_EQ(searches({}, 0).at(0).at("final_states").size(), 2U);
}

TEST_F(Orders, TheLocksOfSqliteAreStepsBetweenProcesses) {
  add_shop(std::string(kOnSqlite) + kSqliteCheckThenAct);
  prove({}, 1, {"No fault is needed", "read /shop.db", "commit /shop.db"});
  add_shop(std::string(kOnSqlite) + "processes = 1\n" + kSqliteCheckThenAct);
  prove({}, 6, {"shop uses SQLite from", "INCONCLUSIVE"});
}

TEST_F(Orders, WhatCannotBeReadOrReorderedIsIncomplete) {
  add_shop(R"py(def buy(name):
    with socket.create_connection((b"store", 6379)) as peer:
        peer.sendall(b"#" + command("INCR", "asked")[1:]); peer.recv(99))py");
  prove({}, 6,
        {"the connection from shop to store on port 6379 could not be read", "INCONCLUSIVE"});
  add_shop(
      R"py(time.sleep(0.5); shared = socket.create_connection((b"store", 6379)); answers = shared.makefile("rb")
def buy(name):
    for _ in range(2): shared.sendall(command("INCR", "asked")); answers.readline())py");
  prove({}, 6, {"the requests share a connection from shop to store", "INCONCLUSIVE"});
}

TEST_F(Orders, RequestsThatNeverMeetProveNothing) {
  add_shop(kCheckThenAct, "time.sleep(1); ask('/buy/a1'); ask('/buy/b2')");
  prove({}, 6, {"skipped", "never under way together", "INCONCLUSIVE"});
  expect({"prove", ".", "--until", "1.3"}, 6, {"skipped", "every single fault", "INCONCLUSIVE"});
  add_shop("def buy(name): store('INCR', name)\nlend = buy",
           "apart('/buy/ann1', '/lend/barbara2')");
  prove({}, 6, {"among the 2 requests, no 2 have calls that conflict"});
  prove({"--reduction", "none"}, 0, {"orders 6,"});
}

TEST_F(Orders, ARequestThatWaitsBeyondTheLongestHoldAccusesNobody) {
  top_ = "x-drawproof: {longest_hold: 1s}\n";
  add_shop(
      "def buy(name):\n    for _ in range(9): store('INCR', 'asked'); time.sleep(0.5)",
      "for name in 'ab': _thread.start_new_thread(ask, ('/buy/' + name,))\n"
      "time.sleep(0.1); began = time.time(); ask('/buy/c'); sys.exit(time.time() - began > 9)");
  prove({"--requests", "*/a"}, 6, {"a request had to wait beyond `longest_hold`"});
}

TEST_F(Orders, AFailureWithoutARaceIsCalledThat) {
  add_shop("def buy(name): sell(name)");
  EXPECT_FALSE(has(prove({}, 1, {"the first run", "without any fault"}).out, "order of calls"));
}

// The buyers come together in the first run, and then one is refused.
TEST_F(Orders, AFailureOfRequestsThatRunOneAtATimeIsCalledThat) {
  add_shop(
      "def buy(name):\n    asked = store('INCR', 'asked'); time.sleep(0.2)\n"
      "    if store('GET', 'asked') == asked: sell(name)",
      "_thread.start_new_thread(ask, ('/buy/ann1',)); ask('/buy/barbara2'); time.sleep(1)");
  EXPECT_FALSE(has(prove({}, 1, {"one at a time", "without any race"}).out, "order of calls"));
}

TEST_F(Orders, EachOrderGetsAimedFaultsOnRequest) {
  top_ = "x-drawproof: {faults: [reset]}\n";
  add_shop(
      "def buy(name):\n    while True:\n        try: return store('INCR', 'sold' if name == 'ann1' "
      "else 'other')\n"
      "        except (OSError, ValueError): pass\n        finally: store('INCR', 'asked')");
  prove({}, 0, {"(--only orders --faults 1 adds them)"});
  prove({"--faults", "1"}, 1, {"runs with a fault", "lose the answer"});
}

TEST_F(Orders, WrongOptionsAreRefused) {
  add_shop(kAtomic);
  prove({"--at-once", "5"}, 2, {"--at-once: expected", "2 to 4"});
  prove({"--faults", "2"}, 2, {"--faults: expected 0 or 1"});
  prove({"--lasts", "1s"}, 2, {"--lasts: it is about faults"});
  expect({"prove", "compose.yaml", "--only", "faults", "--preemptions", "1"}, 2,
         {"--preemptions: it is about orders"});
}

}  // namespace
}  // namespace compose_command_test
