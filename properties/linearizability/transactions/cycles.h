// Finds short cycles of dependencies that have a given form.
#pragma once

#include "properties/linearizability/transactions/dependencies.h"

namespace linearizability {

// Each edge begins where the one before it ends. No helpers, and no transaction twice.
using Cycle = std::vector<Dependency>;

// An edge of real time counts as ww.
enum class CycleForm : std::uint8_t {
  only_ww,
  wr_without_rw,
  lone_rw,     // one rw; or several, of which no two are adjacent
  adjacent_rw  // two rw in a row
};

bool has_adjacent_rw(const Cycle& cycle);

class CycleFinder {
 public:
  // With `real_time` it adds those edges.
  CycleFinder(Dependencies&& found, bool real_time);

  // A cycle of the form, or one that every level forbids which forbids the form. Empty: there is
  // none of the form. It is a shortest one, unless that takes more than linear work to find.
  Cycle find(CycleForm form, bool with_time);

 private:
  // A node, and how much of the form the path to it has: half or all.
  using Place = std::uint32_t;
  struct Move {
    Place to = 0;
    std::uint32_t edge = 0;
  };

  void add_time(const Transactions& transactions);
  std::uint32_t moves_from(Place place) const;
  std::optional<Move> move(Place from, std::uint32_t number) const;
  bool begins_form(Place from, std::uint32_t number) const;
  void find_components();
  std::vector<Place> starts() const;
  Cycle shortest_from(Place start, std::size_t longest, bool may_repeat);
  Cycle cycle_to(Place start, Place last, std::uint32_t edge) const;

  const TxnId transactions_;
  TxnId nodes_;
  std::vector<Dependency> edges_;        // by `from`
  std::vector<std::uint32_t> first_of_;  // by node: its first edge

  // Of one call of find().
  CycleForm form_ = CycleForm::only_ww;
  bool with_time_ = false;
  std::vector<std::uint32_t> component_;  // by place
  std::vector<Move> came_;                // by place: from where, by which edge
  std::size_t work_ = 0;
};

}  // namespace linearizability
