// Decides which held calls of a run are split into steps, and notices if that has made a program
// behave differently.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "properties/engine/search/aimed/watch.h"
#include "properties/engine/search/orders/request.h"
#include "properties/engine/search/orders/split_calls.h"

namespace orders {

class Splits {
 public:
  // The footprints are as for calls::split_into_steps(). Ownership: all references outlive it.
  Splits(simnet::World& world, aim::Watch& watch, calls::Footprints& footprints,
         calls::Footprints& informed_footprints, const Order& order)
      : world_(world),
        watch_(watch),
        calls_(watch.live().calls()),
        footprints_(footprints),
        informed_footprints_(informed_footprints),
        order_(order) {}

  // Call it for each call of the run.
  void on_call(std::size_t index);
  // Sets HeldCalls::split and HeldCalls::hidden_steps of the first held calls of a member.
  void prepare(Request& member);
  // Call it before the first step of HeldCalls::split.
  void note_begin(const HeldCalls& held);

  bool is_split(std::size_t call) const { return split_calls_.contains(call); }
  // The operations that must not be split. If there are any, the run is none of the real system.
  std::set<std::string> changed_operations();

 private:
  std::vector<std::size_t> sent_with(const Request& member, const HeldCalls& held) const;

  simnet::World& world_;
  aim::Watch& watch_;
  const std::vector<calls::Call>& calls_;
  calls::Footprints& footprints_;
  calls::Footprints& informed_footprints_;
  const Order& order_;
  std::map<std::size_t, std::shared_ptr<SplitCalls>> split_calls_;  // that have begun
  std::map<std::uint64_t, std::size_t> latest_calls_;               // by connection
  std::set<simnet::HostId> proxies_;  // or any other host that calls a server of SQL
  std::set<std::string> changed_operations_;
};

}  // namespace orders
