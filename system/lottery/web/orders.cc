// What people order: the forms behind POST.
#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <iterator>
#include <sstream>
#include <utility>

#include "system/env/async.h"
#include "system/lottery/accounts/unicode.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/routes.h"
#include "system/lottery/protocol/watermark.h"
#include "system/lottery/web/visit.h"
#include "system/rpc/event.h"
#include "system/rpc/parse.h"

namespace lottery {
namespace {

using rpc::Json;

// Whether the purchase or payout is older than the log entry that has given this response. Its id
// names its entry, as in "p12.0".
bool is_a_repeat(const rpc::HttpResponse& response, const std::string& id) {
  return std::stoll(id.substr(1)) < index_of_watermark(response.header(kWatermarkHeader));
}

bool is_number(const std::string& text) {
  return std::ssize(text) == kDigits && text.find_first_not_of("0123456789") == text.npos;
}

// Spaces may stand inside a number as well as between two; a comma always ends one.
std::vector<std::string> numbers_in(std::string text) {
  std::ranges::replace(text, ';', ',');
  std::vector<std::string> numbers;
  std::istringstream list(folded(text));
  for (std::string part; std::getline(list, part, ',');) {
    const std::size_t before = numbers.size();
    for (const std::string& word : words_in(part)) {
      if (numbers.size() == before || std::ssize(numbers.back()) >= kDigits) {
        numbers.emplace_back();
      }
      numbers.back() += number_in(word);
    }
  }
  return numbers;
}

}  // namespace

std::vector<std::string> words_in(std::string text) {
  std::ranges::replace_if(text, [](char c) { return c == ',' || c == ';'; }, ' ');
  std::istringstream stream(text);
  return {std::istream_iterator<std::string>(stream), {}};
}

Website::Response Website::reserve(Visit* visit, std::string number, std::string key) {
  Hold hold;
  hold.draw = field(visit->fields, "draw");
  hold.sku = number.empty() ? std::string(kLucky) : std::move(number);
  hold.count = 1;
  hold.seen_version = std::atoll(field(visit->fields, "version").c_str());
  return ask(visit, "POST", std::string(kHoldsPath), request_body(hold), std::move(key));
}

Website::Response Website::buy(Visit* visit) {
  const std::string number = number_in(field(visit->fields, "number"));
  if (!number.empty() && !is_number(number)) {
    co_return go_to("/", "A number has six digits, such as 004711.");
  }
  Response asking = reserve(visit, number, field(visit->fields, "key") + number);
  const rpc::HttpResponse response = co_await std::move(asking);
  if (response.status == 201) {
    const std::string id = rpc::decode_known<PurchaseView>(response.body).purchase;
    co_return go_to("/purchases/" + id,
                    is_a_repeat(response, id)
                        ? "We had this form already, and it counts once. This is its ticket."
                        : "",
                    News::good);
  }
  if (is_unanswered(response)) {
    co_return no_answer(*visit);
  }
  if (response.headers.contains(kPlaceHeader)) {
    Json view{{"page", "waiting"}};
    co_return page(*visit, std::move(view), 429);
  }
  co_return go_to(with_number("/", number), detail_of(response));
}

// Each number is a purchase of its own, under a key that follows from that of the form.
Website::Response Website::buy_several(Visit* visit) {
  const std::string typed = field(visit->fields, "numbers").substr(0, 200);
  std::vector<std::string> numbers = numbers_in(typed);
  const bool are_numbers =
      typed == field(visit->fields, "numbers") && std::ranges::all_of(numbers, is_number);
  numbers.resize(numbers.size() +
                 std::clamp(std::atoi(field(visit->fields, "lucky").substr(0, 3).c_str()), 0, 100));
  const std::string back = with_parameter("/several?numbers=" + encoded(typed), "lucky",
                                          field(visit->fields, "lucky").substr(0, 3));
  if (!are_numbers || numbers.empty() || numbers.size() > kTicketsAtOnce) {
    co_return go_to(back, "Please choose one to ten tickets. Each number has six digits.");
  }
  std::string missing;
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    Response asking =
        reserve(visit, numbers[i],
                field(visit->fields, "key") + "-" + std::to_string(i) + "-" + numbers[i]);
    const rpc::HttpResponse response = co_await std::move(asking);
    if (response.status == 201) {
      continue;
    }
    if (i == 0 && response.headers.contains(kPlaceHeader)) {
      co_return go_to(back,
                      "Many want tickets now. You are in line; please press again in a moment.");
    }
    if (is_unanswered(response)) {
      co_return no_answer(*visit, missing);
    }
    const std::string why = detail_of(response);
    if (i == 0 && why != kSoldOut) {
      co_return go_to(back, why);
    }
    missing += why == kSoldOut
                   ? (numbers[i].empty() ? "A lucky number" : numbers[i]) + " is sold out. "
                   : why;
    if (why != kSoldOut) {
      break;
    }
  }
  co_return go_to("/basket", missing);
}

// He pays what the page has shown him, and no ticket that was reserved since.
Website::Response Website::pay_basket(Visit* visit) {
  const std::vector<std::string> purchases = words_in(field(visit->fields, "purchases"));
  const std::string card = field(visit->fields, "card");
  if (purchases.empty()) {
    co_return go_to("/basket");
  }
  if (purchases.size() > kTicketsAtOnce || (card != "balance" && !options_.payment_pages.empty())) {
    co_return go_to("/basket", "Please pay these tickets one by one.");
  }
  const auto about_them = [visit](const char* path) {
    return with_parameter(path, "about", field(visit->fields, "purchases").substr(0, 200));
  };
  bool is_paid = true;
  std::size_t taken = 0;
  for (const std::string& purchase : purchases) {
    const bool spends = card == "balance";
    Response asking =
        ask(visit, "POST", "/v1/purchases/" + encoded(purchase) + (spends ? "/spend" : "/pay"),
            spends ? "" : request_body(Pay{.card = card}),
            field(visit->fields, "key") + "-" + purchase);
    const rpc::HttpResponse response = co_await std::move(asking);
    if (response.status >= 300) {
      const std::string others = std::to_string(taken) + " of " + std::to_string(purchases.size()) +
                                 (taken == 1 ? " tickets is" : " tickets are") +
                                 (is_paid ? " paid" : " being paid") + ". About the rest: ";
      const std::string so_far = taken == 0 ? "" : others;
      co_return is_unanswered(response)
          ? no_answer(*visit, so_far)
          : go_to(about_them("/basket"), so_far + detail_of(response));
    }
    ++taken;
    is_paid = is_paid && response.status == 200;
  }
  co_return go_to(is_paid ? "/account" : about_them("/account"),
                  is_paid ? "All tickets are paid. Good luck!" : "Your payments are under way.",
                  News::good);
}

// Pay, spend or cancel.
Website::Response Website::act(Visit* visit, std::string path) {
  const Pay payment{.card = field(visit->fields, "card")};
  const bool pays = path.ends_with("/pay");
  Response asking = ask(visit, "POST", "/v1" + path, pays ? request_body(payment) : std::string(),
                        field(visit->fields, "key"));
  const rpc::HttpResponse response = co_await std::move(asking);
  if (is_unanswered(response)) {
    co_return no_answer(*visit);
  }
  const std::string place = path.substr(0, path.rfind('/'));
  const std::string id = place.substr(place.rfind('/') + 1);
  if (pays && response.status == 202 && !options_.payment_pages.empty()) {
    // If the provider needs longer, the page of the purchase has a link.
    const env::Instant until = env_.now() + std::chrono::seconds(4);
    for (env::Duration pause = std::chrono::milliseconds(100); env_.now() < until;
         pause += pause / 4) {
      co_await env::sleep_for(env_, pause);
      std::string url = co_await where_to_pay(visit, id);
      if (!url.empty()) {
        co_return go_to(std::move(url));
      }
    }
  }
  const bool gives_back = path.ends_with("/cancel");
  const std::string about_it = with_parameter(place, "about", id);
  if (response.status >= 300) {
    co_return go_to(gives_back ? place : about_it, detail_of(response));
  }
  co_return go_to(about_it,
                  gives_back               ? "The ticket is given back."
                  : response.status == 200 ? "Paid. The ticket is yours."
                                           : "Your payment has begun.",
                  News::good);
}

env::awaitable<std::string> Website::where_to_pay(Visit* visit, std::string purchase) {
  std::string target = "/v1/purchases/" + purchase + "/confirmation";
  const Json view = co_await look(visit, target);
  const std::string url = view.is_object() ? view.value("url", "") : "";
  co_return url.starts_with(options_.payment_pages + "/") || url.starts_with("https://") ? url : "";
}

rpc::HttpResponse Website::payout_form(const Visit& visit) {
  Json view{{"page", "payout"}};
  return page(visit, std::move(view));
}

Website::Response Website::pay_out(Visit* visit) {
  const std::optional<std::int64_t> amount =
      amount_in(field(visit->fields, "amount"), options_.currency);
  const std::string account = boost::algorithm::trim_copy(field(visit->fields, "account"));
  const std::string password = field(visit->fields, "password");
  visit->refusal = !amount           ? kHowToWriteAmounts
                   : *amount == 0    ? kAmountIsZero
                   : account.empty() ? "Please enter the account that is to get the money."
                   : !password.empty() && !may_try_a_password(*visit) ? kTooManySignIns
                                                                      : "";
  if (!amount || !visit->refusal.empty()) {
    co_return payout_form(*visit);
  }
  Json wanted = rpc::to_json(RequestBody<Withdraw>{{.amount = *amount, .account = account}});
  wanted["password"] = password;
  wanted["code"] = field(visit->fields, "code");
  Response asking =
      ask(visit, "POST", "/v1/payouts", rpc::text_of(wanted), field(visit->fields, "key"));
  const rpc::HttpResponse response = co_await std::move(asking);
  if (is_unanswered(response)) {
    co_return no_answer(*visit);
  }
  if (response.status >= 300) {
    note_refusal(visit, response);
    visit->balance = co_await look(visit, "/v1/balance");
    co_return payout_form(*visit);
  }
  const std::string id = rpc::decode_known<PayoutView>(response.body).payout;
  co_return go_to(with_parameter("/account", "about", id),
                  is_a_repeat(response, id) ? "We had this form already, and it counts once."
                                            : "Your payout is accepted.",
                  News::good);
}

}  // namespace lottery
