#include "traces/findings/neighbours.h"

#include <algorithm>

#include "properties/engine/observed/order.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/explain/call_sites.h"

namespace search {
namespace {

constexpr std::size_t kMostNeighbours = 32;  // without the seeds
constexpr std::uint64_t kOtherSeeds = 3;
constexpr std::size_t kOperations = 4;  // to which a fault moves, of each kind

// The neighbours are taken from all lists in turns, so that the limit cuts the farthest of each.
using NeighbourLists = std::vector<std::vector<Neighbour>>;

class FaultMoves {
 public:
  FaultMoves(const run_diff::Run& run, const traces::Trace& trace, std::size_t index)
      : run_(run), trace_(trace), index_(index), fault_(trace.plan.faults[index]) {
    fault_.until_call.reset();  // it would undo a longer delay
  }

  void add_to(NeighbourLists& lists) const {
    if (!fault_.at_call) {
      lists.push_back(other_times());
      return;
    }
    const faults::AtCall& site = *fault_.at_call;
    lists.push_back(other_numbers(fault_, site, ""));
    if (site.request != 0) {
      lists.push_back(other_requests(site));
    }
    if (fault_.effect == faults::CallEffect::hold || fault_.kind == faults::Kind::clog) {
      lists.push_back(other_lengths());
      faults::Fault longer = fault_;
      longer.for_ms = std::min(fault_.for_ms * 3 / 2, faults::kDay_ms);
      lists.push_back(other_numbers(longer, site, ", and longer"));
    }
    if (fault_.effect == faults::CallEffect::hold) {
      lists.push_back(on_whole_link(site));
      lists.push_back(inside_request());
    }
    lists.push_back(other_operations(site));
  }

 private:
  Neighbour with(const faults::Fault& fault, const std::string& change) const {
    Neighbour made{.recipe = trace_, .change = fmt::format("fault {} {}", index_ + 1, change)};
    std::vector<faults::Fault>& faults = made.recipe.plan.faults;
    if (fault.at_ms == fault_.at_ms) {
      faults[index_] = fault;
    } else {
      faults.erase(faults.begin() + static_cast<std::ptrdiff_t>(index_));
      faults::insert(made.recipe.plan, fault);
    }
    return made;
  }

  std::vector<Neighbour> other_times() const {
    const std::int64_t duration_ms = trace_.scenario.value("duration_s", std::int64_t{0}) * 1000;
    std::vector<Neighbour> found;
    for (const std::int64_t shift_ms : {5, -5, 50, -50, 300, -300}) {
      faults::Fault fault = fault_;
      fault.at_ms += shift_ms;
      if (fault.at_ms >= 0 && fault.at_ms <= duration_ms) {
        found.push_back(with(fault, fmt::format("moved by {} ms", shift_ms)));
      }
    }
    return found;
  }

  // A further query of the same kind doubles the number of a call.
  std::vector<Neighbour> other_numbers(faults::Fault fault, faults::AtCall site,
                                       const std::string& more) const {
    constexpr std::int64_t kFarthest = 8;
    const std::int64_t own = site.number;
    const auto known = static_cast<std::int64_t>(calls_at_site_of(run_, fault).size());
    // Neither the locks of SQLite are known, nor the calls for one request.
    const std::int64_t count = known == 0          ? own + 2
                               : site.request != 0 ? std::min(2 * own, known)
                                                   : known;
    std::vector<std::int64_t> numbers{own + 1, own - 1, 2 * own, (2 * own) - 1};
    for (std::int64_t distance = 2; distance <= kFarthest; ++distance) {
      numbers.insert(numbers.end(), {own + distance, own - distance});
    }
    std::vector<Neighbour> found;
    std::set<std::int64_t> seen{own};
    for (const std::int64_t number : numbers) {
      if (number >= 1 && number <= count && seen.insert(number).second) {
        site.number = number;
        fault.at_call = site;
        found.push_back(with(fault, fmt::format("at call {} of its site{}", number, more)));
      }
    }
    return found;
  }

  std::vector<Neighbour> other_requests(faults::AtCall site) const {
    const std::int64_t own = site.request;
    const auto known = static_cast<std::int64_t>(calls_at_site_of(run_, fault_).size());
    std::vector<Neighbour> found;
    for (const std::int64_t shift : {1, -1, 2, -2, 3, -3}) {
      site.request = own + shift;
      if (site.request >= 1 && site.request <= std::max(known, own + 1)) {
        faults::Fault fault = fault_;
        fault.at_call = site;
        found.push_back(with(fault, fmt::format("at request {}", site.request)));
      }
    }
    return found;
  }

  std::vector<Neighbour> other_lengths() const {
    std::vector<Neighbour> found;
    for (const std::int64_t percent : {120, 80, 150, 250}) {
      faults::Fault fault = fault_;
      fault.for_ms = std::clamp<std::int64_t>(fault.for_ms * percent / 100, 1, faults::kDay_ms);
      found.push_back(with(fault, fmt::format("for {} ms", fault.for_ms)));
    }
    return found;
  }

  // A retry overtakes a held call, so the caller's time limit bounds its delay. That may have been
  // just enough before the edit. On a clogged link the retries wait too.
  std::vector<Neighbour> on_whole_link(const faults::AtCall& site) const {
    if (site.callers == site.callees) {
      return {};
    }
    faults::Fault clog;
    clog.kind = faults::Kind::clog;
    clog.at_ms = fault_.at_ms;
    clog.for_ms = fault_.for_ms;
    clog.hosts = site.callers;
    clog.peers = site.callees;
    clog.at_call = site;
    return {with(clog, "for all calls of its link")};
  }

  // A periodic job may have run between two calls of the delayed request only by chance, so any
  // edit can hide the failure. Delaying the second call makes the job run between them again.
  std::vector<Neighbour> inside_request() const {
    const std::vector<std::size_t> requests = calls_at_site_of(run_, fault_);
    std::set<std::string> operations;
    std::vector<Neighbour> found;
    for (std::size_t call = 0; call < run_.calls.size() && found.size() < kOperations; ++call) {
      if (std::ranges::binary_search(requests, run_.calls[call].parent) &&
          operations.insert(run_.calls[call].operation).second) {
        faults::AtCall site = at_call_of(run_, call, fault_.at_ms);
        site.moment = faults::CallMoment::request;
        faults::Fault fault = fault_;
        fault.hosts = site.callers;
        fault.at_call = site;
        found.push_back(with(fault, "at " + site_words(site)));
      }
    }
    return found;
  }

  std::vector<Neighbour> other_operations(faults::AtCall site) const {
    site.writes.clear();
    const std::int64_t own = site.number;
    std::vector<Neighbour> found;
    for (const std::string& operation : operations_beside(run_, fault_)) {
      faults::Fault fault = fault_;
      site.operation = operation;
      fault.at_call = site;
      site.number = std::min(own, static_cast<std::int64_t>(calls_at_site_of(run_, fault).size()));
      fault.at_call = site;
      if (found.size() < kOperations) {
        found.push_back(with(fault, "at " + site_words(site)));
      }
    }
    return found;
  }

  const run_diff::Run& run_;
  const traces::Trace& trace_;
  const std::size_t index_;
  faults::Fault fault_;
};

// One request takes some turns, and then the other one goes on for as long as it can.
void add_other_orders(const traces::Trace& trace, orders::Order order, NeighbourLists& lists) {
  const std::vector<std::size_t> turns = order.turns;
  for (std::size_t first = 0; first < order.members.size(); ++first) {
    std::vector<Neighbour>& found = lists.emplace_back();
    const auto own = static_cast<std::size_t>(std::ranges::count(turns, first));
    const auto usual = static_cast<std::size_t>(
        std::ranges::find_if(turns, [&](std::size_t it) { return it != turns.front(); }) -
        turns.begin());
    std::set<std::pair<std::size_t, std::size_t>> nearest_first;
    for (std::size_t count = 1; count <= own; ++count) {
      nearest_first.emplace(std::max(count, usual) - std::min(count, usual), count);
    }
    for (const auto& [distance, count] : nearest_first) {
      order.turns.assign(count, first);
      order.turns.push_back((first + 1) % order.members.size());
      found.push_back(
          {.recipe = trace,
           .change = fmt::format("request {} interrupted after {} turns", first + 1, count)});
      found.back().recipe.scenario[orders::kOrderMember] = to_json(order);
    }
  }
}

}  // namespace

std::vector<Neighbour> neighbours_of(const commands::Rerun& run) {
  const traces::Trace& trace = run.trace;
  const run_diff::Run calls(run.story, *run.calls);
  NeighbourLists lists;
  for (std::size_t i = 0; i < trace.plan.faults.size(); ++i) {
    FaultMoves(calls, trace, i).add_to(lists);
  }
  if (std::optional<orders::Order> order = orders::order_in(trace.scenario)) {
    add_other_orders(trace, std::move(*order), lists);
  }
  std::vector<Neighbour> all;
  for (std::size_t turn = 0; turn < kMostNeighbours; ++turn) {
    for (std::vector<Neighbour>& list : lists) {
      if (turn < list.size() && all.size() < kMostNeighbours) {
        all.push_back(std::move(list[turn]));
      }
    }
  }
  for (std::uint64_t step = 1; step <= kOtherSeeds; ++step) {
    all.push_back({.recipe = trace, .change = fmt::format("seed {}", trace.seed + step)});
    all.back().recipe.seed += step;
  }
  return all;
}

}  // namespace search
