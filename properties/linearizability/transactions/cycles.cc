#include "properties/linearizability/transactions/cycles.h"

#include <algorithm>
#include <array>
#include <deque>
#include <numeric>

namespace linearizability {
namespace {

constexpr std::uint32_t kNowhere = UINT32_MAX;

// Automata that accept the forms, when a cycle is read from a suitable edge on.
enum Progress : std::uint8_t { kHalf, kWhole, kBegin, kStuck };
using Transitions = std::array<std::array<Progress, 3>, 3>;  // by Progress, then by ww, wr, rw
constexpr std::array<Transitions, 4> kForms{{
    {{{kStuck, kStuck, kStuck}, {kWhole, kStuck, kStuck}, {kWhole, kStuck, kStuck}}},
    {{{kStuck, kStuck, kStuck}, {kWhole, kWhole, kStuck}, {kStuck, kWhole, kStuck}}},
    {{{kWhole, kWhole, kStuck}, {kWhole, kWhole, kStuck}, {kStuck, kStuck, kHalf}}},
    {{{kStuck, kStuck, kWhole}, {kWhole, kWhole, kWhole}, {kStuck, kStuck, kHalf}}},
}};

// Cuts a closed walk at each transaction that it visits twice. If the walk has no two adjacent rw,
// neither has one of the two parts (Cerone and Gotsman, "Analysing Snapshot Isolation").
Cycle without_detours(Cycle walk) {
  std::map<TxnId, std::ptrdiff_t> places;
  for (std::ptrdiff_t i = 0; i < std::ssize(walk); ++i) {
    const auto [first, is_new] = places.try_emplace(walk[static_cast<std::size_t>(i)].from, i);
    if (is_new) {
      continue;
    }
    const std::ptrdiff_t begin = first->second;
    Cycle inner(walk.begin() + begin, walk.begin() + i);
    if (!has_adjacent_rw(inner)) {
      return inner;
    }
    std::ranges::for_each(inner, [&](const Dependency& edge) { places.erase(edge.from); });
    walk.erase(walk.begin() + begin, walk.begin() + i);
    i = begin - 1;
  }
  return walk;
}

}  // namespace

bool has_adjacent_rw(const Cycle& cycle) {
  for (std::size_t i = 0; i < cycle.size(); ++i) {
    if (cycle[i].why == Dependency::Why::missed &&
        cycle[(i + 1) % cycle.size()].why == Dependency::Why::missed) {
      return true;
    }
  }
  return false;
}

CycleFinder::CycleFinder(Dependencies&& found, bool real_time)
    : transactions_(static_cast<TxnId>(found.transactions.all().size())),
      nodes_(found.nodes),
      edges_(std::move(found.edges)) {
  if (real_time) {
    add_time(found.transactions);
  }
  std::ranges::stable_sort(edges_, {}, &Dependency::from);
  first_of_.resize(nodes_ + 1);
  for (const Dependency& edge : edges_) {
    ++first_of_[edge.from + 1];
  }
  std::partial_sum(first_of_.begin(), first_of_.end(), first_of_.begin());
}

// A helper for each return comes after all that had returned by then, and before all that began
// later.
void CycleFinder::add_time(const Transactions& transactions) {
  std::vector<std::pair<std::uint32_t, TxnId>> returns;
  for (TxnId id = 0; id < transactions_; ++id) {
    if (transactions.all()[id].is_known()) {
      returns.emplace_back(transactions.all()[id].returned, id);
    }
  }
  std::ranges::sort(returns);
  const TxnId first = std::exchange(nodes_, static_cast<TxnId>(nodes_ + returns.size()));
  const auto link = [this](TxnId from, TxnId to) {
    edges_.push_back({from, to, Dependency::Why::earlier, true});
  };
  for (TxnId i = 0; i < returns.size(); ++i) {
    link(returns[i].second, first + i);
    if (i > 0) {
      link(first + i - 1, first + i);
    }
  }
  for (TxnId id = 0; id < transactions_; ++id) {
    const auto later =
        std::ranges::lower_bound(returns, std::pair(transactions.all()[id].invoked, id));
    if (later != returns.begin()) {
      link(first + static_cast<TxnId>(later - returns.begin()) - 1, id);
    }
  }
}

// At a transaction, a path that has the whole form may begin it anew. Those moves come second.
std::uint32_t CycleFinder::moves_from(Place place) const {
  const TxnId node = place / 2;
  return (first_of_[node + 1] - first_of_[node]) *
         (node < transactions_ && place % 2 == kWhole ? 2 : 1);
}

bool CycleFinder::begins_form(Place from, std::uint32_t number) const {
  return number >= first_of_[from / 2 + 1] - first_of_[from / 2];
}

std::optional<CycleFinder::Move> CycleFinder::move(Place from, std::uint32_t number) const {
  const TxnId node = from / 2;
  const std::uint32_t index = first_of_[node] + number % (first_of_[node + 1] - first_of_[node]);
  const Dependency& edge = edges_[index];
  const Progress before = begins_form(from, number) ? kBegin : static_cast<Progress>(from % 2);
  const Progress after =
      node >= transactions_
          ? before
          : kForms[static_cast<std::size_t>(form_)][before][static_cast<std::size_t>(edge.why) % 3];
  return after == kStuck || (edge.needs_time && !with_time_)
             ? std::nullopt
             : std::optional(Move{2 * edge.to + after, index});
}

// The strongly connected components (Tarjan, "Depth-First Search and Linear Graph Algorithms",
// 1972), without recursion.
void CycleFinder::find_components() {
  const Place places = 2 * nodes_;
  std::vector<std::uint32_t> number(places);
  std::vector<std::uint32_t> low(places);
  std::vector<Place> open;
  std::vector<std::pair<Place, std::uint32_t>> path;  // with the number of its next move
  std::uint32_t count = 0;
  component_.assign(places, 0);
  for (Place root = kWhole; root < 2 * transactions_; root += 2) {
    if (number[root] == 0) {
      path.emplace_back(root, 0);
    }
    while (!path.empty()) {
      const auto [place, next] = path.back();
      if (next == 0) {
        number[place] = low[place] = ++count;
        open.push_back(place);
      }
      if (next < moves_from(place)) {
        const std::optional<Move> taken = move(place, path.back().second++);
        if (taken && number[taken->to] == 0) {
          path.emplace_back(taken->to, 0);
        } else if (taken && component_[taken->to] == 0) {
          low[place] = std::min(low[place], number[taken->to]);
        }
        continue;
      }
      path.pop_back();
      if (!path.empty()) {
        low[path.back().first] = std::min(low[path.back().first], low[place]);
      }
      for (; low[place] == number[place] && component_[place] == 0; open.pop_back()) {
        component_[open.back()] = number[place];
      }
    }
  }
}

// The transactions at which the form begins on some closed walk.
std::vector<CycleFinder::Place> CycleFinder::starts() const {
  std::vector<Place> found;
  for (Place place = kWhole; place < 2 * transactions_; place += 2) {
    for (std::uint32_t i = moves_from(place) / 2; i < moves_from(place); ++i) {
      if (const auto taken = move(place, i); taken && component_[taken->to] == component_[place]) {
        found.push_back(place);
        break;
      }
    }
  }
  return found;
}

Cycle CycleFinder::cycle_to(Place start, Place last, std::uint32_t edge) const {
  Cycle backwards;
  for (Move at{last, edge};; at = came_[at.to]) {
    const Dependency& taken = edges_[at.edge];
    if (taken.to < transactions_) {
      backwards.push_back(taken);
    }
    backwards.back().from = taken.from;
    if (at.to == start) {
      return {backwards.rbegin(), backwards.rend()};
    }
  }
}

// Breadth first; helpers add nothing to the length. `may_repeat`: the form, within the walk.
Cycle CycleFinder::shortest_from(Place start, std::size_t longest, bool may_repeat) {
  std::deque<std::pair<Place, std::size_t>> line{{start, 1}};
  std::vector<Place> reached;
  Cycle walk;
  while (walk.empty() && !line.empty()) {
    const auto [place, length] = line.front();
    line.pop_front();
    for (std::uint32_t i = 0; walk.empty() && i < moves_from(place); ++i, ++work_) {
      const std::optional<Move> taken = move(place, i);
      const bool fits =
          place == start ? begins_form(place, i) : may_repeat || !begins_form(place, i);
      if (!taken || !fits || component_[taken->to] != component_[start]) {
        continue;
      }
      const bool is_helper = taken->to / 2 >= transactions_;
      if (taken->to == start) {
        walk = cycle_to(start, place, taken->edge);
      } else if (came_[taken->to].to == kNowhere && (is_helper || length < longest)) {
        came_[taken->to] = {place, taken->edge};
        reached.push_back(taken->to);
        is_helper ? line.emplace_front(taken->to, length)
                  : line.emplace_back(taken->to, length + 1);
      }
    }
  }
  std::ranges::for_each(reached, [this](Place place) { came_[place].to = kNowhere; });
  return walk;
}

Cycle CycleFinder::find(CycleForm form, bool with_time) {
  form_ = form;
  with_time_ = with_time;
  find_components();
  const std::vector<Place> all = starts();
  if (all.empty()) {
    return {};
  }
  came_.assign(component_.size(), {kNowhere, 0});
  const std::size_t most_work = 10'000'000 + 20 * edges_.size();
  for (const bool may_repeat : {false, true}) {
    Cycle best;
    work_ = 0;
    for (std::size_t longest = 2; best.empty() && longest / 2 < transactions_; longest *= 2) {
      for (std::size_t i = 0; i < all.size() && work_ < most_work && best.size() != 2; ++i) {
        Cycle walk = shortest_from(all[i], best.empty() ? longest : best.size() - 1, may_repeat);
        if (!walk.empty() && without_detours(walk).size() == walk.size()) {
          best = std::move(walk);
        }
      }
    }
    if (!best.empty()) {
      return best;
    }
  }
  return without_detours(shortest_from(all.front(), SIZE_MAX, true));
}

}  // namespace linearizability
