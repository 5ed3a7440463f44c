#include "system/lottery/backoffice/warden.h"

#include <utility>

#include "system/env/async.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/probe/probe.h"
#include "system/probe/threshold.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr const char* kWarden = "warden";
const probe::Threshold<std::int64_t> kUniverseDay_s{"staff.day_s", 8, {1, 2}};

std::vector<traffic::Target> desks_of(std::vector<env::Endpoint> apps) {
  for (env::Endpoint& app : apps) {
    app.port = kDeskPort;
  }
  return traffic::equals(std::move(apps));
}

}  // namespace

Warden::Warden(env::Env& env, const LedgerMembers& ledger, const std::vector<env::Endpoint>& apps,
               std::vector<std::string> users)
    : env_(env),
      ledger_(env, ledger),
      apps_(env, traffic::equals(apps)),
      desks_(env, desks_of(apps)),
      users_(std::move(users)) {}

env::awaitable<void> Warden::work() {
  env::awaitable<int> asking =
      insist("", "rule", rpc::encode(SetRule{"day_s", kUniverseDay_s, kWarden, "a universe"}));
  co_await std::move(asking);
  env::awaitable<int> hiring =
      insist("", "mark", rpc::encode(MarkAccount{kWarden, "role", "manager", "owner", "hired"}));
  co_await std::move(hiring);
  for (;;) {
    co_await env::sleep_for(env_,
                            std::chrono::milliseconds(1000 + env_.random("warden.pause") % 6000));
    const std::uint64_t choice = env_.random("warden.choice") % 11;
    const std::string& user = users_[env_.random("warden.user") % users_.size()];
    if (choice == 10) {
      co_await begin_rehearsal();
    }
    co_await end_rehearsal(user);
    if (choice == 8 || choice == 9) {
      co_await correct_balance(user);
    }
    if (choice >= 8) {
      continue;
    }
    if (choice == 7) {
      env::awaitable<int> daring =
          insist(user, "rule", rpc::encode(SetRule{"sales_stopped", 1, kWarden, "for fun"}));
      const int status = co_await std::move(daring);
      probe::hit_if<"warden.user_without_a_role_refused">(status == 403);
      continue;
    }
    if (choice == 6) {
      env::awaitable<void> checking = mark(user, "verified", true);
      co_await std::move(checking);
    }
    for (const bool is_set : {true, false}) {
      env::awaitable<void> act =
          choice < 5 ? mark(user, "blocked", is_set)
                     : rule(choice == 5 ? "sales_stopped" : "verified_only", is_set ? 1 : 0);
      co_await std::move(act);
      co_await env::sleep_for(env_, std::chrono::milliseconds(is_set ? 2000 : 0));
    }
  }
}

env::awaitable<void> Warden::correct_balance(std::string user) {
  CorrectBalance command{std::move(user), "case-" + std::to_string(env_.random("warden.case")),
                         static_cast<std::int64_t>(env_.random("warden.amount") % 800) - 300,
                         kWarden, "a mistake"};
  for (int step = 0; step < 2; ++step) {
    env::awaitable<int> asking = insist(kWarden, "balance", rpc::encode(command));
    co_await std::move(asking);
    co_await env::sleep_for(env_, std::chrono::seconds(1));
    command.id += "-undone";
    command.amount = -command.amount;
  }
}

// It writes what `drawproof restore` does, with a lost payout of no amount.
env::awaitable<void> Warden::begin_rehearsal() {
  const std::string id = "w0." + std::to_string(env_.random("warden.case") % 1'000'000);
  Proposals restored{MarkRestored{}};
  if (env_.random("warden.loss") % 3 != 0) {
    restored.emplace_back(RecordStray{id, "payout", "payout-" + id, "", 0});
    restored.emplace_back(ConfirmRestore{kWarden, "too early"});
  }
  co_await ledger_.propose(std::move(restored));
  co_await env::sleep_for(env_, std::chrono::seconds(2));
}

env::awaitable<void> Warden::end_rehearsal(std::string user) {
  const env::Result<LedgerReply> reply = co_await ledger_.matters(0);
  const MattersView matters =
      reply && reply->status == 200 ? rpc::decode_known<MattersView>(reply->body) : MattersView();
  if (matters.restored_us == 0) {
    co_return;
  }
  const std::string confirmation = rpc::encode(ConfirmRestore{kWarden, "a rehearsal"});
  for (const StrayView& stray : matters.strays) {
    if (stray.kind == "payout") {
      env::awaitable<int> early = insist("", "confirm-restore", confirmation);
      const int status = co_await std::move(early);
      probe::hit_if<"warden.confirmation_waits_for_a_payout">(status == 409);
      env::awaitable<int> settling = insist(
          kWarden, "settle", rpc::encode(SettleStray{stray.movement, user, kWarden, "found out"}));
      co_await std::move(settling);
    }
  }
  env::awaitable<int> confirming = insist("", "confirm-restore", confirmation);
  co_await std::move(confirming);
}

env::awaitable<void> Warden::mark(std::string user, std::string mark, bool is_set) {
  const MarkAccount command{std::move(user), std::move(mark), is_set ? "yes" : "no", kWarden,
                            "a hint"};
  env::awaitable<int> asking = insist(kWarden, "mark", rpc::encode(command));
  co_await std::move(asking);
}

env::awaitable<void> Warden::rule(std::string rule, std::int64_t value) {
  const SetRule command{std::move(rule), value, kWarden, "an order"};
  env::awaitable<int> asking = insist(kWarden, "rule", rpc::encode(command));
  co_await std::move(asking);
}

env::awaitable<int> Warden::insist(std::string user, std::string deed, std::string body) {
  traffic::HttpCaller& caller = user.empty() ? desks_ : apps_;
  for (;;) {
    rpc::HttpRequest request{"POST", std::string(user.empty() ? "/" : kStaffPath) + deed, {}, body};
    request.headers.emplace(kUserHeader, user);
    const std::size_t server = static_cast<std::size_t>(++requests_) % caller.endpoints().size();
    const traffic::HttpCaller::Outcome outcome =
        co_await caller.ask(server, std::move(request), env_.now() + std::chrono::seconds(5));
    if (outcome.response && outcome.response->status < 500) {
      co_return outcome.response->status;
    }
    co_await env::sleep_for(env_, std::chrono::milliseconds(500));
  }
}

}  // namespace lottery
