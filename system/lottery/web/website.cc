#include "system/lottery/web/website.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <utility>

#include "system/lottery/accounts/complaints.h"
#include "system/lottery/page/assets.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/watermark.h"
#include "system/lottery/web/forms.h"
#include "system/lottery/web/tracepoints.h"
#include "system/lottery/web/visit.h"
#include "system/rpc/parse.h"

namespace lottery {
namespace {

using rpc::Json;

// Browsers let no other host and no page without TLS set a cookie whose name begins so.
constexpr const char* kOwnHost = "__Host-";
// What the API wants back with the next request.
constexpr std::string_view kCarried[] = {kWatermarkHeader, kPlaceHeader, kPassHeader};

rpc::HttpResponse file(const Asset& asset) {
  rpc::HttpResponse response{200, {}, std::string(asset.text)};
  response.headers.emplace("content-type", asset.type);
  response.headers.emplace("cache-control", "public, max-age=31536000, immutable");
  return response;
}

// An idempotency key is a short word. What comes from a form may be anything.
bool is_key(std::string_view key) {
  constexpr std::size_t kLongest = 100;
  return key.size() <= kLongest &&
         std::ranges::all_of(key, [](char c) { return c > ' ' && c <= '~'; });
}

// The page that has the form which is sent to this address. Empty: no form is. A browser shows the
// address of a form that was refused, and people come back to it.
std::string page_of_form(const std::string& path) {
  static const Fields pages{{"/sign-up", "/sign-in"},
                            {"/sign-out", "/"},
                            {"/sign-out-all", "/security"},
                            {"/buy", "/"},
                            {"/breaks", "/limits"}};
  const std::string above = path.substr(0, path.rfind('/'));
  const bool is_of_ticket =
      above.starts_with("/purchases/") &&
      (path.ends_with("/pay") || path.ends_with("/spend") || path.ends_with("/cancel"));
  return is_of_ticket || above == "/security" || above == "/staff" ? above : field(pages, path);
}

}  // namespace

bool is_foreign(const rpc::HttpRequest& request) {
  const std::string origin = request.header("origin");
  const std::string from = request.header("sec-fetch-site");
  return (!from.empty() && from != "same-origin" && from != "none") ||
         (!origin.empty() && !origin.ends_with("://" + request.header("host")));
}

Website::Website(env::Env& env, WebsiteOptions options, std::shared_ptr<Registry> registry)
    : env_(env),
      options_(std::move(options)),
      signer_(options_.secret),
      session_cookie_("session-" + signer_.sign("cookies").substr(0, 8)),
      visit_cookie_("visit-" + signer_.sign("cookies").substr(0, 8)),
      registry_(std::move(registry)),
      views_(compiled_page_views()) {}

std::string Website::cookie(const Visit& visit, const std::string& name, const std::string& value,
                            std::int64_t seconds) {
  return (visit.secure ? kOwnHost : "") + name + "=" + value + "; Path=/; HttpOnly; SameSite=Lax" +
         (seconds > 0 || value.empty() ? "; Max-Age=" + std::to_string(seconds) : "") +
         (visit.secure ? "; Secure" : "");
}

std::string Website::login_cookie(const Visit& visit, const std::string& login) const {
  return cookie(visit, session_cookie_, encoded(login), kSignedIn_s);
}

std::string Website::token_for(const std::string& user) const {
  return signer_.sign("form " + user);
}

void Website::begin(Visit& visit, rpc::HttpRequest request, rpc::HttpHandler api) const {
  visit.request = std::move(request);
  visit.api = std::move(api);
  if (registry_ != nullptr) {
    visit.api = [registry = registry_.get(), api = visit.api](rpc::HttpRequest asked) {
      return registry->answer(std::move(asked), api);
    };
  }
  visit.secure = options_.secure || visit.request.header("x-forwarded-proto").ends_with("https");
  visit.cookies = parse_cookies(visit.request.header("cookie"));
  const std::string prefix = visit.secure ? kOwnHost : "";
  visit.login = percent_decoded(field(visit.cookies, prefix + session_cookie_));
  // Earlier releases had no prefix, and no generation. Their sign-ins run out by themselves.
  if (const std::string old = field(visit.cookies, session_cookie_);
      visit.login.empty() && old.find("-g", old.find('.')) == old.npos) {
    visit.login = old;
  }
  std::string carried = field(visit.cookies, prefix + visit_cookie_);
  for (const std::string_view name : kCarried) {
    const std::size_t end = std::min(carried.find('~'), carried.size());
    const std::string own = visit.request.header(name);  // programs send it themselves
    visit.carried.emplace(name, own.empty() ? carried.substr(0, end) : own);
    carried.erase(0, end + 1);
  }
}

env::awaitable<bool> Website::recognise(Visit* visit) {
  visit->user = visit->login.substr(0, visit->login.find('.'));
  if (!complaint_about_name(visit->user).empty() ||
      std::ranges::any_of(visit->login, [](unsigned char c) { return c <= ' ' || c == 0x7f; })) {
    visit->user.clear();
    co_return true;
  }
  const rpc::HttpResponse known = co_await ask_registry(visit, "who");
  if (known.status != 200) {
    visit->user.clear();
    visit->has_signed_out = false;
  }
  co_return known.status == 200 || known.status == 401;
}

env::awaitable<bool> Website::identify(rpc::HttpRequest* request, rpc::HttpHandler api) {
  request->headers.erase(std::string(kUserHeader));
  if (is_foreign(*request)) {
    co_return true;
  }
  Visit visit;
  begin(visit, *request, std::move(api));
  const bool is_known = co_await recognise(&visit);
  if (!visit.user.empty()) {
    request->headers.emplace(kUserHeader, visit.user);
  }
  co_return is_known;
}

void Website::on_sign_out(std::function<void(const std::string& user)> told) {
  signed_out_ = std::move(told);
}

env::awaitable<rpc::HttpResponse> Website::answer(rpc::HttpRequest request, rpc::HttpHandler api) {
  const char* const kind = request.method != "GET"              ? "order"
                           : request.target.starts_with("/v1/") ? "read"
                                                                : "page";
  const auto answered = options_.on_request ? options_.on_request(kind) : nullptr;
  Visit visit;
  probe::tracepoint(VisitBegan{&visit, request});
  begin(visit, std::move(request), std::move(api));
  rpc::HttpResponse response;
  try {
    response = co_await serve(&visit);
  } catch (const Json::exception& error) {  // no visitor may end the server
    const ErrorView view{"internal_error", error.what()};
    response = rpc::json_response(500, rpc::encode(view));
  }
  // A cache in front of us may keep only what is the same for everybody, and that sets no cookie.
  const bool is_shared = !response.headers.try_emplace("cache-control", "no-store")
                              .first->second.starts_with("no-store");
  if (visit.news && !is_shared && !response.headers.contains("set-cookie")) {
    std::string value;
    for (const std::string_view name : kCarried) {
      value += (name == kCarried[0] ? "" : "~") + field(visit.carried, name);
    }
    response.headers.emplace("set-cookie", cookie(visit, visit_cookie_, value));
  }
  if (response.status == 405 || visit.request.method == "OPTIONS") {
    response.headers.emplace("allow", visit.request.target.starts_with("/v1/")
                                          ? "GET, HEAD, POST, PUT"
                                          : "GET, HEAD, POST");
  }
  if (visit.secure) {
    response.headers.emplace("strict-transport-security", "max-age=31536000");
  }
  response.headers.emplace("x-content-type-options", "nosniff");
  probe::tracepoint(VisitEnded{&visit, response});
  if (answered) {
    answered(response.status);
  }
  const bool is_of_script = visit.request.headers.contains(kScriptHeader);
  co_return is_of_script ? for_script(std::move(response)) : std::move(response);
}

Website::Response Website::serve(Visit* visit) {
  rpc::HttpRequest& request = visit->request;
  if (const Asset* asset = find_asset(request.target)) {
    co_return file(*asset);
  }
  if (!requests_.take(visitor_address(request, options_.proxies), env_.now())) {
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
    co_return co_await call_api(visit, std::move(event));
  }
  if (request.method == "OPTIONS" && request.target == "/") {  // the default check of HAProxy
    co_return rpc::json_response(200, "{}");
  }
  const bool is_known = co_await recognise(visit);
  if (!is_known) {
    co_return busy(*visit);
  }
  if (request.target.starts_with("/v1/")) {
    co_return co_await api_call(visit);
  }
  if (request.method == "GET") {
    co_return co_await get(visit);
  }
  if (request.method == "POST") {
    co_return co_await post(visit);
  }
  co_return problem(*visit, 405, "That is not possible here");
}

Website::Response Website::call_api(Visit* visit, rpc::HttpRequest request) {
  probe::tracepoint(ApiAsked{visit, request});
  rpc::HttpResponse response = co_await visit->api(std::move(request));
  probe::tracepoint(ApiAnswered{visit, response});
  co_return response;
}

env::awaitable<rpc::HttpResponse> Website::ask(Visit* visit, std::string method, std::string target,
                                               std::string body, std::string key) {
  if (!is_key(key)) {
    const ErrorView error{"bad_request", "This key cannot be used."};
    co_return rpc::json_response(400, rpc::encode(error));
  }
  rpc::HttpRequest request{std::move(method), std::move(target), {}, std::move(body)};
  if (!visit->user.empty()) {
    request.headers.emplace(kUserHeader, visit->user);
    request.headers.emplace(kLoginHeader, visit->login);
  }
  if (!key.empty()) {
    request.headers.emplace(kKeyHeader, key);
  }
  for (const auto& [name, value] : visit->carried) {
    if (!value.empty()) {
      request.headers.emplace(name, value);
    }
  }
  rpc::HttpResponse response = co_await call_api(visit, std::move(request));
  visit->has_signed_out |= response.status == 401 && !visit->user.empty();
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

env::awaitable<Json> Website::look(Visit* visit, std::string_view target) {
  Response asking = ask(visit, "GET", std::string(target));
  const rpc::HttpResponse response = co_await std::move(asking);
  visit->is_incomplete = visit->is_incomplete || response.status >= 500 || response.status == 429;
  visit->is_incomplete |= visit->has_signed_out;
  co_return response.status == 200 ? rpc::try_parse(response.body) : Json();
}

Website::Response Website::get(Visit* visit) {
  const std::string path(path_of(visit->request));
  if (path == "/healthz") {
    co_return rpc::json_response(200, "{}");
  }
  if (path == "/readyz") {
    co_return co_await ready(visit);
  }
  visit->fields = parse_form(std::string_view(visit->request.target)
                                 .substr(std::min(path.size() + 1, visit->request.target.size())));
  if (std::string form_page = page_of_form(path); !form_page.empty()) {
    co_return go_to(std::move(form_page));
  }
  if (!visit->user.empty()) {
    if (std::optional<rpc::HttpResponse> keyed = address_with_key(visit)) {
      co_return std::move(*keyed);
    }
    co_await look_at_subjects(visit);
    visit->balance = co_await look(visit, "/v1/balance");
  }
  if (path == "/") {
    co_return co_await home(visit);
  }
  if (path.starts_with("/draws/")) {
    Response showing = draw(visit, path.substr(7));
    co_return co_await std::move(showing);
  }
  if (path == "/sign-in" || path == "/recover" || path == "/rules") {
    Json view{{"page", path == "/sign-in" ? "sign_in" : path.substr(1)},
              {"numbers", number_in(field(visit->fields, "number")).substr(0, kDigits)},
              {"next", field(visit->fields, "next")}};
    co_return page(*visit, std::move(view));
  }
  static const std::map<std::string, Response (Website::*)(Visit*)> own_pages{
      {"/account", &Website::account},   {"/several", &Website::several},
      {"/basket", &Website::basket},     {"/limits", &Website::limits},
      {"/security", &Website::security}, {"/welcome", &Website::welcome},
      {"/staff", &Website::staff}};
  const auto own = own_pages.find(path);
  const bool is_history = path.starts_with("/history/");
  if (own == own_pages.end() && path != "/payouts" && !path.starts_with("/purchases/") &&
      !is_history) {
    co_return problem(*visit, 404, "There is nothing here");
  }
  if (visit->user.empty()) {
    // The sign-in may have ended between a payment and the page that announces it.
    const auto [message, news] = news_in(*visit);
    const std::string wanted = with_parameter(path, "q", field(visit->fields, "q"));
    co_return go_to(with_parameter("/sign-in", "next", wanted), message, news);
  }
  if (path == "/payouts") {
    co_return visit->balance.is_object() ? payout_form(*visit) : busy(*visit);
  }
  Response showing = own != own_pages.end() ? (this->*own->second)(visit)
                     : is_history           ? history(visit, path.substr(9))
                                            : purchase(visit, path.substr(11));
  co_return co_await std::move(showing);
}

// Whether the ledger answers, has a draw on sale, and sells.
Website::Response Website::ready(Visit* visit) {
  const std::int64_t next = co_await next_on_sale(visit);
  std::string target = "/v1/draws/" + draw_id(options_.calendar, next) + "?level=linear";
  const Json draw = co_await look(visit, target);
  // By the ledger's time it may have closed already: that follows a clock that is ahead.
  const bool on_sale = draw.is_object() && draw.value("state", "") == "OPEN";
  const bool is_stopped = co_await are_sales_stopped(visit);
  co_return rpc::json_response(on_sale && !is_stopped ? 200 : 503,
                               is_stopped ? R"({"sales":"stopped"})" : "{}");
}

Website::Response Website::post(Visit* visit) {
  const std::string path(path_of(visit->request));
  const bool has_signed_out = path == "/sign-out" && visit->user.empty();  // so his token is old
  visit->fields = parse_form(visit->request.body);
  visit->key = field(visit->fields, "key").substr(0, kKey_bytes);
  if (is_foreign(visit->request) ||
      (!has_signed_out && field(visit->fields, "token") != token_for(visit->user))) {
    co_return problem(*visit, 403, "This form is out of date. Please open the page again");
  }
  if (has_signed_out) {
    Response signing = sign_out(visit, path.substr(1));
    co_return co_await std::move(signing);
  }
  if (path == "/sign-in" || path == "/sign-up" || path == "/recover") {
    Response signing = sign_in(visit, path.substr(1));
    co_return co_await std::move(signing);
  }
  if (visit->user.empty()) {
    co_return go_to("/sign-in");
  }
  static const std::map<std::string, Response (Website::*)(Visit*)> orders{
      {"/buy", &Website::buy},
      {"/several", &Website::buy_several},
      {"/basket", &Website::pay_basket},
      {"/payouts", &Website::pay_out}};
  const std::string deed = path.substr(path.rfind('/') + 1);
  Response acting;
  if (const auto order = orders.find(path); order != orders.end()) {
    acting = (this->*order->second)(visit);
  } else if (path == "/sign-out" || path == "/sign-out-all") {
    acting = sign_out(visit, deed);
  } else if (path == "/limits" || path == "/breaks") {
    acting = restrain(visit, path);
  } else if (path.starts_with("/security/")) {
    acting = secure(visit, deed);
  } else if (path.starts_with("/staff/")) {
    acting = staff_act(visit, deed);
  } else if (path.starts_with("/purchases/")) {
    acting = act(visit, path);
  } else {
    co_return problem(*visit, 404, "There is nothing here");
  }
  co_return co_await std::move(acting);
}

}  // namespace lottery
