// Reductions::merged. The state of a buyer depends on its history through the messages under way: a
// lease here, a webhook there. This finds, for the same rows and records, the messages of all
// histories. A state with more messages can do all that one with fewer can, so a search that adds
// them misses nothing. It might find what no one history allows; model.h says what happens then.
#include <set>

#include "traces/lottery/purchases/buyers.h"

namespace purchases {

Buyers::Size Buyers::merge(const std::function<bool()>& go_on) {
  std::map<Place, std::vector<const Rows*>> shared_of;  // with which each place occurs
  std::deque<Place> queue;
  std::set<Place> queued;
  const auto reach = [&](const Rows* shared, const Situation& situation) {
    const Place place{situation.rows, situation.outside};
    std::vector<const Rows*>& known = shared_of[place];
    const bool is_new = std::ranges::count(known, shared) == 0;
    if (is_new) {
      known.push_back(shared);
    }
    if ((add_to(merged_[place], situation.messages) || is_new) && queued.insert(place).second) {
      queue.push_back(place);
    }
  };
  // False: a failure.
  const auto expand = [&](const Place& place) {
    if (check(books_of(place.first), place.second->value)) {
      return false;
    }
    Situation now{place.first, place.second, merged_[place]};
    saturate(now, false);
    merged_[place] = now.messages;
    const std::vector<Move> moves = all_moves(now);
    for (const Rows* const shared : std::vector(shared_of[place])) {
      Slots slots = ledger_.first();
      slots[0] = shared;
      slots[1] = now.rows;
      Ledger::State& state = ledger_.state_of(slots);
      for (const Move& move : moves) {
        const Applied* const applied =
            move.entry == nullptr ? nullptr : &ledger_.apply(state, 1, move.entry, move.number);
        const auto after = [&](std::size_t slot) {
          const bool changes = applied != nullptr && !applied->changed.empty();
          return changes && applied->changed[slot] != nullptr ? applied->changed[slot]
                                                              : slots[slot];
        };
        if (after(1) != now.rows && move.offer != nullptr && move.offer->is_repeat) {
          return false;
        }
        if (after(0) != shared || after(1) != now.rows || move.outside != now.outside ||
            (applied != nullptr && applied->read > now.outside->value.read)) {
          reach(after(0), moved(now, move, applied, after(1)));
        }
      }
    }
    return true;
  };
  reach(ledger_.first()[0], {ledger_.first()[1], outsides_.of({}), {}});
  for (; !queue.empty(); queue.pop_front()) {
    queued.erase(queue.front());
    if (!go_on() || !expand(queue.front())) {
      merged_.clear();
      return {};
    }
  }
  Size size;
  std::set<const Rows*> rows;
  for (const auto& [place, shared] : shared_of) {
    if (books_of(place.first).claims() == 0) {
      ++size.states;
      rows.insert(place.first);
    }
  }
  size.rows = rows.size();
  return size;
}

}  // namespace purchases
