#include "properties/traffic/request_log.h"

#include "system/traffic/events.h"

namespace properties {
namespace {

// The operation that a request to this path asks for, as ClientReplied names it.
std::string operation_at(const std::string& target) {
  const std::string last = target.substr(target.rfind('/') + 1);
  if (last == "holds") {
    return "hold";
  }
  return last == "payouts" ? "withdraw" : last;
}

}  // namespace

void RequestLog::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  if (event.as<traffic::ServersKnown>() != nullptr) {
    has_edges_ = !evidence.is_audit();
  } else if (!has_edges_) {
    return;
  } else if (const auto* served = event.as<lottery::RequestServed>()) {
    lines_.emplace(served->user, served->key, operation_at(served->target), served->status);
  } else if (const auto* got = event.as<lottery::ClientReplied>()) {
    expect(lines_.contains({got->user, got->key, got->operation, got->status}), at, [&] {
      return got->user + " is answered " + std::to_string(got->status) + " to " + got->operation +
             " " + got->key + ", and no edge has logged that";
    });
  }
}

}  // namespace properties
