// A history: the operations that clients called. Each is made of two events, its invocation and its
// completion. The order of the events in the file is their order in time; the member `time` is
// ignored.
//
// An operation of unknown outcome (Jepsen's :info) may take effect at any time after its
// invocation, or never. An operation that never completes has an unknown outcome too. A failed
// operation (Jepsen's :fail) did not take effect and is left out. Events of processes whose names
// begin with `nemesis`, with which Jepsen notes its faults, are skipped.
//
// As in Elle, the events of transactions may lack `f` and `process`. A history of transactions may
// also have only completions, which then tell nothing about real time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "properties/linearizability/value.h"

namespace linearizability {

inline constexpr std::size_t kNever = std::numeric_limits<std::size_t>::max();

struct Operation {
  Value process;  // a number or a name
  std::string f;
  Value key;       // nil: the file has one object
  Value argument;  // of the invocation
  Value result;    // of the completion; nil when unknown
  // Positions among all events. REQUIRES: invoked < returned.
  std::size_t invoked = 0;
  std::size_t returned = kNever;  // kNever: the outcome is unknown
  std::size_t invoked_line = 0;
  std::size_t returned_line = 0;  // 0: the outcome is unknown

  bool known() const { return returned != kNever; }
};

using Operations = std::vector<Operation>;  // in the order of their invocations

struct History {
  std::string file;
  Operations operations;
  std::size_t failed = 0;  // operations that did not take effect
  Operations refused;      // these operations
  std::size_t unread = 0;  // reads that returned something that nobody wrote down
  bool nil_is_unknown = false;  // as in HistoryOptions
};

// Splits the operations by key, so that each object can be checked alone: a history is linearizable
// if and only if the history of each object is (locality: Herlihy and Wing, "Linearizability: A
// Correctness Condition for Concurrent Objects", TOPLAS 1990, theorem 1).
std::map<Value, Operations> by_key(Operations operations);

// The first word of a step of a transaction, such as "r" of [:r key nil]. Empty: it is no step.
std::string_view step_name(const Value& step);

// Whether `done` repeats the steps that were asked for, but for what they have read.
bool repeats_steps(const Value& asked, const Value& done);

// Limits that keep a check within some 3 GB of memory.
inline constexpr std::size_t kMostOperations = 5'000'000;
inline constexpr std::size_t kMostValues = 25'000'000;  // outside of transactions
inline constexpr std::size_t kMostValuesOfEvent = 5'000'000;

struct HistoryOptions {
  std::string file;  // named in errors
  // Values are [key value] pairs, as jepsen.independent writes them.
  bool key_independent = false;
  // A completed read with the value nil returned something that is not known, as in Jepsen's
  // histories. It is left out, because it tells nothing. False: it returned nil. Null: true
  // for EDN, false for JSON.
  std::optional<bool> nil_is_unknown = {};
  // Gets each operation `txn` when its outcome is clear, which the History then lacks. May be empty.
  std::function<void(const Operation&, bool has_failed)> on_transaction = {};
  // A completed read without a member `value` is left out, whatever nil means.
  bool missing_is_unknown = false;
};

// Builds a history from its events, which are maps as they were read from the file.
// Errors: InputError from every function.
class HistoryBuilder {
 public:
  explicit HistoryBuilder(HistoryOptions options);

  void add(Value event, std::size_t line);
  History finish();

 private:
  struct Fields;  // one event, read

  Fields read(Value& event, std::size_t line) const;
  void split_key(Fields& fields) const;
  void invoke(Fields fields);
  void complete(Fields fields);
  void name_process(Fields& fields);
  void keep(Operation operation, bool has_failed);
  [[noreturn]] void fail(std::size_t line, const std::string& field,
                         const std::string& expected) const;

  const HistoryOptions options_;
  History history_;
  std::map<Value, Operation> open_;  // by process
  bool has_invocations_ = false;
  bool has_bare_completions_ = false;
  std::size_t operations_ = 0;
  std::size_t values_ = 0;  // in history_
  std::size_t events_ = 0;
  std::int64_t last_index_ = -1;
};

}  // namespace linearizability
