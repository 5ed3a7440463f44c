#include "system/serve/house/house.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <filesystem>
#include <map>
#include <utility>

#include "system/lottery/protocol/sha256.h"
#include "system/rpc/serve.h"
#include "system/serve/backup_offer.h"
#include "system/serve/currency.h"
#include "system/serve/office.h"
#include "system/serve/origin.h"
#include "system/serve/shop_file.h"

namespace serve {
namespace {

constexpr std::int64_t kSecond_us = 1'000'000;

lottery::Deployment deployment_of(const Plan& plan, const HouseOptions& options) {
  const Secrets& secrets = plan.secrets;
  lottery::Deployment deployment;
  deployment.sites = plan.sites;
  deployment.secret = secrets.servers;
  deployment.seed_secret = secrets.seeds;
  deployment.calendar = lottery::six_digits(secrets.draw_every_s * kSecond_us);
  deployment.beacon = {secrets.beacon, deployment.calendar.beacon_period_us, secrets.last_round};
  deployment.requests_per_server = plan.requests_per_server;
  deployment.machines = options.machines;
  deployment.calendar.uses_quicknet = options.uses_quicknet;
  deployment.beacon.relay = {options.relay.host, options.relay.port};
  deployment.offer_backups = offer_backups;
  deployment.ledger.measure_disk = [folder = options.folder](lottery::FiguresView& figures) {
    std::error_code unknown;
    const std::filesystem::space_info space = std::filesystem::space(folder, unknown);
    figures.free_bytes = static_cast<std::int64_t>(space.available);
    figures.all_bytes = static_cast<std::int64_t>(space.capacity);
  };
  if (options.payments) {
    deployment.payments = options.payments->options;
    if (std::optional<lottery::KeyTerms>& key = deployment.payments->key) {
      key->has_live_mark = std::filesystem::exists(options.folder + "/" + kLiveMark);
    }
    // This secret stays the same in a restore.
    deployment.payments->lottery =
        lottery::hex_of(lottery::sha256("payments " + secrets.seeds)).substr(0, 12);
    // Together the app servers of an idle lottery then make about 1,500 reads a month.
    const auto apps = std::ranges::count(plan.sites, lottery::Role::app, &lottery::Site::role);
    deployment.payments->idle_list_every =
        std::max<env::Duration>(deployment.payments->list_every, apps * std::chrono::minutes(30));
  }
  // In one process DataFolder::require_log() answers for bank and auditor.
  deployment.guards_bootstrap = !plan.gates.empty() || options.payments;
  deployment.ledger.tolerates_another_lottery = options.is_new_lottery;
  if (plan.gates.empty()) {
    // Nobody else votes, so the only replica need not wait long before it leads. And nobody follows
    // who might need older entries.
    deployment.ledger.tick = std::chrono::milliseconds(20);
    deployment.ledger.keep_entries = 0;
    deployment.ledger.compact_every = 256;
  } else {
    // A replica that was away for less than about a minute of a busy evening gets what it lacks
    // entry by entry; after longer, the whole books.
    deployment.ledger.keep_entries = 4096;
  }
  return deployment;
}

// The order in which servers start; they end the other way round.
int rank(lottery::Role role) {
  switch (role) {
    case lottery::Role::ledger:
      return 0;
    case lottery::Role::edge:
      return 3;
    case lottery::Role::app:
      return 2;
    default:
      return 1;
  }
}

// Whether the server waits for its disk at each change. (A provider stores a few bytes when it
// rents a machine.)
bool lives_on_its_disk(lottery::Role role) {
  return role == lottery::Role::ledger || role == lottery::Role::bank ||
         role == lottery::Role::auditor;
}

env::awaitable<void> hang_up(env::Stream /*stream*/) { co_return; }

// The operators' page connects to each server. These two have no port of their own.
void show_life(env::Env& env, lottery::Role role) {
  if (role == lottery::Role::controller || role == lottery::Role::backoffice) {
    rpc::serve_streams(env, lottery::kHttpPort, hang_up);
  }
}

}  // namespace

House::House(real::Loop& io, HouseOptions options)
    : io_(io),
      options_(std::move(options)),
      folder_(options_.folder),
      plan_(options_.plan ? *options_.plan
                          : plan_alone(folder_.secrets(new_secrets(options_.draw_every_s)))),
      rights_(plan_.sites, kOffice),
      shop_(std::make_shared<lottery::Shop>(
          options_.shop_file.empty() ? lottery::Shop() : read_shop(options_.shop_file))),
      metrics_(options_.folder),
      deployment_(deployment_of(plan_, options_)) {
  std::vector<const lottery::Site*> sites;
  for (const lottery::Site& site : deployment_.sites) {
    if (std::ranges::count(plan_.here, site.name) != 0) {
      sites.push_back(&site);
    }
  }
  std::ranges::sort(
      sites, {}, [](const lottery::Site* site) { return std::pair(rank(site->role), site->name); });
  require_log();
  keep_currency(options_.folder, options_.currency);
  for (const lottery::Site* site : sites) {
    add_host(*site);
  }
  find_copies();
  join_others();
  open_hatches();
  open_website();
  network_.add_website(options_.relay);
  if (options_.payments) {
    make_known(options_.payments->provider, network_);
  }
  guard_servers();
  open_office();
  for (const auto& server : servers_) {
    if (failure().empty()) {  // else nothing more is stored: see DataFolder::require_log()
      server->service = lottery::start(server->env, deployment_, server->site);
      show_life(server->env, server->site.role);
    }
  }
  for (const auto& server : servers_) {
    if (failure().empty() && lives_on_its_disk(server->site.role)) {
      try {
        adopt(options_.folder, server->site.name,
              plan_.secrets);  // a ledger has noted a copy by now
      } catch (const StartError& error) {
        failed(server->site.name, error.what());
      }
    }
  }
  for (const auto& thread : threads_) {
    thread->start();
  }
}

real::Loop& House::loop_for(const lottery::Site& site) {
  if (!lives_on_its_disk(site.role)) {
    return io_;
  }
  threads_.push_back(std::make_unique<real::OwnThread>(
      [this, name = site.name](const std::string& why) { failed(name, why); }));
  return threads_.back()->loop();
}

House::Running& House::add_host(const lottery::Site& site) {
  real::RealOptions here{
      site.name,
      folder_.folder_of(site.name),
      [this](std::string_view host, const env::EventRef& event) { heard(host, event); },
      {}};
  real::Loop& loop = loop_for(site);
  here.end = [this, name = site.name, &loop](std::string_view reason) {
    if (reason.empty()) {
      env::asio::post(io_, [this, name] { ended(name); });
    } else {
      loop.stop();
      failed(name, reason);
    }
  };
  servers_.push_back(std::make_unique<Running>(loop, network_, std::move(here), site));
  return *servers_.back();
}

void House::require_log() const {
  if (!plan_.gates.empty()) {
    return;  // the other replicas have the log, too
  }
  for (const lottery::Site& site : deployment_.sites) {
    if (site.role == lottery::Role::ledger) {
      folder_.require_log(site.name);
    }
  }
}

void House::find_copies() {
  std::map<lottery::Role, std::string> folders;
  for (const auto& server : servers_) {
    const lottery::Site& site = server->site;
    if (lives_on_its_disk(site.role)) {
      if (is_copy(options_.folder, site.name, plan_.secrets)) {
        deployment_.copies.insert(site.name);
      }
      folders[site.role] = folder_.folder_of(site.name);
    }
  }
  if (plan_.gates.empty()) {
    require_same_age(folders.at(lottery::Role::ledger), folders.at(lottery::Role::bank));
    if (!options_.payments) {
      require_no_provider(folders.at(lottery::Role::ledger));
    }
  }
}

// A file system without sockets is no reason to sell nothing: `drawproof backup` then says that it
// reaches nobody.
void House::open_hatches() {
  for (const auto& server : servers_) {
    const bool has_desk = server->site.role == lottery::Role::app;
    if (plan_.gates.empty() && (has_desk || lives_on_its_disk(server->site.role))) {
      network_.open_hatch(server->env.executor(),
                          {server->site.name, has_desk ? lottery::kDeskPort : kBackupPort},
                          hatch_of(options_.folder, server->site.name));
    }
  }
}

House::~House() {
  for (const auto& thread : threads_) {
    thread->stop();
  }
  io_.end();
  for (const auto& thread : threads_) {
    thread->loop().end();
  }
}

std::string House::failure() const {
  const std::lock_guard lock(failing_);
  return failure_;
}

void House::heard(std::string_view host, const env::EventRef& event) {
  metrics_.count(host, event);
  if (options_.observer) {
    const std::lock_guard lock(observing_);
    options_.observer(host, event);
  }
}

void House::failed(const std::string& server, std::string_view reason) {
  {
    const std::lock_guard lock(failing_);
    failure_ = failure_.empty() ? server + ": " + std::string(reason) : failure_;
  }
  io_.stop();
}

void House::ended(const std::string& server) {
  const auto found =
      std::ranges::find(servers_, server, [](const auto& each) { return each->site.name; });
  (*found)->over = true;
  drain_next();
}

void House::drain() {
  if (draining_ == kNone) {
    drain_next();
  }
}

// All servers of one rank together, once those that need them have ended.
void House::drain_next() {
  const auto last = std::ranges::find(servers_.rbegin(), servers_.rend(), false,
                                      [](const auto& server) { return server->over; });
  if (last == servers_.rend()) {
    io_.stop();
    return;
  }
  const int next = rank((*last)->site.role);
  if (next == draining_) {
    return;
  }
  draining_ = next;
  for (const auto& server : servers_) {
    if (rank(server->site.role) == next) {
      server->env.terminate();
    }
  }
}

}  // namespace serve
