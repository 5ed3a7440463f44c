#include "properties/engine/search/orders/gate.h"

#include <algorithm>

#include "properties/engine/search/orders/final_states.h"
#include "properties/engine/search/orders/survey.h"
#include "properties/engine/search/orders/times.h"
#include "simnet/calls/changes.h"
#include "system/probe/invariant.h"
#include "system/text/text.h"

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
      steps_(requests_, calls_, informed_footprints_, watch, order_, steering_) {
  if (std::ranges::any_of(order_.members, &Member::is_duplicate)) {
    watch.also_tell_of_duplicates();
  }
  if (order_.splits) {
    footprints_.count_snapshots_of_prepares();
    informed_footprints_.count_snapshots_of_prepares();
  }
}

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
  Request* const owner = owner_of(passing);
  if (owner != nullptr) {
    add_call(*owner, passing);
  }
  if (footprints_.of(passing.index).empty() || requests_.sends_requests(call.caller)) {
    return;
  }
  if (owner == nullptr) {
    record_.background_calls += phase_ == Phase::taking_turns ? 1 : 0;
    const auto is_request = [](const Request& it) { return !it.is_job; };
    background_.add(passing.index, std::ranges::any_of(requests_.all(), is_request));
  }
  if (requests_.now_us() < pauses_until_us_ && (owner == nullptr || !owner->member)) {
    follow_rows();
    steps_.note_call_in_pause(passing.index);
  }
}

// The member that the content of the call points to, if that is not the one that time does. The
// orders of release b3eeac86 go by time alone.
Request* Gate::member_woken_by(const Request* served, std::size_t call) {
  if (!order_.splits || phase_ != Phase::taking_turns || served == nullptr || !served->member) {
    return nullptr;
  }
  Request* const owner = requests_.members()[ownership_.owner_of(call).value_or(*served->member)];
  return owner != served && owner->state == Request::State::running &&
                 owner->hosts.contains(calls_[call].caller)
             ? owner
             : nullptr;
}

// Null: the call is neither a new request or job, nor made for one. While requests take turns among
// themselves, jobs run when they come.
Request* Gate::owner_of(const calls::Live::Passing& passing) {
  const calls::Call& call = calls_[passing.index];
  Request* const served = requests_.served_by(call);
  if (Request* const woken = member_woken_by(served, passing.index)) {
    steps_.note_wake_up();
    return woken;
  }
  if (awaits_work(call) && !requests_.sends_requests(call.caller) &&
      (served == nullptr || served->is_job)) {
    return nullptr;
  }
  const bool is_job = requests_.begins_job(passing.index, served);
  if (served != nullptr && !is_job) {
    return served;
  }
  const bool are_jobs_held = !has_final_check_begun_ &&
                             (phase_ == Phase::gathering ||
                              (phase_ == Phase::taking_turns && requests_.has_job_among_members()));
  const bool is_new =
      is_job ? are_jobs_held : requests_.sends_requests(call.caller) && !passing.lock;
  if (!is_new || footprints_.of(passing.index).empty()) {
    return nullptr;
  }
  if (order_.members.empty() && order_.splits) {
    first_rows_.ask(passing.index, requests_.now_us());
  }
  tick_soon();
  return &requests_.add(passing, phase_);
}

void Gate::add_call(Request& request, const calls::Live::Passing& passing) {
  if (const std::optional<std::string> gap = requests_.add_call(request, passing)) {
    record_.gaps.insert(*gap);
  }
  if (request.member) {
    ownership_.add(passing.index, *request.member);
  }
  const bool touches_data = !footprints_.of(passing.index).empty();
  const bool is_step = request.member && phase_ == Phase::taking_turns && touches_data;
  request.has_slept =
      !touches_data && (request.has_slept || requests_.now_us() - request.active_us >= kTick_us);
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
  const std::vector<Request*>& unfinished = requests_.unfinished();
  const auto may_begin = [this](const Request* it) {
    return it->state == Request::State::queued &&
           (phase_ == Phase::done || (!it->member && !requests_.repeats_a_member(*it)));
  };
  const auto can_begin = [&](const Request* next) {
    return std::ranges::none_of(
        unfinished, [&](const Request* it) { return requests_.keeps_waiting(*it, next); });
  };
  const auto next = std::ranges::find_if(
      unfinished, [&](const Request* it) { return may_begin(it) && can_begin(it); });
  const std::vector<Request*> present = requests_.present_members();
  if (phase_ == Phase::gathering && !present.empty() && can_begin(nullptr)) {
    const auto [first, last] = std::ranges::minmax(present, {}, &Request::first_call);
    const std::int64_t waited_us =
        requests_.now_us() - calls_[first->first_call].request_transfer.sent_us;
    const bool is_complete = present.size() == requests_.members().size();
    const bool is_next_later =
        next == unfinished.end() || ((*next)->first_call > last->first_call &&
                                     (!(*next)->is_job || requests_.has_job_among_members()));
    if (is_complete ? is_next_later : waited_us >= order_.wait_ms * 1000) {
      begin_turns();
      return;
    }
  }
  if (next != unfinished.end()) {
    release_first(**next);
  }
}

void Gate::begin_turns() {
  enter(Phase::taking_turns);
  record_.from_ms = requests_.now_us() / 1000;
  steps_.begin();
  if (steering_.schema && !steering_.schema->tables.empty() &&
      steering_.grain == calls::Grain::rows) {
    first_rows_.ask(calls_.size(), requests_.now_us());
  }
}

// Call it before `informed_footprints_` are asked for a call.
void Gate::follow_rows() {
  if (!narrowing_) {
    narrowing_ = first_rows_.narrow(informed_footprints_, steering_.schema);
  }
  if (narrowing_) {
    narrowing_->update();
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
  requests_.note_logins();
  requests_.end_finished(phase_);
  for (const Request* const request : requests_.unfinished()) {
    invariant(implies(request->state == Request::State::queued, !request->held.empty()),
              "a request that has not begun is held");
  }
  if (phase_ != Phase::taking_turns) {
    admit();
  } else if (requests_.now_us() < pauses_until_us_) {
    for (Request* const member : requests_.present_members()) {
      member->active_us = requests_.now_us();
    }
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
  follow_rows();
  for (Request* const member : present) {
    if (!member->held.empty()) {
      steps_.delay_slow_call(*member);
      splits_.prepare(*member);
    }
  }
  std::vector<Offer> offers = steps_.offers();
  const auto is_over = [this](const Request* it) {
    return it->state == Request::State::ended ||
           requests_.now_us() - it->active_us >= kStandstill_us;
  };
  const bool have_ended = offers.empty() && std::ranges::all_of(present, is_over);
  if (offers.empty() && !have_ended) {
    return;
  }
  if (std::optional<Offer> clock = steps_.offer_of_clock()) {
    offers.push_back(std::move(*clock));
  }
  if (steps_.turns().size() == kMostTurns || offers.empty()) {
    finish_turns();
    return;
  }
  const std::optional<std::size_t> chosen = steps_.choose(std::move(offers));
  if (!chosen) {
    record_.is_redundant = true;
  } else if (chosen != order_.clock()) {
    release_chosen(*requests_.members()[*chosen]);
  } else if (!have_ended) {
    pause();
  }
}

void Gate::release_chosen(Request& chosen) {
  const HeldCalls& step = chosen.held.front();
  // A connection cannot deliver one without the other.
  for (Request* const other : requests_.present_members()) {
    if (other != &chosen && !step.lock && !other->held.empty() &&
        other->held.front().callee_end == step.callee_end) {
      release_first(*other);
    }
  }
  release_first(chosen);
}

void Gate::pause() {
  const Request* const latest = requests_.moving();
  pause_ = {.column = latest == nullptr ? 0 : latest->member.value_or(0),
            .at_us = requests_.now_us(),
            .lasts_ms = order_.pause_ms};
  pauses_until_us_ = requests_.now_us() + (order_.pause_ms * 1000);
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
  has_final_check_begun_ = true;
  record_.has_held_too_long |= std::ranges::any_of(requests_.unfinished(), [](const Request* it) {
    return !it->held.empty() && (!it->is_job || it->member);
  });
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
  const std::shared_ptr<const calls::Schema> schema =
      has_read_schema ? schema_in(databases_.schema_facts) : steering_.schema;
  calls::Footprints footprints(calls_, requests_.providers(), schema);
  if (order_.members.empty() && steering_.grain == calls::Grain::rows) {
    if (const auto narrowing = first_rows_.narrow(footprints, schema)) {
      narrowing->update();
    }
  }
  return footprints;
}

Record Gate::record() {
  Record record = record_;
  record.gaps.merge(gaps_in(requests_, world_, watch_.live()));
  calls::Footprints footprints = final_footprints();
  const std::vector<SeenRequest> seen = candidates_in(requests_, world_, watch_, footprints);
  record.schema_facts = databases_.schema_facts;
  const auto first = std::ranges::find(requests_.all(), false, &Request::is_job);
  record.first_operation =
      first == requests_.all().end() ? "" : watch_.operation_of(first->first_call);
  record.requests = std::ranges::count(seen, SeenRequest::Kind::request, &SeenRequest::kind);
  if (order_.members.empty()) {
    for (const std::size_t call : background_.contested_writes(seen, footprints)) {
      if (change_by(calls_[call], footprints.statements_of(call)) != calls::Change::none) {
        record.background_writes.insert(watch_.operation_of(call));
      }
      record.job_operations.insert(watch_.operation_of(background_.first_call_of_job(call)));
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
             : story::race_of(columns, steps_.released(), calls_, footprints, redactor_, pause_);
}

}  // namespace orders
