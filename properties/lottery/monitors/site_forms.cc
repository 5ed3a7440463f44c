// The rules of S73 for forms: the API is asked for what was typed, and the user learns its answer.
#include <iterator>
#include <sstream>

#include "properties/lottery/monitors/site_requests.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/reasons.h"
#include "system/lottery/protocol/routes.h"
#include "system/rpc/codec.h"
#include "system/rpc/parse.h"

namespace properties {
namespace {

std::vector<std::string> list_in(std::string text) {
  std::ranges::replace(text, ',', ' ');
  std::ranges::replace(text, ';', ' ');
  std::istringstream stream(text);
  return {std::istream_iterator<std::string>(stream), {}};
}

// Six digits at a time, whatever stands between them.
std::vector<std::string> tickets_in(std::string text) {
  std::erase_if(text, [](char c) { return c < '0' || c > '9'; });
  std::vector<std::string> numbers;
  for (std::size_t at = 0; at < text.size(); at += 6) {
    numbers.push_back(text.substr(at, 6));
  }
  return numbers;
}

std::int64_t cents_in(std::string text) {
  std::ranges::replace(text, ',', '.');
  std::erase_if(text, [](char c) { return c != '.' && (c < '0' || c > '9'); });
  if (const std::size_t first = text.find('.'); first != text.rfind('.')) {
    text.erase(first, 1);  // it groups thousands
  }
  const std::string fraction = mentions(text, ".") ? text.substr(text.find('.') + 1) : "";
  return 100 * std::atoll(text.c_str()) + std::atoll((fraction + "00").substr(0, 2).c_str());
}

std::string member_of_answer(const SiteVisit::Call& call, const char* name) {
  const rpc::Json body = rpc::try_parse(call.response.body);
  return body.is_object() ? body.value(name, "") : "";
}

bool is_sold_out(const SiteVisit::Call* call) {
  return member_of_answer(*call, "error") == "sold_out";
}

bool raises_an_alert(const SiteVisit& visit) {
  return visit.response.status >= 400 || mentions(visit.response.header("location"), "said=");
}

}  // namespace

void SiteRequests::judge_form(const Context& context, const SiteVisit& visit) {
  SiteVisit::Calls orders = visit.calls_to("/");
  std::erase_if(orders, [](const SiteVisit::Call* call) {
    return call->request.method == "GET" || call->request.target.ends_with("/who") ||
           call->request.target.ends_with("/guard");
  });
  if (orders.empty()) {
    return;
  }
  const std::string path = visit.path();
  if (path == "/buy" || path == "/several") {
    judge_holds(context, visit, orders);
    return;
  }
  judge_message(context, visit, *orders.back());
  if (path == "/basket") {
    judge_basket(context, visit, orders);
  } else if (path.starts_with("/purchases/")) {
    judge_checkout(context, visit);
  } else if (const std::string amount = visit.typed("amount"); !amount.empty()) {
    require(context,
            rpc::parse(orders.back()->request.body).value("amount", rpc::Json()) ==
                (visit.typed("value") == "no" ? -cents_in(amount) : cents_in(amount)),
            "an order has the amount that was typed", amount);
  }
}

void SiteRequests::judge_message(const Context& context, const SiteVisit& visit,
                                 const SiteVisit::Call& order) {
  const int status = order.response.status;
  if (visit.path().starts_with("/sign-out") && status == 401) {
    return;  // that is what the user wanted
  }
  require(context, raises_an_alert(visit) == (status >= 300),
          "a form ends in an alert if and only if its order failed", visit.path());
  if (status >= 500 && !order.response.headers.contains(lottery::kReasonHeader) &&
      !order.request.target.starts_with(lottery::kAccountsPath)) {
    require(context, visit.response.status == 503 && visit.says("value=\"" + visit.typed("key")),
            "a form without an outcome can be sent again under its key", visit.path());
  }
  const bool is_busy =
      !order.response.headers.contains(lottery::kReasonHeader) &&
      status >= (order.request.target.starts_with(lottery::kAccountsPath) ? 404 : 500);
  if (status >= 400 && visit.response.status != 503) {
    const std::string detail = member_of_answer(order, "error") == "key_reused"
                                   ? "This form was sent before"
                                   : member_of_answer(order, "detail");
    const std::string unescaped = detail.substr(0, detail.find_first_of("\"'<>&"));
    require(context,
            is_busy || detail.empty()
                ? visit.says("We have no answer yet") || visit.says("Too much is going on") ||
                      visit.says("may still be signed in")
                : visit.says(unescaped),
            "the user reads why an order failed", visit.path());
  }
}

void SiteRequests::judge_holds(const Context& context, const SiteVisit& visit,
                               const SiteVisit::Calls& holds) {
  const bool is_one = visit.path() == "/buy";
  std::vector<std::string> numbers = tickets_in(visit.typed(is_one ? "number" : "numbers"));
  numbers.resize(
      is_one ? 1 : numbers.size() + std::strtoul(visit.typed("lucky").c_str(), nullptr, 10),
      std::string(lottery::kLucky));
  for (std::size_t i = 0; i < holds.size(); ++i) {
    const auto hold =
        rpc::decode_known<lottery::RequestBody<lottery::Hold>>(holds[i]->request.body);
    require(context,
            i < numbers.size() && hold.sku == numbers[i] && hold.count == 1 &&
                hold.draw == visit.typed("draw") &&
                hold.seen_version == std::atoll(visit.typed("version").c_str()),
            "each ticket is reserved as the form has it", hold.sku);
    const bool goes_on =
        i + 1 < numbers.size() && (holds[i]->response.status == 201 || is_sold_out(holds[i]));
    require(context, goes_on == (i + 1 < holds.size()),
            "only a refusal that is not about its number ends a list of tickets");
    require(context,
            is_one || !is_sold_out(holds[i]) ||
                visit.says((hold.sku == lottery::kLucky ? "A lucky number" : hold.sku) +
                           " is sold out"),
            "each number that is sold out is named", hold.sku);
  }
  const bool is_in_line = holds.front()->response.status != 201 &&
                          holds.front()->response.headers.contains(lottery::kPlaceHeader);
  require(context, is_in_line == (visit.response.status == 429 || visit.says("You are in line")),
          "a user is told to wait in line if the waiting room says so");
  if (!is_in_line && std::ranges::none_of(holds, is_sold_out)) {
    judge_message(context, visit, *holds.back());
  }
}

void SiteRequests::judge_basket(const Context& context, const SiteVisit& visit,
                                const SiteVisit::Calls& orders) {
  const std::size_t wanted = list_in(visit.typed("purchases")).size();
  const std::size_t taken = orders.size() - (orders.back()->response.status >= 300 ? 1 : 0);
  const bool is_pending = std::ranges::any_of(
      orders, [](const SiteVisit::Call* call) { return call->response.status == 202; });
  require(context,
          taken == orders.size()
              ? taken == wanted
              : taken == 0 || visit.says(std::to_string(taken) + " of " + std::to_string(wanted)),
          "a basket is paid up to the first refusal, and says how far");
  require(context,
          is_pending ? visit.says("payments are under way") || visit.says("being paid")
                     : taken < wanted || visit.says("All tickets are paid"),
          "a basket tells paid tickets from those being paid");
}

void SiteRequests::judge_checkout(const Context& context, const SiteVisit& visit) {
  const SiteVisit::Calls calls = visit.calls_to("/v1/purchases/");
  const bool needs_page =
      visit.path().ends_with("/pay") && !calls.empty() && calls.front()->response.status == 202;
  require(
      context,
      calls.size() > 1 ? needs_page : !needs_page || visit.typed("card") != lottery::kAtProvider,
      "the website waits for the provider's page when a payment needs one");
  simnet::Duration pause = std::chrono::milliseconds(100);
  for (std::size_t i = 1; i < calls.size(); ++i, pause += pause / 4) {
    require(context,
            calls[i]->asked_at >= calls[i - 1]->asked_at + pause ||
                context.outside.clocks_may_be_wrong(),
            "the provider's page is asked for with growing pauses");
    require(context,
            calls[i]->request.target ==
                "/v1" + visit.path().substr(0, visit.path().rfind('/')) + "/confirmation",
            "the provider's page is that of the purchase");
    const std::string url = member_of_answer(*calls[i], "url");
    require(context,
            url.empty() ? !visit.response.header("location").empty()
                        : url == visit.response.header("location"),
            "the buyer is sent to the provider's page", url);
  }
}

}  // namespace properties
