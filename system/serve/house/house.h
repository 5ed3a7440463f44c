// The servers of a lottery that run in this process: each on an Env of its own, with its files in a
// folder of its own. All of them, or some, with the others in other processes (plan.h). Those that
// write to a disk for each change (ledger, bank, auditor) have a thread each, so that nobody else
// waits for that disk. As on machines of their own, and as in the simulation, a server knows the
// others by messages only.
//
// Decisions:
// - A purchase that comes alone costs more than three syncs. The reservation, the intent to pay and
//   the bank's answer need one each, before the next can begin. Receipt, settlement, books and
//   auditor come on top.
// - A server that fails ends the process. In the simulation the machine would start it again; here
//   the init system does, and every server continues from its disk.
// - Servers end in the order edge, app, ledger, so that everybody gets the answers that they wait
//   for.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "system/lottery/accounts/registry.h"
#include "system/lottery/deployment/rights.h"
#include "system/lottery/deployment/start.h"
#include "system/lottery/web/shop.h"
#include "system/real/own_thread.h"
#include "system/real/real_env.h"
#include "system/serve/argon2.h"
#include "system/serve/data_folder.h"
#include "system/serve/watch/metrics.h"
#include "system/serve/watch/operators.h"
#include "system/serve/payments.h"
#include "system/serve/plan.h"

namespace serve {

struct HouseOptions {
  std::string folder;
  // What this process runs; absent: a whole lottery, whose secrets are in `folder`.
  std::optional<Plan> plan = {};
  std::int64_t draw_every_s = 300;  // of a new lottery without a plan; an old one keeps its own
  std::optional<real::Address> website = {};  // required if an edge runs here
  int website_socket = -1;  // inherited.h; it belongs to the house. -1: there is none
  std::optional<real::Identity> certificate = {};  // of the website; absent: plain HTTP
  std::optional<real::Address> operators = {};     // operators.h; absent: nothing is offered
  PasswordCost passwords = {};
  bool uses_quicknet = false;  // for the draws that the back office of this process opens
  real::Place relay = {};      // of drand, which the beacon of this process asks for such draws
  std::optional<Payments> payments = {};  // absent: the bank within takes the money
  std::string shop_file = {};             // shop_file.h; empty: there is none
  std::string currency = "eur";
  std::vector<env::asio::ip::address> proxies = {};  // in front of the website, on other machines
  // Starts and stops spare app servers. Required if the provider or a spare runs here; outlives the
  // house.
  lottery::Machines* machines = nullptr;
  // Called with each event of each server, one at a time, on the thread of that server. May be
  // empty.
  std::function<void(std::string_view host, const env::EventRef&)> observer = {};
  // A new lottery may begin although the provider has the payments of another one.
  bool is_new_lottery = false;
};

class House {
 public:
  // Starts the servers. Those that users talk to work while `io` runs. Errors: StartError.
  // REQUIRES: no simulated world has run in this process, as these take away SQLite's locks.
  House(real::Loop& io, HouseOptions options);
  ~House();
  House(const House&) = delete;
  House& operator=(const House&) = delete;

  // Asks the servers to finish their work: first those that users talk to, last the ledger. Stops
  // `io` when all have ended.
  void drain();

  // Reads the certificates and the shop's file again. Returns what is wrong with those that it
  // could not use; of these the old ones stay. REQUIRES: it is called on the thread of `io`.
  std::vector<std::string> read_again();

  // Why a server could not go on; empty: none failed. `io` stops at once when one fails, because
  // what the process holds in memory can no longer be trusted.
  std::string failure() const;

 private:
  struct Running {
    Running(env::asio::io_context& io, real::Network& network, real::RealOptions options,
            const lottery::Site& place)
        : env(io, network, std::move(options)), site(place) {}

    real::RealEnv env;
    const lottery::Site& site;
    std::shared_ptr<void> service;
    bool over = false;  // it has ended, because it was asked to
  };

  Running& add_host(const lottery::Site& site);
  // A lottery in one process, whose only ledger has lost its log, must not begin again.
  void require_log() const;
  // Notes which folders are copies. Errors: StartError when they do not belong together.
  void find_copies();
  // Makes this process part of a lottery with others.
  void join_others();
  // Lets `drawproof backup` and `drawproof payments` reach a lottery in one process.
  void open_hatches();
  void open_website();
  // Lets each server do its part only.
  void guard_servers();
  void open_office();
  std::shared_ptr<lottery::Registry> make_registry(env::Env& env, bool trusts_callers);
  void heard(std::string_view host, const env::EventRef& event);
  // The loop for a new server.
  real::Loop& loop_for(const lottery::Site& site);
  void failed(const std::string& server, std::string_view reason);
  void ended(const std::string& server);
  void drain_next();

  real::Loop& io_;
  const HouseOptions options_;
  const DataFolder folder_;
  const Plan plan_;
  const lottery::Rights rights_;
  const std::shared_ptr<lottery::Shop> shop_;
  std::vector<std::pair<real::TlsContext, real::Identity>> certificates_;
  Metrics metrics_;
  lottery::Deployment deployment_;
  std::vector<std::unique_ptr<real::OwnThread>> threads_;
  real::Network network_;
  std::vector<std::unique_ptr<Running>> servers_;   // in the order in which they start
  std::vector<std::unique_ptr<Argon2>> passwords_;  // of each registry
  std::unique_ptr<real::RealEnv> office_;           // of the operators
  std::unique_ptr<Operators> operators_;
  std::mutex observing_;
  mutable std::mutex failing_;  // guards failure_
  std::string failure_;
  static constexpr int kNone = -1;
  int draining_ = kNone;  // the rank of the servers that are ending
};

}  // namespace serve
