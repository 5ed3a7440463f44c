// Tells whether a write has made a difference to a later call. These are guesses from one run,
// which decide only in which order races are tried.
#pragma once

#include <map>
#include <set>
#include <string>

#include "properties/engine/search/aimed/run_calls.h"

namespace aim {

class Evidence {
 public:
  // Ownership: `run` outlives it.
  explicit Evidence(RunCalls& run);

  // Whether `look` concerns rows and columns that `write` has changed or commits. A read of a
  // cache concerns what its fills have read.
  bool can_see(const PlacedCall& look, const PlacedCall& write);
  // False if `write` only updates columns that the statement of `look` does not name.
  bool may_read_columns_of(const PlacedCall& look, const PlacedCall& write);
  // The same key, or a row with the same value; or one of them concerns a whole table.
  bool name_the_same_data(const PlacedCall& a, const PlacedCall& b);
  // Whether the request of `look` has had no effect after it, unlike another one with that call,
  // and `write` may be the reason.
  bool has_stopped(const PlacedCall& write, const PlacedCall& look);
  // Whether `write` sets a column that `later` sets too, to a value that does not depend on the one
  // before, and without a lock or a condition on that column. If it is late, it undoes `later`.
  bool would_overwrite(const PlacedCall& write, const PlacedCall& later);
  // Whether the request of `check` has taken a lock that the one of `rival` takes too, or reads the
  // same data again with a lock.
  bool is_guarded(const PlacedCall& check, const PlacedCall& rival);
  // Whether the request of `later` seems to be sent only when that of `earlier` is answered, so
  // that no delay lets it overtake: it is a further step of the same user, or the event of such a
  // step.
  bool follows_from(const PlacedCall& earlier, const PlacedCall& later) const;

 private:
  void add_fill(const PlacedCall& fill);
  bool sees_through_cache(const PlacedCall& look, const PlacedCall& write);
  bool is_made_in_run(std::string_view id) const;
  bool is_of_same_user(const PlacedCall& a, const PlacedCall& b) const;
  bool is_event_of_later_payment(const PlacedCall& request, const PlacedCall& event) const;

  RunCalls& run_;
  std::map<std::string, calls::Footprint> cached_;  // what the fills of each key have read
  std::set<calls::Credentials> users_;
  std::vector<PlacedCall> inserts_;
  std::vector<PlacedCall> payments_;  // the calls that write to a provider
  std::set<std::size_t> calls_before_effects_;
  std::set<std::size_t> sites_before_effects_;
};

}  // namespace aim
