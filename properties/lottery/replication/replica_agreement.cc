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
#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>
#include <xxhash.h>

#include "properties/lottery/evidence/property.h"
#include "properties/lottery/evidence/whole_comparisons.h"
#include "system/store/content_hash.h"
#include "system/store/page_image.h"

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
    std::optional<std::uint64_t> rows;   // null: its event had no books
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

namespace {

std::uint64_t hash_of(const std::string& text) { return XXH3_64bits(text.data(), text.size()); }

std::uint64_t hash_of(const std::vector<lottery::CommandReply>& replies) {
  std::string text;
  for (const lottery::CommandReply& reply : replies) {
    text += std::to_string(reply.status) + reply.body + "\n";
  }
  return hash_of(text);
}

void add(std::string& text, const Account& a) {
  for (const std::int64_t column :
       {a.debits_pending, a.debits_posted, a.credits_pending, a.credits_posted}) {
    text += std::to_string(column) + ",";
  }
}

void add(std::string& text, const PurchaseRow& row) {
  text += row.id + row.user + row.state + row.hold_state + std::to_string(row.attempt) + ";";
}

// Between two commits the pages say nothing yet.
constexpr std::uint64_t kNothingWritten = 0;

Sentence place(std::int64_t node, std::int64_t index) {
  return "node " + as_node(node) + " at entry " + as_entry(index);
}

}  // namespace

WholeBooks::WholeBooks(store::Database& books)
    : pages_(store::page_image(books)), rows_(pages_.empty() ? store::content_hash(books) : 0) {}

bool WholeBooks::equal(store::Database& books) const {
  if (!pages_.empty() && store::page_image(books) == pages_) {
    return true;
  }
  return store::content_hash(books) ==
         (pages_.empty() ? rows_ : store::content_hash_of_image(pages_));
}

void ReplicaAgreement::started(std::int64_t node, store::Database* books, bool is_new) {
  Replica& replica = replicas_[node];
  ++replica.starts;
  replica.is_equal = is_new;
  if (books != nullptr) {
    store::take_written_pages(*books);  // the start belongs to no entry
  }
}

std::optional<std::uint64_t> ReplicaAgreement::pages_of(const lottery::EntryApplied& applied) {
  if (applied.books == nullptr) {
    return std::nullopt;
  }
  const std::optional<std::uint64_t> written = store::take_written_pages(*applied.books);
  return replicas_[applied.node].is_equal ? written : std::nullopt;
}

void ReplicaAgreement::first(const lottery::EntryApplied& applied, const Evidence& evidence) {
  Footprint& print = footprints_[applied.index];
  print.pages = pages_of(applied);
  print.node = applied.node;
  print.replies = hash_of(applied.replies);
  print.compares_whole = comparisons_.due(applied.index, evidence.reference.commands()) ||
                         std::exchange(is_suspicious_, false);
  std::string text;
  for (const AccountRow& row : evidence.accounts) {
    print.accounts.push_back(row.id);
    add(text, row.account);
  }
  for (const PurchaseRow& row : evidence.purchases) {
    print.purchases.push_back(row.id);
    add(text, row);
  }
  print.rows = evidence.books != nullptr ? std::optional(hash_of(text)) : std::nullopt;
}

void ReplicaAgreement::again(simnet::Time at, const lottery::EntryApplied& applied,
                             Footprint& known) {
  expect(known.replies == hash_of(applied.replies), at, [&] {
    return place(applied.node, applied.index) + " answered otherwise than node " +
           as_node(known.node);
  });
  const std::optional<std::uint64_t> pages = pages_of(applied);
  const bool equal = pages && pages == known.pages;
  if (equal && *pages != kNothingWritten) {
    return;
  }
  if (pages && known.pages && !equal) {
    is_suspicious_ = true;
    replicas_[applied.node].is_equal = false;
  } else if (pages && !equal) {
    known.pages = pages;  // for the replicas that come later
  }
  if (!known.rows || applied.books == nullptr) {
    return;
  }
  std::string text;
  for (const std::string& id : known.accounts) {
    add(text, read_account(*applied.books, id));
  }
  for (const PurchaseRow& row : read_purchases(*applied.books, known.purchases)) {
    add(text, row);
  }
  expect(known.rows == hash_of(text), at, [&] {
    return place(applied.node, applied.index) + " has other rows than node " +
           as_node(known.node) + " had there";
  });
}

// Compares only at the entries that were chosen when the first replica applied them.
void ReplicaAgreement::whole(simnet::Time at, std::int64_t index, std::int64_t node,
                             store::Database* books) {
  const auto found = footprints_.find(index);
  if (found == footprints_.end() || !found->second.compares_whole || books == nullptr) {
    return;
  }
  Footprint& known = found->second;
  if (!known.whole) {
    known.whole.emplace(*books);
    known.whole_of = node;
    known.whole_of_start = replicas_[node].starts;
    return;
  }
  const bool equal = known.whole->equal(*books);
  expect(equal, at, [&] {
    return place(node, index) + " has other books than the first replica that came there";
  });
  replicas_[node].is_equal = equal;
  Replica& other = replicas_[known.whole_of];
  other.is_equal = other.is_equal || (equal && other.starts == known.whole_of_start);
}

void ReplicaAgreement::on_event(simnet::Time at, const env::EventRef& event,
                                const Evidence& evidence) {
  for (const Breach& breach : evidence.reference.breaches()) {
    if (breach.property == id()) {
      violated(at, breach.what);
    }
  }
  if (const auto* recovered = event.as<lottery::LedgerRecovered>()) {
    started(recovered->node, recovered->books, recovered->applied_index == 0);
    return;
  }
  if (const auto* restored = event.as<lottery::LedgerRestored>()) {
    started(restored->node, restored->books, false);
    whole(at, restored->applied_index, restored->node, restored->books);
    return;
  }
  const auto* applied = event.as<lottery::EntryApplied>();
  if (applied == nullptr) {
    return;
  }
  const auto known = footprints_.find(applied->index);
  if (known == footprints_.end()) {
    first(*applied, evidence);
  } else {
    again(at, *applied, known->second);
  }
  whole(at, applied->index, applied->node, applied->books);
  if (applied->index % kForgetEvery == 0) {
    forget(evidence.reference);
  }
}

// Drops the footprints of entries that every replica has applied. Those that a stopped replica
// still needs are kept until it is back.
void ReplicaAgreement::forget(const Reference& reference) {
  std::int64_t last = reference.applied_index();
  for (const auto& [node, applied] : reference.replicas()) {
    last = std::min(last, applied);
  }
  footprints_.erase(footprints_.begin(),
                    footprints_.lower_bound(Reference::kept_after_crash(last)));
}

void ReplicaAgreement::at_end(const FinalState& final, const Reference&) {
  struct Seen {
    std::int64_t node;
    WholeBooks books;
  };
  std::map<std::int64_t, Seen> seen;  // by index
  for (const FinalReplica& replica : final.replicas) {
    const auto known = seen.find(replica.applied_index);
    if (known == seen.end()) {
      checked();
      seen.emplace(replica.applied_index, Seen{replica.node, WholeBooks(*replica.books)});
      continue;
    }
    expect(known->second.books.equal(*replica.books), final.at, [&] {
      return place(replica.node, replica.applied_index) + " ended with other books than node " +
             as_node(known->second.node);
    });
  }
}

template Checker make_property<ReplicaAgreement>(const SharedEvidence&);

}  // namespace properties
