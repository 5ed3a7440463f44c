// Which checks a sample suggests. suggested_checks_test.cc runs them.
#include <gtest/gtest.h>

#include <algorithm>

#include "properties/rows/suggest/suggest.h"

namespace suggestions_test {
namespace {

using rows::Row;

// Each call of commit() or charge() is a step of the latest request, or of a job after in_job().
class Suggestions : public testing::Test {
 protected:
  // The first column is the key.
  void table(const std::string& name, const std::vector<std::string>& columns,
             std::vector<Row> rows = {}) {
    rows::Table& added = now_.emplace_back(rows::Table{
        .name = name, .key = {0}, .rows = std::move(rows), .sql_name = '"' + name + '"'});
    for (const std::string& column : columns) {
      added.columns.push_back({.name = column});
    }
    sample_.history.add("db", now_, 0, 0);
  }

  void request(const std::string& path, const std::string& body, const std::string& response = "",
               int status = 200) {
    sample_.requests.push_back({.operation = "POST " + path,
                                .path = path,
                                .body = body,
                                .status = status,
                                .response = response,
                                .began_us = ++now_us_,
                                .answered_us = now_us_});
    is_in_request_ = true;
  }
  void in_job() { is_in_request_ = false; }

  // Inserts or replaces the rows.
  void commit(const std::vector<std::pair<std::string, Row>>& writes) {
    for (const auto& [name, row] : writes) {
      std::vector<Row>& rows = std::ranges::find(now_, name, &rows::Table::name)->rows;
      std::erase_if(rows, [key = row.front()](const Row& it) { return it.front() == key; });
      rows.push_back(row);
    }
    sample_.history.add("db", now_, tick(), 0);
  }
  void charge(std::int64_t amount) {
    sample_.payments.push_back({.at_us = tick(), .amount = amount, .charges = 1});
  }

  // The query of the best check whose name has these words; empty if there is none.
  std::string query_of(const std::string& words) const {
    std::set<std::string> totals;
    for (const suggest::Check& check : suggest::suggest_checks(sample_).checks) {
      const bool is_best = check.total.empty() || totals.insert(check.total).second;
      if (is_best && check.name.find(words) != std::string::npos) {
        return check.query;
      }
    }
    return {};
  }
  testing::AssertionResult suggests(const std::string& words, const std::string& sql) const {
    const std::string query = query_of(words);
    return testing::AssertionResult(query.find(sql) != std::string::npos) << "got: " << query;
  }

 private:
  std::int64_t tick() {
    ++now_us_;
    if (is_in_request_) {
      sample_.requests.back().answered_us = now_us_;
    }
    return now_us_;
  }

  suggest::Sample sample_;
  rows::Tables now_;
  std::int64_t now_us_ = 0;
  bool is_in_request_ = false;
};

TEST_F(Suggestions, StockAgreesWithItsLedgerAndWithTheItemsOfOrdersThatHoldIt) {
  table("products", {"id", "stock"}, {{"1", "10"}});
  table("orders", {"id", "state"});
  table("items", {"id", "order_id", "qty"});
  table("movements", {"id", "qty_change"});
  request("/order", "a");
  commit({{"products", {"1", "8"}},
          {"orders", {"1", "allocated"}},
          {"items", {"1", "1", "2"}},
          {"movements", {"1", "-2"}}});
  commit({{"orders", {"1", "paid"}}});
  request("/order", "b");
  commit({{"products", {"1", "5"}},
          {"orders", {"2", "allocated"}},
          {"items", {"2", "2", "3"}},
          {"movements", {"2", "-3"}}});
  commit({{"products", {"1", "8"}}, {"orders", {"2", "cancelled"}}, {"movements", {"3", "3"}}});
  EXPECT_TRUE(suggests("movements.qty_change", "products_stock <> movements_qty_change + 10"));
  EXPECT_TRUE(suggests("items.qty", "p.state IN ('allocated', 'paid')"));
  EXPECT_TRUE(suggests("are left", "state = 'allocated'"));
}

TEST_F(Suggestions, TwoCountersOfOneRowDoNotVouchForEachOther) {
  table("products", {"id", "stock", "sold"}, {{"1", "5", "0"}});
  table("orders", {"id"});
  request("/order", "a");
  commit({{"products", {"1", "4", "1"}}, {"orders", {"1"}}});
  request("/order", "b");
  commit({{"products", {"1", "3", "2"}}, {"orders", {"2"}}});
  EXPECT_TRUE(suggests("the number of orders", "orders_count <> 5"));
}

TEST_F(Suggestions, OnlyTheStateThatChangesSelectsRows) {
  table("orders", {"id", "shipping_state", "status", "failed_attempts", "cancel_token"});
  request("/order", "a", "{}\n");
  commit({{"orders", {"1", "CA", "pending", "0", "ab12"}}});
  charge(4500);
  commit({{"orders", {"1", "CA", "paid", "0", "ab12"}}});
  EXPECT_TRUE(suggests("charges", "FROM orders WHERE status = 'paid')"));
  EXPECT_EQ(query_of("are left"), "SELECT id, status FROM orders WHERE status = 'pending'");
  EXPECT_TRUE(suggests("confirmed", "r.response = '{}' || char(10) || ''"));
}

TEST_F(Suggestions, NothingRestsOnAClientThatComesBack) {
  table("bookings", {"id", "status"});
  for (const char* const id : {"1", "2"}) {
    request("/hold", id);
    commit({{"bookings", {id, "held"}}});
    request("/pay", id);
    charge(4500);
    commit({{"bookings", {id, "paid"}}});
  }
  EXPECT_TRUE(suggests("charges", "WHERE status = 'paid') AS bookings_count"));
  EXPECT_EQ(query_of("are left"), "");
  EXPECT_EQ(query_of("POST /hold"), "");
  EXPECT_TRUE(suggests("POST /pay", "t.status = 'paid'"));
}

TEST_F(Suggestions, AJobMayFinishAnOrderAndMayFail) {
  table("orders", {"id", "status", "attempts"});
  for (const char* const id : {"1", "2"}) {
    request("/order", id, R"({"status": "accepted"})", 202);
    commit({{"orders", {id, "pending", "0"}}});
    in_job();
    charge(4500);
    commit({{"orders", {id, "paid", "1"}}});
  }
  EXPECT_TRUE(suggests("are left", "status = 'pending'"));
  EXPECT_TRUE(suggests("POST /order", "r.response LIKE '%status%accepted%'"));
  EXPECT_TRUE(suggests("POST /order", "FROM orders t)"));
  EXPECT_EQ(query_of("attempts"), "");
}

TEST_F(Suggestions, TheSourceOfMoneyMayBeNegative) {
  table("accounts", {"id", "balance"}, {{"bank", "0"}, {"ann", "0"}});
  request("/top-up", "ann");
  commit({{"accounts", {"bank", "-12.50"}}, {"accounts", {"ann", "12.50"}}});
  EXPECT_EQ(query_of("never negative"), "");
  EXPECT_TRUE(suggests("does not change", "abs(accounts_balance - (0)) > 0.001"));
}

TEST_F(Suggestions, TwoTotalsThatChangeOnceAndApartAreNotRelated) {
  table("vouchers", {"id", "uses"}, {{"1", "0"}});
  table("refunds", {"id"});
  request("/redeem", "1");
  commit({{"vouchers", {"1", "1"}}});
  in_job();
  commit({{"refunds", {"1"}}});
  EXPECT_EQ(query_of("vouchers.uses"), "");
}

TEST_F(Suggestions, NamesAndStatesStayText) {
  table("order", {"key", "Left \"over\"", "state"}, {{"1", "2", "it's open"}});
  request("/it's", "a");
  commit({{"order", {"1", "1", "it's sold"}}});
  EXPECT_EQ(query_of("never negative"),
            R"(SELECT "key", "Left ""over""" FROM "order" WHERE "Left ""over""" < 0)");
  EXPECT_TRUE(suggests("confirmed", "r.operation = 'POST /it''s'"));
  EXPECT_TRUE(suggests("confirmed", "t.state = 'it''s sold'"));
}

}  // namespace
}  // namespace suggestions_test
