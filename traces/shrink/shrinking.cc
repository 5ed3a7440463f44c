#include "traces/shrink/shrinking.h"

#include <algorithm>
#include <utility>

#include "traces/writer.h"

namespace traces {
namespace {

// A run is killed when it takes kPatience times as long as the first one, but not before
// kPatienceLeast_s. The first run may take kFirstRun_s.
constexpr double kPatience = 20;
constexpr double kPatienceLeast_s = 10;
constexpr unsigned kFirstRun_s = 600;

Json recipe_of(Trace trace) {
  trace.checkpoints.clear();
  return to_json(trace);
}

}  // namespace

class Shrinking::Try final : public Attempt {
 public:
  Try(Shrinking& shrinking, const Json& recipe) : shrinking_(shrinking), recipe_(recipe) {
    try {
      run_ = shrinking.begin(recipe, {.stop_when_unsafe = shrinking.safety()}, shrinking.limit_s_);
    } catch (const faults::InputError&) {
    }
  }
  Tried wait() override {
    return run_ ? shrinking_.judge(recipe_, shrinking_.end(*run_)) : Tried{false, false, 0};
  }

 private:
  Shrinking& shrinking_;
  const Json recipe_;
  std::unique_ptr<Apart> run_;
};

Shrinking::Shrinking(ShrinkingOptions options, Trace trace)
    : options_(std::move(options)),
      started_us_(options_.clock()),
      original_(std::move(trace)),
      limit_s_(kFirstRun_s) {}

std::unique_ptr<Apart> Shrinking::begin(const Json& recipe, const RunHow& how,
                                        unsigned limit_s) const {
  return std::make_unique<Apart>(options_.run(parse(recipe), how), limit_s);
}

std::optional<Trace> Shrinking::end(Apart& run) const {
  const std::optional<std::string> text = run.wait();
  return text && !text->empty() ? std::optional(parse(faults::parse_json(*text, "recipe")))
                                : std::nullopt;
}

bool Shrinking::reproduces() {
  const Json recipe = recipe_of(original_);
  const double before_s = processor_spent_s();
  const std::optional<Trace> first =
      end(*begin(recipe, {.stop_when_unsafe = safety()}, kFirstRun_s));
  limit_s_ = static_cast<unsigned>(
      std::max(kPatienceLeast_s, kPatience * (processor_spent_s() - before_s)));
  if (!first || !same_failure(first->verdict, original_.verdict)) {
    return false;
  }
  original_.verdict = first->verdict;
  same_.push_back(recipe);
  return true;
}

Shrunk Shrinking::shrink() {
  ShrinkOptions options;
  options.start = [this](const Json& recipe) -> std::unique_ptr<Attempt> {
    return std::make_unique<Try>(*this, recipe);
  };
  options.jobs = options_.jobs;
  options.simplifier = options_.simplifier;
  options.stop = [this] { return options_.interrupted() || elapsed_s() > options_.budget_s; };
  options.runs_max = options_.runs_max;
  if (options_.guesses) {
    options.guesses = options_.guesses(original_, same_.front());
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
      std::optional<Trace> whole = end(*begin(recipe, {.heeds_interrupts = false}, kFirstRun_s));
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
