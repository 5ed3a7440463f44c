#include "properties/universe/universe.h"

#include <algorithm>
#include <utility>

#include "properties/log_time.h"
#include "properties/universe/deployment.h"
#include "properties/universe/final_disk.h"
#include "properties/universe/steady.h"
#include "system/lottery/client/client.h"
#include "system/lottery/client/curious.h"
#include "system/lottery/client/phones.h"
#include "system/replica/events.h"
#include "system/traffic/events.h"

namespace properties {
namespace {

constexpr std::uint64_t kEventsBetweenQuestions = 200'000;

simnet::LinkOptions link(std::int64_t base_us, std::int64_t jitter_us, std::int64_t tail_ms) {
  simnet::LinkOptions options;
  options.latency_base = std::chrono::microseconds(base_us);
  options.latency_jitter = std::chrono::microseconds(jitter_us);
  options.tail_extra = std::chrono::milliseconds(tail_ms);
  return options;
}

// `machines` need not be constructed yet.
lottery::Deployment with(lottery::Machines& machines, lottery::Deployment deployment) {
  deployment.machines = &machines;
  return deployment;
}

// What runs on the machine of a user who wants nothing.
struct Nobody {};

}  // namespace

faults::Plan draw_plan(const Scenario& scenario, std::uint64_t seed) {
  const simnet::StreamKey randomness = simnet::StreamKey(0).child(seed).child("swarm");
  faults::Plan plan = faults::draw_plan(randomness, scenario.swarm_targets(),
                                        {scenario.duration_s * 1000, scenario.faults_per_kind,
                                         scenario.kind_off_percent, scenario.fault_kinds});
  for (const faults::Fault& fault : scenario.faults) {
    faults::insert(plan, fault);
  }
  for (const Mood& mood : scenario.moods) {
    faults::Fault fault;
    fault.kind = faults::Kind::setting;
    fault.for_ms = scenario.duration_s * 1000;
    fault.hosts = {mood.host};
    fault.name = mood.setting;
    fault.value = mood.value;
    plan.faults.insert(plan.faults.begin(), std::move(fault));
  }
  return plan;
}

Universe::Universe(const Scenario& scenario, std::uint64_t seed, faults::Plan plan,
                   Workload workload)
    : scenario_(scenario),
      workload_(std::move(workload)),
      deployment_(with(machines_, deployment_of(scenario, seed))),
      world_(seed),
      machines_(world_),
      nemesis_(world_, std::move(plan)),
      outside_(world_, nemesis_, deployment_.sites) {
  const probe::Recording recording(probes_);
  oracle_.set_outside(outside_);
  set_links();
  add_servers();
  add_clients();
  add_phones();
  add_curious();
  for (const std::string& name : nemesis_.awaited()) {
    probes_.watch(name, [this, name] {
      if (const simnet::Host* host = world_.running_host()) {
        nemesis_.reached(name, host->name());
      }
    });
  }
}

// The hosts' processes must end before the environments and the oracle that they use.
Universe::~Universe() {
  for (const auto& host : world_.hosts()) {
    host->stop(simnet::StopKind::process);
  }
}

void Universe::set_links() {
  simnet::Network& network = world_.network();
  network.set_default_link(link(200, 100, 5));
  network.set_region_link("east", "centre", link(4'000, 1'000, 40));
  network.set_region_link("west", "centre", link(6'000, 1'000, 40));
  network.set_region_link("east", "west", link(9'000, 2'000, 40));
  for (const char* region : {"east", "centre", "west"}) {
    network.set_region_link(region, "bank", link(4'000, 2'000, 40));
    network.set_region_link(region, "abroad", link(20'000, 5'000, 80));
    for (const std::string& home : scenario_.homes()) {
      const bool near = home == "home" || home.ends_with(region);
      network.set_region_link(home, region,
                              near ? link(12'000, 8'000, 150) : link(20'000, 8'000, 150));
    }
  }
}

std::int64_t Universe::most_clocks_us() const {
  std::vector<std::int64_t> errors_us;
  for (simnet::Host* const host : voters_) {
    errors_us.push_back(std::chrono::duration_cast<std::chrono::microseconds>(
                            host->clock().wall_offset(world_.now()))
                            .count());
  }
  std::ranges::sort(errors_us, std::greater());
  return sim_env::unix_us(world_.now()) + errors_us.at(errors_us.size() / 2);
}

env::Env& Universe::make_env(simnet::Host& host) {
  auto observer = [this](simnet::Host& emitter, const env::EventRef& event) {
    if (watcher_ != nullptr) {
      watcher_->on_event(world_.now(), emitter.name(), event);
    }
    ++emitted_[std::string(event.name())];
    if (event.as<replica::Elected>() != nullptr) {
      nemesis_.leads(emitter.name());
    }
    if (scenario_.curious > 0) {
      overheard_.note(event);
    }
    if (const auto* done = event.as<lottery::UserDone>()) {
      done_.insert(done->user);
    }
    if (const auto* repeated = event.as<lottery::UserRepeated>()) {
      ++(repeated->why == "retry" ? retries_ : double_presses_);
    }
    if (const auto* over = event.as<traffic::ServerAnswered>()) {
      served_[over->server] += static_cast<std::uint64_t>(over->answered);
    }
    if (const auto* opened = event.as<replica::Opened>(); opened && opened->distrusted_up_to != 0) {
      voteless_.insert(emitter.name());
    } else if (opened != nullptr || event.as<replica::LogTrusted>() != nullptr) {
      voteless_.erase(emitter.name());
    }
    if (const auto* kept = event.as<lottery::NotificationKept>()) {
      audited_ = std::max(audited_, kept->sequence);
    }
    if (const auto* recovered = event.as<lottery::LedgerRecovered>()) {
      const std::uint64_t losses = emitter.disk().stats().disk_losses;
      if (std::exchange(disk_losses_[recovered->node], losses) < losses) {
        const auto site =
            std::ranges::find(deployment_.sites, emitter.name(), &lottery::Site::name);
        oracle_.disk_was_lost(recovered->node, site->learner || site->joins_later);
      }
    }
    if (event.as<lottery::EntryCommitted>() != nullptr) {
      const MostClocks clocks{most_clocks_us()};
      oracle_.observe(world_.now(), env::EventRef::of(clocks));
    }
    oracle_.observe(world_.now(), event);
    commands_.add(oracle_.reference());
    if (watcher_ != nullptr && !violated_ && unsafe()) {
      notice_violation();
    }
  };
  envs_.push_back(std::make_unique<sim_env::SimEnv>(host, std::move(observer)));
  return *envs_.back();
}

void Universe::add_servers() {
  for (const lottery::Site& site : deployment_.sites) {
    simnet::Host& host = world_.add_host({site.name, site.region});
    if (site.role == lottery::Role::app) {
      host.set_task_cost(std::chrono::microseconds(scenario_.app_step_us));
    }
    if (site.role == lottery::Role::ledger && !site.learner && !site.joins_later) {
      voters_.push_back(&host);
    }
    env::Env& env = make_env(host);
    host.set_program(
        [this, &env, &site](simnet::Host&) { return lottery::start(env, deployment_, site); });
    host.boot();
  }
}

// The edges as a user's host sees them; Scenario::homes() says where it is.
std::vector<traffic::Target> Universe::edges_for(const simnet::Host& host) const {
  const std::size_t dash = host.region().find('-');
  return lottery::edges_near(deployment_.sites,
                             dash == std::string::npos ? "" : host.region().substr(dash + 1));
}

std::vector<std::string> Universe::draw_names() const {
  std::vector<std::string> names;
  for (std::int64_t number = 1; number <= scenario_.draws; ++number) {
    names.push_back(scenario_.draw_name(number));
  }
  return names;
}

simnet::Host::Program Universe::phones(simnet::Host& host, std::size_t number) {
  lottery::PhonesOptions options{scenario_.phones_of(number), edges_for(host), draw_names()};
  env::Env& env = make_env(host);
  return [&env, options](simnet::Host&) -> std::shared_ptr<void> {
    return lottery::Phones::start(env, options);
  };
}

simnet::Host::Program Universe::client(simnet::Host& host, const User& user) {
  lottery::ClientOptions options;
  options.user = user.name;
  options.edges = edges_for(host);
  options.draws = draw_names();
  options.sku = scenario_.game.kind == lottery::kSpecial ? kSku : std::string(lottery::kLucky);
  options.arrives_after = std::chrono::milliseconds(user.arrives_ms);
  options.intents = user.intents;
  options.collects = user.collects;
  env::Env& env = make_env(host);
  return [this, &env, options](simnet::Host&) -> std::shared_ptr<void> {
    lottery::ClientOptions own = options;
    if (watcher_ != nullptr) {
      own.on_answer = [this](const std::string& target, const rpc::HttpResponse* answer,
                             env::Duration took) { watcher_->on_answer(target, answer, took); };
    }
    return lottery::Client::start(env, std::move(own));
  };
}

// A user who is not in the workload still has a machine, on which nothing runs. So the numbers and
// addresses of all hosts stay the same, and faults may strike the machine.
void Universe::add_clients() {
  std::map<std::string, const User*> users;
  for (const User& user : workload_.users) {
    users.emplace(user.name, &user);
  }
  const std::vector<std::string> homes = scenario_.homes();
  std::size_t next = 0;
  for (const std::string& name : scenario_.clients()) {
    simnet::Host& host = world_.add_host({name, homes[next++ % homes.size()]});
    const auto user = users.find(name);
    if (user != users.end()) {
      host.set_program(client(host, *user->second));
    } else {
      host.set_program([](simnet::Host&) { return std::make_shared<Nobody>(); });
    }
    host.boot();
  }
}

void Universe::add_phones() {
  const std::vector<std::string> homes = scenario_.homes();
  std::size_t number = 0;
  for (const std::string& name : scenario_.phone_hosts()) {
    simnet::Host& host = world_.add_host({name, homes[number % homes.size()]});
    host.set_program(phones(host, number++));
    host.boot();
  }
}

void Universe::add_curious() {
  const std::vector<std::string> homes = scenario_.homes();
  std::size_t number = 0;
  for (const std::string& name : scenario_.curious_hosts()) {
    simnet::Host& host = world_.add_host({name, homes[number++ % homes.size()]});
    const lottery::CuriousOptions options{
        name,
        lottery::http_endpoints(deployment_.sites, lottery::Role::edge),
        lottery::http_endpoints(deployment_.sites, lottery::Role::beacon).front(),
        deployment_.beacon.period_us,
        draw_names(),
        scenario_.admissions > 0,
        std::chrono::seconds(scenario_.duration_s),
        &overheard_};
    host.set_program([&env = make_env(host), options](simnet::Host&) -> std::shared_ptr<void> {
      return lottery::Curious::start(env, options);
    });
    host.boot();
  }
}

std::size_t Universe::replicas_behind() const {
  const Reference& reference = oracle_.reference();
  return lottery::ledger_members(deployment_.sites).size() -
         static_cast<std::size_t>(std::ranges::count_if(
             reference.replicas(),
             [&](const auto& replica) { return replica.second >= reference.committed_index(); }));
}

// What is not finished yet; empty when the universe is at rest.
std::string Universe::unfinished() const {
  const ReferenceLedger& state = oracle_.reference().state();
  const std::int64_t unsettled = oracle_.reference().rows_of_the_bank() - state.settled_sequence();
  const std::size_t users = workload_.users.size();
  std::string text;
  const auto add = [&text](std::int64_t left, const std::string& what) {
    if (left > 0) {
      text += (text.empty() ? "" : ", ") + std::to_string(left) + " " + what;
    }
  };
  add(static_cast<std::int64_t>(users) - static_cast<std::int64_t>(done_.size()),
      "of " + std::to_string(users) + " users are not finished");
  add(static_cast<std::int64_t>(state.open_purchases().size()), "purchases are open");
  add(unsettled, "rows of the bank are not settled");
  add(std::ranges::count_if(state.draws(),
                            [](const auto& draw) {
                              return !draw.second.commitment.empty() &&
                                     draw.second.state != DrawState::settled;
                            }),
      "draws are not settled");
  add(static_cast<std::int64_t>(replicas_behind()), "replicas are behind");
  const faults::Standing standing = scenario_.swarm_targets().as_minority;
  add(std::ranges::count_if(
          voteless_,
          [&](const std::string& host) { return !nemesis_.excuses_loss(host, standing); }),
      "replicas may not vote yet");
  add(state.outbox().told() - audited_, "notifications are not in the auditor's journal");
  add(static_cast<std::int64_t>(oracle_.audience().behind(state)),
      "phones do not show the latest result");
  return text;
}

void Universe::notice_violation() {
  violated_ = true;
  waits_ = waits();
  watcher_->on_violation(world_.now());
}

bool Universe::unsafe() const {
  return std::ranges::any_of(oracle_.properties(), [](const auto& property) {
    return property->id().front() != 'L' && !property->violations().empty();
  });
}

bool Universe::advance(simnet::Time until, const std::function<bool(const Progress&)>& keep_going) {
  while (world_.now() < until) {
    const simnet::Time next = std::min(until, world_.now() + std::chrono::seconds(1));
    world_.run_until(next, kEventsBetweenQuestions);
    if (keep_going && !keep_going({world_.now(), until, world_.digest().events(), unsafe()})) {
      return false;
    }
  }
  return true;
}

Report Universe::run(const std::function<bool(const Progress&)>& keep_going) {
  const probe::Recording recording(probes_);
  sqlite_steps_before_ = store::sqlite_steps();
  nemesis_.start();
  const simnet::Time end_of_faults{std::chrono::seconds(scenario_.duration_s)};
  const simnet::Time end_of_grace = end_of_faults + std::chrono::seconds(scenario_.grace_s);
  bool going = advance(end_of_faults, keep_going);
  if (going) {
    nemesis_.heal();
  }
  while (going && world_.now() < end_of_grace && !(settled_ = unfinished().empty())) {
    going = advance(world_.now() + std::chrono::seconds(1), keep_going);
  }
  // These are taken before the final check, which stops the hosts and opens the disks.
  const simnet::WorldStatistics hosts = world_.statistics();
  const Cost spent = cost();
  ProbeCounts probes = probe_counts(probes_, world_, nemesis_.struck());
  commands_.add_to(probes);
  if (going && !settled_ && waits_.empty()) {
    waits_ = waits();
  }
  judge_the_end(going);
  Report result = report(!going);
  result.hosts = hosts;
  result.cost = spent;
  result.probes = std::move(probes);
  return result;
}

Cost Universe::cost() {
  Cost cost;
  cost.purchases = oracle_.reference().state().purchases().size();
  cost.events = world_.digest().events();
  cost.packets = world_.network().statistics().sent;
  for (const auto& host : world_.hosts()) {
    cost.disk_calls += host->disk().stats().calls;
  }
  cost.log_entries = static_cast<std::uint64_t>(oracle_.reference().committed_index());
  cost.sqlite_steps = store::sqlite_steps() - sqlite_steps_before_;
  return cost;
}

void Universe::watch(Watcher& watcher) {
  watcher_ = &watcher;
  nemesis_.set_observer([this](const faults::Fault& fault, bool strikes) {
    watcher_->on_fault(world_.now(), fault, strikes);
  });
  oracle_.set_reader(
      [this](simnet::Time at, const Evidence& evidence) { watcher_->on_books(at, evidence); });
}

void Universe::record() {
  world_.set_journal(&journal_);
  world_.tape().record();
}

simnet::Recording Universe::recording() const {
  return {journal_.events(), world_.tape().recorded()};
}

std::vector<std::string> Universe::host_names() const {
  std::vector<std::string> names;
  for (const auto& host : world_.hosts()) {
    names.push_back(host->name());
  }
  return names;
}

// Whether no fault struck. That an operator restarts app servers and edges is none.
bool Universe::faultless() const {
  bool none = true;
  nemesis_.for_each_spell([&](const faults::Fault& fault, simnet::Time, simnet::Time) {
    none = none && fault.kind == faults::Kind::restart &&
           std::ranges::all_of(fault.hosts, [](const std::string& host) {
             return host.starts_with("app-") || host.starts_with("edge-");
           });
  });
  return none;
}

// Whether this universe gives the property anything to judge.
bool Universe::judges(const Property& property) const {
  return (faultless() || !property.without_faults_only()) &&
         (property.checks() > 0 || !property.waits_for_its_case());
}

void Universe::judge_the_end(bool healed) {
  for (const auto& host : world_.hosts()) {
    host->stop(simnet::StopKind::process);
  }
  nemesis_.release();
  FinalState final{world_.now(),
                   {},
                   healed,
                   faultless(),
                   unfinished(),
                   scenario_.foreseen,
                   steady_times(nemesis_, scenario_, world_.now())};
  const faults::Standing standing = scenario_.swarm_targets().as_minority;
  std::vector<std::unique_ptr<FinalDisk>> disks;
  std::string unreadable;
  for (const lottery::LedgerMember& replica : lottery::ledger_members(deployment_.sites)) {
    world_.find(replica.host)->disk().power_on();
    try {
      disks.push_back(std::make_unique<FinalDisk>(static_cast<std::int64_t>(replica.id),
                                                  "/" + std::string(replica.host),
                                                  world_.vfs().name()));
      FinalReplica left = disks.back()->state(
          oracle_.reference().most_applied(static_cast<std::int64_t>(replica.id)));
      left.books = scenario_.archive_after_s != 0 ? disks.back()->all_rows() : left.books;
      left.excused = nemesis_.excuses_loss(replica.host, standing);
      final.replicas.push_back(std::move(left));
    } catch (const store::Error& error) {
      unreadable = error.what();
    }
  }
  if (final.replicas.empty()) {
    world_.aborts().push_back(
        {world_.now(), "ledger", "no disk of it can be read at the end: " + unreadable});
    return;
  }
  oracle_.finish(final);
  if (keeps_draw_records_) {
    draw_records_ = read_draw_records(*final.furthest().books);
  }
}

Report Universe::report(bool interrupted) {
  Report report;
  bool liveness = false;
  bool safety = false;
  for (const auto& property : oracle_.properties()) {
    report.properties.push_back({std::string(property->id()), std::string(property->statement()),
                                 property->checks(), property->violations(), judges(*property)});
    const bool violated = !property->violations().empty();
    (property->id().front() == 'L' ? liveness : safety) |= violated;
  }
  report.aborts = world_.aborts();
  for (const simnet::Abort& stop : world_.fail_stops()) {
    if (nemesis_.excuses_stop(stop.host, stop.at)) {
      ++report.excused_stops;
    } else {
      report.fail_stops.push_back(stop);
    }
  }
  report.unreadable = oracle_.unreadable();
  const bool ended = !report.aborts.empty() || !report.fail_stops.empty();
  report.verdict = safety        ? Verdict::safety_violated
                   : ended       ? Verdict::aborted
                   : liveness    ? Verdict::liveness_violated
                   : interrupted ? Verdict::interrupted
                                 : Verdict::holds;
  report.whole = !interrupted;
  report.digest = world_.digest().value();
  report.checkpoints = world_.digest().checkpoints();
  report.events = world_.digest().events();
  report.end = world_.now();
  report.settled = settled_;
  report.tally = oracle_.tally();
  report.faults = nemesis_.struck();
  report.idle = nemesis_.idle();
  report.network = world_.network().statistics();
  report.emitted = emitted_;
  report.served = served_;
  report.pulse = oracle_.pulse();
  report.phones = oracle_.audience().phones();
  report.slowest_news = oracle_.audience().longest_spread();
  report.last_fault = nemesis_.last_end();
  report.draw_records = std::move(draw_records_);
  report.waits = std::move(waits_);
  report.users = workload_.users.size();
  report.intents = workload_.intents();
  report.double_presses = double_presses_;
  report.retries = retries_;
  return report;
}

}  // namespace properties
