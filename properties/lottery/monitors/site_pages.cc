// The rules of S73 for pages: what they read, and that they show it.
#include <ranges>
#include <set>

#include "properties/lottery/monitors/site_requests.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

// The ids that the page at `path` must have, because of this answer of the API.
std::vector<std::string> ids_to_show(std::string_view path, const SiteVisit::Call& call) {
  std::vector<std::string> ids;
  const std::string& target = call.request.target;
  if (call.response.status != 200) {
    return ids;
  }
  const bool is_on_offer = target.starts_with("/v1/draws/") &&
                           mentions(call.response.body, "\"OPEN\"") &&
                           call.request.headers.contains(lottery::kUserHeader);
  if (target == "/v1/purchases" && (path == "/" || path == "/basket" || path == "/account")) {
    for (const lottery::PurchaseView& purchase :
         rpc::decode_known<lottery::PurchaseViews>(call.response.body).purchases) {
      ids.push_back(purchase.purchase);
    }
  } else if (path == "/" && (target.starts_with("/v1/results/") || is_on_offer)) {
    ids.push_back(target.substr(target.rfind('/') + 1));
  }
  return ids;
}

std::int64_t draw_number_of(const SiteVisit::Call* call) {
  return std::stoll(call->request.target.substr(call->request.target.rfind('-') + 1));
}

// The search for the next draw on sale goes on after such an answer.
bool tells_of_a_closed_draw(const SiteVisit::Call* call) {
  return call->response.status == 200 && !mentions(call->response.body, "\"OPEN\"");
}

}  // namespace

// Called when the last call of `visit` is made, and again with its answer.
void SiteRequests::judge_search(const Context& context, const SiteVisit& visit, Process& own) {
  const SiteVisit::Calls draws = visit.calls_to("/v1/draws/");
  if (draws.empty() || draws.back() != &visit.calls.back() || mentions(visit.path(), "/draws/") ||
      !std::all_of(draws.begin(), draws.end() - 1, tells_of_a_closed_draw)) {
    return;
  }
  if (draws.back()->response.status == 0) {
    require(context,
            draws.size() > 1 || draw_number_of(draws.back()) >= own.draw_on_sale ||
                context.outside.clocks_may_be_wrong(),
            "draws that are known to be closed are not searched again", visit.path());
  } else if (!tells_of_a_closed_draw(draws.back())) {
    own.draw_on_sale = draw_number_of(draws.back());
  }
}

void SiteRequests::judge_page(const Context& context, const SiteVisit& visit) {
  const int status = visit.response.status;
  std::set<std::string> asked_again;  // the last answer counts
  for (const SiteVisit::Call& call : std::views::reverse(visit.calls)) {
    require(context,
            (call.response.status < 500 && call.response.status != 429) || status == 503 ||
                status == 303,
            "a page that could not read everything says so", visit.path());
    if (status != 200 || !asked_again.insert(call.request.target).second) {
      continue;
    }
    for (const std::string& id : ids_to_show(visit.path(), call)) {
      require(context, visit.says('/' + id) || visit.says('"' + id) || visit.says(' ' + id),
              "a page shows the draws and purchases that it has read", id + " on " + visit.path());
    }
  }
  if (status == 200) {
    judge_reads(context, visit);
  }
}

void SiteRequests::judge_reads(const Context& context, const SiteVisit& visit) {
  const std::string path = visit.path();
  const std::int64_t results = std::ssize(visit.calls_to("/v1/results/"));
  if (path == "/account" || path.starts_with("/history/")) {
    const SiteVisit::Calls reads = visit.calls_to("/v1/history");
    const bool has_history = !reads.empty() && reads.front()->response.status == 200;
    const auto history = has_history
                             ? rpc::decode_known<lottery::HistoryView>(reads.front()->response.body)
                             : lottery::HistoryView();
    std::set<std::string> draws;
    for (const lottery::HistoryRow& row : history.rows) {
      if (row.kind == "confirmed") {
        const auto ticket = rpc::decode_known<lottery::PurchaseView>(row.payload);
        draws.insert(ticket.draw);
        require(context, visit.says("/purchases/" + ticket.purchase + '"'),
                "a page of the history shows each ticket that it has read", ticket.purchase);
      }
      require(context, visit.says(row.account), "the history shows where a payout went",
              row.account);
    }
    require(
        context,
        has_history && results == std::min(std::ssize(draws), threshold("web.tickets_with_result")),
        "the history has the results of its latest draws");
    require(
        context,
        visit.says("/history/" + std::to_string(history.earlier) + '"') == (history.earlier != 0),
        "the history leads on to earlier events, if there are any");
  } else if (path == "/" || path == "/several") {
    std::set<std::int64_t> read;
    int open = 0;
    const SiteVisit::Calls draws = visit.calls_to("/v1/draws/");
    for (const SiteVisit::Call* call :
         draws | std::views::drop_while(tells_of_a_closed_draw) | std::views::drop(1)) {
      read.insert(draw_number_of(call));
      open += mentions(call->response.body, "\"OPEN\"") ? 1 : 0;
    }
    require(context, read.size() == 2 && read.contains(*read.begin() + 1),
            "the next two draws are offered", path);
    require(context,
            path != "/" || read.empty() ||
                results == std::min(*read.begin(), threshold("web.results_shown")) - 1,
            "the first page has the latest results");
    const bool is_stopped = std::ranges::any_of(
        visit.calls_to("/v1/sales"),
        [](const SiteVisit::Call* call) { return mentions(call->response.body, "true"); });
    // By the heading: the notice about an earlier refusal has the same words.
    require(context,
            path != "/" || (visit.calls_to("/v1/sales").size() == 1 &&
                            visit.says("<h2>Sales are stopped</h2>") == is_stopped),
            "the first page says whether sales are stopped");
    require(context, path != "/" || visit.says("data-reload=\"0\"") == (open == 2 && !is_stopped),
            "the first page reloads while it lacks a draw, or sales are stopped");
  }
}

}  // namespace properties
