// What people order: the forms behind POST.
#include <algorithm>
#include <iterator>
#include <sstream>
#include <utility>

#include "system/env/async.h"
#include "system/lottery/accounts/unicode.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/web/visit.h"
#include "system/rpc/event.h"
#include "system/rpc/parse.h"

namespace lottery {
namespace {

using rpc::Json;

constexpr std::size_t kTicketsAtOnce = 10;

// The words of a text, between spaces, commas and line breaks.
std::vector<std::string> words_in(std::string text) {
  std::ranges::replace_if(text, [](char c) { return c == ',' || c == ';'; }, ' ');
  std::istringstream stream(text);
  return {std::istream_iterator<std::string>(stream), {}};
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

Website::Response Website::reserve(Visit* visit, std::string number, std::string key) {
  HoldRequest hold;
  hold.draw = field(visit->fields, "draw");
  hold.sku = number.empty() ? std::string(kLucky) : std::move(number);
  hold.count = 1;
  hold.seen_version = std::atoll(field(visit->fields, "version").c_str());
  return ask(visit, "POST", std::string(kHoldsPath), rpc::encode(hold), std::move(key));
}

Website::Response Website::buy(Visit* visit) {
  const std::string number = number_in(field(visit->fields, "number"));
  if (!number.empty() && !is_number(number)) {
    co_return go_to("/", "A number has six digits, such as 004711.");
  }
  Response asking = reserve(visit, number, field(visit->fields, "key"));
  const rpc::HttpResponse response = co_await std::move(asking);
  if (response.status == 201) {
    co_return go_to("/purchases/" + rpc::parse(response.body).at("purchase").get<std::string>());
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
  if (!are_numbers || numbers.empty() || numbers.size() > kTicketsAtOnce) {
    co_return go_to("/several?numbers=" + encoded(typed),
                    "Please choose one to ten tickets. Each number has six digits.");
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
      co_return go_to("/several?numbers=" + encoded(typed),
                      "Many want tickets now. You are in line; please press again in a moment.");
    }
    const std::string why = detail_of(response);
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
  bool is_paid = true;
  std::size_t taken = 0;
  for (const std::string& purchase : purchases) {
    const bool spends = card == "balance";
    Response asking = ask(
        visit, "POST", "/v1/purchases/" + encoded(purchase) + (spends ? "/spend" : "/pay"),
        spends ? "" : rpc::encode(PayRequest{card}), field(visit->fields, "key") + "-" + purchase);
    const rpc::HttpResponse response = co_await std::move(asking);
    if (response.status >= 300) {
      const std::string others = std::to_string(taken) + " of " + std::to_string(purchases.size()) +
                                 (taken == 1 ? " tickets is" : " tickets are") +
                                 (is_paid ? " paid" : " being paid") + ". About the rest: ";
      co_return go_to("/basket", (taken == 0 ? "" : others) + detail_of(response));
    }
    ++taken;
    is_paid = is_paid && response.status == 200;
  }
  co_return go_to("/account",
                  is_paid ? "All tickets are paid. Good luck!" : "Your payments are under way.",
                  News::good);
}

// Pay, spend or cancel.
Website::Response Website::act(Visit* visit, std::string path) {
  const PayRequest card{field(visit->fields, "card")};
  const bool pays = path.ends_with("/pay");
  Response asking = ask(visit, "POST", "/v1" + path, pays ? rpc::encode(card) : std::string(),
                        field(visit->fields, "key"));
  const rpc::HttpResponse response = co_await std::move(asking);
  const std::string place = path.substr(0, path.rfind('/'));
  if (pays && response.status == 202 && !options_.payment_pages.empty()) {
    // If the provider needs longer, the page of the purchase has a link.
    const env::Instant until = env_.now() + std::chrono::seconds(4);
    for (env::Duration pause = std::chrono::milliseconds(100); env_.now() < until;
         pause += pause / 4) {
      co_await env::sleep_for(env_, pause);
      std::string purchase = place.substr(place.rfind('/') + 1);
      std::string url = co_await where_to_pay(visit, std::move(purchase));
      if (!url.empty()) {
        co_return go_to(std::move(url));
      }
    }
  }
  co_return go_to(place, response.status < 300 ? std::string() : detail_of(response));
}

env::awaitable<std::string> Website::where_to_pay(Visit* visit, std::string purchase) {
  std::string target = "/v1/purchases/" + purchase + "/confirmation";
  const Json view = co_await look(visit, target);
  const std::string url = view.is_object() ? view.value("url", "") : "";
  co_return url.starts_with(options_.payment_pages + "/") || url.starts_with("https://") ? url : "";
}

Website::Response Website::pay_out(Visit* visit) {
  const std::optional<std::int64_t> amount =
      amount_in(field(visit->fields, "amount"), options_.currency);
  if (!amount) {
    co_return payout_again(*visit, kHowToWriteAmounts);
  }
  Json wanted = rpc::to_json(WithdrawalRequest{*amount, field(visit->fields, "account")});
  wanted["password"] = field(visit->fields, "password");
  wanted["code"] = field(visit->fields, "code");
  if (wanted.at("password") != "" && !may_try_a_password(*visit)) {
    co_return go_to("/account", kTooManySignIns);
  }
  Response asking =
      ask(visit, "POST", "/v1/payouts", rpc::text_of(wanted), field(visit->fields, "key"));
  const rpc::HttpResponse response = co_await std::move(asking);
  const bool lacks_proof = response.body.starts_with(R"({"error":"password_needed")") ||
                           response.body.starts_with(R"({"error":"refused")");
  co_return lacks_proof ? payout_again(*visit, detail_of(response))
                        : go_to("/account", response, "Your payout is on its way.");
}

// The account's page would offer the whole balance again, and forget the destination.
rpc::HttpResponse Website::payout_again(const Visit& visit, const std::string& message) {
  Json view{{"page", "payout"}, {"message", message}};
  for (const char* name : {"amount", "account", "key"}) {
    view[name] = field(visit.fields, name).substr(0, 100);
  }
  return page(visit, std::move(view), 400);
}

}  // namespace lottery
