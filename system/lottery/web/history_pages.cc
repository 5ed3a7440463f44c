// A user's tickets and payments: the latest in the account, and earlier ones on further pages.
#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

#include "system/lottery/web/visit.h"
#include "system/probe/threshold.h"
#include "system/rpc/parse.h"

namespace lottery {
namespace {

using rpc::Json;

// A page has the results of the tickets of so many draws, the latest ones.
const probe::Threshold<std::int64_t> kDrawsWithResult{"web.tickets_with_result", 20, {2, 4}};

Json ticket_in(const Json& row) {
  return row.at("kind") == "confirmed" ? rpc::parse(row.at("payload").get<std::string>()) : Json();
}

Json not_paid_in(const Json& history, const Json& purchases) {
  Json open = Json::array();
  for (const Json& purchase : purchases) {
    if (std::ranges::none_of(history.at("rows"), [&](const Json& row) {
          return ticket_in(row)["purchase"] == purchase.at("purchase");
        })) {
      open.push_back(purchase);
    }
  }
  return open;
}

}  // namespace

env::awaitable<void> Website::add_results(Visit* visit, Json* history) {
  std::map<std::string, std::vector<Json*>, std::greater<>> by_draw;
  for (Json& row : history->at("rows")) {
    if (Json ticket = ticket_in(row); ticket.is_object()) {
      row["ticket"] = std::move(ticket);
      by_draw[row.at("ticket").at("draw").get<std::string>()].push_back(&row.at("ticket"));
    }
  }
  std::int64_t read = 0;
  for (const auto& [draw, tickets] : by_draw) {
    if (++read > kDrawsWithResult) {
      break;
    }
    std::string target = "/v1/results/" + draw;
    const Json result = co_await look(visit, target);
    for (Json* const ticket : tickets) {
      add_result(*visit, result, *ticket);
    }
  }
}

// What is under way is read before the history: a ticket that is paid between the two reads would
// else be in neither.
Website::Response Website::account(Visit* visit) {
  std::string target = "/v1/purchases";
  Json under_way = co_await look(visit, target);
  target = "/v1/history";
  Json history = co_await look(visit, target);
  if (!visit->balance.is_object() || !history.is_object()) {
    co_return problem(*visit, 503, "Your account cannot be read now. Please try again");
  }
  if (under_way.is_object()) {
    under_way["purchases"] = not_paid_in(history, under_way.at("purchases"));
  }
  co_await add_results(visit, &history);
  target = "/v1/standing";
  Json conduct = co_await look(visit, target);
  Json view{{"page", "account"},
            {"under_way", std::move(under_way)},
            {"conduct", std::move(conduct)},
            {"leaving", visit->balance.at("leaving")},
            {"history", std::move(history)}};
  co_return page(*visit, std::move(view));
}

Website::Response Website::history(Visit* visit, std::string earlier) {
  std::string target = "/v1/history/" + encoded(earlier);
  Json history = co_await look(visit, target);
  if (!history.is_object()) {
    co_return visit->is_incomplete ? busy(*visit) : problem(*visit, 404, "There is nothing here");
  }
  co_await add_results(visit, &history);
  Json view{{"page", "history"}, {"history", std::move(history)}};
  co_return page(*visit, std::move(view));
}

}  // namespace lottery
