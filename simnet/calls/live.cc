#include "simnet/calls/live.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace calls {
namespace {

bool leaves_transaction_open(const Call& call) {
  return call.transaction != 0 && call.committed_us == kNever && call.answer &&
         !call.answer->has_failed && call.answer->status != "ROLLBACK";
}

}  // namespace

Live::Live(simnet::World& world, Observer observer, Options options)
    : world_(world),
      observer_(std::move(observer)),
      ports_(std::move(options.ports)),
      log_(std::move(options.own_protocols)) {
  world.network().before_packets([this](const simnet::Link& link, const simnet::Packet& packet) {
    if (!is_stopped_ && link.from != link.to) {
      on_packet(link, packet);
    }
  });
}

std::int64_t Live::closed_us(std::size_t index) const {
  const auto found = closed_us_.find(index);
  return found == closed_us_.end() ? kNever : found->second;
}

std::int64_t Live::connecting_since_us(simnet::HostId caller) const {
  const auto found = connecting_us_.find(caller);
  return found == connecting_us_.end() || found->second.empty()
             ? kNever
             : std::ranges::max(std::views::values(found->second));
}

void Live::add_lock(const simnet::Host& host, const std::shared_ptr<guests::LockAttempt>& attempt) {
  std::optional<Request> request =
      is_stopped_ ? std::nullopt : sqlite_[host.id()].request_for(*attempt);
  if (!request) {
    return;
  }
  const std::uint64_t process =
      (std::uint64_t{host.id()} << 32U) | static_cast<std::uint32_t>(attempt->process);
  calls_.push_back({.caller = host.id(),
                    .callee = host.id(),
                    .connection = ~process,  // so that it is no id of an end
                    .protocol = Protocol::sqlite,
                    .request = std::move(*request),
                    .request_transfer = {.sent_us = now_us(), .arrived_us = now_us()}});
  parents_.add(calls_.size() - 1, kNone);
  observer_({.index = calls_.size() - 1, .request = {}, .lock = attempt});
}

bool Live::has_unseen_locks(simnet::HostId host) const {
  const auto found = sqlite_.find(host);
  return found != sqlite_.end() && found->second.are_unseen();
}

std::int64_t Live::now_us() const {
  return world_.now().time_since_epoch() / std::chrono::microseconds(1);
}

void Live::on_packet(const simnet::Link& link, const simnet::Packet& packet) {
  using enum simnet::Packet::Type;
  if (packet.type == syn && (ports_.empty() || ports_.contains(packet.port))) {
    connections_.try_emplace(packet.source, Connection{.endpoints = {.connection = packet.source,
                                                                     .caller = link.from,
                                                                     .callee = link.to,
                                                                     .port = packet.port},
                                                       .callee_end = packet.destination});
    connecting_us_[link.from].try_emplace(packet.source, now_us());
  }
  const bool is_of_caller = connections_.contains(packet.source);
  const auto found = connections_.find(is_of_caller ? packet.source : packet.destination);
  if (found == connections_.end() || packet.type == datagram) {
    return;
  }
  Connection& connection = found->second;
  if (packet.type == fin || packet.type == reset) {
    connecting_us_[connection.endpoints.caller].erase(found->first);
  }
  if (is_of_caller && (packet.type == fin || packet.type == reset)) {
    closed_us_.try_emplace(connection.latest, now_us());
  }
  if (completes_at_close_ && (packet.type == fin || packet.type == reset)) {
    on_close(connection);
  }
  std::uint64_t& next = is_of_caller ? connection.next_of_caller : connection.next_of_callee;
  if (packet.type != data || packet.sequence < next) {
    return;
  }
  next = packet.sequence + 1;
  if (packet.size() == 0) {  // a probe
    return;
  }
  if (is_of_caller) {
    on_request_bytes(connection, packet.bytes->view());
  } else {
    on_answer_bytes(connection, packet.bytes->view());
  }
}

void Live::on_request_bytes(Connection& connection, std::string_view bytes) {
  const std::size_t first = calls_.size();
  log_.add(connection.endpoints,
           {.number = messages_++, .sent_us = now_us(), .side = Side::caller, .bytes = bytes});
  if (connection.request.size() <= kRequestLimit_bytes) {
    connection.request += bytes;
  }
  if (calls_.size() == first) {
    return;
  }
  const bool can_repeat = calls_.size() == first + 1 && calls_[first].protocol == Protocol::http &&
                          connection.unanswered.empty() &&
                          connection.request.size() <= kRequestLimit_bytes;
  connection.whole_request = can_repeat ? connection.request : "";
  connection.request = {};
  take_new_calls(connection, first);
}

// A protocol may be recognised only now, and so its first request.
void Live::on_answer_bytes(Connection& connection, std::string_view bytes) {
  const std::size_t first = calls_.size();
  log_.add(connection.endpoints,
           {.number = messages_++, .sent_us = now_us(), .side = Side::callee, .bytes = bytes});
  take_new_calls(connection, first);
  std::deque<std::size_t>& unanswered = connection.unanswered;
  // Reports the start of the oldest pending answer, and of each later one that these bytes
  // complete.
  for (bool is_oldest = true; !unanswered.empty(); is_oldest = false) {
    Call& call = calls_[unanswered.front()];
    if (call.request.awaits_answer && (is_oldest || call.answer) &&
        !std::exchange(connection.has_answer_begun, true)) {
      tell(connection, unanswered.front(), true);
    }
    if (!call.answer && call.request.awaits_answer) {
      return;
    }
    call.answer_transfer.arrived_us = now_us();
    unanswered.pop_front();
    connection.has_answer_begun = false;
    connection.whole_request = {};
  }
}

void Live::on_close(Connection& connection) {
  log_.close(connection.endpoints.connection);
  std::deque<std::size_t>& unanswered = connection.unanswered;
  if (!unanswered.empty() && calls_[unanswered.front()].answer) {
    calls_[unanswered.front()].answer_transfer.arrived_us = now_us();
    unanswered.pop_front();
    connection.has_answer_begun = false;
  }
}

void Live::take_new_calls(Connection& connection, std::size_t first) {
  for (std::size_t index = first; index < calls_.size(); ++index) {
    connecting_us_[connection.endpoints.caller].erase(connection.endpoints.connection);
    Transfer& transfer = calls_[index].request_transfer;
    transfer.sent_us = transfer.arrived_us = now_us();
    const std::size_t earlier = std::exchange(connection.latest, index);
    parents_.add(index,
                 earlier != kNone && leaves_transaction_open(calls_[earlier]) ? earlier : kNone);
    if (calls_[index].request.awaits_answer) {
      connection.unanswered.push_back(index);
    }
    tell(connection, index, false);
  }
}

void Live::tell(const Connection& connection, std::size_t index, bool is_answer) const {
  observer_({.index = index,
             .is_answer = is_answer,
             .caller_end = connection.endpoints.connection,
             .callee_end = connection.callee_end,
             .port = connection.endpoints.port,
             .request = connection.whole_request,
             .answer_sequence = connection.next_of_callee - (is_answer ? 1 : 0)});
}

}  // namespace calls
