// Lists and texts that grow: the check against every order of small histories.
#include <gtest/gtest.h>

#include <algorithm>

#include "properties/linearizability/check.h"
#include "properties/linearizability/input_error.h"
#include "properties/linearizability/files/jsonl.h"
#include "properties/linearizability/list_check.h"
#include "simnet/random.h"

namespace linearizability_test {
namespace {

using linearizability::CheckReport;
using linearizability::kNever;
using linearizability::Operation;
using linearizability::Operations;
using linearizability::Value;
using linearizability::Verdict;

// Whether some order explains all operations that are not in `done`, when the list is `list`.
bool possible(const Operations& operations, std::vector<bool>& done, std::vector<Value>& list) {
  std::size_t first_return = kNever;  // of those that are left
  bool all = true;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    if (!done[i] && operations[i].known()) {
      first_return = std::min(first_return, operations[i].returned);
      all = false;
    }
  }
  if (all) {
    return true;
  }
  for (std::size_t i = 0; i < operations.size(); ++i) {
    const Operation& next = operations[i];
    if (done[i] || next.invoked > first_return ||
        (next.f == "read" && next.known() && next.result != Value::list(list))) {
      continue;
    }
    done[i] = true;
    if (next.f == "append") {
      list.push_back(next.argument);
    }
    const bool found = possible(operations, done, list);
    if (next.f == "append") {
      list.pop_back();
    }
    done[i] = false;
    if (found) {
      return true;
    }
  }
  return false;
}

bool explained(const Operations& operations) {
  std::vector<bool> done(operations.size());
  std::vector<Value> list;
  return possible(operations, done, list);
}

// What a history tells when nobody has seen anything after this event.
Operations until(Operations operations, std::size_t end) {
  std::erase_if(operations, [&](const Operation& one) { return one.invoked > end; });
  for (Operation& one : operations) {
    if (one.returned > end) {
      one.returned = kNever;
      one.result = {};
    }
  }
  return operations;
}

// Some appends, and reads that mostly return a prefix of one order.
Operations draw_list_history(simnet::Random& random) {
  Operations operations(1 + random.below(6));
  std::vector<Value> order;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    Operation& one = operations[i];
    one.process = Value::integer(static_cast<std::int64_t>(i));
    one.invoked = 100 * random.below(8) + i;
    one.returned = one.invoked + 50 + 100 * random.below(6);
    one.f = random.below(2) == 0 ? "append" : "read";
    if (one.f == "append") {
      one.argument = Value::integer(static_cast<std::int64_t>(i));
      const auto place = random.below(3) == 0 ? random.below(order.size() + 1) : order.size();
      order.insert(order.begin() + static_cast<std::ptrdiff_t>(place), one.argument);
      one.returned = random.below(4) == 0 ? kNever : one.returned;
    }
  }
  std::ranges::sort(operations, {}, &Operation::invoked);
  for (Operation& one : operations) {
    if (one.f == "read") {
      std::vector<Value> seen(order.begin(), order.begin() + static_cast<std::ptrdiff_t>(
                                                                 random.below(order.size() + 1)));
      if (random.below(8) == 0) {
        std::ranges::reverse(seen);
      }
      one.result = Value::list(seen);
    }
  }
  return operations;
}

TEST(List, AgreesWithEveryOrderAndEndsTheShortestPrefix) {
  int wrong = 0;
  constexpr int kHistories = 20'000;
  for (int i = 0; i < kHistories; ++i) {
    simnet::Random random(simnet::StreamKey(5).child(static_cast<std::uint64_t>(i)));
    const Operations operations = draw_list_history(random);
    const auto witness = linearizability::check_list({}, operations, "test");
    ASSERT_EQ(!witness, explained(operations)) << i;
    if (witness) {
      ++wrong;
      const std::size_t end = witness->operations[witness->failed].operation.returned;
      ASSERT_FALSE(explained(until(operations, end))) << i;
      ASSERT_TRUE(explained(until(operations, end - 1))) << i << "\n" << to_text(*witness);
      ASSERT_FALSE(witness->why.empty());
    }
  }
  EXPECT_GT(wrong, kHistories / 10);
  EXPECT_LT(wrong, kHistories * 9 / 10);
}

CheckReport check(const std::string& text) {
  return linearizability::check_lists(linearizability::read_jsonl(text, {"t.jsonl", false, false}),
                                      {});
}

std::string event(int process, const char* type, const char* f, const std::string& value) {
  return R"({"process":)" + std::to_string(process) + R"(,"type":")" + type + R"(","f":")" + f +
         R"(","value":)" + value + "}\n";
}
std::string call(int process, const char* f, const std::string& value, const std::string& result) {
  return event(process, "invoke", f, value) + event(process, "ok", f, result);
}

TEST(List, TheReasonNamesTheValue) {
  const CheckReport lost = check(call(0, "append", "7", "7") + call(1, "read", "null", "[]"));
  ASSERT_EQ(lost.verdict, Verdict::not_linearizable);
  EXPECT_EQ(lost.witness->why, "7 was appended before the read began, which lacks it.");
  EXPECT_NE(to_text(*lost.witness).find(lost.witness->why), std::string::npos);

  const CheckReport back = check(call(0, "append", "7", "7") + call(1, "read", "null", "[7]") +
                                 call(2, "append", "8", "8") + call(1, "read", "null", "[8,7]"));
  ASSERT_EQ(back.verdict, Verdict::not_linearizable);
  EXPECT_EQ(back.witness->why, "In one read 7 stands where the other has 8.");
}

TEST(List, TextsAreTakenApart) {
  const std::string appends =
      call(0, "append", R"("<1>")", "null") + call(0, "append", R"("<2>")", "null");
  EXPECT_EQ(check(appends + call(1, "read", "null", R"("<1><2>")")).verdict, Verdict::linearizable);
  EXPECT_EQ(check(appends + call(1, "read", "null", R"("<2><1>")")).verdict,
            Verdict::not_linearizable);
  EXPECT_EQ(check(appends + call(1, "read", "null", R"("<1><2><3>")")).verdict,
            Verdict::not_linearizable);
}

std::string refusal(const std::string& text) {
  try {
    check(text);
  } catch (const linearizability::InputError& error) {
    return error.what();
  }
  return "accepted";
}

TEST(List, WhatCannotBeJudgedIsRefused) {
  EXPECT_NE(refusal(call(0, "append", "1", "1") + call(0, "append", "1", "1"))
                .find("line 3: value: expected a value that nobody appends a second time"),
            std::string::npos);
  EXPECT_NE(refusal(call(0, "write", "1", "1")).find("f: expected append or read"),
            std::string::npos);
  EXPECT_NE(refusal(call(0, "append", R"("a")", "null") + call(0, "append", R"("aa")", "null") +
                    call(0, "append", R"("aaa")", "null") + call(1, "read", "null", R"("aaa")"))
                .find("in one way only"),
            std::string::npos);
}

}  // namespace
}  // namespace linearizability_test
