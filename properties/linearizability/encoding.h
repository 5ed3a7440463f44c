// Helps models read operations: raises errors that name file, line and field, and gives numbers to
// effects.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "properties/linearizability/history.h"
#include "properties/linearizability/model.h"

namespace linearizability {

// Throws an InputError. `field` is "value" or "f". The error names the line of the completion if
// `of_result` is true, otherwise that of the invocation.
[[noreturn]] void refuse(const std::string& file, const Operation& operation, bool of_result,
                         const std::string& field, const std::string& expected);

// The largest amount in a history. It is small enough that no sum of amounts overflows.
inline constexpr std::int64_t kAmountMax = 1'000'000'000'000;

// Errors: InputError if the value is not an integer from `low` to kAmountMax.
std::int64_t amount_of(const std::string& file, const Operation& operation, bool of_result,
                       const Value& value, std::int64_t low, const std::string& what);

// Checks that the completion repeats the argument or has no value. Errors: InputError.
void check_echo(const std::string& file, const Operation& operation);

// The same for a transaction, whose completion adds what its steps have read.
void check_steps_echo(const std::string& file, const Operation& operation);

// For people: "write 3", "read -> nil". The result is left out if it only repeats the argument.
std::string call_text(const Operation& operation);

// Gives each effect a number. Equal codes get the same number; numbers ascend in the order of
// their first use.
class EffectTable {
 public:
  using Code = std::vector<std::int64_t>;

  EffectId id(const Code& code) {
    return ids_.emplace(code, static_cast<EffectId>(ids_.size())).first->second;
  }
  std::size_t size() const { return ids_.size(); }

 private:
  std::map<Code, EffectId> ids_;
};

}  // namespace linearizability
