#include "system/lottery/web/website.h"

#include <algorithm>
#include <cstdio>
#include <utility>

#include "system/lottery/page/assets.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/watermark.h"
#include "system/lottery/web/visit.h"

namespace lottery {
namespace {

using rpc::Json;

constexpr std::int64_t kSignedIn_s = 30 * 24 * 3600;
// What the API wants back with the next request.
constexpr std::string_view kCarried[] = {kWatermarkHeader, kPlaceHeader, kPassHeader};

// Scripts, styles and connections of our own, nothing else, and nobody may frame the page. A form
// may lead on to the pages of the payment provider.
std::string policy_with(const std::string& payment_pages) {
  return "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src "
         "data:; "
         "form-action 'self'" +
         (payment_pages.empty() ? "" : " " + payment_pages) +
         "; frame-ancestors 'none'; base-uri 'none'";
}

rpc::HttpResponse file(const Asset& asset) {
  rpc::HttpResponse response;
  response.status = 200;
  response.body = asset.text;
  response.headers.emplace("content-type", asset.type);
  response.headers.emplace("cache-control", "public, max-age=31536000, immutable");
  response.headers.emplace("x-content-type-options", "nosniff");
  return response;
}

// Whether a page of another site has caused the request. Browsers say where it comes from.
bool is_foreign(const rpc::HttpRequest& request) {
  const std::string origin = request.header("origin");
  const std::string from = request.header("sec-fetch-site");
  return (!from.empty() && from != "same-origin" && from != "none") ||
         (!origin.empty() && !origin.ends_with("://" + request.header("host")));
}

// An idempotency key is a short word. What comes from a form may be anything.
bool is_key(std::string_view key) {
  constexpr std::size_t kLongest = 100;
  return key.size() <= kLongest &&
         std::ranges::all_of(key, [](char c) { return c > ' ' && c <= '~'; });
}

std::string user_of(const std::string& login) {
  return login.substr(0, std::min(login.rfind('.'), login.size()));
}

std::string_view path_of(const rpc::HttpRequest& request) {
  return std::string_view(request.target).substr(0, request.target.find('?'));
}

}  // namespace

Website::Website(env::Env& env, WebsiteOptions options, Passwords& passwords)
    : env_(env),
      options_(std::move(options)),
      signer_(options_.secret),
      session_cookie_("session-" + signer_.sign("cookies").substr(0, 8)),
      visit_cookie_("visit-" + signer_.sign("cookies").substr(0, 8)),
      accounts_(passwords),
      logins_(env),
      views_("views.js", page_views()) {}

std::string Website::cookie_for(const std::string& user, bool secure) {
  const std::int64_t until_s = env::to_unix_us(env_.wall_now()) / 1'000'000 + kSignedIn_s;
  const std::string text = user + "." + std::to_string(until_s) + "-" + new_key();
  return session_cookie_ + "=" + text + "." + signer_.sign("session " + text) +
         "; Path=/; HttpOnly; SameSite=Lax; Max-Age=" + std::to_string(kSignedIn_s) +
         (secure ? "; Secure" : "");
}

// The nonce is missing in the cookies of releases that did not end sign-ins.
std::string Website::login_in(const Fields& cookies) const {
  const std::string cookie = field(cookies, session_cookie_);
  const std::size_t second = cookie.rfind('.');
  const std::size_t first = second == std::string::npos ? second : cookie.rfind('.', second - 1);
  if (first == std::string::npos || first == 0 ||
      !signer_.verify("session " + cookie.substr(0, second), cookie.substr(second + 1))) {
    return {};
  }
  const std::int64_t until_s = std::stoll(cookie.substr(first + 1, second - first - 1));
  return env::to_unix_us(env_.wall_now()) / 1'000'000 < until_s ? cookie.substr(0, second)
                                                                : std::string();
}

std::string Website::token_for(const std::string& user) const {
  return signer_.sign("form " + user);
}

std::string Website::new_key() {
  char text[33];
  std::snprintf(text, sizeof text, "%016llx%016llx",
                static_cast<unsigned long long>(env_.random("site.key")),
                static_cast<unsigned long long>(env_.random("site.key")));
  return text;
}

env::awaitable<void> Website::identify(rpc::HttpRequest* request, rpc::HttpHandler api) {
  request->headers.erase(std::string(kUserHeader));
  const std::string login = login_in(parse_cookies(request->header("cookie")));
  if (login.empty() || is_foreign(*request)) {
    co_return;
  }
  std::string asked = login;
  const Logins::State state = co_await logins_.state(std::move(asked), std::move(api));
  if (state == Logins::State::open) {
    request->headers.emplace(kUserHeader, user_of(login));
  }
}

void Website::on_sign_out(std::function<void(const std::string& user)> told) {
  signed_out_ = std::move(told);
}

env::awaitable<rpc::HttpResponse> Website::answer(rpc::HttpRequest request, rpc::HttpHandler api) {
  if (const Asset* asset = find_asset(request.target)) {
    co_return file(*asset);
  }
  if (!requests_.take(visitor_address(request), env_.now())) {
    const ErrorView error{"too_many", "Too many requests come from your address. Please wait."};
    rpc::HttpResponse refusal = rpc::json_response(429, rpc::encode(error));
    refusal.headers.emplace("retry-after", "60");
    co_return refusal;
  }
  if (request.target == kPaymentEventsPath && request.method == "POST") {
    rpc::HttpRequest event{"POST",
                           request.target,
                           {{std::string(kSignatureHeader), request.header(kSignatureHeader)}},
                           std::move(request.body)};
    co_return co_await api(std::move(event));
  }
  Visit visit;
  visit.request = std::move(request);
  visit.api = std::move(api);
  visit.secure = options_.secure || visit.request.header("x-forwarded-proto") == "https";
  visit.cookies = parse_cookies(visit.request.header("cookie"));
  visit.login = login_in(visit.cookies);
  if (!visit.login.empty()) {
    std::string login = visit.login;
    const Logins::State state = co_await logins_.state(std::move(login), visit.api);
    visit.user = state == Logins::State::ended ? std::string() : user_of(visit.login);
    if (state == Logins::State::unknown) {
      co_return busy(visit);
    }
  }
  std::string carried = field(visit.cookies, visit_cookie_);
  for (const std::string_view name : kCarried) {
    const std::size_t end = std::min(carried.find('~'), carried.size());
    const std::string own = visit.request.header(name);  // programs send it themselves
    visit.carried.emplace(name, own.empty() ? carried.substr(0, end) : own);
    carried.erase(0, end + 1);
  }
  rpc::HttpResponse response;
  if (visit.request.target.starts_with("/v1/")) {
    response = co_await api_call(&visit);
  } else if (visit.request.method == "GET") {
    response = co_await get(&visit);
  } else if (visit.request.method == "POST") {
    response = co_await post(&visit);
  } else {
    response = problem(visit, 405, "That is not possible here");
  }
  if (visit.news && !response.headers.contains("set-cookie")) {
    std::string value;
    for (const std::string_view name : kCarried) {
      value += (value.empty() ? "" : "~") + field(visit.carried, name);
    }
    response.headers.emplace("set-cookie", visit_cookie_ + "=" + value +
                                               "; Path=/; HttpOnly; SameSite=Lax" +
                                               (visit.secure ? "; Secure" : ""));
  }
  co_return response;
}

env::awaitable<rpc::HttpResponse> Website::ask(Visit* visit, std::string method, std::string target,
                                               std::string body, std::string key) {
  if (!is_key(key)) {
    const ErrorView error{"bad_request", "This key cannot be used."};
    co_return rpc::json_response(400, rpc::encode(error));
  }
  rpc::HttpRequest request;
  request.method = std::move(method);
  request.target = std::move(target);
  request.body = std::move(body);
  if (!visit->user.empty()) {
    request.headers.emplace(kUserHeader, visit->user);
  }
  if (!key.empty()) {
    request.headers.emplace(kKeyHeader, key);
  }
  for (const auto& [name, value] : visit->carried) {
    if (!value.empty()) {
      request.headers.emplace(name, value);
    }
  }
  rpc::HttpResponse response = co_await visit->api(std::move(request));
  for (auto& [name, value] : visit->carried) {
    const auto found = response.headers.find(name);
    // Answers that are the same for everybody may be older than what this visitor has seen.
    const bool newer =
        found != response.headers.end() &&
        (name != kWatermarkHeader || index_of_watermark(found->second) > index_of_watermark(value));
    if (newer && found->second != value) {
      value = found->second;
      visit->news = true;
    }
  }
  co_return response;
}

env::awaitable<Json> Website::look(Visit* visit, std::string target) {
  std::string method = "GET";
  const rpc::HttpResponse response = co_await ask(visit, std::move(method), std::move(target));
  co_return response.status == 200 ? Json::parse(response.body, nullptr, false) : Json();
}

// Programs of other sites cannot send the header with the key, because browsers ask us first.
Website::Response Website::api_call(Visit* visit) {
  const rpc::HttpRequest& request = visit->request;
  const std::string own_cart = "/v1/sessions/cart-" + visit->user;
  const bool foreign_session =
      request.target.starts_with("/v1/sessions/") && path_of(request) != own_cart;
  if (is_foreign(request) || foreign_session) {
    const ErrorView error{"forbidden", "This is not yours."};
    co_return rpc::json_response(403, rpc::encode(error));
  }
  if (request.method != "GET" && request.method != "POST" && request.method != "PUT") {
    const ErrorView error{"no_such_route", "There is nothing at this path for this method."};
    co_return rpc::json_response(405, rpc::encode(error));
  }
  // A page orders in the name of the user for whom it was made.
  const std::string page_of = request.header("x-page-user");
  const bool other = !page_of.empty() && page_of != visit->user;
  if (other || (request.method != "GET" && visit->user.empty())) {
    const ErrorView error{"sign_in", "You have signed out. Please sign in again."};
    co_return rpc::json_response(401, rpc::encode(error));
  }
  if (request.target == "/v1/calendar") {
    const Calendar& calendar = options_.calendar;
    const std::int64_t next = co_await next_on_sale(visit);
    const rpc::Json view{{"name", calendar.name}, {"every_us", calendar.every_us}, {"next", next}};
    co_return rpc::json_response(200, view.dump());
  }
  Response asking =
      ask(visit, request.method, request.target, request.body, request.header(kKeyHeader));
  co_return co_await std::move(asking);
}

Website::Response Website::get(Visit* visit) {
  const std::string path(path_of(visit->request));
  if (path == "/healthz") {
    co_return rpc::json_response(200, "{}");
  }
  if (path == "/readyz") {
    co_return co_await ready(visit);
  }
  if (!visit->user.empty()) {
    std::string target = "/v1/balance";
    visit->balance = co_await look(visit, std::move(target));
  }
  if (path == "/") {
    co_return co_await home(visit);
  }
  if (path.starts_with("/draws/")) {
    Response showing = draw(visit, path.substr(7));
    co_return co_await std::move(showing);
  }
  if (path == "/sign-in") {
    Json view{{"page", "sign_in"}};
    co_return page(*visit, std::move(view));
  }
  const bool own = path == "/account" || path.starts_with("/purchases/");
  if (own && visit->user.empty()) {
    co_return go_to("/sign-in");
  }
  if (path == "/account") {
    co_return co_await account(visit);
  }
  if (own) {
    Response showing = purchase(visit, path.substr(11));
    co_return co_await std::move(showing);
  }
  co_return problem(*visit, 404, "There is nothing here");
}

// Whether the ledger answers, and has a draw on sale.
Website::Response Website::ready(Visit* visit) {
  const std::int64_t next = co_await next_on_sale(visit);
  std::string target = "/v1/draws/" + draw_id(options_.calendar, next) + "?level=linear";
  const Json draw = co_await look(visit, std::move(target));
  // By the ledger's time it may have closed already: that follows a clock that is ahead.
  const bool on_sale = draw.is_object() && draw.value("state", "") == "OPEN";
  co_return rpc::json_response(on_sale ? 200 : 503, "{}");
}

Website::Response Website::post(Visit* visit) {
  const std::string path(path_of(visit->request));
  if (path == "/sign-out" && visit->user.empty()) {  // he has signed out already
    co_return co_await sign_out(visit);
  }
  visit->fields = parse_form(visit->request.body);
  if (is_foreign(visit->request) || field(visit->fields, "token") != token_for(visit->user)) {
    co_return problem(*visit, 403, "This form is out of date. Please open the page again");
  }
  if (path == "/sign-in" || path == "/sign-up") {
    co_return co_await sign_in(visit, path == "/sign-up");
  }
  if (path == "/sign-out") {
    co_return co_await sign_out(visit);
  }
  if (visit->user.empty()) {
    co_return go_to("/sign-in");
  }
  if (path == "/buy") {
    co_return co_await buy(visit);
  }
  if (path == "/payouts") {
    co_return co_await pay_out(visit);
  }
  if (path.starts_with("/purchases/")) {
    Response acting = act(visit, path);
    co_return co_await std::move(acting);
  }
  co_return problem(*visit, 404, "There is nothing here");
}

rpc::HttpResponse Website::page(const Visit& visit, Json view, int status) {
  view["user"] = visit.user;
  if (visit.balance.is_object()) {
    view["balance"] = visit.balance.at("balance");
  }
  view["every_us"] = options_.calendar.every_us;
  view["token"] = token_for(visit.user);
  if (!options_.payment_pages.empty()) {
    view["provider"] = {{"pages", options_.payment_pages}, {"currency", options_.currency}};
  }
  view["style"] = asset_path("site.css");
  view["scripts"] = Json::array({asset_path("page_model.js"), asset_path("site.js")});
  if (!visit.user.empty()) {
    Json& topics = view["topics"];
    topics = topics.is_array() ? topics : Json::array({"here"});
    topics.push_back("user:" + visit.user);
  }
  const std::string& target = visit.request.target;
  if (const std::size_t query = target.find("?said="); query != std::string::npos) {
    const Fields said = parse_form(target.substr(query + 1));
    // Signed, so that nobody can make our pages say something by a link.
    if (signer_.verify("said " + field(said, "said"), field(said, "by"))) {
      view["message"] = field(said, "said");
    }
  }
  rpc::HttpResponse response;
  response.status = status;
  response.body = views_.call<std::string>("render", view.dump());
  response.headers.emplace("content-type", "text/html; charset=utf-8");
  response.headers.emplace("cache-control", "no-store");
  response.headers.emplace("content-security-policy", policy_with(options_.payment_pages));
  response.headers.emplace("referrer-policy", "same-origin");
  response.headers.emplace("x-content-type-options", "nosniff");
  return response;
}

rpc::HttpResponse Website::problem(const Visit& visit, int status, std::string title) {
  Json view{{"page", "problem"}, {"title", std::move(title)}};
  return page(visit, std::move(view), status);
}

rpc::HttpResponse Website::busy(const Visit& visit) {
  const std::string words = "Too much is going on now. Please try again";
  if (!visit.request.target.starts_with("/v1/")) {
    return problem(visit, 503, words);
  }
  const ErrorView error{"unavailable", words + " with the same key."};
  return rpc::json_response(503, rpc::encode(error));
}

rpc::HttpResponse Website::go_to(std::string path, const std::string& message) const {
  if (!message.empty()) {
    path += "?said=" + encoded(message) + "&by=" + signer_.sign("said " + message);
  }
  rpc::HttpResponse response;
  response.status = 303;
  response.headers.emplace("location", std::move(path));
  return response;
}

}  // namespace lottery
