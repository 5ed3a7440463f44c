#include "properties/lottery/universe/universe.h"

#include <algorithm>
#include <utility>

#include "properties/lottery/replication/log_time.h"
#include "properties/lottery/universe/deployment.h"
#include "properties/lottery/universe/final_disk.h"
#include "properties/lottery/universe/garbled/garbled_replay.h"
#include "properties/lottery/universe/steady.h"
#include "system/lottery/protocol/player_events.h"
#include "system/replica/events.h"
#include "system/traffic/events.h"

namespace properties {
namespace {

constexpr std::uint64_t kEventsBetweenQuestions = 200'000;

Setup setup_of(const Scenario& scenario, const Workload& workload) {
  return {
      .admissions = scenario.admissions,
      .requests_per_server = scenario.requests_per_server,
      .is_slow = scenario.tick_ms > 200 || scenario.app_step_us > 15'000,
      .lacks_users = std::cmp_less(workload.intents(), scenario.users * scenario.intents_per_user),
      .adopts_provider = scenario.provider_from_s > 0,
      .begins_with_provider = scenario.size.payments && scenario.provider_from_s == 0};
}

// `machines` need not be constructed yet.
lottery::Deployment with(lottery::Machines& machines, lottery::Deployment deployment) {
  deployment.machines = &machines;
  return deployment;
}

}  // namespace

Universe::Universe(const Scenario& scenario, std::uint64_t seed, faults::Plan plan,
                   Workload workload)
    : scenario_(scenario),
      workload_(std::move(workload)),
      deployment_(with(machines_, deployment_of(scenario, seed))),
      world_(seed),
      machines_(world_),
      nemesis_(world_, std::move(plan)),
      outside_(world_, nemesis_, deployment_.sites, setup_of(scenario, workload_)) {
  const probe::Recording recording(probes_);
  const probe::ThresholdScope thresholds(scenario_.thresholds);
  oracle_.set_outside(outside_);
  if (scenario_.judges_outcomes_only) {
    oracle_.judge_outcomes_only();
  }
  set_links();
  add_servers();
  add_clients();
  add_phones();
  add_curious();
  add_players();
  add_inspector();
  add_drill();
  add_staff();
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
    ++emitted_[event.name()];
    if (event.as<replica::Elected>() != nullptr) {
      nemesis_.leads(emitter.name());
    }
    if (scenario_.curious > 0) {
      overheard_.note(event);
    }
    if (const auto* done = event.as<lottery::UserDone>()) {
      done_.insert(done->user);
    }
    if (const auto* asked = event.as<lottery::PlayerAsked>()) {
      done_.erase(asked->user);  // after a crash he begins again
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
      books_[emitter.name()] = {emitter.incarnation(), recovered->books};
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
    commands_.add(oracle_.reference(), on_probe_);
    if (states_) {
      states_->observe(event, oracle_.reference());
    }
    if (watcher_ != nullptr && !violated_ && unsafe()) {
      notice_violation();
    }
  };
  envs_.push_back(std::make_unique<sim_env::SimEnv>(host, std::move(observer)));
  return *envs_.back();
}

store::Database* Universe::books_of(const std::string& host) {
  const auto opened = books_.find(host);
  const simnet::Host& machine = *world_.find(host);
  const bool is_open =
      opened != books_.end() && machine.up() && machine.incarnation() == opened->second.first;
  return is_open ? opened->second.second : nullptr;
}

std::size_t Universe::replicas_behind() const {
  const Reference& reference = oracle_.reference();
  return lottery::ledger_members(deployment_.sites).size() -
         static_cast<std::size_t>(std::ranges::count_if(
             reference.replicas(),
             [&](const auto& replica) { return replica.second >= reference.committed_index(); }));
}

bool Universe::awaits(const Draw& draw) const {
  return !draw.commitment.empty() && draw.state != DrawState::settled &&
         !(is_stepped_ && draw.numbers_at_us() > sim_env::unix_us(world_.now()));
}

std::string Universe::unfinished() const {
  const ReferenceLedger& state = oracle_.reference().state();
  const std::int64_t unsettled = oracle_.reference().rows_of_the_bank() - state.settled_sequence();
  const std::size_t users = workload_.users.size() + static_cast<std::size_t>(scenario_.players);
  std::string text;
  const auto add = [&text](std::int64_t left, const std::string& what) {
    if (left > 0) {
      text += (text.empty() ? "" : ", ") + std::to_string(left) + " " + what;
    }
  };
  const auto waiting = std::ranges::find_if(
      workload_.users, [this](const User& user) { return !done_.contains(user.name); });
  add(static_cast<std::int64_t>(users) - static_cast<std::int64_t>(done_.size()),
      "of " + std::to_string(users) + " users are not finished" +
          (waiting == workload_.users.end() ? "" : " (" + waiting->name + " first)"));
  add(static_cast<std::int64_t>(script_.steps.size() - script_.done),
      "steps of staff are not done");
  add(static_cast<std::int64_t>(state.open_purchases().size()), "purchases are open");
  add(unsettled, "rows of the bank are not settled");
  add(std::ssize(state.open_payments()), "payments are open at the provider");
  add(std::ssize(oracle_.reference().unread_rows()), "rows of the provider are not read");
  add(std::ranges::count_if(state.draws(),
                            [this](const auto& draw) { return awaits(draw.second); }),
      "draws are not settled");
  add(static_cast<std::int64_t>(replicas_behind()), "replicas are behind");
  add(std::ranges::count_if(
          voteless_,
          [&](const std::string& host) { return !nemesis_.excuses_loss(host, standing_); }),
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

// While it exists, the probes, thresholds and tracepoints of this process are those of the run.
class Universe::Running {
 public:
  explicit Running(Universe& own)
      : recording_(own.probes_),
        thresholds_(own.scenario_.thresholds),
        monitors_([&own](const probe::Tracepoint& point) {
          own.oracle_.observe(own.world_.now(), point);
          if (own.watcher_ != nullptr && own.world_.running_host() != nullptr) {
            own.watcher_->on_tracepoint(own.world_.now(), own.world_.running_host()->name(), point);
          }
        }) {
    if (!std::exchange(own.has_started_, true)) {
      own.sqlite_steps_before_ = sqlite::steps();
      own.nemesis_.start();
    }
  }

 private:
  const probe::Recording recording_;
  const probe::ThresholdScope thresholds_;
  const probe::TracepointScope monitors_;
};

bool Universe::run_until(const std::function<bool()>& is_reached, simnet::Duration interval,
                         simnet::Time limit) {
  const Running running(*this);
  is_stepped_ = true;
  while (!is_reached()) {
    if (world_.now() >= limit) {
      return false;
    }
    world_.run_until(world_.now() + interval);
  }
  return true;
}

Report Universe::run(const std::function<bool(const Progress&)>& keep_going) {
  const Running running(*this);
  const simnet::Time end_of_faults =
      is_stepped_ ? world_.now() : simnet::Time(std::chrono::seconds(scenario_.duration_s));
  const simnet::Time end_of_grace = end_of_faults + std::chrono::seconds(scenario_.grace_s);
  bool going = advance(end_of_faults, keep_going);
  if (going) {
    nemesis_.heal();
  }
  while (going && !has_old_records_ && world_.now() < end_of_grace && !(settled_ = unfinished().empty())) {
    going = advance(world_.now() + std::chrono::seconds(1), keep_going);
  }
  before_the_end_();
  // These are taken before the final check, which stops the hosts and opens the disks.
  const simnet::WorldStatistics hosts = world_.statistics();
  const Cost spent = cost();
  ProbeCounts probes = probe_counts(probes_, world_, nemesis_.struck());
  commands_.add_to(probes);
  oracle_.excuses().add_to(probes);
  if (going && !settled_ && waits_.empty()) {
    waits_ = waits();
  }
  judge_the_end(going && !has_old_records_);
  for (const auto& [name, hits] : probes_.by_name()) {
    if (name.starts_with("guard.")) {  // tests/guards counts those of the garbled commands too
      probes[name] = hits;
    }
  }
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
  cost.sqlite_steps = sqlite::steps() - sqlite_steps_before_;
  return cost;
}

void Universe::watch(Watcher& watcher) {
  watcher_ = &watcher;
  nemesis_.set_observer([this](const faults::Fault& fault, bool strikes) {
    watcher_->on_fault(world_.now(), fault, strikes);
  });
  oracle_.set_reader(
      [this](simnet::Time at, const Evidence& evidence) { watcher_->on_books(at, evidence); });
  listen_to_probes();
}

void Universe::listen_to_probes() {
  probes_.watch_all([this](std::string_view name) {
    if (world_.running_host() == nullptr) {  // the final check hits probes too
      return;
    }
    if (on_probe_) {
      on_probe_(name);
    }
    if (watcher_ != nullptr) {
      watcher_->on_probe(world_.now(), world_.running_host()->name(), name);
    }
  });
}

void Universe::cover(std::function<void(std::string_view)> on_probe,
                     std::function<void(std::uint64_t)> on_state) {
  on_probe_ = std::move(on_probe);
  listen_to_probes();
  states_.emplace(std::move(on_state));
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
  return !property.is_muted() && (faultless() || !property.without_faults_only()) &&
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
      left.excused = nemesis_.excuses_loss(replica.host, standing_);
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
  for (const auto& [id, draw] : oracle_.reference().state().draws()) {
    if (is_stepped_ && draw.state != DrawState::settled && !awaits(draw)) {
      final.draws_not_awaited.insert(id);
    }
  }
  final.excusing_faults = outside_.faults_that_lose_data();
  // The many runs of a scene with aimed faults would all have much the same log.
  const bool has_stray_facts =
      scenario_.scene && std::ranges::none_of(nemesis_.plan().faults, [](const auto& fault) {
        return fault.at_call.has_value();
      });
  if ((scenario_.has_garbled_input || has_stray_facts) && healed) {
    final.garbled = (has_stray_facts ? replay_with_stray_facts : replay_garbled)(
        oracle_.reference().log(), simnet::StreamKey(0).child(world_.seed()).child("garbled"));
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
    if (has_old_records_ && property->id().front() == 'L') {  // no work may get done
      report.properties.push_back(
          {std::string(property->id()), std::string(property->statement()), 0, {}, false});
      continue;
    }
    report.properties.push_back({std::string(property->id()), std::string(property->statement()),
                                 property->checks(), property->violations(), judges(*property)});
    const bool violated = !property->violations().empty();
    (property->id().front() == 'L' ? liveness : safety) |= violated;
  }
  report.aborts = world_.aborts();
  for (const simnet::Abort& stop : world_.fail_stops()) {
    const bool is_refusal = has_old_records_ && std::ranges::count(voters_, stop.host, &simnet::Host::name) != 0;
    if (is_refusal || nemesis_.excuses_stop(stop.host, stop.at)) {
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
  report.outcomes = nemesis_.outcomes();
  report.network = world_.network().statistics();
  report.emitted = {emitted_.begin(), emitted_.end()};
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
