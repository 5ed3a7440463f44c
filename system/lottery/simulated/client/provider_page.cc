#include "system/lottery/simulated/client/provider_page.h"

#include "system/lottery/protocol/protocol.h"
#include "system/rpc/http.h"

namespace lottery {

env::awaitable<void> pay_on_provider_page(env::Env* env, std::string url, bool is_declined) {
  url.erase(0, url.find("//") + 2);
  const env::Endpoint provider{url.substr(0, url.find('/')), kHttpPort};
  rpc::HttpClient browser(*env, provider);
  // The page of a session may lead on to that of the buyer's bank.
  for (std::string target = url.substr(provider.host.size()); !target.empty();) {
    rpc::HttpRequest request{
        "POST",
        std::move(target),
        {},
        is_declined ? "card=pm_card_chargeDeclined&answer=no" : "card=pm_card_visa&answer=yes"};
    const bool was_at_bank = request.target.starts_with("/confirm/");
    const env::Result<rpc::HttpResponse> response =
        co_await browser.request(std::move(request), std::chrono::seconds(6));
    const std::string next = response ? response->header("location") : std::string();
    target = !was_at_bank && next.starts_with("/confirm/") ? next : std::string();
  }
}

}  // namespace lottery
