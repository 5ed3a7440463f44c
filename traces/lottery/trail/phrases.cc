#include "traces/lottery/trail/phrases.h"

#include <algorithm>
#include <regex>
#include <set>
#include <vector>

#include "system/text/json_text.h"
#include "system/text/text.h"

namespace trail {
namespace {

using faults::Json;
using Names = std::set<std::string, std::less<>>;

bool is_blank(const Json& value) {
  return value.is_null() || value == "" || value == 0 || (value.is_structured() && value.empty());
}

bool is_shown_of_command(const std::string& name, const Json& value) {
  static const Names kLeftOut{"type",         "since_us",      "card",         "url",
                              "worker",       "limit",         "after",        "reason",
                              "fee",          "sku",           "staff",        "intent",
                              "choice",       "token",         "seen_version", "lane",
                              "bank_time_us", "commitment",    "game",         "beacon",
                              "seed",         "numbers_at_us", "version",      "expected_version",
                              "repeat_for_us"};
  return !kLeftOut.contains(name) && !is_blank(value);
}

bool is_shown_of_reply(const std::string& name, const Json& value) {
  static const Names kLeftOut{"kind",     "reference", "amount",  "purchase", "user",      "draw",
                              "count",    "price",     "object",  "detail",   "attempt",   "state",
                              "error",    "payout",    "payment", "sends",    "is_wanted", "job",
                              "payload",  "due_us",    "account", "closed",   "session",   "data",
                              "customer", "decision",  "recorded"};
  return is_shown_of_command(name, value) && !kLeftOut.contains(name);
}

bool is_shown_of_lease(const std::string& name, const Json& value) {
  if (name == "is_wanted") {
    return value == false;
  }
  if (name.starts_with("send")) {
    return value != 1;
  }
  return name == "state" || (name == "object" && !is_blank(value)) ||
         is_shown_of_reply(name, value);
}

bool is_shown_of_bank(const std::string& name, const Json& value) {
  static const Names kShown{"id",
                            "status",
                            "payment_status",
                            "type",
                            "code",
                            "error",
                            "outcome",
                            "data",
                            "rows",
                            "key",
                            "kind",
                            "as_of_us",
                            "failure_reason",
                            "sequence",
                            "amount_refunded",
                            "has_more",
                            "disputed",
                            "reversed",
                            "last_payment_error"};
  return kShown.contains(name) &&
         (name == "data" || (!is_blank(value) && value != false && value != "available"));
}

// By these the lottery decides whether an item of a list is the one that it looks for.
bool is_shown_of_item(const std::string& name, const Json& value) {
  return name == "amount" ||
         ((name == "metadata" || name == "balance_transaction") && !is_blank(value)) ||
         is_shown_of_bank(name, value);
}

// The member that says what a command is about.
std::string subject_member(const Json& command) {
  for (const char* const name : {"payment", "bank_key", "purchase", "payout", "draw"}) {
    if (!is_blank(command.value(name, Json()))) {
      return name;
    }
  }
  return {};
}

std::string in_braces(const std::string& members) {
  return members.empty() ? "" : " {" + members + "}";
}

}  // namespace

std::string with_short_ids(const std::string& text) {
  static const std::regex kLongId(R"(\b((?:[a-z]{2,3}|cs_test)_[0-9a-f]{4})[0-9a-f]{8,})");
  static const std::regex kKeyOfUser(R"(\b([0-9a-f]{6})(?=\d*[a-f])[0-9a-f]{10,}\b)");
  static const std::regex kKeyAtProvider(R"(\bsimulated-(\S+)-\d{12}(\d{4})\b)");
  const std::string with_keys =
      std::regex_replace(std::regex_replace(text, kKeyAtProvider, "$1-…$2"), kKeyOfUser, "$1…");
  return std::regex_replace(with_keys, kLongId, "$1");
}

// NOLINTBEGIN(misc-no-recursion): JSON nests
std::string Phrases::value_of(const std::string& name, const Json& value, Filter is_shown) const {
  if (value.is_number_integer() && name.ends_with("_us")) {
    const std::int64_t us = value;
    return fmt::format("{:.1f} s", traces::seconds(us > epoch_us_ / 2 ? us - epoch_us_ : us));
  }
  if (value.is_object()) {
    return "{" + members_of(value, is_shown) + "}";
  }
  if (!value.is_array()) {
    return value.is_string() ? value.get<std::string>() : traces::dumped(value);
  }
  constexpr std::size_t kShortList = 3;
  const bool is_short = subject_.references().empty() && value.size() <= kShortList;
  std::vector<std::string> items;
  for (const Json& item : value) {
    if (item.is_number() || subject_.is_named_in(item) || is_short) {
      items.push_back(value_of("", item, name == "data" ? is_shown_of_item : is_shown));
    }
  }
  if (const std::size_t others = value.size() - items.size(); others > 0) {
    items.push_back(
        fmt::format("{} {}", others, subject_.references().empty() ? "items" : "for others"));
  }
  return fmt::format("[{}]", fmt::join(items, ", "));
}

std::string Phrases::members_of(const Json& object, Filter is_shown) const {
  std::vector<std::string> members;
  for (const auto& [name, value] : object.items()) {
    if (is_shown(name, value)) {
      const std::string plain = name.ends_with("_us") ? name.substr(0, name.size() - 3) : name;
      members.push_back(plain + "=" + value_of(name, value, is_shown));
    }
  }
  return fmt::format("{}", fmt::join(members, ", "));
}
// NOLINTEND(misc-no-recursion)

std::string Phrases::request_of(const Command& command) const {
  Json rest = command.request;
  std::string text = rest.value("type", "command");
  if (const std::string about = subject_member(rest); !about.empty()) {
    const std::string id = value_of(about, rest[about], is_shown_of_command);
    text += " " + id;
    rest.erase(about);
    if (id.find(rest.value("purchase", "?")) != std::string::npos) {
      rest.erase("purchase");
    }
  }
  if (rest.value("payout", "") != "" && text.find(rest.value("payout", "")) != std::string::npos) {
    rest.erase("payout");
  }
  // Without it the calls get no deadline, which is right only if the bank never forgets a key.
  if (text == "lease_bank_calls" && rest.value("repeat_for_us", std::int64_t{0}) == 0) {
    return text + " {repeat_for=none}";
  }
  return text + in_braces(members_of(rest, is_shown_of_command));
}

std::string Phrases::reply_of(const Command& command) const {
  const Json& reply = command.reply;
  if (command.is_refused()) {
    return fmt::format("refused: {} {}", command.status, reply.value("error", ""));
  }
  for (const char* const leased : {"payments", "calls"}) {
    if (reply.contains(leased) && reply[leased].is_array()) {
      std::vector<std::string> items;
      for (Json item : reply[leased]) {
        if (subject_.is_named_in(item)) {
          const std::string key = item.value("payment", item.value("key", ""));
          item.erase("payment");
          item.erase("key");
          items.push_back(key + in_braces(members_of(item, is_shown_of_lease)));
        }
      }
      return items.empty() ? "nothing" : fmt::format("hands out {}", fmt::join(items, ", "));
    }
  }
  std::string text = reply.value("state", "done");
  for (const char* const made : {"purchase", "payout"}) {
    if (!subject_.is_named_in(command.request) || command.status == 201) {
      text = reply.contains(made) ? reply.value(made, "") + " " + text : text;
    }
  }
  return text + in_braces(members_of(reply, is_shown_of_reply));
}

std::string Phrases::request_of(const calls::Call& call) const {
  static const std::regex kOfNoInterest(R"([?&](limit=\d+|expand\[\]=[^&]*)|&$)");
  static const std::regex kAmount(R"((?:^|[&"]|%5B|\[)(?:unit_)?amount(?:%5D|\])?(?:=|":)(\d+))");
  const calls::Request& request = call.request;
  std::string text = std::regex_replace(request.text, kOfNoInterest, "");
  if (const std::size_t query = text.find_first_of("?&"); query != std::string::npos) {
    text[query] = '?';
  }
  text += request.idempotency_key.empty() ? "" : ", key " + request.idempotency_key;
  Json body = Json::parse(request.body, nullptr, false);
  if (body.is_object() && body.value("data", Json()).is_object()) {  // an event of the provider
    const Json object = body["data"].value("object", Json::object());
    return "the event " + body.value("type", "") + in_braces(members_of(object, is_shown_of_bank));
  }
  if (body.is_object() && body.contains("outcome")) {
    return "the event" + in_braces(members_of(body, is_shown_of_bank));
  }
  if (body.is_object() && body.contains("staff")) {  // a request to a desk
    return text + in_braces(members_of(body, is_shown_of_command));
  }
  // A request to the built-in bank. A deadline that is missing may be the mistake.
  if (body.is_object() && body.contains("reference") && body.contains("amount")) {
    const Json deadline = body.value("not_after_us", Json(0));
    return text + fmt::format(" {{amount={}, not_after={}}}", traces::dumped(body["amount"]),
                              deadline == 0 ? "none"
                                            : value_of("not_after_us", deadline, is_shown_of_bank));
  }
  std::smatch amount;
  return std::regex_search(request.body, amount, kAmount)
             ? text + in_braces("amount=" + amount.str(1))
             : text;
}

std::string Phrases::read_of(const calls::Call& call) const {
  const calls::Row row =
      call.answer && !call.answer->rows.empty() ? call.answer->rows[0] : calls::Row();
  const Json body = Json::parse(row.size() > 1 ? row[1].value_or("") : "", nullptr, false);
  return fmt::format("{} {} → {}{}", call.request.operation,
                     call.request.parameters.at(0).value.value_or(""),
                     row.empty() ? "no answer" : row[0].value_or(""),
                     body.is_object() ? in_braces(members_of(body, is_shown_of_lease)) : "");
}

std::string Phrases::answer_of(const calls::Request& request, const calls::Answer& answer) const {
  Json body = Json::parse(answer.body, nullptr, false);
  if (body.is_object() && body.contains("error") && body["error"].is_object()) {
    const Json error = body["error"];
    body = {{"error", error.value("code", error.value("type", ""))}};
  }
  if (body.is_object() && request.text.find(body.value("id", "\n")) != std::string::npos) {
    body.erase("id");
  }
  // A page of the settlement file without a time says nothing about the rows that it lacks.
  if (body.is_object() && body.contains("rows") && is_blank(body.value("as_of_us", Json()))) {
    body["as_of_us"] = "none";
  }
  return answer.status.substr(0, answer.status.find(' ')) +
         (body.is_object() ? in_braces(members_of(body, is_shown_of_bank)) : "");
}

}  // namespace trail
