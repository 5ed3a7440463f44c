// What a user does with tickets that are reserved for him: he pays them, by card or from his
// balance, gives them back, or walks away.
#include <algorithm>
#include <utility>

#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/routes.h"
#include "system/lottery/simulated/client/client.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr std::uint64_t kHesitation_ms = 3000;  // at most, before he gives a payment up

}  // namespace

env::awaitable<void> Client::choose() {
  const auto tried = static_cast<std::size_t>(progress_.tried);
  if (tried >= intent().tries.size()) {
    progress_.stage = "rest";
    save();
    co_return;
  }
  const Try& next = intent().tries[tried];
  if (options_.sets_limits) {
    do_aside(restrain());
  }
  co_await env::sleep_for(env_, std::chrono::milliseconds(next.think_ms));
  co_await look_at_cart();
  ++progress_.tried;
  progress_.key.clear();
  if (next.act == Act::walk_away) {
    progress_.stage = "rest";
  } else if (next.act == Act::cancel) {
    progress_.stage = "cancel";
  } else {
    progress_.stage = next.from_balance ? "spend" : "pay";
    progress_.card = choose_card(next);
  }
  save();
}

env::awaitable<void> Client::spend() {
  happens("account");  // he looks whether it is enough, and does not wait for the answer
  rpc::HttpRequest request =
      make_request("POST", "/v1/purchases/" + progress_.purchase + "/spend", {});
  const std::string key = key_for("spend");
  press_twice(current_try().press_again_ms, "spend", key, request);
  PageWish wish{"spend", key, 0, progress_.amount};
  const rpc::HttpResponse reply = co_await insist(std::move(wish), std::move(request));
  if (reply.status == 402) {
    progress_.stage = "pay";  // by card
    progress_.key.clear();
  } else {
    note_tickets(reply);
    progress_.stage = reply.status == 200 ? "rest" : "find_out";
  }
  save();
}

env::awaitable<void> Client::pay() {
  rpc::HttpRequest request = make_request("POST", "/v1/purchases/" + progress_.purchase + "/pay",
                                          request_body(Pay{.card = progress_.card}));
  const std::string key = key_for("pay");
  std::string second_key = key;
  if (current_try().other_tab) {
    second_key = new_key("pay");
    save();
    if (current_try().press_again_ms) {
      unanswered_tabs_[second_key] = progress_.purchase;
    }
  }
  press_twice(current_try().press_again_ms, "pay", std::move(second_key), request);
  PageWish wish{"pay", key, current_try().gives_up_after};
  const rpc::HttpResponse reply = co_await insist(std::move(wish), std::move(request));
  if (reply.status == 402 && !other_tab_may_succeed()) {
    progress_.stage = "choose";  // another card, another key
  } else if (reply.status == 202) {
    // He hesitates, and the payment may go through meanwhile.
    co_await env::sleep_for(env_,
                            std::chrono::milliseconds(draw("client.hesitation") % kHesitation_ms));
    progress_.stage = "cancel";
    progress_.key.clear();
  } else {
    note_tickets(reply);
    progress_.stage = reply.status == 200 ? "rest" : "find_out";
  }
  save();
}

// A provider may refuse a good card in one tab, and take it in the other. With the built-in bank
// that needs an outage, and a request of the other tab that arrives after it.
bool Client::other_tab_may_succeed() const {
  const bool is_unanswered = std::ranges::any_of(
      unanswered_tabs_, [this](const auto& tab) { return tab.second == progress_.purchase; });
  return (options_.meets_provider || is_unanswered) && current_try().other_tab &&
         !current_try().declined;
}

void Client::note_tickets(const rpc::HttpResponse& reply) {
  if (reply.status == 200) {
    progress_.tickets_of = std::max(progress_.tickets_of, progress_.draw);
  }
}

env::awaitable<void> Client::cancel() {
  rpc::HttpRequest request =
      make_request("POST", "/v1/purchases/" + progress_.purchase + "/cancel", {});
  const std::string key = key_for("cancel");
  press_twice(intent().cancel_again_ms, "cancel", key, request);
  PageWish wish{"cancel", key};
  const rpc::HttpResponse reply = co_await insist(std::move(wish), std::move(request));
  progress_.stage = reply.status == 200 ? "rest" : "find_out";
  save();
}

}  // namespace lottery
