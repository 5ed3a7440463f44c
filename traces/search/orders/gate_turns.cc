// How a Gate lets the members of its order take their steps.
#include <algorithm>
#include <ranges>

#include "traces/calls/words.h"
#include "traces/search/orders/gate.h"
#include "traces/search/orders/times.h"
#include "traces/text.h"

namespace orders {

bool Gate::has_settled() const {
  const std::vector<Request*> present = present_members();
  const bool is_anyone_blocked = std::ranges::any_of(present, [this](const Request* it) {
    return it != moving_ && it->state == Request::State::running && it->held.empty();
  });
  // A member may be the event that the latest step has caused at the provider.
  const bool expects_event = present.size() < members_.size() && !step_.calls.empty() &&
                             providers_.contains(calls_[step_.calls.front()].callee);
  return std::ranges::all_of(present, [&](const Request* it) {
    const std::int64_t quiet_us = now_us() - it->active_us;
    if (it->waits_for_database(calls_)) {
      return quiet_us >= kBlockedInDatabase_us;
    }
    const bool is_ready =
        it->state != Request::State::running || !it->held.empty() || !it->held_answers.empty();
    return quiet_us >= (!is_ready || expects_event ? kBlockedInProcess_us
                        : is_anyone_blocked        ? kUnblocking_us
                                                   : kTick_us);
  });
}

// A blocked call takes effect in the step that frees it. A failure, or a wait that no known
// conflict explains, shows that the footprint was too small.
void Gate::note_outcome_of_step() {
  for (const std::size_t call : std::exchange(answered_, {})) {
    turns_.widen_latest(footprints_.of(call));
    if (calls_[call].answer && calls_[call].answer->has_failed) {
      turns_.widen_latest({{calls_[call].protocol}});
    }
  }
  if (step_.lock && step_.lock->was_refused) {
    turns_.mark_latest_as_refused();
    racing_.back().was_refused = true;
  }
  const Request& member = *members_[turns_.latest_member().value()];
  const bool is_blocked = member.state == Request::State::running && member.held.empty();
  if (is_blocked && (!member.waits_for_database(calls_) || !turns_.has_latest_a_conflict())) {
    turns_.widen_latest({calls::Touch()});
  }
}

Offer Gate::offer_of(const Request& member) {
  const HeldCalls& held = member.held.front();
  Offer offer{.member = member.member.value(),
              .footprint = {},
              .follows_pause = held.follows_pause,
              .enabled_by = held.enabled_by};
  for (const std::size_t index : held.calls) {
    const calls::Call& call = calls_[index];
    // An arrival conflicts only with a step that may touch anything, such as one that meets a
    // mutex.
    add_touches(offer.footprint,
                is_arrival(member, index)
                    ? calls::Footprint{{calls::Protocol::http, "arrival", calls::Mode::read}}
                    : footprints_.of(index));
    offer.text += held.lock ? "" : request_words(call, {}) + call.request.body;
  }
  // With a write-ahead log, no lock marks the commit. It may follow any call of the transaction.
  for (const std::size_t index : member.calls | std::views::reverse) {
    if (calls_[index].protocol == calls::Protocol::sqlite && index < held.calls.front()) {
      if (!held.lock && calls_[index].request.operation.starts_with("write")) {
        add_touches(offer.footprint, footprints_.of(index));
      }
      break;
    }
  }
  return offer;
}

void Gate::take_turn() {
  const std::vector<Request*> present = present_members();
  for (Request* const member : present) {
    if (!member->held_answers.empty()) {
      moving_ = member;
      member->active_us = now_us();
      for (const simnet::EndId end : std::exchange(member->held_answers, {})) {
        let_through(world_, end);
      }
      return;
    }
  }
  if (turns_.size() > 0) {
    note_outcome_of_step();
  }
  std::vector<Offer> offers;
  for (const Request* const member : present) {
    if (!member->held.empty()) {
      offers.push_back(offer_of(*member));
    }
  }
  const auto is_over = [this](const Request* it) {
    return it->state == Request::State::ended || now_us() - it->active_us >= kStandstill_us;
  };
  if (turns_.size() == kMostTurns || (offers.empty() && std::ranges::all_of(present, is_over))) {
    finish_turns();
    return;
  }
  if (offers.empty()) {
    return;
  }
  const std::optional<std::size_t> chosen = turns_.take(std::move(offers));
  if (!chosen) {
    record_.is_redundant = true;
    return;
  }
  step_ = members_[*chosen]->held.front();
  for (Request* const other : present) {  // a connection cannot deliver one without the other
    if (other->member != chosen && !step_.lock && !other->held.empty() &&
        other->held.front().callee_end == step_.callee_end) {
      release_first(*other);
    }
  }
  release_first(*members_[*chosen]);
}

void Gate::finish_turns() {
  phase_ = Phase::done;
  record_.until_ms = now_us() / 1000;
  for (Request* const member : present_members()) {
    if (!member->held.empty()) {
      record_.gaps.insert(fmt::format("the requests take more than {} steps", kMostTurns));
    } else if (member->state != Request::State::ended &&
               (member->waits_for_database(calls_) || !has_caller_left(*member))) {
      record_.gaps.insert(fmt::format("{} has not ended, and has made no call for {} s",
                                      words_for(*member), kStandstill_us / 1'000'000));
    }
    while (!member->held.empty()) {
      release_first(*member);
    }
  }
}

}  // namespace orders
