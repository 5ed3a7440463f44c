#include "system/serve/commands/payments_choice.h"

#include <algorithm>

namespace cli {
namespace {

real::Url origin_in(const std::string& option, const std::string& text) {
  const real::Url url = real::url_of(option, text);
  if (!url.path.empty() && url.path != "/") {
    throw serve::StartError(option + ": expected an address without a path, such as " +
                            url.origin());
  }
  return url;
}

}  // namespace

// Prices are in hundredths, and a provider would take 200 of them for 200 yen. In other
// currencies the price of a ticket may be less than a provider charges at all.
std::string PaymentsChoice::currency_code() const {
  std::string code = currency;
  constexpr std::string_view kWithCents = "aud cad chf eur gbp nzd sgd usd";
  std::ranges::transform(code, code.begin(), [](char c) { return static_cast<char>(c | ' '); });
  if (code.size() != 3 || code.find(' ') != code.npos || kWithCents.find(code) == kWithCents.npos) {
    throw serve::StartError("--currency: expected one of " + std::string(kWithCents));
  }
  return code;
}

void PaymentsChoice::add_to(CLI::App& serve) {
  CLI::Option* provider =
      serve.add_option("--payments", url,
                       "Take money through a provider with Stripe's API, such as a `drawproof "
                       "bank`.\nA lottery that has done so cannot go back. Real money needs a "
                       "licence, and\nStripe itself prohibits lotteries");
  const auto add = [&](const char* name, auto& value, const char* about) {
    return serve.add_option(name, value, about)->needs(provider)->capture_default_str();
  };
  add("--payments-key-file", key_file,
      "Has the secret key (sk_...) and the secret of events (whsec_...)");
  add("--payments-pages", pages,
      "Where the provider has its payment pages, if not at the usual place");
  add("--public-url", website,
      "Where buyers come back to from there; default: the address of --listen");
  serve.add_option("--currency", currency, "Of all amounts")->capture_default_str();
  add("--confirm-within", confirm_within_s, "Seconds that a buyer has on the provider's page")
      ->check(CLI::Range(1, 86'000));
  add("--reconcile-every", list_every_s,
      "Seconds between two readings of the provider's list of movements")
      ->check(CLI::Range(1, 86'400));
  serve
      .add_flag("--keep-play-money", keeps_play_money,
                "Take a live key although the lottery has run without one")
      ->needs(provider);
}

serve::Payments PaymentsChoice::read(bool runs_app, const std::string& own_address) const {
  serve::Payments payments;
  payments.provider = origin_in("--payments", url);
  if (!payments.provider.is_secure && !payments.provider.is_loopback()) {
    throw serve::StartError("--payments: the key would travel to " + url +
                            " in the clear; expected https://, or an address of this machine");
  }
  payments.pages = !pages.empty() ? origin_in("--payments-pages", pages).origin()
                   : payments.provider.place.host == "api.stripe.com"
                       ? "https://checkout.stripe.com"
                       : payments.provider.origin();
  lottery::PaymentOptions& options = payments.options;
  options.provider = {payments.provider.place.host, payments.provider.place.port};
  options.currency = currency_code();
  options.terms.confirm_within_us = confirm_within_s * 1'000'000;
  options.list_every = std::chrono::seconds(list_every_s);
  if (!runs_app) {
    return payments;
  }
  if (key_file.empty()) {
    throw serve::StartError("--payments: an app server needs --payments-key-file");
  }
  serve::read_payment_keys(key_file, options);
  options.key = {.is_live = options.api_key.find("_live_") == 2,
                 .keeps_play_money = keeps_play_money};
  if (website.empty() && own_address.empty()) {
    throw serve::StartError(
        "--payments: expected --public-url, the address to which buyers come back");
  }
  options.website = origin_in("--public-url", website.empty() ? own_address : website).origin();
  return payments;
}

std::vector<std::string> PaymentsChoice::words() const {
  if (url.empty()) {
    return {};
  }
  return {"--payments",          url,
          "--payments-key-file", key_file,
          "--public-url",        website,
          "--currency",          currency,
          "--confirm-within",    std::to_string(confirm_within_s),
          "--reconcile-every",   std::to_string(list_every_s)};
}

}  // namespace cli
