#include "system/bank/unknown_parameters.h"

#include <algorithm>
#include <array>

namespace bank {
namespace {

// Each counts in any place of a nested name, as in "line_items[0][tax_rates][0]".
constexpr std::array kAboutMoney{"amount",
                                 "amount_to_capture",
                                 "automatic_tax",
                                 "balance",
                                 "billing_scheme",
                                 "capture",
                                 "capture_method",
                                 "card",
                                 "confirm",
                                 "confirmation_token",
                                 "coupon",
                                 "currency",
                                 "currency_options",
                                 "custom_unit_amount",
                                 "customer",
                                 "discounts",
                                 "dynamic_tax_rates",
                                 "installments",
                                 "payment_method",
                                 "promotion_code",
                                 "recurring",
                                 "shipping_options",
                                 "source",
                                 "source_transaction",
                                 "subscription_data",
                                 "tax_rates",
                                 "tiers",
                                 "transform_quantity",
                                 "unit_amount",
                                 "unit_amount_decimal"};

bool is_one_edit_apart(std::string_view a, std::string_view b) {
  const auto same = static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
  a.remove_prefix(same);
  b.remove_prefix(same);
  if (a.empty() || b.empty()) {
    return a.size() + b.size() == 1;
  }
  const bool is_swap = a.size() > 1 && b.size() > 1 && a[0] == b[1] && a[1] == b[0];
  return a.substr(1) == b || a == b.substr(1) || a.substr(1) == b.substr(1) ||
         (is_swap && a.substr(2) == b.substr(2));
}

}  // namespace

bool moves_money(std::string_view name, std::string_view value) {
  if (value.empty() || (name.ends_with("[enabled]") && (value == "false" || value == "False"))) {
    return false;
  }
  // The options of a card are named after it, but are no card.
  constexpr std::string_view kOptionsOfCard = "payment_method_options[card]";
  name.remove_prefix(name.starts_with(kOptionsOfCard) ? kOptionsOfCard.size() : 0);
  return std::ranges::any_of(kAboutMoney, [name](const std::string& word) {
    return name.substr(0, name.find('[')) == word ||
           name.find("[" + word + "]") != std::string_view::npos;
  });
}

bool is_misspelt(std::string_view name, const std::vector<std::string>& known) {
  const auto first_word = [](std::string_view it) { return it.substr(0, it.find('[')); };
  const auto is_near = [&](const std::string& it) {
    return is_one_edit_apart(first_word(name), first_word(it));
  };
  return std::ranges::count(known, first_word(name), first_word) == 0 &&
         std::ranges::any_of(known, is_near);
}

}  // namespace bank
