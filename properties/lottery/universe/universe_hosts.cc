// The machines of a universe, what runs on them, and the links between them.
#include <algorithm>
#include <map>
#include <utility>

#include "properties/lottery/universe/calls.h"
#include "properties/lottery/universe/deployment.h"
#include "properties/lottery/universe/folder_mishaps.h"
#include "properties/lottery/universe/inspector.h"
#include "properties/lottery/universe/universe.h"
#include "system/lottery/simulated/client/client.h"
#include "system/lottery/simulated/client/curious.h"
#include "system/lottery/simulated/client/phones.h"
#include "system/lottery/simulated/player/clerk.h"
#include "system/lottery/simulated/player/holder.h"
#include "system/lottery/simulated/player/player.h"
#include "system/lottery/simulated/player/tester.h"
#include "system/lottery/simulated/staff/drill.h"
#include "system/lottery/simulated/staff/provider_contract.h"
#include "system/lottery/simulated/staff/scripted_staff.h"

namespace properties {
namespace {

simnet::LinkOptions link(std::int64_t base_us, std::int64_t jitter_us, std::int64_t tail_ms) {
  simnet::LinkOptions options;
  options.latency_base = std::chrono::microseconds(base_us);
  options.latency_jitter = std::chrono::microseconds(jitter_us);
  options.tail_extra = std::chrono::milliseconds(tail_ms);
  return options;
}

// What runs on the machine of a user who wants nothing.
struct Nobody {};

std::vector<env::Endpoint> desks_of(const std::vector<lottery::Site>& sites) {
  std::vector<env::Endpoint> desks = lottery::http_endpoints(sites, lottery::Role::app);
  for (env::Endpoint& desk : desks) {
    desk.port = lottery::kDeskPort;
  }
  return desks;
}

}  // namespace

void Universe::set_links() {
  simnet::Network& network = world_.network();
  network.set_call_namer(name_call);
  network.set_default_link(link(200, 100, 5));
  network.set_region_link("east", "centre", link(4'000, 1'000, 40));
  network.set_region_link("west", "centre", link(6'000, 1'000, 40));
  network.set_region_link("east", "west", link(9'000, 2'000, 40));
  for (const std::string& home : scenario_.homes()) {
    network.set_region_link(home, "bank", link(20'000, 8'000, 150));
  }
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

void Universe::watch_drops(simnet::Host& host) {
  host.disk().on_drop(
      [this](std::string_view file) { oracle_.file_is_dropped(world_.now(), file); });
}

std::shared_ptr<void> Universe::start_server(simnet::Host& host, env::Env& env,
                                             const lottery::Site& site) {
  if (awaits_old_records_ && site.role == lottery::Role::ledger) {
    return std::make_shared<Nobody>();
  }
  delete_files_by_mishap(host, env);
  if (host.setting(kLogDowngraded, 0) != 0) {
    host.disk().on_drop({});  // S53 judges the order in which a server drops its files
    downgrade_log(host, env);
    watch_drops(host);
  }
  if (host.setting(kDatabaseDeleted, 0) != 0) {
    oracle_.disk_was_lost(static_cast<std::int64_t>(site.replica), false);
  }
  // A copy from before the bootstrap counts as a lost disk, of which one can be survived.
  if (host.setting(kFolderMoved, 0) != 0 &&
      (oracle_.reference().committed_index() > 0 || with_copies_.copies.empty())) {
    with_copies_.copies.insert(site.name);
    return lottery::start(env, with_copies_, site);
  }
  const bool is_early =
      site.role == lottery::Role::app &&
      world_.now() < simnet::Time(std::chrono::seconds(scenario_.provider_from_s));
  return lottery::start(env, is_early ? without_provider_ : deployment_, site);
}

void Universe::add_servers() {
  if (scenario_.provider_from_s > 0) {
    without_provider_ = deployment_;
    without_provider_.payments.reset();
  }
  for (const lottery::Site& site : deployment_.sites) {
    simnet::Host& host = world_.add_host({site.name, site.region});
    if (site.role == lottery::Role::app) {
      host.set_task_cost(std::chrono::microseconds(scenario_.app_step_us));
    }
    if (site.role == lottery::Role::ledger && !site.learner && !site.joins_later) {
      voters_.push_back(&host);
    }
    if (lottery::traits_of(site.role).disk != lottery::Disk::nothing) {
      watch_drops(host);
    }
    env::Env& env = make_env(host);
    host.set_program(
        [this, &env, &site](simnet::Host& own) { return start_server(own, env, site); });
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

// `number`: the user's index in the workload.
simnet::Host::Program Universe::client(simnet::Host& host, std::size_t number) {
  const User& user = workload_.users[number];
  lottery::ClientOptions options;
  options.user = user.name;
  options.edges = edges_for(host);
  options.draws = draw_names();
  options.sku = scenario_.game.kind == lottery::kSpecial ? kSku : std::string(lottery::kLucky);
  options.arrives_after = std::chrono::milliseconds(user.arrives_ms);
  options.collects = user.collects;
  options.awaits_more = scenario_.is_scripted && !user.collects;
  options.meets_provider = scenario_.size.payments;
  options.sets_limits = scenario_.has_limits;
  env::Env& env = make_env(host);
  return [this, &env, options, number](simnet::Host&) -> std::shared_ptr<void> {
    lottery::ClientOptions own = options;
    own.intents = workload_.users[number].intents;
    if (watcher_ != nullptr) {
      own.on_answer = [this](const std::string& target, const rpc::HttpResponse* answer,
                             env::Duration took) { watcher_->on_answer(target, answer, took); };
    }
    auto client = lottery::Client::start(env, std::move(own));
    clients_[options.user] = client;
    return client;
  };
}

// In a scripted run, a browser starts when its user arrives. So it makes no difference whether the
// user was known from the start.
void Universe::start_client(simnet::Host& host, std::size_t user) {
  host.set_program(client(host, user));
  if (scenario_.is_scripted) {
    world_.at(simnet::Time(std::chrono::milliseconds(workload_.users[user].arrives_ms)),
              [&host] { host.boot(); });
  } else {
    host.boot();
  }
}

void Universe::add_user(User user) {
  simnet::Host& host = *world_.find(user.name);
  workload_.users.push_back(std::move(user));
  start_client(host, workload_.users.size() - 1);
}

void Universe::add_intent(const std::string& user, lottery::Intent intent) {
  std::ranges::find(workload_.users, user, &User::name)->intents.push_back(intent);
  done_.erase(user);
  if (const auto client = clients_[user].lock()) {
    client->add(std::move(intent));
  }
}

void Universe::add_step(lottery::StaffStep step) {
  workload_.steps.push_back(step);
  script_.steps.push_back(std::move(step));
  if (const auto staff = staff_.lock()) {
    staff->wake();
  }
}

void Universe::add_staff() {
  if (scenario_.is_scripted) {
    simnet::Host& host = world_.add_host({kStaffHost, deployment_.sites.front().region});
    host.set_program([this, &env = make_env(host)](simnet::Host&) {
      const lottery::ScriptedStaffOptions options{
          .ledger = lottery::ledger_members(deployment_.sites),
          .desks = desks_of(deployment_.sites),
          .draws = draw_names()};
      auto staff = std::make_shared<lottery::ScriptedStaff>(env, options, script_);
      staff_ = staff;
      return staff;
    });
    host.boot();
  }
}

// A user who is not in the workload still has a machine, on which nothing runs. So the numbers and
// addresses of all hosts stay the same, and faults may strike the machine.
void Universe::add_clients() {
  std::map<std::string, std::size_t> users;
  for (const User& user : workload_.users) {
    users.emplace(user.name, users.size());
  }
  const std::vector<std::string> homes = scenario_.homes();
  std::size_t next = 0;
  for (const std::string& name : scenario_.clients()) {
    simnet::Host& host = world_.add_host({name, homes[next++ % homes.size()]});
    const auto user = users.find(name);
    if (user != users.end()) {
      start_client(host, user->second);
      continue;
    }
    host.set_program([](simnet::Host&) { return std::make_shared<Nobody>(); });
    if (!scenario_.is_scripted) {
      host.boot();
    }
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
        static_cast<std::size_t>(scenario_.curious_pause_ms),
        std::chrono::seconds(scenario_.duration_s),
        &overheard_};
    host.set_program([&env = make_env(host), options](simnet::Host&) -> std::shared_ptr<void> {
      return lottery::Curious::start(env, options);
    });
    host.boot();
  }
}

void Universe::add_players() {
  const std::vector<std::string> homes = scenario_.homes();
  const std::vector<std::string> names = scenario_.player_hosts();
  std::size_t number = 0;
  for (const std::string& name : names) {
    simnet::Host& host = world_.add_host({name, homes[number++ % homes.size()]});
    const bool plays = name.starts_with("player-");
    const lottery::PersonOptions options{
        name,
        lottery::http_endpoints(deployment_.sites, lottery::Role::edge),
        std::chrono::seconds(plays ? scenario_.draw_closes_at_s(scenario_.draws)
                                   : scenario_.duration_s),
        static_cast<std::size_t>(scenario_.resend_percent),
        lottery::http_endpoints(deployment_.sites, lottery::Role::app),
        {names.begin(), names.begin() + scenario_.players}};
    const auto start = plays                         ? &lottery::start_person<lottery::Player>
                       : name.starts_with("holder-") ? &lottery::start_person<lottery::Holder>
                       : name.starts_with("clerk-")  ? &lottery::start_person<lottery::Clerk>
                                                     : &lottery::start_person<lottery::Tester>;
    host.set_program(
        [&env = make_env(host), options, start](simnet::Host&) { return start(env, options); });
    host.boot();
  }
}

void Universe::add_inspector() {
  if (scenario_.has_garbled_input) {
    simnet::Host& host = world_.add_host({kInspectorHost, deployment_.sites.front().region});
    host.set_program([this, &env = make_env(host)](simnet::Host&) {
      return start_inspector(env, deployment_.sites);
    });
    host.boot();
  }
}

void Universe::add_drill() {
  if (!scenario_.scene || scenario_.scene->drill == lottery::DrillKind::none) {
    return;
  }
  lottery::DrillOptions options{
      .kind = scenario_.scene->drill,
      .begins_after = std::chrono::seconds(scenario_.scene->drill_at_s),
      .ledger = lottery::ledger_members(deployment_.sites),
      .desks = desks_of(deployment_.sites),
      .bank = lottery::http_endpoints(deployment_.sites, lottery::Role::bank).front(),
      .payments = deployment_.payments,
      .customer = scenario_.clients().front(),
      .on_old_records = [this] { world_.at(world_.now(), [this] { start_ledgers(); }); }};
  simnet::Host& host = world_.add_host({kDrillHost, deployment_.sites.front().region});
  host.set_program([&env = make_env(host), options](simnet::Host&) -> std::shared_ptr<void> {
    if (options.kind == lottery::DrillKind::contract && options.payments) {
      return std::make_shared<lottery::ProviderContract>(env, *options.payments,
                                                         options.begins_after);
    }
    return std::make_shared<lottery::Drill>(env, options);
  });
  host.boot();
}

void Universe::start_ledgers() {
  if (std::exchange(awaits_old_records_, false)) {
    for (const lottery::LedgerMember& member : lottery::ledger_members(deployment_.sites)) {
      world_.find(member.host)->stop_until(simnet::StopKind::process, world_.now());
    }
  }
}

}  // namespace properties
