// How a user learns what became of his purchase when the reply to his request does not tell.
#include <algorithm>
#include <utility>

#include "system/lottery/simulated/client/client.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr env::Duration kOutcomePoll = std::chrono::seconds(1);
constexpr env::Duration kPayoutPoll = std::chrono::seconds(3);

bool unsettled(const std::string& state) {
  return state == "CHARGING" || state == "ABANDONING" || state == "REFUNDING";
}

}  // namespace

env::awaitable<std::string> Client::look_at_purchase() {
  std::string target = "/v1/purchases/" + progress_.purchase;
  std::string level = level_of_look();
  const env::Result<rpc::HttpResponse> response =
      co_await look(std::move(target), std::move(level));
  view("/v1/purchases/" + progress_.purchase, response);
  const bool read = response && response->status == 200;
  co_return read ? rpc::decode<PurchaseView>(response->body).state : std::string();
}

// Reads the purchase until its payment has an outcome, or until a read fails. Nobody is in a hurry
// to see that a payout has arrived.
env::awaitable<void> Client::wait_for_outcome(std::string operation) {
  if (operation == "withdraw" || progress_.purchase.empty()) {
    co_await env::sleep_for(env_, kPayoutPoll);
    co_return;
  }
  for (;;) {
    co_await env::sleep_for(env_, kOutcomePoll);
    if (options_.meets_provider) {
      co_await ask_where_to_pay();
    }
    const std::string state = co_await look_at_purchase();
    if (!unsettled(state)) {
      co_return;
    }
  }
}

// The ledger refused the last request, and its reply does not say whether the tickets are paid: the
// payment may have been faster than the user who gave it up, or went through in another tab.
env::awaitable<void> Client::find_out() {
  for (int attempt = 0;; ++attempt) {
    const std::string state = co_await look_at_purchase();
    if (state == "HELD" && progress_.tried == 0) {  // after Intent::posts
      progress_.stage = "choose";
      save();
      co_return;
    }
    // A limit or a block that has refused one tab may be gone when the other one presses.
    const bool may_be_paid_yet =
        state == "HELD" &&
        ((options_.sets_limits && current_try().other_tab) || other_tab_may_succeed());
    if (!state.empty() && !unsettled(state) && !may_be_paid_yet) {
      if (state == "CONFIRMED") {
        probe::hit<"client.had_paid_after_all">();
        progress_.tickets_of = std::max(progress_.tickets_of, progress_.draw);
      }
      break;
    }
    co_await env::sleep_for(env_, back_off(attempt));
  }
  progress_.stage = "rest";
  save();
}

}  // namespace lottery
