// Checks, tables and explanations by rows, on SQLite. rows/run has the other databases.
#include <filesystem>

#include "faults/input.h"
#include "tests/traces/compose/racing_shop.h"

namespace compose_command_test {
namespace {

class RowChecks : public ComposeCommand {
 protected:
  static constexpr const char* kSchema = R"py(import sqlite3
def sql(script):
    connection = sqlite3.connect("/shop.db", isolation_level=None, timeout=30)
    try: return [connection.execute(it).fetchall() for it in ("PRAGMA synchronous = EXTRA; " + script).split("; ")][-1]
    finally: connection.close()
sql("CREATE TABLE IF NOT EXISTS stock AS SELECT 1 AS free; CREATE TABLE IF NOT EXISTS orders (id INTEGER PRIMARY KEY, who TEXT)")
)py";
  static constexpr const char* kChecksThenActs = R"py(def buy(name):
    if sql("SELECT free FROM stock") == [(1,)]:
        time.sleep(2)
        sql(f"BEGIN IMMEDIATE; UPDATE stock SET free = free - 1; INSERT INTO orders (who) VALUES ('{name}'); COMMIT")
)py";
  static constexpr const char* kInOneTransaction = R"py(def buy(name):
    sql(f"BEGIN IMMEDIATE; INSERT INTO orders (who) SELECT '{name}' FROM stock WHERE free > 0; UPDATE stock SET free = 0; COMMIT")
)py";
  // It is below zero until a job repairs that, 40 s later.
  static constexpr const char* kRepairsLater = R"py(def buy(name):
    sql("UPDATE stock SET free = -1")
    _thread.start_new_thread(lambda: (time.sleep(40), sql("UPDATE stock SET free = 0")), ())
)py";
  static constexpr const char* kNoNegativeStock =
      "checks: {no oversell: SELECT free FROM stock WHERE free < 0;}";

  void set_up(const std::string& keys, const std::string& checkout) {
    top_ = "x-drawproof: {" + keys + "}\n";
    services_.clear();
    folder_.write("shop.py", kSmallShopHead + (kSchema + checkout) + kSmallShopTail);
    folder_.write("buyers.py", std::string(kSmallClient) + "apart('/buy/ann', '/buy/bob')");
    add("shop", "exec python3 -S /app/shop.py",
        "restart: always, environment: {API_TOKEN: tok-4f9a2c71d8}");
    client("buyers", "exec python3 -S /app/buyers.py");
  }

  static std::string digest_in(const Ended& ended) {
    return cli_test::after(ended.out, "Digest").substr(0, 25);
  }
};

TEST_F(RowChecks, AQueryThatReturnsRowsFailsAndItsRowsAreExplained) {
  set_up(kNoNegativeStock, kChecksThenActs);
  expect({"test", "--seeds", "1..1"}, 1,
         {"Does not hold: no oversell", "free = -1", "The rows that it concerns",
          "A buyers → shop  POST /buy/ann", "B buyers → shop  POST /buy/bob",
          "A   commit  stock: free 1 → 0", "B   commit  stock: free 0 → -1"});
  set_up(kNoNegativeStock, kInOneTransaction);
  expect_calm(0, {"1 query", "PASS"});
}

TEST_F(RowChecks, OnlyAlwaysSeesWhatAJobRepairs) {
  set_up(kNoNegativeStock, kRepairsLater);
  expect_calm(0, {"PASS"});
  set_up("checks: {no oversell: {query: SELECT 1 FROM stock WHERE free < 0, always: true}}",
         kRepairsLater);
  expect_calm(1, {"no oversell"});
}

TEST_F(RowChecks, ADamageThatComesAfterTheClientsIsAwaited) {
  set_up(kNoNegativeStock, R"py(def buy(name):
    def job():
        for free in (2, 1, 0, -1):
            time.sleep(8); sql(f"UPDATE stock SET free = {free}")
    _thread.start_new_thread(job, ())
)py");
  expect_calm(1, {"no oversell"});
}

TEST_F(RowChecks, AShortGraceSkipsNoCheck) {
  set_up(std::string("grace: 4s, duration: 4s, ") + kNoNegativeStock, kChecksThenActs);
  expect_calm(1, {"no oversell"});
}

TEST_F(RowChecks, ReadingChangesNoDigest) {
  set_up(kNoNegativeStock, kInOneTransaction);
  const std::string digest = digest_in(expect_calm(0, {}));
  set_up("checks: {a: {query: SELECT 1 FROM stock WHERE free < 0, always: true}}, tables: [orders]",
         kInOneTransaction);
  EXPECT_EQ(digest_in(expect_calm(0, {})), digest);
}

TEST_F(RowChecks, ABadQueryIsAnErrorOfTheFile) {
  const std::vector<std::pair<std::string, std::string>> cases{
      {"checks: {a: SELECT fre FROM stock}", "a: shop/shop.db refuses it: no such column: fre"},
      {"checks: {a: DELETE FROM stock}", "expected a query that begins with SELECT or WITH"},
      {"checks: {a: WITH b AS (SELECT 1) DELETE FROM stock}", "readonly"},
      {"checks: {a: SELECT 1; DROP TABLE stock}", "expected one query"},
      {"checks: {a: {query: SELECT 1, database: shpo}}", "expected the name of a service"},
      {"checks: [SELECT 1]", "expected a map"},
      {"tables: 'orders, stock'", "Write several tables as [a, b]"},
      {"tables: [order]", "expected one of orders, stock"}};
  for (const auto& [keys, error] : cases) {
    set_up(keys, kInOneTransaction);
    expect({"test"}, 2, {"compose.yaml: line 1", error});
  }
}

TEST_F(RowChecks, TwoDatabasesWithTheTableNeedAName) {
  const std::string two =
      std::string(kInOneTransaction) +
      "sqlite3.connect('/other.db').execute('CREATE TABLE stock AS SELECT -1 AS free')\n";
  set_up(kNoNegativeStock, two);
  expect_calm(2, {"both shop/other.db and shop/shop.db"});
  set_up("checks: {a: {query: SELECT 1 FROM stock WHERE free < 0, database: shop/shop.db}}", two);
  expect_calm(0, {"PASS"});
}

TEST_F(RowChecks, WithoutADatabaseNothingHolds) {
  top_ = "x-drawproof: {checks: {a: SELECT 1 WHERE 1 = 0}}\n";
  client("client", "true");
  expect_calm(2, {"no program has used a database"});
}

TEST_F(RowChecks, AClientThatFailsBeforeAnyDatabaseIsUsedIsShown) {
  top_ = "x-drawproof: {checks: {a: SELECT 1 WHERE 1 = 0}}\n";
  client("client", "no-such-program");
  expect_calm(1, {"no-such-program: not found"});
}

TEST_F(RowChecks, NamedTablesFindARaceAndSpareItsFix) {
  set_up("tables: [stock, orders]", kChecksThenActs);
  expect_calm(1, {"the rows are those of a serial run", "orders has 2 rows"});
  set_up("tables: [stock, orders]", kInOneTransaction);
  expect({"test", "--seeds", "1..1", "--aim", "12"}, 0, {"2 tables against serial runs", "PASS"});
}

// Bob gets the number 1 here, and Ann in the serial run that follows this one.
TEST_F(RowChecks, AQuantityIsNotTakenForTheIdOfAnEarlierAnswer) {
  set_up("tables: [stock]", std::string(kChecksThenActs) + R"py(numbers = iter((1, 2))
look = lambda name: "9" in name or buy(name)
def join(name):
    if name == "ann": time.sleep(2)
    number = next(numbers)
    if name == "bob": time.sleep(2)
    sql(f"INSERT INTO orders (who) VALUES ('{name}')")
    return number
)py");
  for (const char* const buyers :
       {"apart('/buy/cat?count=1', '/buy/dan?count=2')",
        "ask('/look/it?who=eve&item_id=9')\n"
        "apart('/look/it?who=cat&item_id=1', '/look/it?who=dan&item_id=2')"}) {
    folder_.write("buyers.py",
                  std::string(kSmallClient) + "apart('/join/ann', '/join/bob')\n" + buyers);
    expect_calm(1, {"the rows are those of a serial run", "free = -1"});
  }
}

// Each table is as in some serial run: the total as if Ann came first, the items as if Bob did.
TEST_F(RowChecks, AMixtureOfAllSerialRunsFails) {
  set_up("tables: [totals, items]",
         R"py(sql("CREATE TABLE totals (sum INT); CREATE TABLE items (price INT)")
def buy(name):
    if name == "bob": return sql("UPDATE stock SET free = 5")
    total = sql("SELECT free FROM stock")[0][0]
    time.sleep(2)
    sql(f"BEGIN IMMEDIATE; INSERT INTO totals VALUES ({total}); INSERT INTO items SELECT free FROM stock; COMMIT")
)py");
  expect_calm(1, {"the rows are those of a serial run", "that the closest serial run lacks"});
}

TEST_F(RowChecks, TwoBuyersMayEachWinAnotherRace) {
  set_up(
      "tables: [seats, vouchers]",
      R"py(sql("CREATE TABLE seats (n INT UNIQUE, who TEXT); CREATE TABLE vouchers (n INT UNIQUE, who TEXT)")
processes = 2
def buy(name):
    sql(f"INSERT OR IGNORE INTO seats VALUES (1, '{name}')")
    time.sleep(2 if name == "ann" else 0)
    sql(f"INSERT OR IGNORE INTO vouchers VALUES (1, '{name}')")
)py");
  expect_calm(0, {"PASS", "nothing shows them to be wrong"});
  expect({"prove", "compose.yaml", "--only", "orders", "--preemptions", "0"}, 6,
         {"could not be checked", "INCONCLUSIVE"});
}

// After a crash, the database is past the limit of reading.
TEST_F(RowChecks, RowsThatAreNotJudgedAfterAFaultLeaveAProofIncomplete) {
  set_up("faults: [crash], checks: {a: SELECT 1 FROM stock WHERE free < 0}",
         std::string(kInOneTransaction) +
             R"py(if os.path.exists("/started"): os.truncate("/shop.db", 1 << 29)
open("/started", "w").close()
)py");
  expect_calm(0, {"PASS"});
  expect({"prove", "compose.yaml", "--only", "calls"}, 6,
         {"INCONCLUSIVE", "the rows of some runs were not checked"});
}

// Bob's checkout gives up because Ann's is under way, which happens in no serial run.
TEST_F(RowChecks, ARequestThatReportsItsFailureNeedsNoEffect) {
  const auto answers_a_conflict_with = [this](const std::string& text) {
    set_up("tables: [orders]", "CONFLICT = '" + text + R"py('
lock = _thread.allocate_lock()
def buy(name):
    if not lock.acquire(False): return CONFLICT
    time.sleep(2)
    sql(f"INSERT INTO orders (who) VALUES ('{name}')")
    lock.release()
)py");
  };
  for (const char* const text : {R"({"errors": [{"message": "busy"}]})", R"({"error": "busy"})"}) {
    answers_a_conflict_with(text);
    EXPECT_FALSE(has(expect_calm(0, {"PASS"}).out, "other rows than the serial runs")) << text;
  }
  answers_a_conflict_with(R"({"ok": true, "error": null, "errors": []})");
  expect_calm(1, {"orders has 1 row, and serial runs have 2"});
}

// Bob's checkout meets Ann's after its commit.
TEST_F(RowChecks, ARefusalThatHasTakenEffectIsAGap) {
  const auto set_up_refusal = [this](const std::string& tables, const std::string& before_refusal) {
    set_up("tables: " + tables, "BEFORE_REFUSAL = '" + before_refusal + R"py('
lock = _thread.allocate_lock()
def buy(name):
    sql(f"INSERT INTO orders (who) VALUES ('{name}')")
    if not lock.acquire(False):
        sql(BEFORE_REFUSAL)
        return '{"error": "no"}'
    time.sleep(2)
    lock.release()
)py");
  };
  set_up_refusal("[orders]", "SELECT 1");
  expect_calm(6, {"a run that accepts its request: POST /buy/bob"});
  expect({"prove", ".", "--only", "orders"}, 6, {"a client was refused"});
  set_up_refusal("[orders]", "DELETE FROM orders WHERE id = 2");
  expect_calm(0, {"PASS"});
  set_up_refusal("[stock]", "SELECT 1");
  expect_calm(0, {"PASS"});
}

// Ann is refused because Bob comes during her checkout, and Bob because she has the seat.
TEST_F(RowChecks, ASecondBuyerDoesNotHideARefusalThatHasTakenEffect) {
  set_up("tables: [stock]", R"py(buyers = []
def buy(name):
    buyers.append(name)
    if sql("SELECT free FROM stock") == [(0,)]: return '{"error": "sold out"}'
    sql("UPDATE stock SET free = 0")
    time.sleep(2)
    return '{"error": "no"}' if buyers[-1] != name else "sold"
)py");
  expect_calm(6, {"INCONCLUSIVE", "a run that accepts its request: POST /buy/ann"});
}

TEST_F(RowChecks, ARequestThatIsTurnedDownInOtherWordsLeavesTheRunUndecided) {
  const auto answers_a_conflict_with = [this](const std::string& text) {
    set_up("tables: [orders]", "CONFLICT = '" + text + R"py('
lock = _thread.allocate_lock()
def buy(name):
    if not lock.acquire(False): return CONFLICT
    time.sleep(2)
    sql(f"INSERT INTO orders (who) VALUES ('{name}')")
    lock.release()
    return "order 1 is placed"
)py");
  };
  answers_a_conflict_with("come back later");
  expect_calm(0, {"PASS", "nothing shows them to be wrong"});
  answers_a_conflict_with("order 22 is placed");
  expect_calm(1, {"orders has 1 row, and serial runs have 2"});
}

// Bob's first try reserves a seat, fails because it meets Ann, and is undone. His retry is told so.
TEST_F(RowChecks, AFailedTryMayLeaveARecordIfItIsUndoneAndTheClientIsTold) {
  const auto undoes_it_with = [this](const std::string& constants) {
    set_up("tables: [stock, bookings]", constants + R"py(
sql("CREATE TABLE bookings (who TEXT, status TEXT)")
lock = _thread.allocate_lock()
def buy(name):
    if sql(f"SELECT 1 FROM bookings WHERE who = '{name}' AND status = 'cancelled'"): return TOLD
    if sql(f"SELECT 1 FROM bookings WHERE who = '{name}'"): return "paid"
    sql(f"BEGIN IMMEDIATE; INSERT INTO bookings VALUES ('{name}', 'held'); UPDATE stock SET free = free - 1; COMMIT")
    if not lock.acquire(False):
        sql(f"UPDATE bookings SET status = 'cancelled' WHERE who = '{name}'; UPDATE stock SET free = free + {SEATS}")
        raise OSError
    time.sleep(2)
    sql(f"UPDATE bookings SET status = 'paid' WHERE who = '{name}'")
    lock.release()
    return "paid"
)py");
  };
  undoes_it_with("TOLD, SEATS = 'cancelled', 1");
  expect_calm(0, {"PASS", "nothing shows them to be wrong"});
  for (const char* const wrong : {"TOLD, SEATS = 'cancelled', 0", "TOLD, SEATS = 'paid', 1"}) {
    undoes_it_with(wrong);
    expect_calm(1, {"the rows are those of a serial run"});
  }
}

// Bob's first try is undone. Cy's is completed by his retry, which says so in other words.
TEST_F(RowChecks, SeveralFailedTriesWithOtherAnswersLeaveTheRunUndecided) {
  set_up("tables: [stock, bookings]", R"py(
sql("CREATE TABLE bookings (who TEXT, status TEXT)")
lock = _thread.allocate_lock()
def buy(name):
    for status, in sql(f"SELECT status FROM bookings WHERE who = '{name}'"):
        if status != "held": return status
        sql(f"UPDATE bookings SET status = 'paid' WHERE who = '{name}'")
        return "paid at last"
    sql(f"BEGIN IMMEDIATE; INSERT INTO bookings VALUES ('{name}', 'held'); UPDATE stock SET free = free - 1; COMMIT")
    if not lock.acquire(False):
        if name == "bob": sql("UPDATE bookings SET status = 'cancelled' WHERE who = 'bob'; UPDATE stock SET free = free + 1")
        raise OSError
    time.sleep(3)
    sql(f"UPDATE bookings SET status = 'paid' WHERE who = '{name}'")
    lock.release()
    return "paid"
)py");
  folder_.write("buyers.py",
                std::string(kSmallClient) + "apart('/buy/ann', '/buy/bob', '/buy/cy')");
  expect_calm(0, {"PASS", "nothing shows them to be wrong"});
}

// Without the fault, the reservation has expired when Ann pays.
TEST_F(RowChecks, AJobMayComeLate) {
  set_up("tables: [orders]", R"py(def hold(name): sql("INSERT INTO orders (who) VALUES ('held')")
def expire(name): sql("UPDATE orders SET who = 'expired' WHERE who = 'held'")
def pay(name): return sql("UPDATE orders SET who = 'paid' WHERE who = 'held'; SELECT who FROM orders")
)py");
  const std::string client = kSmallClient;
  folder_.write("buyers.py", client + "apart('/hold/ann'); time.sleep(5); print(ask('/pay/ann'))");
  folder_.write("worker.py", client + "while True: time.sleep(3); ask('/expire/all')");
  add("worker", "exec python3 -S /app/worker.py");
  folder_.write("plan.json", R"({"version": 1, "faults": [
      {"kind": "pause", "at_ms": 1000, "for_ms": 8000, "hosts": ["worker"]}]})");
  expect_calm(0, {"expired", "PASS"});
  const Ended late = expect({"test", "--seed", "1", "--plan", "plan.json"}, 0, {"paid", "PASS"});
  EXPECT_FALSE(has(late.out, "nothing shows them to be wrong"));
}

// Without the partition, Ann sends her request too early, gives up, and comes back after the job.
TEST_F(RowChecks, ARequestThatCannotKeepItsTurnBeforeAJobLeavesTheRunUndecided) {
  set_up("tables: [orders]", R"py(def hold(name): sql("INSERT INTO orders (who) VALUES ('held')")
def expire(name): sql("UPDATE orders SET who = 'expired' WHERE who = 'held'")
def pay(name): return sql("UPDATE orders SET who = 'paid' WHERE who = 'held'; SELECT who FROM orders")
)py");
  const std::string client = kSmallClient;
  folder_.write("buyers.py", client + R"py(apart('/hold/ann'); time.sleep(2)
for attempt in range(3):
    try:
        with socket.create_connection((b"shop", 80), 30) as peer:
            peer.settimeout(2)
            peer.sendall(b"POST /pay/ann HTTP/1.1\r\nContent-Length: 0\r\n\r\n")
            if peer.recv(999): break
    except OSError: time.sleep(12)
)py");
  folder_.write("worker.py", client + "while True: time.sleep(2); ask('/expire/all')");
  add("worker", "exec python3 -S /app/worker.py");
  folder_.write("plan.json", R"({"version": 1, "faults": [
      {"kind": "pause", "at_ms": 1000, "for_ms": 13000, "hosts": ["worker"]},
      {"kind": "partition", "at_ms": 2500, "for_ms": 4500, "hosts": ["buyers"], "peers": ["shop"]}]})");
  expect({"test", "--seed", "1", "--plan", "plan.json"}, 0,
         {"PASS", "nothing shows them to be wrong"});
}

// All seeds of one start-up draw the same codes, but Bob's is another one if he meets Ann.
TEST_F(RowChecks, ACodeThatWasSeededAtTheStartIsLearned) {
  set_up("tables: [orders]", R"py(import _random
generator, inside = _random.Random(), []
def buy(name):
    inside.append(name)
    code = [generator.getrandbits(32) for _ in inside][-1]
    time.sleep(2)
    sql(f"INSERT INTO orders (who) VALUES ('c{code:x}')")
    inside.remove(name)
)py");
  expect_calm(0, {"PASS", "orders.who"});
}

TEST_F(RowChecks, ARowHasNoSecretAndStaysText) {
  set_up("secrets: [API_TOKEN], checks: {no order: SELECT who FROM orders}", R"py(def buy(name):
    sql("INSERT INTO orders (who) VALUES ('</script>\x1b[2J" + os.environ["API_TOKEN"] + "')")
)py");
  const Ended ended =
      expect({"fuzz", ".", "--runs", "1", "--junit", "junit.xml"}, 1, {"</script>${API_TOKEN}"});
  expect({"report", "campaign.db", "-o", "report.html"}, 0);
  expect({"test", "--seed", "1", "--no-faults", "--save-trace", "findings/trace.json"}, 1);
  expect({"view", "findings/trace.json", "-o", "page.html"}, 0);
  std::string all =
      ended.out + ended.err + read("junit.xml") + read("report.html") + read("page.html");
  for (const auto& file : std::filesystem::recursive_directory_iterator(folder_.file("findings"))) {
    all += file.is_regular_file() ? input::read_text_file(file.path(), 1 << 26) : "";
  }
  EXPECT_FALSE(has(all, "4f9a2c71d8"));
  EXPECT_FALSE(has(all, "\x1b"));
  EXPECT_FALSE(has(read("junit.xml"), "</script>"));
  EXPECT_FALSE(has(read("report.html") + read("page.html"), "</script>$"));
}

}  // namespace
}  // namespace compose_command_test
