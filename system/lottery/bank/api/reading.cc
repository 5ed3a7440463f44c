#include "system/lottery/bank/api/reading.h"

#include <algorithm>
#include <array>
#include <utility>

#include "system/rpc/parse.h"

namespace lottery::api {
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
    Collection{"/v1/checkout/sessions", "checkout.session", "", "payment_intent", "status"},
    Collection{"/v1/charges", "charge", "payment_intent", "customer"},
    Collection{"/v1/refunds", "refund", "payment_intent", "charge"},
    Collection{"/v1/disputes", "dispute", "payment_intent", "charge"},
    Collection{"/v1/transfers", "transfer", "transfer_group", "destination"},
    Collection{"/v1/payouts", "payout", "", "status"},
    Collection{"/v1/balance_transactions", "balance_transaction", "payout", "source", "type"},
    Collection{"/v1/events", "event", "", "type"},
};

// A value may end in *, as in "charge.*".
bool is_wanted(const Json& object, const Collection& collection, const Parameters& given) {
  for (const char* name : {collection.member, collection.other_member}) {
    const std::string wanted = given.text(name);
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

Json list_of(Vault& vault, const Collection& collection, const Parameters& given,
             std::int64_t lag_us) {
  given.allow(std::string("limit starting_after ending_before created ") + collection.parent + " " +
              collection.member + " " + collection.other_member);
  const std::int64_t limit = given.has("limit") ? given.integer("limit") : 10;
  if (limit < 1 || limit > 100) {
    throw Invalid("parameter_invalid_integer", "limit", "limit must be from 1 to 100.");
  }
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
  return {{"object", "list"},
          {"data", std::move(page)},
          {"has_more", has_more},
          {"url", collection.path}};
}

void expand_path(Vault& vault, Json& value, std::string_view path) {
  if (value.is_string()) {
    if (Json object = vault.find(value.get<std::string>()); !object.is_null()) {
      value = std::move(object);
    }
  }
  const std::string name(path.substr(0, path.find('.')));
  if (value.is_array()) {
    for (Json& element : value) {
      expand_path(vault, element, path);
    }
  } else if (value.is_object() && name != "id" && value.contains(name)) {
    expand_path(vault, value.at(name), path.substr(std::min(name.size() + 1, path.size())));
  }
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
      given.allow("client_secret");
      return vault.get(path.substr(collection.path.size() + 1), collection.kind);
    }
  }
  throw Invalid("", "", "Unrecognized request URL (GET: " + path + ").", 404);
}

void expand(Vault& vault, Json& object, const Parameters& given) {
  for (const std::string& path : given.expansions()) {
    if (std::ranges::count(path, '.') > 3) {
      throw Invalid("", "expand", "At most four levels can be expanded.");
    }
    expand_path(vault, object, path);
  }
}

}  // namespace lottery::api
