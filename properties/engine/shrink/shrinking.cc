#include "properties/engine/shrink/shrinking.h"

#include <algorithm>
#include <map>
#include <utility>

#include "properties/engine/processes/workers.h"
#include "properties/engine/trace/writer.h"

namespace traces {
namespace {

// The runs that the shrinker has started, whose results it asks for in any order.
struct Candidates {
  runs::Workers workers;
  std::map<runs::JobId, std::optional<std::string>> answers = {};
};

Json recipe_of(Trace trace) {
  trace.checkpoints.clear();
  return to_json(trace);
}

}  // namespace

class Shrinking::Try final : public Attempt {
 public:
  Try(Shrinking& shrinking, Candidates& candidates, const Json& recipe)
      : shrinking_(shrinking), candidates_(candidates), recipe_(recipe) {
    try {
      const RunHow how{.stop_when_unsafe = shrinking.safety()};
      job_ = candidates.workers.start(
          {.work = shrinking.options_.run(shrinking.parse(recipe), how),
           .hang_after_us = std::int64_t{shrinking.limit_s_} * 1'000'000});
    } catch (const faults::InputError&) {
    }
  }
  ~Try() override {
    if (job_) {
      candidates_.workers.cancel(*job_);
      candidates_.answers.erase(*job_);
    }
  }
  Tried wait() override {
    if (!job_) {
      return {false, false, 0};
    }
    while (!candidates_.answers.contains(*job_) && !shrinking_.options_.interrupted()) {
      for (runs::EndedJob& ended : candidates_.workers.wait()) {
        candidates_.answers[ended.id] = std::move(ended.answer);
      }
    }
    return shrinking_.judge(recipe_, shrinking_.trace_in(candidates_.answers[*job_]));
  }

 private:
  Shrinking& shrinking_;
  Candidates& candidates_;
  const Json recipe_;
  std::optional<runs::JobId> job_;  // null: the recipe is invalid
};

Shrinking::Shrinking(ShrinkingOptions options, Trace trace)
    : options_(std::move(options)),
      started_us_(options_.clock()),
      original_(std::move(trace)),
      limit_s_(runs::hang_limit().seconds()) {}

std::optional<Trace> Shrinking::run(const Json& recipe, const RunHow& how) const {
  return trace_in(runs::answer_to({.work = options_.run(parse(recipe), how)},
                                  how.heeds_interrupts ? options_.interrupted : nullptr));
}

std::optional<Trace> Shrinking::trace_in(const std::optional<std::string>& answer) const {
  return answer && !answer->empty() ? std::optional(parse(faults::parse_json(*answer, "recipe")))
                                    : std::nullopt;
}

bool Shrinking::reproduces() {
  const Json recipe = recipe_of(original_);
  const double before_s = processor_spent_s();
  const std::optional<Trace> first = run(recipe, {.stop_when_unsafe = safety()});
  limit_s_ = runs::limit_for_variations(processor_spent_s() - before_s).seconds();
  if (!first || !same_failure(first->verdict, original_.verdict)) {
    return false;
  }
  original_.verdict = first->verdict;
  same_.push_back(recipe);
  return true;
}

Shrunk Shrinking::shrink(Reach reach) {
  ShrinkOptions options;
  Candidates candidates{runs::Workers({.jobs = options_.jobs})};
  options.start = [&](const Json& recipe) -> std::unique_ptr<Attempt> {
    return std::make_unique<Try>(*this, candidates, recipe);
  };
  options.jobs = options_.jobs;
  options.simplifier = options_.simplifier;
  options.stop = [this] { return options_.interrupted() || elapsed_s() > options_.budget_s; };
  options.runs_max = options_.runs_max;
  if (reach == Reach::guesses) {
    return shrink_to_guess(same_.front(), original_.verdict.at_us,
                           options_.guesses(original_, same_.front()), options);
  }
  options.grace_may_go = safety() && options_.grace_may_go;
  return traces::shrink(same_.front(), original_.verdict.at_us, options);
}

std::optional<Trace> Shrinking::whole_run() {
  const Json grace = original_.scenario.at("grace_s");
  for (; !same_.empty(); same_.pop_back()) {
    Json graceful = same_.back();
    graceful.at("scenario").at("grace_s") = grace;
    for (const Json& recipe : {graceful, same_.back()}) {
      std::optional<Trace> whole = run(recipe, {.heeds_interrupts = false});
      if (whole && whole->verdict.whole && same_failure(whole->verdict, original_.verdict)) {
        whole->note = original_.note;
        return whole;
      }
    }
  }
  return std::nullopt;
}

Tried Shrinking::judge(const Json& recipe, const std::optional<Trace>& result) {
  ++runs_;
  const bool same =
      result && same_failure(result->verdict, original_.verdict) && !options_.interrupted();
  if (same) {
    same_.push_back(recipe);
  }
  if (options_.progress) {
    options_.progress(size_of(same_.back()), runs_);
  }
  return {same, true, same ? result->verdict.at_us : 0};
}

}  // namespace traces
