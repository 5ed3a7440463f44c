#include "traces/compose/last_lines.h"

#include <gtest/gtest.h>

#include <sstream>

namespace last_lines_test {
namespace {

compose::LastLines lines_of(const std::string& printed) {
  compose::LastLines lines;
  std::istringstream text(printed);
  for (std::string line; std::getline(text, line);) {
    lines.add(line);
  }
  return lines;
}

TEST(LastLines, TheReasonIsNotWhatARuntimePrintsAfterIt) {
  for (const auto& [reason, after] : std::initializer_list<std::pair<std::string, std::string>>{
           {"KeyError: 'balcony'", ""},
           {"[1] FATAL:  lock file is empty", "[1] DETAIL:  It is.\n[1] HINT:  Remove it."},
           {"sqlalchemy.exc.OperationalError: Connection refused",
            " Is the server running on that host?\n\n(Background on this error at: a page)"},
           {"sqlalchemy.exc.DataError: too long", "[SQL: SELECT 1]\n[parameters: {}]"},
           {"  a refund is missing", "\n"},
           {"  the seat is sold twice: ada, bob", ""},
           {"--- FAIL: TestRefund (0.00s)", "FAIL\nexit status 1\nFAIL shop 0.01s"},
           {"/app/ShopTest.php:9", "FAILURES!\nTests: 1, Assertions: 1, Failures: 1."},
           {"    refunds_once",
            "\ntest result: FAILED. 0 passed; 1 failed\nerror: test failed, to rerun pass `--lib`"},
           {"  at most three seats are for sale", ""},
           {"Error: no seat",
            "    at buy (/app/shop.js:3:9) {\n  code: 'FULL'\n}\n\nNode.js v20.1.0"},
           {"shop.rb:3:in `buy': no seat (RuntimeError)", " from shop.rb:7:in `<main>'"},
           {"Caused by: java.io.IOException: no seat", " at Shop.buy(Shop.java:3)\n ... 4 more"},
           {"PHP Fatal error: no seat", "Stack trace:\n#0 {main}\n  thrown in /a.php on line 3"},
           {"panic: no seat",
            "\ngoroutine 1 [running]:\nmain.main()\n /a.go:3 +0x1\nexit status 2"},
           {"AssertionError: 4 != 3", "\n-----\nRan 1 test in 0.001s\n\nFAILED (failures=1)"},
           {"FAILED test_a.py::test_refund", "===== 1 failed in 0.01s ====="}}) {
    EXPECT_EQ(lines_of("it begins\n" + reason + "\n" + after).reason(), reason);
  }
  EXPECT_EQ(lines_of("").reason(), "");
  EXPECT_EQ(lines_of("!!!").reason(), "!!!");
}

TEST(LastLines, OnlyTheLastFewAreShown) {
  std::string printed;
  for (int i = 1; i <= 1000; ++i) {
    printed += std::to_string(i) + "\n";
  }
  const std::string shown = lines_of(printed).shown();
  EXPECT_TRUE(shown.starts_with("    986\n") && shown.ends_with("    1000\n")) << shown;
}

}  // namespace
}  // namespace last_lines_test
