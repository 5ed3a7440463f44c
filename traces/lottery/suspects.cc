// Guesses which users and faults a failure needs, from what the violation is about. A run
// configuration with only these is far smaller, and a few cheap runs tell whether it still fails.
//
// Without the others, a user would come to each purchase earlier, and miss the faults that it has
// met. So each intent that is kept gets the time at which it began in the failed run.
#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/workers.h"
#include "properties/lottery/universe/scenario.h"
#include "system/lottery/protocol/events.h"
#include "system/rpc/parse.h"
#include "traces/lottery/story_of.h"
#include "traces/lottery/trail/subject.h"
#include "traces/story/retold.h"

namespace cli {
namespace {

using faults::Json;

constexpr story::Time_us kUntilAllHaveApplied_us = 500'000;

// The owners of the purchases and payouts that an explanation of the violation would be about.
std::set<std::string> owners_in(const story::Story& story, const story::Violation& violation) {
  const std::vector<trail::Entry> entries =
      trail::entries_of(story, violation.at_us + kUntilAllHaveApplied_us);
  const trail::Subject subject(story, violation, entries);
  std::set<std::string> owners;
  for (const trail::Entry& entry : entries) {
    for (const trail::Command& command : entry.commands) {
      const Json& reply = command.reply;
      if (reply.contains("user") &&
          subject.references().contains(reply.value("purchase", reply.value("payout", "")))) {
        owners.insert(reply.at("user").get<std::string>());
      }
    }
  }
  return owners;
}

std::set<std::string> users_in_steps(const story::Story& story, const story::Violation& violation) {
  std::set<std::string> users;
  for (const story::Step& step : violation.steps) {
    if (step.of != story::Step::Of::span) {
      const story::Host& host =
          story.hosts.at(step.of == story::Step::Of::event ? story.events.at(step.index).host
                                                           : story.messages.at(step.index).from);
      if (host.role == "user") {
        users.insert(host.name);
      }
    }
  }
  return users;
}

// The users whom the violation concerns, each with the time in ms at which its intents began, by
// their numbers: {"user-3": {"1": 5200, "2": 9100}}. Null: the story lacks the violation.
Json suspects_in(const story::Story& story, const std::string& property) {
  const auto violation = std::ranges::find(story.violations, property, &story::Violation::property);
  if (violation == story.violations.end()) {
    return nullptr;
  }
  const std::set<std::string> owners = owners_in(story, *violation);
  Json suspects = Json::object();
  for (const std::string& user : owners.empty() ? users_in_steps(story, *violation) : owners) {
    suspects.emplace(user, Json::object());
  }
  for (const story::Event& event : story.events) {
    const std::string& user = story.hosts.at(event.host).name;
    if (event.name == lottery::UserIntent::kEventName && event.at_us <= violation->at_us &&
        suspects.contains(user)) {
      const std::string intent = rpc::parse(event.fields).at("intent");  // such as "user-3/2"
      suspects.at(user).emplace(intent.substr(intent.rfind('/') + 1), event.at_us / 1000);
    }
  }
  return suspects;
}

Json with_only_users(Json recipe, const Json& suspects) {
  std::erase_if(recipe.at("workload").at("users").get_ref<Json::array_t&>(),
                [&](const Json& user) { return !suspects.contains(user.at("user")); });
  return recipe;
}

// Keeps the purchases that each user has begun before the violation, and the other requests;
// or only the last of those purchases. Returns the time of the earliest intent.
std::int64_t pin_intents(Json& users, const Json& suspects, bool only_last) {
  std::int64_t earliest_ms = INT64_MAX;
  for (Json& user : users) {
    const Json& begun = suspects.at(user.at("user").get<std::string>());
    Json pinned = Json::array();
    for (Json intent : user.at("intents")) {
      const std::string number = intent.at("intent").dump();
      if (begun.contains(number)) {
        intent.erase("think_ms");
        intent["at_ms"] = begun.at(number);
        pinned = only_last ? Json::array() : pinned;
        pinned.push_back(std::move(intent));
      } else if (!only_last && (intent.contains("withdraws") || intent.contains("posts"))) {
        pinned.push_back(std::move(intent));
      }
    }
    if (!pinned.empty()) {
      earliest_ms = std::min(earliest_ms, pinned.front().value("at_ms", std::int64_t{0}));
    }
    user.at("intents") = std::move(pinned);
  }
  return earliest_ms;
}

// Keeps the faults that may act between these times.
void keep_faults_between(Json& recipe, std::int64_t from_ms, std::int64_t until_ms) {
  std::erase_if(recipe.at("plan").at("faults").get_ref<Json::array_t&>(), [&](const Json& fault) {
    const std::int64_t at_ms = fault.at("at_ms");
    const bool waits = fault.contains("at_call") || fault.contains("at_message") ||
                       fault.contains("after_task") || fault.contains("after_ms");
    return at_ms > until_ms || (!waits && at_ms + fault.value("for_ms", std::int64_t{0}) < from_ms);
  });
}

// Removes the people whom the scenario has beside the workload, and takes them out of the faults.
// Errors: faults::InputError if the scenario needs them.
Json without_bystanders(Json recipe) {
  Json& scenario = recipe.at("scenario");
  for (const char* people : {"phones", "curious", "players", "holders", "clerks", "testers"}) {
    scenario.erase(people);
  }
  const std::set<std::string> hosts = properties::scenario_from_json(scenario, "guess").hosts();
  Json kept = Json::array();
  for (Json fault : recipe.at("plan").at("faults")) {
    bool has_targets = true;
    for (const char* list : {"hosts", "peers", "bridges"}) {
      if (fault.contains(list) && !fault.at(list).empty()) {
        std::erase_if(fault.at(list).get_ref<Json::array_t&>(),
                      [&](const Json& host) { return !hosts.contains(host.get<std::string>()); });
        has_targets = has_targets && !fault.at(list).empty();
      }
    }
    if (has_targets) {
      kept.push_back(std::move(fault));
    }
  }
  recipe.at("plan").at("faults") = std::move(kept);
  return recipe;
}

}  // namespace

std::vector<Json> guesses_of(const traces::Trace& trace, const Json& recipe) {
  const auto tell = [&] {
    const auto retold = told_run_of(trace).retold;
    return retold ? suspects_in(retold->story, trace.verdict.property).dump() : "null";
  };
  const Json suspects =
      rpc::parse(runs::answer_to({.work = tell}, terminal::interrupted).value_or("null"));
  if (!suspects.is_object()) {
    return {};
  }
  const Json fewer = with_only_users(recipe, suspects);
  if (fewer.at("workload").at("users").empty()) {
    return std::vector<Json>(1, fewer);
  }
  Json alone;
  try {
    alone = without_bystanders(fewer);
  } catch (const faults::InputError&) {
    alone = fewer;
  }
  std::vector<Json> guesses;
  for (const bool only_last : {true, false}) {
    Json& guess = guesses.emplace_back(alone);
    const std::int64_t from_ms = pin_intents(guess.at("workload").at("users"), suspects, only_last);
    keep_faults_between(guess, from_ms, trace.verdict.at_us / 1000);
  }
  for (const Json* with_all_faults : {&std::as_const(alone), &fewer}) {
    pin_intents(guesses.emplace_back(*with_all_faults).at("workload").at("users"), suspects, false);
  }
  guesses.push_back(fewer);
  return guesses;
}

}  // namespace cli
