// How the website answers: with a page, or by sending the browser on.
#include <utility>

#include "system/lottery/page/assets.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/reasons.h"
#include "system/lottery/web/visit.h"
#include "system/rpc/event.h"
#include "system/rpc/parse.h"

namespace lottery {
namespace {

// Scripts, styles and connections of our own, nothing else, and nobody may frame the page. A form
// may lead on to the pages of the payment provider.
std::string policy_with(const std::string& payment_pages) {
  return "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src "
         "data:; "
         "form-action 'self'" +
         (payment_pages.empty() ? "" : " " + payment_pages) +
         "; frame-ancestors 'none'; base-uri 'none'";
}

}  // namespace

using rpc::Json;

bool is_unanswered(const rpc::HttpResponse& response) {
  return response.status >= 500 && !response.headers.contains(kReasonHeader);
}

std::string detail_of(const rpc::HttpResponse& response) {
  const Json body = rpc::try_parse(response.body);
  if (!body.is_object() || !body.value("detail", Json()).is_string()) {
    return "That has not worked. Please try again.";
  }
  if (body.value("error", Json()) == "key_reused") {
    return "This form was sent before, with other entries. Please look what has come of that, "
           "before you send it again.";
  }
  return body.value("error", Json()) == "sold_out" ? kSoldOut
                                                   : body.at("detail").get<std::string>();
}

env::awaitable<void> Website::look_at_subjects(Visit* visit) {
  std::vector<std::string> ids = words_in(field(visit->fields, "about"));
  ids.resize(std::min(ids.size(), kTicketsAtOnce));
  for (const std::string& id : ids) {
    const std::string target =
        (id.starts_with('w') ? "/v1/payouts/" : "/v1/purchases/") + encoded(id);
    Json subject = co_await look(visit, target);
    visit->subjects.push_back(std::move(subject));
  }
}

rpc::HttpResponse Website::page(const Visit& visit, Json view, int status) {
  view["user"] = visit.user;
  if (visit.balance.is_object()) {
    view["balance"] = visit.balance.at("balance");
  }
  view["every_us"] = options_.calendar.every_us;
  view["token"] = token_for(visit.user);
  if (!options_.payment_pages.empty()) {
    view["provider"] = {{"pages", options_.payment_pages}};
  }
  const Calendar& calendar = options_.calendar;
  view["currency"] = options_.currency;
  view["shop"] = rpc::to_json(*options_.shop);
  view["price"] = calendar.price;
  view["copies"] = calendar.copies;
  view["tiers"] = rpc::to_json(calendar.game.tiers);
  view["odds"] = rpc::to_json(odds_of(calendar.game, calendar.price));
  view["key"] = visit.key.empty() ? new_key() : visit.key;
  view["subjects"] = visit.subjects;
  view["now_us"] = env::to_unix_us(env_.wall_now());
  // It is shown to those who have nothing better, and loads itself again.
  const bool is_wanting = visit.request.method == "GET" && (visit.is_incomplete || status == 503);
  if (is_wanting) {
    view["is_incomplete"] = true;
    view["reload_s"] = 3;
  }
  view["style"] = asset_path("site.css");
  view["scripts"] = Json::array({asset_path("page_model.js"), asset_path("site.js")});
  if (view.at("page") == "draw") {
    view["scripts"].push_back(asset_path("check.js"));
  }
  if (!visit.user.empty()) {
    Json& topics = view["topics"];
    topics = topics.is_array() ? topics : Json::array({"here"});
    topics.push_back("user:" + visit.user);
  }
  if (const auto [text, news] = news_in(visit); !text.empty()) {
    view["message"] = text;
    view["is_good"] = news == News::good;
  }
  if (visit.request.method == "POST") {
    Fields typed = visit.fields;
    for (const char* const secret : {"token", "password", "new_password", "code"}) {
      typed.erase(secret);
    }
    for (auto& [name, value] : typed) {
      constexpr std::size_t kLongest_bytes = 1000;
      value.resize(std::min(value.size(), kLongest_bytes));
    }
    view["sent"] = {{"action", path_of(visit.request)}, {"fields", typed}};
  }
  if (!visit.refusal.empty()) {
    view["message"] = visit.refusal;
    status = std::max(status, 400);
  }
  rpc::HttpResponse response;
  response.status = is_wanting ? 503 : status;
  response.body = views_.call<std::string>("render", rpc::text_of(view));
  response.headers.emplace("content-type", "text/html; charset=utf-8");
  response.headers.emplace("cache-control", "no-store");
  response.headers.emplace("content-security-policy", policy_with(options_.payment_pages));
  response.headers.emplace("referrer-policy", "same-origin");
  return response;
}

rpc::HttpResponse Website::problem(const Visit& visit, int status, std::string title) {
  Json view{{"page", "problem"}, {"title", std::move(title)}};
  return page(visit, std::move(view), status);
}

rpc::HttpResponse Website::busy(const Visit& visit) {
  const std::string words = "Too much is going on now. Please try again";
  if (!visit.request.target.starts_with("/v1/")) {
    return visit.has_signed_out ? go_to("/sign-in", visit.refusal) : problem(visit, 503, words);
  }
  const ErrorView error{"unavailable", words + " with the same key."};
  return rpc::json_response(503, rpc::encode(error));
}

// Signed, so that nobody can make our pages say something by a link.
std::pair<std::string, Website::News> Website::news_in(const Visit& visit) const {
  for (const std::string word : {"told", "said"}) {
    const std::string text = field(visit.fields, word);
    if (!text.empty() && signer_.verify(word + " " + text, field(visit.fields, "by"))) {
      return {text, word == "told" ? News::good : News::bad};
    }
  }
  return {"", News::bad};
}

rpc::HttpResponse Website::go_to(std::string path, const std::string& message, News news) const {
  if (!message.empty()) {
    const std::string word = news == News::good ? "told" : "said";
    path =
        with_parameter(path, word.c_str(), message) + "&by=" + signer_.sign(word + " " + message);
  }
  return {303, {{"location", std::move(path)}}, {}};
}

}  // namespace lottery
