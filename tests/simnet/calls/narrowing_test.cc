// Which statements conflict if the rows of the database are known.
#include "simnet/calls/narrowing.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>
#include <sqlite3.h>

#include <algorithm>

#include "simnet/calls/sql.h"

namespace narrowing_test {
namespace {

using Texts = std::vector<std::string>;
using Rows = std::vector<calls::Row>;

constexpr std::uint32_t kServer = 1;

// For SQLite, which judges whether two statements commute. shop_schema() says the same.
constexpr const char* kTables = R"(PRAGMA foreign_keys = ON;
  CREATE TABLE carts (id int PRIMARY KEY, owner int UNIQUE, n int);
  CREATE TABLE lines (id int PRIMARY KEY, cart int REFERENCES carts ON DELETE CASCADE, item int);
  CREATE TABLE items (id int PRIMARY KEY, free int);
  INSERT INTO carts VALUES (1, 11, 0), (2, 12, 0), (3, NULL, 1);
  INSERT INTO lines VALUES (1, 1, 1), (2, 2, 2), (3, 2, 3), (4, NULL, 1);
  INSERT INTO items VALUES (1, 1), (2, 1), (3, 0);)";

calls::Schema shop_schema() {
  return {.tables = {{"carts",
                      {.columns = {{"id"}, {"owner"}, {"n"}}, .unique_keys = {{"id"}, {"owner"}}}},
                     {"lines",
                      {.columns = {{"id"}, {"cart"}, {"item"}},
                       .unique_keys = {{"id"}},
                       .foreign_keys = {{.parent = "carts", .columns = {{"cart", "id"}}}}}},
                     {"items", {.columns = {{"id"}, {"free"}}, .unique_keys = {{"id"}}}}}};
}

class Shop {
 public:
  Shop() {
    sqlite3* opened = nullptr;
    sqlite3_open(":memory:", &opened);
    database_.reset(opened);
    EXPECT_FALSE(run(kTables).has_failed);
  }

  // The rows are sorted.
  calls::Answer run(const std::string& sql) {
    calls::Answer answer;
    const auto add_row = [](void* rows, int count, char** cells, char** /*names*/) {
      calls::Row& row = static_cast<Rows*>(rows)->emplace_back();
      for (const char* const cell : std::span(cells, static_cast<std::size_t>(count))) {
        row.push_back(cell == nullptr ? calls::Value() : calls::Value(cell));
      }
      return 0;
    };
    const int code = sqlite3_exec(database_.get(), sql.c_str(), add_row, &answer.rows, nullptr);
    EXPECT_TRUE(code == SQLITE_OK || code == SQLITE_CONSTRAINT) << sql;
    answer.has_failed = code != SQLITE_OK;
    if (!answer.has_failed && !sql.starts_with("SELECT")) {
      answer.changed_rows = sqlite3_changes(database_.get());
    }
    std::ranges::sort(answer.rows);
    return answer;
  }

  std::map<std::string, Rows> rows() {
    std::map<std::string, Rows> all;
    for (const std::string table : {"carts", "lines", "items"}) {
      all[table] = run("SELECT * FROM " + table).rows;
    }
    return all;
  }

 private:
  std::unique_ptr<sqlite3, int (*)(sqlite3*)> database_{nullptr, sqlite3_close};
};

// Of statements that run one after the other, each on a connection of its own.
std::vector<calls::Footprint> footprints_of(const Texts& texts, std::uint32_t server = kServer) {
  const auto schema = std::make_shared<calls::Schema>(shop_schema());
  Shop shop;
  calls::Narrowing::Start start{.rows = {}, .servers = {kServer}};
  for (const auto& [table, rows] : shop.rows()) {
    Texts columns;
    std::ranges::transform(schema->tables.at(table).columns, std::back_inserter(columns),
                           &calls::Schema::Column::name);
    start.rows.add_table(table, columns, rows);
  }
  std::vector<calls::Call> made;
  calls::Footprints footprints(made, {}, schema);
  calls::Narrowing narrowing(made, footprints, schema, std::move(start));
  std::vector<calls::Footprint> all;
  for (const std::string& text : texts) {
    made.push_back({.callee = server,
                    .connection = made.size(),
                    .protocol = calls::Protocol::postgres,
                    .request = analyse(text, calls::Dialect::postgres).request});
    narrowing.update();
    calls::Footprint& footprint = all.emplace_back(footprints.of(made.size() - 1));
    made.back().answer = shop.run(text);
    narrowing.update();
    add_touches(footprint, footprints.of(made.size() - 1));
  }
  return all;
}

// Of the last two.
bool meet(const Texts& texts, std::uint32_t server = kServer) {
  const std::vector<calls::Footprint> all = footprints_of(texts, server);
  return conflict(all.at(all.size() - 2), all.back(), calls::Grain::rows);
}

constexpr const char* kItemsOfFirstCart =
    "SELECT i.free FROM carts c JOIN lines l ON l.cart = c.id LEFT JOIN items i ON i.id = l.item "
    "WHERE c.owner = 11";

TEST(Narrowing, AJoinConcernsTheRowsThatItReaches) {
  EXPECT_TRUE(meet({kItemsOfFirstCart, "UPDATE items SET free = 0 WHERE id = 1"}));
  EXPECT_FALSE(meet({kItemsOfFirstCart, "UPDATE items SET free = 0 WHERE id = 2"}));
  EXPECT_FALSE(meet({kItemsOfFirstCart, "DELETE FROM carts WHERE owner = 12"}));
}

TEST(Narrowing, SoDoesOneInParentheses) {
  const std::string read =
      "SELECT 1 FROM carts c LEFT JOIN (lines l JOIN items i ON i.id = l.item) ON l.cart = c.id "
      "WHERE c.id = 1";
  EXPECT_TRUE(meet({read, "UPDATE items SET free = 0 WHERE id = 1"}));
  EXPECT_FALSE(meet({read, "UPDATE items SET free = 0 WHERE id = 2"}));
}

TEST(Narrowing, AJoinConcernsRowsThatAreYetToCome) {
  EXPECT_TRUE(meet({kItemsOfFirstCart, "INSERT INTO lines VALUES (9, 1, 3)"}));
  EXPECT_FALSE(meet({kItemsOfFirstCart, "INSERT INTO lines VALUES (9, 2, 3)"}));
  EXPECT_TRUE(meet({kItemsOfFirstCart, "UPDATE lines SET cart = 1 WHERE id = 2"}));
}

TEST(Narrowing, EarlierWritesCount) {
  EXPECT_TRUE(meet({"INSERT INTO lines VALUES (9, 1, 2)", kItemsOfFirstCart,
                    "UPDATE items SET free = 0 WHERE id = 2"}));
  EXPECT_TRUE(meet({"INSERT INTO lines SELECT 9, 1, 2", kItemsOfFirstCart,
                    "UPDATE items SET free = 0 WHERE id = 2"}));
}

TEST(Narrowing, ARowIsTheSameByWhicheverColumnItIsNamed) {
  const std::string read = "SELECT n FROM carts WHERE owner = 11";
  EXPECT_TRUE(meet({read, "UPDATE carts SET n = 5 WHERE id = 1"}));
  EXPECT_FALSE(meet({read, "UPDATE carts SET n = 5 WHERE id = 2"}));
}

TEST(Narrowing, TheRowsOfAnotherServerAreNotKnown) {
  EXPECT_TRUE(meet({kItemsOfFirstCart, "UPDATE items SET free = 0 WHERE id = 2"}, kServer + 1));
}

// In these, # is an id, @ an owner, and ~ a condition on the table `t`, which has an `id`.
const Texts& forms_of_statements() {
  static const Texts all{
      "SELECT * FROM carts t WHERE ~",
      "SELECT * FROM carts WHERE owner = @",
      "SELECT count(*) FROM lines t WHERE cart = # AND ~",
      "SELECT * FROM carts t JOIN lines l ON l.cart = t.id WHERE ~",
      "SELECT * FROM carts c LEFT JOIN lines t ON t.cart = c.id AND ~ WHERE c.owner = @",
      "SELECT * FROM lines t LEFT JOIN carts c ON c.id = t.cart AND t.item = # WHERE ~",
      ("SELECT * FROM carts t LEFT JOIN (lines l JOIN items i ON i.id = l.item AND i.free = #) "
       "ON l.cart = t.id WHERE ~"),
      ("SELECT * FROM carts c LEFT JOIN (lines l LEFT JOIN items t ON t.id = l.item) "
       "ON l.cart = c.id AND ~ WHERE c.id = #"),
      "SELECT * FROM lines t, items i WHERE i.id = t.item AND i.free = # AND ~",
      "SELECT * FROM carts t JOIN lines l ON l.cart = t.id JOIN items i ON i.id = l.item WHERE ~",
      "SELECT * FROM items WHERE id IN (SELECT item FROM lines t WHERE ~)",
      "SELECT * FROM items WHERE id NOT IN (SELECT item FROM lines t WHERE ~)",
      "SELECT * FROM carts t WHERE ~ AND NOT EXISTS (SELECT 1 FROM lines WHERE cart = t.id)",
      "SELECT (SELECT max(item) FROM lines WHERE cart = t.id) FROM carts t WHERE ~",
      "SELECT * FROM (SELECT id FROM lines ORDER BY item, id LIMIT 1) t WHERE ~",
      "SELECT * FROM items i JOIN (SELECT item AS x FROM lines t WHERE ~) s ON s.x = i.id",
      "SELECT id FROM carts t WHERE ~ UNION SELECT id FROM items WHERE id = #",
      "UPDATE carts AS t SET n = n + 1 WHERE ~",
      "UPDATE carts AS t SET owner = @ WHERE ~",
      "UPDATE carts SET owner = NULL WHERE owner = @",
      "UPDATE carts SET id = # WHERE owner = @",
      "UPDATE lines AS t SET cart = # WHERE ~",
      "UPDATE lines SET item = item + 1 WHERE cart = #",
      "UPDATE items SET free = # WHERE id = (SELECT min(item) FROM lines t WHERE ~)",
      "UPDATE items SET free = # FROM lines t WHERE t.item = items.id AND ~",
      "DELETE FROM carts AS t WHERE ~",
      "DELETE FROM lines WHERE item = #",
      "DELETE FROM items WHERE id IN (SELECT item FROM lines WHERE cart = #)",
      "INSERT INTO carts VALUES (#, @, 0)",
      "INSERT INTO lines VALUES (1#, #, #)",
      "INSERT INTO lines (id, item) VALUES (1#, #), (2#, #)",
      "INSERT INTO lines SELECT id + 30, #, id FROM items t WHERE ~",
      "INSERT INTO items VALUES (#, #) ON CONFLICT (id) DO UPDATE SET free = #",
      "INSERT INTO carts VALUES (#, @, 0) ON CONFLICT DO NOTHING"};
  return all;
}

std::string filled(const std::string& form) {
  static const Texts conditions{"t.id = #",
                                "t.id = #",
                                "t.id IN (#, #)",
                                "t.id <> #",
                                "NOT t.id = #",
                                "(t.id = # OR t.id = #)",
                                "(t.id = # OR t.id > #)",
                                "t.id BETWEEN # AND #",
                                "t.id + 1 = #"};
  std::string text;
  for (const char c : form) {
    if (c == '~') {
      text += filled(*rc::gen::elementOf(conditions));
    } else if (c == '#' || c == '@') {
      text += (c == '@' ? "1" : "") + *rc::gen::element<std::string>("1", "2", "3", "4");
    } else {
      text += c;
    }
  }
  return text;
}

auto outcome_of(const Texts& texts, bool swaps_last_two) {
  Shop shop;
  std::vector<calls::Answer> answers(texts.size());
  for (std::size_t i = 0; i < texts.size(); ++i) {
    const std::size_t place =
        swaps_last_two && i + 2 >= texts.size() ? (2 * texts.size()) - 3 - i : i;
    answers[place] = shop.run(texts[place]);
  }
  return std::pair(answers, shop.rows());
}

RC_GTEST_PROP(Narrowing, StatementsThatDoNotConflictCommuteInARealDatabase, ()) {
  for (int round = 0; round < 20; ++round) {
    Texts texts(*rc::gen::element<std::size_t>(2, 3, 4));
    for (std::string& text : texts) {
      text = filled(*rc::gen::elementOf(forms_of_statements()));
    }
    const auto outcome = outcome_of(texts, false);
    // The search lets a statement that has failed conflict with all others.
    const auto& answers = outcome.first;
    if (!answers.back().has_failed && !answers.at(answers.size() - 2).has_failed && !meet(texts) &&
        outcome != outcome_of(texts, true)) {
      RC_FAIL(rc::toString(texts));
    }
  }
}

RC_GTEST_PROP(Narrowing, AnySequenceOfWordsIsReadOrRefused, ()) {
  static const Texts words{"SELECT", "FROM",   "WHERE",  "JOIN",   "LEFT", "ON",        "AND",
                           "OR",     "IN",     "ANY",    "AS",     "SET",  "VALUES",    "INTO",
                           "UNION",  "INSERT", "UPDATE", "DELETE", "(",    "CONFLICT",  ")",
                           ",",      ".",      "=",      "*",      "1",    "RETURNING", "'{1,2}'",
                           "carts",  "lines",  "id",     "cart",   "USING"};
  const calls::Schema schema = shop_schema();
  for (int round = 0; round < 20; ++round) {
    std::string text = filled(*rc::gen::elementOf(forms_of_statements()));
    for (int change = 0; change < 3; ++change) {
      const std::size_t at = *rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, text.size()));
      text.replace(at, *rc::gen::element<std::size_t>(0, 3, 12, 99),
                   " " + *rc::gen::elementOf(words) + " ");
    }
    const calls::Request request = analyse(text, calls::Dialect::postgres).request;
    for (const auto& terms : terms_of_statements(request, calls::Dialect::postgres)) {
      const calls::SqlUses uses = uses_in(terms, schema).value_or(calls::SqlUses());
      for (const calls::TableUse& use : uses.uses) {
        RC_ASSERT(schema.tables.contains(use.table));
      }
    }
  }
}

}  // namespace
}  // namespace narrowing_test
