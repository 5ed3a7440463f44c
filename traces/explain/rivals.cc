#include "traces/explain/rivals.h"

#include <algorithm>

#include "properties/engine/search/aimed/flows.h"

namespace aim {
namespace {

enum class Closeness : std::uint8_t { none, conflict, read_alike };

Closeness closeness_of(std::size_t other, const std::vector<std::size_t>& own_calls,
                       const std::vector<calls::Call>& calls, calls::Footprints& footprints) {
  const calls::Footprint& theirs = footprints.of(other);
  const auto is_equal = [&](std::size_t own) { return calls[own].request == calls[other].request; };
  const auto changes_it = [&](std::size_t own) {
    return looks_at_changes(theirs, footprints.of(own));
  };
  const auto conflicts = [&](std::size_t own) {
    return (names_data(footprints.of(own)) || names_data(theirs)) &&
           conflict(footprints.of(own), theirs, calls::Grain::rows);
  };
  if (!calls[other].is_at_store()) {
    return Closeness::none;
  }
  if (is_plain_read(theirs) && std::ranges::any_of(own_calls, is_equal) &&
      std::ranges::any_of(own_calls, changes_it)) {
    return Closeness::read_alike;
  }
  return std::ranges::any_of(own_calls, conflicts) ? Closeness::conflict : Closeness::none;
}

}  // namespace

Rivals rivals_of(std::size_t delayed, std::int64_t until_us, const std::vector<calls::Call>& calls,
                 calls::Footprints& footprints) {
  const Flows flows(calls);
  Rivals rivals;
  std::map<Flows::Id, std::vector<std::size_t>> others;
  for (std::size_t i = 0; i < calls.size(); ++i) {
    const bool is_meanwhile = i > delayed && calls[i].request_transfer.sent_us < until_us;
    if (footprints.of(i).empty() || (calls[i].parent == calls::kNone && !calls[i].is_at_store())) {
      continue;
    }
    if (flows.of(i) == flows.of(delayed)) {
      // The request waits, so this is a job of the same machine whose parent was guessed wrongly.
      (is_meanwhile ? others[{calls::kNone, calls[i].connection}] : rivals.own).push_back(i);
    } else if (is_meanwhile || others.contains(flows.of(i))) {
      others[flows.of(i)].push_back(i);
    }
  }
  Closeness closest = Closeness::conflict;
  for (const auto& [flow, made] : others) {
    Closeness best = Closeness::none;
    for (const std::size_t other : made) {
      best = std::max(best, closeness_of(other, rivals.own, calls, footprints));
    }
    if (best > closest) {
      rivals.others.clear();
    }
    if (best >= closest) {
      closest = best;
      rivals.others.insert(rivals.others.end(), made.begin(), made.end());
    }
  }
  rivals.have_read_alike = closest == Closeness::read_alike;
  return rivals;
}

}  // namespace aim
