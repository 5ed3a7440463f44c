// The different states in which runs of one group have ended: what the final services print, and
// the rows of the tables that the members may have written. Ids, times and tokens do not count.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "properties/engine/observed/record.h"
#include "properties/rows/table.h"

namespace orders {

class FinalStates {
 public:
  // Returns the number of the run's state. Equal states have the same.
  std::size_t number_of(const Record& record);

 private:
  struct State {
    std::string printed;
    rows::Tables tables;
    std::set<std::string> written;
  };

  static bool are_equal(const State& a, const State& b);

  std::vector<State> states_;
};

// Those of the `tables` that these touches may change.
std::set<std::string> written_among(const rows::Tables& tables, const calls::Footprint& touches);

}  // namespace orders
