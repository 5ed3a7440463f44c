// What programs and the scripts of pages ask of the API, below /v1/.
#include <algorithm>
#include <array>
#include <utility>

#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/web/visit.h"
#include "system/rpc/parse.h"

namespace lottery {
namespace {

rpc::HttpResponse api_refusal(int status, const char* word, const char* detail) {
  return rpc::json_response(status, rpc::encode(ErrorView{word, detail}));
}

bool is_about_the_user(const rpc::HttpRequest& request) {
  constexpr std::array kOwn{"/v1/balance",  "/v1/history",  "/v1/purchases", "/v1/payouts",
                            "/v1/standing", "/v1/sessions", "/v1/staff"};
  return request.method != "GET" || std::ranges::any_of(kOwn, [&](const char* path) {
           return request.target.starts_with(path);
         });
}

bool has_a_password(const rpc::HttpRequest& request) {
  const rpc::Json body = rpc::try_parse(request.body);
  return body.is_object() && body.contains("password");
}

// RFC 9110, 13.1.2: the header is a list, and a proxy that compresses makes a tag weak.
bool has_a_copy(const rpc::HttpRequest& request, const rpc::HttpResponse& response) {
  const std::string tag = response.header("etag");
  return !tag.empty() && request.header("if-none-match").find(tag) != std::string::npos;
}

}  // namespace

// Programs of other sites cannot send the header with the key, because browsers ask us first.
Website::Response Website::api_call(Visit* visit) {
  const rpc::HttpRequest& request = visit->request;
  std::string target = request.target;
  const std::string own_cart = "/v1/sessions/cart-" + visit->user;
  const bool is_own_cart = percent_decoded(path_of(request)) == own_cart;
  const bool foreign_session = target.starts_with("/v1/sessions/") && !is_own_cart &&
                               !(visit->user.empty() && target.starts_with(own_cart));
  if (is_foreign(request) || foreign_session || request.target.starts_with(kAccountsPath)) {
    co_return api_refusal(403, "forbidden", "This is not yours.");
  }
  if (request.method != "GET" && request.method != "POST" && request.method != "PUT") {
    co_return api_refusal(405, "no_such_route", "There is nothing at this path for this method.");
  }
  // A page orders in the name of the user for whom it was made.
  const std::string page_of = percent_decoded(request.header("x-page-user"));
  const bool other = !page_of.empty() && page_of != visit->user;
  if (other || (visit->user.empty() && is_about_the_user(request))) {
    co_return api_refusal(401, "sign_in", "You have signed out. Please sign in again.");
  }
  if (target == "/v1/calendar") {
    const Calendar& calendar = options_.calendar;
    const std::int64_t next = co_await next_on_sale(visit);
    const rpc::Json view{{"name", calendar.name},
                         {"every_us", calendar.every_us},
                         {"next", next},
                         {"currency", options_.currency}};
    co_return rpc::json_response(200, view.dump());
  }
  if (target.starts_with("/v1/payouts") && has_a_password(request) && !may_try_a_password(*visit)) {
    co_return api_refusal(429, "too_many", kTooManySignIns);
  }
  if (is_own_cart) {
    target.replace(0, path_of(request).size(), own_cart);
  }
  Response asking = ask(visit, request.method, target, request.body, request.header(kKeyHeader));
  rpc::HttpResponse response = co_await std::move(asking);
  if (response.status == 200 && has_a_copy(request, response)) {
    response.status = 304;
    response.body.clear();
  }
  co_return response;
}

}  // namespace lottery
