#include "system/probe/threshold.h"

#include <stdexcept>

namespace probe {
namespace {

// A function's static object, because other translation units may be initialised first.
std::map<std::string, ThresholdState>& threshold_table() {
  static std::map<std::string, ThresholdState> table;
  return table;
}

void set_thresholds(const ThresholdValues& values) {
  for (const auto& [name, value] : values) {
    threshold_table().at(name).value = value;
  }
}

}  // namespace

const std::map<std::string, ThresholdState>& thresholds() { return threshold_table(); }

const std::int64_t& detail::add_threshold(const char* name, const ThresholdState& state) {
  const auto [place, is_new] = threshold_table().emplace(name, state);
  if (!is_new) {
    throw std::logic_error(std::string("two thresholds are called ") + name);
  }
  return place->second.value;
}

ThresholdScope::ThresholdScope(const ThresholdValues& values) {
  for (const auto& [name, value] : values) {
    before_.emplace(name, thresholds().at(name).value);
  }
  set_thresholds(values);
}

ThresholdScope::~ThresholdScope() { set_thresholds(before_); }

}  // namespace probe
