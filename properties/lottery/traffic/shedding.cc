// S43: overloaded servers are spared. An edge passes on a request if, and only if, its limit leaves
// room for one of that kind, and never sends away anybody who pays (system/traffic/limiter.h). The
// limit falls while reads are slow, and rises while they are quick. A worker stops calling a bank
// that always fails, and no other.
//
// Oracle: the requests, whose kind is derived here from method and path; what browsers are told;
// the ends of bank calls; the true readings of the servers' clocks. Blind: audits; by how much a
// limit changes; how many bank calls are under way.
#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>

#include "properties/lottery/evidence/before_faults.h"
#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/duty_events.h"
#include "system/lottery/protocol/protocol.h"
#include "system/traffic/events.h"

namespace properties {
namespace {

constexpr std::int64_t kLeastLimit = 20;
constexpr std::int64_t kGreatestLimit = 200;
constexpr auto kQuickRead = std::chrono::milliseconds(500);
constexpr auto kSlowRead = std::chrono::seconds(1);
// A breaker counts the calls of at least nine seconds and at most ten.
constexpr auto kSurelyCounted = std::chrono::seconds(9);
constexpr auto kPerhapsCounted = std::chrono::seconds(10);
constexpr std::int64_t kCallsToOpen = 5;

// Also he who pays on the website is asked whether he is still signed in. Staff must be able to
// stop sales under any load.
bool pays(const std::string& method, const std::string& target) {
  return (method == "POST" && target != lottery::kHoldsPath) ||
         target.starts_with(lottery::kSignInsEnded) || target.starts_with(lottery::kStaffPath);
}

}  // namespace

class Shedding final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (evidence.is_audit()) {
      return;
    }
    const Outside& outside = *evidence.outside;
    if (const auto* known = event.as<traffic::ServersKnown>()) {
      edges_.erase(known->caller);
    } else if (const auto* passed = event.as<lottery::RequestPassedOn>()) {
      on_passed(at, outside.clock_of(passed->edge), *passed);
    } else if (const auto* over = event.as<lottery::RequestOver>()) {
      on_over(at, outside.clock_of(over->edge), *over);
    } else if (const auto* refused = event.as<traffic::RequestRefused>()) {
      const Edge& edge = edges_[refused->server];
      has_refused_ = true;
      expect(refused->calls == std::ssize(edge.requests) && refused->limit == edge.limit, at,
             "{} refuses a request because {} are under way, and there are {}", refused->server,
             refused->calls, edge.requests.size());
    } else if (const auto* away = event.as<lottery::UserSentAway>()) {
      expect(!pays(away->method, away->target), at, "{} is sent away with a request to {}",
             away->user, away->target);
      expect(has_refused_, at, "{} is sent away, and no edge has reported a refusal", away->user);
    } else if (const auto* started = event.as<lottery::AppStarted>()) {
      workers_.erase(started->server);
    } else if (const auto* call = event.as<lottery::BankCallOver>()) {
      on_call_over(at, outside.clock_of(call->worker), *call);
    } else if (const auto* opened = event.as<traffic::BreakerOpened>()) {
      on_opened(at, outside.clock_of(opened->caller), *opened);
    }
  }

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

  void on_passed(simnet::Time at, Clock now, const lottery::RequestPassedOn& passed) {
    if (pays(passed.method, passed.target)) {
      return;
    }
    Edge& edge = edges_[passed.edge];
    const bool is_read = passed.method != "POST";
    expect(100 * std::ssize(edge.requests) < (is_read ? 75 : 100) * edge.limit, at,
           "{} passes on {} {} with {} requests under way, and its limit is {}", passed.edge,
           passed.method, passed.target, edge.requests.size(), edge.limit);
    edge.requests[passed.number] = {is_read, now};
  }

  void on_over(simnet::Time at, Clock now, const lottery::RequestOver& over) {
    Edge& edge = edges_[over.edge];
    const bool is_busy = 2 * std::ssize(edge.requests) >= edge.limit;
    const auto request = edge.requests.extract(over.number);
    const bool counts = is_busy && !request.empty() && request.mapped().is_read;
    const Clock took = counts ? now - request.mapped().since : Clock();
    bool is_right = over.limit >= kLeastLimit && over.limit <= kGreatestLimit;
    if (!counts) {
      is_right = is_right && over.limit == edge.limit;
    } else if (took <= kQuickRead) {  // it rises by less than one at a time
      edge.quick_reads = over.limit == edge.limit ? edge.quick_reads + 1 : 0;
      is_right = is_right && over.limit >= edge.limit &&
                 (edge.quick_reads < 2 || over.limit == kGreatestLimit);
    } else {
      edge.quick_reads = 0;
      is_right =
          is_right && (took < kSlowRead || over.limit < edge.limit || over.limit == kLeastLimit);
    }
    expect(is_right, at, [&] {
      return fmt::format(
          "the limit of {} goes from {} to {} after {}", over.edge, edge.limit, over.limit,
          counts ? "a read of " + in_ms(took) : "a request that says nothing about it");
    });
    edge.limit = over.limit;
  }

  // An open breaker allows one call every five seconds, so five failed calls show that it was
  // closed. It reports its opening after the end of the call that causes it, and before the next
  // one.
  void on_call_over(simnet::Time at, Clock now, const lottery::BankCallOver& over) {
    Worker& worker = workers_[over.worker];
    worker.calls.push_back(
        {now - std::chrono::milliseconds(over.took_ms), now, over.answered != 0});
    while (now - worker.calls.front().ended > kPerhapsCounted) {
      worker.calls.pop_front();
    }
    const auto begun = std::ranges::count_if(
        worker.calls, [&](const BankCall& call) { return now - call.began < kSurelyCounted; });
    const bool all_fail = std::ranges::none_of(worker.calls, &BankCall::was_answered);
    const bool has_opened = worker.opened_at && now - *worker.opened_at <= kPerhapsCounted;
    expect(worker.unheeded == 0, at,
           "{} goes on calling the bank, although its last {} calls have failed", over.worker,
           worker.unheeded);
    worker.unheeded = all_fail && begun >= kCallsToOpen && !has_opened ? begun : 0;
  }

  void on_opened(simnet::Time at, Clock now, const traffic::BreakerOpened& opened) {
    Worker& worker = workers_[opened.caller];
    worker.opened_at = now;
    worker.unheeded = 0;
    const auto answers = std::ranges::count_if(worker.calls, &BankCall::was_answered);
    const auto all = std::ssize(worker.calls);
    expect(all >= kCallsToOpen && 2 * (all - answers) >= kCallsToOpen, at,
           "{} stops calling the bank, which has answered {} of its last {} calls", opened.caller,
           answers, all);
  }

  std::map<std::string, Edge> edges_;
  std::map<std::string, Worker> workers_;
  bool has_refused_ = false;  // any edge
};

template Checker make_property<Shedding>(const SharedEvidence&);

}  // namespace properties
