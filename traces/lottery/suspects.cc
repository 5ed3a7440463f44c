// Guesses which users a failure needs, from the steps that led to the violation. A recipe with only
// these is far smaller, and one run tells whether it still has the failure.
#include <algorithm>
#include <string>
#include <utility>

#include "system/rpc/parse.h"
#include "traces/lottery/story_of.h"
#include "properties/engine/processes/workers.h"
#include "traces/story/retold.h"
#include "properties/engine/processes/interrupt.h"

namespace cli {
namespace {

using faults::Json;


// The names of users among the steps, as JSON.
std::string suspects_in(const story::Story& story, const std::string& property) {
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
    }
  }
  return users.dump();
}

}  // namespace

std::vector<Json> guesses_of(const traces::Trace& trace, const Json& recipe) {
  const auto tell = [&] {
    const auto retold = told_run_of(trace).retold;
    return retold ? suspects_in(retold->story, trace.verdict.property) : "null";
  };
  const Json suspects = rpc::parse(runs::answer_to({.work = tell}, terminal::interrupted).value_or("null"));
  if (!suspects.is_array()) {
    return {};
  }
  Json fewer = recipe;
  std::erase_if(fewer.at("workload").at("users").get_ref<Json::array_t&>(), [&](const Json& user) {
    return std::ranges::find(suspects, user.at("user")) == suspects.end();
  });
  return std::vector<Json>(1, fewer);
}

}  // namespace cli
