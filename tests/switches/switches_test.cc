// tests/planted_bugs compiles and runs such copies.
#include "tests/switches/switches.h"

#include <gtest/gtest.h>

namespace switches {
namespace {

constexpr const char* kShop = R"text(namespace shop {
constexpr int kRates[] = {7, 19};
struct Till {
  Till() : sum{1}, count(2) { sum += 3; }
  int total() const { return sum; }  // }
  int sum, count;
};
int price() {
  const char* text = "}{";
  return 1'000 + '}';
}
const std::string kQuery = "a = " + kName;
constexpr int kMost = 9;
}  // namespace shop
)text";

std::string copy_with(const std::string& search, const std::string& replace) {
  try {
    return with_switches("shop.cc", kShop, {{"B1", search, replace}});
  } catch (const std::runtime_error& error) {
    return error.what();
  }
}

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

TEST(Switches, ABodyStandsOnceWithTheBugAndOnceWithoutInItsOwnLines) {
  EXPECT_TRUE(has(copy_with("return sum;", "return 0;"),
                  "int total() const { if (::switches::bug_is_on(\"B1\"))\n"
                  "#line 5 \"shop.cc\"\n{ return 0; } else\n"
                  "#line 5 \"shop.cc\"\n{ return sum; }}  // }\n"));
}

TEST(Switches, BracesOfInitialisersAndLiteralsAreNoBodies) {
  EXPECT_TRUE(has(copy_with("+= 3", "+= 4"), "sum{1}, count(2) { if ("));
  EXPECT_TRUE(has(copy_with("1'000", "5"), "int price() { if ("));
  EXPECT_TRUE(has(copy_with("1'000", "5"), "return 5 + '}';\n} else"));
}

TEST(Switches, WhatASearchTextOnlyQuotesMayLieOutsideTheBody) {
  EXPECT_TRUE(
      has(copy_with("'}';\n}\nconst std", "2;\n}\nconst std"), "return 1'000 + 2;\n} else"));
}

TEST(Switches, TheValueOfAVariableIsChosenAtTheStart) {
  EXPECT_TRUE(has(copy_with("a = ", "b = "),
                  "kQuery = ::switches::bug_is_on(\"B1\") ?\n"
                  "#line 12 \"shop.cc\"\n \"b = \" + kName :\n"
                  "#line 12 \"shop.cc\"\n \"a = \" + kName;"));
}

TEST(Switches, ABugThatDoesNotApplyIsRefused) {
  const std::string outside =
      "planted bug B1: it must lie in one function, or in the value of a variable that is not "
      "constexpr, of shop.cc";
  EXPECT_EQ(copy_with("{7, 19}", "{7, 16}"), outside);
  EXPECT_EQ(copy_with("= 9", "= 8"), outside);
  EXPECT_EQ(copy_with("sum{1}", "sum{0}"), outside);
  EXPECT_EQ(copy_with("total() const {", "total() {"), outside);
  EXPECT_EQ(copy_with("", "x"), "planted bug B1: the search text is empty");
  EXPECT_EQ(copy_with("none", "x"), "planted bug B1: its search text does not occur in shop.cc");
  EXPECT_EQ(copy_with("return", "x"),
            "planted bug B1: its search text occurs more than once in shop.cc");
  EXPECT_EQ(copy_with("price", "price"),
            "planted bug B1: the replacement changes nothing in shop.cc");
}

}  // namespace
}  // namespace switches
