#include "system/lottery/simulated/player/tester.h"

#include <sstream>

#include "system/lottery/page/assets.h"
#include "system/lottery/protocol/player_events.h"
#include "system/lottery/protocol/protocol.h"

namespace lottery {
namespace {

// `status` and `words`: what is expected.
TesterGot got_by(const Browser& browser, const std::string& name, const std::string& request,
                 int status, const std::string& words, std::int64_t signed_in_until_s) {
  constexpr std::size_t kBodyShown_bytes = 300;
  std::string text;
  for (const auto& [name, value] : browser.response().headers) {
    text.append(name).append(": ").append(value).append("\n");
  }
  const std::string& page = browser.page().text;
  text += browser.message() +
          (page.empty() ? browser.response().body.substr(0, kBodyShown_bytes) : page);
  return {name, request, status, words, browser.status(), text, signed_in_until_s};
}

}  // namespace

env::awaitable<void> Tester::live() {
  while (has_time()) {
    const WebCheck::Who who = one_of(3) == 0 ? WebCheck::Who::manager : WebCheck::Who::customer;
    co_await work_as(who);
  }
}

env::awaitable<void> Tester::work_as(WebCheck::Who who) {
  std::string name = new_name();
  Browser own = start_browser(name);
  Browser stranger = own;
  co_await enter(&own, name);
  const std::string cookie = own.response().header("set-cookie");
  if (who == WebCheck::Who::manager) {
    co_await turn_factor_on(&own);
    const bool is_hired = co_await get_role(name, "manager");
    if (!is_hired || !own.message().starts_with("Your second factor is on")) {
      co_return;
    }
  }
  words_ = {{"NAME", name},
            {"LOGIN", own.login()},
            {"COOKIE", cookie.substr(0, cookie.find('='))},
            {"STYLE", asset_path("site.css")},
            {"LONG", std::string(300, 'x')},
            {"HUGE", std::string(9000, 'x')}};
  if (one_of(3) == 0) {
    co_await name_two_destinations(own, name);
  }
  co_await own.open("/sign-in");
  co_await stranger.open("/sign-in");
  while (has_time() && own.form("/sign-out") && stranger.form("/sign-in")) {
    const WebCheck check = any_of(web_checklist());
    if (check.who != who && check.who != WebCheck::Who::stranger) {
      continue;
    }
    co_await pause(1000);
    Browser browser = check.who == who ? own : stranger;
    rpc::HttpRequest request = request_for(check, browser);
    co_await browser.exchange(std::move(request));
    const TesterGot got = got_by(browser, name, check.request, check.status, filled(check.words),
                                 std::stoll(own.login().substr(name.size() + 1)));
    if (got.status != 0) {
      env_.emit(got);
    }
    if (env::to_unix_us(env_.wall_now()) / 1'000'000 >= got.signed_in_until_s) {
      co_return;
    }
    if (one_of(20) == 0) {
      co_await read_result_twice(own, name);
    }
  }
}

// Whether the first one needs the password depends on how old the sign-in is. The second always
// does. The ledger refuses the amount.
env::awaitable<void> Tester::name_two_destinations(Browser browser, std::string name) {
  rpc::HttpRequest request{"POST", "/v1/payouts", {}, R"({"amount":0,"account":"acct_first"})"};
  request.headers.emplace(kKeyHeader, "first");
  co_await browser.exchange(request);
  if (browser.status() != 400 && browser.status() != 403) {
    co_return;
  }
  request.body = R"({"amount":0,"account":"acct_second"})";
  co_await browser.exchange(request);
  if (browser.status() != 0) {
    env_.emit(got_by(browser, name, "POST /v1/payouts to a second destination", 403,
                     "password_needed", std::stoll(browser.login().substr(name.size() + 1))));
  }
}

env::awaitable<void> Tester::read_result_twice(Browser browser, std::string name) {
  co_await browser.open("/");
  constexpr std::string_view kDraws = "/draws/";
  const std::vector<std::string> draws = browser.links(kDraws);
  if (draws.empty()) {
    co_return;
  }
  rpc::HttpRequest request{"GET", "/v1/results/" + any_of(draws).substr(kDraws.size())};
  request.headers.emplace("if-none-match", R"("another")");
  co_await browser.exchange(request);
  const std::string tag = browser.response().header("etag");
  request.headers["if-none-match"] += ", W/" + tag;
  co_await browser.exchange(request);
  if (!tag.empty() && browser.status() != 0 && browser.response().header("etag") == tag) {
    env_.emit(
        got_by(browser, name, "GET " + request.target + " with its ETag", 304, "", INT64_MAX));
  }
}

rpc::HttpRequest Tester::request_for(const WebCheck& check, const Browser& browser) const {
  rpc::HttpRequest request;
  std::istringstream(filled(check.request)) >> request.method >> request.target >> request.body;
  request.headers = parse_form(filled(check.headers));
  if (request.method == "POST" && !request.target.starts_with("/v1/")) {
    request.body += "&token=" + encoded(field(browser.page().forms.front().fields, "token"));
  }
  return request;
}

std::string Tester::filled(std::string text) const {
  for (const auto& [word, meaning] : words_) {
    for (std::size_t at = text.find(word); at != std::string::npos;
         at = text.find(word, at + meaning.size())) {
      text.replace(at, word.size(), meaning);
    }
  }
  return text;
}

}  // namespace lottery
