#include "properties/engine/search/orders/requests.h"

#include <algorithm>

#include "properties/engine/observed/race_rows.h"
#include "properties/engine/search/aimed/actions.h"
#include "properties/engine/search/orders/times.h"
#include "properties/engine/trace/trace.h"
#include "system/probe/invariant.h"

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
  return call == request.first_call && !request.is_session && !request.is_job &&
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
  if (request.is_session) {
    return caller + " → " + world_.host(call.callee).name();
  }
  const char* const kind = request.is_job                               ? "a job of "
                           : request.name && request.name->is_duplicate ? "a duplicate from "
                                                                        : "";
  return kind + caller + ": " + story::brief_request(call, redactor_);
}

Request& Requests::add(const calls::Live::Passing& first, Phase phase) {
  const calls::Call& call = calls_[first.index];
  const bool is_job = !sends_requests(call.caller);
  Request& request = all_.emplace_back(Request{.first_call = first.index,
                                               .is_session = call.is_to_database() && !is_job,
                                               .is_job = is_job,
                                               .active_us = now_us()});
  if (is_job) {
    request.hosts.insert(call.caller);
  }
  const bool is_retry = phase != Phase::done && repeats_a_member(request);
  request.name = is_retry ? std::nullopt : name_for(request, watch_.is_duplicate(first));
  const auto named = std::find(order_.members.begin(), order_.members.end(), request.name);
  const auto is_under_way = [](const Request* it) {
    return it->state == Request::State::queued || it->open.contains(it->first_call) ||
           ((it->is_session || it->is_job) && it->state == Request::State::running);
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

std::optional<Member> Requests::name_for(const Request& request, bool is_duplicate) {
  const calls::Call& call = calls_[request.first_call];
  const std::string operation = watch_.operation_of(request.first_call);
  if (is_duplicate) {
    const auto named = std::ranges::find_if(order_.members, &Member::is_duplicate);
    const bool is_awaited = named != order_.members.end() && named->operation == operation &&
                            members_.at(named - order_.members.begin()) == nullptr;
    return is_awaited ? std::optional(*named) : std::nullopt;
  }
  if (request.is_job) {
    const std::string of_machine = world_.host(call.caller).name() + ": " + operation;
    return Member{of_machine, ++counted_[of_machine]};
  }
  const auto is_chosen = [this](const std::string& it) { return aim::matches(order_.only, it); };
  if (order_.only.empty() || is_chosen(operation) || is_chosen(call.request.text) ||
      is_chosen(world_.host(call.caller).name())) {
    return Member{operation, ++counted_[operation]};
  }
  return std::nullopt;
}

bool Requests::has_job_among_members() const {
  return std::ranges::any_of(order_.members, [this](const Member& member) {
    return std::ranges::any_of(order_.jobs, [&](const std::string& operation) {
      return member.operation.ends_with(": " + operation);
    });
  });
}

// Nothing marks the end of a job, so others go on while it sleeps. A request may wait for a job.
bool Requests::keeps_waiting(const Request& request, const Request* next) const {
  const std::int64_t quiet_us = now_us() - request.active_us;
  if (request.state != Request::State::running) {
    return false;
  }
  if (request.is_job) {
    return quiet_us < (request.open.empty() ? kTogether_us : kBlockedInDatabase_us);
  }
  return next == nullptr || !next->is_job || quiet_us < kUnblocking_us;
}

// A member may wait for longer than its client does. The retry would do the member's work.
bool Requests::repeats_a_member(const Request& request) const {
  const calls::Call& call = calls_[request.first_call];
  return std::ranges::any_of(present_members(), [&](const Request* it) {
    const calls::Call& original = calls_[it->first_call];
    const std::int64_t left_us = watch_.live().closed_us(it->first_call);
    return !it->is_job && left_us != calls::kNever && left_us <= call.request_transfer.sent_us &&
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
  const bool has_just_moved = moving_ != nullptr && moving_->state == Request::State::running &&
                              moving_->hosts.contains(call.caller) &&
                              now_us() - moving_->active_us <= kTogether_us;
  const auto is_idle = [&](const Request* it) {
    const bool is_sleeping_job = it != nullptr && it->is_job && it != moving_;
    return it != nullptr && it->is_idle_on(call.caller, calls_) &&
           !(is_sleeping_job && has_just_moved && it != last_user);
  };
  if (last_user != nullptr && last_user->is_job && last_user->state == Request::State::queued) {
    return last_user;  // the call waits behind its first one
  }
  if (has_just_moved && is_idle(moving_)) {
    // With its answer it may have freed a mutex that another one has waited for.
    const auto freed = std::ranges::find_if(
        unfinished_, [&](const Request* it) { return it != moving_ && is_idle(it); });
    const bool has_answered =
        !moving_->is_session && !moving_->is_job && !moving_->open.contains(moving_->first_call);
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

// A job that goes on without a pause stays the same one, for instance while it empties a queue.
bool Requests::begins_job(std::size_t call, const Request* served) const {
  const simnet::HostId caller = calls_[call].caller;
  if (sends_requests(caller) || std::ranges::count(order_.jobs, watch_.operation_of(call)) == 0) {
    return false;
  }
  if (served == nullptr) {
    return true;
  }
  const auto is_on_connection = [&](std::size_t it) {
    return calls_[it].connection == calls_[call].connection;
  };
  if (!served->is_idle_on(caller, calls_)) {
    return std::ranges::none_of(served->open, is_on_connection) &&
           std::ranges::none_of(served->held, [&](const HeldCalls& it) {
             return is_on_connection(it.calls.front());
           });
  }
  return served->is_job && (served->has_slept || now_us() - served->active_us >= kTick_us);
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
  const std::size_t last =
      request.is_session || request.is_job ? request.calls.back() : request.first_call;
  return watch_.live().closed_us(last) != calls::kNever;
}

// A server may still commit just after it has answered.
bool Requests::has_ended(const Request& request, Phase phase) const {
  const std::int64_t quiet_us = now_us() - request.active_us;
  if (request.state != Request::State::running || !request.held.empty() ||
      !request.held_answers.empty() || quiet_us < kTogether_us) {
    return false;
  }
  if (request.is_job && request.open.empty()) {
    return quiet_us >= kBlockedInProcess_us;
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

void Requests::note_logins() {
  const auto is_connecting = [this](simnet::HostId host) {
    const std::int64_t since_us = watch_.live().connecting_since_us(host);
    return since_us != calls::kNever && now_us() - since_us < kLongestLogin_us &&
           since_us <= moving_->active_us + kTogether_us;
  };
  if (order_.splits && moving_ != nullptr && moving_->state == Request::State::running &&
      std::ranges::any_of(moving_->hosts, is_connecting)) {
    moving_->active_us = now_us();
  }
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
