#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "faults/fault.h"
#include "properties/lottery/universe/workload.h"
#include "system/input/format.h"
#include "system/lottery/protocol/routes.h"

namespace properties {
namespace {

using faults::Fields;
using faults::InputError;
using faults::Json;
using lottery::Act;
using lottery::Try;

constexpr std::int64_t kTicketsMax = lottery::kMaxTicketsPerPurchase;
constexpr std::int64_t kPressLimit_ms = 60'000;
constexpr std::int64_t kPatienceLimit = 1000;

constexpr std::int64_t kAmountMax = 1'000'000'000'000;

// In the order of their enumerations.
constexpr std::string_view kActs[] = {"pay", "cancel", "walk_away"};
constexpr std::string_view kCheckouts[] = {"any", "token", "page"};

template <class Enum>
Enum word_in(const Fields& fields, const char* name, const std::string& text,
             std::span<const std::string_view> words) {
  const auto found = std::ranges::find(words, text);
  if (found == words.end()) {
    fields.fail(name, fmt::format("one of {}", fmt::join(words, ", ")));
  }
  return static_cast<Enum>(found - words.begin());
}

std::optional<std::int64_t> read_press(Fields& fields, const char* name) {
  if (!fields.has(name)) {
    return std::nullopt;
  }
  return fields.integer(name, 0, kPressLimit_ms);
}

// Something about the second press, which must exist.
bool read_second_press(Fields& fields, const char* name,
                       const std::optional<std::int64_t>& press_again_ms) {
  const bool value = fields.boolean_or(name, false);
  if (value && !press_again_ms) {
    fields.fail(name, "false, because there is no press_again_ms");
  }
  return value;
}

Try read_try(Fields fields) {
  Try result;
  result.think_ms = fields.integer_or("think_ms", 0, 0, faults::kDay_ms);
  result.act = word_in<Act>(fields, "act", fields.text_or("act", "pay"), kActs);
  if (result.act == Act::pay) {
    result.from_balance = fields.boolean_or("from_balance", false);
    result.declined = fields.boolean_or("declined", false);
    result.gives_up_after = fields.integer_or("gives_up_after", 0, 0, kPatienceLimit);
    result.press_again_ms = read_press(fields, "press_again_ms");
    result.other_tab = read_second_press(fields, "other_tab", result.press_again_ms);
    result.checkout = word_in<lottery::Checkout>(fields, "checkout",
                                                 fields.text_or("checkout", "any"), kCheckouts);
  }
  fields.finish();
  return result;
}

void check_length(const Fields& fields, const char* name, const Json& list, std::size_t low,
                  std::size_t high) {
  if (list.size() < low || list.size() > high) {
    throw InputError(fields.path(name) + ": expected " + std::to_string(low) + " to " +
                     std::to_string(high) + " elements, got " + std::to_string(list.size()));
  }
}

std::vector<Try> read_tries(Fields& fields, const std::string& where) {
  const Json& list = fields.array("tries");
  check_length(fields, "tries", list, 1, kTriesMax);
  std::vector<Try> tries;
  for (std::size_t i = 0; i < list.size(); ++i) {
    tries.push_back(read_try(Fields(list[i], where + ".tries[" + std::to_string(i) + "]")));
  }
  return tries;
}

enum class Sender : std::uint8_t { user, staff };

// The member "posts". The command's own description decides what is valid.
lottery::Post read_post(Fields& outer, Sender sender) {
  Fields fields(outer.object("posts"), outer.path("posts"));
  lottery::Post post{.path = fields.text("path"),
                     .body = fields.has("body") ? fields.object("body").dump() : "{}"};
  fields.finish();
  std::optional<lottery::Command> command;
  try {
    command = sender == Sender::user ? lottery::user_command_at(post.path, post.body, "", "")
                                     : lottery::staff_command_at(post.path, post.body);
  } catch (const rpc::CodecError& error) {
    fields.fail("body", fmt::format("the members of the command ({})", error.what()));
  }
  if (!command) {
    fields.fail("path",
                sender == Sender::user
                    ? "the path of a command of users, such as /v1/purchases/{purchase}/spend"
                    : "the path of a command of staff, such as /mark");
  }
  if (!may_be_posted(post.path)) {
    fields.fail("path",
                "a path other than those of holds, card payments and payouts; use tickets, tries "
                "or withdraws for them");
  }
  return post;
}

Json to_json(const lottery::Post& post) {
  return {{"path", post.path}, {"body", Json::parse(post.body)}};
}

// `after`: the number of the intent before, which it must exceed.
lottery::Intent read_intent(Fields fields, const std::string& where, std::int64_t after,
                            std::int64_t draws) {
  lottery::Intent intent;
  intent.number = fields.integer("intent", 1, kIntentsPerUserMax);
  if (intent.number <= after) {
    fields.fail("intent", "more than the " + std::to_string(after) + " before it");
  }
  intent.think_ms = fields.integer_or("think_ms", 0, 0, faults::kDay_ms);
  intent.at_ms = fields.integer_or("at_ms", 0, 0, faults::kDay_ms);
  if (fields.has("withdraws")) {
    intent.withdraws = fields.integer("withdraws", -kAmountMax, kAmountMax);
  } else if (fields.has("posts")) {
    intent.posts = read_post(fields, Sender::user);
  }
  intent.tickets = fields.integer_or("tickets", 1, 1, kTicketsMax);
  intent.draw = fields.integer_or("draw", 1, 1, draws);
  intent.choice = fields.text_or("choice", "");
  intent.press_again_ms = read_press(fields, "press_again_ms");
  intent.other_cart = read_second_press(fields, "other_cart", intent.press_again_ms);
  if (fields.has("tries")) {
    intent.tries = read_tries(fields, where);
  }
  intent.cancel_again_ms = read_press(fields, "cancel_again_ms");
  fields.finish();
  return intent;
}

User read_user(Fields fields, const std::string& where, const std::set<std::string>& known,
               std::int64_t draws) {
  User user;
  user.name = fields.text("user");
  if (!known.contains(user.name)) {
    fields.fail("user", "the name of a user of the scenario");
  }
  user.arrives_ms = fields.integer("arrives_ms", 0, faults::kDay_ms);
  user.collects = fields.boolean_or("collects", false);
  const Json& list = fields.array("intents");
  check_length(fields, "intents", list, 0, static_cast<std::size_t>(kIntentsPerUserMax));
  fields.finish();
  std::int64_t last = 0;
  for (std::size_t i = 0; i < list.size(); ++i) {
    const std::string place = where + ".intents[" + std::to_string(i) + "]";
    user.intents.push_back(read_intent(Fields(list[i], place), place, last, draws));
    last = user.intents.back().number;
  }
  return user;
}

lottery::StaffStep read_step(Fields fields, const std::set<std::string>& users) {
  lottery::StaffStep step;
  step.at_ms = fields.integer("at_ms", 0, faults::kDay_ms);
  step.deed =
      word_in<lottery::StaffDeed>(fields, "do", fields.text("do"), lottery::kStaffDeedNames);
  if (step.has_user()) {
    step.user = fields.text("user");
    if (!users.contains(step.user)) {
      fields.fail("user", "the name of a user or player of the scenario");
    }
  }
  if (step.has_amount()) {
    step.amount = fields.integer("amount", -kAmountMax, kAmountMax);
  }
  if (step.deed == lottery::StaffDeed::post) {
    step.posts = read_post(fields, Sender::staff);
  }
  fields.finish();
  return step;
}

Json to_json(const lottery::StaffStep& step) {
  Json json = {{"at_ms", step.at_ms},
               {"do", lottery::kStaffDeedNames.at(static_cast<std::size_t>(step.deed))}};
  put_unless(json, "user", step.user, "");
  if (step.has_amount()) {
    json["amount"] = step.amount;
  }
  if (step.deed == lottery::StaffDeed::post) {
    json["posts"] = to_json(step.posts);
  }
  return json;
}

void put(Json& json, const char* name, const std::optional<std::int64_t>& value) {
  if (value) {
    json[name] = *value;
  }
}

Json to_json(const Try& each) {
  Json json = Json::object();
  put_unless(json, "think_ms", each.think_ms, 0);
  if (each.act != Act::pay) {
    json["act"] = kActs[static_cast<std::size_t>(each.act)];
  }
  put_unless(json, "from_balance", each.from_balance, false);
  put_unless(json, "declined", each.declined, false);
  put_unless(json, "gives_up_after", each.gives_up_after, 0);
  put(json, "press_again_ms", each.press_again_ms);
  put_unless(json, "other_tab", each.other_tab, false);
  if (each.checkout != lottery::Checkout::any) {
    json["checkout"] = kCheckouts[static_cast<std::size_t>(each.checkout)];
  }
  return json;
}

Json to_json(const lottery::Intent& intent) {
  Json json = {{"intent", intent.number}};
  put_unless(json, "think_ms", intent.think_ms, 0);
  put_unless(json, "at_ms", intent.at_ms, 0);
  put(json, "withdraws", intent.withdraws);
  if (intent.posts) {
    json["posts"] = to_json(*intent.posts);
  }
  put_unless(json, "tickets", intent.tickets, 1);
  put_unless(json, "draw", intent.draw, 1);
  put_unless(json, "choice", intent.choice, "");
  put(json, "press_again_ms", intent.press_again_ms);
  put_unless(json, "other_cart", intent.other_cart, false);
  if (intent.tries != std::vector<Try>{Try{}}) {
    json["tries"] = Json::array();
    for (const Try& each : intent.tries) {
      json["tries"].push_back(to_json(each));
    }
  }
  put(json, "cancel_again_ms", intent.cancel_again_ms);
  return json;
}

Json to_json(const User& user) {
  Json json = {{"user", user.name}, {"arrives_ms", user.arrives_ms}};
  put_unless(json, "collects", user.collects, false);
  json["intents"] = Json::array();
  for (const lottery::Intent& intent : user.intents) {
    json["intents"].push_back(to_json(intent));
  }
  return json;
}

std::set<std::string> names_of(const Scenario& scenario) {
  const std::vector<std::string> clients = scenario.clients();
  return {clients.begin(), clients.end()};
}

}  // namespace

bool may_be_posted(std::string_view path) {
  const std::string_view type = lottery::command_type_at(path);
  return type != lottery::Hold::kType && type != lottery::Pay::kType &&
         type != lottery::Withdraw::kType;
}

Json to_json(const Workload& workload) {
  Json json = Json::object();
  json["version"] = kWorkloadVersion;
  json["users"] = Json::array();
  for (const User& user : workload.users) {
    json["users"].push_back(to_json(user));
  }
  for (const lottery::StaffStep& step : workload.steps) {
    json["steps"].push_back(to_json(step));
  }
  return json;
}

Workload workload_from_json(const Json& json, const std::string& where, const Scenario& scenario) {
  Fields fields(json, where);
  fields.integer("version", kWorkloadVersion, kWorkloadVersion);
  const Json& list = fields.array("users");
  const Json steps = fields.has("steps") ? fields.array("steps") : Json::array();
  if (!steps.empty() && !scenario.is_scripted) {
    fields.fail("steps", "none, because the scenario is not scripted");
  }
  check_length(fields, "steps", steps, 0, static_cast<std::size_t>(kIntentsPerUserMax));
  fields.finish();
  const std::set<std::string> known = names_of(scenario);
  std::set<std::string> customers = known;
  const std::vector<std::string> people = scenario.player_hosts();
  customers.insert(people.begin(), people.begin() + scenario.players);
  std::set<std::string> named;
  Workload workload;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    workload.steps.push_back(
        read_step(Fields(steps[i], where + ": steps[" + std::to_string(i) + "]"), customers));
  }
  std::size_t intents = 0;
  for (std::size_t i = 0; i < list.size(); ++i) {
    const std::string place = where + ": users[" + std::to_string(i) + "]";
    const Fields user(list[i], place);
    workload.users.push_back(read_user(user, place, known, scenario.draws));
    if (!named.insert(workload.users.back().name).second) {
      user.fail("user", "each user once");
    }
    intents += workload.users.back().intents.size();
    if (intents > static_cast<std::size_t>(kIntentsMax)) {
      throw InputError(place + ".intents: expected at most " + std::to_string(kIntentsMax) +
                       " intents in all");
    }
  }
  return workload;
}

}  // namespace properties
