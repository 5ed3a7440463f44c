#include "traces/trial/engine/aimed_snapshots.h"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "system/text/json_text.h"
#include "traces/trial/engine/boots.h"

namespace trial {
namespace {

constexpr std::size_t kMostServers = 12;
constexpr std::size_t kNotedCalls_bytes = 16 << 20;
// One snapshot lies before the first call of a client, which has loaded its program by then. Others
// lie 32, 128 and so on calls later, so that a few serve all runs of a seed.
constexpr std::size_t kFirstStep_calls = 32;
constexpr std::size_t kStepFactor = 4;

// The members by which a fault names a call.
auto noted_members(auto& told) {
  auto& call = told.call;
  return std::tie(told.at_ns, call.caller, call.callee, call.operation, call.serving,
                  call.request_number, call.writes);
}

std::vector<aim::Watch::Told> calls_from(const faults::Json& json) {
  std::vector<aim::Watch::Told> calls;
  for (const faults::Json& members : json) {
    std::size_t next = 0;
    std::apply([&](auto&... each) { (members.at(next++).get_to(each), ...); },
               noted_members(calls.emplace_back()));
  }
  return calls;
}

// 0: no client makes one.
std::size_t first_call_of_client(const std::vector<aim::Watch::Told>& calls,
                                 const aim::Targets& targets) {
  const auto first = std::ranges::find_if(calls, [&](const aim::Watch::Told& told) {
    return std::ranges::any_of(targets.services, [&](const aim::Service& service) {
      return service.is_client && std::ranges::count(service.machines, told.call.caller) != 0;
    });
  });
  return first == calls.end() ? 0 : static_cast<std::size_t>(first - calls.begin());
}

}  // namespace

AimedSnapshots::AimedSnapshots() : owner_(getpid()), noted_calls_(kNotedCalls_bytes) {}

void AimedSnapshots::end_servers() {
  if (owner_ != getpid()) {
    return;
  }
  for (const Server& server : servers_) {
    server.requests.hang_up();
  }
  for (const Server& server : servers_) {
    while (server.child != 0 && waitpid(server.child, nullptr, 0) < 0 && errno == EINTR) {
    }
  }
  chosen_ = nullptr;
  servers_.clear();
}

void AimedSnapshots::note_calls(std::uint64_t seed, const std::vector<aim::Watch::Told>& calls) {
  faults::Json json = faults::Json::array();
  for (const aim::Watch::Told& told : calls) {
    json.push_back(noted_members(told));
  }
  noted_calls_.add(std::to_string(seed), traces::dumped(json));
}

// Those before the first fault of the task, the earliest first.
std::vector<simnet::Time> AimedSnapshots::moments_for(const fuzz::Task& task,
                                                      const aim::Targets& targets) {
  std::vector<aim::Watch::Told>& calls = calls_[task.seed];
  if (calls.empty()) {
    calls = calls_from(
        faults::Json::parse(noted_calls_.find(std::to_string(task.seed)).value_or("[]")));
  }
  const std::size_t untouched = aim::count_before_faults(calls, task.aimed.value());
  std::vector<simnet::Time> moments;
  const std::size_t first = first_call_of_client(calls, targets);
  for (std::size_t step = 0; first + step <= untouched && first + step < calls.size();
       step = std::max(kFirstStep_calls, step * kStepFactor)) {
    moments.emplace_back(simnet::Duration(calls[first + step].at_ns - 1));
  }
  return moments;
}

const AimedSnapshots::Server* AimedSnapshots::latest_server(std::uint64_t seed,
                                                            simnet::Time until) const {
  const Server* latest = nullptr;
  for (const Server& server : servers_) {
    if (server.seed == seed && server.at <= until &&
        (latest == nullptr || server.at > latest->at)) {
      latest = &server;
    }
  }
  return latest;
}

const AimedSnapshots::Server& AimedSnapshots::add_server(const fuzz::Task& task, simnet::Time at,
                                                         const AimedRunner& runner) {
  const Server* const earlier = latest_server(task.seed, at);
  std::pair<traces::Channel, traces::Channel> ends = traces::Channel::make();
  ends.first.keep_in_workers();
  pid_t child = 0;
  if (earlier != nullptr) {
    fork_server(earlier->requests, at, ends.second);
  } else {
    child = start_server(task, at, runner, ends.second);
  }
  return servers_.emplace_back(
      Server{.seed = task.seed, .at = at, .requests = std::move(ends.first), .child = child});
}

std::shared_ptr<void> AimedSnapshots::prepare(const fuzz::Task& task, const AimedRunner& runner) {
  std::shared_ptr<void> lease = lease_.lock();
  if (!lease) {
    lease = std::shared_ptr<AimedSnapshots>(this, std::mem_fn(&AimedSnapshots::end_servers));
    lease_ = lease;
  }
  choose_server(task, runner);
  return lease;
}

void AimedSnapshots::choose_server(const fuzz::Task& task, const AimedRunner& runner) {
  prepared_ = task;
  chosen_ = nullptr;
  const Setup setup = runner.setup_for(task);
  const Play how{.seed = task.seed};
  Boots* const boots = setup.boots();
  if (boots == nullptr || !setup.watched || task.coverage_from_ms ||
      !boots->has_snapshot_for(setup, how) ||
      !wait_for_calls_from(boots->boot_of(setup, how).value(), task.aimed.value())) {
    return;
  }
  // A snapshot costs about as much as it saves one run, so only the second run that could use it
  // has it made.
  std::optional<simnet::Time> wanted;
  for (const simnet::Time at : moments_for(task, *setup.watched)) {
    wanted = demands_.emplace(task.seed, at).second ? wanted : at;
    chosen_ = latest_server(task.seed, at);
  }
  const bool has_room = servers_.size() < std::min(kMostServers, boots->room_for_snapshots());
  if (wanted && (chosen_ == nullptr || chosen_->at < *wanted) && has_room) {
    chosen_ = &add_server(task, *wanted, runner);
  }
}

std::optional<runs::PlayedSeed> AimedSnapshots::play(const fuzz::Task& task,
                                                     const AimedRunner& runner) const {
  if (chosen_ == nullptr || task != prepared_) {
    return std::nullopt;
  }
  return play_at_server(chosen_->requests, task, runner.setup_for(task));
}

}  // namespace trial
