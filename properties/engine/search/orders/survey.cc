#include "properties/engine/search/orders/survey.h"

#include <algorithm>
#include <map>

#include "properties/engine/search/orders/background.h"
#include "simnet/calls/changes.h"
#include "simnet/calls/leases.h"
#include "simnet/digest.h"
#include "system/text/text.h"

namespace orders {
namespace {

// A protocol that is not decoded is no gap if it only leads to a further server, as FastCGI does.
void add_gaps_of(const Request& request, simnet::World& world, calls::Live& live,
                 std::set<std::string>& gaps) {
  const std::vector<calls::Call>& all = live.calls();
  for (const std::size_t index : request.calls) {
    const calls::Call& call = all[index];
    const auto is_made_there = [&](std::size_t it) { return all[it].caller == call.callee; };
    if (call.protocol == calls::Protocol::unknown && index != request.first_call &&
        std::ranges::none_of(request.calls, is_made_there)) {
      gaps.insert(fmt::format(
          "the connection from {} to {} on {} could not be read (TLS, or an unknown protocol)",
          world.host(call.caller).name(), world.host(call.callee).name(), call.request.operation));
    }
  }
  for (const simnet::HostId host : request.hosts) {
    if (live.has_unseen_locks(host)) {
      gaps.insert(world.host(host).name() +
                  " uses SQLite from a single process, where its locks are no steps");
    }
  }
}

std::string behaviour_of(const calls::Call& call) {
  const calls::Answer answer = call.answer.value_or(calls::Answer());
  return fmt::format("{} {} {} {} {}", call.request.operation, answer.has_failed,
                     call.protocol == calls::Protocol::http ? answer.status : "", answer.row_count,
                     answer.changed_rows.value_or(0));
}

void add_lease(const calls::Call& call, std::string operation, calls::Footprint data,
               std::chrono::milliseconds date, std::vector<Lease>& leases) {
  const std::int64_t now_ms = date.count() + (call.request_transfer.sent_us / 1000);
  if (const std::optional<std::int64_t> lasts_ms = lease_ms_of(call, now_ms)) {
    if (data.empty()) {  // it is queued until EXEC
      for (const std::string& key : call.request.writes) {
        data.push_back({call.protocol, key});
      }
    }
    std::erase_if(data, [](const calls::Touch& it) {  // a snapshot, or the check of a reference
      return it.mode == calls::Mode::read && (it.name.empty() || it.locks_shared);
    });
    for (calls::Touch& touch : data) {
      touch.mode = calls::Mode::write;
    }
    leases.push_back(
        {std::move(operation), *lasts_ms, std::move(data), is_lease_a_deadline(call, now_ms)});
  }
}

}  // namespace

std::set<std::string> gaps_in(const Requests& requests, simnet::World& world, calls::Live& live) {
  std::set<std::string> gaps;
  for (const Request& request : requests.all()) {
    if (request.member || (requests.members().empty() && request.name)) {
      add_gaps_of(request, world, live, gaps);
    }
  }
  return gaps;
}

std::vector<SeenRequest> candidates_in(const Requests& requests, simnet::World& world,
                                       aim::Watch& watch, calls::Footprints& footprints) {
  const std::vector<calls::Call>& calls = watch.live().calls();
  std::vector<SeenRequest> seen;
  std::map<std::pair<simnet::HostId, std::string>, std::int64_t> counted;
  // Of the jobs with an unknown effect, only the first of a kind after each change counts as
  // active.
  std::set<std::pair<std::string, std::uint64_t>> polled;
  for (const Request& request : requests.all()) {
    const calls::Call& first = calls[request.first_call];
    const std::int64_t number = ++counted[{first.caller, first.request.operation}];
    if (!requests.members().empty() || !request.name) {
      continue;
    }
    SeenRequest& it =
        seen.emplace_back(SeenRequest{.member = *request.name,
                                      .name = requests.words_for(request),
                                      .at_ms = first.request_transfer.sent_us / 1000,
                                      .footprint = {},
                                      .may_write = !request.is_job && !first.request.only_reads()});
    calls::Change change = calls::Change::none;
    for (const std::size_t index : request.calls) {
      if (!footprints.of(index).empty()) {
        ++it.steps;
        it.behaviour =
            simnet::hash_bytes(std::to_string(it.behaviour) + behaviour_of(calls[index]));
      }
      if (!requests.is_arrival(request, index)) {
        add_touches(it.footprint, footprints.of(index));
        add_lease(calls[index], watch.operation_of(index), footprints.of(index), world.date(),
                  it.leases);
        change = std::max(change, change_by(calls[index], footprints.statements_of(index)));
      }
    }
    if (!request.is_job || change == calls::Change::certain) {
      polled.clear();
    }
    if (request.is_job) {
      const bool is_active = change == calls::Change::certain ||
                             (change == calls::Change::unknown &&
                              polled.emplace(it.member.operation, it.behaviour).second);
      it.kind = is_active ? SeenRequest::Kind::job : SeenRequest::Kind::idle_job;
    } else if (change != calls::Change::none && first.protocol == calls::Protocol::http) {
      it.repetition = {.caller = world.host(first.caller).name(),
                       .callee = world.host(first.callee).name(),
                       .number = number,
                       .repeat = aim::repeat_of(first)};
    }
  }
  return seen;
}

}  // namespace orders
