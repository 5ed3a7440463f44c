// Reduces a universe to a few small numbers that tell a search whether it has been here before: how
// the replicas' terms and logs differ, and which states of purchases meet. Names, ids and exact
// counts are left out, or every state would be new.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <utility>

#include "properties/lottery/reference/reference.h"

namespace properties {

class AbstractStates {
 public:
  explicit AbstractStates(std::function<void(std::uint64_t state)> report)
      : report_(std::move(report)) {}

  // REQUIRES: the reference has observed the event.
  void observe(const env::EventRef& event, const Reference& reference);

 private:
  struct Replica {
    std::uint64_t term = 0;
    std::uint64_t last_index = 0;
    std::uint64_t last_term = 0;  // 0: not known since its start
    std::uint64_t leads_term = 0;
  };

  // False: the event says nothing about a replica.
  bool update(const env::EventRef& event);
  std::uint64_t of_replicas() const;
  void report_purchases(const Reference& reference) const;

  std::function<void(std::uint64_t)> report_;
  std::map<std::uint64_t, Replica> replicas_;
};

}  // namespace properties
