#include "properties/engine/search/aimed/actions.h"

#include <fnmatch.h>

#include <algorithm>
#include <bit>

namespace aim {
namespace {

using faults::CallEffect;
using faults::CallMoment;
using faults::Kind;

constexpr std::int64_t kAtOnce_ms = 1;
constexpr std::int64_t kDown_ms = 1000;
constexpr std::int64_t kClockStep_ms = 30'000;

// A lost answer makes a caller repeat what has been done. A held answer makes what it has read
// stale. A held request arrives after its own retry. A callee that is cut off fails the retries
// too.
// clang-format off
constexpr std::array kActions{
    Action{"lose the answer",                  {0, 1, 5, 7},       2, CallMoment::answer,  Kind::call_error, On::call,   kAtOnce_ms, CallEffect::lose},
    Action{"answer 500 after it is done",      {0, 0, 6, kNot},    2, CallMoment::answer,  Kind::call_error, On::call,   kDown_ms,   CallEffect::error, false, 500},
    Action{"answer 500, and do nothing",       {3, 3, kNot, kNot}, 2, CallMoment::request, Kind::call_error, On::call,   kDown_ms,   CallEffect::error, false, 500},
    Action{"answer 500, and do it later",      {2, 2, kNot, kNot}, 2, CallMoment::request, Kind::call_error, On::call,   kLong_ms,   CallEffect::error_and_hold, false, 500},
    Action{"answer 502 after it is done",      {4, 4, 7, kNot},    1, CallMoment::answer,  Kind::call_error, On::call,   kDown_ms,   CallEffect::error, false, 502},
    Action{"answer 429",                       {3, 3, 7, kNot},    2, CallMoment::request, Kind::call_error, On::call,   kDown_ms,   CallEffect::error, false, 429},
    Action{"repeat at once",                   {4, 1, 8, kNot},    3, CallMoment::request, Kind::call_error, On::call,   kLong_ms,   CallEffect::repeat},
    Action{"repeat at another replica",        {4, 3, 8, kNot},    3, CallMoment::request, Kind::call_error, On::call,   kLong_ms,   CallEffect::repeat_elsewhere},
    Action{"repeat while it is served",        {6, 5, kNot, kNot}, 3, CallMoment::request, Kind::call_error, On::call,   kLong_ms,   CallEffect::repeat_elsewhere, true},
    Action{"repeat after the answer",          {6, 2, kNot, kNot}, 3, CallMoment::answer,  Kind::call_error, On::call,   kLong_ms,   CallEffect::repeat},
    Action{"hold the answer briefly",          {1, 4, 1, 6},       8, CallMoment::answer,  Kind::call_error, On::call,   kBrief_ms,  CallEffect::hold},
    Action{"hold the answer long",             {2, 4, 2, 7},       2, CallMoment::answer,  Kind::call_error, On::call,   kLong_ms,   CallEffect::hold},
    Action{"hold the request briefly",         {4, 4, 6, 8},       6, CallMoment::request, Kind::call_error, On::call,   kBrief_ms,  CallEffect::hold},
    Action{"hold the request long",            {2, 3, 7, 8},       4, CallMoment::request, Kind::call_error, On::call,   kLong_ms,   CallEffect::hold},
    Action{"lose the request",                 {4, 5, 6, 7},       2, CallMoment::request, Kind::call_error, On::call,   kAtOnce_ms, CallEffect::lose},
    Action{"cut off the callee",               {2, 5, 7, 9},       1, CallMoment::request, Kind::partition,  On::link,   kLong_ms},
    Action{"crash the caller after",           {2, 3, 6, 8},       1, CallMoment::answer,  Kind::crash,      On::caller, kDown_ms},
    Action{"crash the callee before",          {5, 6, 8, 9},       1, CallMoment::request, Kind::crash,      On::callee, kDown_ms},
    Action{"crash the callee after",           {4, 5, 9, 9},       1, CallMoment::answer,  Kind::crash,      On::callee, kDown_ms},
    Action{"cut the caller's power after",     {5, 7, 9, 9},       1, CallMoment::answer,  Kind::power_loss, On::caller, kDown_ms},
    Action{"cut the callee's power before",    {7, 8, 9, 9},       1, CallMoment::request, Kind::power_loss, On::callee, kDown_ms},
    Action{"cut the callee's power after",     {2, 2, 9, 9},       1, CallMoment::answer,  Kind::power_loss, On::callee, kDown_ms},
    Action{"pause the caller after",           {4, 6, 3, 9},       1, CallMoment::answer,  Kind::pause,      On::caller, kLong_ms},
    Action{"stall the calling thread after",   {5, 7, 5, 9},       1, CallMoment::answer,  Kind::call_error, On::call,   kLong_ms,   CallEffect::stall},
    Action{"pause the callee before",          {5, 6, 8, 9},       1, CallMoment::request, Kind::pause,      On::callee, kLong_ms},
    Action{"step the callee's clock back",     {2, 2, 9, kNot},    1, CallMoment::request, Kind::clock_jump, On::callee, -kClockStep_ms},
    Action{"step the callee's clock forward",  {3, 3, 9, kNot},    1, CallMoment::request, Kind::clock_jump, On::callee, kClockStep_ms},
};
constexpr std::array kEventActions{
    Action{"send each event twice",            {1, 1, 1, 1},       0, CallMoment::answer,  Kind::call_error, On::call,   kLong_ms,   CallEffect::repeat},
    Action{"send each event late",             {1, 1, 1, 1},       0, CallMoment::request, Kind::call_error, On::call,   kLong_ms,   CallEffect::hold},
    Action{kOneEventOfEachKindLate,            {0, 0, 0, 0},       1, CallMoment::request, Kind::call_error, On::call,   kLong_ms,   CallEffect::hold},
};
constexpr std::array kSyncActions{
    Action{"cut the power in",                 {2, 2, 2, 2},       1, CallMoment::request, Kind::power_cut,  On::callee, kLong_ms,   CallEffect::lose, false, 0, 1},
    Action{"cut the power in the call after",  {1, 1, 1, 1},       1, CallMoment::request, Kind::power_cut,  On::callee, kLong_ms,   CallEffect::lose, false, 0, 2},
};
// clang-format on

// A provider says that it may deliver an event twice.
bool may_repeat(const SeenSite& seen, const Targets& targets) {
  const Service& caller = targets.services[seen.site.caller];
  const bool is_excepted = matches(targets.never_repeated, seen.site.operation);
  const bool may_repeat_post = caller.is_provider || (caller.is_client && targets.may_repeat_posts);
  return targets.may_repeat && !is_excepted &&
         (seen.repeat == Repeat::safely || (seen.repeat == Repeat::as_post && may_repeat_post));
}

// A power loss is to take what the callee has confirmed, so all of the answer must have left.
std::int64_t delay_us(const Action& action, const SeenCall& call) {
  constexpr std::int64_t kWholeAnswer_us = 2000;
  if (action.waits_half_the_call) {
    return std::max<std::int64_t>(call.took_us, 0) / 2;
  }
  const bool follows_answer = action.on == On::callee && action.moment == CallMoment::answer;
  return action.kind == Kind::power_loss && follows_answer ? kWholeAnswer_us : 0;
}

// What a caller reads at the provider decides whether money moves, so it counts almost as a write.
// No transaction undoes a write to another service, so that counts as a payment.
int rank_by_access(const Ranks& ranks, const SeenSite& seen, const Targets& targets) {
  const bool is_payment = targets.services[seen.site.callee].is_provider;
  if (seen.access == Access::write) {
    return is_payment || is_to_outside_service(seen, targets) ? ranks.payment : ranks.write;
  }
  if (seen.access == Access::read) {
    return is_payment ? std::min(ranks.read, ranks.write + 1) : ranks.read;
  }
  return seen.access == Access::lock ? kNot : ranks.other;
}

// The two hops through a proxy are one call, whose callee is the server behind it.
int rank_by_role(const Action& action, Role role) {
  constexpr int kOfACheck = 2;
  constexpr int kOfARead = 5;
  constexpr int kLast = 10;
  switch (role) {
    case Role::to_proxy:
      return action.on == On::callee ? kLast : 0;
    case Role::from_proxy:
      return action.on == On::callee ? 0 : kLast;
    case Role::effect:
      return 0;
    case Role::check:
      return kOfACheck;
    case Role::read:
      return kOfARead;
    case Role::detail:
      break;
  }
  return kLast;
}

// A restart may cost as much as many runs, so each doubling of that cost counts as a rank. The
// first start of a database also makes its files, and so says nothing about later ones.
int rank_by_restart(const Action& action, const SeenSite& seen, const Targets& targets) {
  constexpr std::uint64_t kCallsOfASmallRun = 25'000;
  const bool restarts = action.kind == Kind::crash || action.kind == Kind::power_loss;
  const bool is_of_caller = action.on == On::caller;
  if (!restarts || (!is_of_caller && seen.repeat == Repeat::never)) {
    return 0;
  }
  const Service& service = targets.services[is_of_caller ? seen.site.caller : seen.site.callee];
  return static_cast<int>(std::bit_width(service.start_up_calls / kCallsOfASmallRun));
}

}  // namespace

Action action_of(Kind kind, On on, std::int64_t length_ms) {
  return {.what = "",
          .ranks = {},
          .most_calls = 0,
          .moment = CallMoment::request,
          .kind = kind,
          .on = on,
          .length_ms = length_ms};
}

Action hold_for(std::int64_t length_ms) {
  Action hold = action_of(Kind::call_error, On::call, length_ms);
  hold.effect = CallEffect::hold;
  return hold;
}

std::span<const Action> actions() { return kActions; }

std::span<const Action> sync_actions() { return kSyncActions; }

std::span<const Action> event_actions() { return kEventActions; }

bool is_to_outside_service(const SeenSite& seen, const Targets& targets) {
  const Service& caller = targets.services[seen.site.caller];
  const bool is_http = seen.repeat != Repeat::never;
  return targets.aims_at_effects && is_http && seen.role == Role::effect && !caller.is_client &&
         !caller.is_provider;
}

bool matches(const std::vector<std::string>& patterns, const std::string& operation) {
  return std::ranges::any_of(patterns, [&](const std::string& it) {
    return it == operation || ::fnmatch(it.c_str(), operation.c_str(), 0) == 0;
  });
}

// A request that is lost after an effect, or a crash between two, leaves work half done. So does
// the loss of the first of two commits, if the program ignores the error and makes the second.
int rank_of(const Action& action, const SeenSite& seen, const Targets& targets) {
  const int rank = rank_by_access(action.ranks, seen, targets);
  if (rank == kNot) {
    return kNot;
  }
  const bool loses_request = action.on == On::call && action.effect == CallEffect::lose &&
                             action.moment == CallMoment::request;
  if (loses_request && seen.gap_before != Gap::none) {
    return seen.gap_before >= Gap::between_commits ? 0 : 1;
  }
  if (loses_request && seen.gap_after == Gap::between_commits) {
    return 1;
  }
  if (action.kind == Kind::crash && action.on == On::caller && seen.gap_after != Gap::none) {
    return (seen.gap_after == Gap::at_payment ? 1 : 2) + rank_by_restart(action, seen, targets);
  }
  return rank + rank_by_role(action, seen.role) + rank_by_restart(action, seen, targets);
}

// A fault of a call needs a service at either end that must survive the similar fault of the
// network: a partition for a hold, otherwise a reset.
bool is_allowed(const Action& action, const SeenSite& seen, const Targets& targets) {
  const Service& caller = targets.services[seen.site.caller];
  const Service& callee = targets.services[seen.site.callee];
  if (action.on == On::link) {
    return &caller != &callee && (caller.takes(action.kind) || callee.takes(action.kind));
  }
  if (action.on != On::call) {
    return (action.on == On::caller ? caller : callee).takes(action.kind);
  }
  if (action.effect == CallEffect::stall) {
    return targets.has_threads && caller.takes(Kind::pause);
  }
  const Kind like = action.effect == CallEffect::hold ? Kind::partition : Kind::reset;
  if (!caller.takes(like) && !callee.takes(like)) {
    return false;
  }
  if (action.effect == CallEffect::lose || action.effect == CallEffect::hold) {
    return true;
  }
  if (action.status != 0) {  // only of the provider is it known which errors it may give
    return callee.is_provider && seen.repeat != Repeat::never;
  }
  const bool is_as_at_once = action.effect == CallEffect::repeat_elsewhere &&
                             callee.machines.size() == 1 && !action.waits_half_the_call;
  return may_repeat(seen, targets) && !is_as_at_once;
}

faults::AtCall at_call_of(const SeenSite& seen, std::size_t call, const Targets& targets) {
  const SeenCall& named = seen.calls[call];
  return {.callers = targets.services[seen.site.caller].machines,
          .callees = targets.services[seen.site.callee].machines,
          .operation = seen.site.operation,
          .serving = targets.has_serving_at(seen.site.caller) ? std::optional(seen.site.serving)
                                                              : std::nullopt,
          .number = named.number != 0 ? named.number : static_cast<std::int64_t>(call) + 1,
          .request = named.request,
          .writes = seen.site.writes};
}

faults::Fault fault_of(const Action& action, const SeenSite& seen, std::size_t call,
                       const Targets& targets) {
  const Service& caller = targets.services[seen.site.caller];
  const Service& callee = targets.services[seen.site.callee];
  faults::Fault fault;
  fault.kind = action.kind;
  fault.hosts = (action.on == On::callee ? callee : caller).machines;
  if (action.on == On::link) {
    fault.peers = callee.machines;
  }
  fault.effect = action.effect;
  fault.value = action.kind == Kind::power_cut ? action.disk_call : action.status;
  if (action.kind == Kind::clock_jump) {
    fault.value = action.length_ms;
  } else {
    fault.for_ms = std::min(action.length_ms, targets.longest_hold.count());
  }
  const bool loses_power = action.kind == Kind::power_loss || action.kind == Kind::power_cut;
  fault.variant = loses_power ? faults::kLosesUnsynced : 0;
  faults::AtCall& at_call = fault.at_call.emplace(at_call_of(seen, call, targets));
  at_call.moment = action.moment;
  at_call.after_us = delay_us(action, seen.calls[call]);
  at_call.prefers_caller = action.on == On::caller && &caller == &callee;
  return fault;
}

}  // namespace aim
