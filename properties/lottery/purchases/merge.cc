// Reductions::merged. The state of a buyer depends on its history through the messages under way: a
// lease here, a webhook there. This finds, for the same rows and records, the messages of all
// histories. A state with more messages can do all that one with fewer can, so a search that adds
// them misses nothing. It might find what no one history allows; model.h says what happens then.
#include <set>

#include "properties/lottery/purchases/buyers.h"

namespace purchases {

class Buyers::Merging {
 public:
  explicit Merging(Buyers& buyers) : buyers_(buyers), ledger_(buyers.ledger_) {}

  // False: it has met a failure, or was ended.
  bool run(const std::function<bool()>& go_on) {
    reach(ledger_.first()[0], {ledger_.first()[1], buyers_.outsides_.of({}), {}});
    for (; !queue_.empty(); queue_.pop_front()) {
      queued_.erase(queue_.front());
      if (!go_on() || !expand(queue_.front())) {
        return false;
      }
    }
    return true;
  }

  Size size() const {
    Size size;
    std::set<const Rows*> rows;
    for (const auto& [place, shared] : shared_of_) {
      if (buyers_.books_of(place.first).claims() == 0) {
        ++size.states;
        rows.insert(place.first);
      }
    }
    size.rows = rows.size();
    return size;
  }

 private:
  void reach(const Rows* shared, const Situation& situation) {
    const Place place{situation.rows, situation.outside};
    std::vector<const Rows*>& known = shared_of_[place];
    const bool is_new = std::ranges::count(known, shared) == 0;
    if (is_new) {
      known.push_back(shared);
    }
    if ((add_to(buyers_.merged_[place], situation.messages) || is_new) &&
        queued_.insert(place).second) {
      queue_.push_back(place);
    }
  }

  bool expand(const Place& place) {
    if (check(buyers_.books_of(place.first), place.second->value)) {
      return false;
    }
    Situation now{place.first, place.second, buyers_.merged_[place]};
    buyers_.saturate(now, false);
    buyers_.merged_[place] = now.messages;
    const std::vector<Move> moves = buyers_.all_moves(now);
    for (const Rows* const shared : std::vector(shared_of_[place])) {
      Slots slots = ledger_.first();
      slots[0] = shared;
      slots[1] = now.rows;
      Ledger::State& state = ledger_.state_of(slots);
      for (const Move& move : moves) {
        const Applied* const applied = move.apply(ledger_, state, 1);
        const Rows* const own = rows_after(slots, applied, 1);
        if (own != now.rows && move.offer != nullptr && move.offer->is_repeat) {
          return false;
        }
        if (move.outside != now.outside ||
            (applied != nullptr &&
             (!applied->changed.empty() || applied->read > now.outside->value.read))) {
          reach(rows_after(slots, applied, 0), buyers_.moved(now, move, applied, own));
        }
      }
    }
    return true;
  }

  Buyers& buyers_;
  Ledger& ledger_;
  std::map<Place, std::vector<const Rows*>> shared_of_;  // with which each place occurs
  std::deque<Place> queue_;
  std::set<Place> queued_;
};

Buyers::Size Buyers::merge(const std::function<bool()>& go_on) {
  Merging merging(*this);
  if (!merging.run(go_on)) {
    merged_.clear();
    return {};
  }
  return merging.size();
}

}  // namespace purchases
