#include "tests/traces/search/toy_system.h"

#include <csignal>
#include <cstdio>
#include <ctime>

#include "faults/swarm.h"
#include "properties/engine/search/aimed/watch.h"
#include "simnet/calls/log.h"
#include "simnet/net.h"
#include "traces/story/call_messages.h"
#include "traces/story/recorder.h"
#include "traces/story/retold.h"

namespace toy {
namespace {

namespace net = simnet::net;
using net::ip::tcp;
using std::chrono::seconds;

constexpr std::uint16_t kPort = 80;
constexpr std::string_view kRequest = "POST /pay HTTP/1.1\r\nContent-Length: 0\r\n\r\n";
constexpr std::string_view kAnswer = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
constexpr auto kResult = net::as_tuple(net::use_awaitable);
constexpr seconds kFaultsLast{3};
const std::vector kKinds{faults::Kind::reset};

struct Till {
  bool forgets_payments = false;
  int payments = 0;
};

net::awaitable<void> take_payments(simnet::Host* host, Till* till) {
  tcp::acceptor acceptor(host->executor(), {tcp::v4(), kPort});
  for (;;) {
    auto accepting = acceptor.async_accept(kResult);
    auto [refused, client] = co_await std::move(accepting);
    std::string request;
    auto reading = net::async_read_until(client, net::dynamic_buffer(request), "\r\n\r\n", kResult);
    const auto [error, bytes] = co_await std::move(reading);
    if (error) {
      continue;
    }
    till->payments = till->forgets_payments ? till->payments + 1 : 1;
    net::steady_timer printer(host->executor(), std::chrono::milliseconds(500));
    auto printing = printer.async_wait(kResult);
    co_await std::move(printing);
    auto writing = net::async_write(client, net::buffer(kAnswer), kResult);
    co_await std::move(writing);
  }
}

net::awaitable<void> pay(simnet::Host* host, tcp::endpoint till) {
  for (bool is_answered = false; !is_answered;) {
    net::steady_timer pause(host->executor(), seconds(1));
    auto waiting = pause.async_wait(kResult);
    co_await std::move(waiting);
    tcp::socket socket(host->executor());
    auto connecting = socket.async_connect(till, kResult);
    co_await std::move(connecting);
    auto writing = net::async_write(socket, net::buffer(kRequest), kResult);
    co_await std::move(writing);
    std::string answer;
    auto reading = net::async_read_until(socket, net::dynamic_buffer(answer), "\r\n\r\n", kResult);
    const auto [error, bytes] = co_await std::move(reading);
    is_answered = !error;
  }
}

void add_hosts(simnet::World& world, Till& till) {
  simnet::Host& server = world.add_host({.name = "till", .region = "here"});
  server.set_program([&till](simnet::Host& host) {
    net::co_spawn(host.executor(), take_payments(&host, &till), net::detached);
    return std::shared_ptr<void>();
  });
  const tcp::endpoint address(server.address(), kPort);
  world.add_host({.name = "client", .region = "here"}).set_program([address](simnet::Host& host) {
    net::co_spawn(host.executor(), pay(&host, address), net::detached);
    return std::shared_ptr<void>();
  });
}

traces::Verdict verdict_of(const simnet::World& world, const Till& till) {
  traces::Verdict verdict;
  verdict.at_us = traces::microseconds(world.now());
  verdict.digest = world.digest().value();
  if (till.payments > 1) {
    verdict.outcome = traces::Outcome::safety_violated;
    verdict.property = "a bill is paid once";
    verdict.message = "the bill is paid again";
  }
  return verdict;
}

void keep_busy(double for_s) {
  const std::clock_t began = std::clock();
  while (static_cast<double>(std::clock() - began) / CLOCKS_PER_SEC < for_s) {
  }
}

class ToySystem final : public runs::System {
 public:
  explicit ToySystem(const Options& options) : options_(options) {
    about.name = about.program = "toy";
    about.scenarios = {{.name = "toy", .default_search = fuzz::SearchMode::aimed}};
    about.reader = [](const faults::Json&, const std::string&) {
      traces::Names names;
      names.plan.hosts = {"till", "client"};
      names.workload = [](const faults::Json&, const std::string&) {};
      names.free_properties = true;
      return names;
    };
    about.project = {.file = "toy.yaml", .member = "toy"};  // so that its stored traces are retried
    aim::Targets targets;
    targets.services = {{.name = "till", .machines = {"till"}, .kinds = kKinds},
                        {.name = "client", .machines = {"client"}, .is_client = true}};
    about.aiming = std::make_shared<fuzz::Aiming>(fuzz::Aiming{.scenes = {std::move(targets)}});
  }

  traces::Trace draw(const fuzz::Task& task) const override {
    traces::Trace trace;
    trace.seed = task.seed;
    trace.scenario = {{"name", "toy"}, {"duration_s", kFaultsLast.count()}, {"grace_s", 10}};
    trace.workload = {{"steps", faults::Json::array()}};
    faults::SwarmTargets targets;
    targets.servers = {"till"};
    targets.clients = {"client"};
    trace.plan = task.aimed.value_or(faults::draw_plan(
        simnet::StreamKey(task.seed), targets,
        {.duration_ms = kFaultsLast.count() * 1000, .kind_off_percent = 0, .kinds = kKinds}));
    return trace;
  }

  runs::Played play(const runs::Replay& replay) const override {
    if (options_.kill_switch != nullptr && std::remove(options_.kill_switch) == 0) {
      (void)std::raise(SIGKILL);
    }
    keep_busy(options_.busy_s);
    runs::Played played{.trace = replay.trace};
    const traces::Redactor no_secrets;
    Till till{.forgets_payments = options_.forgets_payments};
    simnet::World world(replay.trace.seed);
    add_hosts(world, till);
    faults::Nemesis nemesis(world, replay.trace.plan);

    calls::Log log;
    story::Recorder recorder([&](std::string_view bytes, std::uint16_t, bool) {
      return story::as_text(bytes, no_secrets);
    });
    recorder.add_host({.name = "till", .role = "server", .region = ""});
    recorder.add_host({.name = "client", .role = "user", .region = ""});
    recorder.watch(world, nemesis);
    recorder.record_calls(log, [&](story::Story& story) { describe_calls(story, no_secrets); });
    aim::Watch watch(world, no_secrets);
    watch.report_to(nemesis, [] { return false; });
    nemesis.set_observer([&](const faults::Fault& fault, bool strikes) {
      recorder.add_fault(world.now(), fault, strikes);
      watch.on_fault(fault, strikes);
    });
    const traces::Between between =
        replay.how.between ? replay.how.between : [](const traces::LiveRun&, simnet::Time) {};
    const traces::LiveRun live{.world = world, .nemesis = nemesis};
    world.set_between([&](simnet::Time next) { between(live, next); });

    nemesis.start();
    for (const auto& host : world.hosts()) {
      host->boot();
    }
    const simnet::Time calm(seconds(replay.trace.scenario.at("duration_s")));
    world.run_until(calm);
    nemesis.release();
    for (const auto& host : world.hosts()) {
      host->boot();
    }
    world.run_until(calm + seconds(replay.trace.scenario.at("grace_s")));
    between(live, simnet::Time::max());

    played.trace.verdict = verdict_of(world, till);
    played.outcomes = nemesis.outcomes();
    if (replay.watched) {
      played.seen = watch.seen(*replay.watched, calm);
    }
    if (replay.tells) {
      add_violation(played.trace.verdict, recorder.story());
      played.retold =
          std::make_shared<story::Retold>(story::Retold{.story = recorder.finish({}, world.now())});
    }
    for (const auto& host : world.hosts()) {
      host->stop(simnet::StopKind::process);
    }
    world.set_tap(nullptr);
    return played;
  }

 private:
  static void add_violation(const traces::Verdict& verdict, story::Story& story) {
    if (runs::is_failure(verdict)) {
      story::Violation& violation = story.violations.emplace_back();
      violation.at_us = violation.last_us = verdict.at_us;
      violation.property = violation.statement = verdict.property;
      violation.what = verdict.message;
    }
  }

  const Options options_;
};

}  // namespace

std::shared_ptr<runs::System> system_with(const Options& options) {
  return std::make_shared<ToySystem>(options);
}

}  // namespace toy
