#include "traces/search/orders/survey.h"

#include <algorithm>

#include "simnet/digest.h"
#include "traces/text.h"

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

std::vector<SeenRequest> candidates_in(const Requests& requests,
                                       const std::vector<calls::Call>& calls,
                                       calls::Footprints& footprints) {
  std::vector<SeenRequest> seen;
  for (const Request& request : requests.all()) {
    if (!requests.members().empty() || !request.name) {
      continue;
    }
    SeenRequest& it = seen.emplace_back(
        SeenRequest{.member = *request.name,
                    .name = requests.words_for(request),
                    .at_ms = calls[request.first_call].request_transfer.sent_us / 1000,
                    .footprint = {},
                    .may_write = !calls[request.first_call].request.only_reads()});
    for (const std::size_t index : request.calls) {
      if (!footprints.of(index).empty()) {
        it.behaviour =
            simnet::hash_bytes(std::to_string(it.behaviour) + behaviour_of(calls[index]));
      }
      if (!requests.is_arrival(request, index)) {
        add_touches(it.footprint, footprints.of(index));
      }
    }
  }
  return seen;
}

}  // namespace orders
