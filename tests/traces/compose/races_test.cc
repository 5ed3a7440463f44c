// The default search of `test` delays calls so that requests meet, however far apart they were
// sent.
#include "tests/traces/compose/racing_shop.h"

namespace compose_command_test {
namespace {

class Races : public RacingShop {
 protected:
  // The first run after the three without faults must find it.
  std::string find_at_once(const std::vector<std::string>& texts) {
    return expect({"test", "compose.yaml", "--aim", "4", "--seeds", "1..1"}, 1, texts).out;
  }
};

TEST_F(Races, AWriteWaitsForTheNextEqualCheck) {
  add_shop(kCheckThenAct,
           "time.sleep(1); _thread.start_new_thread(ask, ('/buy/ann1',)); time.sleep(9); "
           "apart('/buy/barbara2'); time.sleep(2)");
  const std::string out =
      find_at_once({"Found by run 4", "No fault is needed", "buyers: POST /buy/ann1",
                    "buyers: POST /buy/barbara2", "GET sold → (0)", "GET sold → (0)",
                    "holds the request of shop → store INCR"});
  EXPECT_FALSE(has(out, "fault is enough")) << out;
}

TEST_F(Races, TheCheckMayBeInAnEarlierRequestOfTheSameBuyer) {
  add_shop("def look(name): return store('GET', 'sold')\ndef buy(name): sell(name)",
           "def visit(name):\n    if ask('/look/' + name) == '0': ask('/buy/' + name)\n"
           "for name in 'ann1', 'barbara2': time.sleep(1.2); _thread.start_new_thread(visit, "
           "(name,))\ntime.sleep(3)");
  find_at_once({"Found by run 4", "buyers: POST /look/ann1, and 1 more", "GET sold → (0)",
                "GET sold → (0)"});
}

TEST_F(Races, AnAnswerWaitsIfADelayedWriteKeepsTheOtherOut) {
  add_shop(
      "def buy(name):\n    if store('GET', 'sold') == 0 and store('GETSET', 'busy', 1) == 0:\n"
      "        store('INCR', 'sold'); store('SET', 'busy', 0)");
  expect({"test", "compose.yaml", "--aim", "12", "--seeds", "1..1"}, 1,
         {"No fault is needed", "holds the answer of shop → store GET"});
}

TEST_F(Races, ALockOfSqliteWaitsAsAWriteDoes) {
  add_shop(std::string(kOnSqlite) + kSqliteCheckThenAct);
  find_at_once({"Found by run 4", "No fault is needed", "read /shop.db", "write /shop.db"});
}

TEST_F(Races, ABackgroundJobComesBetweenACheckAndItsWrite) {
  add_shop(R"py(def expire():
    while True:
        time.sleep(1)
        if store("INCR", "age") > 7: store("SET", "age", 0); store("SET", "expired", 1)
_thread.start_new_thread(expire, ())
def fee(name): pass
def buy(name):
    if store("GET", "expired") == 0:
        with socket.create_connection((b"fees", 80)) as peer:
            peer.sendall(b"POST /fee/a HTTP/1.1\r\nContent-Length: 0\r\n\r\n"); peer.recv(99)
        store("SET", "sold", 1 + store("GETSET", "expired", 0)))py",
           "apart('/buy/ann1'); time.sleep(8)");
  folder_.write("fees.py", std::string(kSmallShopHead) + "def fee(name): pass" + kSmallShopTail);
  add("fees", "exec /usr/bin/python3 -S /app/fees.py");
  find_at_once({"Found by run 4", "No fault is needed", "GET expired → (0)", "SET expired 1",
                "clog between shop and fees"});
}

TEST_F(Races, ClientsMayTalkToTheDatabaseThemselves) {
  add_shop("", "");
  folder_.write("direct.py", std::string(kSmallShopHead) + R"py(import sys
time.sleep(float(sys.argv[1]))
with socket.create_connection((b"store", 6379)) as peer:
    peer.sendall(command("GET", "sold"))
    if peer.recv(99) == b":0\r\n": peer.sendall(command("INCR", "sold")); peer.recv(99))py");
  client("ann", "exec /usr/bin/python3 -S /app/direct.py 1");
  client("bob", "exec /usr/bin/python3 -S /app/direct.py 3");
  find_at_once({"Found by run 4", "No fault is needed", "ann → store", "bob → store"});
  expect({"prove", "compose.yaml", "--only", "orders"}, 1,
         {"#1 ann → store | #2 bob → store", "1 preemption"});
}

TEST_F(Races, NothingIsDelayedWithoutPartitions) {
  top_ = "x-drawproof: {faults: [pause]}\n";
  add_shop("def buy(name):\n    if store('GET', 'asked') < 9: store('INCR', 'asked')");
  const auto left = [&] {
    return expect({"test", "compose.yaml", "--aim", "1", "--seeds", "1..1", "--json"}, 0).out;
  };
  EXPECT_TRUE(has(left(), "let an equal check overtake the write: shop -> store INCR"));
  services_.replace(services_.find("[partition]"), std::string("[partition]").size(), "[]");
  EXPECT_FALSE(has(left(), "overtake"));
}

}  // namespace
}  // namespace compose_command_test
