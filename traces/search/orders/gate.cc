#include "traces/search/orders/gate.h"

#include <algorithm>

#include "traces/search/aimed/actions.h"
#include "traces/search/orders/times.h"
#include "traces/trace.h"

namespace orders {
namespace {

std::set<simnet::HostId> ids_of(const std::vector<std::string>& machines, simnet::World& world) {
  std::set<simnet::HostId> ids;
  for (const std::string& machine : machines) {
    ids.insert(world.find(machine)->id());
  }
  return ids;
}

}  // namespace

Gate::Gate(simnet::World& world, aim::Watch& watch, const traces::Redactor& redactor, Order order,
           const Steering& steering)
    : world_(world),
      watch_(watch),
      redactor_(redactor),
      calls_(watch.live().calls()),
      order_(std::move(order)),
      steering_(steering),
      clients_(ids_of(order_.clients, world)),
      providers_(ids_of(order_.providers, world)),
      footprints_(calls_, providers_),
      turns_(order_.turns, steering),
      members_(order_.members.size()) {}

bool Gate::is_arrival(const Request& request, std::size_t call) const {
  return call == request.first_call && !request.is_session &&
         !providers_.contains(calls_[call].callee);
}

std::int64_t Gate::now_us() const { return traces::microseconds(world_.now()); }

std::vector<Request*> Gate::present_members() const {
  std::vector<Request*> present = members_;
  std::erase(present, nullptr);
  return present;
}

void Gate::on_call(const calls::Live::Passing& passing) {
  const calls::Call& call = calls_[passing.index];
  if (passing.is_answer) {
    on_answer(passing);
  } else if (Request* const served = request_served_by(call)) {
    add_call(*served, passing);
  } else if (clients_.contains(call.caller) || providers_.contains(call.caller)) {
    if (!passing.lock && !footprints_.of(passing.index).empty()) {
      add_request(passing);
    }
  } else if (phase_ == Phase::taking_turns && !footprints_.of(passing.index).empty()) {
    ++record_.background_calls;
  }
}

void Gate::add_request(const calls::Live::Passing& passing) {
  const calls::Call& call = calls_[passing.index];
  Request& request = requests_.emplace_back(Request{
      .first_call = passing.index, .is_session = call.is_to_database(), .active_us = now_us()});
  request.name = repeats_a_member(request) ? std::nullopt : name_for(call, passing.index);
  const auto named = std::find(order_.members.begin(), order_.members.end(), request.name);
  const auto is_under_way = [](const Request* it) {
    return it->state == Request::State::queued || it->open.contains(it->first_call) ||
           (it->is_session && it->state == Request::State::running);
  };
  const bool is_in_time =
      phase_ == Phase::gathering ||
      (phase_ == Phase::taking_turns && std::ranges::any_of(present_members(), is_under_way));
  if (named != order_.members.end() && is_in_time) {
    request.member = static_cast<std::size_t>(named - order_.members.begin());
    members_[*request.member] = &request;
  }
  unfinished_.push_back(&request);
  add_call(request, passing);
  tick_soon();
}

std::optional<Member> Gate::name_for(const calls::Call& call, std::size_t index) {
  const std::string operation = watch_.operation_of(index);
  const auto is_chosen = [this](const std::string& it) { return aim::matches(order_.only, it); };
  if (order_.only.empty() || is_chosen(operation) || is_chosen(call.request.text) ||
      is_chosen(world_.host(call.caller).name())) {
    return Member{operation, ++counted_[operation]};
  }
  return std::nullopt;
}

// A member may wait for longer than its client does. The retry would do the member's work.
bool Gate::repeats_a_member(const Request& request) const {
  const calls::Call& call = calls_[request.first_call];
  return phase_ != Phase::done && std::ranges::any_of(present_members(), [&](const Request* it) {
           const calls::Call& original = calls_[it->first_call];
           const std::int64_t left_us = watch_.live().closed_us(it->first_call);
           return left_us != calls::kNever && left_us <= call.request_transfer.sent_us &&
                  original.caller == call.caller && original.request == call.request;
         });
}

Request* Gate::request_served_by(const calls::Call& call) {
  const auto used = by_connection_.find(call.connection);
  Request* const last_user = used == by_connection_.end() ? nullptr : used->second;
  if (clients_.contains(call.caller) || providers_.contains(call.caller)) {
    const bool goes_on =
        last_user != nullptr && last_user->is_session && last_user->state != Request::State::ended;
    return goes_on ? last_user : nullptr;
  }
  const auto is_idle = [&](const Request* it) {
    return it != nullptr && it->is_idle_on(call.caller, calls_);
  };
  const bool has_just_moved = moving_ != nullptr && moving_->state == Request::State::running &&
                              moving_->hosts.contains(call.caller) &&
                              now_us() - moving_->active_us <= kTogether_us;
  if (has_just_moved && is_idle(moving_)) {
    // With its answer it may have freed a mutex that another one has waited for.
    const auto freed = std::ranges::find_if(
        unfinished_, [&](const Request* it) { return it != moving_ && is_idle(it); });
    const bool has_answered = !moving_->is_session && !moving_->open.contains(moving_->first_call);
    return has_answered && freed != unfinished_.end() && last_user != moving_ ? *freed : moving_;
  }
  // One that has slept, or has waited for a mutex.
  for (Request* const candidate : {last_user, moving_}) {
    if (is_idle(candidate)) {
      return candidate;
    }
  }
  if (has_just_moved && last_user == moving_) {
    return moving_;
  }
  const auto idle = std::ranges::find_if(unfinished_, is_idle);
  return idle != unfinished_.end() ? *idle : has_just_moved ? moving_ : nullptr;
}

void Gate::add_call(Request& request, const calls::Live::Passing& passing) {
  const calls::Call& call = calls_[passing.index];
  Request*& last_user = by_connection_[call.connection];
  const auto is_on_it = [&](std::size_t it) { return calls_[it].connection == call.connection; };
  if (request.member && last_user != nullptr && last_user != &request && last_user->member &&
      last_user->state == Request::State::running &&
      (passing.lock || std::ranges::any_of(last_user->open, is_on_it) ||
       last_user->held_at(passing) != nullptr)) {
    record_.gaps.insert(
        passing.lock
            ? "threads of one process of " + world_.host(call.caller).name() + " use SQLite"
            : "the requests share a connection from " + world_.host(call.caller).name() + " to " +
                  world_.host(call.callee).name());
  }
  last_user = &request;
  request.calls.push_back(passing.index);
  if (call.request.awaits_answer) {
    by_call_[passing.index] = &request;
  }
  const bool is_step =
      request.member && phase_ == Phase::taking_turns && !footprints_.of(passing.index).empty();
  if (HeldCalls* const earlier = request.held_at(passing)) {
    earlier->calls.push_back(passing.index);
  } else if (is_step || request.state == Request::State::queued) {
    hold(request, passing);
  } else {
    request.note_sent(passing.index, call);
  }
  request.active_us = now_us();
}

void Gate::hold(Request& request, const calls::Live::Passing& passing) {
  HeldCalls& held = request.held.emplace_back(
      HeldCalls{.calls = {passing.index},
                .callee_end = passing.callee_end,
                .lock = passing.lock,
                .follows_pause = now_us() - request.active_us >= kTick_us});
  if (turns_.size() > 0 && turns_.latest_member() != request.member) {
    held.enabled_by = turns_.size() - 1;
  }
  if (passing.lock) {
    passing.lock->waits = true;
  } else {
    hold_back(world_, passing.callee_end);
  }
}

// The answer to a call that was blocked waits until the step that has freed it has settled.
// Otherwise two requests would move at once.
void Gate::on_answer(const calls::Live::Passing& passing) {
  const auto owner = by_call_.extract(passing.index);
  if (owner.empty()) {
    return;
  }
  Request& request = *owner.mapped();
  request.open.erase(passing.index);
  request.active_us = now_us();
  if (!request.member || phase_ != Phase::taking_turns || !calls_[passing.index].is_to_database()) {
    return;
  }
  answered_.push_back(passing.index);
  if (&request != moving_ && record_.gaps.empty()) {
    hold_back(world_, passing.caller_end);
    request.held_answers.push_back(passing.caller_end);
  }
}

void Gate::release_first(Request& request) {
  const HeldCalls held = std::move(request.held.front());
  request.held.pop_front();
  if (request.state == Request::State::queued) {
    request.state = Request::State::running;
    request.began_us = now_us();
    record_.has_held_too_long |= is_overdue(request);
  }
  request.active_us = now_us();
  for (const std::size_t index : held.calls) {
    request.note_sent(index, calls_[index]);
    if (request.member && !footprints_.of(index).empty()) {
      racing_.push_back({.call = index,
                         .column = *request.member,
                         .at_us = now_us(),
                         .is_request = is_arrival(request, index)});
    }
  }
  moving_ = &request;
  if (held.lock) {
    held.lock->waits = false;
  } else {
    let_through(world_, held.callee_end);
  }
}

bool Gate::has_caller_left(const Request& request) const {
  const std::size_t last = request.is_session ? request.calls.back() : request.first_call;
  return watch_.live().closed_us(last) != calls::kNever;
}

// A server may still commit just after it has answered.
bool Gate::has_ended(const Request& request) const {
  const std::int64_t quiet_us = now_us() - request.active_us;
  if (request.state != Request::State::running || !request.held.empty() ||
      !request.held_answers.empty() || quiet_us < kTogether_us) {
    return false;
  }
  if (request.open.empty()) {
    return !request.is_session || has_caller_left(request) || quiet_us >= kBlockedInProcess_us;
  }
  if (request.member && phase_ == Phase::taking_turns) {
    return false;
  }
  return quiet_us >= (has_caller_left(request) ? kBlockedInDatabase_us : kBlockedInProcess_us) ||
         now_us() - request.began_us >= kLongestRequest_us;
}

// The members begin when the requests that came before the last of them have ended.
void Gate::admit() {
  if (std::ranges::count(unfinished_, Request::State::running, &Request::state) > 0) {
    return;
  }
  const std::vector<Request*> present = present_members();
  const auto next = std::ranges::find_if(unfinished_, [this](const Request* it) {
    return phase_ == Phase::done || (!it->member && !repeats_a_member(*it));
  });
  if (phase_ == Phase::gathering && !present.empty()) {
    const auto [first, last] = std::ranges::minmax(present, {}, &Request::first_call);
    const std::int64_t waited_us = now_us() - calls_[first->first_call].request_transfer.sent_us;
    const bool is_complete = present.size() == members_.size();
    if (is_complete ? next == unfinished_.end() || (*next)->first_call > last->first_call
                    : waited_us >= order_.wait_ms * 1000) {
      phase_ = Phase::taking_turns;
      record_.from_ms = now_us() / 1000;
      return;
    }
  }
  if (next != unfinished_.end()) {
    release_first(**next);
  }
}

void Gate::tick_soon() {
  if (!std::exchange(is_ticking_, true)) {
    world_.at(world_.now() + std::chrono::microseconds(kTick_us), [this] { tick(); });
  }
}

void Gate::tick() {
  is_ticking_ = false;
  for (Request* const request : unfinished_) {
    if (has_ended(*request)) {
      request->state = Request::State::ended;
    }
  }
  std::erase_if(unfinished_, [](const Request* it) { return it->state == Request::State::ended; });
  if (phase_ != Phase::taking_turns) {
    admit();
  } else if (!record_.is_redundant && has_settled()) {
    take_turn();
  }
  if ((!unfinished_.empty() || phase_ == Phase::taking_turns) && !record_.is_redundant) {
    tick_soon();
  }
}

}  // namespace orders
