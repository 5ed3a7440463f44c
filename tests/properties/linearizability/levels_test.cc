// Isolation levels against their definitions, which try every order and snapshot of small
// histories.
#include <gtest/gtest.h>

#include <numeric>

#include "properties/linearizability/transactions/anomalies.h"
#include "simnet/random.h"

namespace linearizability_test::levels {
namespace {

using linearizability::Level;
using linearizability::Operation;
using linearizability::Transactions;
using linearizability::Value;

struct Step {
  bool writes = false;
  int key = 0;
  int value = 0;
  std::vector<int> read = {};  // of a register, only the last one counts
};
using Txn = std::vector<Step>;
using Store = std::array<std::vector<int>, 3>;

void write_all(const Txn& txn, Store& store) {
  for (const Step& step : txn) {
    if (step.writes) {
      store.at(step.key).push_back(step.value);
    }
  }
}

// Each reads from a snapshot that may be old, so some level is broken now and then.
std::vector<Txn> draw_history(simnet::Random& random) {
  std::vector<Txn> all(2 + random.below(4));
  std::vector<Store> stores(1);
  int written = 0;
  for (Txn& txn : all) {
    const auto snapshot = [&] { return stores[random.below(stores.size())]; };
    Store seen = random.below(3) == 0 ? stores.back() : snapshot();
    for (std::size_t i = 1 + random.below(3); i > 0; --i) {
      Step step{random.below(2) == 0, static_cast<int>(random.below(3)), ++written};
      if (step.writes && random.below(8) != 0) {
        Store own = stores.back();
        write_all(txn, own);
        seen.at(step.key) = own.at(step.key);
      }
      write_all({step}, seen);
      step.read = seen.at(step.key);
      txn.push_back(step);
    }
    stores.push_back(stores.back());
    write_all(txn, stores.back());
  }
  all.push_back({{false, 0, 0, stores.back()[0]},
                 {false, 1, 0, stores.back()[1]},
                 {false, 2, 0, stores.back()[2]}});
  return all;
}

struct Definition {
  bool same(const std::vector<int>& a, const std::vector<int>& b) const {
    return has_lists || a.empty() || b.empty() ? a == b : a.back() == b.back();
  }

  // `stores`: before each of the earlier commits, and after the last.
  bool allows(const Txn& txn, const std::vector<Store>& stores) const {
    const auto fits = [&](const Step& step, Store snapshot) {
      const Txn before(txn.data(), &step);
      if (std::ranges::any_of(before, [&](auto& it) { return it.writes && it.key == step.key; })) {
        snapshot = stores.back();
      }
      write_all(before, snapshot);
      return step.writes ? level == Level::read_committed ||
                               snapshot.at(step.key).size() >= stores.back().at(step.key).size()
                         : same(snapshot.at(step.key), step.read);
    };
    if (level == Level::read_committed) {
      return std::ranges::all_of(txn, [&](const Step& step) {
        return std::ranges::any_of(stores, [&](const Store& store) { return fits(step, store); });
      });
    }
    return std::any_of(level == Level::snapshot_isolation ? stores.begin() : stores.end() - 1,
                       stores.end(), [&](const Store& store) {
                         return std::ranges::all_of(
                             txn, [&](const Step& step) { return fits(step, store); });
                       });
  }

  bool allows(const std::vector<Txn>& all) const {
    std::vector<std::size_t> order(all.size());
    std::iota(order.begin(), order.end(), 0);
    do {
      std::vector<Store> stores(1);
      while (stores.size() <= all.size() && allows(all[order[stores.size() - 1]], stores)) {
        stores.push_back(stores.back());
        write_all(all[order[stores.size() - 2]], stores.back());
      }
      if (stores.size() > all.size()) {
        return true;
      }
      std::sort(order.begin() + std::ssize(stores), order.end(), std::greater());  // skips the rest
    } while (level != Level::strict_serializable && std::ranges::next_permutation(order).found);
    return false;
  }

  Level level;
  bool has_lists;
};

Transactions packed(const std::vector<Txn>& all, bool has_lists) {
  Transactions result(
      has_lists ? Transactions::Workload::list_append : Transactions::Workload::rw_register, "");
  for (std::size_t i = 0; i < all.size(); ++i) {
    Operation operation{Value::integer(0), "txn",     {},       {}, Value::list({}), 2 * i,
                        2 * i + 1,         2 * i + 1, 2 * i + 2};
    for (const Step& step : all[i]) {
      Value value = Value::list({});
      std::ranges::transform(step.read, std::back_inserter(value.items), Value::integer);
      value = step.writes         ? Value::integer(step.value)
              : has_lists         ? value
              : step.read.empty() ? Value()
                                  : Value::integer(step.read.back());
      operation.result.items.push_back(
          Value::list({Value::word(Value::Kind::keyword, step.writes ? result.verb() : "r"),
                       Value::integer(step.key), value}));
    }
    result.add(operation, false);
  }
  return result;
}

class Levels : public testing::TestWithParam<std::tuple<Level, bool>> {};

// The last transaction reads everything, so lists reveal every anomaly. Registers hide the
// order of blind writes, unless real time gives it.
TEST_P(Levels, AgreeWithTheirDefinitions) {
  const auto [level, has_lists] = GetParam();
  constexpr int kHistories = 4000;
  int wrong = 0;
  int found = 0;
  for (int i = 0; i < kHistories; ++i) {
    simnet::Random random(simnet::StreamKey(63).child(static_cast<std::uint64_t>(i)));
    const std::vector<Txn> all = draw_history(random);
    const auto anomalies = find_anomalies(packed(all, has_lists), level);
    const bool is_allowed = Definition{level, has_lists}.allows(all);
    ASSERT_TRUE(anomalies.empty() || !is_allowed) << i << "\n" << to_text(anomalies.front());
    wrong += is_allowed ? 0 : 1;
    found += anomalies.empty() ? 0 : 1;
  }
  EXPECT_LT(wrong, kHistories * 9 / 10);
  if (has_lists || level == Level::strict_serializable) {
    EXPECT_EQ(found, wrong);
  }
  EXPECT_EQ(found > 0, wrong > 0);
}

INSTANTIATE_TEST_SUITE_P(
    All, Levels,
    testing::Combine(testing::Values(Level::read_committed, Level::snapshot_isolation,
                                     Level::serializable, Level::strict_serializable),
                     testing::Bool()));

}  // namespace
}  // namespace linearizability_test::levels
