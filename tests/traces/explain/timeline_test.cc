#include "traces/terminal/timeline.h"
#include "tests/traces/explain/paper_run.h"
#include "traces/explain/doubled_effects.h"

namespace run_diff_test {
namespace {

class Difference : public testing::Test {
 protected:
  // Order 7 is paid once with each key, and the orders 8 and 9 once.
  static void sell(PaperRun& run, const Texts& keys, const std::string& state = "paid") {
    int charges = 0;
    const auto pay = [&](const std::string& order, const std::string& key, const std::string& to) {
      run.request("/orders/" + order + "/pay", [&] {
        run.charge(order, key, "ch_5f3a9c0" + std::to_string(++charges));
        if (!to.empty()) {
          run.change("UPDATE orders SET state = '" + to + "' WHERE id = " + order);
        }
      });
    };
    for (const std::string& key : keys) {
      pay("7", key, state);
    }
    pay("8", "b81c44d0e7", "paid");
    pay("9", "c92d55e1f8", "paid");
  }

  run_diff::Timeline timeline(const std::string& what, bool has_passing_run = true) {
    const run_diff::RunWithCalls failing = failing_.finish();
    story::Violation violation;
    violation.at_us = failing.story.end_us;
    violation.what = what;
    return timeline_of(failing, violation,
                       has_passing_run ? std::optional(passing_.finish()) : std::nullopt, 25);
  }

  // Each with its sign, and indented below its request.
  Texts rows(const std::string& what, bool has_passing_run = true) {
    Texts found;
    for (const run_diff::Timeline::Row& row : timeline(what, has_passing_run).rows) {
      found.push_back(sign_of(row.mark) + std::string(row.is_nested ? "  " : "") + words_of(row));
    }
    return found;
  }

  PaperRun failing_;
  PaperRun passing_;
};

TEST_F(Difference, ARepeatedCallIsShownWithItsFirstTryAndWithoutOtherOrders) {
  sell(failing_, {"a70b33c9d6", "d03e66f2a9"});
  sell(passing_, {"a70b33c9d6"});
  EXPECT_EQ(
      rows("order 7 is paid twice"),
      (Texts{
          " POST /orders/7/pay → 200",
          "   POST /charges, key a70b33c9d6 {amount=5, metadata[order]=7} → 200 {id=ch_5f3a9c01}",
          "   UPDATE orders SET state = 'paid' WHERE id = 7 → UPDATE 1",
          "+POST /orders/7/pay → 200",
          "+  POST /charges, key d03e66f2a9 {amount=5, metadata[order]=7} → 200 {id=ch_5f3a9c02}",
          "+  UPDATE orders SET state = 'paid' WHERE id = 7 → UPDATE 1"}));
}

TEST_F(Difference, RandomIdsThatHaveMovedToOtherOrdersAreNoDifference) {
  sell(failing_, {"b81c44d0e7", "c92d55e1f8"});
  sell(passing_, {"a70b33c9d6"});
  for (const std::string& row : rows("order 9 looks wrong")) {
    EXPECT_EQ(row.front(), ' ') << row;
  }
}

TEST_F(Difference, AMissingWriteStandsUnderItsRequest) {
  sell(failing_, {"a70b33c9d6"}, "");
  sell(passing_, {"a70b33c9d6"});
  EXPECT_EQ(rows("ch_5f3a9c01 has no paid order").back(),
            "-  UPDATE orders SET state = 'paid' WHERE id = 7");
}

TEST_F(Difference, AnotherValueIsNamed) {
  sell(failing_, {"a70b33c9d6"}, "cancelled");
  sell(passing_, {"a70b33c9d6"});
  EXPECT_EQ(rows("order #7 is charged").back(),
            "~  UPDATE orders SET state = 'cancelled' WHERE id = 7 → UPDATE 1 (the passing run has "
            "paid instead of cancelled)");
}

TEST_F(Difference, AnotherAnswerIsNamed) {
  for (const auto& [run, state] : {std::pair(&failing_, "expired"), {&passing_, "held"}}) {
    run->request("/carts/ann1", [run = run, state = state] {
      run->select("SELECT state FROM carts WHERE owner = 'ann1'", state);
    });
  }
  EXPECT_EQ(rows("ann1 has no seat").back(),
            "~  SELECT state FROM carts WHERE owner = 'ann1' → (expired) (passing run: (held))");
}

TEST_F(Difference, ARaceGetsTheWriteThatIsDoubled) {
  const auto fulfil = [](PaperRun& run, const std::string& path) {
    run.request(path, [&] {
      run.select("SELECT state FROM orders WHERE id = 7", "held");
      run.change("INSERT INTO audit VALUES (7)");
      run.change("INSERT INTO tickets VALUES (7)");
    });
  };
  fulfil(passing_, "/orders/7/pay");
  fulfil(failing_, "/orders/7/pay");
  fulfil(failing_, "/orders/7/confirm");
  const run_diff::RunWithCalls failing = failing_.finish();
  story::Violation violation;
  violation.what = "order 7 has 2 tickets";
  const auto keys = story::keys_of(failing.calls, &story::CallRow::sent_us);
  story::Race race{.columns = {"pay", "confirm"}, .rows = {}, .left_out = 4};
  std::map<story::CallKey, std::string> statements;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    statements[keys[i]] = failing.calls[i].request;
    if (failing.calls[i].request.starts_with("SELECT")) {
      race.rows.push_back({.column = race.rows.size(), .call = {}, .answer = {}, .key = keys[i]});
    }
  }
  ASSERT_TRUE(run_diff::add_doubled_effects({failing, violation, passing_.finish()}, race));
  ASSERT_EQ(race.rows.size(), 4U);
  for (const std::size_t column : {0, 1}) {
    EXPECT_EQ(race.rows[(2 * column) + 1].column, column);
    EXPECT_EQ(statements[race.rows[(2 * column) + 1].key], "INSERT INTO tickets VALUES (7)");
  }
  EXPECT_EQ(race.left_out, 2U);
}

TEST_F(Difference, AnotherOrderOfMembersIsNoDifference) {
  failing_.request("/carts/ann1",
                   [this] { failing_.fetch("/holds/ann1", R"({"a": "x", "b": "y"})"); });
  passing_.request("/carts/ann1",
                   [this] { passing_.fetch("/holds/ann1", R"({"b": "y", "a": "x"})"); });
  EXPECT_TRUE(rows("ann1 has no seat").back().starts_with("   POST /holds/ann1"));
}

TEST_F(Difference, WithoutAPassingRunTheIdsAreFollowed) {
  sell(failing_, {"a70b33c9d6"});
  EXPECT_EQ(
      rows("ch_5f3a9c02 is too much", false),
      (Texts{
          " POST /orders/8/pay → 200",
          "   POST /charges, key b81c44d0e7 {amount=5, metadata[order]=8} → 200 {id=ch_5f3a9c02}",
          "   UPDATE orders SET state = 'paid' WHERE id = 8 → UPDATE 1"}));
}

TEST_F(Difference, WithoutALeadNothingIsAccused) {
  sell(failing_, {"a70b33c9d6"});
  sell(passing_, {"a70b33c9d6"});
  const run_diff::Timeline found = timeline("the sum is wrong");
  EXPECT_FALSE(found.has_suspects);
  EXPECT_TRUE(found.rows.empty());
}

TEST_F(Difference, OnlyALogLineThatThePassingRunLacksIsShown) {
  failing_.print(PaperRun::kShop, {"warning: foo() is deprecated", "", "took 12 ms",
                                   "2026-01-01 12:00:03 stock shortfall"});
  passing_.print(PaperRun::kShop, {"warning: foo() is deprecated", "took 7 ms"});
  EXPECT_EQ(rows("the sum is wrong"), Texts{"+prints \"stock shortfall\""});
}

TEST_F(Difference, OfManyNewLogLinesAShortOneIsKept) {
  for (const char* const word : {"link", "cache", "queue", "journal", "clock", "pool", "index"}) {
    failing_.print(PaperRun::kShop, {std::string("the state of the ") + word + " has changed"});
  }
  failing_.print(PaperRun::kShop, {"takes over"});
  EXPECT_EQ(rows("the sum is wrong").back(), "+prints \"takes over\"");
}

TEST_F(Difference, AStackTraceThatBothRunsPrintIsNoSuspect) {
  const Texts usual{"Error: old", "    at start (/app/a.js:1:2)"};
  const Texts own{"TypeError: x is null", "    at pay (/app/b.js:3:4)",
                  "    at main (/app/b.js:9:1)"};
  failing_.print(PaperRun::kShop, usual);
  failing_.print(PaperRun::kShop, own);
  passing_.print(PaperRun::kShop, usual);
  const run_diff::Timeline found = timeline("the sum is wrong");
  ASSERT_EQ(found.stack_traces.size(), 1U);
  EXPECT_EQ(found.stack_traces.front().lines, own);
}

TEST_F(Difference, ManyCallsAreCutTo25Lines) {
  failing_.request("/orders/7/pay", [this] {
    for (int i = 0; i < 60; ++i) {
      failing_.change("UPDATE table_" + std::string(1, static_cast<char>('a' + (i % 26))) +
                      std::string(i, 'x') +
                      " SET note = 'a rather long note, which needs its room' WHERE order_id = 7");
    }
  });
  const std::string text = terminal::timeline_text(timeline("order 7 is wrong", false), 100, false);
  EXPECT_GE(std::ranges::count(text, '\n'), 23) << text;
  EXPECT_LE(std::ranges::count(text, '\n'), 25) << text;
}

}  // namespace
}  // namespace run_diff_test
