#include "traces/search/orders/requests.h"

#include <algorithm>

#include "system/probe/invariant.h"
#include "traces/explain/race_rows.h"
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

Requests::Requests(simnet::World& world, aim::Watch& watch, const traces::Redactor& redactor,
                   const Order& order)
    : world_(world),
      watch_(watch),
      redactor_(redactor),
      calls_(watch.live().calls()),
      order_(order),
      clients_(ids_of(order.clients, world)),
      providers_(ids_of(order.providers, world)),
      members_(order.members.size()) {}

bool Requests::is_arrival(const Request& request, std::size_t call) const {
  return call == request.first_call && !request.is_session &&
         !providers_.contains(calls_[call].callee);
}

std::int64_t Requests::now_us() const { return traces::microseconds(world_.now()); }

std::vector<Request*> Requests::present_members() const {
  std::vector<Request*> present = members_;
  std::erase(present, nullptr);
  return present;
}

std::string Requests::words_for(const Request& request) const {
  const calls::Call& call = calls_[request.first_call];
  const std::string& caller = world_.host(call.caller).name();
  return request.is_session ? caller + " → " + world_.host(call.callee).name()
                            : caller + ": " + story::brief_request(call, redactor_);
}

Request& Requests::add(std::size_t first_call, Phase phase) {
  const calls::Call& call = calls_[first_call];
  Request& request = all_.emplace_back(Request{
      .first_call = first_call, .is_session = call.is_to_database(), .active_us = now_us()});
  const bool is_retry = phase != Phase::done && repeats_a_member(request);
  request.name = is_retry ? std::nullopt : name_for(call, first_call);
  const auto named = std::find(order_.members.begin(), order_.members.end(), request.name);
  const auto is_under_way = [](const Request* it) {
    return it->state == Request::State::queued || it->open.contains(it->first_call) ||
           (it->is_session && it->state == Request::State::running);
  };
  const bool is_in_time =
      phase == Phase::gathering ||
      (phase == Phase::taking_turns && std::ranges::any_of(present_members(), is_under_way));
  if (named != order_.members.end() && is_in_time) {
    request.member = static_cast<std::size_t>(named - order_.members.begin());
    invariant(members_[*request.member] == nullptr, "a place in the order has one request");
    members_[*request.member] = &request;
  }
  unfinished_.push_back(&request);
  return request;
}

std::optional<Member> Requests::name_for(const calls::Call& call, std::size_t index) {
  const std::string operation = watch_.operation_of(index);
  const auto is_chosen = [this](const std::string& it) { return aim::matches(order_.only, it); };
  if (order_.only.empty() || is_chosen(operation) || is_chosen(call.request.text) ||
      is_chosen(world_.host(call.caller).name())) {
    return Member{operation, ++counted_[operation]};
  }
  return std::nullopt;
}

// A member may wait for longer than its client does. The retry would do the member's work.
bool Requests::repeats_a_member(const Request& request) const {
  const calls::Call& call = calls_[request.first_call];
  return std::ranges::any_of(present_members(), [&](const Request* it) {
    const calls::Call& original = calls_[it->first_call];
    const std::int64_t left_us = watch_.live().closed_us(it->first_call);
    return left_us != calls::kNever && left_us <= call.request_transfer.sent_us &&
           original.caller == call.caller && original.request == call.request;
  });
}

Request* Requests::served_by(const calls::Call& call) {
  const auto used = by_connection_.find(call.connection);
  Request* const last_user = used == by_connection_.end() ? nullptr : used->second;
  if (sends_requests(call.caller)) {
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

std::optional<std::string> Requests::add_call(Request& request,
                                              const calls::Live::Passing& passing) {
  invariant(request.state != Request::State::ended, "a request that has ended makes no call");
  std::optional<std::string> gap;
  const calls::Call& call = calls_[passing.index];
  Request*& last_user = by_connection_[call.connection];
  const auto is_on_it = [&](std::size_t it) { return calls_[it].connection == call.connection; };
  if (request.member && last_user != nullptr && last_user != &request && last_user->member &&
      last_user->state == Request::State::running &&
      (passing.lock || std::ranges::any_of(last_user->open, is_on_it) ||
       last_user->held_at(passing) != nullptr)) {
    gap = passing.lock
              ? "threads of one process of " + world_.host(call.caller).name() + " use SQLite"
              : "the requests share a connection from " + world_.host(call.caller).name() + " to " +
                    world_.host(call.callee).name();
  }
  last_user = &request;
  request.calls.push_back(passing.index);
  if (call.request.awaits_answer) {
    by_call_[passing.index] = &request;
  }
  return gap;
}

Request* Requests::take_answer(std::size_t call) {
  const auto owner = by_call_.extract(call);
  if (owner.empty()) {
    return nullptr;
  }
  owner.mapped()->open.erase(call);
  owner.mapped()->active_us = now_us();
  return owner.mapped();
}

bool Requests::has_caller_left(const Request& request) const {
  const std::size_t last = request.is_session ? request.calls.back() : request.first_call;
  return watch_.live().closed_us(last) != calls::kNever;
}

// A server may still commit just after it has answered.
bool Requests::has_ended(const Request& request, Phase phase) const {
  const std::int64_t quiet_us = now_us() - request.active_us;
  if (request.state != Request::State::running || !request.held.empty() ||
      !request.held_answers.empty() || quiet_us < kTogether_us) {
    return false;
  }
  if (request.open.empty()) {
    return !request.is_session || has_caller_left(request) || quiet_us >= kBlockedInProcess_us;
  }
  if (request.member && phase == Phase::taking_turns) {
    return false;
  }
  return quiet_us >= (has_caller_left(request) ? kBlockedInDatabase_us : kBlockedInProcess_us) ||
         now_us() - request.began_us >= kLongestRequest_us;
}

void Requests::end_finished(Phase phase) {
  for (Request* const request : unfinished_) {
    if (has_ended(*request, phase)) {
      request->state = Request::State::ended;
    }
  }
  std::erase_if(unfinished_, [](const Request* it) { return it->state == Request::State::ended; });
}

}  // namespace orders
