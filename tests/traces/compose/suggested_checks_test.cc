// The checks that `init` suggests, and the table of requests, on SQLite. suggested/run has whole
// shops on the other databases.
#include "tests/traces/compose/racing_shop.h"

namespace compose_command_test {
namespace {

class SuggestedChecks : public ComposeCommand {
 protected:
  // The second migration renames and drops what the first has made.
  static constexpr const char* kMigrations = R"py(import sqlite3
def sql(script):
    connection = sqlite3.connect("/shop.db", isolation_level=None, timeout=30)
    try: return [connection.execute(it).fetchall() for it in ("PRAGMA synchronous = EXTRA; " + script).split("; ")][-1]
    finally: connection.close()
if not sql("SELECT 1 FROM sqlite_master"):
    sql("CREATE TABLE products (id INTEGER PRIMARY KEY); CREATE TABLE bookings (id INTEGER PRIMARY KEY, who TEXT UNIQUE); CREATE TABLE orders_old (id INT)")
    sql("ALTER TABLE products ADD COLUMN stock INT; ALTER TABLE bookings RENAME TO orders; DROP TABLE orders_old; INSERT INTO products VALUES (1, 1)")
def sell(name, condition):
    sql(f"BEGIN IMMEDIATE; INSERT OR IGNORE INTO orders (who) SELECT '{name}' FROM products WHERE {condition}; UPDATE products SET stock = stock - changes(); COMMIT")
    return "sold" if sql(f"SELECT 1 FROM orders WHERE who = '{name}'") else "none"
)py";
  static constexpr const char* kSellsWhatIsThere =
      "def buy(name): return sell(name, 'stock > 0')\n";
  static constexpr const char* kSellsAlways = "def buy(name): return sell(name, '1')\n";
  static constexpr const char* kLooksFirst = R"py(def buy(name):
    if sql("SELECT stock FROM products") < [(1,)]: return "none"
    time.sleep(2)
    return sell(name, "1")
)py";

  SuggestedChecks() {
    accepted_.clear();
    folder_.write("buyers.py", std::string(kSmallClient) + "apart('/buy/ann', '/buy/bob')");
    add("shop", "exec python3 -S /app/shop.py", "restart: always");
    client("buyers", "exec python3 -S /app/buyers.py");
  }

  void checkout(const std::string& code) {
    folder_.write("shop.py", kSmallShopHead + (kMigrations + code) + kSmallShopTail);
  }
};

TEST_F(SuggestedChecks, FindARaceAndSayWhereTheyStand) {
  checkout(kLooksFirst);
  expect({"init"}, 0,
         {"products.stock is never negative",
          "the sum of products.stock agrees with the number of orders",
          "each confirmed POST /buy/ann has its row of orders"});
  const std::string text = read("compose.drawproof.yaml");
  ASSERT_TRUE(has(text, "products.stock is")) << text;
  EXPECT_FALSE(has(text, "bookings") || has(text, "orders_old") || has(text, "tables:")) << text;
  const auto check = text.begin() + static_cast<std::ptrdiff_t>(text.find("products.stock is"));
  const std::string line = std::to_string(2 + std::count(text.begin(), check, '\n'));
  expect({"test", "--seed", "1", "--no-faults", "--json"}, 1,
         {"stock = -1. `init` has suggested this check; edit it in compose.drawproof.yaml, line " +
          line});
  checkout(kSellsWhatIsThere);
  expect({"test", "--aim", "10", "--seeds", "1..2"}, 0, {"PASS"});
}

TEST_F(SuggestedChecks, NoticeAConfirmationWithoutItsRow) {
  checkout(kSellsWhatIsThere);
  expect({"init"}, 0);
  checkout("def buy(name): return sell('eve', 'stock > 0')\n");
  expect({"test", "--seed", "1", "--no-faults"}, 1, {"each confirmed POST /buy/ann has its row"});
}

TEST_F(SuggestedChecks, SayThatARuleIsBrokenAlready) {
  checkout(kSellsAlways);
  expect({"init"}, 0, {"Broken    \"products.stock is never negative\" fails without faults"});
  expect({"test", "--seeds", "1..1"}, 1, {"Does not hold: products.stock is never negative"});
}

TEST_F(SuggestedChecks, LeaveTheUsersOwnAsTheyAreAndComeOnce) {
  checkout(kSellsWhatIsThere);
  const std::string own =
      "\xEF\xBB\xBF# Ours.\r\n"
      "x-drawproof: {checks: {products.stock is never negative: SELECT 7 FROM orders}}";
  folder_.write("compose.drawproof.yaml", own);
  expect({"init"}, 0, {"Kept", "added to"});
  const std::string text = read("compose.drawproof.yaml");
  EXPECT_TRUE(has(text, own.substr(3))) << text;
  EXPECT_FALSE(has(text, "stock < 0")) << text;
  expect({"init"}, 0, {"the project has all that the runs suggest"});
  EXPECT_EQ(read("compose.drawproof.yaml"), text);
  expect({"test", "--seed", "1", "--no-faults"}, 1, {"7 = 7"});
}

TEST_F(SuggestedChecks, AreLeftForLaterIfTheProjectDoesNotStart) {
  folder_.write("shop.py", "raise SystemExit('no licence')");
  expect({"init"}, 0, {"To fix", "no licence", "Run `drawproof init` again"});
}

TEST_F(SuggestedChecks, TheTableOfRequestsHasOnlyTheResponsesThatHaveArrived) {
  checkout(kSellsWhatIsThere);
  top_ =
      "x-drawproof: {checks: {seen: \"SELECT group_concat(client || ' ' || method || ' ' || path "
      "|| "
      "' ' || coalesce(status || ' ' || response, '-'), '|') AS n FROM drawproof_requests, "
      "products "
      "WHERE path LIKE '%ann' AND ended_ms >= sent_ms\"}}\n";
  folder_.write("lost.json", R"({"version": 1, "faults": [{"kind": "call_error", "at_ms": 0,
      "for_ms": 1, "hosts": ["buyers"], "at_call": {"callers": ["buyers"], "callees": ["shop"],
      "operation": "POST /buy/ann", "number": 1, "moment": "answer"}}]})");
  expect({"test", "--seed", "1", "--plan", "lost.json", "--json"}, 1,
         {"n = buyers POST /buy/ann -|buyers POST /buy/ann 200 sold"});
}

}  // namespace
}  // namespace compose_command_test
