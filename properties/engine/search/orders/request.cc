#include "properties/engine/search/orders/request.h"

#include <algorithm>

#include "properties/engine/search/orders/split_calls.h"
#include "simnet/tcp.h"

namespace orders {

HeldCalls* Request::held_at(const calls::Live::Passing& passing) {
  const auto found = std::ranges::find_if(held, [&](const HeldCalls& it) {
    return it.callee_end == passing.callee_end && (!it.split || !it.split->has_begun());
  });
  return passing.lock || found == held.end() ? nullptr : &*found;
}

void Request::note_sent(std::size_t index, const calls::Call& call) {
  if (call.request.awaits_answer && !call.answer) {
    open.insert(index);
  }
  if (!call.is_to_database()) {
    hosts.insert(call.callee);
  }
}

bool Request::waits_for_database(const std::vector<calls::Call>& all) const {
  return std::ranges::any_of(open, [&](std::size_t call) {
    return all[call].is_to_database() && std::ranges::none_of(held, [&](const HeldCalls& it) {
             return all[it.calls.front()].connection == all[call].connection;
           });
  });
}

bool Request::is_idle_on(simnet::HostId host, const std::vector<calls::Call>& all) const {
  return state == State::running && hosts.contains(host) && held.empty() && held_answers.empty() &&
         std::ranges::none_of(open, [&](std::size_t call) { return all[call].caller == host; });
}

void hold_back(simnet::World& world, simnet::EndId end) {
  if (simnet::TcpEnd* const found = world.network().ends().find(end)) {
    found->hold_input();
  }
}

void let_through(simnet::World& world, simnet::EndId end) {
  if (simnet::TcpEnd* const found = world.network().ends().find(end)) {
    found->release_input();
  }
}

}  // namespace orders
