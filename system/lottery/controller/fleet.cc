#include "system/lottery/controller/fleet.h"

#include <algorithm>
#include <utility>

#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/fleet.h"
#include "system/probe/probe.h"
#include "system/rpc/binary.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr env::Duration kEdgePatience = std::chrono::milliseconds(800);
constexpr env::Duration kProviderPatience = std::chrono::milliseconds(600);
// Between telling the edges and stopping the machine: two rounds of the planner.
constexpr env::Duration kNotice = std::chrono::seconds(6);
// Servers are ready so long before they are needed (AWS calls it SchedulingBufferTime).
constexpr env::Duration kBuffer = std::chrono::seconds(10);

}  // namespace

Fleet::Fleet(env::Env& env, FleetOptions options)
    : env_(env),
      options_(std::move(options)),
      edges_(env, traffic::equals(options_.edges)),
      asking_(env),
      provider_(env, traffic::equals(options_.provider)),
      measured_(options_.edges.size()),
      admissions_(options_.admissions, options_.edges.size()),
      scaler_(options_.limits) {}

void Fleet::take_over() {
  measured_.assign(measured_.size(), {});
  admissions_ = Admissions(options_.admissions, options_.edges.size());
  scaler_ = Scaler(options_.limits);
  running_.clear();
  told_ = 0;
  dismissed_at_ = {};
  wanted_ = 0;
}

env::awaitable<void> Fleet::exchange(std::int64_t generation, std::vector<std::string> spares) {
  std::vector<std::int64_t> waiting;
  for (const Measured& edge : measured_) {
    waiting.push_back(edge.waiting);
  }
  const std::vector<std::int64_t> shares = admissions_.share_out(waiting, env_.now());
  FleetOrder order{generation, std::move(spares),
                   std::chrono::duration_cast<std::chrono::milliseconds>(kHere).count(), 0,
                   connected()};
  for (std::size_t edge = 0; edge < measured_.size(); ++edge) {
    order.admissions = shares[edge];
    std::string frame = rpc::pack(order);
    asking_.spawn(ask(edge, std::move(frame)));
  }
  co_await asking_.join(env_.now() + 2 * kEdgePatience);
}

std::int64_t Fleet::connected() const {
  std::int64_t sum = 0;
  for (const Measured& edge : measured_) {
    sum += edge.connected;
  }
  return sum;
}

env::awaitable<void> Fleet::ask(std::size_t edge, std::string frame) {
  const traffic::FrameCaller::Outcome answer =
      co_await edges_.ask(edge, std::move(frame), env_.now() + kEdgePatience);
  Measured& measured = measured_[edge];
  measured.answered = false;
  if (!answer.response || answer.response->empty()) {
    probe::hit<"controller.edge_did_not_answer">();
    measured.connected = 0;  // whoever was there is on his way to another edge
    co_return;
  }
  try {
    const LoadReport report = rpc::unpack<LoadReport>(*answer.response);
    users_.add(report, env_.now());
    note(measured, report);
  } catch (const rpc::CodecError&) {
  }
}

// After a restart the edge counts from zero again.
void Fleet::note(Measured& edge, const LoadReport& report) {
  const env::Instant now = env_.now();
  const std::int64_t ms =
      std::chrono::duration_cast<std::chrono::milliseconds>(now - edge.at).count();
  const bool comparable = edge.at != env::Instant() && ms > 0;
  if (comparable) {
    const std::int64_t more =
        report.requests >= edge.requests ? report.requests - edge.requests : report.requests;
    edge.per_second = (1000 * more + ms - 1) / ms;
  }
  edge.requests = report.requests;
  edge.waiting = report.waiting;
  edge.connected = report.connected;
  edge.at = now;
  edge.answered = comparable;  // one count says nothing about how fast requests come
}

// The most requests per second that the past lets expect until a server that is ordered now is
// ready, and for a while after that.
std::int64_t Fleet::expected() const {
  const DemandHistory& history = options_.history;
  if (history.past.empty()) {
    return 0;
  }
  const std::int64_t now_us = env::to_unix_us(env_.wall_now());
  const std::int64_t left_s = (history.closes_at_us - now_us) / 1'000'000;
  const auto ahead = std::chrono::duration_cast<std::chrono::seconds>(options_.boot_time + kBuffer);
  const auto slices = static_cast<std::int64_t>(history.past.front().requests.size());
  std::int64_t most = 0;
  for (std::int64_t slice = 0; slice < slices; ++slice) {
    const std::int64_t begins_s = left_s - (slices - slice) * history.slice_s;  // from now
    if (begins_s > ahead.count() || begins_s + history.slice_s <= 0) {
      continue;
    }
    std::vector<PastDraw> past;
    for (const DemandHistory::Draw& draw : history.past) {
      past.push_back({draw.jackpot, 1 + draw.requests[static_cast<std::size_t>(slice)]});
    }
    most = std::max(most, forecast_demand(past, 1, history.jackpot));
  }
  // Forecasts err, and peaks are short. Nobody knows what a jackpot does that there never was.
  const bool record = std::ranges::all_of(
      history.past, [&](const auto& draw) { return draw.jackpot < history.jackpot; });
  return most * (record ? 6 : 5) / 4 / history.slice_s;
}

std::vector<std::string> Fleet::decide(std::vector<std::string> spares) {
  Demand demand;
  for (const Measured& edge : measured_) {
    demand.now += edge.per_second;
    demand.complete = demand.complete && edge.answered;
  }
  demand.expected = expected();
  const FleetLimits& limits = scaler_.limits();
  const std::int64_t before = limits.floor + static_cast<std::int64_t>(spares.size());
  const std::int64_t servers = scaler_.decide(before, demand, env_.now());
  const auto wanted = static_cast<std::size_t>(servers - limits.floor);
  probe::hit_if<"controller.more_servers">(servers > before);
  probe::hit_if<"controller.fewer_servers">(servers < before);
  FleetPlanned planned;
  planned.planner = env_.host_name();
  planned.users = users();
  planned.before = before;
  planned.servers = servers;
  planned.floor = limits.floor;
  planned.requests_per_server = limits.requests_per_server;
  planned.complete = demand.complete ? 1 : 0;
  planned.connected = connected();
  planned.measured = demand.now;
  planned.expected = demand.expected;
  planned.most = limits.most;
  env_.emit(planned);
  spares.assign(options_.spares.begin(),
                options_.spares.begin() + static_cast<std::ptrdiff_t>(wanted));
  return spares;
}

env::awaitable<void> Fleet::enact(std::int64_t generation, std::vector<std::string> spares) {
  if (options_.provider.empty()) {
    co_return;
  }
  if (spares.size() < wanted_) {
    dismissed_at_ = env_.now();
  }
  wanted_ = spares.size();
  const bool wait = spares.size() < running_.size() && env_.now() < dismissed_at_ + kNotice;
  std::vector<std::string> run = wait ? running_ : std::move(spares);
  if (told_ != 0 && run == running_) {
    co_return;
  }
  const FleetRequest body{generation, run};
  rpc::HttpRequest request{"PUT", "/v1/fleet", {}, rpc::encode(body)};
  const traffic::HttpCaller::Outcome answer =
      co_await provider_.ask(0, std::move(request), env_.now() + kProviderPatience);
  if (answer.response && answer.response->status == 200) {
    told_ = generation;
    running_ = std::move(run);
  } else {
    probe::hit<"controller.provider_did_not_accept">();  // the next round asks again
  }
}

}  // namespace lottery
