#include "system/lottery/simulated/player/person.h"

#include <algorithm>

#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/player_events.h"
#include "system/lottery/simulated/player/authenticator.h"

namespace lottery {

Browser Person::start_browser(const std::string& user) {
  const ClientStarted started{user};
  env_.emit(started);
  return {env_, user, options_.edges};
}

std::string Person::new_name() {
  const VisitorCame came{options_.user + "-" + std::to_string(one_of(1'000'000'000))};
  env_.emit(came);
  return came.user;
}

// A second sign-up with the same password signs in. A phone begins the name with a capital.
env::awaitable<void> Person::enter(Browser* browser, std::string name) {
  name.front() += 'A' - 'a';
  for (std::size_t tries = 0; tries == 0 || browser->status() != 303; ++tries) {
    co_await pause(2000 + 1000 * std::min<std::size_t>(tries, 10));
    Fields typed{{"name", name}, {"password", kPassword}};
    typed["numbers"] = one_of(2) == 0 ? "" : "004711";
    const char* const action = browser->login().empty() ? "/sign-up" : "/sign-in";
    co_await browser->submit_at("/sign-in", action, std::move(typed));
  }
}

env::awaitable<void> Person::turn_factor_on(Browser* browser) {
  co_await browser->open("/security");
  const std::string key = offered_key(*browser);
  if (!key.empty()) {
    const std::string code = authenticator_code(key, code_step_now(env_));
    rpc::HttpRequest request = request_of(
        browser->form("/security/factor", {{"password", kPassword}, {"code", code}}).value());
    co_await browser->exchange(std::move(request));
  }
}

env::awaitable<bool> Person::get_role(std::string name, const char* role) {
  rpc::HttpClient desk(env_, {any_of(options_.apps).host, kDeskPort});
  rpc::HttpRequest request{
      "POST", "/mark", {}, rpc::encode(MarkAccount{name, "role", role, "owner", "a new roster"})};
  const env::Result<rpc::HttpResponse> response =
      co_await desk.request(std::move(request), std::chrono::seconds(5));
  const bool is_done = response && response->status == 200;
  co_return is_done;
}

env::awaitable<void> Person::pause(std::size_t most_ms) {
  const std::chrono::milliseconds time(1 + one_of(most_ms));
  co_await env::sleep_for(env_, time);
}

}  // namespace lottery
