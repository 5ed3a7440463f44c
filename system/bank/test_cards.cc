#include "system/bank/test_cards.h"

#include <algorithm>

namespace bank {
namespace {

constexpr const char* kDeclined = "Your card was declined.";

// The first that fits counts.
constexpr Decline kDeclines[] = {
    {"insufficient", "card_declined", "insufficient_funds", "Your card has insufficient funds."},
    {"lostcard", "card_declined", "lost_card", kDeclined},
    {"stolencard", "card_declined", "stolen_card", kDeclined},
    {"velocitylimit", "card_declined", "card_velocity_exceeded", kDeclined},
    {"expiredcard", "expired_card", "expired_card", "Your card has expired."},
    {"incorrectcvc", "incorrect_cvc", "incorrect_cvc", "The card's security code is wrong."},
    {"processingerror", "processing_error", "processing_error", "The card could not be processed."},
    {"fraudulent", "card_declined", "fraudulent", kDeclined, true},
    {"radarblock", "card_declined", "fraudulent", kDeclined, true},
    {"risklevelhighest", "card_declined", "fraudulent", kDeclined, true},
    {"customerfail", "card_declined", "generic_decline", kDeclined, true},
    {"declined", "card_declined", "generic_decline", kDeclined}};

}  // namespace

bool has_word(std::string name, std::string_view word) {
  std::ranges::transform(name, name.begin(), [](char c) { return static_cast<char>(c | ' '); });
  return name.find(word) != std::string::npos;
}

TestCard::TestCard(Vault& vault, const std::string& method)
    : name_(text_in(vault.child_of(method, "token"), "name")) {
  name_ = name_.empty() ? method : name_;
}

// A debit without money fails only later.
const Decline* TestCard::decline() const {
  const Decline* const found =
      std::ranges::find_if(kDeclines, [this](const Decline& each) { return has(each.word); });
  return found == std::end(kDeclines) || (is_bank_account() && found == kDeclines) ? nullptr
                                                                                   : found;
}

Json TestCard::members() const {
  const char* const brand = has("mastercard") ? "mastercard" : has("amex") ? "amex" : "visa";
  const Json details = is_bank_account() ? Json{{"last4", "6789"}}
                                         : Json{{"brand", brand},
                                                {"exp_month", 12},
                                                {"exp_year", 2099},
                                                {"funding", "credit"},
                                                {"last4", "4242"}};
  return {{"billing_details", Json::object()}, {"customer", nullptr}, {"livemode", false},
          {"metadata", Json::object()},        {"type", type()},      {type(), details}};
}

}  // namespace bank
