#include "properties/engine/runs/divergence.h"

#include "properties/engine/processes/workers.h"
#include "system/text/text.h"

namespace runs {
namespace {

using DrawRecipe = std::function<traces::Trace()>;

struct Recorded {
  simnet::Recording recording;
  std::vector<std::string> host_names;
};

faults::Json json_of(const Played& played) {
  const auto event = [](const simnet::Journal::Event& it) {
    return faults::Json::array(
        {it.at.time_since_epoch().count(), it.host, it.kind, it.payload, it.draws});
  };
  const auto draw = [](const simnet::Tape::Entry& it) {
    return faults::Json::array({it.purpose, it.place, it.thing, it.occurrence, it.number});
  };
  return {{"events", traces::json_list(played.recording.events, event)},
          {"draws", traces::json_list(played.recording.draws, draw)},
          {"hosts", played.host_names}};
}

Recorded recorded_from(const faults::Json& json) {
  Recorded recorded;
  for (const faults::Json& it : json.at("events")) {
    const std::chrono::nanoseconds at(it.at(0).get<std::int64_t>());
    recorded.recording.events.push_back({simnet::Time(at), it.at(1), it.at(2), it.at(3), it.at(4)});
  }
  for (const faults::Json& it : json.at("draws")) {
    recorded.recording.draws.push_back({it.at(0), it.at(1), it.at(2), it.at(3), it.at(4)});
  }
  json.at("hosts").get_to(recorded.host_names);
  return recorded;
}

// Null: the run has died.
std::optional<Recorded> record(const System& system, const DrawRecipe& draw,
                               bool changes_memory_layout) {
  const auto work = [&] {
    return json_of(system.play({.trace = draw(), .how = {.from_second_0 = true}, .records = true}))
        .dump();
  };
  const std::optional<std::string> answer =
      answer_to({.work = work, .changes_memory_layout = changes_memory_layout});
  return answer ? std::optional(recorded_from(faults::Json::parse(*answer))) : std::nullopt;
}

std::string divergence_of(const System& system, const DrawRecipe& a, const DrawRecipe& b) {
  const std::optional<Recorded> first = record(system, a, false);
  const std::optional<Recorded> second = record(system, b, true);
  if (!first || !second) {
    return !first ? "the first run died" : "the second run died";
  }
  const Recorded& larger = first->host_names.size() > second->host_names.size() ? *first : *second;
  const auto found = simnet::compare(first->recording, second->recording, larger.host_names);
  return found ? found->report : "";
}

}  // namespace

std::string first_divergence(const System& system, const traces::Trace& a, const traces::Trace& b) {
  return divergence_of(system, [&a] { return a; }, [&b] { return b; });
}

std::string divergence_of_seed(const System& system, const fuzz::Task& task) {
  const auto draw = [&] { return system.draw(task); };
  if (const std::string found = divergence_of(system, draw, draw); !found.empty()) {
    return "two runs of one seed differ from here on: " + found;
  }
  if (system.about.project) {
    return "two runs of one seed differed, but not when both were made again from second 0. That "
           "happens if a file of the project is edited during the search. If a snapshot is the "
           "cause, DRAWPROOF_SNAPSHOT_MB=0 turns them off";
  }
  return "two runs of one seed differed, but not when they were made again";
}

}  // namespace runs
