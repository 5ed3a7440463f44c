// What a user does on the pages of a payment provider: he pays there at once, or late, or closes
// the window.
#include <utility>

#include "system/lottery/protocol/protocol.h"
#include "system/lottery/simulated/client/client.h"
#include "system/lottery/simulated/client/provider_page.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {

std::string Client::choose_card(const Try& next) {
  const std::uint64_t way = !options_.meets_provider || next.checkout == Checkout::token ? 9
                            : next.checkout == Checkout::page                            ? 0
                                                              : draw("client.card") % 10;
  return way < 4         ? std::string(kAtProvider)
         : next.declined ? "tok_declined"
         : way == 4      ? "pm_card_authenticationRequired"
                         : "tok_visa";
}

env::awaitable<void> Client::ask_where_to_pay() {
  rpc::HttpRequest request =
      make_request("GET", "/v1/purchases/" + progress_.purchase + "/confirmation", {});
  const env::Result<rpc::HttpResponse> response =
      co_await ask(std::move(request), std::chrono::seconds(6));
  if (response && response->status == 200) {
    std::string url = rpc::decode<ConfirmationView>(response->body).url;
    if (!url.empty() && url != visited_) {
      visited_ = url;
      do_aside(visit_provider(std::move(url), current_try().declined));
    }
  }
}

// He may still be there when he has given the tickets back, or when his time is over.
env::awaitable<void> Client::visit_provider(std::string url, bool is_declined) {
  const std::uint64_t habit = draw("client.at_provider") % 10;
  if (habit == 0) {
    probe::hit<"client.closed_the_providers_page">();
    co_return;
  }
  const std::chrono::milliseconds takes(draw("client.at_provider") % (habit < 3 ? 25'000 : 3000));
  co_await env::sleep_for(env_, takes);
  co_await pay_on_provider_page(&env_, std::move(url), is_declined);
}

}  // namespace lottery
