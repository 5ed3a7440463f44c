// The rows of the databases at the moment from which a run is searched.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "properties/engine/observed/record.h"
#include "simnet/calls/narrowing.h"

namespace orders {

class FirstRows {
 public:
  // Ownership: both outlive it.
  FirstRows(const std::vector<calls::Call>& calls, DatabaseReport& report)
      : calls_(calls), report_(report) {}

  // They are read before the next event. `first_call`: the earlier ones may have taken effect. Only
  // the first time counts.
  void ask(std::size_t first_call, std::int64_t now_us);
  // Null: no rows have been read, or there is no schema.
  std::unique_ptr<calls::Narrowing> narrow(calls::Footprints& footprints,
                                           std::shared_ptr<const calls::Schema> schema) const;

 private:
  const std::vector<calls::Call>& calls_;
  DatabaseReport& report_;
  std::optional<std::size_t> first_call_;
  std::int64_t at_us_ = 0;
};

}  // namespace orders
