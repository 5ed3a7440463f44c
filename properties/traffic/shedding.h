// S43: overloaded servers are spared. An edge passes on a request if, and only if, its limit leaves
// room for one of that kind, and never sends away anybody who pays (system/traffic/limiter.h). The
// limit falls while reads are slow, and rises while they are quick. A worker stops calling a bank
// that always fails, and no other.
//
// Oracle: the requests, whose kind is derived here from method and path; what browsers are told;
// the ends of bank calls; the true readings of the servers' clocks. Blind: audits; by how much a
// limit changes; how many bank calls are under way.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>

#include "properties/evidence/property.h"
#include "system/lottery/protocol/duty_events.h"
#include "system/traffic/events.h"

namespace properties {

class Shedding final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  using Clock = simnet::Duration;  // of the edge or worker
  struct Request {
    bool is_read = false;
    Clock since{};
  };
  struct Edge {
    std::map<std::int64_t, Request> requests;  // under way, by number; without payments
    std::int64_t limit = 40;
    std::int64_t quick_reads = 0;  // in a row, while it was busy and its limit has stayed
  };
  struct BankCall {
    Clock began{};
    Clock ended{};
    bool was_answered = false;
  };
  struct Worker {
    std::deque<BankCall> calls;  // that ended in the last ten seconds
    std::optional<Clock> opened_at;
    std::int64_t unheeded = 0;  // failed calls for which its breaker has to open now
  };

  void on_passed(simnet::Time at, Clock now, const lottery::RequestPassedOn& passed);
  void on_over(simnet::Time at, Clock now, const lottery::RequestOver& over);
  void on_call_over(simnet::Time at, Clock now, const lottery::BankCallOver& over);
  void on_opened(simnet::Time at, Clock now, const traffic::BreakerOpened& opened);

  std::map<std::string, Edge> edges_;
  std::map<std::string, Worker> workers_;
  bool has_refused_ = false;  // any edge
};

}  // namespace properties
