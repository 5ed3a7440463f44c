// What people read: the pages behind GET.
#include <utility>

#include "system/lottery/web/visit.h"

namespace lottery {
namespace {

using rpc::Json;

constexpr std::int64_t kResultsShown = 6;  // draws whose results are on the first page

std::string in_words(std::int64_t every_us) {
  const std::int64_t seconds = every_us / 1'000'000;
  return seconds == 60         ? "minute"
         : seconds == 3600     ? "hour"
         : seconds % 3600 == 0 ? std::to_string(seconds / 3600) + " hours"
         : seconds % 60 == 0   ? std::to_string(seconds / 60) + " minutes"
                               : std::to_string(seconds) + " seconds";
}

}  // namespace

env::awaitable<std::int64_t> Website::next_on_sale(Visit* visit) {
  const std::int64_t first = next_draw(options_.calendar, env::to_unix_us(env_.wall_now()));
  for (std::int64_t next = first < closed_from_ ? first : std::max(first, closed_until_);; ++next) {
    std::string target = "/v1/draws/" + draw_id(options_.calendar, next);
    const Json draw = co_await look(visit, std::move(target));
    if (!draw.is_object() || draw.at("state") == "OPEN") {
      closed_from_ = first;
      closed_until_ = next;
      co_return next;
    }
  }
}

Website::Response Website::home(Visit* visit) {
  const Calendar& calendar = options_.calendar;
  const std::int64_t next = co_await next_on_sale(visit);
  Json view{{"page", "home"},
            {"every", in_words(calendar.every_us)},
            {"tiers", rpc::to_json(calendar.game.tiers)}};
  Json draws = Json::array();
  Json results = Json::array();
  Json topics = Json::array({"here"});
  for (std::int64_t number = next + 1; number > next - kResultsShown && number > 0; --number) {
    const std::string id = draw_id(calendar, number);
    const bool on_sale = number >= next;
    std::string target = (on_sale ? "/v1/draws/" : "/v1/results/") + id;
    Json seen = co_await look(visit, std::move(target));
    if (seen.is_object() && !on_sale) {
      results.push_back(std::move(seen));
    } else if (seen.is_object() && seen.at("state") == "OPEN") {
      seen["key"] = new_key();
      draws.insert(draws.begin(), std::move(seen));
    }
    topics.push_back("draw:" + id);
  }
  if (draws.size() < 2) {  // the next one opens in a moment
    view["reload_s"] = 1;
  }
  view["draws"] = std::move(draws);
  view["results"] = std::move(results);
  view["topics"] = std::move(topics);
  co_return page(*visit, std::move(view));
}

Website::Response Website::account(Visit* visit) {
  std::string target = "/v1/history";
  const Json rows = co_await look(visit, std::move(target));
  if (!visit->balance.is_object() || !rows.is_object()) {
    co_return problem(*visit, 503, "Your account cannot be read now. Please try again");
  }
  Json history = Json::array();
  for (const Json& row : rows.at("rows")) {
    Json what = Json::parse(row.at("payload").get<std::string>(), nullptr, false);
    history.insert(history.begin(), Json{{"kind", row.at("kind")}, {"what", std::move(what)}});
  }
  Json view{{"page", "account"},
            {"title", "My account"},
            {"leaving", visit->balance.at("leaving")},
            {"history", std::move(history)},
            {"key", new_key()}};
  co_return page(*visit, std::move(view));
}

Website::Response Website::purchase(Visit* visit, std::string id) {
  Response asking = ask(visit, "GET", "/v1/purchases/" + id);
  const rpc::HttpResponse response = co_await std::move(asking);
  if (response.status != 200) {
    const bool gone = response.status == 404;
    co_return problem(*visit, response.status,
                      gone ? "You have no such ticket" : "Please try again");
  }
  Json purchase = Json::parse(response.body);
  const std::string state = purchase.at("state").get<std::string>();
  Json view{{"page", "purchase"},
            {"title", "My ticket"},
            {"purchase", std::move(purchase)},
            {"keys", Json::array({new_key(), new_key(), new_key()})}};
  if (state == "CHARGING" || state == "ABANDONING" || state == "REFUNDING") {
    view["reload_s"] = 2;
  }
  if (state == "CHARGING" && !options_.payment_pages.empty()) {
    const std::string url = co_await where_to_pay(visit, std::move(id));
    view["pay_at"] = url;
    view["reload_s"] = url.empty() ? 2 : 5;
  }
  co_return page(*visit, std::move(view));
}

Website::Response Website::draw(Visit* visit, std::string id) {
  std::string target = "/v1/draws/" + id;
  Json draw = co_await look(visit, std::move(target));
  if (!draw.is_object()) {
    co_return problem(*visit, 404, "There is no such draw");
  }
  target = "/v1/results/" + id;
  Json result = co_await look(visit, std::move(target));
  Json view{{"page", "draw"},
            {"title", "A draw"},
            {"draw", std::move(draw)},
            {"result", result.is_object() ? std::move(result) : Json::object()},
            {"tiers", rpc::to_json(options_.calendar.game.tiers)},
            {"topics", Json::array({"here", "draw:" + id})}};
  co_return page(*visit, std::move(view));
}

}  // namespace lottery
