#include "properties/linearizability/txn_reads.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "properties/linearizability/encoding.h"

namespace linearizability {
namespace {

struct Append {
  OpId by = 0;
  bool last = false;                // no later one of the same transaction to the same list
  const Value* previous = nullptr;  // what that transaction appended to the list just before
};

struct Read {
  OpId by = 0;
  std::size_t before = 0;  // how many of the values others had appended
  std::vector<Value> values;
};

// One list.
struct Log {
  std::map<Value, Append> appends;
  std::vector<Read> reads;
};

class ReadChecker {
 public:
  explicit ReadChecker(const History& history)
      : history_(history), operations_(history.operations) {
    order_.nodes = operations_.size();
    for (const Operation& operation : history.refused) {
      for (const Value& step : steps_of(operation)) {
        if (is_append(operation, step)) {
          refused_[{step.items[1], step.items[2]}] = operation.invoked_line;
        }
      }
    }
    for (OpId op = 0; op < operations_.size(); ++op) {
      add_appends(op);
    }
  }

  TxnOrder order() {
    for (OpId op = 0; op < operations_.size() && order_.wrong.empty(); ++op) {
      if (operations_[op].known()) {
        happened_.insert(op);
        if (!operations_[op].result.is(Value::Kind::nil)) {  // else nobody wrote down what it read
          add_reads(op);
        }
      }
    }
    for (auto& [key, log] : logs_) {
      if (order_.wrong.empty()) {
        add_edges(key, log);
      }
    }
    return std::move(order_);
  }

 private:
  static std::string name_of(const Value& step) {
    return step.items.size() == 3 && (step.items[0].is_name()) ? step.items[0].text : "";
  }

  bool is_append(const Operation& operation, const Value& step) const {
    const std::string name = name_of(step);
    if (name != "append" && name != "r") {
      refuse(history_.file, operation, false, "value",
             "steps of the form [:append key value] or [:r key nil]");
    }
    return name == "append";
  }

  const std::vector<Value>& steps_of(const Operation& operation) const {
    if (operation.f != "txn") {
      refuse(history_.file, operation, false, "f", "txn, as in the other lines");
    }
    const bool answered = operation.known() && !operation.result.is(Value::Kind::nil);
    const Value& steps = answered ? operation.result : operation.argument;
    if (!steps.is(Value::Kind::list)) {
      refuse(history_.file, operation, answered, "value", "a list of steps");
    }
    return steps.items;
  }

  // The completion repeats the steps, and adds what was read.
  void check_result(const Operation& operation) const {
    const std::vector<Value>& asked = operation.argument.items;
    const std::vector<Value>& done = operation.result.items;
    if (!operation.known() || !operation.argument.is(Value::Kind::list) ||
        operation.result.is(Value::Kind::nil)) {
      return;
    }
    const auto same = [](const Value& one, const Value& other) {
      return !name_of(one).empty() && name_of(one) == name_of(other) &&
             one.items[1] == other.items[1] &&
             (name_of(one) == "r" || one.items[2] == other.items[2]);
    };
    if (!std::ranges::equal(asked, done, same)) {
      refuse(history_.file, operation, true, "value",
             "the steps of line " + std::to_string(operation.invoked_line) +
                 ", with what they have read");
    }
  }

  void add_appends(OpId op) {
    std::map<Value, std::map<Value, Append>::iterator> latest;
    for (const Value& step : steps_of(operations_[op])) {
      if (!is_append(operations_[op], step)) {
        continue;
      }
      const Value& key = step.items[1];
      const auto [append, added] = logs_[key].appends.emplace(step.items[2], Append{op, true});
      if (!added) {
        refuse(history_.file, operations_[op], false, "value",
               "a value that nobody appends to the same list a second time");
      }
      if (latest.contains(key)) {
        latest[key]->second.last = false;
        append->second.previous = &latest[key]->first;
      }
      latest[key] = append;
    }
    check_result(operations_[op]);
  }

  void wrong(OpId op, std::string what, std::optional<OpId> other = std::nullopt) {
    if (order_.wrong.empty()) {
      order_.wrong = std::move(what);
      order_.wrong_in = {op};
      if (other && *other != op) {
        order_.wrong_in.push_back(*other);
      }
    }
  }

  // Judges each read by itself: whose values it has, and whether it has those of its own
  // transaction.
  void add_reads(OpId op) {
    std::map<Value, std::vector<Value>> own;
    for (const Value& step : steps_of(operations_[op])) {
      const Value& key = step.items[1];
      std::vector<Value>& appended = own[key];
      if (is_append(operations_[op], step)) {
        appended.push_back(step.items[2]);
        continue;
      }
      const Value& result = step.items[2];
      if (!result.is(Value::Kind::list) && !result.is(Value::Kind::nil)) {
        refuse(history_.file, operations_[op], true, "value", "a list of values for each read");
      }
      const std::vector<Value>& values = result.items;
      const bool has_own = values.size() >= appended.size() &&
                           std::equal(appended.rbegin(), appended.rend(), values.rbegin());
      if (!has_own) {
        wrong(op, "It does not see its own appends to " + to_short_string(key) + ".");
        return;
      }
      const std::size_t before = values.size() - appended.size();
      if (!judge(op, key, values, before)) {
        return;
      }
      logs_[key].reads.push_back({op, before, values});
    }
  }

  bool judge(OpId op, const Value& key, const std::vector<Value>& values, std::size_t before) {
    const Log& log = logs_[key];
    std::set<Value> seen;
    for (std::size_t i = 0; i < values.size(); ++i) {
      const auto append = log.appends.find(values[i]);
      const std::string value = to_short_string(values[i]);
      if (append == log.appends.end()) {
        const auto refused = refused_.find({key, values[i]});
        wrong(op, refused == refused_.end()
                      ? "Nobody has appended " + value + " to " + to_short_string(key) + "."
                      : "It has " + value + ", but the transaction of line " +
                            std::to_string(refused->second) + ", which appended it, failed.");
        return false;
      }
      happened_.insert(append->second.by);
      if (!seen.insert(values[i]).second) {
        wrong(op, "It has " + value + " twice.");
        return false;
      }
      if (i < before && append->second.by == op) {
        wrong(op, "It has " + value + " before it appends it.");
        return false;
      }
      if (i + 1 == before && !append->second.last && append->second.by != op) {
        wrong(op,
              "It sees the transaction of " + line_of(operations_[append->second.by]) +
                  " in the middle: " + value + ", but not what that appended next.",
              append->second.by);
        return false;
      }
      // No edge tells the order within a transaction.
      if (const Value* previous = append->second.previous;
          previous != nullptr && !seen.contains(*previous)) {
        wrong(op,
              "It has " + value + " without " + to_short_string(*previous) +
                  " before it, which the transaction of " +
                  line_of(operations_[append->second.by]) + " appended first.",
              append->second.by);
        return false;
      }
    }
    return true;
  }

  void add(OpId from, OpId to, TxnEdge::Why why, const Value& key, const Value& value) {
    if (from != to) {
      order_.edges.push_back({from, to, why, key, value});
    }
  }

  void add_edges(const Value& key, const Log& log) {
    if (log.reads.empty()) {
      return;
    }
    const Read& longest = *std::ranges::max_element(
        log.reads, {}, [](const Read& read) { return read.values.size(); });
    const std::vector<Value>& order = longest.values;
    for (const Read& read : log.reads) {
      const auto [here, there] = std::ranges::mismatch(read.values, order);
      if (here != read.values.end()) {
        wrong(read.by,
              "In one read of " + to_short_string(key) + " " + to_short_string(*here) +
                  " stands where the other has " + to_short_string(*there) + ".",
              longest.by);
        return;
      }
    }
    const auto writer = [&](std::size_t i) { return log.appends.at(order[i]).by; };
    for (std::size_t i = 1; i < order.size(); ++i) {
      add(writer(i - 1), writer(i), TxnEdge::Why::overwritten, key, order[i]);
    }
    for (const Read& read : log.reads) {
      if (read.before > 0) {
        add(writer(read.before - 1), read.by, TxnEdge::Why::seen, key, order[read.before - 1]);
      }
      if (read.values.size() < order.size()) {
        add(read.by, writer(read.values.size()), TxnEdge::Why::missed, key,
            order[read.values.size()]);
      }
    }
    add_unread(key, log, order);
  }

  // What nobody has read came after the longest reads, but for those of its own transaction. One
  // edge for each pair would be too many, so they go through two chains of nodes: each node of the
  // first comes after the reads up to its place, and each of the second after those from there on.
  void add_unread(const Value& key, const Log& log, const std::vector<Value>& order) {
    std::map<OpId, std::size_t> readers;  // their places
    for (const Read& read : log.reads) {
      if (read.values.size() == order.size()) {
        readers.emplace(read.by, readers.size());
      }
    }
    const std::set<Value> seen(order.begin(), order.end());
    const std::size_t count = readers.size();
    const std::size_t first = order_.nodes;
    const auto after_these = [&](std::size_t place) { return static_cast<OpId>(first + place); };
    const auto after_those = [&](std::size_t place) {
      return static_cast<OpId>(first + count + place);
    };
    const auto link = [&](OpId from, OpId to, const Value& value = {}) {
      order_.edges.push_back({from, to, TxnEdge::Why::missed, key, value});
    };
    for (const auto& [value, append] : log.appends) {
      if (!happened_.contains(append.by) || seen.contains(value)) {
        continue;
      }
      if (order_.nodes == first) {
        order_.nodes += 2 * count;
        for (const auto& [reader, place] : readers) {
          link(reader, after_these(place));
          link(reader, after_those(place));
          if (place > 0) {
            link(after_these(place - 1), after_these(place));
            link(after_those(place), after_those(place - 1));
          }
        }
      }
      const auto own = readers.find(append.by);
      const std::size_t place = own == readers.end() ? count : own->second;
      if (place > 0) {
        link(after_these(place - 1), append.by, value);
      }
      if (place + 1 < count) {
        link(after_those(place + 1), append.by, value);
      }
    }
  }

  const History& history_;
  const Operations& operations_;
  std::map<Value, Log> logs_;
  std::map<std::pair<Value, Value>, std::size_t> refused_;  // key and value: the line
  std::set<OpId> happened_;  // the others have an unknown outcome, and nobody has seen them
  TxnOrder order_;
};

}  // namespace

TxnOrder txn_order(const History& history) { return ReadChecker(history).order(); }

}  // namespace linearizability
