// Ids, short words for calls, and stack traces.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "tests/traces/explain/paper_run.h"
#include "traces/explain/ids.h"
#include "traces/explain/short_text.h"
#include "traces/explain/stack_traces.h"

namespace run_diff_test {
namespace {

using run_diff::brief_statement;
using run_diff::Ids;
using run_diff::masked;

TEST(IdsOfCalls, ASmallNumberCountsOnlyWithItsNoun) {
  PaperRun run;
  run.request("/orders/3",
              [&] { run.change("UPDATE seats SET free = 4 WHERE order_id = 3 AND id = 5"); });
  const run_diff::IdIndex index(run.finish().calls);
  EXPECT_EQ(index.named_in("Order #3 has 4 seats, code 5"), Ids{"order 3"});
  EXPECT_EQ(index.named_in("seat 5, and order 4"), Ids{"seat 5"});
}

TEST(IdsOfCalls, APartOfAKeyCountsIfItIsAnIdElsewhere) {
  PaperRun run;
  run.request("/pay/ann1", [&] { run.charge("x", "seat-of-ann1", "9f3a-77b1"); });
  const run_diff::RunWithCalls made = run.finish();
  EXPECT_EQ(run_diff::IdIndex(made.calls).of(made.calls.size() - 1),
            (Ids{"9f3a-77b1", "ann1", "seat-of-ann1"}));
}

TEST(IdsOfCalls, TimesAndRandomIdsAreMaskedButNotAmounts) {
  EXPECT_EQ(masked("pi_3a9f at 2026-01-01 12:00:03.95, 1767225603.5, took 12ms"),
            masked("pi_77b1 at 2026-01-02 09:31:59.1, 1767225777.25, took 7ms"));
  EXPECT_NE(masked("seats 3"), masked("seats 4"));
  EXPECT_NE(masked("pi_3a9f"), masked("re_3a9f"));
}

TEST(ShortText, AStatementGetsItsValuesAndLosesItsAlias) {
  EXPECT_EQ(
      brief_statement(
          R"(SELECT "S"."free" FROM "stock" "S" WHERE "S"."id" = $2 AND "S"."a b" = $1 with (x, 7))"),
      R"(SELECT free FROM stock WHERE id = 7 AND "a b" = x)");
  EXPECT_EQ(brief_statement("UPDATE `t` SET a = ?, b = '?' WHERE c = ? with (1, 2)"),
            "UPDATE t SET a = 1, b = '?' WHERE c = 2");
}

TEST(ShortText, ValuesWithCommasStayBehindTheStatement) {
  EXPECT_EQ(brief_statement("INSERT INTO t VALUES ($1) with (Main Street, Graz)"),
            "INSERT INTO t VALUES ($1) with (Main Street, Graz)");
}

TEST(ShortText, AStatementThatBeginsWithWithIsWhole) {
  const std::string statement = "select a from b with (nolock) where c in (1)";
  EXPECT_EQ(brief_statement(statement), statement);
}

RC_GTEST_PROP(ShortText, AnyTextCanBeShortened, (const std::vector<std::uint8_t>& choices)) {
  const Texts parts{"SELECT ", " FROM ", "\"a\"",        ".",
                    "$1",      "$0",     "$99999999999", "?",
                    " with (", ")",      ", ",           "2026-01-01 00:00:00",
                    "é",       "-",      "a1",           "@",
                    " ",       "'"};
  std::string text;
  for (const std::uint8_t choice : choices) {
    text += parts[choice % parts.size()];
  }
  brief_statement(text);
  masked(text);
  RC_ASSERT(run_diff::with_short_times(text).size() <= text.size());
  RC_ASSERT(text.ends_with(run_diff::without_time_stamp(text)));
  RC_ASSERT(run_diff::cut_in_the_middle(text, 40).size() <= 50U);
}

// Between two other lines.
Texts stack_trace_among(const Texts& lines) {
  PaperRun run;
  run.print(PaperRun::kShop, {"listening"});
  run.print(PaperRun::kShop, lines);
  run.print(PaperRun::kShop, {"GET /health 200"});
  const story::Story& story = run.finish().story;
  Texts found;
  for (const std::vector<std::size_t>& trace : run_diff::stack_traces_in(story)) {
    found.insert(found.end(), found.empty() ? 0 : 1, "another one");
    for (const std::size_t event : trace) {
      found.push_back(story.events[event].printed.value_or(""));
    }
  }
  return found;
}

TEST(StackTraces, EachRuntimeHasItsMessageAndAllFrames) {
  const std::vector<Texts> traces{
      {"Traceback (most recent call last):", R"(  File "/app/a.py", line 3, in f)", "    g()",
       "KeyError: 1", "", "During handling of the above exception, another exception occurred:", "",
       "Traceback (most recent call last):", R"(  File "/app/a.py", line 5, in f)",
       "ValueError: no"},
      {"Error: no seat", "    at pay (/app/a.js:3:9)", "    at async /app/a.js:7:1 {", "  code: 5",
       "}"},
      {"java.lang.IllegalStateException: no", " at Shop.pay(Shop.java:12)",
       " at java.base/Thread.run(Native Method)", "Caused by: java.io.IOException",
       " at Shop.read(Shop.java:40)", " ... 2 more"},
      {"a.rb:3:in `pay': no seat (RuntimeError)", " from a.rb:7:in `<main>'"},
      {"PHP Fatal error:  Uncaught Exception: no in /app/a.php:3",
       "Stack trace:", "#0 /app/a.php(7): pay()", "#1 {main}", "  thrown in /app/a.php on line 3"},
      {"no seat at a.pl line 3.", " main::pay() called at a.pl line 7"},
      {"panic: no seat", "", "goroutine 1 [running]:", "main.pay(...)", " /app/a.go:3 +0x1d",
       "main.main()", " /app/a.go:7 +0x25"},
      {"Unhandled exception. System.InvalidOperationException: no seat",
       "   at Shop.Pay(Int32 order) in /app/Shop.cs:line 12", "   at Program.Main()"},
      {"no seat", "stack backtrace:", "   0: shop::pay", "             at ./src/main.rs:3:5",
       "   1: shop::main", "             at ./src/main.rs:7:5"},
  };
  for (const Texts& trace : traces) {
    EXPECT_EQ(stack_trace_among(trace), trace);
  }
}

TEST(StackTraces, OrdinaryLinesAreNone) {
  EXPECT_EQ(stack_trace_among({"  at 12:30 the sale begins", "#1 in the queue (of 3)",
                               "Settings:", "  port: 80"}),
            Texts());
}

}  // namespace
}  // namespace run_diff_test
