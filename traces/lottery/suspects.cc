// Guesses what a failure needs, from the story of its run: the faults and users among the steps
// that led to the violation. A recipe with only these is far smaller, and one run tells whether it
// still has the failure.
#include <algorithm>
#include <string>
#include <utility>

#include "system/rpc/parse.h"
#include "traces/lottery/story_of.h"
#include "traces/story/json.h"

namespace cli {
namespace {

using faults::Json;

constexpr unsigned kLimit_s = 120;

// The descriptions of faults and the names of users among the steps, as JSON.
std::string suspects_in(const story::Story& story, const std::string& property) {
  Json faults = Json::array();
  Json users = Json::array();
  const auto violation = std::ranges::find(story.violations, property, &story::Violation::property);
  if (violation == story.violations.end()) {
    return "null";
  }
  const auto add_user = [&](story::HostIndex host) {
    if (story.hosts[host].role == "user") {
      users.push_back(story.hosts[host].name);
    }
  };
  for (const story::Step& step : violation->steps) {
    if (step.of == story::Step::Of::event) {
      add_user(story.events[step.index].host);
    } else if (step.of == story::Step::Of::message) {
      add_user(story.messages[step.index].from);
    } else if (story.spans[step.index].family == "fault") {
      faults.push_back(story.spans[step.index].detail);
    }
  }
  return Json{{"faults", faults}, {"users", users}}.dump();
}

Json only(const Json& list, const std::function<bool(const Json&)>& stays) {
  Json kept = Json::array();
  std::ranges::copy_if(list, std::back_inserter(kept), stays);
  return kept;
}

}  // namespace

std::vector<Json> guesses_of(const traces::Trace& trace, const Json& recipe) {
  const auto tell = [&] {
    const auto retold = story_of(trace, "trace", "drawproof");
    return retold ? suspects_in(retold->story, trace.verdict.property) : "null";
  };
  const Json suspects = rpc::parse(traces::Apart(tell, kLimit_s).wait().value_or("null"));
  if (!suspects.is_object()) {
    return {};
  }
  const auto is_suspect = [&](Json fault) {
    fault.erase("at_ms");
    const Json& list = suspects.at("faults");
    return std::ranges::find(list, Json(story::dumped(fault))) != list.end();
  };
  const auto takes_part = [&](const Json& user) {
    const Json& list = suspects.at("users");
    return std::ranges::find(list, user.at("user")) != list.end();
  };
  Json fewer_faults = recipe;
  fewer_faults.at("plan").at("faults") = only(recipe.at("plan").at("faults"), is_suspect);
  Json fewer_users = recipe;
  fewer_users.at("workload").at("users") = only(recipe.at("workload").at("users"), takes_part);
  Json both = fewer_faults;
  both.at("workload") = fewer_users.at("workload");
  return {std::move(both), std::move(fewer_faults), std::move(fewer_users)};
}

}  // namespace cli
