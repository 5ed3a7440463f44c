#include "properties/lottery/purchases/stripe_api.h"

#include <algorithm>

#include "properties/lottery/purchases/terms.h"
#include "system/bank/transient_errors.h"
#include "system/input/format.h"
#include "system/lottery/web/forms.h"

namespace purchases {
namespace {

using rpc::Json;

constexpr std::int64_t kObjectsMax = 2;  // refunds, or transfers
constexpr std::int64_t kErrorsMax = 2;   // that are stored under the keys of one payment
constexpr std::string_view kIntentOfPage = "pi_cs_";

std::string payment_in(const std::string& id) { return id.substr(id.rfind('_') + 1); }

std::int64_t amount_in(const std::string& id) {
  return std::stoll(id.substr(id.rfind('_', id.rfind('_') - 1) + 1));
}

std::string intent_of(const std::string& id) { return id.starts_with("cs_") ? "pi_" + id : id; }

Object charge_in(const Outside& outside, std::string id) {
  id = id.starts_with(kIntentOfPage) ? id.substr(3) : id;
  const Object* const changed = outside.object(id);
  return changed != nullptr ? *changed : Object{id, "new"};
}

Json plain(const std::string& id, const char* kind, const std::string& status) {
  const Json owner{
      {"lottery", kLotteryName}, {"key", payment_in(id)}, {"since", std::to_string(kNow_us)}};
  return {{"id", id},
          {"object", kind},
          {"status", status},
          {"amount", amount_in(id)},
          {"metadata", id.starts_with("dp_") ? Json::object() : owner}};
}

Json intent_json(const Object& charge) {
  const std::string& is = charge.status;
  Json json = plain(intent_of(charge.id), "payment_intent",
                    is == "new" || is == "declined" ? "requires_payment_method"
                    : is == "waiting"               ? "requires_action"
                                                    : is);
  if (is == "declined") {
    json["last_payment_error"] = {{"code", "card_declined"}};
  } else if (is == "waiting") {
    json["next_action"]["redirect_to_url"]["url"] = "https://provider.example/confirm";
  }
  return json;
}

Json page_json(const Object& page) {
  const std::string& is = page.status;
  Json json = plain(page.id, "checkout.session",
                    is == "new"        ? "open"
                    : is == "canceled" ? "expired"
                                       : "complete");
  json["payment_status"] = is == "succeeded" ? "paid" : "unpaid";
  if (is == "new") {
    json["url"] = "https://provider.example/pay";
  } else if (is != "canceled") {
    json["payment_intent"] = intent_json(page);
  }
  return json;
}

Json json_of(const Object& object) {
  if (object.id.starts_with("pi_") || object.id.starts_with("cs_")) {
    return object.id.starts_with("pi_") ? intent_json(object) : page_json(object);
  }
  Json json = plain(object.id,
                    object.id.starts_with("re_")   ? "refund"
                    : object.id.starts_with("tr_") ? "transfer"
                                                   : "dispute",
                    object.status);
  json[object.id.starts_with("tr_") ? "transfer_group" : "payment_intent"] = object.parent;
  return json;
}

Answer shown_as(const Json& json) { return {200, json.dump()}; }

Answer error_of(int status, const std::string& code, const Json& intent = {}) {
  const char* const type = status == 400   ? "invalid_request_error"
                           : status == 402 ? "card_error"
                                           : "api_error";
  const Json error{{"type", type}, {"code", code}, {"payment_intent", intent}};
  return {status, Json{{"error", error}}.dump()};
}

Answer list_of(Json oldest_first) {
  std::reverse(oldest_first.begin(), oldest_first.end());
  return shown_as({{"data", std::move(oldest_first)}, {"has_more", false}});
}

std::vector<Object> children(const Outside& outside, const char* prefix,
                             const std::string& parent) {
  std::vector<Object> found = outside.objects;
  std::erase_if(found, [&](const Object& object) {
    return !object.id.starts_with(prefix) || object.parent != parent;
  });
  return found;
}

// `row`: the kind of movement that the change makes; null: none.
Outside changed(Outside outside, Object object, const char* status, const char* row = nullptr) {
  object.status = status;
  outside.put(object);
  const bool is_charge = object.parent.empty();
  if (row != nullptr || (is_charge && object.status == "succeeded")) {
    outside.rows.push_back({is_charge ? "charge" : row, object.id, "", amount_in(object.id)});
  }
  return outside;
}

Answer movements_after(const Outside& outside, std::int64_t read) {
  Json rows = Json::array();
  for (; read < std::ssize(outside.rows); ++read) {
    const Moved& row = outside.rows[static_cast<std::size_t>(read)];
    Json source = json_of(*outside.object(row.key));
    if (row.kind == "charge") {
      source["object"] = "charge";
      source["payment_intent"] = intent_of(row.key);
    }
    const bool is_income =
        row.kind == "charge" || row.kind == "refund_failure" || row.kind == "dispute_reversal";
    rows.push_back({{"id", movement_id(read + 1)},
                    {"amount", is_income ? row.amount : -row.amount},
                    {"source", std::move(source)}});
  }
  return list_of(std::move(rows));
}

Answer answer_to_get(const Outside& outside, const std::string& path,
                     const lottery::Fields& query) {
  if (path == "/v1/balance_transactions") {
    return movements_after(outside, movement_number(lottery::field(query, "ending_before")));
  }
  if (path == "/v1/refunds" || path == "/v1/disputes" || path == "/v1/transfers") {
    const char* const prefix = path[4] == 'r' ? "re_" : path[4] == 'd' ? "dp_" : "tr_";
    const std::string parent =
        lottery::field(query, "payment_intent") + lottery::field(query, "transfer_group");
    Json objects = Json::array();
    for (const auto& child : children(outside, prefix, parent)) {
      objects.push_back(json_of(child));
    }
    return list_of(objects);
  }
  const std::string id = path.substr(path.rfind('/') + 1);
  const Object charge = charge_in(outside, id);
  return shown_as(id.starts_with("pi_") ? intent_json(charge) : page_json(charge));
}

std::vector<Effect> make_charge(const std::string& path, const lottery::Fields& form) {
  const std::string amount = lottery::field(form, "amount") +
                             lottery::field(form, "line_items[0][price_data][unit_amount]");
  std::vector<Effect> effects;
  for (const char* const which : {"a", "b"}) {
    const std::string id = fmt::format("{}_{}_{}_{}", path.ends_with("sessions") ? "cs" : "pi",
                                       which, amount, lottery::field(form, "metadata[key]"));
    effects.push_back({"made " + id, shown_as(json_of({id, "new"}))});
  }
  return effects;
}

std::vector<Effect> change_charge(const Outside& outside, const std::string& path) {
  const std::string of_object = path.substr(0, path.rfind('/'));
  const Object charge = charge_in(outside, of_object.substr(of_object.rfind('/') + 1));
  const bool is_page = charge.id.starts_with("cs_");
  if (charge.status != "new" &&
      (is_page || (charge.status != "declined" && charge.status != "waiting"))) {
    return {{"too late, it is " + charge.status,
             error_of(400, "unexpected_state", is_page ? Json() : json_of(charge))}};
  }
  std::vector<Effect> effects;
  for (const char* const status :
       path.ends_with("/confirm") ? std::vector{"succeeded", "declined", "waiting", "processing"}
                                  : std::vector{"canceled"}) {
    const Json json = json_of({charge.id, status});
    const bool is_declined = std::string_view(status) == "declined";
    effects.push_back({status, is_declined ? error_of(402, "card_declined", json) : shown_as(json),
                       changed(outside, charge, status)});
  }
  return effects;
}

// The answer at the time may have been any status up to today's.
std::vector<Effect> repeat(const Outside& outside, const Kept& kept) {
  std::vector<Effect> effects;
  if (kept.status != 200) {
    effects.push_back(
        {std::to_string(kept.status) + " again", error_of(kept.status, kept.outcome)});
  } else {
    Object object = *outside.object(kept.outcome);
    effects.push_back({object.status + " before", shown_as(json_of(object))});
    if (object.id.starts_with("re_") && object.status != "pending") {
      object.status = "pending";
      effects.push_back({"pending before", shown_as(json_of(object))});
    }
  }
  for (Effect& effect : effects) {
    effect.answer.is_repeated = true;
  }
  return effects;
}

Effect stored_error(Outside outside, const std::string& key, int status, const std::string& code,
                    const std::string& words) {
  outside.keep({key, status, code});
  return {words, error_of(status, code), std::move(outside)};
}

std::int64_t stored_errors(const Outside& outside, const std::string& payment) {
  return std::ranges::count_if(outside.kept, [&](const Kept& kept) {
    return kept.status != 200 && kept.key.find(payment) != std::string::npos;
  });
}

// `refusal`: the code of a 400 that may come in its place. Null: no error is stored.
std::vector<Effect> create(const Outside& outside, const std::string& key, const Object& object,
                           const char* row, const char* refusal) {
  const Outside made = changed(outside, object, object.status.c_str(), row);
  Outside answered = made;
  answered.keep({key, 200, object.id});
  std::vector<Effect> effects{{"made " + object.id, shown_as(json_of(object)), answered}};
  if (refusal != nullptr) {
    effects.push_back(stored_error(made, key, 500, "", "made " + object.id + ", but 500"));
    effects.push_back(stored_error(outside, key, 500, "", "500 for this key"));
    effects.push_back(stored_error(outside, key, 400, refusal, "refused for this key"));
  }
  return effects;
}

std::vector<Effect> make_refund(const Outside& outside, const std::string& key,
                                const lottery::Fields& form, const Bounds& bounds) {
  const std::string intent = lottery::field(form, "payment_intent");
  const std::string payment = lottery::field(form, "metadata[key]");
  const std::vector<Object> refunds = children(outside, "re_", intent);
  const std::vector<Object> disputes = children(outside, "dp_", intent);
  const std::int64_t errors = stored_errors(outside, payment);
  const bool stores = errors < kErrorsMax && (bounds.has(kFailedRefunds) || bounds.has(kDisputes));
  const auto refused = [&](const char* code, const char* words) {
    return std::vector{stores ? stored_error(outside, key, 400, code, words)
                              : Effect{words, error_of(400, code)}};
  };
  if (charge_in(outside, intent).status != "succeeded" || std::ssize(refunds) == kObjectsMax ||
      std::ranges::count(refunds, "failed", &Object::status) < std::ssize(refunds)) {
    return refused("charge_already_refunded", "nothing is left to refund");
  }
  if (!disputes.empty() && disputes.front().status != "won") {
    return refused("charge_disputed", "the charge is disputed");
  }
  const Object refund{fmt::format("re_{}_{}_{}", refunds.size() + 1, amount_in(intent), payment),
                      "pending", intent};
  return create(outside, key, refund, "refund",
                stores && bounds.has(kFailedRefunds) ? "" : nullptr);
}

std::vector<Effect> make_transfer(const Outside& outside, const std::string& key,
                                  const lottery::Fields& form) {
  const std::string group = lottery::field(form, "transfer_group");
  const std::string payment = lottery::field(form, "metadata[key]");
  const Object transfer{fmt::format("tr_{}_{}_{}", children(outside, "tr_", group).size() + 1,
                                    lottery::field(form, "amount"), payment),
                        "paid", group};
  return create(outside, key, transfer, "payout",
                stored_errors(outside, payment) < kErrorsMax ? "balance_insufficient" : nullptr);
}

void add_change(std::vector<Offer>& offers, const Outside& outside, const Object& object,
                const char* status, bool is_dependable, const char* row = nullptr) {
  offers.push_back({{fmt::format("at the provider, {} becomes {}", object.id, status)},
                    is_dependable,
                    changed(outside, object, status, row)});
}

void add_changes(std::vector<Offer>& offers, const Outside& outside, const Object& object,
                 const Bounds& bounds) {
  const std::string& is = object.status;
  if (is == "waiting" || is == "processing") {
    add_change(offers, outside, object, "succeeded", is == "processing");
    add_change(offers, outside, object, "declined", is == "processing");
  } else if (is == "needs_response") {
    add_change(offers, outside, object, "won", true, "dispute_reversal");
    add_change(offers, outside, object, "lost", true);
  } else if (is == "pending") {
    add_change(offers, outside, object, "succeeded", true);
  }
  if (object.id.starts_with("re_") && is != "failed" && bounds.has(kFailedRefunds)) {
    add_change(offers, outside, object, "failed", false, "refund_failure");
  }
  const Object dispute{"dp_" + object.id, "", intent_of(object.id)};
  if (object.parent.empty() && is == "succeeded" && bounds.has(kDisputes) &&
      outside.object(dispute.id) == nullptr) {
    add_change(offers, outside, dispute, "needs_response", false, "dispute");
  }
}

// The request stays under way, so one of these may also follow its effect.
void add_transient_errors(const Request& request, std::vector<Effect>& effects) {
  const auto add = [&](const bank::TransientError& it) {
    const Json error{{"type", it.type}, {"code", it.code}};
    effects.push_back({fmt::format("{} {}", it.status, it.code.empty() ? it.type : it.code),
                       {it.status, Json{{"error", error}}.dump()}});
  };
  std::ranges::for_each(bank::kTurnAways, add);
  add(bank::kTooManyRequests);
  add(bank::kOutOfService);
  if (request.method == "POST") {
    add(bank::kKeyInUse);
  }
  for (const int status : bank::kGatewayStatuses) {
    effects.push_back({fmt::format("{} of a gateway", status), {status, "<html>"}});
  }
}

}  // namespace

std::vector<Effect> stripe_effects(const Outside& outside, const Request& request,
                                   const Bounds& bounds) {
  const std::size_t mark = std::min(request.target.find('?'), request.target.size());
  const std::string path = request.target.substr(0, mark);
  const lottery::Fields form = lottery::parse_form(request.body);
  const bool is_keyed =
      request.method == "POST" && (path == "/v1/refunds" || path == "/v1/transfers");
  std::vector<Effect> effects;
  if (request.method == "GET") {
    const std::string query = request.target.substr(std::min(mark + 1, request.target.size()));
    effects = {{"the answer comes", answer_to_get(outside, path, lottery::parse_form(query))}};
  } else if (const Kept* const kept = outside.under(request.key); is_keyed && kept != nullptr) {
    effects = repeat(outside, *kept);
  } else if (is_keyed) {
    effects = path == "/v1/refunds" ? make_refund(outside, request.key, form, bounds)
                                    : make_transfer(outside, request.key, form);
  } else {
    const bool makes = path == "/v1/payment_intents" || path == "/v1/checkout/sessions";
    effects = makes ? make_charge(path, form) : change_charge(outside, path);
    effects.push_back({"refused", error_of(400, "")});
  }
  effects.push_back({"no answer"});
  effects.push_back({"401", error_of(401, "")});
  effects.push_back({is_keyed ? "503" : "500", error_of(is_keyed ? 503 : 500, "")});
  add_transient_errors(request, effects);
  return effects;
}

std::vector<Offer> stripe_offers(const Books& books, const Outside& outside, const Bounds& bounds) {
  std::vector<Offer> offers;
  for (const Object& object : outside.objects) {
    add_changes(offers, outside, object, bounds);
  }
  // A buyer knows a page once the ledger has it, and may keep it open for ever.
  for (const Payment& payment : books.payments) {
    if (payment.object.starts_with("cs_") && outside.object(payment.object) == nullptr) {
      for (const char* const status : {"succeeded", "processing", "canceled"}) {
        add_change(offers, outside, {payment.object, "new"}, status, false);
      }
    }
  }
  return offers;
}

std::vector<Json> shown(const Object& object) {
  std::vector<Json> all;
  all.push_back(json_of(object));
  if (object.id.starts_with("cs_")) {
    all.push_back(intent_json(object));
  }
  return all;
}

std::string first_object_of(const std::string& payment, const Bounds& bounds) {
  return fmt::format("{}_a_{}_{}", bounds.path == kPage ? "cs" : "pi", kPrice, payment);
}

bool is_second_object(const std::string& id) { return id.find("_b_") == 2; }

}  // namespace purchases
