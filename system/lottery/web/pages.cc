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
// The latest ones, in the account.
const probe::Threshold<int> kTicketsWithResult{"web.tickets_with_result", 20, {2, 4}};

// The latest first.
Json history_in(const Json& rows) {
  Json history = Json::array();
  for (const Json& row : rows.at("rows")) {
    Json what = rpc::try_parse(row.at("payload").get<std::string>());
    history.insert(history.begin(), Json{{"kind", row.at("kind")}, {"what", std::move(what)}});
  }
  return history;
}

Json not_paid_in(const Json& history, const Json& purchases) {
  Json open = Json::array();
  for (const Json& purchase : purchases) {
    if (std::ranges::none_of(history, [&](const Json& event) {
          return event.at("kind") == "confirmed" &&
                 event.at("what").at("purchase") == purchase.at("purchase");
        })) {
      open.push_back(purchase);
    }
  }
  return open;
}

}  // namespace

env::awaitable<void> Website::add_result(Visit* visit, Json* purchase) {
  std::string target = "/v1/results/" + purchase->at("draw").get<std::string>();
  const Json result = co_await look(visit, std::move(target));
  if (result.is_object() && !result.at("numbers").empty()) {
    const PrizeCheck check(options_.calendar.game,
                           result.at("numbers").get<std::vector<std::int64_t>>());
    (*purchase)["drawn"] = result.at("numbers");
    (*purchase)["tiers"] = check.tiers_of(0, purchase->at("sku").get<std::string>());
  } else if (!visit->is_incomplete) {
    (*purchase)["drawn"] = Json::array();
  }
}

Website::Response Website::several(Visit* visit) {
  Json draws = Json::array();
  const std::int64_t next = co_await next_on_sale(visit);
  for (std::int64_t number = next; number <= next + 1; ++number) {
    std::string target = "/v1/draws/" + draw_id(options_.calendar, number);
    Json seen = co_await look(visit, std::move(target));
    if (seen.is_object() && seen.at("state") == "OPEN") {
      draws.push_back(std::move(seen));
    }
  }
  std::string target = "/v1/history";
  const Json rows = co_await look(visit, std::move(target));
  Json view{{"page", "several"},
            {"draws", std::move(draws)},
            {"key", new_key()},
            {"numbers", field(visit->fields, "numbers").substr(0, 200)},
            {"history", rows.is_object() ? history_in(rows) : Json::array()}};
  co_return page(*visit, std::move(view));
}

Website::Response Website::basket(Visit* visit) {
  std::string target = "/v1/purchases";
  Json under_way = co_await look(visit, std::move(target));
  if (!under_way.is_object()) {
    co_return busy(*visit);
  }
  Json view{{"page", "basket"}, {"under_way", std::move(under_way)}, {"key", new_key()}};
  co_return page(*visit, std::move(view));
}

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
  Json view{{"page", "home"}, {"number", field(visit->fields, "number").substr(0, 6)}};
  if (!visit->user.empty()) {
    std::string target = "/v1/purchases";
    Json under_way = co_await look(visit, std::move(target));
    view["under_way"] = std::move(under_way);
  }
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

// What is under way is read before the history: a ticket that is paid between the two reads would
// else be in neither.
Website::Response Website::account(Visit* visit) {
  std::string target = "/v1/purchases";
  Json under_way = co_await look(visit, std::move(target));
  target = "/v1/history";
  const Json rows = co_await look(visit, std::move(target));
  if (!visit->balance.is_object() || !rows.is_object()) {
    co_return problem(*visit, 503, "Your account cannot be read now. Please try again");
  }
  Json history = history_in(rows);
  if (under_way.is_object()) {
    under_way["purchases"] = not_paid_in(history, under_way.at("purchases"));
  }
  int tickets = 0;
  for (Json& event : history) {
    if (event.at("kind") == "confirmed" && ++tickets <= kTicketsWithResult) {
      co_await add_result(visit, &event.at("what"));
    }
  }
  target = "/v1/standing";
  Json conduct = co_await look(visit, std::move(target));
  Json view{{"page", "account"},
            {"under_way", std::move(under_way)},
            {"conduct", std::move(conduct)},
            {"leaving", visit->balance.at("leaving")},
            {"history", std::move(history)},
            {"key", new_key()}};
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
    co_await add_result(visit, &purchase);
  }
  const std::string topic = "draw:" + purchase.at("draw").get<std::string>();
  Json view{{"page", "purchase"},
            {"topics", Json::array({"here", topic})},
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
    co_return visit->is_incomplete ? busy(*visit) : problem(*visit, 404, "There is no such draw");
  }
  target = "/v1/results/" + id;
  Json result = co_await look(visit, std::move(target));
  Json view{{"page", "draw"},
            {"draw", std::move(draw)},
            {"result", result.is_object() ? std::move(result) : Json::object()},
            {"topics", Json::array({"here", "draw:" + id})}};
  co_return page(*visit, std::move(view));
}

}  // namespace lottery
