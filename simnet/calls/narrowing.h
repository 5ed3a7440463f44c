// Follows the rows of the databases from one moment of a run on, and narrows the footprints of its
// statements to the rows that they can concern (row_touches.h).
//
// Assumption: each write is among the calls. One through a Unix socket or with TLS is not.
#pragma once

#include <list>
#include <map>
#include <memory>
#include <set>
#include <vector>

#include "simnet/calls/row_touches.h"

namespace calls {

class Narrowing {
 public:
  struct Start {
    KnownRows rows;                   // that were committed then
    std::set<std::uint32_t> servers;  // the hosts from which they were read
    std::size_t first_call = 0;       // of those that are sent, or let through, later
    std::int64_t at_us = 0;
  };

  // Ownership: `calls` and `footprints` outlive it. `calls` may grow. REQUIRES: `footprints` has
  // this schema, and has not been asked for any call from Start::first_call on.
  Narrowing(const std::vector<Call>& calls, Footprints& footprints,
            std::shared_ptr<const Schema> schema, Start start);
  Narrowing(const Narrowing&) = delete;
  Narrowing& operator=(const Narrowing&) = delete;
  ~Narrowing() = default;

  // Call it before the footprints are asked for a new call, and before a held call goes on.
  void update();

 private:
  // A call that may still read or write other rows than it has so far.
  struct Open {
    std::size_t call = 0;
    std::vector<RowTouches> statements = {};
    bool is_narrowed = false;  // otherwise it only adds to the known rows
  };

  void add_uncommitted(std::int64_t at_us);
  Open& add(std::size_t index);
  void widen_predecessor(std::size_t index);
  // Returns whether the call is over.
  bool evaluate(Open& open);

  const std::vector<Call>& calls_;
  Footprints& footprints_;
  const std::shared_ptr<const Schema> schema_;
  KnownRows rows_;
  const std::set<std::uint32_t> servers_;
  std::size_t next_call_;
  std::list<Open> open_;
  // The latest call of each connection, if it was narrowed, with its wide footprint.
  std::map<std::uint64_t, std::pair<std::size_t, Footprint>> latest_;
};

}  // namespace calls
