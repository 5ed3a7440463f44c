// Faults that name a call, and the search that aims them.
#include <filesystem>
#include <set>

#include "tests/traces/compose/compose_command.h"

namespace compose_command_test {
namespace {

// It prints each request when it has arrived, and answers after `WORK` seconds.
constexpr const char* kServer = R"(import os, socket, _thread, time
def serve(peer):
    stream = peer.makefile("rb")
    first = stream.readline().decode().split()
    while stream.readline().strip(): pass
    if first:
        print(f"serves {first[0]} {first[1]} in second {int(time.monotonic() - began)}\n", end="", flush=True)
        exec(os.environ.get("ACT", ""))
        time.sleep(float(os.environ.get("WORK", 0)))
        peer.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok")
    stream.close(); peer.close()
seen = []
began = time.monotonic()
listener = socket.create_server(("", 80))
while True: _thread.start_new_thread(serve, (listener.accept()[0],))
)";

constexpr const char* kAsk = R"(import socket, sys, time
def ask(request, limit=5, host="shop-1", headers=""):
    began = time.monotonic()
    try:
        with socket.create_connection((host.encode(), 80), limit) as peer:
            peer.sendall(f"{request} HTTP/1.1\r\n{headers}Content-Length: 0\r\n\r\n".encode())
            answer = peer.recv(999)
            result = "answered" if b" 200 " in answer else answer.decode()[9:12] or "closed"
    except OSError as error:
        result = type(error).__name__
    print(f"{request} is {result} after {time.monotonic() - began:.0f} s", flush=True)
    return result == "answered"
time.sleep(1.2)
)";

class Aimed : public ComposeCommand {
 protected:
  // `variables`: for the two replicas of the server.
  void add_shop(const std::string& buyer, const std::string& variables = "") {
    folder_.write("server.py", kServer);
    folder_.write("buyer.py", kAsk + buyer);
    services_.clear();
    add("shop", "exec /usr/bin/python3 -S /app/server.py",
        "scale: 2, restart: always, environment: {" + variables + "}");
    add("buyer", "exec /usr/bin/python3 -S /app/buyer.py",
        "depends_on: [shop], x-drawproof: {role: client}");
  }
  void add_three_orders() {
    top_ = "x-drawproof: {duration: 20s}\n";
    add_shop("for n in 1, 2, 3: ask(f'POST /orders/{n}'); ask('GET /orders')");
  }
  // The shop ends with a failed assertion if it gets an order twice.
  void add_shop_that_minds_repeats(const std::string& buyer) {
    folder_.write("twice.py", R"(seen.append(first[1])
if seen.count(first[1]) > 1:
    with open(os.environ["ANTITHESIS_OUTPUT_DIR"] + "/sdk.jsonl", "a") as out:
        out.write('{"antithesis_assert": {"message": "once", "assert_type": "reachability", "must_hit": false}}\n')
)");
    add_shop(buyer, "ACT: \"exec(open('/app/twice.py').read())\"");
  }

  // A fault at the second order.
  void write_plan(const std::string& members, const std::string& moment) {
    folder_.write("plan.json", R"({"version": 1, "faults": [{"at_ms": 1000, )" + members + R"(,
        "at_call": {"callers": ["buyer"], "callees": ["shop-1", "shop-2"], "number": 2,
                    "operation": "POST /orders/{id}", "moment": ")" +
                                   moment + "\"}}]}");
  }
  std::string run_with(const std::string& members, const std::string& moment,
                       const std::vector<std::string>& texts) {
    write_plan(members, moment);
    return expect({"test", "compose.yaml", "--seed", "1", "--plan", "plan.json", "--repeat-check"},
                  0, texts)
        .out;
  }
  static std::string call_error(const std::string& effect, int for_ms) {
    return R"("kind": "call_error", "hosts": ["buyer"], "effect": ")" + effect +
           R"(", "for_ms": )" + std::to_string(for_ms);
  }
  std::string findings() const {
    return std::filesystem::directory_iterator(folder_.file("findings"))->path();
  }
  input::Json search(int code, const std::string& runs = "200") {
    const Ended ended =
        expect({"test", "compose.yaml", "--seeds", "1..1", "--aim", runs, "--json"}, code);
    return input::parse_json(ended.out, "report");
  }
};

TEST_F(Aimed, ALostAnswerHasHadItsEffect) {
  add_three_orders();
  run_with(call_error("lose", 2000), "answer",
           {"/orders/1 is answered", "serves POST /orders/2", "loses the answer of buyer → shop-1",
            "/orders/2 is ConnectionResetError after 2 s", "/orders/3 is answered"});
}

TEST_F(Aimed, ALostRequestHasNone) {
  add_three_orders();
  const std::string out =
      run_with(call_error("lose", 1), "request", {"/orders/2 is ConnectionResetError after 0 s"});
  EXPECT_FALSE(has(out, "serves POST /orders/2")) << out;
}

TEST_F(Aimed, AHeldAnswerArrivesLate) {
  add_three_orders();
  run_with(call_error("hold", 3000), "answer",
           {"serves POST /orders/2 in second 1", "/orders/2 is answered after 3 s"});
}

// Unlike a held answer it meets no time limit, and unlike a pause it spares the other threads.
TEST_F(Aimed, AStalledThreadGetsItsAnswerLateWhileOthersGoOn) {
  top_ = "x-drawproof: {duration: 20s}\n";
  add_shop(R"(import _thread
def later(): time.sleep(2); ask('GET /orders')
_thread.start_new_thread(later, ())
for n in 1, 2: ask(f'POST /orders/{n}'))");
  run_with(
      call_error("stall", 9000), "answer",
      {"the thread stops", "GET /orders is answered after 0 s", "/orders/2 is answered after 9 s"});
  write_plan(call_error("stall", 9000), "request");
  expect({"test", "compose.yaml", "--seed", "1", "--plan", "plan.json"}, 2, {"reads an answer"});
}

TEST_F(Aimed, AHeldRequestArrivesAfterItsCallerHasGivenUp) {
  add_three_orders();
  run_with(call_error("hold", 9000), "request",
           {"/orders/2 is TimeoutError after 5 s", "serves POST /orders/3 in second 6",
            "serves POST /orders/2 in second 10"});
}

TEST_F(Aimed, AnErrorSaysNothingOfWhetherTheRequestIsCarriedOut) {
  add_three_orders();
  const std::string failed = "/orders/2 is 500 after 0 s";
  const std::string served = "serves POST /orders/2";
  EXPECT_FALSE(has(run_with(call_error("error", 1000), "request", {failed}), served));
  run_with(call_error("error", 1000) + R"(, "status": 502)", "answer",
           {served, "which was carried out", "/orders/2 is 502", "/orders/3 is answered"});
  run_with(call_error("error_and_hold", 4000), "request", {failed, served + " in second 5"});
}

TEST_F(Aimed, TheBankAnswersWithAnErrorAfterItHasCharged) {
  services_ = "  bank: {x-drawproof: {builtin: bank}}\n";
  client("shop", R"(sleep 1; key=1
while :; do
  status=$(curl -s -o /dev/null -w '%{http_code}' -u sk_test_1: -H "Idempotency-Key: $key" \
    -d 'amount=900&currency=eur&payment_method=pm_card_visa&confirm=true' \
    -d 'metadata[order]=1' http://bank:12111/v1/payment_intents)
  case $status in 200) exit ;; 500) key=$((key + 1)) ;; esac
  sleep 1
done)");
  expect({"test", "compose.yaml"}, 1, {"aimed search: nobody pays twice", "error 500 for"});
}

// The bank sends some twenty events, and the shop answers all alike. It fails only if those of all
// seven payments have come twice.
TEST_F(Aimed, EachEventOfTheBankIsSentTwice) {
  folder_.write("server.py", kServer);
  folder_.write("once.py", R"(event = stream.read1(99999)
if b"payment_intent.succeeded" in event:
    seen.append(event)
    if len(seen) - len(set(seen)) == 7:
        with open(os.environ["ANTITHESIS_OUTPUT_DIR"] + "/sdk.jsonl", "a") as out:
            out.write('{"antithesis_assert": {"message": "once", "assert_type": "reachability", "must_hit": false}}\n')
)");
  services_ = "  bank: {command: --events http://shop/events, x-drawproof: {builtin: bank}}\n";
  add("shop", "exec /usr/bin/python3 -S /app/server.py",
      R"yaml(restart: always, environment: {ACT: "exec(open('/app/once.py').read())"})yaml");
  client("buyer", R"(sleep 1
for n in 1 2 3 4 5 6 7; do
  curl -s -o /dev/null -u sk_test_1: -H "Idempotency-Key: $n" -d "amount=70000$n&currency=eur" \
    -d 'payment_method=pm_card_visa&confirm=true' http://bank:12111/v1/payment_intents || true
done; sleep 5)");
  const input::Json report = input::parse_json(
      expect({"test", "compose.yaml", "--seeds", "1..1", "--aim", "20", "--explain", "0", "--json"},
             1)
          .out,
      "report");
  EXPECT_TRUE(has(report.at("findings").dump(), "once")) << report;
}

TEST_F(Aimed, ARequestIsRepeatedAtTheSameReplicaOrTheNext) {
  add_three_orders();
  const std::string second = "prints \"serves POST /orders/2";
  const std::string out = run_with(call_error("repeat", 1000), "answer", {second + " in", second});
  EXPECT_NE(out.find(second), out.rfind(second)) << out;
  EXPECT_FALSE(has(out, "shop-2     " + second)) << out;
  run_with(call_error("repeat_elsewhere", 1000), "request", {"shop-2     " + second});
}

TEST_F(Aimed, TheCopyOfAPutIsOverBeforeItsCallerGoesOn) {
  add_shop(R"(began = time.monotonic()
ask('PUT /seats/1'); print('has waited', time.monotonic() - began > 1.9))",
           "WORK: 1");
  folder_.write("plan.json", R"({"version": 1, "faults": [{"at_ms": 1000, )" +
                                 call_error("repeat", 5000) + R"(, "at_call": {"callers": ["buyer"],
      "callees": ["shop-1"], "operation": "PUT /seats/{id}", "moment": "answer"}}]})");
  expect({"test", "compose.yaml", "--seed", "1", "--plan", "plan.json"}, 0,
         {"after 2 s", "has waited True"});
}

TEST_F(Aimed, NoPartOfASecretInAPathNamesASite) {
  const Variable token("API_TOKEN", "T01/B02/AbCdEfGh");
  add_shop("ask('POST /hooks/T01/B02/AbCdEfGh')", "API_TOKEN: '${API_TOKEN}'");
  const std::string left = search(0, "1").at("aimed").at("left").dump();
  EXPECT_TRUE(has(left, "POST /hooks/")) << left;
  EXPECT_FALSE(has(left, "AbCdEfGh")) << left;
}

TEST_F(Aimed, CallsCountFromTheSetUpOfTheirOwnSeed) {
  top_ = "x-drawproof: {faults: [reset]}\n";
  add_shop(R"(import os
ask('POST /set-up'); time.sleep(os.urandom(1)[0] / 100)
with open(os.environ['ANTITHESIS_OUTPUT_DIR'] + '/sdk.jsonl', 'a') as out:
    out.write('{"antithesis_setup": {"status": "complete"}}\n')
time.sleep(3); ask('POST /orders/1'); time.sleep(3))");
  const input::Json aimed = search(0).at("aimed");
  EXPECT_EQ(aimed.at("sites"), 1);
  EXPECT_EQ(aimed.at("left"), input::Json::array());
}

TEST_F(Aimed, EachRunOfTheSearchHasItsDigestFromSecond0) {
  add_three_orders();
  expect({"test", "compose.yaml", "--seeds", "1..1", "--aim", "7", "--repeat-check"}, 0,
         {"in 7 runs"});
}

TEST_F(Aimed, AFaultStrikesOnlyTheReplicaThatTakesPart) {
  add_three_orders();
  run_with(R"("kind": "pause", "hosts": ["shop-1", "shop-2"], "for_ms": 2000)", "request",
           {"pause on shop-1, at the request of", "/orders/2 is answered after 2 s"});
}

TEST_F(Aimed, APlanWhoseCallNeverComesIsAnError) {
  add_shop("ask('POST /orders/1')");
  write_plan(call_error("lose", 1), "answer");
  expect({"test", "compose.yaml", "--seed", "1", "--plan", "plan.json"}, 2, {"none of its"});
}

TEST_F(Aimed, TheSearchFindsABlindRetryAndItsTraceSurvivesAnEdit) {
  const std::string buyer = "while not ask('POST /orders/1'): time.sleep(1)\n";
  add_shop_that_minds_repeats(buyer);
  expect({"test", "compose.yaml"}, 1,
         {"Found by run 4 of the aimed search", "1 fault is enough",
          "POST /orders/1 → 200 {ok} (the answer is lost)", "loses the answer", "\n+ ",
          "POST /orders/1", "Aimed"});
  const std::string trace = support::trace_in(findings(), "-seed-1.small.json");
  expect({"replay", trace, "--verify"}, 1);
  folder_.write("buyer.py", std::string(kAsk) + "ask('GET /news'); time.sleep(0.7)\n" + buyer);
  expect({"replay", trace}, 1, {"loses the answer", "once"});
}

TEST_F(Aimed, APlainPostIsRepeatedOnlyIfTheProjectDemandsIt) {
  top_ = "x-drawproof: {faults: [reset]}\n";
  add_shop_that_minds_repeats("ask('POST /orders/1')");
  expect({"test", "compose.yaml", "--seeds", "1..1", "--aim", "200"}, 0, {"1 site,"});
  services_ += "  bank: {x-drawproof: {builtin: bank}}\n";
  const std::string line = R"(never_repeat: ["POST /orders/{id}"])";
  expect({"test", "compose.yaml"}, 1, {"a proxy repeats", line});
  top_ = "x-drawproof: {faults: [reset], " + line + "}\n";
  search(0);
  top_ = "x-drawproof: {faults: [reset], repeat_posts: false}\n";
  search(0);
  add_shop_that_minds_repeats("ask('POST /orders/1', headers='Idempotency-Key: 7\\r\\n')");
  search(1);
}

TEST_F(Aimed, APowerLossTakesWhatAnAnswerInTwoPartsHasConfirmed) {
  top_ = "x-drawproof: {faults: [power_loss]}\n";
  add("shop", R"sh(exec /usr/bin/python3 -S -c 'import os, socket, time
listener = socket.create_server(("", 80))
while True:
    peer = listener.accept()[0]
    if peer.recv(999).startswith(b"POST"): open("/order", "w").close()
    peer.send(b"HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n"); time.sleep(0.001)
    peer.send(b"%d" % os.path.exists("/order")); peer.close()')sh");
  client("buyer", "sleep 1; until curl -sfm 1 -d x shop/orders; do sleep 1; done");
  add("audit", "[ $(curl -s shop/orders) = 1 ]", "x-drawproof: {role: final}");
  expect({"test", "compose.yaml"}, 1, {"aimed search", "power loss on shop"});
}

TEST_F(Aimed, ASiteThatOnlyAFaultRevealsGetsFaultsToo) {
  top_ = "x-drawproof: {faults: [reset], retries: own}\n";
  add_shop("if not ask('POST /orders/1') and not ask('POST /cancel/1'): sys.exit('stuck')");
  expect({"test", "compose.yaml"}, 1, {"2 faults are enough", "POST /orders/", "POST /cancel/"});
}

// The cancellation comes 10 s after the last call of a run without faults.
TEST_F(Aimed, AFaultAtARevealedSiteHasTimeForItsWholeLength) {
  top_ = "x-drawproof: {faults: [partition], longest_hold: 11s, retries: own}\n";
  add_shop("if not ask('POST /orders/1', 10) and not ask('POST /cancel/1', 9): sys.exit('stuck')");
  expect({"test", "compose.yaml", "--aim", "99", "--seeds", "1..1"}, 1, {"2 faults are enough"});
}

TEST_F(Aimed, AnAnswerIsHeldUpToTheTimeLimitOfItsCaller) {
  top_ = "x-drawproof: {faults: [partition]}\n";
  add_shop(R"(began = time.monotonic()
if ask('GET /lease', limit=4) and time.monotonic() - began > 3: sys.exit('the lease is over'))");
  expect({"test", "compose.yaml"}, 1, {"aimed search", "holds the answer", "for 3.60 s"});
}

TEST_F(Aimed, HoldsGrowUpToTheLongestThatIsAllowed) {
  const std::string buyer = R"(began = time.monotonic()
ask('GET /lease', limit=None)
if time.monotonic() - began > 600: sys.exit('the lease is over'))";
  add_shop(buyer);
  top_ = "x-drawproof: {faults: [partition]}\n";
  search(0);
  top_ = "x-drawproof: {faults: [partition], longest_hold: 1h}\n";
  expect({"test", "compose.yaml"}, 1, {"the answer arrives 660.00 s late"});
}

TEST_F(Aimed, TheReportSaysWhatIsLeftAndDoesNotDependOnTheJobs) {
  add_three_orders();
  top_ = "x-drawproof: {faults: [reset]}\n";
  const input::Json all = search(0).at("aimed");
  EXPECT_EQ(all.at("sites"), 2);
  EXPECT_EQ(all.at("tried"), all.at("faults"));
  const input::Json some = search(0, "4");
  const input::Json& aimed = some.at("aimed");
  EXPECT_EQ(aimed.at("runs"), 4);
  EXPECT_GT(aimed.at("tried"), 0);
  EXPECT_EQ(aimed.at("left").size() + aimed.at("tried").get<std::size_t>(), aimed.at("faults"));
  const Ended alone =
      expect({"test", "compose.yaml", "--seeds", "1..1", "--aim", "4", "--json", "--jobs", "1"}, 0);
  EXPECT_EQ(input::parse_json(alone.out, "report"), some);
}

TEST_F(Aimed, OnlyTheKindsOfTheProjectAreAimed) {
  top_ = "x-drawproof: {faults: [crash]}\n";
  add_shop("ask('POST /orders/1')");
  const input::Json left = search(0, "1").at("aimed").at("left");
  ASSERT_FALSE(left.empty());
  for (const std::string aim : left) {
    EXPECT_TRUE(aim.starts_with("seed 1, crash the callee")) << aim;
  }
}

TEST_F(Aimed, ACampaignAimsFirstAndKeepsATraceThatReplays) {
  add_shop_that_minds_repeats("while not ask('POST /orders/1'): time.sleep(1)\n");
  const Ended ended = expect({"fuzz", "compose.yaml", "--stop-at-first", "--json"}, 1,
                             {"--search aimed", "aimed run of seed 1", "loses the answer"});
  const input::Json report = input::parse_json(ended.out, "report");
  expect({"replay", report.at("findings").at(0).at("trace"), "--verify"}, 1);
  const Ended resumed = expect(
      {"fuzz", "compose.yaml", "--search", "aimed", "--runs", "2", "--shrink", "0", "--json"}, 1);
  EXPECT_GE(input::parse_json(resumed.out, "report").at("aimed").at("runs"),
            report.at("aimed").at("runs").get<int>() + 2);
}

TEST_F(Aimed, ShardsShareTheAimsAndACampaignGoesOnWhereItHasEnded) {
  add_three_orders();
  const auto campaign = [this](const std::string& runs, const std::string& shard) {
    const Ended ended =
        expect({"fuzz", "compose.yaml", "--search", "aimed", "--runs", runs, "--shard", shard,
                "--db", shard.substr(0, 1) + shard.substr(2) + ".db", "--json", "--jobs", "2"},
               0);
    return input::parse_json(ended.out, "report").at("aimed");
  };
  const auto aims_of = [&](const std::string& runs, const std::string& shard) {
    const input::Json aimed = campaign(runs, shard);
    EXPECT_EQ(aimed.at("runs"), 3) << "only those without faults";
    return aimed.at("left").get<std::multiset<std::string>>();
  };
  std::multiset<std::string> parts = aims_of("8", "0/2");
  EXPECT_FALSE(parts.empty());
  parts.merge(aims_of("8", "1/2"));
  EXPECT_EQ(parts, aims_of("4", "0/1"));
  EXPECT_EQ(campaign("4", "0/1").at("runs"), 6);
  EXPECT_EQ(campaign("4", "0/1").at("runs"), 9);
}

TEST_F(Aimed, AFirstRunThatFailsIsTheFinding) {
  add_shop("sys.exit('no fault is needed for this')");
  const Ended ended = expect({"test", "compose.yaml"}, 1,
                             {"Found by a run without faults", "It fails without faults"});
  EXPECT_FALSE(has(ended.out, "Aimed"));
  expect({"replay", support::trace_in(findings(), "-seed-1.json"), "--verify"}, 1);
}

TEST_F(Aimed, BadKeysAreRefused) {
  add_shop("");
  top_ = "x-drawproof: {never_repeat: [orders]}\n";
  expect({"test", "compose.yaml"}, 2,
         {"compose.yaml: line 1", "never_repeat", "a method and a route"});
  top_ = "x-drawproof: {longest_hold: soon}\n";
  expect({"test", "compose.yaml"}, 2, {"compose.yaml: line 1", "longest_hold"});
}

}  // namespace
}  // namespace compose_command_test
