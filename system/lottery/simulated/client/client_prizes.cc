// What a user does after the draw: he looks whether he has won, and has his winnings paid out.
#include <utility>

#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/routes.h"
#include "system/lottery/simulated/client/client.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr env::Duration kResultPoll = std::chrono::seconds(3);
constexpr env::Duration kLongOpen = std::chrono::seconds(100);
constexpr std::uint64_t kTypists = 6;  // one in so many mistypes

}  // namespace

env::awaitable<void> Client::collect() {
  for (std::int64_t draw = 1; draw <= progress_.tickets_of;) {
    std::string target = "/v1/results/" + draw_id(draw);
    const env::Result<rpc::HttpResponse> result = co_await look(std::move(target), "session");
    if (result && result->status == 200 &&
        rpc::decode<DrawResultView>(result->body).state == "SETTLED") {
      ++draw;
    } else {
      co_await env::sleep_for(env_, kResultPoll / 2 + back_off(8) / 2);
    }
  }
  balance_.reset();
  happens("account");
  while (!balance_) {
    co_await changed_.wait();
  }
  progress_.amount = *balance_;
  probe::hit_if<"client.won">(progress_.amount > 0);
  progress_.stage = progress_.amount > 0 ? "withdraw" : "done";
  progress_.key.clear();
  // Some users mistype their account, and get the money back.
  const bool mistyped = draw("client.account") % kTypists == 0;
  progress_.card = mistyped ? "acct_declined" : "acct_" + options_.user;
  save();
}

void Client::begin_payout(const Intent& next) {
  progress_.stage = "pay_out";
  ++progress_.begun;
  progress_.keys_made = 0;
  progress_.key.clear();
  progress_.amount = next.withdraws.value_or(0);
  progress_.card = next.tries.front().declined ? "acct_declined" : "acct_" + options_.user;
  save();
}

env::awaitable<void> Client::withdraw() {
  rpc::HttpRequest request =
      make_request("POST", "/v1/payouts",
                   request_body(Withdraw{.amount = progress_.amount, .account = progress_.card}));
  const std::string key = key_for("withdraw");
  press_twice(intent().press_again_ms, "withdraw", key, request);
  PageWish wish{"withdraw", key, 0, progress_.amount};
  const env::Instant asked = env_.now();
  co_await insist(std::move(wish), std::move(request));
  probe::hit_if<"client.payout_was_open_for_minutes">(env_.now() - asked > kLongOpen);
  progress_.stage = progress_.stage == "pay_out" ? "rest" : "done";
  save();
}

}  // namespace lottery
