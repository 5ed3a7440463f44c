// Transactions over lists: the check against every order of small histories.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "properties/linearizability/files/judge.h"
#include "properties/linearizability/input_error.h"
#include "properties/linearizability/transactions/anomalies.h"
#include "simnet/random.h"

namespace linearizability_test {
namespace {

using linearizability::CheckReport;
using linearizability::kNever;
using linearizability::Level;
using linearizability::Operation;
using linearizability::Operations;
using linearizability::Transactions;
using linearizability::Value;
using linearizability::Verdict;

using Lists = std::map<Value, std::vector<Value>>;

const Value kAppend = Value::word(Value::Kind::keyword, "append");
const Value kRead = Value::word(Value::Kind::keyword, "r");

// Carries the transaction out. Returns what its reads give; its appends have no other result.
Value carry_out(const Value& steps, Lists& lists) {
  std::vector<Value> results;
  for (const Value& step : steps.items) {
    std::vector<Value>& list = lists[step.items[1]];
    if (step.items[0] == kAppend) {
      list.push_back(step.items[2]);
      results.push_back(step);
    } else {
      results.push_back(Value::list({kRead, step.items[1], Value::list(list)}));
    }
  }
  return Value::list(results);
}

// Whether some order explains the transactions that are not `done`.
bool some_order_of(const Operations& operations, std::vector<bool>& done, const Lists& lists) {
  std::size_t first_return = kNever;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    first_return = done[i] ? first_return : std::min(first_return, operations[i].returned);
  }
  if (first_return == kNever) {
    return true;  // those that are left need not have happened
  }
  for (std::size_t i = 0; i < operations.size(); ++i) {
    const Operation& next = operations[i];
    if (done[i] || next.invoked > first_return) {
      continue;
    }
    Lists after = lists;
    const Value result = carry_out(next.argument, after);
    if (next.known() && result != next.result) {
      continue;
    }
    done[i] = true;
    const bool found = some_order_of(operations, done, after);
    done[i] = false;
    if (found) {
      return true;
    }
  }
  return false;
}

bool some_order(const Operations& operations) {
  std::vector<bool> done(operations.size());
  return some_order_of(operations, done, {});
}

Value draw_steps(simnet::Random& random, std::int64_t& appended) {
  std::vector<Value> steps(1 + random.below(3));
  for (Value& step : steps) {
    const Value key = Value::integer(static_cast<std::int64_t>(random.below(2)));
    step = random.below(2) == 0 ? Value::list({kAppend, key, Value::integer(++appended)})
                                : Value::list({kRead, key, Value()});
  }
  return Value::list(steps);
}

// As if an append had taken effect twice.
void double_a_value(Value& results) {
  for (Value& step : results.items) {
    if (step.items[0] == kRead && !step.items[2].items.empty()) {
      step.items[2].items.push_back(step.items[2].items.back());
    }
  }
}

// Transactions that were carried out one after the other, but perhaps not in the order of time, and
// now and then on lists that lacked the latest append.
Operations draw_transactions(simnet::Random& random) {
  Operations operations(2 + random.below(4));
  Lists lists;
  Lists before;
  std::int64_t appended = 0;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    Operation& one = operations[i];
    one.f = "txn";
    one.process = Value::integer(static_cast<std::int64_t>(i));
    one.invoked = 100 * (i + random.below(3)) + i;
    one.returned = one.invoked + 50 + 100 * random.below(3);
    one.argument = draw_steps(random, appended);
    Lists old = before;
    before = lists;
    one.result = carry_out(one.argument, lists);
    if (random.below(5) == 0) {
      one.result = carry_out(one.argument, old);
    }
    if (random.below(20) == 0) {
      double_a_value(one.result);
    }
    if (random.below(8) == 0) {
      one.returned = kNever;
      one.result = {};
    }
  }
  std::ranges::sort(operations, {}, &Operation::invoked);
  return operations;
}

TEST(Transactions, AgreeWithEveryOrder) {
  int wrong = 0;
  constexpr int kHistories = 20'000;
  for (int i = 0; i < kHistories; ++i) {
    simnet::Random random(simnet::StreamKey(6).child(static_cast<std::uint64_t>(i)));
    const Operations operations = draw_transactions(random);
    Transactions packed(Transactions::Workload::list_append, "");
    std::ranges::for_each(operations, [&](const Operation& one) { packed.add(one, false); });
    const auto found = find_anomalies(packed, Level::strict_serializable);
    ASSERT_EQ(found.empty(), some_order(operations))
        << i << (found.empty() ? "" : "\n" + to_text(found.front()));
    wrong += found.empty() ? 0 : 1;
  }
  EXPECT_GT(wrong, kHistories / 10);
  EXPECT_LT(wrong, kHistories * 9 / 10);
}

CheckReport judged(const std::string& text, Level level = Level::strict_serializable) {
  return linearizability::judge(text, "t.edn", {"list", level});
}

std::string event(int process, const char* type, const std::string& steps) {
  return "{:process " + std::to_string(process) + ", :type :" + type + ", :f :txn, :value [" +
         steps + "]}\n";
}
std::string call(int process, const std::string& steps, const std::string& results) {
  return event(process, "invoke", steps) + event(process, "ok", results);
}

std::string why(const std::string& text) {
  const CheckReport report = judged(text);
  return report.witness ? report.witness->why : "linearizable";
}

TEST(Transactions, TheCycleIsTheWitness) {
  const std::string crossed = call(0, "[:r 1 nil] [:append 2 1]", "[:r 1 [1]] [:append 2 1]") +
                              call(1, "[:r 2 nil] [:append 1 1]", "[:r 2 [1]] [:append 1 1]");
  EXPECT_EQ(why(crossed),
            "A cycle: no order at all explains the reads.\n"
            "  line 1 before line 3, which has read 1 from 2\n"
            "  line 3 before line 1, which has read 1 from 1");
  const std::string late =
      call(0, "[:append 1 7]", "[:append 1 7]") + call(1, "[:r 1 nil]", "[:r 1 []]");
  EXPECT_EQ(why(late),
            "A cycle: no order explains the reads in real time.\n"
            "  line 1 before line 3, which began when it had ended\n"
            "  line 3 before line 1, because it has read 1 without 7");
}

TEST(Transactions, ReadsThatNoOrderExplains) {
  EXPECT_EQ(why(call(0, "[:r 1 nil]", "[:r 1 [5]]")), "Nobody has appended 5 to 1.");
  EXPECT_EQ(why(event(0, "invoke", "[:append 1 5]") + event(0, "fail", "[:append 1 5]") +
                call(1, "[:r 1 nil]", "[:r 1 [5]]")),
            "It has 5, but the transaction of line 1, which appended it, failed.");
  EXPECT_EQ(why(call(0, "[:append 1 5] [:append 1 6]", "[:append 1 5] [:append 1 6]") +
                call(1, "[:r 1 nil]", "[:r 1 [5]]")),
            "It sees the transaction of line 1 in the middle: 5, but not what that appended next.");
  EXPECT_EQ(why(call(0, "[:append 1 5]", "[:append 1 5]") + call(1, "[:r 1 nil]", "[:r 1 [5 5]]")),
            "It has 5 twice.");
  EXPECT_EQ(why(call(0, "[:r 1 nil] [:append 1 5]", "[:r 1 [5]] [:append 1 5]")),
            "It has 5 before it appends it.");
  EXPECT_EQ(why(call(0, "[:append 1 5] [:r 1 nil]", "[:append 1 5] [:r 1 []]")),
            "It does not see its own appends to 1.");
}

TEST(Transactions, TheAppendsOfOneAreReadWholeAndInTheirOrder) {
  const std::string appends = "[:append 1 1] [:append 1 2] [:append 1 3]";
  for (const char* outcome : {"ok", "info"}) {
    const auto after = [&](const std::string& read) {
      return why(event(0, "invoke", appends) + event(0, outcome, appends) +
                 call(1, "[:r 1 nil]", "[:r 1 [" + read + "]]"));
    };
    EXPECT_EQ(after("1 2 3"), "linearizable");
    EXPECT_EQ(after("2 1 3"),
              "It has 2 without 1 before it, which the transaction of line 1 appended first.");
    for (const char* read : {"1 3 2", "2 3 1", "3 1 2", "3 2 1", "1 3", "2 3", "3"}) {
      EXPECT_NE(after(read), "linearizable") << read;
    }
  }
}

TEST(Transactions, WhatIsNoneIsRefused) {
  const auto refusal = [](const std::string& text) {
    try {
      judged(text);
    } catch (const linearizability::InputError& error) {
      return std::string(error.what());
    }
    return std::string("accepted");
  };
  EXPECT_EQ(refusal(call(0, "[:w 1 5]", "[:w 1 5]")),
            "t.edn: line 1: value: expected steps of the form [:append key value] or [:r key nil], "
            "got [[:w 1 5]]");
  EXPECT_EQ(refusal(call(0, "[:append 1 5]", "[:append 1 5]") +
                    call(1, "[:append 1 5]", "[:append 1 5]")),
            "t.edn: line 3: value: expected a value that nobody appends to the same list a second "
            "time, got [[:append 1 5]]");
}

TEST(Transactions, TheResultRepeatsTheSteps) {
  for (const char* result : {"[:append 1 6] [:r 2 []]", "[:r 2 []]", "[:r 2 []] [:append 1 5]"}) {
    EXPECT_THROW(judged(call(0, "[:append 1 5] [:r 2 nil]", result)), linearizability::InputError)
        << result;
  }
}

TEST(Transactions, ReadsThatNobodyWroteDownTellNothing) {
  const std::string unread = event(0, "invoke", "[:append 1 5] [:r 1 nil]") +
                             "{:process 0, :type :ok, :f :txn, :value nil}\n";
  EXPECT_EQ(why(unread + call(1, "[:r 1 nil]", "[:r 1 [5]]")), "linearizable");
  EXPECT_NE(why(unread + call(1, "[:r 1 nil]", "[:r 1 []]")), "linearizable") << "it has appended";
}

TEST(Transactions, EachKeyHasListsOfItsOwn) {
  const auto keyed = [](int process, const char* type, const std::string& pair) {
    return "{:process " + std::to_string(process) + ", :type :" + type + ", :f :txn, :value " +
           pair + "}\n";
  };
  const std::string text =
      keyed(0, "invoke", "[7 [[:append 1 5]]]") + keyed(0, "ok", "[7 [[:append 1 5]]]") +
      keyed(0, "invoke", "[8 [[:r 1 nil]]]") + keyed(0, "ok", "[8 [[:r 1 []]]]");
  const CheckReport report =
      linearizability::judge(text, "t.edn", {.model = "list", .key_independent = true});
  EXPECT_EQ(report.verdict, Verdict::linearizable);
  EXPECT_EQ(report.keys, 2);
}

TEST(Transactions, ListsBeginEmpty) {
  const std::string text = call(0, "[:r 1 nil]", "[:r 1 []]");
  EXPECT_THROW(linearizability::judge(text, "t.edn", {.model = "list", .initial = "[5]"}),
               linearizability::InputError);
}

std::string kinds_in(const std::string& text, Level level) {
  std::string names;
  for (const linearizability::Witness& witness : judged(text, level).anomalies) {
    names += witness.anomaly + "/" + std::to_string(witness.operations.size()) + " ";
  }
  return names;
}

// Each reads one list, which lacks what the next one appends.
std::string ring_of_write_skews(int first, int count) {
  std::string text;
  for (int i = 0; i < count; ++i) {
    const std::string read = "[:r " + std::to_string(first + i);
    const std::string append = " [:append " + std::to_string(first + (i + 1) % count) + " 1]";
    text += call(0, read + " nil]" + append, read + " []]" + append);
  }
  return text;
}

TEST(Transactions, TheShortestCycleIsShown) {
  const std::string long_one = ring_of_write_skews(0, 20);
  EXPECT_EQ(kinds_in(long_one, Level::serializable), "G2-item/20 ");
  EXPECT_EQ(kinds_in(long_one + ring_of_write_skews(50, 2) + ring_of_write_skews(60, 5),
                     Level::serializable),
            "G2-item/2 ");
  EXPECT_EQ(kinds_in(long_one, Level::snapshot_isolation), "");
}

TEST(Transactions, ALongForkAndALostUpdateBreakSnapshotIsolation) {
  const std::string fork = call(0, "[:append 1 1]", "[:append 1 1]") +
                           call(1, "[:append 2 1]", "[:append 2 1]") +
                           call(2, "[:r 1 nil] [:r 2 nil]", "[:r 1 [1]] [:r 2 []]") +
                           call(3, "[:r 1 nil] [:r 2 nil]", "[:r 1 []] [:r 2 [1]]");
  EXPECT_EQ(kinds_in(fork, Level::snapshot_isolation), "G-nonadjacent/4 ");
  const std::string lost = call(0, "[:r 1 nil] [:append 1 1]", "[:r 1 []] [:append 1 1]") +
                           call(1, "[:r 1 nil] [:append 1 2]", "[:r 1 []] [:append 1 2]");
  EXPECT_EQ(kinds_in(lost, Level::snapshot_isolation), "lost-update/2 ");
  EXPECT_EQ(kinds_in(fork, Level::read_committed) + kinds_in(lost, Level::read_committed), "");
}

TEST(Transactions, CompletionsAloneSayNothingAboutRealTime) {
  const std::string text =
      "{:type :ok, :value [[:append :x 1]]}\n{:type :ok, :value [[:r :x []]]}\n";
  EXPECT_EQ(why(text), "linearizable");
  EXPECT_EQ(kinds_in(text + "{:type :ok, :value [[:r :x [2]]]}", Level::serializable),
            "garbage-read/1 ");
  EXPECT_THROW(judged(text + event(0, "invoke", "[:r 1 nil]")), linearizability::InputError);
}

// The read without the 1 may be the one that began first.
TEST(Transactions, EqualOnesWithoutAProcessAreNotMistakenForEachOther) {
  const auto line = [](const std::string& type, const std::string& step) {
    return "{:type :" + type + ", :value [" + step + "]}\n";
  };
  const std::string append = line("invoke", "[:append 1 1]") + line("ok", "[:append 1 1]");
  const std::string ask = line("invoke", "[:r 1 nil]");
  const std::string answers = line("ok", "[:r 1 [1]]") + line("ok", "[:r 1 []]");
  EXPECT_EQ(why(ask + append + ask + answers), "linearizable");
  EXPECT_NE(why(append + ask + ask + answers), "linearizable");
}

// A store that serves old reads: one stale read makes nearly everything one component, and nobody
// has read the appends of the other list.
TEST(Transactions, ManyOfThemThatDoNotFit) {
  std::string text;
  for (int i = 0; i < 20'000; ++i) {
    const std::string append = "[:append 1 " + std::to_string(i) + "]";
    text += call(i % 7, "[:r 1 nil] " + append, "[:r 1 []] " + append);
  }
  EXPECT_EQ(judged(text).verdict, Verdict::not_linearizable);
}

// A long history takes no more than linear time and no deep recursion.
TEST(Transactions, AHundredThousand) {
  std::string text;
  std::string seen;
  for (int i = 0; i < 100'000; ++i) {
    const std::string key = std::to_string(i / 20);
    const std::string append = "[:append " + key + " " + std::to_string(i) + "]";
    seen = i % 20 == 0 ? "" : seen;
    text +=
        call(i % 7, "[:r " + key + " nil] " + append, "[:r " + key + " [" + seen + "]] " + append);
    seen += " " + std::to_string(i);
  }
  EXPECT_EQ(judged(text).verdict, Verdict::linearizable);
}

}  // namespace
}  // namespace linearizability_test
