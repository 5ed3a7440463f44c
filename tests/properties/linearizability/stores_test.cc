// The models kv, set, multi-register and rw-register against every order of small histories.
#include <gtest/gtest.h>

#include <functional>

#include "properties/linearizability/files/judge.h"
#include "simnet/random.h"

namespace linearizability_test::stores {
namespace {

using Store = std::map<std::string, std::string>;

struct Call {
  std::string f;
  std::string argument;
  std::function<std::string(Store&)> carry_out;  // returns the result
  std::string result = {};
  std::uint64_t begins = 0;
  std::uint64_t ends = 0;
  bool is_known = true;
};

Call draw_kv(simnet::Random& random, int /*number*/) {
  const std::string text(1 + random.below(2), static_cast<char>('a' + random.below(2)));
  const std::string quoted = '"' + text + '"';
  switch (random.below(5)) {
    case 0:
      return {"put", quoted, [=](Store& store) { return store[""] = text, quoted; }};
    case 1:
    case 2:
      return {"append", quoted, [=](Store& store) { return store[""] += text, quoted; }};
    default:
      return {"get", "null", [](Store& store) { return '"' + store[""] + '"'; }};
  }
}

Call draw_set(simnet::Random& random, int /*number*/) {
  const std::string element = std::to_string(random.below(4));
  if (random.below(2) == 0) {
    return {"add", element, [=](Store& store) { return store[element], element; }};
  }
  return {"read", "null", [](Store& store) {
            std::string list;
            for (const auto& [each, nothing] : store) {
              list += (list.empty() ? "" : ",") + each;
            }
            return "[" + list + "]";
          }};
}

// `value`: of the writes; negative: each draws one.
Call draw_steps(simnet::Random& random, std::uint64_t steps, std::uint64_t keys, int value) {
  std::vector<std::pair<std::string, std::string>> all;  // key, and the value if it writes
  for (std::uint64_t i = 1 + random.below(steps); i > 0; --i) {
    const std::string written = std::to_string(value < 0 ? random.below(3) : value);
    all.emplace_back(std::to_string(random.below(keys)), random.below(2) == 0 ? written : "");
  }
  const auto carry_out = [all](Store& store) {
    std::string text;
    for (const auto& [key, written] : all) {
      store[key] = written.empty() ? store[key] : written;
      text += std::string(text.empty() ? "" : ",") + (written.empty() ? "[\"r\"," : "[\"w\",") +
              key + "," + (store[key].empty() ? "null" : store[key]) + "]";
    }
    return "[" + text + "]";
  };
  Store empty;
  return {"txn", carry_out(empty), carry_out};
}

Call draw_multi(simnet::Random& random, int /*number*/) { return draw_steps(random, 3, 3, -1); }
Call draw_single(simnet::Random& random, int number) { return draw_steps(random, 1, 1, number); }

bool has_order(std::vector<Call> left, const Store& store) {
  std::uint64_t first_end = UINT64_MAX;
  for (const Call& call : left) {
    first_end = std::min(first_end, call.is_known ? call.ends : UINT64_MAX);
  }
  for (std::size_t i = 0; first_end != UINT64_MAX && i < left.size(); ++i) {
    std::swap(left[0], left[i]);
    Store after = store;
    if (left[0].begins < first_end &&
        (left[0].carry_out(after) == left[0].result || !left[0].is_known) &&
        has_order({left.begin() + 1, left.end()}, after)) {
      return true;
    }
  }
  return first_end == UINT64_MAX;
}

std::string text_of(const std::vector<Call>& calls) {
  std::map<std::uint64_t, std::string> lines;
  for (int process = 0; const Call& call : calls) {
    const std::string head =
        R"({"process":)" + std::to_string(process++) + R"(,"f":")" + call.f + R"(","type":)";
    lines[call.begins] = head + R"("invoke","value":)" + call.argument + "}\n";
    lines[call.ends] = call.is_known ? head + R"("ok","value":)" + call.result + "}\n" : "";
  }
  std::string text;
  for (const auto& [time, line] : lines) {
    text += line;
  }
  return text;
}

void compare(const std::string& model, Call (*draw)(simnet::Random&, int)) {
  constexpr int kHistories = 6000;
  int wrong = 0;
  for (int i = 0; i < kHistories; ++i) {
    simnet::Random random(simnet::StreamKey(64).child(static_cast<std::uint64_t>(i)));
    std::vector<Call> calls;
    std::vector<Store> stores(1);
    for (int number = 0, count = 2 + static_cast<int>(random.below(6)); number < count; ++number) {
      Call& call = calls.emplace_back(draw(random, number));
      call.begins = 100 * (calls.size() + random.below(4)) + calls.size();
      call.ends = call.begins + 50 + 100 * random.below(3);
      call.is_known = random.below(4) != 0;
      Store old = stores[random.below(stores.size())];
      stores.push_back(stores.back());
      call.result = call.carry_out(stores.back());
      call.result = random.below(6) == 0 ? call.carry_out(old) : call.result;
    }
    const auto report = linearizability::judge(text_of(calls), "h.jsonl", {model});
    ASSERT_EQ(report.witness.has_value(), !has_order(calls, {}))
        << text_of(calls) << (report.witness ? to_text(*report.witness) : "");
    ASSERT_TRUE(report.undecided.empty());
    wrong += report.witness ? 1 : 0;
  }
  EXPECT_GT(wrong, kHistories / 20);
  EXPECT_LT(wrong, kHistories * 9 / 10);
}

TEST(Stores, KvAgreesWithEveryOrder) { compare("kv", draw_kv); }
TEST(Stores, ASetAgreesWithEveryOrder) { compare("set", draw_set); }
TEST(Stores, MultiRegistersAgreeWithEveryOrder) { compare("multi-register", draw_multi); }
TEST(Stores, OneRwRegisterAgreesWithEveryOrder) { compare("rw-register", draw_single); }

// Twelve appends at once have 479 million orders.
TEST(Stores, ManyAppendsAtOnceAreDecided) {
  std::vector<Call> calls;
  std::string all;
  for (std::uint64_t i = 0; i < 12; ++i) {
    const std::string text = "x" + std::to_string(i) + "y";
    calls.push_back({"append", '"' + text + '"', {}, "null", i, 100 + i});
    all.insert(0, text);
  }
  calls.push_back({"get", "null", {}, '"' + all + '"', 200, 201});
  EXPECT_EQ(linearizability::judge(text_of(calls), "h.jsonl", {"kv"}).verdict,
            linearizability::Verdict::linearizable);
}

TEST(Stores, MultiRegistersBeginAsInitialSays) {
  const std::string text =
      "{:process 0 :type :invoke :f :txn :value [[:read :x nil] [:read :y nil]]}\n"
      "{:process 0 :type :ok :f :txn :value [[:read :x 0] [:read :y 5]]}\n";
  const auto holds = [&](const std::string& initial) {
    return !linearizability::judge(text, "h.edn", {.model = "multi-register", .initial = initial})
                .witness;
  };
  EXPECT_TRUE(holds(R"({"x": 0, "y": 5})"));
  EXPECT_TRUE(holds("{:x 0 :y 5}"));
  EXPECT_FALSE(holds("0"));
  EXPECT_FALSE(holds(""));
}

}  // namespace
}  // namespace linearizability_test::stores
