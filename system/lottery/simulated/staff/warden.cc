#include "system/lottery/simulated/staff/warden.h"

#include <array>
#include <tuple>
#include <utility>

#include "system/env/async.h"
#include "system/lottery/backoffice/reconciliation.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/player_events.h"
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
               std::vector<std::string> users, const std::optional<PaymentOptions>& payments,
               const std::vector<env::Endpoint>& banks)
    : env_(env),
      ledger_(env, ledger),
      apps_(env, traffic::equals(apps)),
      desks_(env, desks_of(apps)),
      users_(std::move(users)) {
  if (payments) {
    lost_.emplace(env, *payments);
  } else if (!banks.empty()) {
    bank_.emplace(env, traffic::equals(banks));
  }
}

env::awaitable<void> Warden::work() {
  if (lost_) {
    co_await lost_->let_neighbour_pay();
  }
  env::awaitable<Reply> asking =
      insist("", "rule", rpc::encode(SetRule{"day_s", kUniverseDay_s, kWarden, "a universe"}));
  co_await std::move(asking);
  env::awaitable<Reply> hiring =
      insist("", "mark", rpc::encode(MarkAccount{kWarden, "role", "manager", "owner", "hired"}));
  co_await std::move(hiring);
  for (;;) {
    co_await env::sleep_for(env_,
                            std::chrono::milliseconds(1000 + env_.random("warden.pause") % 6000));
    const std::uint64_t choice = env_.random("warden.choice") % 11;
    const std::string& user = users_[env_.random("warden.user") % users_.size()];
    if (choice == 10 || (may_lose() && env_.random("warden.rehearsal") % 4 == 0)) {
      co_await begin_rehearsal(user);
    }
    for (bool is_over = false; !is_over;) {
      is_over = co_await end_rehearsal(user);
    }
    if (choice == 8 || choice == 9) {
      co_await correct_balance(user);
    }
    if (choice == 9) {
      co_await slip();
    }
    if (choice >= 8) {
      continue;
    }
    if (choice == 7) {
      env::awaitable<Reply> daring =
          insist(user, "rule", rpc::encode(SetRule{"sales_stopped", 1, kWarden, "for fun"}));
      const Reply reply = co_await std::move(daring);
      probe::hit_if<"warden.user_without_a_role_refused">(reply.status == 403);
      continue;
    }
    if (choice == 6) {
      env::awaitable<Reply> checking = mark(user, "verified", true);
      co_await std::move(checking);
    }
    for (const bool is_set : {true, false}) {
      env::awaitable<Reply> act =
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
    const CorrectionAsked asked{kWarden, command.customer, command.id, command.amount};
    env_.emit(asked);
    env::awaitable<Reply> asking = insist(kWarden, "balance", rpc::encode(command));
    co_await std::move(asking);
    co_await env::sleep_for(env_, std::chrono::seconds(1));
    command.id += "-undone";
    command.amount = -command.amount;
  }
}

// The desk refuses each of these before it changes anything. S59 judges that.
env::awaitable<void> Warden::slip() {
  static constexpr std::array<std::tuple<const char*, const char*, int>, 6> kSlips{{
      {"confirm-restore", R"({"staff":"warden","reason":""})", 400},
      {"confirm-restore", R"({"staff":" ","reason":"r"})", 400},
      {"settle", R"({"movement":"m","customer":"","staff":"","reason":"r"})", 400},
      {"settle", R"({"movement":"m","customer":"","staff":"warden","reason":"r"})", 404},
      {"reset", R"({"customer":"nobody","staff":"warden","reason":""})", 400},
      {"return", R"({"payout":"w0.0","staff":"warden","reason":"r"})", 404},
  }};
  const auto [deed, body, status] = kSlips.at(env_.random("warden.slip") % kSlips.size());
  env::awaitable<Reply> asking = insist("", deed, body);
  const Reply reply = co_await std::move(asking);
  const TesterGot got{
      kWarden, std::string(deed) + " " + body, status, "", reply.status, reply.body, INT64_MAX};
  env_.emit(got);
}

// It writes what `drawproof restore` does, with a lost payout of no amount. Or it writes the note
// that the release 9323a4c has kept of such a payout, and settles that.
env::awaitable<void> Warden::begin_rehearsal(std::string user) {
  if (may_lose()) {
    --losses_left_;
    const env::Result<ProviderView> used = co_await ledger_.provider();
    if (used && used->since_us != 0) {
      co_await lost_->make_some(user);
      co_await lost_->let_neighbour_pay();
    }
  } else if (bank_ && losses_left_ > 0) {
    --losses_left_;
    co_await lose_charge_at_bank(&env_, &*bank_);
  }
  const std::string id = "w0." + std::to_string(env_.random("warden.case") % 1'000'000);
  const std::uint64_t loss = env_.random("warden.loss") % 6;
  Proposals restored{MarkRestored{}};
  if (loss == 0) {
    restored.emplace_back(
        SessionPut{std::string(kLedgerItself), std::string(kLostPayoutNote) + id, 1, "0"});
  } else if (loss % 3 != 0) {
    restored.emplace_back(RecordStray{id, "payout", "payout-" + id, "", 0});
    restored.emplace_back(ConfirmRestore{kWarden, "too early"});
  }
  co_await ledger_.propose(std::move(restored));
  co_await env::sleep_for(env_, std::chrono::seconds(2));
  if (loss == 0) {
    co_await settle(id, user);
  }
}

// They settle some charges by hand, also those that the provider has listed only after the
// confirmation.
env::awaitable<bool> Warden::end_rehearsal(std::string user) {
  const std::optional<MattersView> read = co_await all_strays(&ledger_);
  const MattersView matters = read.value_or(MattersView());
  for (const StrayView& stray : matters.strays) {
    const std::string customer = env_.random("warden.customer") % 2 == 0 ? user : "";
    if (stray.kind == "payout" && matters.restored_us != 0) {
      const int status = co_await confirm_restore();
      probe::hit_if<"warden.confirmation_waits_for_a_payout">(status == 409);
      co_await settle(stray.movement, customer);
    } else if (stray.kind == "charge" && env_.random("warden.charge") % 2 == 0) {
      co_await settle(stray.movement, customer);
    }
  }
  if (matters.restored_us == 0) {
    co_return true;
  }
  const int status = co_await confirm_restore();
  if (status != 200) {
    co_await env::sleep_for(env_, std::chrono::milliseconds(500));
  }
  co_return status == 200;
}

env::awaitable<int> Warden::confirm_restore() {
  env::awaitable<Reply> confirming =
      insist("", "confirm-restore", rpc::encode(ConfirmRestore{kWarden, "a rehearsal"}));
  const Reply reply = co_await std::move(confirming);
  if (lost_ && reply.status == 200 && rpc::decode<RestoreConfirmed>(reply.body).was_waiting) {
    co_await lost_->report_confirmed();
  }
  co_return reply.status;
}

env::awaitable<Reply> Warden::settle(std::string movement, std::string customer) {
  const SettleStray command{std::move(movement), std::move(customer), kWarden, "found out"};
  return insist(kWarden, "settle", rpc::encode(command));
}

env::awaitable<Reply> Warden::mark(std::string user, std::string mark, bool is_set) {
  const MarkAccount command{std::move(user), std::move(mark), is_set ? "yes" : "no", kWarden,
                            "a hint"};
  return insist(kWarden, "mark", rpc::encode(command));
}

env::awaitable<Reply> Warden::rule(std::string rule, std::int64_t value) {
  const SetRule command{std::move(rule), value, kWarden, "an order"};
  return insist(kWarden, "rule", rpc::encode(command));
}

env::awaitable<Reply> Warden::insist(std::string user, std::string deed, std::string body) {
  traffic::HttpCaller& caller = user.empty() ? desks_ : apps_;
  for (;;) {
    rpc::HttpRequest request{"POST", std::string(user.empty() ? "/" : kStaffPath) + deed, {}, body};
    request.headers.emplace(kUserHeader, user);
    const std::size_t server = static_cast<std::size_t>(++requests_) % caller.endpoints().size();
    const traffic::HttpCaller::Outcome outcome =
        co_await caller.ask(server, std::move(request), env_.now() + std::chrono::seconds(5));
    if (outcome.response && outcome.response->status < 500) {
      co_return Reply{outcome.response->status, outcome.response->body};
    }
    co_await env::sleep_for(env_, std::chrono::milliseconds(500));
  }
}

}  // namespace lottery
