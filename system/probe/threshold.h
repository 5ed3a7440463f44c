// A size or count that a simulation may make small, like the knobs of FoundationDB:
//
//   const probe::Threshold<std::size_t> kBatchMax{"ledger.batch_commands", 256, {1, 4}};
//
// It reads like a constant and has its usual value, except within a ThresholdScope. A universe of
// twenty users then fills the batches and caches that a real lottery fills with thousands. The
// system must be correct with every value from the least small one to the usual one.
//
// Concurrency: while a scope lives, thresholds are read on its thread only.
//
// Their values are global to the process, like probes, because the ledger's rules have no `Env`. A
// number that decides the reply to a command stays a constant, because old logs must keep their
// meaning.
#pragma once

#include <cstdint>
#include <map>
#include <string>

namespace probe {

struct ThresholdState {
  struct Range {
    std::int64_t low = 0;
    std::int64_t high = 0;
  };
  std::int64_t usual = 0;
  Range small;  // from which seeds draw
  std::int64_t value = 0;
};

using ThresholdValues = std::map<std::string, std::int64_t>;

// All that are linked into the program, by name.
const std::map<std::string, ThresholdState>& thresholds();

namespace detail {

// Errors: std::logic_error if the name is taken.
const std::int64_t& add_threshold(const char* name, const ThresholdState& state);

}  // namespace detail

// `Value`: an integer or a duration. REQUIRES: it is constructed before main(), so not in a
// function.
template <class Value>
class Threshold {
 public:
  Threshold(const char* name, std::int64_t usual, ThresholdState::Range small)
      : value_(detail::add_threshold(name, {usual, small, usual})) {}

  Value get() const { return static_cast<Value>(value_); }
  operator Value() const { return get(); }

 private:
  const std::int64_t& value_;
};

// Gives thresholds other values while it lives. Errors: std::out_of_range for an unknown name.
class ThresholdScope {
 public:
  explicit ThresholdScope(const ThresholdValues& values);
  ~ThresholdScope();
  ThresholdScope(const ThresholdScope&) = delete;
  ThresholdScope& operator=(const ThresholdScope&) = delete;

 private:
  ThresholdValues before_;
};

}  // namespace probe
