// What people order: the forms behind POST.
#include <algorithm>
#include <charconv>
#include <utility>

#include "system/env/async.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/web/visit.h"

namespace lottery {
namespace {

using rpc::Json;

std::string detail_of(const rpc::HttpResponse& response) {
  const Json body = Json::parse(response.body, nullptr, false);
  return body.is_object() && body.contains("detail") && body.at("detail").is_string()
             ? body.at("detail").get<std::string>()
             : "That did not work. Nothing was charged.";
}

// "12", "12.5" and "12.50" in minor units; 0 when it is no amount.
std::int64_t amount_in(std::string_view text) {
  std::int64_t whole = 0;
  std::int64_t cents = 0;
  const std::size_t point = std::min(text.find('.'), text.size());
  const char* end = text.data() + point;
  if (std::from_chars(text.data(), end, whole).ptr != end || whole < 0 || whole > 1'000'000'000) {
    return 0;
  }
  if (point < text.size()) {
    const std::string rest = (std::string(text.substr(point + 1)) + "00").substr(0, 2);
    const bool sound = text.size() - point <= 3 &&
                       std::ranges::all_of(rest, [](char c) { return c >= '0' && c <= '9'; });
    if (!sound) {
      return 0;
    }
    cents = (rest[0] - '0') * 10 + (rest[1] - '0');
  }
  return whole * 100 + cents;
}

}  // namespace

Website::Response Website::sign_in(Visit* visit, bool anew) {
  std::string name = field(visit->fields, "name");
  std::string password = field(visit->fields, "password");
  std::string wrong = Accounts::complaint(name, password);
  if (wrong.empty() && !anew && !attempts_.may_try(name, env_.now())) {
    wrong = "Too many wrong passwords for this name. Please wait five minutes.";
  }
  if (wrong.empty() && !sign_ins_.take(visitor_address(visit->request), env_.now())) {
    wrong = "Too many people sign in from your address. Please wait five minutes.";
  }
  if (wrong.empty()) {
    const std::string user = name;
    Accounts::Outcome outcome = Accounts::Outcome::taken;
    if (anew) {
      std::string wanted = password;
      outcome = co_await accounts_.create(std::move(name), std::move(wanted), visit->api);
    }
    // Also for somebody who has pressed "Create an account" twice: he has it already.
    if (outcome == Accounts::Outcome::taken && attempts_.may_try(user, env_.now())) {
      name = user;
      outcome = co_await accounts_.check(std::move(name), std::move(password), visit->api);
    }
    if (outcome == Accounts::Outcome::refused) {
      attempts_.note(user, false, env_.now());
      outcome = anew ? Accounts::Outcome::taken : outcome;
    }
    if (outcome == Accounts::Outcome::done) {
      attempts_.note(user, true, env_.now());
      rpc::HttpResponse response = go_to("/");
      response.headers.emplace("set-cookie", cookie_for(user, visit->secure));
      co_return response;
    }
    wrong = outcome == Accounts::Outcome::taken     ? "Somebody has this name already."
            : outcome == Accounts::Outcome::refused ? "Name and password do not fit together."
                                                    : "Too much is going on now. Please try again.";
  }
  Json view{{"page", "sign_in"}, {"message", wrong}};
  co_return page(*visit, std::move(view), 400);
}

Website::Response Website::sign_out(Visit* visit) {
  if (!visit->user.empty()) {
    std::string login = visit->login;
    const bool ended = co_await logins_.end(std::move(login), visit->api);
    if (!ended) {
      co_return problem(*visit, 503, "You are still signed in. Please sign out again");
    }
    signed_out_(visit->user);
  }
  rpc::HttpResponse response = go_to("/");
  response.headers.emplace("set-cookie", session_cookie_ + "=; Path=/; Max-Age=0");
  co_return response;
}

Website::Response Website::buy(Visit* visit) {
  HoldRequest hold;
  hold.draw = field(visit->fields, "draw");
  hold.sku = field(visit->fields, "number");
  hold.sku = hold.sku.empty() ? std::string(kLucky) : hold.sku;
  hold.count = 1;
  hold.seen_version = std::atoll(field(visit->fields, "version").c_str());
  Response asking =
      ask(visit, "POST", std::string(kHoldsPath), rpc::encode(hold), field(visit->fields, "key"));
  const rpc::HttpResponse response = co_await std::move(asking);
  if (response.status == 201) {
    co_return go_to("/purchases/" + Json::parse(response.body).at("purchase").get<std::string>());
  }
  if (response.headers.contains(kPlaceHeader)) {
    Json view{{"page", "waiting"}, {"title", "In line"}};
    co_return page(*visit, std::move(view), 429);
  }
  co_return go_to("/", detail_of(response));
}

// Pay, spend or cancel.
Website::Response Website::act(Visit* visit, std::string path) {
  const PayRequest card{field(visit->fields, "card")};
  const bool pays = path.ends_with("/pay");
  Response asking = ask(visit, "POST", "/v1" + path, pays ? rpc::encode(card) : std::string(),
                        field(visit->fields, "key"));
  const rpc::HttpResponse response = co_await std::move(asking);
  const std::string place = path.substr(0, path.rfind('/'));
  if (pays && response.status == 202 && !options_.payment_pages.empty()) {
    // If the provider needs longer, the page of the purchase has a link.
    const env::Instant until = env_.now() + std::chrono::seconds(4);
    for (env::Duration pause = std::chrono::milliseconds(100); env_.now() < until;
         pause += pause / 4) {
      co_await env::sleep_for(env_, pause);
      std::string purchase = place.substr(place.rfind('/') + 1);
      std::string url = co_await where_to_pay(visit, std::move(purchase));
      if (!url.empty()) {
        co_return go_to(std::move(url));
      }
    }
  }
  co_return go_to(place, response.status < 300 ? std::string() : detail_of(response));
}

env::awaitable<std::string> Website::where_to_pay(Visit* visit, std::string purchase) {
  std::string target = "/v1/purchases/" + purchase + "/confirmation";
  const Json view = co_await look(visit, std::move(target));
  const std::string url = view.is_object() ? view.value("url", "") : "";
  co_return url.starts_with(options_.payment_pages + "/") || url.starts_with("https://") ? url : "";
}

Website::Response Website::pay_out(Visit* visit) {
  const WithdrawalRequest wanted{amount_in(field(visit->fields, "amount")),
                                 field(visit->fields, "account")};
  Response asking =
      ask(visit, "POST", "/v1/payouts", rpc::encode(wanted), field(visit->fields, "key"));
  const rpc::HttpResponse response = co_await std::move(asking);
  co_return go_to("/account", response.status < 300 ? std::string() : detail_of(response));
}

}  // namespace lottery
