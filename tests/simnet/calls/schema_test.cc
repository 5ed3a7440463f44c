// Which statements conflict if the catalog is known. tests/traces/compose/false_passes/proofs reads
// real ones.
#include "simnet/calls/schema.h"

#include <gtest/gtest.h>

#include "simnet/calls/footprints.h"
#include "simnet/calls/sql.h"

namespace schema_test {
namespace {

using Texts = std::vector<std::string>;

calls::StoredCode code(const char* text) { return stored_code_of(text, calls::Dialect::postgres); }

class Schemas : public testing::Test {
 protected:
  Schemas() {
    schema_.tables = {
        {"stock", {.columns = {{"item"}, {"free"}}, .unique_keys = {{"item"}}}},
        {"carts", {.columns = {{"id"}, {"n"}}, .unique_keys = {{"id"}}}},
        {"items",
         {.columns = {{"cart"}, {"price"}},
          .foreign_keys = {{.parent = "carts", .columns = {{"cart", "id"}}}}}},
        {"orders",
         {.columns = {{.name = "id", .has_default = true, .is_drawn = true}, {"buyer"}, {"code"}},
          .unique_keys = {{"id"}, {"code"}}}}};
  }

  // Of the last of these statements on one connection.
  calls::Footprint footprint_of(const Texts& texts) const {
    std::vector<calls::Call> made;
    made.reserve(texts.size());
    for (const std::string& text : texts) {
      made.push_back({.protocol = calls::Protocol::postgres,
                      .request = analyse(text, calls::Dialect::postgres).request});
    }
    return calls::Footprints(made, {}, std::make_shared<calls::Schema>(schema_))
        .of(made.size() - 1);
  }
  bool meet(const std::string& a, const std::string& b) const {
    return conflict(footprint_of({a}), footprint_of({b}), calls::Grain::rows);
  }

  calls::Schema schema_;
};

TEST_F(Schemas, AViewIsItsTables) {
  schema_.tables["inner"] = {.is_view = true, .on_use = code("SELECT free FROM public.stock")};
  schema_.tables["left"] = {.is_view = true, .on_use = code("SELECT * FROM \"inner\"")};
  EXPECT_TRUE(meet("SELECT 1 FROM \"left\"", "UPDATE stock SET free = 0"));
  EXPECT_TRUE(meet("UPDATE \"left\" SET free = 0", "SELECT 1 FROM stock"));
  EXPECT_FALSE(meet("SELECT 1 FROM \"left\"", "SELECT 1 FROM stock"));
  EXPECT_FALSE(meet("SELECT 1 FROM \"left\"", "UPDATE carts SET n = 0"));
}

TEST_F(Schemas, FunctionsAndTriggersTouchWhatTheyName) {
  schema_.routines = {{"lower_stock", code("BEGIN UPDATE stock SET free = 0; END")},
                      {"buy", code("BEGIN PERFORM lower_stock(); PERFORM buy(); END")},
                      {"anything", code("BEGIN EXECUTE 'DELETE FROM ' || name; END")}};
  schema_.tables["orders"].on_write = code("lower_stock");
  for (const char* const sql : {"SELECT buy()", "INSERT INTO orders (buyer) VALUES ('ann')"}) {
    EXPECT_TRUE(meet(sql, "SELECT 1 FROM stock")) << sql;
    EXPECT_FALSE(meet(sql, "SELECT 1 FROM carts")) << sql;
  }
  EXPECT_TRUE(meet("SELECT anything()", "SELECT 1 FROM carts"));
  EXPECT_FALSE(meet("SELECT md5('a'), 1 FROM orders", "UPDATE stock SET free = 0"));
  EXPECT_TRUE(meet("SELECT pg_try_advisory_lock(1)", "SELECT pg_advisory_unlock(1)"));
  EXPECT_FALSE(meet("SELECT pg_try_advisory_lock(1)", "UPDATE stock SET free = 0"));
}

TEST_F(Schemas, WhatTheCatalogLacksConflictsWithEverything) {
  EXPECT_TRUE(meet("SELECT 1 FROM other", "UPDATE stock SET free = 0"));
  EXPECT_TRUE(meet("DELETE FROM other WHERE item = 'a'", "SELECT 1 FROM stock WHERE item = 'b'"));
  schema_ = {};
  EXPECT_TRUE(meet("SELECT buy()", "SELECT 1 FROM stock"));
}

TEST_F(Schemas, ForeignKeysTieTheRowsOfBothTables) {
  const std::string add_to_ann = "INSERT INTO items VALUES ('ann', 5)";
  EXPECT_TRUE(meet("DELETE FROM carts WHERE id = 'ann'", "SELECT 1 FROM items WHERE cart = 'ann'"));
  EXPECT_FALSE(
      meet("DELETE FROM carts WHERE id = 'ann'", "SELECT 1 FROM items WHERE cart = 'bob'"));
  EXPECT_TRUE(meet("UPDATE carts SET id = 'eve' WHERE n = 1", "SELECT 1 FROM items"));
  EXPECT_FALSE(meet("UPDATE carts SET n = 1 WHERE id = 'ann'", "SELECT 1 FROM items"));
  EXPECT_FALSE(meet(add_to_ann, "DELETE FROM carts WHERE id = 'bob'"));
  const calls::Footprint lock =
      footprint_of({"BEGIN", "SELECT 1 FROM carts WHERE id = 'ann' FOR UPDATE"});
  EXPECT_TRUE(conflict(footprint_of({"BEGIN", add_to_ann}), lock, calls::Grain::rows));
  EXPECT_TRUE(conflict(footprint_of({"BEGIN", add_to_ann, "COMMIT"}), lock, calls::Grain::rows));
}

TEST_F(Schemas, InsertsCommuteUnlessTheyMayCollide) {
  const auto insert = [](const std::string& rest) { return "INSERT INTO orders " + rest; };
  EXPECT_FALSE(meet(insert("(buyer) VALUES ('ann')"), insert("(buyer) VALUES ('ann')")));
  EXPECT_FALSE(meet(insert("(id, code) VALUES (DEFAULT, 'a')"), insert("(code) VALUES ('b')")));
  for (const char* const rest : {"(code) VALUES ('A')", "(code) VALUES (md5('x'))",
                                 "(code) VALUES ('b'), ('a')", "(buyer) SELECT 'ann'"}) {
    EXPECT_TRUE(meet(insert(rest), insert("(code) VALUES ('a')"))) << rest;
  }
  EXPECT_TRUE(meet(insert("(buyer) VALUES ('ann')"), "SELECT count(*) FROM orders"));
}

TEST_F(Schemas, AWriteMayFreeAUniqueValueForAnotherRow) {
  const std::string takes = "INSERT INTO orders (buyer, code) VALUES ('bob', 'x')";
  EXPECT_TRUE(meet("UPDATE orders SET code = NULL WHERE buyer = 'ann'", takes));
  EXPECT_TRUE(meet("DELETE FROM orders WHERE buyer = 'ann'", takes));
  EXPECT_FALSE(
      meet("DELETE FROM orders WHERE buyer = 'ann'", "DELETE FROM orders WHERE buyer = 'bob'"));
  EXPECT_FALSE(meet("UPDATE carts SET n = 1 WHERE id IN ('ann')",
                    "UPDATE carts SET n = 1 WHERE id = 'bob'"));
  for (const char* const rest : {"NOT IN ('ann')", "IN ('ann', 'bob')"}) {
    EXPECT_TRUE(meet(std::string("UPDATE carts SET n = 1 WHERE id ") + rest,
                     "UPDATE carts SET n = 1 WHERE id = 'bob'"));
  }
}

TEST_F(Schemas, AColumnThatTheDatabaseSetsTellsNoRowsApart) {
  const auto do_they_meet = [this] {
    return meet("UPDATE stock SET free = 0 WHERE item = 'a'",
                "SELECT 1 FROM stock WHERE item = 'b'");
  };
  EXPECT_FALSE(do_they_meet());
  schema_.tables["stock"].on_write = code("rename");
  schema_.routines["rename"] = code("BEGIN NEW.item := 'b'; END");
  EXPECT_TRUE(do_they_meet());
  schema_.tables["stock"].on_write = {};
  schema_.tables["stock"].columns.front().is_computed = true;
  EXPECT_TRUE(do_they_meet());
}

TEST_F(Schemas, APartitionIsPartOfItsRoot) {
  schema_.tables["old_orders"] = {.columns = {{"buyer"}}, .parent = "orders"};
  EXPECT_TRUE(meet("INSERT INTO old_orders VALUES ('ann')", "SELECT 1 FROM orders"));
  EXPECT_TRUE(meet("DELETE FROM orders", "SELECT 1 FROM old_orders"));
}

}  // namespace
}  // namespace schema_test
