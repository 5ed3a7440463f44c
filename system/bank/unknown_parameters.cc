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

// "a[0][b]" has the parts a, an empty one for any index, and b.
std::vector<std::string> parts_of(std::string_view name) {
  std::vector<std::string> parts(1);
  for (const char c : name) {
    if (c == '[') {
      parts.emplace_back();
    } else if (c != ']') {
      parts.back() += c;
    }
  }
  for (std::string& part : parts) {
    if (part.find_first_not_of("0123456789") == std::string::npos) {
      part.clear();
    }
  }
  return parts;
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

// Only those of `known` count that have the most parts in common with it.
bool is_malformed(std::string_view name, const std::vector<std::string>& known) {
  const std::vector<std::string> own = parts_of(name);
  std::ptrdiff_t most_in_common = 0;
  bool is_wrong = own.front().empty();
  for (const std::string& pattern : known) {
    const std::vector<std::string> other = parts_of(pattern);
    const auto [at_own, at_other] = std::ranges::mismatch(own, other);
    const std::ptrdiff_t in_common = at_own - own.begin();
    if (in_common < most_in_common) {
      continue;
    }
    is_wrong = (is_wrong && in_common == most_in_common) || at_own == own.end() ||
               at_other == other.end() || at_own->empty() || at_other->empty() ||
               is_one_edit_apart(*at_own, *at_other);
    most_in_common = in_common;
  }
  return is_wrong;
}

}  // namespace bank
