#include "traces/search/orders/gate.h"

#include <algorithm>

#include "system/probe/invariant.h"
#include "traces/search/orders/final_states.h"
#include "traces/search/orders/survey.h"
#include "traces/search/orders/times.h"
#include "traces/text.h"

namespace orders {

Gate::Gate(simnet::World& world, aim::Watch& watch, const traces::Redactor& redactor, Order order,
           Steering steering)
    : world_(world),
      watch_(watch),
      redactor_(redactor),
      calls_(watch.live().calls()),
      order_(std::move(order)),
      steering_(std::move(steering)),
      requests_(world, watch, redactor, order_),
      footprints_(calls_, requests_.providers()),
      informed_footprints_(calls_, requests_.providers(), steering_.schema),
      databases_{.wants_schema = !steering_.schema, .wants_rows = steering_.schema != nullptr},
      splits_(world, watch, footprints_, informed_footprints_, order_),
      steps_(requests_, calls_, informed_footprints_, watch, order_, steering_) {}

void Gate::enter(Phase next) {
  invariant(static_cast<int>(next) == static_cast<int>(phase_) + 1,
            "the phases keep their sequence");
  phase_ = next;
}

void Gate::on_call(const calls::Live::Passing& passing) {
  const calls::Call& call = calls_[passing.index];
  if (passing.is_answer) {
    on_answer(passing);
    return;
  }
  splits_.on_call(passing.index);
  if (Request* const served = requests_.served_by(call)) {
    add_call(*served, passing);
  } else if (requests_.sends_requests(call.caller)) {
    if (!passing.lock && !footprints_.of(passing.index).empty()) {
      add_call(requests_.add(passing.index, phase_), passing);
      tick_soon();
    }
  } else if (!footprints_.of(passing.index).empty()) {
    record_.background_calls += phase_ == Phase::taking_turns ? 1 : 0;
    background_.add(passing.index, !requests_.all().empty());
  }
}

void Gate::add_call(Request& request, const calls::Live::Passing& passing) {
  if (const std::optional<std::string> gap = requests_.add_call(request, passing)) {
    record_.gaps.insert(*gap);
  }
  const bool is_step =
      request.member && phase_ == Phase::taking_turns && !footprints_.of(passing.index).empty();
  if (HeldCalls* const earlier = request.held_at(passing)) {
    earlier->calls.push_back(passing.index);
  } else if (is_step || request.state == Request::State::queued) {
    hold(request, passing);
  } else {
    request.note_sent(passing.index, calls_[passing.index]);
  }
  request.active_us = requests_.now_us();
}

std::optional<std::size_t> Gate::enabling_turn_for(const Request& request) const {
  const Turns& turns = steps_.turns();
  return turns.size() > 0 && turns.latest_member() != request.member
             ? std::optional(turns.size() - 1)
             : std::nullopt;
}

void Gate::hold(Request& request, const calls::Live::Passing& passing) {
  request.held.push_back({.calls = {passing.index},
                          .callee_end = passing.callee_end,
                          .lock = passing.lock,
                          .follows_pause = requests_.now_us() - request.active_us >= kTick_us,
                          .enabled_by = enabling_turn_for(request)});
  if (passing.lock) {
    passing.lock->waits = true;
  } else {
    hold_back(world_, passing.callee_end);
  }
}

// The answer to a call that was blocked waits until the step that has freed it has settled.
// Otherwise two requests would move at once.
void Gate::on_answer(const calls::Live::Passing& passing) {
  Request* const request = requests_.take_answer(passing.index);
  if (request == nullptr || !request->member || phase_ != Phase::taking_turns ||
      !calls_[passing.index].is_to_database()) {
    return;
  }
  if (!splits_.is_split(passing.index)) {
    steps_.note_answer(passing.index);
  }
  if (request != requests_.moving() && record_.gaps.empty()) {
    hold_back(world_, passing.caller_end);
    request->held_answers.push_back(passing.caller_end);
  }
}

void Gate::release_first(Request& request) {
  invariant(!request.held.empty(), "what is let through has been held");
  invariant(implies(request.member.has_value(), phase_ != Phase::gathering),
            "no member begins before the turns do");
  const HeldCalls held = std::move(request.held.front());
  request.held.pop_front();
  if (request.state == Request::State::queued) {
    request.state = Request::State::running;
    request.began_us = requests_.now_us();
    record_.has_held_too_long |= is_overdue(request);
  }
  request.active_us = requests_.now_us();
  requests_.set_moving(request);
  if (held.split && held.split->has_begun()) {
    release_step(request, held);
    return;
  }
  const bool is_split = held.split && phase_ == Phase::taking_turns;
  for (const std::size_t index : held.calls) {
    request.note_sent(index, calls_[index]);
    if (request.member && !is_split && !footprints_.of(index).empty()) {
      steps_.note_release(request, index);
    }
  }
  if (is_split) {
    splits_.note_begin(held);
    release_step(request, held);
  }
  if (held.lock) {
    held.lock->waits = false;
  } else {
    let_through(world_, held.callee_end);
  }
}

// The next step is held only when this one is answered, so the member is blocked until then.
void Gate::release_step(Request& member, const HeldCalls& held) {
  steps_.note_release(member, *held.split->next());
  held.split->release(
      [this, &member, calls = held.calls, end = held.callee_end, weak = std::weak_ptr(held.split)](
          const calls::SplitStep& step, const calls::Answer& answer) {
        steps_.note_answer(step, answer);
        member.active_us = requests_.now_us();
        if (const std::shared_ptr<SplitCalls> split = weak.lock(); split->next() != nullptr) {
          member.held.push_front({.calls = calls,
                                  .callee_end = end,
                                  .enabled_by = enabling_turn_for(member),
                                  .split = split});
          if (phase_ != Phase::taking_turns) {
            release_first(member);
          }
        }
      });
}

// The members begin when the requests that came before the last of them have ended.
void Gate::admit() {
  if (std::ranges::count(requests_.unfinished(), Request::State::running, &Request::state) > 0) {
    return;
  }
  const std::vector<Request*> present = requests_.present_members();
  const auto next = std::ranges::find_if(requests_.unfinished(), [this](const Request* it) {
    return phase_ == Phase::done || (!it->member && !requests_.repeats_a_member(*it));
  });
  if (phase_ == Phase::gathering && !present.empty()) {
    const auto [first, last] = std::ranges::minmax(present, {}, &Request::first_call);
    const std::int64_t waited_us =
        requests_.now_us() - calls_[first->first_call].request_transfer.sent_us;
    const bool is_complete = present.size() == requests_.members().size();
    if (is_complete ? next == requests_.unfinished().end() || (*next)->first_call > last->first_call
                    : waited_us >= order_.wait_ms * 1000) {
      enter(Phase::taking_turns);
      record_.from_ms = requests_.now_us() / 1000;
      return;
    }
  }
  if (next != requests_.unfinished().end()) {
    release_first(**next);
  }
}

void Gate::tick_soon() {
  if (!std::exchange(is_ticking_, true)) {
    world_.at(world_.now() + std::chrono::microseconds(kTick_us), [this] { tick(); });
  }
}

void Gate::tick() {
  if (is_stopped_) {
    return;
  }
  is_ticking_ = false;
  requests_.end_finished(phase_);
  for (const Request* const request : requests_.unfinished()) {
    invariant(implies(request->state == Request::State::queued, !request->held.empty()),
              "a request that has not begun is held");
  }
  if (phase_ != Phase::taking_turns) {
    admit();
  } else if (!record_.is_redundant && steps_.has_settled()) {
    take_turn();
  }
  if ((!requests_.unfinished().empty() || phase_ == Phase::taking_turns) && !record_.is_redundant) {
    tick_soon();
  }
}

void Gate::take_turn() {
  const std::vector<Request*> present = requests_.present_members();
  for (Request* const member : present) {
    if (!member->held_answers.empty()) {
      requests_.set_moving(*member);
      member->active_us = requests_.now_us();
      for (const simnet::EndId end : std::exchange(member->held_answers, {})) {
        let_through(world_, end);
      }
      return;
    }
  }
  for (Request* const member : present) {
    if (!member->held.empty()) {
      splits_.prepare(*member);
    }
  }
  std::vector<Offer> offers = steps_.offers();
  const auto is_over = [this](const Request* it) {
    return it->state == Request::State::ended ||
           requests_.now_us() - it->active_us >= kStandstill_us;
  };
  if (steps_.turns().size() == kMostTurns ||
      (offers.empty() && std::ranges::all_of(present, is_over))) {
    finish_turns();
    return;
  }
  if (offers.empty()) {
    return;
  }
  Request* const chosen = steps_.choose(std::move(offers));
  if (chosen == nullptr) {
    record_.is_redundant = true;
    return;
  }
  const HeldCalls& step = chosen->held.front();
  for (Request* const other : present) {  // a connection cannot deliver one without the other
    if (other != chosen && !step.lock && !other->held.empty() &&
        other->held.front().callee_end == step.callee_end) {
      release_first(*other);
    }
  }
  release_first(*chosen);
}

void Gate::finish_turns() {
  enter(Phase::done);
  record_.until_ms = requests_.now_us() / 1000;
  for (Request* const member : requests_.present_members()) {
    invariant(member->held_answers.empty(), "no answer is held after the last turn");
    if (!member->held.empty()) {
      record_.gaps.insert(fmt::format("the requests take more than {} steps", kMostTurns));
    } else if (member->state != Request::State::ended &&
               (member->waits_for_database(calls_) || !requests_.has_caller_left(*member))) {
      record_.gaps.insert(fmt::format("{} has not ended, and has made no call for {} s",
                                      requests_.words_for(*member), kStandstill_us / 1'000'000));
    }
    while (!member->held.empty()) {
      release_first(*member);
    }
  }
}

// A member also waits for the others beyond their usual time, and then for its turn.
bool Gate::is_overdue(const Request& request) const {
  const std::int64_t held_us =
      requests_.now_us() - calls_[request.first_call].request_transfer.sent_us;
  return held_us > (steering_.longest_hold_ms * 1000) + kStandstill_us;
}

void Gate::on_final_check() {
  background_.end();
  record_.has_held_too_long |= std::ranges::any_of(
      requests_.unfinished(), [](const Request* it) { return !it->held.empty(); });
}

Order Gate::order() const {
  Order order = order_;
  order.turns.clear();
  for (const exhaustive::Turn& turn : steps_.turns().all()) {
    order.turns.push_back(turn.process);
  }
  return order;
}

calls::Footprints Gate::final_footprints() const {
  const bool has_read_schema = order_.splits && databases_.wants_schema;
  return calls::Footprints(calls_, requests_.providers(),
                           has_read_schema ? schema_in(databases_.schema_facts) : steering_.schema);
}

Record Gate::record() {
  Record record = record_;
  record.gaps.merge(gaps_in(requests_, world_, watch_.live()));
  calls::Footprints footprints = final_footprints();
  const std::vector<SeenRequest> seen = candidates_in(requests_, calls_, footprints);
  record.schema_facts = databases_.schema_facts;
  record.first_operation =
      requests_.all().empty() ? "" : watch_.operation_of(requests_.all().front().first_call);
  record.requests = seen.size();
  if (order_.members.empty()) {
    for (const std::size_t call : background_.contested_writes(seen, footprints)) {
      record.background_writes.insert(watch_.operation_of(call));
    }
  }
  record.groups = groups_of(seen, steering_);
  steps_.add_to(record);
  record.final_rows = databases_.rows;
  record.written_tables =
      written_among(rows::tables_from(databases_.rows), steps_.turns().all_touches());
  record.changed_operations = splits_.changed_operations();
  for (const Request* const member : requests_.members()) {
    record.names.push_back(member == nullptr ? "" : requests_.words_for(*member));
  }
  for (const Request* const request : requests_.unfinished()) {
    record.has_held_too_long |= !request->held.empty() && is_overdue(*request);
  }
  if (phase_ == Phase::taking_turns && !record.is_redundant) {
    record.gaps.insert("the run has ended before the requests have");
  }
  if (record.has_held_too_long) {
    record.gaps.insert("a request had to wait beyond `longest_hold`, or beyond the end of its run");
  }
  return record;
}

story::Race Gate::race() {
  std::vector<std::string> columns;
  columns.reserve(requests_.members().size());
  for (const Request* const member : requests_.members()) {
    columns.push_back(member == nullptr ? "(has not come)" : requests_.words_for(*member));
  }
  calls::Footprints footprints = final_footprints();
  return steps_.released().empty()
             ? story::Race()
             : story::race_of(columns, steps_.released(), calls_, footprints, redactor_);
}

}  // namespace orders
