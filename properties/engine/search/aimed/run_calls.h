// The calls of a finished run that have a site, with what the searches for effects and races ask
// about them.
//
// A piece of work is the calls that a machine makes for one request, or on its own without a pause.
#pragma once

#include <map>
#include <span>
#include <vector>

#include "properties/engine/observed/seen.h"
#include "properties/engine/observed/targets.h"
#include "properties/engine/search/aimed/flows.h"
#include "simnet/calls/footprints.h"

namespace aim {

struct PlacedCall {
  std::size_t call = 0;    // of the run
  std::size_t site = 0;    // an index in Seen::sites
  std::size_t number = 0;  // an index in SeenSite::calls
};

class RunCalls {
 public:
  // Ownership: all references outlive it. REQUIRES: `placed` is in the order of the calls.
  RunCalls(const std::vector<calls::Call>& calls, std::vector<PlacedCall> placed,
           const std::vector<SeenSite>& sites, const Targets& targets);

  const std::vector<calls::Call>& calls() const { return calls_; }
  const Targets& targets() const { return targets_; }
  const std::vector<PlacedCall>& all() const { return placed_; }
  // Those that are not late.
  std::span<const PlacedCall> in_time() const { return std::span(placed_).first(in_time_); }

  const calls::Call& call_of(const PlacedCall& it) const { return calls_[it.call]; }
  const Site& site_of(const PlacedCall& it) const { return sites_[it.site].site; }
  const Service& caller_of(const PlacedCall& it) const;
  const Service& callee_of(const PlacedCall& it) const;
  std::int64_t between_us(const PlacedCall& earlier, const PlacedCall& later) const;
  const calls::Footprint& footprint_of(const PlacedCall& it) { return footprints_.of(it.call); }
  const std::vector<calls::StatementFootprint>& statements_of(const PlacedCall& it) {
    return footprints_.statements_of(it.call);
  }

  // The request for which the call is made. Null: there is none at a site.
  const PlacedCall* parent_of(const PlacedCall& it) const;
  // The request of a client, or the event, that has led to the call; or else the call itself.
  const PlacedCall& root_of(const PlacedCall& it) const;
  Flows::Id flow_of(const PlacedCall& it) const { return flows_.of(it.call); }
  const std::vector<PlacedCall>& work_of(const PlacedCall& it) const;
  // The calls that are made for this request.
  std::span<const PlacedCall> children_of(const PlacedCall& request) const;

  // Whether it writes to Redis for a request that reads a database of SQL and changes nothing else.
  bool fills_a_cache(const PlacedCall& it);
  // The calls whose changes of a store it makes or commits, without the fills of a cache.
  const std::vector<PlacedCall>& changes_of(const PlacedCall& it);
  // Whether others can see a change after it: it commits one, or writes to another service.
  bool is_effect(const PlacedCall& it);
  bool leaves_transaction_open(const PlacedCall& it);

 private:
  bool has_changed(const PlacedCall& it);

  const std::vector<calls::Call>& calls_;
  const std::vector<PlacedCall> placed_;
  const std::vector<SeenSite>& sites_;
  const Targets& targets_;
  calls::Footprints footprints_;
  const Flows flows_;
  std::size_t in_time_ = 0;
  // By the request; for a job, by the complement of its first call.
  std::map<std::size_t, std::vector<PlacedCall>> works_;
  std::map<std::size_t, std::size_t> work_of_;  // by call
  std::map<std::uint64_t, std::vector<PlacedCall>> transactions_;
  std::map<std::size_t, std::vector<PlacedCall>> changes_;  // the results of changes_of(), by call
};

}  // namespace aim
