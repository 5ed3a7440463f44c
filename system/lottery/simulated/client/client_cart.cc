// The user's cart: a session that the ledger keeps, so that every app server can show it. The cart
// is not essential: the page lets the user buy without it when it cannot be stored.
#include <algorithm>
#include <utility>

#include "system/lottery/simulated/client/client.h"
#include "system/lottery/protocol/page_events.h"
#include "system/lottery/protocol/protocol.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"
#include "system/rpc/parse.h"

namespace lottery {
namespace {

constexpr env::Duration kCartTimeout = std::chrono::seconds(3);

// The stored version, which a 409 `conflict` contains; 0 when the body has none.
std::int64_t current_version(const std::string& body) {
  const rpc::Json json = rpc::try_parse(body);
  if (!json.is_object() || !json.contains("current")) {
    return 0;
  }
  const auto current = rpc::try_decode<SessionView>(json.at("current").dump());
  return current ? current->version : 0;
}

}  // namespace

std::string Client::cart_target() const { return "/v1/sessions/cart-" + options_.user; }

void Client::fill_cart() {
  const Intent& next = intents_[static_cast<std::size_t>(progress_.begun)];
  cart_ = {next.number, progress_.cart_version + 1,
           std::to_string(next.number) + ": " + std::to_string(next.tickets) + " tickets"};
}

// A try whose outcome is unknown is repeated with the same version and the same data, so it takes
// effect once. A conflict means that another write had arrived, from before a restart of this
// client or for the tickets that he wanted before these; then the version continues from the stored
// one.
env::awaitable<void> Client::send_cart(env::Duration later) {
  co_await env::sleep_for(env_, later);
  const Cart sent = cart_;
  const CartSent event{options_.user, sent.version};
  env_.emit(event);
  const SessionRequest body{sent.version, sent.data};
  rpc::HttpRequest request = make_request("PUT", cart_target(), rpc::encode(body));
  const env::Result<rpc::HttpResponse> response = co_await ask(std::move(request), kCartTimeout);
  const bool answered = response && response->headers.contains(kLedgerHeader);
  const bool stored = answered && response->status != 409;
  if (answered) {
    see(*response);
  }
  if (stored) {
    note_cart(*response);
  }
  if (sent.intent != cart_.intent) {
    co_return;  // he wants something else by now
  }
  if (answered && !stored) {
    probe::hit<"client.cart_version_taken">();
    cart_.version = current_version(response->body) + 1;
  }
  happens("cart_answered", stored ? "ok" : "");
}

void Client::note_cart(const rpc::HttpResponse& response) {
  if (response.status != 200) {
    return;
  }
  const SessionView stored = rpc::decode<SessionView>(response.body);
  progress_.cart_version = std::max(progress_.cart_version, stored.version);
  CartStored event{options_.user, cart_target(), stored.version, response.body};
  env_.emit(event);
  save();
}

env::awaitable<void> Client::look_at_cart() {
  std::string target = cart_target();
  std::string level = level_of_look();
  const env::Result<rpc::HttpResponse> response =
      co_await look(std::move(target), std::move(level));
  if (response && response->status == 200) {
    const SessionView seen = rpc::decode<SessionView>(response->body);
    progress_.cart_version = std::max(progress_.cart_version, seen.version);
  }
}

}  // namespace lottery
