#include "properties/lottery/universe/abstract_states.h"

#include <algorithm>
#include <initializer_list>

#include "simnet/random.h"
#include "system/replica/events.h"

namespace properties {
namespace {

std::uint64_t state_hash(std::initializer_list<std::uint64_t> parts) {
  std::uint64_t hash = 0;
  for (const std::uint64_t part : parts) {
    hash = simnet::StreamKey(hash).at(part);
  }
  return hash;
}

// None, little or much.
std::uint64_t degree_of(std::uint64_t lag, std::uint64_t much) {
  return (lag > 0 ? 1U : 0U) + (lag >= much ? 1U : 0U);
}

}  // namespace

void AbstractStates::observe(const env::EventRef& event, const Reference& reference) {
  if (update(event)) {
    report_(of_replicas());
  }
  report_purchases(reference);
}

bool AbstractStates::update(const env::EventRef& event) {
  if (const auto* opened = event.as<replica::Opened>()) {
    replicas_[opened->node] = {opened->term, opened->last_index};
  } else if (const auto* saved = event.as<replica::HardStateSaved>()) {
    replicas_[saved->node].term = saved->term;
  } else if (const auto* elected = event.as<replica::Elected>()) {
    replicas_[elected->node].leads_term = elected->term;
  } else if (const auto* appended = event.as<replica::LogAppended>();
             appended != nullptr && !appended->terms.empty()) {
    replicas_[appended->node].last_index = appended->first_index + appended->terms.size() - 1;
    replicas_[appended->node].last_term = appended->terms.back();
  } else {
    return false;
  }
  return true;
}

// A sum, so that it does not matter which replica is which.
std::uint64_t AbstractStates::of_replicas() const {
  Replica most;
  for (const auto& [node, each] : replicas_) {
    most.term = std::max(most.term, each.term);
    most.last_index = std::max(most.last_index, each.last_index);
  }
  std::uint64_t sum = 0;
  for (const auto& [node, each] : replicas_) {
    sum += state_hash({each.leads_term == each.term ? 1U : 0U, degree_of(most.term - each.term, 2),
                       degree_of(most.last_index - each.last_index, 16),
                       each.last_term == 0 ? 3 : degree_of(each.term - each.last_term, 2)});
  }
  return sum;
}

void AbstractStates::report_purchases(const Reference& reference) const {
  for (const Folded& folded : reference.folded()) {
    if (folded.changes.empty()) {
      continue;
    }
    std::uint64_t open = 0;  // a bit for each state
    for (const PurchaseId& id : reference.state().open_purchases()) {
      open |= std::uint64_t{1} << static_cast<unsigned>(reference.state().purchases().at(id).state);
    }
    for (const Change& change : folded.changes) {
      report_(state_hash({change.from ? 1 + static_cast<std::uint64_t>(*change.from) : 0,
                          static_cast<std::uint64_t>(change.to), open}));
    }
  }
}

}  // namespace properties
