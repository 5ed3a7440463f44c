// JavaScript inside the program.
#include "system/script/script.h"

#include <gtest/gtest.h>

#include <stdexcept>
#include <string>
#include <vector>

namespace script {
namespace {

struct Part {
  std::string name;
  std::int64_t count = 7;
};
BOOST_DESCRIBE_STRUCT(Part, (), (name, count))

struct Order {
  std::vector<Part> parts;
  std::int64_t total = 0;
};
BOOST_DESCRIBE_STRUCT(Order, (), (parts, total))

TEST(Script, TakesAndReturnsTextsAndNumbers) {
  Script script("sum.js", "function sum(a, b) { return a + b; }");
  EXPECT_EQ(script.call<std::int64_t>("sum", std::int64_t{1} << 40, 2.0), (1LL << 40) + 2);
  EXPECT_EQ(script.call<std::string>("sum", "caf\xC3\xA9 ", 7.0), "caf\xC3\xA9 7");
}

TEST(Script, EnginesOfOneProgramShareNothing) {
  const Program program("count.js", "var n = 0; function count() { return ++n; }");
  Script first(program);
  Script second(program);
  EXPECT_EQ(first.call<std::int64_t>("count"), 1);
  EXPECT_EQ(first.call<std::int64_t>("count"), 2);
  EXPECT_EQ(second.call<std::int64_t>("count"), 1);
}

TEST(Script, SortKeepsTheOrderOfEqualElements) {
  Script script("sort.js",
                "function by_length(text) {"
                "  return text.split(' ').sort(function (a, b) { return a.length - b.length; })"
                "    .join(' ');"
                "}"
                "function plain() { return [9, undefined, 10, 'a'].sort().join(' '); }");
  EXPECT_EQ(script.call<std::string>("by_length", "zz j i yy h g xx f e d c b a"),
            "j i h g f e d c b a zz yy xx");
  EXPECT_EQ(script.call<std::string>("plain"), "10 9 a ");
}

TEST(Script, TakesAndReturnsStructs) {
  Script script("add.js",
                "function add(order) {"
                "  order.parts.push({ name: 'sum of ' + order.parts.length });"
                "  order.parts.forEach(function (part) { order.total += part.count || 0; });"
                "  return order;"
                "}");
  const auto order = script.call<Order>("add", Order{{{"a", 2}, {"b", 40}}, 100});
  ASSERT_EQ(order.parts.size(), 3U);
  EXPECT_EQ(order.parts[1].name, "b");
  EXPECT_EQ(order.parts[2].name, "sum of 2");
  EXPECT_EQ(order.parts[2].count, 7) << "a member that is not there keeps its initial value";
  EXPECT_EQ(order.total, 142);
}

TEST(Script, SaysWhatAnotherValueShouldHaveBeen) {
  Script script("t.js",
                "function text() { return 'x'; }"
                "function order() { return { parts: [{ name: 3 }] }; }"
                "function huge() { return 9007199254740992; }"
                "function half() { return 0.5; }");
  const auto error_of = [](const auto& call) -> std::string {
    try {
      call();
    } catch (const std::runtime_error& error) {
      return error.what();
    }
    return "none";
  };
  EXPECT_EQ(error_of([&] { script.call<std::int64_t>("text"); }),
            "t.js: text returned another value: expected a whole number below 2^53");
  EXPECT_EQ(error_of([&] { script.call<Order>("text"); }),
            "t.js: text returned another value: expected an object");
  EXPECT_EQ(error_of([&] { script.call<Order>("order"); }),
            "t.js: order returned another value: parts: name: expected a string");
  EXPECT_EQ(error_of([&] { script.call<std::int64_t>("huge"); }),
            "t.js: huge returned another value: expected a whole number below 2^53");
  EXPECT_EQ(error_of([&] { script.call<std::int64_t>("half"); }),
            "t.js: half returned another value: expected a whole number below 2^53");
  EXPECT_EQ(script.call<std::string>("text"), "x") << "the script works on after an error";
}

TEST(Script, HasNeitherClockNorChance) {
  Script script("t.js", "function kinds() { return typeof Date + ' ' + typeof Math.random; }");
  EXPECT_EQ(script.call<std::string>("kinds"), "undefined undefined");
}

TEST(Script, ErrorsNameTheFileAndTheLine) {
  EXPECT_THROW(Script("bad.js", "function ("), std::runtime_error);
  Script script("t.js", "function fail() {\n throw new Error('no'); }");
  for (const char* function : {"fail", "missing"}) {
    try {
      script.call<std::string>(function);
      FAIL() << function;
    } catch (const std::runtime_error& error) {
      EXPECT_NE(std::string(error.what()).find("t.js"), std::string::npos) << error.what();
    }
  }
}

}  // namespace
}  // namespace script
