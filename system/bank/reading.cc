#include "system/bank/reading.h"

#include <algorithm>
#include <array>
#include <utility>

#include "system/bank/test_cards.h"
#include "system/rpc/parse.h"

namespace bank {
namespace {

struct Collection {
  std::string_view path;
  const char* kind;
  const char* parent;  // the parameter that names it
  const char* member;  // a parameter that is compared with the member of that name
  const char* other_member = "";
};

constexpr std::array kCollections{
    Collection{"/v1/payment_intents", "payment_intent", "", "customer"},
    Collection{"/v1/setup_intents", "setup_intent", "", "customer", "payment_method"},
    Collection{"/v1/checkout/sessions", "checkout.session", "", "payment_intent", "status"},
    Collection{"/v1/charges", "charge", "payment_intent", "customer"},
    Collection{"/v1/refunds", "refund", "payment_intent", "charge"},
    Collection{"/v1/disputes", "dispute", "payment_intent", "charge"},
    Collection{"/v1/transfers", "transfer", "transfer_group", "destination"},
    Collection{"/v1/payouts", "payout", "", "status"},
    Collection{"/v1/balance_transactions", "balance_transaction", "payout", "source", "type"},
    Collection{"/v1/events", "event", "", "type"},
    Collection{"/v1/customers", "customer", "", "email"},
    Collection{"/v1/payment_methods", "payment_method", "customer", "type"},
    Collection{"/v1/products", "product", "", "active"},
    Collection{"/v1/prices", "price", "product", "active", "currency"},
};

Json list_object(Json data, bool has_more, std::string_view url) {
  return {{"object", "list"}, {"data", std::move(data)}, {"has_more", has_more}, {"url", url}};
}

// A value may end in *, as in "charge.*".
bool is_wanted(const Json& object, const Collection& collection, const Parameters& given) {
  const Json keys = given.tree("lookup_keys");
  if (object.contains("deleted") ||
      (keys.is_array() && std::count(keys.begin(), keys.end(), object.at("lookup_key")) == 0)) {
    return false;
  }
  if (given.has("active") && object.at("active") != given.is_true("active")) {
    return false;
  }
  for (const char* name : {collection.member, collection.other_member}) {
    const std::string wanted = name == std::string_view("active") ? "" : given.text(name);
    const std::string has = text_in(object, name);
    if (!wanted.empty() && has != wanted &&
        !(wanted.ends_with('*') && has.starts_with(wanted.substr(0, wanted.size() - 1)))) {
      return false;
    }
  }
  const auto created = object.at("created").get<std::int64_t>();
  const auto bound = [&](const char* name) { return given.has(name) ? given.integer(name) : -1; };
  return created > bound("created[gt]") && created >= bound("created[gte]") &&
         (!given.has("created") || created == bound("created")) &&
         (!given.has("created[lt]") || created < bound("created[lt]")) &&
         (!given.has("created[lte]") || created <= bound("created[lte]"));
}

std::int64_t limit_in(const Parameters& given) {
  const std::int64_t limit = given.has("limit") ? given.integer("limit") : 10;
  if (limit < 1 || limit > 100) {
    throw Invalid("parameter_invalid_integer", "limit", "limit must be from 1 to 100.");
  }
  return limit;
}

Json list_of(Vault& vault, const Collection& collection, const Parameters& given,
             std::int64_t lag_us) {
  given.allow("limit starting_after ending_before created " + below("created", "gt gte lt lte") +
              collection.parent + " " + collection.member + " " + collection.other_member +
              (collection.path == "/v1/prices" ? " lookup_keys[]" : ""));
  const std::int64_t limit = limit_in(given);
  if (given.has("starting_after") && given.has("ending_before")) {
    throw Invalid("parameters_exclusive", "", "Give starting_after or ending_before, not both.");
  }
  const auto number_of = [&](const char* name) {
    return vault.number_of(text_in(vault.get(given.text(name), collection.kind, name), "id"));
  };
  Choice choice{collection.kind};
  choice.parent =
      given.has(collection.parent) ? std::optional(given.text(collection.parent)) : std::nullopt;
  choice.older_than = given.has("starting_after") ? number_of("starting_after") : INT64_MAX;
  choice.from_oldest = given.has("ending_before");
  choice.newer_than = choice.from_oldest ? number_of("ending_before") : 0;
  choice.made_until_us = vault.ran_us() - lag_us;
  Json page = Json::array();
  bool has_more = false;
  for (store::Query row = vault.choose(choice); !has_more && row.step();) {
    Json object = rpc::parse(row.view(0));
    if (is_wanted(object, collection, given) && !vault.is_hidden(text_in(object, "id"))) {
      has_more = std::ssize(page) == limit;
      if (!has_more) {
        page.insert(choice.from_oldest ? page.begin() : page.end(), std::move(object));
      }
    }
  }
  return list_object(std::move(page), has_more, collection.path);
}

// Null: there is none.
Json object_named(Vault& vault, const std::string& id) {
  Json object = vault.find(id);
  if (object.is_null() && is_test_name(id)) {
    object = {{"id", id}, {"object", "payment_method"}, {"created", vault.now_s()}};
    object.update(TestCard(vault, id).members());
  }
  return object;
}

Json line_items_of(Vault& vault, const std::string& session) {
  return list_object(vault.child_of(session, "wish").value("line_items", Json::array()), false,
                     "/v1/checkout/sessions/" + session + "/line_items");
}

// The members that an object has only on request.
void include(Vault& vault, Json& object, const std::string& name) {
  if (name == "line_items" && text_in(object, "object") == "checkout.session") {
    object.emplace(name, line_items_of(vault, text_in(object, "id")));
  } else if (name == "refunds" && text_in(object, "object") == "charge") {
    object.emplace(name,
                   read(vault, "/v1/refunds", Parameters("charge=" + text_in(object, "id")), 0));
  }
}

// False: the path leads to nothing that can be expanded.
bool expand_path(Vault& vault, Json& value, std::string_view path) {
  if (value.is_string()) {
    value = object_named(vault, value.get<std::string>());
    if (value.is_null()) {
      return false;
    }
  }
  if (value.is_array()) {
    return std::all_of(value.begin(), value.end(),
                       [&](Json& element) { return expand_path(vault, element, path); });
  }
  if (path.empty() || !value.is_object()) {
    return value.is_object() || value.is_null();
  }
  const std::string name(path.substr(0, path.find('.')));
  include(vault, value, name);
  return name != "id" && name != "metadata" && value.contains(name) &&
         expand_path(vault, value.at(name), path.substr(std::min(name.size() + 1, path.size())));
}

Json read_one(Vault& vault, const Collection& collection, const std::string& rest,
              const Parameters& given) {
  const std::string id = rest.substr(0, rest.find('/'));
  const std::string what = collection.kind + rest.substr(id.size());
  if (what == "customer/payment_methods") {
    vault.get(id, collection.kind);
    return read(vault, "/v1/payment_methods", Parameters(given.canonical(false) + "customer=" + id),
                0);
  }
  if (what == "checkout.session/line_items") {
    given.allow("limit starting_after");
    vault.get(id, collection.kind);
    Json list = line_items_of(vault, id);
    Json& items = list.at("data");
    const auto last = std::find_if(items.begin(), items.end(), [&](const Json& item) {
      return item.at("id") == given.text("starting_after");
    });
    items.erase(items.begin(), last == items.end() ? items.begin() : last + 1);
    const std::int64_t limit = limit_in(given);
    if ((list["has_more"] = std::ssize(items) > limit) == true) {
      items.erase(items.begin() + limit, items.end());
    }
    return list;
  }
  given.allow("client_secret");
  const Json object = object_named(vault, rest);
  return text_in(object, "object") == collection.kind ? object : vault.get(rest, collection.kind);
}

}  // namespace

Json read(Vault& vault, const std::string& path, const Parameters& given,
          std::int64_t list_lag_us) {
  for (const Collection& collection : kCollections) {
    if (path == collection.path) {
      const bool lags = path == "/v1/balance_transactions";
      return list_of(vault, collection, given, lags ? list_lag_us : 0);
    }
    if (path.starts_with(std::string(collection.path) + "/")) {
      return read_one(vault, collection, path.substr(collection.path.size() + 1), given);
    }
  }
  throw Invalid("", "", "Unrecognized request URL (GET: " + path + ").", 404);
}

void expand(Vault& vault, Json& object, const Parameters& given) {
  for (const std::string& path : given.expansions()) {
    if (std::ranges::count(path, '.') > 3) {
      throw Invalid("", "expand", "At most four levels can be expanded.");
    }
    if (!expand_path(vault, object, path)) {
      throw Invalid("", "expand", "This property cannot be expanded (" + path + ").");
    }
  }
}

}  // namespace bank
