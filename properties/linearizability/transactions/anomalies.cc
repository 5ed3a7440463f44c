#include "properties/linearizability/transactions/anomalies.h"

#include <algorithm>

#include "properties/linearizability/transactions/cycles.h"

namespace linearizability {
namespace {

struct AnomalyKind {
  std::string_view name;
  const char* meaning;
  Level forbidden_from;
};

// The gravest first. A cycle that needs real time has its name with kRealTime.
constexpr AnomalyKind kAnomalyKinds[] = {
    {"garbage-read", "a value that nobody wrote", Level::read_committed},
    {"duplicate-elements", "an append took effect twice", Level::read_committed},
    {"internal", "a transaction contradicts itself", Level::read_committed},
    {"incompatible-order", "reads disagree about the order of appends", Level::read_committed},
    {"G0", "write cycle", Level::read_committed},
    {"G1a", "aborted read", Level::read_committed},
    {"G1b", "intermediate read", Level::read_committed},
    {"G1c", "circular information flow", Level::read_committed},
    {"G-single", "a cycle with one anti-dependency, such as read skew", Level::snapshot_isolation},
    {"lost-update", "two updates of one version", Level::snapshot_isolation},
    {"G-nonadjacent", "a G2-item whose anti-dependencies are apart, such as a long fork",
     Level::snapshot_isolation},
    {"G2-item", "a cycle with several anti-dependencies, such as write skew", Level::serializable}};
constexpr std::string_view kRealTime = "-realtime";

const AnomalyKind& kind_of(const Anomaly& anomaly) {
  const std::string_view name =
      std::string_view(anomaly.name).substr(0, anomaly.name.find(kRealTime));
  return *std::ranges::find(kAnomalyKinds, name, &AnomalyKind::name);
}

std::string told(const Transactions& all, const Dependency& edge) {
  const std::string order = all.line_of(edge.from) + " before " + all.line_of(edge.to);
  const std::string value = all.text_of(edge.value);
  const std::string key = all.text_of(edge.key);
  const bool is_list = all.workload == Transactions::Workload::list_append;
  const std::string by_time = edge.needs_time ? ", as the times of the writes and reads show" : "";
  switch (edge.why) {
    case Dependency::Why::overwritten:
      return order + (is_list ? ", which appended " + value + " to " + key + " behind it"
                              : ", which wrote " + value + " to " + key + " later" + by_time);
    case Dependency::Why::seen:
      return order + ", which has read " + value + " from " + key;
    case Dependency::Why::missed:
      return order + ", because it has read " + key +
             (is_list ? " without " + value : " before that held " + value + by_time);
    case Dependency::Why::earlier:
      break;
  }
  return order + ", which began when it had ended";
}

Anomaly anomaly_of(const Transactions& all, Cycle cycle) {
  const auto count = [&](Dependency::Why why) {
    return std::ranges::count(cycle, why, &Dependency::why);
  };
  const auto misses = count(Dependency::Why::missed);
  const bool needs_time = std::ranges::any_of(cycle, &Dependency::needs_time);
  Anomaly anomaly{misses == 0              ? (count(Dependency::Why::seen) == 0 ? "G0" : "G1c")
                  : misses == 1            ? "G-single"
                  : has_adjacent_rw(cycle) ? "G2-item"
                                           : "G-nonadjacent",
                  {},
                  needs_time ? "A cycle: no order explains the reads in real time."
                             : "A cycle: no order at all explains the reads."};
  anomaly.name += needs_time ? kRealTime : "";
  std::ranges::rotate(cycle, std::ranges::min_element(cycle, {}, [&](const Dependency& edge) {
                        return all.all()[edge.from].invoked_line;
                      }));
  for (const Dependency& edge : cycle) {
    anomaly.in.push_back(edge.from);
    anomaly.why += "\n  " + told(all, edge);
  }
  return anomaly;
}

void add_cycles(Dependencies found, Level level, std::vector<Anomaly>& anomalies) {
  const Transactions& all = found.transactions;
  CycleFinder finder(std::move(found), level == Level::strict_serializable);
  for (const auto& [form, from] : {std::pair(CycleForm::only_ww, Level::read_committed),
                                   {CycleForm::wr_without_rw, Level::read_committed},
                                   {CycleForm::lone_rw, Level::snapshot_isolation},
                                   {CycleForm::adjacent_rw, Level::serializable}}) {
    Cycle cycle = level < from ? Cycle() : finder.find(form, false);
    if (cycle.empty() && level == Level::strict_serializable) {
      cycle = finder.find(form, true);
    }
    if (cycle.empty()) {
      continue;
    }
    Anomaly anomaly = anomaly_of(all, std::move(cycle));
    if (std::ranges::count(anomalies, anomaly.name, &Anomaly::name) == 0) {
      anomalies.push_back(std::move(anomaly));
    }
  }
}

Witness witness_of(const Transactions& all, Anomaly anomaly) {
  constexpr std::size_t kLongestCall = 100;
  Witness witness;
  witness.anomaly = anomaly.name;
  witness.meaning = kind_of(anomaly).meaning;
  witness.start = all.workload == Transactions::Workload::list_append ? "all lists are empty"
                                                                      : "all registers hold nil";
  witness.why = std::move(anomaly.why);
  std::ranges::sort(anomaly.in, {}, [&](TxnId id) { return all.all()[id].invoked_line; });
  anomaly.in.erase(std::unique(anomaly.in.begin(), anomaly.in.end()), anomaly.in.end());
  std::size_t end = 0;  // the latest return
  for (const TxnId id : anomaly.in) {
    const Operation operation = all.unpacked(id);
    if (operation.known() && operation.returned > end) {
      end = operation.returned;
      witness.failed = witness.operations.size();
    }
    const std::string steps =
        to_string(all.all()[id].has_results ? operation.result : operation.argument);
    witness.operations.push_back({operation, "txn " + steps.substr(0, kLongestCall) +
                                                 (steps.size() > kLongestCall ? "..." : "")});
  }
  const auto earlier = std::ranges::count_if(all.all(), [&](const Transactions::Transaction& each) {
    return each.invoked < end && !each.has_failed;
  });
  witness.prefix = std::max(static_cast<std::size_t>(earlier), anomaly.in.size());
  return witness;
}

}  // namespace

std::vector<Witness> find_anomalies(const Transactions& transactions, Level level) {
  Dependencies found(transactions);
  (transactions.workload == Transactions::Workload::list_append ? infer_from_lists
                                                                : infer_from_registers)(found);
  std::vector<Anomaly> anomalies = std::move(found.anomalies);
  add_cycles(std::move(found), level, anomalies);
  std::ranges::stable_sort(anomalies, {}, [](const Anomaly& anomaly) {
    return std::pair(anomaly.name.ends_with(kRealTime), &kind_of(anomaly) - kAnomalyKinds);
  });
  std::vector<Witness> witnesses;
  for (Anomaly& anomaly : anomalies) {
    if (level >= kind_of(anomaly).forbidden_from) {
      witnesses.push_back(witness_of(transactions, std::move(anomaly)));
    }
  }
  return witnesses;
}

}  // namespace linearizability
