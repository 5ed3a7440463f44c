#include "traces/compose/checks/client_requests.h"

#include <algorithm>
#include <array>

#include "properties/engine/trace/trace.h"
#include "system/text/text.h"

namespace compose {

// A connection that is refused shows in no call. Neither does one on which only the server speaks.
ClientRequests::ClientRequests(simnet::World& world, const std::vector<calls::Call>& calls,
                               const std::optional<Deliveries>& deliveries,
                               const std::set<simnet::HostId>& clients)
    : world_(world), calls_(calls), deliveries_(deliveries), clients_(clients) {
  world.network().before_packets(
      [this, &clients](const simnet::Link& link, const simnet::Packet& packet) {
        if (link.from == link.to) {
          return;
        }
        if (packet.type == simnet::Packet::Type::syn && clients.contains(link.from)) {
          connected_us_[link.from] = traces::microseconds(world_.now());
        } else if (packet.type == simnet::Packet::Type::data) {
          connected_us_.erase(link.to);
        }
      });
}

bool ClientRequests::has_failed_at(std::size_t call) const {
  const calls::Call& it = calls_[call];
  if (!it.answer || it.answer_transfer.arrived_us == calls::kNever) {
    return it.request.awaits_answer;
  }
  return deliveries_ && deliveries_->all().contains(call) &&
         has_failed(it, deliveries_->all().at(call));
}

ClientExperience ClientRequests::experience_of(simnet::HostId client, simnet::Time since) const {
  constexpr std::array kDeclines{402, 409, 410, 412, 422};
  ClientExperience met;
  std::int64_t sent_us = traces::microseconds(since);
  for (std::size_t i = 0; i < calls_.size(); ++i) {
    const calls::Call& call = calls_[i];
    if (call.caller != client || call.callee == client ||
        call.request_transfer.sent_us < traces::microseconds(since)) {
      continue;
    }
    sent_us = call.request_transfer.sent_us;
    met.has_last_request_failed = has_failed_at(i);
    met.has_got_a_response = met.has_got_a_response || call.answer;
    if (call.protocol != calls::Protocol::http || !call.answer) {
      continue;
    }
    if (std::ranges::count(kDeclines, status_of(call)) > 0) {
      met.declined = fmt::format("{} to {}", status_of(call), call.request.operation);
    } else if (call.answer->has_failed) {
      met.has_got_an_error = true;
    }
  }
  if (const auto connected = connected_us_.find(client);
      connected != connected_us_.end() && connected->second >= traces::microseconds(since) &&
      (connected->second > sent_us || !met.has_got_a_response)) {
    met.has_last_request_failed = true;
  }
  return met;
}

// A server that has closed the connection has dropped the request, perhaps because its caller left.
bool ClientRequests::is_being_served(const calls::Call& call) const {
  return std::ranges::any_of(
      world_.host(call.callee).tcp().ends(), [&](const simnet::TcpEndPtr& end) {
        return end->peer_id() == call.connection && end->is_open() && !end->failed();
      });
}

bool ClientRequests::waits_for_nobody(simnet::HostId client) const {
  const auto last = std::ranges::find(calls_.rbegin(), calls_.rend(), client, &calls::Call::caller);
  if (last == calls_.rend()) {
    return false;
  }
  const simnet::TcpEnd* const own = world_.network().ends().find(last->connection);
  return own != nullptr && own->is_open() && !own->ended() && !is_being_served(*last);
}

const calls::Call* ClientRequests::unanswered(simnet::HostId client, Since since) const {
  struct Tries {
    const calls::Call* first = nullptr;
    const calls::Call* last = nullptr;
  };
  std::map<std::string, Tries> open;  // by operation
  for (const calls::Call& call : calls_) {
    const simnet::Time from = call.request.writes.empty() ? since.reads : since.writes;
    if (call.caller != client || call.protocol != calls::Protocol::http ||
        call.request_transfer.sent_us < traces::microseconds(from)) {
      continue;
    }
    if (call.answer || call.answer_transfer.sent_us != calls::kNever) {
      open.erase(call.request.operation);
    } else {
      open.try_emplace(call.request.operation, Tries{.first = &call}).first->second.last = &call;
    }
  }
  const calls::Call* first = nullptr;
  for (const auto& [operation, tries] : open) {
    if (is_being_served(*tries.last) && (first == nullptr || tries.first < first)) {
      first = tries.first;
    }
  }
  return first;
}

rows::ProvidedTable ClientRequests::table() const {
  using enum rows::ProvidedTable::Type;
  rows::ProvidedTable table{.columns = {{.name = "client"},
                                        {.name = "operation"},
                                        {.name = "method"},
                                        {.name = "path"},
                                        {.name = "body"},
                                        {.name = "idempotency_key"},
                                        {.name = "status", .type = number},
                                        {.name = "location"},
                                        {.name = "response"},
                                        {.name = "sent_ms", .type = number},
                                        {.name = "ended_ms", .type = number}}};
  if (!deliveries_) {
    return table;
  }
  const auto unix_ms = [this](std::int64_t at_us) -> rows::Value {
    const auto time = world_.date() + std::chrono::microseconds(at_us);
    return at_us == calls::kNever ? rows::Value()
                                  : std::to_string(time / std::chrono::milliseconds(1));
  };
  for (const auto& [index, delivery] : deliveries_->all()) {
    const calls::Call& call = calls_[index];
    if (!clients_.contains(call.caller) || delivery.original != calls::kNone) {
      continue;
    }
    const calls::Answer answer = call.answer.value_or(calls::Answer());
    const auto if_heard = [is_heard = delivery.is_heard](const std::string& value) {
      return is_heard ? rows::Value(value) : rows::Value();
    };
    const calls::Request& request = call.request;
    table.rows.push_back({world_.host(call.caller).name(), request.operation,
                          request.text.substr(0, request.text.find(' ')), target_of(call),
                          request.body, request.idempotency_key,
                          if_heard(std::to_string(status_of(call))), if_heard(answer.location),
                          if_heard(answer.body), unix_ms(call.request_transfer.sent_us),
                          unix_ms(delivery.ended_us)});
  }
  return table;
}

}  // namespace compose
