// The part of a state that belongs to one buyer, and the events that change it.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <unordered_map>
#include <vector>

#include "properties/lottery/purchases/ledger.h"
#include "properties/lottery/purchases/payer.h"

namespace purchases {

using Sent = std::vector<const Known<Message>*>;

struct Situation {
  const Rows* rows = nullptr;
  const Known<Outside>* outside = nullptr;
  Sent messages;  // under way, by id
};

struct Buyer;

// What is left of an Offer when its values are stored.
struct Offered {
  decltype(Offer::keeps) keeps;
  bool is_repeat = false;
  bool is_for_all = false;
  bool is_after_closing = false;
};

// An event that can happen in a Situation.
struct Move {
  const Known<Message>* message = nullptr;  // that arrives, or that of the offer
  const Offered* offer = nullptr;
  const std::string* words = nullptr;   // of the answer; may be null
  const Known<Entry>* entry = nullptr;  // null: the ledger has no part in it
  std::size_t number = 0;               // Ledger::number_of()
  const Known<Outside>* outside = nullptr;
  const Sent* sent = nullptr;
  bool is_dependable = false;
  // For each result of the entry that was met.
  mutable std::vector<std::pair<const Applied*, const Buyer*>> next = {};

  std::string name() const;
  // Null: it has no entry.
  const Applied* apply(Ledger& ledger, Ledger::State& state, std::size_t buyer) const {
    return entry == nullptr ? nullptr : &ledger.apply(state, buyer, entry, number);
  }
};

struct Buyer {
  Id id = 0;
  Situation situation;
  const Books* books = nullptr;
  std::optional<exhaustive::Failure> failure;
  std::optional<exhaustive::Failure> unfinished;
  mutable std::optional<std::vector<Move>> moves = {};
};

// How a message came to be sent by an event that was taken along with another one.
struct Origin {
  const Known<Message>* sent = nullptr;
  const Known<Message>* cause = nullptr;  // null: an offer
  std::string words;
};

class Buyers {
 public:
  // Ownership: all arguments outlive this.
  Buyers(exhaustive::Model& model, const Bounds& bounds, const Reductions& reductions);

  Ledger& ledger() { return ledger_; }
  const Buyer& first();
  const Buyer& at(Id id);
  // Without those that are known to change nothing.
  const std::vector<Move>& moves_of(const Buyer& buyer);
  std::vector<Move> all_moves(const Situation& situation);
  // `applied`: the result of the move's entry, if it has one. `rows`: the buyer's, afterwards.
  // `origins`, if given, gets those of all further messages.
  const Buyer& after(const Buyer& buyer, const Move& move, const Applied* applied, const Rows* rows,
                     std::vector<Origin>* origins = nullptr);
  // Somebody else's entry has changed the rows.
  const Buyer& with_rows(const Buyer& buyer, const Rows* rows,
                         std::vector<Origin>* origins = nullptr);

  // How many states a buyer has at least without a ticket while the draw is open, and how many
  // different rows these have. 0: not known.
  struct Size {
    std::uint64_t states = 0;
    std::uint64_t rows = 0;
  };
  // Finds the messages for Reductions::merged, by taking one buyer through all their states. If
  // that meets a failure, or `go_on` says no, nothing is merged. Call it before all other
  // functions.
  Size merge(const std::function<bool()>& go_on);

 private:
  class Merging;
  struct Offers {
    std::vector<Offered> all;
    std::vector<Move> moves;
  };
  struct Answered {
    std::string words;
    const Known<Answer>* answer = nullptr;
    const Known<Outside>* outside = nullptr;
  };
  using Place = std::pair<const Rows*, const Known<Outside>*>;

  const Books& books_of(const Rows* rows);
  const std::vector<Move>& offered(const Situation& situation);
  void add_moves(const Situation& situation, const Known<Message>* message,
                 std::vector<Move>& moves);
  void add_entry_moves(const Situation& situation, const Known<Message>* message,
                       std::vector<Move>& moves);
  const Sent& kept(const std::vector<Message>& messages);
  const Sent& resumed(const Known<Message>* message, const Known<Answer>* answer);
  Situation moved(Situation situation, const Move& move, const Applied* applied, const Rows* rows);
  // What the move sends if it changes nothing else; else null.
  const Sent* sent_quietly(const Situation& situation, const Move& move);
  // Takes all events that only send messages.
  void saturate(Situation& situation, bool only_dependable, std::vector<Origin>* origins = nullptr);
  const Buyer& settled(Situation situation, std::vector<Origin>* origins);

  exhaustive::Model& model_;
  const Bounds& bounds_;
  const Reductions& reductions_;
  Catalogue<Answer> answers_;
  Catalogue<Entry> entries_;
  Catalogue<Message> messages_;
  Catalogue<Outside> outsides_;
  Ledger ledger_;
  std::unique_ptr<Payer> payer_;
  std::map<const Rows*, Books> books_;
  Memo<Offers> offers_;
  Memo<std::vector<Answered>> effects_;
  Memo<const Sent*> resumed_;
  Memo<Id> requests_;
  Memo<const Known<Entry>*> entries_of_;
  std::set<Sent> sent_;
  std::map<Place, Sent> merged_;
  std::unordered_map<Id, Buyer> buyers_;
};

// Adds what it lacks. Returns whether there was any.
bool add_to(Sent& sorted, const Sent& more);

}  // namespace purchases
