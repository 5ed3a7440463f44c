// The order in which the aimed search tries its faults, and the states that it brings about.
// tests/traces/compose/aimed does the same for a shop on real databases.
#include <algorithm>

#include "tests/traces/compose/racing_shop.h"

namespace compose_command_test {
namespace {

// It passes each request on to the service `app`.
constexpr const char* kForwarder = R"py(import socket, _thread
def serve(peer):
    with peer, socket.create_connection((b"app", 80)) as app:
        app.sendall(peer.recv(999)); peer.sendall(app.recv(999))
listener = socket.create_server(("", 80))
while True: _thread.start_new_thread(serve, (listener.accept()[0],))
)py";

// Its audit fails only if three buyers have passed the check. No delay until one rival does that.
constexpr const char* kAllowsTwoToMeet = R"py(def buy(name):
    if store("GET", "sold") == 0: store("INCR", "sold")
def audit(): return 2 * (store("GET", "sold") >= 3), 0
)py";
constexpr const char* kFourBuyers = "apart('/buy/ann1', '/buy/ben2', '/buy/cleo3', '/buy/dan4')";

class Effects : public RacingShop {
 protected:
  void put_shop_behind_a_proxy() {
    folder_.write("proxy.py", kForwarder);
    folder_.write("shop.sh", "exec /usr/bin/python3 -S /app/proxy.py");
    add("app", "exec /usr/bin/python3 -S /app/shop.py", "restart: always");
  }

  std::vector<std::string> aims_in_order() {
    const Ended ended =
        expect({"test", "compose.yaml", "--aim", "1", "--seeds", "1..1", "--json"}, 0);
    return input::parse_json(ended.out, "report").at("aimed").at("left");
  }

  // Each text must be in an aim, and the first such aims must have this order.
  void expect_order(const std::vector<std::string>& texts) {
    const std::vector<std::string> aims = aims_in_order();
    auto previous = aims.begin();
    for (const std::string& text : texts) {
      const auto found =
          std::ranges::find_if(aims, [&](const std::string& it) { return has(it, text); });
      ASSERT_NE(found, aims.end()) << text << " in " << input::Json(aims).dump(1);
      EXPECT_GE(found, previous) << text << " in " << input::Json(aims).dump(1);
      previous = found;
    }
  }

  void expect_found(const std::string& runs, const std::vector<std::string>& texts) {
    expect({"test", "compose.yaml", "--aim", runs, "--seeds", "1..1"}, 1, texts);
  }
};

TEST_F(Effects, TheGapBetweenTwoEffectsComesFirstAndAReadOfConstantsLast) {
  add_shop(R"py(def buy(name):
    store("GET", "price"); store("INCR", "asked"); store("SET", "owner", 1))py");
  expect_order({"lose the request: shop -> store SET", "lose the request: shop -> store INCR",
                "hold the answer briefly: shop -> store GET"});
}

TEST_F(Effects, TheHopsThroughAProxyAreOneCall) {
  add_shop(kAtomic);
  put_shop_behind_a_proxy();
  expect_order({"lose the answer: buyers -> shop", "crash the callee after: shop -> app",
                "lose the answer: shop -> app", "crash the callee after: buyers -> shop"});
}

// The second buyer gets the same price as the first, but not the same number of seats.
TEST_F(Effects, ARaceWhoseRivalGotAnotherAnswerComesFirst) {
  add_shop(R"py(def buy(name):
    store("EXISTS", "price"); store("GET", "asked")
    store("INCR", "asked"); store("SET", "price", 0))py");
  expect_order({"overtake the write: shop -> store INCR", "lose the answer",
                "overtake the write: shop -> store SET"});
}

TEST_F(Effects, AnotherKindOfRequestOvertakesTheCheckThatHasStoppedIt) {
  add_shop(R"py(def buy(name):
    if store("GET", "sold") == 0 and store("GETSET", "busy", 1) == 0:
        store("INCR", "sold"); store("SET", "busy", 0)
def give(name):
    if store("EXISTS", name[:-1]) == 0 and store("GETSET", "busy", 1) == 0:
        store("INCR", name[:-1]); store("SET", "busy", 0))py",
           "apart('/give/gifts1', '/buy/ann1', '/give/sold2')");
  expect_order({"let another check overtake the answer: shop -> store GET", "lose the answer"});
}

// Buyers who come together meet at the lock, which hides that both have passed the check.
TEST_F(Effects, RivalsThatRunInStepAreSeparated) {
  add_shop(R"py(def buy(name):
    if store("GET", "sold") == 0 and (time.sleep(0.05) or store("GETSET", "busy", 1) == 0):
        time.sleep(0.05); store("INCR", "sold"); store("SET", "busy", 0))py",
           "time.sleep(1.2)\nfor name in 'ann1', 'barbara2': _thread.start_new_thread(ask, "
           "('/buy/' + name,))\ntime.sleep(2)");
  expect_found("4", {"2 sold", "holds the answer of shop → store GET"});
}

TEST_F(Effects, AllChecksPassBeforeTheFirstWrite) {
  add_shop(kAllowsTwoToMeet, kFourBuyers);
  expect_found("8", {"2 sold", "holds the answer of shop → store GET", "for 8.0"});
}

TEST_F(Effects, TheChecksAreHeldAgainWithinTheirTimeLimit) {
  add_shop(std::string(kAllowsTwoToMeet) +
               "socket.create_connection = lambda to, call=socket.create_connection: call(to, 3)",
           kFourBuyers);
  expect_found("12", {"2 sold", "holds the answer of shop → store GET", "for 2.7"});
}

// The lock turns away a duplicate that comes during the write.
TEST_F(Effects, ADuplicateOvertakesAReadBehindAProxy) {
  top_ = "x-drawproof: {repeat_posts: true, faults: [partition, reset]}\n";
  add_shop(R"py(def buy(name):
    if store("GET", "sold") == 0 and store("GETSET", "busy", 1) == 0:
        store("INCR", "sold"); store("SET", "busy", 0))py",
           "apart('/buy/ann1')");
  put_shop_behind_a_proxy();
  expect_found("8", {"2 sold", "a proxy repeats buyers → shop"});
}

TEST_F(Effects, AReplicaIsRecognisedByItsLoginAtAnotherDatabase) {
  add_shop(R"py(def buy(name):
    with socket.create_connection((b"copy", 6379)) as peer:
        peer.sendall(command("GET", "sold"))
        if peer.recv(99) == b":0\r\n": return store("INCR", "sold"))py",
           "apart('/buy/ann1'); time.sleep(2); apart('/buy/barbara2')");
  folder_.write("store.py", std::string(R"py(import socket, _thread
replicas, sold = [], 0
def serve(peer):
    global sold
    while data := peer.recv(99):
        if b"SYNC" in data: replicas.append(peer); continue
        if b"INCR" in data: sold += 1; [it.sendall(b"+%d\r\n" % sold) for it in replicas]
        peer.sendall(b":%d\r\n" % sold)
listener = socket.create_server(("", 6379))
while True: _thread.start_new_thread(serve, (listener.accept()[0],))
)py"));
  folder_.write("copy.py", R"py(import socket, _thread, time
sold = b"0"
def follow():
    global sold
    time.sleep(0.5)
    primary = socket.create_connection((b"store", 6379))
    primary.sendall(b"*1\r\n$4\r\nSYNC\r\n")
    while data := primary.recv(99): sold = data.split()[-1][1:]
_thread.start_new_thread(follow, ())
listener = socket.create_server(("", 6379))
while True:
    with listener.accept()[0] as peer: peer.recv(99); peer.sendall(b":%s\r\n" % sold)
)py");
  add("copy", "exec /usr/bin/python3 -S /app/copy.py", "x-drawproof: {faults: [partition]}");
  expect_order({"let the replica lag: shop -> copy GET", "hold the answer"});
}

TEST_F(Effects, AWorkerStandsStill) {
  add_shop(kAtomic);
  folder_.write("worker.py",
                std::string(kSmallShopHead) + "while True: time.sleep(0.5); store('GET', 'asked')");
  add("worker", "exec /usr/bin/python3 -S /app/worker.py", "restart: always");
  const std::vector<std::string> aims = aims_in_order();
  EXPECT_EQ(std::ranges::count_if(aims, [](const auto& it) { return has(it, "stand still"); }), 1);
  expect_order({"let the worker stand still: worker -> store GET"});
}

TEST_F(Effects, ThePollThatFindsAJobIsStruckAndNoIdleOneBeforeIt) {
  add_shop(R"py(def buy(name):
    if store("SETNX", "ordered", 1): store("INCR", "jobs")
def audit(): time.sleep(5); return 2 * (store("GET", "taken") > store("GET", "done")), 0)py",
           "time.sleep(2); apart('/buy/ann1')");
  std::string store = kSmallStore;
  store.insert(store.find("        peer.sendall"),
               "        if name == b'LPOP' and value: data[b'taken'] = 1\n");
  folder_.write("store.py", store);
  folder_.write("worker.py", std::string(kSmallShopHead) + R"py(has_job = False
while True:
    try:
        has_job = has_job or store("LPOP", "jobs") > 0
        if has_job: store("SET", "done", 1)
        time.sleep(0.2)
    except OSError: time.sleep(1)
)py");
  add("worker", "exec /usr/bin/python3 -S /app/worker.py", "x-drawproof: {faults: [reset]}");
  expect_found("6", {"1 fault is enough", "loses the answer of worker → store LPOP"});
}

TEST_F(Effects, AServiceStaysOutOfReachOfAJob) {
  add_shop(kAtomic);
  folder_.write("worker.py",
                std::string(kSmallClient) + R"py(while True: time.sleep(0.5); ask("/buy/job1"))py");
  add("worker", "exec /usr/bin/python3 -S /app/worker.py", "restart: always");
  expect_order(
      {"cut off the callee for the rest of the run: worker -> shop", "hold the answer long"});
}

TEST_F(Effects, AnInvalidationOvertakesTheLastFillOfACache) {
  add_shop(std::string(kOnSqlite) + R"py(def look(name):
    if store("GET", "page") == 0: store("SET", "page", 1 + len(sql("SELECT * FROM seats")))
def buy(name): sql("INSERT INTO seats VALUES (1)"); store("SET", "page", 0)
def audit(): return 2 * (store("GET", "page") == 1), 0)py",
           "apart('/look/ann1', '/buy/barbara2')");
  expect_found("5", {"2 sold", "holds the request of shop → store SET"});
}

// One lost request does no harm, because the shop tries twice.
TEST_F(Effects, ACacheMissesItsLastInvalidationAndTheRetry) {
  add_shop(std::string(kOnSqlite) + R"py(
socket.create_connection = lambda to, call=socket.create_connection: call(to, 1)
def look(name):
    if store("GET", "page") == 0: store("SET", "page", 1 + len(sql("SELECT * FROM seats")))
def buy(name):
    sql("INSERT INTO seats VALUES (1)")
    for attempt in 1, 2:
        try: return store("SET", "page", 0)
        except (OSError, ValueError): pass
def audit(): return 2 * (store("GET", "page") == 1), 0)py",
           "apart('/look/ann1'); time.sleep(80); apart('/buy/barbara2')");
  expect_order({"let the cache keep what it has: shop -> store SET", "crash the callee"});
  expect_found("6", {"2 sold", "2 faults"});
}

// The first request is sent twice, so the second one is the third call of its site.
TEST_F(Effects, ARetryDoesNotRenumberTheRequestOfAnotherFault) {
  add_shop("def buy(name): print('serves', name, store('INCR', 'asked'), flush=True)");
  const std::string fault =
      R"({"kind": "call_error", "at_ms": 500, "for_ms": 1, "hosts": ["buyers"],
      "at_call": {"callers": ["buyers"], "callees": ["shop"], "operation": "POST /buy/{id}",
                  "moment": "answer", "request": )";
  folder_.write("plan.json", R"({"version": 1, "faults": [)" + fault + "1}}, " + fault + "2}}]}");
  expect({"test", "compose.yaml", "--seed", "1", "--plan", "plan.json", "--repeat-check"}, 0,
         {"serves ann1 1", "serves ann1 2", "serves barbara2 3", "serves barbara2 4"});
}

TEST_F(Effects, ADelayEndsWhenItsRivalHasFinished) {
  add_shop(kCheckThenAct);
  const Ended ended =
      expect({"test", "compose.yaml", "--aim", "4", "--seeds", "1..1", "--json"}, 1);
  const input::Json finding = input::parse_json(ended.out, "report").at("findings").at(0);
  input::Json trace = input::Json::parse(read(finding.at("explanation").at("trace")));
  input::Json& fault = trace.at("plan").at("faults").at(0);
  EXPECT_EQ(fault.at("at_call").at("request"), 1);
  EXPECT_EQ(fault.at("until_call").at("request"), 2);
  fault["for_ms"] = 60'000;
  const Ended replayed = expect({"replay", folder_.write("long.json", trace.dump())}, 1);
  EXPECT_TRUE(has(replayed.out, "for 1.7")) << replayed.out;
}

}  // namespace
}  // namespace compose_command_test
