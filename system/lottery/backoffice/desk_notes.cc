// What the desk reads about people, and what it does once the ledger has accepted a command.
#include <algorithm>
#include <utility>

#include "system/lottery/backoffice/desk.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

std::string acts_note(const std::string& customer) { return "acts/" + customer; }

StaffActs acts_in(const SessionView& note) {
  return rpc::try_decode_known<StaffActs>(note.data).value_or(StaffActs());
}

}  // namespace

env::awaitable<std::optional<StandingView>> Desk::standing_of(std::string user) {
  Freshness linear{std::string(kLinear), 0};
  const env::Result<LedgerReply> reply =
      co_await ledger_.conduct(std::move(user), std::move(linear));
  if (!reply || reply->status != 200) {
    co_return std::nullopt;
  }
  co_return rpc::decode_known<ConductView>(reply->body).standing;
}

// Version 0: there is none.
env::awaitable<std::optional<SessionView>> Desk::session(std::string_view owner, std::string id) {
  Freshness linear{std::string(kLinear), 0};
  std::string user(owner);
  const env::Result<LedgerReply> reply =
      co_await ledger_.session(std::move(user), std::move(id), std::move(linear));
  if (!reply) {
    co_return std::nullopt;
  }
  co_return reply->status == 200 ? rpc::decode_known<SessionView>(reply->body) : SessionView();
}

env::awaitable<std::vector<StaffAct>> Desk::acts_of(std::string customer) {
  std::string id = acts_note(customer);
  const std::optional<SessionView> note = co_await session(kLedgerItself, std::move(id));
  co_return acts_in(note.value_or(SessionView())).acts;
}

env::awaitable<void> Desk::note_act(std::string customer, StaffAct act) {
  constexpr int kTries = 3;
  const std::string id = acts_note(customer);
  for (int tries = 0; tries < kTries; ++tries) {
    const std::optional<SessionView> note = co_await session(kLedgerItself, id);
    StaffActs all = acts_in(note.value_or(SessionView()));
    if (!note || std::ranges::count(all.acts, act.id, &StaffAct::id) > 0) {
      co_return;
    }
    all.acts.insert(all.acts.begin(), act);
    while (rpc::encode(all).size() > kMaxSessionBytes) {
      all.acts.pop_back();
    }
    Command noting =
        SessionPut{std::string(kLedgerItself), id, note->version + 1, rpc::encode(all)};
    const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(noting));
    if (reply && reply->status == 200) {
      co_return;
    }
  }
}

// While sales are stopped the ledger gives out no payment page, so these are the last that anybody
// could pay on.
env::awaitable<void> Desk::close_payment_pages() {
  for (bool is_done = false; !is_done;) {
    Freshness linear{std::string(kLinear), 0};
    std::string nobody;
    const env::Result<LedgerReply> reply =
        co_await ledger_.conduct(std::move(nobody), std::move(linear));
    if (reply && reply->status == 200) {
      const RulesView rules = rpc::decode_known<ConductView>(reply->body).rules;
      // The pages that a restored copy sees may be those of its original.
      is_done = rules.sales_stopped.empty() || rules.restored_us != 0;
      if (!is_done) {
        is_done = co_await provider_->close_pages();
      }
    }
    co_await env::sleep_for(env_, std::chrono::seconds(is_done ? 0 : 2));
  }
}

env::awaitable<void> Desk::follow_up(Command command, std::string reply) {
  const std::int64_t now_us = env::to_unix_us(env_.wall_now());
  if (const auto* const change = std::get_if<CorrectBalance>(&command)) {
    StaffAct act{change->id, change->amount, false, change->staff, change->reason, now_us};
    co_await note_act(change->customer, std::move(act));
  } else if (const auto* const refund = std::get_if<RefundPurchase>(&command)) {
    const auto purchase = rpc::decode_known<PurchaseView>(reply);
    StaffAct act{refund->purchase, purchase.price, true, refund->staff, refund->reason, now_us};
    co_await note_act(purchase.user, std::move(act));
  } else if (const auto* const rule = std::get_if<SetRule>(&command);
             rule != nullptr && rule->rule == "sales_stopped" && provider_ != nullptr) {
    aside_.spawn(close_payment_pages());  // the provider may be down
  }
}

}  // namespace lottery
