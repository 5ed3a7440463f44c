#include "system/lottery/deployment/start.h"

#include <utility>

#include "system/bank/api_bank.h"
#include "system/env/async.h"
#include "system/lottery/app/app.h"
#include "system/lottery/auditor/auditor.h"
#include "system/lottery/backoffice/desk.h"
#include "system/lottery/backoffice/opener.h"
#include "system/lottery/bank/bank.h"
#include "system/lottery/controller/planner.h"
#include "system/lottery/edge/edge.h"
#include "system/lottery/machines/provider.h"
#include "system/lottery/payments/cashier.h"
#include "system/lottery/payments/stripe.h"
#include "system/lottery/protocol/events.h"
#include "system/lottery/simulated/staff/operator.h"
#include "system/lottery/worker/worker.h"

namespace lottery {
namespace {

WorkerOptions worker_options(const Deployment& deployment) {
  const auto at = [&](Role role) { return http_endpoints(deployment.sites, role).front(); };
  return {ledger_members(deployment.sites),
          at(Role::bank),
          deployment.bank,
          {at(Role::auditor), at(Role::beacon), deployment.seed_secret}};
}

// An app server with a worker in its process, which makes the bank calls of the payments that the
// server takes. With a payment provider a cashier makes them, and the worker finishes those that
// began at the bank within.
class AppServer {
 public:
  static std::shared_ptr<AppServer> start(env::Env& env, const Deployment& deployment) {
    auto server = std::make_shared<AppServer>(env, deployment);
    server->worker_.start();
    if (server->cashier_) {
      server->cashier_->start();
    }
    const AppStarted started{std::string(env.host_name())};
    env.emit(started);
    return server;
  }

  AppServer(env::Env& env, const Deployment& deployment)
      : env_(env),
        worker_(env, worker_options(deployment)),
        provider_(deployment.payments ? std::make_unique<Stripe>(env, *deployment.payments)
                                      : nullptr),
        cashier_(provider_ ? std::make_unique<Cashier>(env, ledger_members(deployment.sites),
                                                       *provider_, *deployment.payments)
                           : nullptr),
        desk_(
            env, ledger_members(deployment.sites), provider_.get(),
            [this] { return provider_ ? provider_->health() : worker_.health(); },
            deployment.seed_secret),
        app_(App::start(
            env, {deployment.secret, ledger_members(deployment.sites), bank_caller(),
                  [this](rpc::HttpRequest request) { return desk_.answer(std::move(request)); },
                  deployment.screen ? deployment.screen(env) : Screen()})) {}

  env::awaitable<void> drain(env::Instant deadline) {
    co_await app_->drain(deadline);
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(deadline - env_.now());
    const ServerEnded ended{std::string(env_.host_name()), app_->unanswered(), left.count()};
    env_.emit(ended);
    co_await desk_.drain(deadline);
    if (cashier_) {
      co_await cashier_->drain(deadline);
    }
    co_await worker_.drain(deadline);
  }

 private:
  BankCaller bank_caller() {
    if (!cashier_) {
      return {[this] { return worker_.lease(); },
              [this](const auto& reply, env::Instant /*asked*/) { worker_.take_leased(reply); }};
    }
    return {[this] { return cashier_->lease(); },
            [this](const auto& reply, env::Instant asked) { cashier_->take_leased(reply, asked); },
            [this](env::Instant deadline) { return cashier_->is_ready(deadline); },
            [this](rpc::HttpRequest event) { return cashier_->hear(std::move(event)); },
            [this](std::string purchase) { cashier_->begin_checkout(std::move(purchase)); }};
  }

  env::Env& env_;
  Worker worker_;
  const std::unique_ptr<PaymentProvider> provider_;  // null without one, as is the next
  const std::unique_ptr<Cashier> cashier_;
  Desk desk_;
  std::shared_ptr<App> app_;
};

FleetOptions fleet_options(const Deployment& deployment) {
  FleetOptions options;
  for (const env::Endpoint& edge : http_endpoints(deployment.sites, Role::edge)) {
    options.edges.push_back({edge.host, kControlPort});
  }
  options.provider = http_endpoints(deployment.sites, Role::provider);
  for (const Site& site : deployment.sites) {
    if (site.spare) {
      options.spares.push_back(site.name);
    } else if (site.role == Role::app) {
      ++options.limits.floor;
    }
  }
  options.limits.most = options.limits.floor + static_cast<std::int64_t>(options.spares.size());
  options.limits.requests_per_server = options.spares.empty() ? 0 : deployment.requests_per_server;
  options.history = deployment.history;
  options.boot_time = Provider::kBoot;
  options.admissions = deployment.admissions;
  return options;
}

WaitingRoomOptions room_options(const Deployment& deployment) {
  return {deployment.secret, deployment.admissions,
          static_cast<std::int64_t>(http_endpoints(deployment.sites, Role::edge).size())};
}

// A machine that nobody has rented.
struct Nothing {};

LedgerOptions ledger_options(const Deployment& deployment, const Site& site) {
  LedgerOptions options = deployment.ledger;
  options.id = site.replica;
  options.is_copy = deployment.copies.contains(site.name);
  options.members = ledger_members(deployment.sites);
  options.bank = http_endpoints(deployment.sites, Role::bank).front();
  if (deployment.guards_bootstrap) {
    for (const Role role : {Role::bank, Role::auditor, Role::app}) {
      const std::string name(role == Role::app ? "payment provider" : traits_of(role).name);
      options.record_keepers.push_back({name, http_endpoints(deployment.sites, role)});
    }
  }
  return options;
}

OperatorOptions operator_options(const Deployment& deployment) {
  OperatorOptions options{ledger_members(deployment.sites), {}};
  if (deployment.payments) {
    for (const env::Endpoint& app : http_endpoints(deployment.sites, Role::app)) {
      options.desks.push_back({app.host, kDeskPort});
    }
  }
  options.is_beside_script = deployment.has_scripted_staff;
  if (options.is_beside_script) {
    return options;
  }
  for (const OpenDraw& draw : deployment.ledger.initial_draws) {
    options.draws.push_back(draw.draw);
  }
  options.apps = http_endpoints(deployment.sites, Role::app);
  options.watched = deployment.watched;
  options.payments = deployment.payments;
  options.banks = http_endpoints(deployment.sites, Role::bank);
  return options;
}

// REQUIRES: deployment.payments.
bank::BankOptions stand_in_options(const Deployment& deployment, const Site& site) {
  bank::BankOptions options{"http://" + site.name, http_endpoints(deployment.sites, Role::edge),
                           std::string(kPaymentEventsPath), deployment.payments->event_secret};
  options.dates_transfers = true;
  options.keys_kept = std::chrono::microseconds(deployment.payments->terms.keys_kept_us);
  options.requests_per_s = 100;
  return options;
}

EdgeOptions edge_options(env::Env& env, const Deployment& deployment, const Site& site) {
  EdgeOptions options{apps_of_edge(deployment.sites, site.region), room_options(deployment),
                      ledger_members(deployment.sites), site.region, deployment.secret};
  if (deployment.front) {
    options.front = deployment.front(env);
  }
  return options;
}

OpenerOptions opener_options(const Deployment& deployment) {
  return {ledger_members(deployment.sites), http_endpoints(deployment.sites, Role::beacon).front(),
          deployment.seed_secret, deployment.calendar};
}

template <class Service>
env::awaitable<void> end(env::Env* env, Service* service) {
  co_await service->drain(env->now() + kDrain);
  env->exit();
}

template <class Service>
std::shared_ptr<void> ends_when_asked(env::Env& env, std::shared_ptr<Service> service) {
  if (service != nullptr) {
    env.on_terminate([&env, raw = service.get()] { env::spawn(env, end(&env, raw)); });
  }
  return service;
}

template <class Service>
std::shared_ptr<void> with_backups(env::Env& env, const Deployment& deployment,
                                   std::shared_ptr<Service> service) {
  if (service != nullptr && deployment.offer_backups) {
    deployment.offer_backups(env, service->backup_source());
  }
  return ends_when_asked(env, std::move(service));
}

}  // namespace

std::shared_ptr<void> start(env::Env& env, const Deployment& deployment, const Site& site) {
  switch (site.role) {
    case Role::edge:
      return ends_when_asked(env, Edge::start(env, edge_options(env, deployment, site)));
    case Role::app:
      if (site.spare && !deployment.machines->runs(site.name)) {
        return std::make_shared<Nothing>();
      }
      return ends_when_asked(env, AppServer::start(env, deployment));
    case Role::controller:
      return ends_when_asked(
          env, Planner::start(env, {ledger_members(deployment.sites), fleet_options(deployment)}));
    case Role::backoffice:
      if (!deployment.calendar.name.empty()) {
        return ends_when_asked(env, Opener::start(env, opener_options(deployment)));
      }
      return ends_when_asked(env, Operator::start(env, operator_options(deployment)));
    case Role::auditor:
      return with_backups(env, deployment, Auditor::start(env, {ledger_members(deployment.sites)}));
    case Role::bank: {
      auto bank = Bank::start(env, deployment.bank, http_endpoints(deployment.sites, Role::app));
      if (bank != nullptr && deployment.guards_bootstrap) {
        bank->guard_journal();
      }
      return with_backups(env, deployment, std::move(bank));
    }
    case Role::beacon:
      return ends_when_asked(env, Beacon::start(env, deployment.beacon));
    case Role::provider:
      return ends_when_asked(
          env, Provider::start(env, *deployment.machines, fleet_options(deployment).spares));
    case Role::payments:
      return ends_when_asked(env, bank::ApiBank::start(env, stand_in_options(deployment, site)));
    case Role::ledger:
      break;
  }
  return with_backups(env, deployment, LedgerNode::start(env, ledger_options(deployment, site)));
}

}  // namespace lottery
