// The transactions of one object, packed: a value that was read takes four bytes.
//   list-append  txn [[:append k v] [:r k nil] ...] -> [[:append k v] [:r k [v ...]] ...]
//   rw-register  txn [[:w k v] [:r k nil] ...]      -> [[:w k v] [:r k v] ...]
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "properties/linearizability/history.h"

namespace linearizability {

using TxnId = std::uint32_t;   // in the order of Transactions::add()
using Symbol = std::uint32_t;  // stands for a key, a value or a process

class Transactions {
 public:
  enum class Workload : std::uint8_t { list_append, rw_register };

  struct Step {
    Symbol key = 0;
    bool writes = false;
    Symbol value = 0;         // that it writes
    std::uint32_t first = 0;  // of the values that it has read
    std::uint32_t count = 0;
  };

  struct Transaction {
    bool is_known() const { return returned != kOpen; }

    static constexpr std::uint32_t kOpen = UINT32_MAX;
    Symbol process = 0;
    std::uint32_t first_step = 0;
    std::uint32_t steps = 0;
    std::uint32_t invoked = 0;  // as in Operation
    std::uint32_t returned = kOpen;
    std::uint32_t invoked_line = 0;
    std::uint32_t returned_line = 0;
    bool has_failed = false;
    bool has_results = false;  // somebody wrote down what it read
  };

  Transactions(Workload workload, std::string file) : workload(workload), file(std::move(file)) {}

  // Errors: InputError.
  void add(const Operation& operation, bool has_failed);

  const std::vector<Transaction>& all() const { return all_; }
  std::span<const Step> steps_of(TxnId id) const {
    return std::span(steps_).subspan(all_[id].first_step, all_[id].steps);
  }
  // None for a register that was nil.
  std::span<const Symbol> values_of(const Step& read) const {
    return std::span(values_).subspan(read.first, read.count);
  }

  Value value_of(Symbol symbol) const;
  std::string text_of(Symbol symbol) const { return to_short_string(value_of(symbol)); }
  std::string line_of(TxnId id) const { return "line " + std::to_string(all_[id].invoked_line); }
  Operation unpacked(TxnId id) const;
  const char* verb() const { return workload == Workload::list_append ? "append" : "w"; }

  const Workload workload;
  const std::string file;

 private:
  Symbol symbol_of(const Value& value, const Operation& in);
  void add_step(const Operation& operation, const Value& step, bool has_results);

  std::vector<Transaction> all_;
  std::vector<Step> steps_;
  std::vector<Symbol> values_;
  std::map<Value, Symbol> symbols_;  // of all but small integers, which stand for themselves
  std::vector<const Value*> meanings_;
};

}  // namespace linearizability
