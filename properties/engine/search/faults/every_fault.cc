#include "properties/engine/search/faults/every_fault.h"

#include <algorithm>
#include <stdexcept>

#include "properties/engine/search/faults/call_census.h"
#include "properties/engine/search/faults/disturbed.h"
#include "properties/engine/search/search.h"
#include "properties/engine/trace/writer.h"
#include "system/text/text.h"

namespace search {
namespace {

using input::kHolds;
using runs::BatchReport;
using runs::FaultSpace;

constexpr std::size_t kRunsPerBatch = 32;

class FaultSearch final : public Search {
 public:
  FaultSearch(const runs::System& system, const FaultSpace& space, const Proving& how,
              bool has_pairs)
      : system_(system), space_(space), how_(how), has_pairs_(has_pairs) {
    describe();
  }

  std::optional<runs::Recipe> next() override {
    if (started_ == own_batches()) {
      return std::nullopt;
    }
    const std::uint64_t number = how_.shard.index + (started_++ * how_.shard.count);
    return runs::Batch{
        [this, number] { return has_pairs_ ? try_pairs(all_[number]) : try_singles(number); }};
  }

  // Batches count only up to the first that has failed.
  bool learn(const runs::Run& run) override {
    if (!run.batch || !run.batch->error.empty()) {
      throw std::runtime_error(run.batch ? run.batch->error
                                         : "a process of the search has died: " +
                                               run.done.first.diagnostics);
    }
    for (const auto& [kind, count] : run.batch->runs) {
      runs_[kind] += count;
    }
    traces::add(proof_.blind_spots, run.batch->blind_spots);
    if (!run.batch->failure.empty()) {
      fail("when " + run.batch->failure, system_.parse(run.batch->failing_recipe));
      return false;
    }
    ++done_;
    return true;
  }

  Searched result() {
    carry_out();
    return {.proof = proof_, .counterexample = counterexample_};
  }

 private:
  void carry_out() {
    if (how_.stops(proof_)) {
      return;
    }
    const double before_s = traces::processor_spent_s();
    std::optional<Census> census = census_of(space_.recipe, how_);
    limit_s_ = runs::limit_for_variations(traces::processor_spent_s() - before_s).seconds();
    if (!census || census->trace.verdict.outcome != traces::Outcome::holds) {
      fail("without any fault", space_.recipe);
      return;
    }
    all_ = std::move(census->faults);
    if (all_.empty()) {
      proof_.code = has_pairs_ ? kHolds : input::kInconclusive;
      proof_.message = fmt::format("in this time the run has nothing {}",
                                   has_pairs_ ? "on a causal path" : "that a fault may strike");
      return;
    }
    for (const auto& [words, workload] : space_.repeats) {
      all_.push_back({"repeated submissions", words, {}, &workload});
    }
    batches_ = has_pairs_ ? all_.size() : (all_.size() + kRunsPerBatch - 1) / kRunsPerBatch;
    // Proving::stops() notices an interrupt, and also says so in the proof.
    runs::Queue queue(system_, {.jobs = how_.jobs, .interrupted = {}});
    const Progress progress = how_.begin_progress();
    const auto go_on = [&] {
      progress(done_, own_batches(), fmt::format("{} runs", total()));
      return done_ == own_batches() || !how_.stops(proof_);
    };
    run(*this, queue, {.go_on = go_on});
    proof_.wall_s = traces::seconds(terminal::monotonic_us() - started_us_);
    proof_.counts.emplace_back("runs", total());
    proof_.counts.insert(proof_.counts.end(), runs_.begin(), runs_.end());
    if (proof_.code != kHolds) {
      proof_.message += fmt::format(" after {} of {} batches of runs", done_, own_batches());
    } else if (own_batches() == 0) {
      proof_.message = "this shard has no runs";
    }
  }

  std::optional<Census> census_of(const traces::Trace& recipe, const Proving& how) const {
    return space_.calls ? take_census_of_calls(system_, *space_.calls, recipe, how, has_pairs_)
                        : take_census(system_, space_, recipe, how, has_pairs_);
  }

  void describe_calls() {
    proof_.title = has_pairs_ ? "every pair of aimed faults" : "every single aimed fault";
    proof_.bounds = fmt::format("{}, seed {}", space_.bounds, how_.seed);
    proof_.bounds_json = space_.bounds_json;
    proof_.bounds_json.update({{"seed", how_.seed}, {"faults", has_pairs_ ? 2 : 1}});
    if (how_.from_ms > 0 || how_.until_ms < INT64_MAX) {
      proof_.bounds += ", within --from and --until";
      proof_.bounds_json.update({{"from_ms", how_.from_ms}, {"until_ms", how_.until_ms}});
    }
    proof_.scope = space_.scope;
    proof_.scope.modelled.emplace_back(
        "Network, clocks and disks. Each kind of aimed fault strikes each call that writes, and of "
        "the others the first with each kind of answer, among the first 64 of their site.");
    proof_.scope.assumed.emplace_back("The seed makes all other choices.");
  }

  void describe() {
    if (space_.calls) {
      describe_calls();
      return;
    }
    proof_.title = has_pairs_ ? "every pair of faults on the causal paths" : "every single fault";
    const bool has_window = how_.from_ms > 0 || how_.until_ms < INT64_MAX;
    const std::int64_t until_ms =
        std::min(how_.until_ms, space_.recipe.scenario.at("duration_s").get<std::int64_t>() * 1000);
    proof_.bounds =
        fmt::format("{}, seed {}, faults {} {} s that last {} s", space_.bounds, how_.seed,
                    has_window ? fmt::format("from {} s to", traces::seconds(how_.from_ms * 1000))
                               : "in the first",
                    traces::seconds(until_ms * 1000), traces::seconds(how_.lasts_ms * 1000));
    proof_.bounds_json = space_.bounds_json;
    proof_.bounds_json.update({{"seed", how_.seed},
                               {"faults", has_pairs_ ? 2 : 1},
                               {"from_ms", how_.from_ms},
                               {"until_ms", until_ms},
                               {"lasts_ms", how_.lasts_ms}});
    proof_.scope = space_.scope;
    proof_.scope.modelled.emplace_back(
        "Network, clocks and disks. A message of TCP is lost with the connections between its two "
        "hosts, and is never doubled. A partition cuts off the sender. A host crashes after each "
        "task that sends, stores or reports something, and is back 1 s after a power cut. A "
        "fault that begins near the end of the period of faults is cut short there.");
    proof_.scope.assumed.emplace_back(
        "A power cut keeps nothing that was not synced, or one choice of it. The seed makes that "
        "choice, and all others: latencies and timeouts.");
    if (has_pairs_) {
      proof_.scope.left_out.emplace_back(
          "all disk calls of a task but the last, power cuts that keep something unsynced");
      proof_.scope.modelled.emplace_back(
          space_.is_causal ? "A message is on a causal path if it names a user or a payment, or is "
                             "the next that "
                             "the receiver of such a message sends. So are the tasks in between."
                           : "All messages and tasks count as causal.");
    }
  }

  std::uint64_t total() const {
    std::uint64_t runs = 0;
    for (const auto& [kind, count] : runs_) {
      runs += count;
    }
    return runs;
  }

  std::uint64_t own_batches() const {
    return (batches_ + how_.shard.count - 1 - how_.shard.index) / how_.shard.count;
  }

  // Runs of one length share their beginning.
  BatchReport try_each(const traces::Trace& recipe, std::vector<const Disturbance*> some) const {
    std::ranges::stable_sort(some, {}, &Disturbance::more_s);
    BatchReport batch;
    for (std::span rest(some); !rest.empty() && batch.failure.empty();) {
      const auto alike = std::ranges::count(rest, rest.front()->more_s, &Disturbance::more_s);
      const auto part = rest.first(std::min(kRunsPerBatch, static_cast<std::size_t>(alike)));
      rest = rest.subspan(part.size());
      const std::optional<std::size_t> failed =
          first_to_fail(system_, recipe, part, limit_s_, batch.blind_spots);
      for (const Disturbance* const each : part.first(failed ? *failed + 1 : part.size())) {
        ++batch.runs[each->kind];
      }
      if (failed) {
        batch.failure = part[*failed]->words;
        batch.failing_recipe = traces::to_text(disturbed(recipe, *part[*failed]));
      }
    }
    return batch;
  }

  // A batch is spread over the whole run, so that the first few already meet all parts of it.
  BatchReport try_singles(std::size_t number) const {
    std::vector<const Disturbance*> some;
    for (std::size_t i = number; i < all_.size(); i += batches_) {
      some.push_back(&all_[i]);
    }
    return try_each(space_.recipe, some);
  }

  BatchReport try_pairs(const Disturbance& first) const {
    const traces::Trace recipe = disturbed(space_.recipe, first);
    Proving later = how_;
    later.from_ms = first.fault ? first.fault->at_ms : how_.from_ms;
    const std::optional<Census> census = census_of(recipe, later);
    if (!census || census->trace.verdict.outcome != traces::Outcome::holds) {
      return {.runs = {{first.kind, 1}},
              .failure = first.words,
              .failing_recipe = traces::to_text(recipe)};
    }
    std::vector<const Disturbance*> some;
    some.reserve(census->faults.size());
    for (const Disturbance& second : census->faults) {
      some.push_back(&second);
    }
    BatchReport batch = try_each(recipe, some);
    batch.failure = batch.failure.empty() ? "" : first.words + ", and " + batch.failure;
    return batch;
  }

  void fail(const std::string& when, const traces::Trace& recipe) {
    counterexample_ = {.recipe = recipe,
                       .when = when,
                       .kind = has_pairs_ ? "pair" : "fault",
                       .bounds = proof_.bounds};
  }

  const runs::System& system_;
  const FaultSpace& space_;
  const Proving& how_;
  const bool has_pairs_;
  const std::int64_t started_us_ = terminal::monotonic_us();
  Proof proof_;
  std::optional<Counterexample> counterexample_;
  unsigned limit_s_ = 0;
  std::vector<Disturbance> all_;
  std::uint64_t batches_ = 0;
  std::uint64_t started_ = 0;  // of those of this shard
  std::uint64_t done_ = 0;
  fuzz::Counts runs_;
};

}  // namespace

Searched every_fault(const runs::System& system, const FaultSpace& space, const Proving& how) {
  return FaultSearch(system, space, how, false).result();
}

Searched every_pair(const runs::System& system, const FaultSpace& space, const Proving& how) {
  return FaultSearch(system, space, how, true).result();
}

}  // namespace search
