#include "properties/linearizability/transactions/transactions.h"

#include "properties/linearizability/encoding.h"
#include "properties/linearizability/input_error.h"

namespace linearizability {
namespace {

constexpr Symbol kFirstOfTable = Symbol{1} << 31;
constexpr std::size_t kMostInTable = 5'000'000;

}  // namespace

Symbol Transactions::symbol_of(const Value& value, const Operation& in) {
  if (value.is(Value::Kind::integer) && value.number >= 0 && value.number < kFirstOfTable) {
    return static_cast<Symbol>(value.number);
  }
  const auto [found, is_new] = symbols_.try_emplace(value, kFirstOfTable + meanings_.size());
  if (is_new) {
    meanings_.push_back(&found->first);
  }
  if (meanings_.size() > kMostInTable) {
    throw InputError(at_line(file, in.invoked_line) + "expected at most " +
                     std::to_string(kMostInTable) +
                     " different keys and values that are no small integers");
  }
  return found->second;
}

Value Transactions::value_of(Symbol symbol) const {
  return symbol < kFirstOfTable ? Value::integer(symbol) : *meanings_[symbol - kFirstOfTable];
}

void Transactions::add_step(const Operation& operation, const Value& step, bool has_results) {
  const std::string_view name = step_name(step);
  const bool is_list = workload == Workload::list_append;
  const bool writes = name == verb() || (!is_list && name == "write");
  if (!writes && name != "r" && name != "read") {
    refuse(file, operation, false, "value",
           std::string("steps of the form [:") + verb() + " key value] or [:r key nil]");
  }
  const Value& value = step.items[2];
  if (writes && !is_list && value.is(Value::Kind::nil)) {
    refuse(file, operation, false, "value", "no write of nil, with which each register begins");
  }
  Step packed{symbol_of(step.items[1], operation), writes, writes ? symbol_of(value, operation) : 0,
              static_cast<std::uint32_t>(values_.size())};
  if (!writes && has_results && !value.is(Value::Kind::nil)) {
    if (is_list && !value.is(Value::Kind::list)) {
      refuse(file, operation, true, "value", "a list of values for each read");
    }
    for (const Value& each : is_list ? std::span(value.items) : std::span(&value, 1)) {
      values_.push_back(symbol_of(each, operation));
    }
  }
  packed.count = static_cast<std::uint32_t>(values_.size()) - packed.first;
  steps_.push_back(packed);
}

void Transactions::add(const Operation& operation, bool has_failed) {
  const bool has_results = operation.known() && !operation.result.is(Value::Kind::nil);
  const Value& steps = has_results ? operation.result : operation.argument;
  if (!steps.is(Value::Kind::list)) {
    refuse(file, operation, has_results, "value", "a list of steps");
  }
  const auto narrow = [](std::size_t number) { return static_cast<std::uint32_t>(number); };
  all_.push_back({symbol_of(operation.process, operation), narrow(steps_.size()),
                  narrow(steps.items.size()), narrow(operation.invoked), narrow(operation.returned),
                  narrow(operation.invoked_line), narrow(operation.returned_line), has_failed,
                  has_results});
  for (const Value& step : steps.items) {
    add_step(operation, step, has_results);
  }
  check_steps_echo(file, operation);
}

Operation Transactions::unpacked(TxnId id) const {
  const Transaction& packed = all_[id];
  std::vector<Value> asked;
  std::vector<Value> done;
  for (const Step& step : steps_of(id)) {
    const Value name = Value::word(Value::Kind::keyword, step.writes ? verb() : "r");
    Value read = Value::list({});
    for (const Symbol symbol : values_of(step)) {
      read.items.push_back(value_of(symbol));
    }
    if (workload == Workload::rw_register) {
      read = step.count == 0 ? Value() : Value(read.items.front());
    }
    asked.push_back(
        Value::list({name, value_of(step.key), step.writes ? value_of(step.value) : Value()}));
    done.push_back(step.writes ? asked.back() : Value::list({name, value_of(step.key), read}));
  }
  return {value_of(packed.process),
          "txn",
          {},
          Value::list(std::move(asked)),
          packed.has_results ? Value::list(std::move(done)) : Value(),
          packed.invoked,
          packed.is_known() ? packed.returned : kNever,
          packed.invoked_line,
          packed.returned_line};
}

}  // namespace linearizability
