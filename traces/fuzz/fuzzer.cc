#include "traces/fuzz/fuzzer.h"

#include <algorithm>

#include "properties/engine/search/aimed/rounds.h"

namespace fuzz {
namespace {

constexpr std::int64_t kFlushEvery_us = 1'000'000;
constexpr std::int64_t kSaveCorpusEvery_us = 20'000'000;

// In a search, --runs counts branches too, so Fuzzer::next() applies that limit.
ScheduleOptions seeds_of(FuzzerOptions options) {
  if (options.search != SearchMode::seeds) {
    options.schedule.runs.reset();
  }
  return options.schedule;
}

RunRow row_of(const Done& done, const std::vector<Failure>& failures) {
  const Ending& first = done.first;
  RunRow row;
  row.task = first.task;
  row.wall_us = first.wall_us;
  if (!first.result) {
    row.verdict = to_string(failures.front().cause.kind);
    return row;
  }
  const Result& result = *first.result;
  row.verdict = traces::to_string(result.outcome);
  row.digest = result.digest;
  row.events = result.events;
  row.virtual_us = result.virtual_us;
  row.faults = result.faults;
  row.probes = result.probes;
  row.idle = result.idle;
  if (done.second && done.second->result) {
    row.repeat_digest = done.second->result->digest;
  }
  return row;
}

// The first seeds find most of what seeds find, whereas a list of single faults has to be finished.
// So the seeds' share falls after the first minutes, until that list is done.
std::uint64_t aimed_events_per_event_of_seeds(bool has_list, std::uint64_t aimed_runs) {
  constexpr std::uint64_t kFirstAimedRuns = 1000;
  if (!has_list) {
    return 1;
  }
  return aimed_runs < kFirstAimedRuns ? 5 : 29;
}

}  // namespace

Fuzzer::Fuzzer(const FuzzerOptions& options, const runs::System& system, Campaign& campaign,
               Surroundings around)
    : options_(options),
      schedule_(seeds_of(options)),
      campaign_(campaign),
      around_(std::move(around)),
      started_us_(around_.clock()),
      system_(system) {
  if (options.search != SearchMode::seeds) {
    Campaign::Searched before = campaign_.begin_search(std::string(to_string(options.search)));
    suspects_.assign(before.suspects.begin(), before.suspects.end());
    const ScheduleOptions& schedule = options.schedule;
    const std::uint64_t seed = simnet::StreamKey(schedule.seed_base).at(schedule.shard);
    const bool is_aimed = options.search == SearchMode::aimed;
    const SearchMode mode = is_aimed ? SearchMode::guided : options.search;
    guide_.emplace(Guide::Options{mode, seed, schedule.repeat_percent, before.spent_us,
                                  system_.about.forking == runs::Forking::branches},
                   std::move(before.corpora), std::move(before.earlier));
    if (is_aimed && system_.about.aiming) {
      const std::uint64_t first_seed = system_.about.aiming->is_beside_seeds ? schedule.seed_base : 1;
      rounds_ = std::make_shared<AimedRounds>(
          *system_.about.aiming,
          AimedRounds::Options{.share = {.shard = schedule.shard,
                                         .shards = schedule.shards,
                                         .first_seed = first_seed},
                               .recall = std::bind_front(&Campaign::seen_in_aimed_run, &campaign_),
                               .remember = std::bind_front(&Campaign::add_aimed_run, &campaign_)});
    }
  }
}

// It is stored as an aimed run without faults. Its branch is a made-up key that no aimed run has.
void Fuzzer::add_failed_run(const Result& result) {
  Done done;
  done.first.task = {.seed = 1, .branch = {{.at_ms = 0, .future = 2}}, .aimed = faults::Plan()};
  done.first.result = result;
  campaign_.add_aimed_run(done.first.task, "");
  count_aimed(done);
}

void Fuzzer::add_counterexample(const Failure& failure, const std::string& file) {
  RunRow row;
  row.task = {.seed = 1, .branch = {{.at_ms = 0, .future = 4}}, .aimed = faults::Plan()};
  campaign_.add_aimed_run(row.task, "");
  const Recorded recorded = campaign_.add_failure(row, failure);
  campaign_.set_trace(recorded.finding, file);
  ++totals_.failed;
  totals_.findings.emplace(recorded.finding, failure.cause.kind);
}

// A fork may fail after the last run has started. Suspects are still run then, until one fails; the
// others wait for the next campaign.
void Fuzzer::run() {
  runs::Queue queue(system_, {.jobs = options_.pool.jobs,
                               .hang_after_us = options_.pool.hang_after_us,
                               .keeps_order = false,
                              .repeats = {.restart_program = true},
                               .interrupted = {},
                               .clock = around_.clock});
  const auto take_run = [this](const runs::Run& run) {
    take(run);
    if (run.done.first.task.aimed) {
      rounds_->learn(run);
    }
    return true;
  };
  queue.run([this]() -> std::optional<runs::Recipe> { return next(); }, take_run,
            [this] { return goes_on(); });
  for (const runs::Run& run : queue.leftovers()) {
    take_run(run);
  }
  if (rounds_) {
    end_aiming();
  }
  flush(true);
}

bool Fuzzer::goes_on() {
  flush(false);
  around_.progress(totals_, elapsed_us());
  return !is_stopped();
}

// Seeds find other failures. So they get a share of the work beside small scenes, counted in events
// so that it is reproducible. Otherwise they get the last quarter of the time or of the runs.
bool Fuzzer::may_aim() const {
  if (!rounds_ || rounds_->is_over() || is_stopped()) {
    return false;
  }
  const std::optional<std::uint64_t> most = Schedule(options_.schedule).count();
  if (system_.about.aiming->is_beside_seeds) {
    return !time_is_over() && (!most || totals_.started < *most) &&
           aimed_events_ <= other_events_;
  }
  return (options_.time_us == 0 || elapsed_us() < options_.time_us / 4 * 3) &&
         (!most || totals_.started < *most - (*most / 4));
}

std::optional<Task> Fuzzer::next_aimed() {
  std::optional<Task> task = may_aim() ? rounds_->next_task() : std::nullopt;
  if (task) {
    task->compared = chosen_for_repeat(0, ++totals_.started, options_.schedule.repeat_percent);
    totals_.aimed = std::make_shared<aim::Coverage>(rounds_->counts());
  }
  return task;
}

void Fuzzer::count_aimed(const Done& done) {
  const std::vector<Failure> failures = failures_of(done);
  const RunRow row = row_of(done, failures);
  for (const Failure& failure : failures) {
    fail(row, failure, done.first.result ? done.first.result->trace : "");
  }
  totals_.repeated += done.second ? 1 : 0;
  const bool has_list = rounds_ && rounds_->has_priority_list();
  aimed_events_ += row.events / aimed_events_per_event_of_seeds(has_list, totals_.aimed_runs);
  ++totals_.aimed_runs;
  count_events(row);
}

void Fuzzer::end_aiming() {
  totals_.aimed = std::make_shared<aim::Coverage>(rounds_->finish());
  for (const auto& [scenario, seed] : rounds_->skipped()) {
    totals_.findings.merge(campaign_.findings_of({.scenario = scenario, .seed = seed}));
  }
}

bool Fuzzer::time_is_over() const {
  return options_.time_us > 0 && elapsed_us() >= options_.time_us;
}

bool Fuzzer::is_stopped() const {
  return around_.interrupted() || (options_.stops_at_first && totals_.failed > 0);
}

std::optional<Task> Fuzzer::next() {
  if (!guide_) {
    return next_seed();
  }
  if (std::optional<Task> aimed = next_aimed()) {
    return aimed;
  }
  if (may_aim() && !system_.about.aiming->is_beside_seeds) {
    return std::nullopt;  // until the round has ended
  }
  if (has_suspects()) {
    Task suspect = std::move(suspects_.front());
    suspects_.pop_front();
    return suspect;
  }
  const std::optional<std::uint64_t> most = Schedule(options_.schedule).count();
  if (time_is_over() || (most && totals_.started >= *most)) {
    return std::nullopt;
  }
  ++totals_.started;
  return guide_->next([this] { return next_seed(); });
}

std::optional<Task> Fuzzer::next_seed() {
  while (!time_is_over() && !around_.interrupted()) {
    const std::optional<Task> task = schedule_.next();
    if (!task || !campaign_.done(*task)) {
      return task;
    }
    ++totals_.skipped;
    totals_.findings.merge(campaign_.findings_of(*task));
  }
  return std::nullopt;
}

void Fuzzer::take(const runs::Run& run) {
  const Done& done = run.done;
  if (const std::optional<Result>& result = done.first.result) {
    traces::add(totals_.blind_spots, result->blind_spots);
    totals_.undecided_runs +=
        has_kind(result->blind_spots, traces::BlindSpot::Kind::undecided_rows) ? 1 : 0;
  }
  if (done.first.task.aimed) {
    count_aimed(done);
    return;
  }
  if (const std::optional<Result>& result = done.first.result) {
    other_events_ += result->events;
  }
  if (guide_) {
    for (Task& suspect : guide_->take(done)) {
      campaign_.set_suspect(suspect, true);
      suspects_.push_back(std::move(suspect));
    }
    totals_.branches = guide_->branches();
  }
  if (!done.first.task.forks.empty()) {
    return;
  }
  const std::vector<Failure> failures = failures_of(done);
  const RunRow row = row_of(done, failures);
  const bool is_branch = !row.task.branch.empty();
  if (is_branch && !failures.empty()) {
    campaign_.set_suspect(row.task, true);  // until its trace is written
  }
  for (const Failure& failure : failures) {
    fail(row, failure, done.first.result ? done.first.result->trace : "");
    has_failed_late_ = time_is_over();
  }
  if (is_branch) {
    campaign_.set_suspect(row.task, false);
  }
  totals_.repeated += done.second ? 1 : 0;
  if (done.complete() && !is_branch) {
    complete(row);
  }
}

void Fuzzer::complete(const RunRow& row) {
  campaign_.add(row);
  ++totals_.runs;
  count_events(row);
}

void Fuzzer::count_events(const RunRow& row) {
  totals_.events += row.events;
  for (const auto& [kind, count] : row.faults) {
    totals_.faults += count;
  }
  for (const auto& [name, hits] : row.probes) {
    totals_.probes[name] += hits;
  }
}

// Commits the failure before reporting it, so that a kill loses no failure that was reported.
void Fuzzer::fail(const RunRow& row, const Failure& failure, const std::string& trace) {
  ++totals_.failed;
  const FailedRun failed{row.task, failure, campaign_.add_failure(row, failure)};
  totals_.findings.emplace(failed.recorded.finding, failure.cause.kind);
  around_.failed(failed);
  if (!failed.recorded.smallest) {
    return;
  }
  const std::string file = around_.keep_trace(failed, trace, failed.recorded.old_trace);
  if (!file.empty()) {
    campaign_.set_trace(failed.recorded.finding, file);
  }
}

void Fuzzer::flush(bool now) {
  const std::int64_t elapsed = elapsed_us();
  if (guide_ && (now || elapsed - saved_.at_us >= kSaveCorpusEvery_us)) {
    campaign_.save_search(std::string(to_string(options_.search)), guide_->corpora(),
                          guide_->branches() - saved_.branches,
                          guide_->spent_us() - saved_.spent_us);
    saved_ = {elapsed, guide_->branches(), guide_->spent_us()};
  }
  if (now || elapsed - flushed_us_ >= kFlushEvery_us) {
    campaign_.flush(elapsed / 1000);
    flushed_us_ = elapsed;
  }
}

}  // namespace fuzz
