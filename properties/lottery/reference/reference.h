// What the properties compare the system with: the state that an independent implementation of the
// rules computes from the committed log, the bank's journal, and the intents of the users.
//
// To fold an entry is to apply it to the reference. Entry i is folded when the first replica
// reports that its books have reached i, not when the entry is committed. So reference and books
// can be compared after every event, also between a commit and its effects, and after a crash
// between them. S10 checks the books of replicas that are behind.
//
// The reference follows the books, not the log. So a ledger that stores effects without their index
// is detected at once.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "properties/lottery/reference/sentence.h"
#include "properties/lottery/reference/ledger.h"
#include "system/env/event.h"
#include "system/env/lookup.h"
#include "system/lottery/protocol/events.h"

namespace properties {

// The ledger emitted an event that contradicts earlier ones.
struct Breach {
  std::string property;  // id of the property that it violates
  Sentence what;
};

// An entry folded because of the current event.
struct Folded {
  lottery::Entry entry;
  std::vector<lottery::Reply> replies;  // as the rules require
  std::vector<Change> changes;          // steps of purchases, in order
  std::vector<std::string> accounts;    // those that the rules changed
};

// The ledger's own replies to the entry, if the event contains them. They may be missing for good:
// when power is cut between the commit of the books and the event, the restarted replica finds the
// entry applied, and maybe no other replica has reported it. Then this returns the replies that the
// rules require.
std::vector<lottery::CommandReply> replies_told(const Folded& folded, const env::EventRef& event);

// What the bank moved for one purchase.
struct BankTotal {
  std::int64_t charges = 0;
  std::int64_t captured = 0;
  std::int64_t refunds = 0;
  std::int64_t refunded = 0;
  std::int64_t unrefunded = 0;  // of `refunded`, because the refund has failed afterwards
  std::int64_t disputed = 0;    // what the customer has got back by a dispute
  std::int64_t net() const { return captured - refunded; }
};

using UserKey = std::pair<std::string, std::string>;   // (user, idempotency key)
using IntentId = std::pair<std::string, std::string>;  // (user, intent)

struct Intent {
  std::int64_t count = 0;
  std::set<std::string> keys;
};

// For the summary of a run.
struct Tally {
  std::map<std::string, std::int64_t> purchases_by_state;
  std::int64_t charges = 0;
  std::int64_t refunds = 0;
  std::int64_t declines = 0;
  std::int64_t tickets_sold = 0;
  std::int64_t intents = 0;
  std::int64_t intents_satisfied = 0;  // with a CONFIRMED purchase
  std::int64_t payouts = 0;
  std::int64_t paid_out = 0;  // minor units
  struct Winner {
    std::string user;
    std::int64_t amount = 0;
  };
  struct DrawTally {
    std::string draw;
    std::string game;
    std::string state;
    std::int64_t tickets = 0;
    std::vector<std::int64_t> numbers;
    std::int64_t prizes = 0;      // won
    std::vector<Winner> winners;  // by what they won, the most first
  };
  std::vector<DrawTally> draws;  // by closing time
};

class Reference {
 public:
  // Takes the state of these books, before any event (checkpoint.cc). Errors: store::Error, and
  // other exceptions when their rows contradict each other.
  void begin_from(store::Database& books, RequestHash hash);
  void observe(const env::EventRef& event);

  const ReferenceLedger& state() const { return state_; }
  std::int64_t committed_index() const { return committed_index_; }
  // The greatest index that a replica has applied. Its books may have gone back a little since, in
  // a crash.
  std::int64_t applied_index() const { return applied_index_; }
  // The number of commands in the entries up to applied_index().
  std::int64_t commands() const { return folded_commands_; }
  // What a crash may leave of books that have applied so many entries, at least.
  static std::int64_t kept_after_crash(std::int64_t applied);
  // The applied index of each replica that has emitted an event.
  const std::map<std::int64_t, std::int64_t>& replicas() const { return replicas_; }
  // The node's disk is empty from now on. `learner`: nobody relies on what it confirmed.
  void lose_disk(std::int64_t node, bool learner) {
    replicas_[node] = most_applied_[node] = 0;
    if (learner) {
      lost_learners_.insert(node);
    }
  }
  // A learner whose disk was lost breaks no promise when it begins with an empty log.
  bool may_begin_again(std::int64_t node) const { return lost_learners_.contains(node); }
  // The greatest index that the replica has ever applied, perhaps before a crash.
  std::int64_t most_applied(std::int64_t node) const {
    const auto found = most_applied_.find(node);
    return found == most_applied_.end() ? 0 : found->second;
  }
  const std::map<std::int64_t, std::string>& log() const { return log_; }

  // Folds the next committed entry ahead of its event.
  void fold_next() { fold(applied_index_ + 1); }

  // These concern only the latest event.
  const std::vector<Folded>& folded() const { return folded_; }
  const std::vector<Breach>& breaches() const { return breaches_; }
  bool rewound() const { return rewound_; }  // the books went back, and so did the fold

  // The Hold at the place in the log that this purchase id names, whether the rules accept it or
  // not. Null when there is none.
  const lottery::Hold* hold_of(std::string_view purchase) const;
  // The Withdraw that this payout id names. Null when there is none.
  const lottery::Withdraw* withdrawal_of(std::string_view payout) const;
  // What the user said that he wants under this key; what the log says when he announced nothing.
  std::int64_t amount_asked(const lottery::Withdraw& withdrawal) const;
  // A command of (user, key) is in the committed log.
  bool in_log(const UserKey& key) const { return commands_.contains(key); }

  const std::map<std::string, BankTotal, std::less<>>& bank() const { return bank_; }
  BankTotal bank_of(std::string_view purchase) const;
  // What the bank took again under a key that it had promised to keep, by the row of its journal.
  // bank() does not count it.
  const std::map<std::int64_t, std::int64_t>& taken_again() const { return taken_again_; }
  // What the bank paid out, by payout.
  const std::map<std::string, std::int64_t, std::less<>>& paid_out() const { return paid_out_; }
  std::int64_t rows_of_the_bank() const { return static_cast<std::int64_t>(moved_.size()); }
  // What a payment provider has moved, by the id of the movement.
  const std::map<std::string, lottery::BankMoved>& provider_rows() const { return provider_rows_; }
  // The ids of those that the ledger has not read yet.
  const std::set<std::string>& unread_rows() const { return unread_rows_; }
  // What the provider has moved for purchases and payouts that a restore has lost or that are
  // another lottery's, by their ids. bank() and paid_out() do not count it.
  const std::map<std::string, BankTotal, std::less<>>& lost() const { return lost_; }
  bool is_neighbours(const std::string& reference) const { return neighbours_.contains(reference); }
  // An audit may lack the provider's own books. Then nothing says what it has charged.
  void miss_provider() { sees_provider_ = false; }
  bool sees_provider() const { return sees_provider_; }

  // The intent that uses `key` for its Hold. When no client announced the key, it counts as an
  // intent of its own.
  IntentId intent_of(const UserKey& key) const;
  const Intent* intent(const IntentId& id) const;

  Tally tally() const;

 private:
  void on_committed(const lottery::EntryCommitted& event);
  void on_applied(const lottery::EntryApplied& event);
  void on_recovered(const lottery::LedgerRecovered& event);
  void on_restored(const lottery::LedgerRestored& event);
  void on_moved(const lottery::BankMoved& event);
  void on_intent(const lottery::UserIntent& event);
  void index_commands(std::int64_t index);
  std::int64_t furthest() const;
  void fold_to(std::int64_t index);
  void fold(std::int64_t index);
  void rewind(std::int64_t index);
  void breach(std::string_view property, Sentence what);

  std::map<std::int64_t, std::string> log_;
  std::map<std::int64_t, lottery::Entry> pending_;  // decoded, not folded yet
  std::int64_t committed_index_ = 0;
  std::int64_t applied_index_ = 0;
  std::int64_t folded_commands_ = 0;
  std::map<std::int64_t, std::int64_t> replicas_;  // node -> applied index
  std::map<std::int64_t, std::int64_t> most_applied_;
  std::set<std::int64_t> lost_learners_;
  ReferenceLedger state_;
  std::map<PurchaseId, lottery::Hold> holds_;
  std::map<PurchaseId, lottery::Withdraw> withdrawals_;
  env::Lookup<UserKey, bool> commands_;  // true

  std::map<std::string, BankTotal, std::less<>> bank_;
  std::map<std::int64_t, std::int64_t> taken_again_;  // sequence -> amount
  std::map<std::string, std::int64_t, std::less<>> paid_out_;
  env::Lookup<UserKey, std::int64_t> asked_;   // amounts of withdrawals
  std::map<std::int64_t, std::string> moved_;  // sequence -> encoded row
  std::map<std::string, lottery::BankMoved> provider_rows_;
  std::set<std::string> unread_rows_;
  std::set<std::string> read_rows_;
  std::map<std::string, BankTotal, std::less<>> lost_;
  std::set<std::string> neighbours_;
  bool sees_provider_ = true;
  std::set<std::string> declined_;
  std::map<IntentId, Intent> intents_;
  env::Lookup<UserKey, std::string> intent_by_key_;

  std::vector<Folded> folded_;
  std::vector<Breach> breaches_;
  bool rewound_ = false;
};

}  // namespace properties
