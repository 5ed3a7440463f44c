// Products, their prices for one payment, and the line items of a session.
#include <algorithm>

#include "system/bank/account.h"

namespace bank {
namespace {

std::string inside(const std::string& prefix, const char* name) {
  return prefix.empty() ? name : prefix + "[" + name + "]";
}

void set_active(Json& object, const Parameters& given) {
  object["active"] = given.has("active") ? Json(given.is_true("active")) : object.at("active");
}

}  // namespace

Json Account::new_product(const Parameters& given, const std::string& prefix) {
  given.required(inside(prefix, "name"));
  Json members{{"active", true},
               {"default_price", nullptr},
               {"images", Json::array()},
               {"livemode", false},
               {"updated", vault_.now_s()}};
  given.copy_into(members, "description images metadata name url", prefix);
  return vault_.add("prod", "product", members);
}

// `product`: null if the parameters name or describe it.
Json Account::new_price(const Parameters& given, const std::string& prefix, const Json& product) {
  const std::string id = inside(prefix, "product");
  const Json of = !product.is_null() ? product
                  : given.has(id)    ? vault_.get(given.text(id), "product", id)
                                     : new_product(given, inside(prefix, "product_data"));
  Json members{{"active", !prefix.starts_with("line_items")},
               {"billing_scheme", "per_unit"},
               {"currency", given.currency(inside(prefix, "currency"))},
               {"livemode", false},
               {"product", of.at("id")},
               {"recurring", nullptr},
               {"type", "one_time"},
               {"unit_amount", given.integer(inside(prefix, "unit_amount"))}};
  given.copy_into(members, "lookup_key metadata nickname", prefix);
  return vault_.add("price", "price", members, text_in(of, "id"));
}

Answer Account::save_product(Json product, const Parameters& given) {
  const bool is_new = product.is_null();
  given.allow("active description images[] metadata[*] name url " +
              (is_new ? below("default_price_data", "currency unit_amount") : "default_price"));
  product = is_new ? new_product(given, "") : product;
  given.copy_into(product, "description images metadata name url");
  set_active(product, given);
  if (!given.tree("default_price_data").is_null()) {
    product["default_price"] = new_price(given, "default_price_data", product).at("id");
  } else if (given.has("default_price")) {
    product["default_price"] =
        vault_.get(given.text("default_price"), "price", "default_price").at("id");
  }
  vault_.save(product);
  announce(is_new ? "product.created" : "product.updated", product);
  return {200, product};
}

Answer Account::save_price(Json price, const Parameters& given) {
  const bool is_new = price.is_null();
  given.allow(
      std::string("active lookup_key metadata[*] nickname") +
      (is_new ? " currency product product_data[name] product_data[metadata][*] unit_amount" : ""));
  price = is_new ? new_price(given, "", {}) : price;
  given.copy_into(price, "lookup_key metadata nickname");
  set_active(price, given);
  vault_.save(price);
  announce(is_new ? "price.created" : "price.updated", price);
  return {200, price};
}

Json Account::line_items_in(const Parameters& given) {
  constexpr std::int64_t kTooMuch = 100'000'000;
  Json items = Json::array();
  for (std::size_t i = 0; i == 0 || i < given.tree("line_items").size(); ++i) {
    const std::string item = "line_items[" + std::to_string(i) + "]";
    const std::string id = item + "[price]";
    const Json price = given.has(id) ? vault_.get(given.text(id), "price", id)
                                     : new_price(given, item + "[price_data]", {});
    const Json product = vault_.find(text_in(price, "product"));
    const std::int64_t quantity = given.integer(item + "[quantity]");
    const char* const refusal =
        quantity == 0 ? "needs a quantity from 1"
        : given.has(id) && !given.tree(item + "[price_data]").is_null()
            ? "has both price and price_data"
        : given.has(id) && (price.at("active") != true || product.at("active") != true)
            ? "has a price or product that is not active"
        : i > 0 && price.at("currency") != items.front().at("currency")
            ? "has another currency than the first"
            : nullptr;
    if (refusal != nullptr) {
      throw Invalid("", item, item + " " + refusal + ".");
    }
    const std::int64_t amount = std::min(kTooMuch, quantity) *
                                std::min(kTooMuch, price.at("unit_amount").get<std::int64_t>());
    items.push_back({{"id", "li_" + text_in(price, "id").substr(6) + std::to_string(i)},
                     {"object", "item"},
                     {"amount_discount", 0},
                     {"amount_subtotal", amount},
                     {"amount_tax", 0},
                     {"amount_total", amount},
                     {"currency", price.at("currency")},
                     {"description", product.at("name")},
                     {"price", price},
                     {"quantity", quantity}});
  }
  return items;
}

}  // namespace bank
