// S10: replicas that have applied the same entries hold the same state. For each entry the property
// compares the replies and the rows that the entry concerned. It compares the whole books at some
// entries (WholeComparisons) and at the end. S5 checks that each replica applies each entry once
// and in order.
//
// Pages are compared before rows, which is much cheaper: for an entry the pages that it made a
// replica write, if the whole books were equal before, and for whole books all pages. Different
// pages alone are no violation: then the rows that the entry concerned are compared, and the whole
// books at the next entry.
//
// Oracle: a hash of the replies to an entry, and one of the pages that the entry made a replica
// write, are kept from the first replica that applies it, and compared with every other replica.
// Replicas with the same history write equal pages, when they commit: at every 32nd entry. If the
// pages differ, the rows that the entry concerned are compared at once, and the whole books at the
// next entry. Pages say nothing about a replica whose whole books have not been found equal to
// those of another one since it started, so its rows are compared at each entry instead. The whole
// books are also compared at the end, and at every 64th entry as long as the log holds at most 4096
// commands, then whenever the number of commands has doubled. Blind: until the whole books of a
// started replica are compared, a wrong change of a row that the entry does not concern.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "properties/evidence/property.h"
#include "properties/evidence/whole_comparisons.h"

namespace properties {

// The whole books of one replica at one moment, for comparison with those of others.
// Errors: store::Error.
class WholeBooks {
 public:
  explicit WholeBooks(store::Database& books);
  bool equal(store::Database& books) const;

 private:
  std::string pages_;       // empty when not all of them could be read
  std::uint64_t rows_ = 0;  // hash of the rows, used when pages_ is empty
};

class ReplicaAgreement final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  static constexpr std::int64_t kForgetEvery = 64;

  // The result of an entry on the first replica that applied it.
  struct Footprint {
    std::int64_t node = 0;
    std::uint64_t replies = 0;
    std::optional<std::uint64_t> pages;  // a hash of what the entry made an equal replica write
    bool has_rows = false;
    std::uint64_t rows = 0;
    std::vector<std::string> accounts;
    std::vector<std::string> purchases;
    bool compares_whole = false;
    std::optional<WholeBooks> whole;
    std::int64_t whole_of = 0;  // the node, and its starts so far
    std::int64_t whole_of_start = 0;
  };

  // What is known of a replica since its process started.
  struct Replica {
    std::int64_t starts = 0;
    // Its whole books were equal to those of another replica, and it has written equal pages since.
    bool is_equal = false;
  };

  void started(std::int64_t node, store::Database* books, bool is_new);
  std::optional<std::uint64_t> pages_of(const lottery::EntryApplied& applied);
  void first(const lottery::EntryApplied& applied, const Evidence& evidence);
  void again(simnet::Time at, const lottery::EntryApplied& applied, Footprint& known);
  void whole(simnet::Time at, std::int64_t index, std::int64_t node, store::Database* books);
  void forget(const Reference& reference);

  std::map<std::int64_t, Footprint> footprints_;
  std::map<std::int64_t, Replica> replicas_;
  bool is_suspicious_ = false;  // equal books wrote different pages; not yet compared
  WholeComparisons comparisons_{2};
};

}  // namespace properties
