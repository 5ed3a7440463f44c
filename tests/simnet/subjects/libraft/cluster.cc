#include "tests/simnet/subjects/libraft/cluster.h"

#include <algorithm>

#include "tests/simnet/subjects/libraft/server.h"

namespace subject {
namespace {

constexpr std::int64_t kMinute_ms = 60'000;
const std::string kLast = "last";  // a command that proves that there is a leader again

}  // namespace

std::vector<trial::Step> draw_steps(simnet::Random& random) {
  std::vector<trial::Step> steps;
  for (std::int64_t at = 2'000; at < kMinute_ms; at += random.between(50, 500)) {
    steps.push_back({at, "command"});
  }
  for (const char* what : {"crash", "cut"}) {
    for (std::int64_t at = random.between(2'000, 6'000); at < kMinute_ms;
         at += random.between(500, 8'000)) {
      steps.push_back(
          {at,
           what,
           {{"server", random.between(1, kServers)}, {"for_ms", random.between(100, 5'000)}}});
    }
  }
  std::ranges::sort(steps, {},
                    [](const trial::Step& step) { return std::pair(step.at_ms, step.what); });
  return steps;
}

Cluster::Cluster(trial::Run& run, bool repaired)
    : run_(run), world_(run.world()), repaired_(repaired) {
  for (int id = 1; id <= kServers; ++id) {
    servers_.push_back(std::make_unique<Server>(*this, static_cast<raft_id>(id)));
    run.add({.name = "server-" + std::to_string(id),
             .program = [server = servers_.back().get()](simnet::Host&) {
               server->start();
               return std::shared_ptr<void>(server, [](Server* ended) { ended->crash(); });
             }});
  }
  world_.at(simnet::Time(), [this] { watch_leaders(); });
  for (std::int64_t at = kMinute_ms + 10'000; at < kMinute_ms + 20'000; at += 1'000) {
    world_.at(simnet::Time(std::chrono::milliseconds(at)), [this] { propose(kLast); });
  }
}

Cluster::~Cluster() = default;

void Cluster::tell(const Server& server, const std::string& what) {
  run_.tell(world_.host(static_cast<simnet::HostId>(server.id())), what);
}

void Cluster::act(const trial::Step& step) {
  if (step.what == "command") {
    propose("c" + std::to_string(++commands_));
    return;
  }
  const auto id = step.with.at("server").get<std::size_t>();
  const auto end = world_.now() + std::chrono::milliseconds(step.with.at("for_ms").get<int>());
  Server& server = *servers_.at(id - 1);
  if (step.what == "cut") {
    tell(server, "is cut off from the others");
    server.cut(true);
    world_.at(end, [&server] { server.cut(false); });
  } else if (server.up()) {
    tell(server, "dies");
    world_.host(static_cast<simnet::HostId>(id)).stop_until(simnet::StopKind::process, end);
  }
}

// Clients ask whoever says that it leads; the latest leader, if there are two.
void Cluster::propose(const std::string& command) {
  Server* leader = nullptr;
  for (const auto& server : servers_) {
    if (server->leads() && (leader == nullptr || server->term() > leader->term())) {
      leader = server.get();
    }
  }
  if (leader != nullptr) {
    if (command != kLast) {
      tell(*leader, "is given " + command);
    }
    leader->propose(command);
  }
}

// For each server: its role, whether its log is committed, and how its term and log differ from the
// latest ones.
void Cluster::report_state() {
  const auto last_of = [](const auto& server) {
    const std::vector<Entry>& log = server->entries();
    return std::pair(log.empty() ? 0 : log.back().term, log.size());
  };
  const std::vector<Entry>& latest = (*std::ranges::max_element(servers_, {}, last_of))->entries();
  const raft_term term = (*std::ranges::max_element(servers_, {}, &Server::term))->term();
  std::array<std::int64_t, kServers> states{};
  for (std::size_t i = 0; i < states.size(); ++i) {
    const Server& server = *servers_[i];
    const std::vector<Entry>& log = server.entries();
    std::size_t shared = std::min(log.size(), latest.size());
    while (shared > 0 && log[shared - 1].term != latest[shared - 1].term) {
      --shared;
    }
    for (const bool bit : {server.leads(), server.term() < term, server.committed() < log.size(),
                           shared < latest.size(), shared < log.size()}) {
      states.at(i) = 2 * states.at(i) + (bit ? 1 : 0);
    }
  }
  std::ranges::sort(states);
  run_.in_state({states[0], states[1], states[2]});
}

void Cluster::watch_leaders() {
  for (int i = 0; i < kServers; ++i) {
    if (const Server& server = *servers_[static_cast<std::size_t>(i)];
        server.leads() && leader_ != i) {
      leader_ = i;
      tell(server, "leads term " + std::to_string(server.term()) + " and has" + server.log());
    }
  }
  if (run_.wants_states()) {
    report_state();
  }
  world_.at(world_.now() + std::chrono::milliseconds(10), [this] { watch_leaders(); });
}

void Cluster::end() {
  const auto furthest = std::ranges::max_element(
      servers_, {}, [](const auto& server) { return server->applied().size(); });
  const std::vector<std::string>& log = (*furthest)->applied();
  for (const std::string& command : acknowledged_) {
    if (std::ranges::count(log, command) == 0) {
      run_.violated("no acknowledged command is lost", command + " is lost", {command});
      return;
    }
  }
  for (const auto& server : servers_) {
    if (!std::equal(server->applied().begin(), server->applied().end(), log.begin())) {
      run_.violated("all servers apply the same commands",
                    "server-" + std::to_string(server->id()) + " has applied others");
    }
  }
}

}  // namespace subject
