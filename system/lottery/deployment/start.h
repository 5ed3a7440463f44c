// How each role starts on an Env: the one place that knows all services.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "system/env/env.h"
#include "system/lottery/app/screen.h"
#include "system/lottery/protocol/calendar.h"
#include "system/lottery/beacon/beacon.h"
#include "system/lottery/controller/fleet.h"
#include "system/lottery/deployment/sites.h"
#include "system/lottery/ledger/ledger_node.h"
#include "system/lottery/payments/payment_options.h"
#include "system/lottery/machines/machines.h"
#include "system/lottery/web/front.h"

namespace lottery {

struct Deployment {
  std::vector<Site> sites;
  std::string secret;       // the same for all app servers; signs the watermarks
  std::string seed_secret;  // of the operator; the seeds of the draws follow from it
  BeaconOptions beacon;
  BankTerms bank;
  LedgerOptions ledger;  // for each replica; its id and the members come from the sites
  // How many requests per second an app server is planned for; 0: the spares are never used.
  std::int64_t requests_per_server = 0;
  DemandHistory history = {};
  std::int64_t admissions = 0;   // into the sale, in ten seconds; 0: there is no waiting room
  Machines* machines = nullptr;  // not null when there are spares
  // With a name: the back office opens the draws of this calendar, for ever. Without one: it plays
  // the staff of a simulated lottery (operator.h), whose draws are `ledger.initial_draws`.
  Calendar calendar = {};
  // Makes what an edge has between browsers and the API. May be empty.
  std::function<std::shared_ptr<Front>(env::Env& env)> front = {};
  std::set<std::string> copies = {};  // the sites whose folders are copies
  // Called for each service that has a database. May be empty.
  std::function<void(env::Env& env, store::BackupSource source)> offer_backups = {};
  std::optional<PaymentOptions> payments = {};  // absent: the bank within takes new payments
  // Makes what an app server has in front of its API. May be empty.
  std::function<Screen(env::Env& env)> screen = {};
  std::vector<std::string> watched = {};  // users whom the simulated staff may block
  // Whether a new ledger first asks bank, auditor and provider for records of an earlier one,
  // and a bank that has lost rows of its journal ends.
  bool guards_bootstrap = false;
  bool has_scripted_staff = false;  // see OperatorOptions::is_beside_script
};

// Starts the service of the site. The returned object is the process's root; null when the process
// has to end (Env::fail_stop says why). When the process is asked to end (Env::on_terminate), the
// service stops accepting requests, answers those that it has accepted, and exits after kDrain at
// the latest.
// Ownership: `env` and `deployment` outlive the process.
std::shared_ptr<void> start(env::Env& env, const Deployment& deployment, const Site& site);

inline constexpr env::Duration kDrain = std::chrono::seconds(8);

}  // namespace lottery
