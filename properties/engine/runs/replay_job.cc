// An answer is the text of a fuzz::Result, a line break, and a JSON object with the rest.
#include "properties/engine/runs/replay_job.h"

#include "properties/engine/runs/seed_job.h"
#include "properties/engine/runs/system.h"
#include "properties/engine/trace/writer.h"
#include "system/text/json_text.h"

namespace runs {
namespace {

using faults::Json;

std::string answer_with(const fuzz::Result& result, const Json& rest = Json::object()) {
  return to_text(result) + "\n" + traces::dumped(rest);
}

std::string answer_of_watched_run(const System& system, const Replay& replay) {
  const Played played = system.play(replay);
  fuzz::Result result;
  result.outcome = played.trace.verdict.outcome;
  result.blind_spots = played.blind_spots;
  if (!replay.drops_trace_that_holds || result.outcome != traces::Outcome::holds) {
    result.trace = traces::to_text(played.trace);
  }
  Json rest = Json::object();
  if (played.seen) {
    rest["seen"] = to_text(*played.seen);
  }
  if (played.order) {
    rest["order"] = to_text(*played.order);
  }
  return answer_with(result, rest);
}

std::string answer_of_batch(const Batch& batch) {
  BatchReport report;
  try {
    report = batch.play();
  } catch (const std::exception& error) {
    report.error = error.what();
  }
  return answer_with({}, {{"runs", report.runs},
                          {"blind_spots", json_of(report.blind_spots)},
                          {"failure", report.failure},
                          {"failing_recipe", report.failing_recipe},
                          {"error", report.error},
                          {"texts", report.texts}});
}

BatchReport batch_report_in(const Json& json) {
  return {.runs = json.at("runs").get<fuzz::Counts>(),
          .blind_spots = traces::blind_spots_from(json.at("blind_spots")),
          .failure = json.at("failure"),
          .failing_recipe = json.at("failing_recipe"),
          .error = json.at("error"),
          .texts = json.at("texts").get<std::vector<std::string>>()};
}

// Null: there is none, or one of its faults does not fit its call.
std::optional<traces::Trace> trace_in(const runs::System& system, const std::string& text) {
  try {
    return text.empty() ? std::nullopt : std::optional(system.parse(text));
  } catch (const faults::InputError&) {
    return std::nullopt;
  }
}

}  // namespace

Job job_for(const System& system, const Replay& replay) {
  if (replay.watched || replay.steering) {
    return {.work = [&system, &replay] { return answer_of_watched_run(system, replay); },
            .is_isolated = true};
  }
  return {.work = [work = run_of(system, replay.trace, replay.how)] {
    fuzz::Result result;
    result.trace = work();
    return answer_with(result);
  }};
}

Job job_for(const Batch& batch) {
  constexpr std::int64_t kNever_us = INT64_MAX / 1024;
  return {.work = [&batch] { return answer_of_batch(batch); },
          .is_isolated = true,
          .hang_after_us = batch.watches_its_runs ? kNever_us : 0};
}

void read_answer(const System& system, EndedJob job, Run& run) {
  Json rest;
  std::optional<fuzz::Result> answered;
  if (job.answer) {
    const std::size_t end = job.answer->find('\n');
    rest = Json::parse(job.answer->substr(end + 1));
    answered = fuzz::result_from_text(job.answer->substr(0, end));
  }
  run.done.first = ending_of({}, std::move(answered), std::move(job));
  if (!run.done.first.result) {
    return;
  }
  const auto* const replay = std::get_if<Replay>(&run.recipe);
  if (replay == nullptr) {
    run.batch = batch_report_in(rest);
    return;
  }
  fuzz::Result& result = *run.done.first.result;
  run.trace = trace_in(system, std::exchange(result.trace, {}));
  if (run.trace) {
    result.outcome = run.trace->verdict.outcome;
  }
  if (rest.contains("seen")) {
    run.seen = aim::seen_from_text(rest.at("seen"), replay->watched->services.size(),
                                   replay->trace.plan.faults.size());
  }
  if (rest.contains("order")) {
    run.order = orders::record_from_text(rest.at("order"));
  }
}

}  // namespace runs
