// What people read: the pages behind GET.
#include <algorithm>
#include <utility>

#include "system/lottery/rules/prize_check.h"
#include "system/lottery/web/visit.h"
#include "system/probe/threshold.h"
#include "system/rpc/parse.h"

namespace lottery {
namespace {

using rpc::Json;

// Draws whose results are on the first page.
const probe::Threshold<std::int64_t> kResultsShown{"web.results_shown", 6, {2, 3}};

}  // namespace

void Website::add_result(const Visit& visit, const Json& result, Json& purchase) const {
  if (result.is_object() && !result.at("numbers").empty()) {
    const PrizeCheck check(options_.calendar.game,
                           result.at("numbers").get<std::vector<std::int64_t>>());
    purchase["drawn"] = result.at("numbers");
    purchase["tiers"] = check.tiers_of(0, purchase.at("sku").get<std::string>());
  } else if (!visit.is_incomplete) {
    purchase["drawn"] = Json::array();
  }
}

Website::Response Website::several(Visit* visit) {
  Json draws = Json::array();
  const std::int64_t next = co_await next_on_sale(visit);
  for (std::int64_t number = next; number <= next + 1; ++number) {
    std::string target = "/v1/draws/" + draw_id(options_.calendar, number);
    Json seen = co_await look(visit, target);
    if (seen.is_object() && seen.at("state") == "OPEN") {
      draws.push_back(std::move(seen));
    }
  }
  const Json rows = co_await look(visit, "/v1/history");
  Json view{{"page", "several"},
            {"draws", std::move(draws)},
            {"lucky", field(visit->fields, "lucky").substr(0, 3)},
            {"numbers", field(visit->fields, "numbers").substr(0, 200)},
            {"history", rows}};
  co_return page(*visit, std::move(view));
}

Website::Response Website::basket(Visit* visit) {
  Json under_way = co_await look(visit, "/v1/purchases");
  if (!under_way.is_object()) {
    co_return busy(*visit);
  }
  Json view{{"page", "basket"}, {"under_way", std::move(under_way)}};
  co_return page(*visit, std::move(view));
}

env::awaitable<std::int64_t> Website::next_on_sale(Visit* visit) {
  const std::int64_t first = next_draw(options_.calendar, env::to_unix_us(env_.wall_now()));
  for (std::int64_t next = first < closed_from_ ? first : std::max(first, closed_until_);; ++next) {
    std::string target = "/v1/draws/" + draw_id(options_.calendar, next);
    const Json draw = co_await look(visit, target);
    if (!draw.is_object() || draw.at("state") == "OPEN") {
      closed_from_ = first;
      closed_until_ = next;
      co_return next;
    }
  }
}

env::awaitable<bool> Website::are_sales_stopped(Visit* visit) {
  const Json sales = co_await look(visit, "/v1/sales");
  co_return sales.is_object() && sales.at("are_stopped") == true;
}

Website::Response Website::home(Visit* visit) {
  const Calendar& calendar = options_.calendar;
  const std::int64_t next = co_await next_on_sale(visit);
  const bool is_stopped = co_await are_sales_stopped(visit);
  Json view{{"page", "home"},
            {"number", number_in(field(visit->fields, "number")).substr(0, kDigits)},
            {"is_stopped", is_stopped}};
  if (!visit->user.empty()) {
    Json under_way = co_await look(visit, "/v1/purchases");
    view["under_way"] = std::move(under_way);
  }
  Json draws = Json::array();
  Json results = Json::array();
  Json topics = Json::array({"here"});
  for (std::int64_t number = next + 1; number > next - kResultsShown && number > 0; --number) {
    const std::string id = draw_id(calendar, number);
    const bool on_sale = number >= next;
    std::string target = (on_sale ? "/v1/draws/" : "/v1/results/") + id;
    Json seen = co_await look(visit, target);
    if (seen.is_object() && !on_sale) {
      results.push_back(std::move(seen));
    } else if (seen.is_object() && seen.at("state") == "OPEN") {
      draws.insert(draws.begin(), std::move(seen));
    }
    topics.push_back("draw:" + id);
  }
  if (draws.size() < 2 || is_stopped) {  // else the next one opens in a moment
    view["reload_s"] = is_stopped ? 15 : 1;
  }
  view["draws"] = std::move(draws);
  view["results"] = std::move(results);
  view["topics"] = std::move(topics);
  co_return page(*visit, std::move(view));
}

Website::Response Website::purchase(Visit* visit, std::string id) {
  if (id.empty() || id.find('/') != id.npos) {  // other routes of the API begin in the same way
    co_return problem(*visit, 404, "You have no such ticket");
  }
  Response asking = ask(visit, "GET", "/v1/purchases/" + id);
  const rpc::HttpResponse response = co_await std::move(asking);
  if (response.status != 200) {
    co_return response.status == 404 ? problem(*visit, 404, "You have no such ticket")
                                     : busy(*visit);
  }
  Json purchase = rpc::parse(response.body);
  const std::string state = purchase.at("state").get<std::string>();
  if (state == "CONFIRMED") {
    std::string target = "/v1/results/" + purchase.at("draw").get<std::string>();
    const Json result = co_await look(visit, target);
    add_result(*visit, result, purchase);
  }
  const std::string topic = "draw:" + purchase.at("draw").get<std::string>();
  Json view{{"page", "purchase"},
            {"topics", Json::array({"here", topic})},
            {"purchase", std::move(purchase)}};
  if (state == "HELD" || state == "CHARGING") {
    const bool is_stopped = co_await are_sales_stopped(visit);
    view["is_stopped"] = is_stopped;
  }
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
  Json draw = co_await look(visit, target);
  if (!draw.is_object()) {
    co_return visit->is_incomplete ? busy(*visit) : problem(*visit, 404, "There is no such draw");
  }
  target = "/v1/results/" + id;
  Json result = co_await look(visit, target);
  Json view{{"page", "draw"},
            {"draw", std::move(draw)},
            {"result", result.is_object() ? std::move(result) : Json::object()},
            {"topics", Json::array({"here", "draw:" + id})}};
  co_return page(*visit, std::move(view));
}

}  // namespace lottery
