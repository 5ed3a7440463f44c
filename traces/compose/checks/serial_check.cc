#include "traces/compose/checks/serial_check.h"

#include <algorithm>
#include <map>
#include <utility>

#include "traces/compose/checks/bank_records.h"
#include "traces/compose/checks/late_jobs.h"
#include "traces/compose/checks/other_answers.h"
#include "traces/compose/checks/reader.h"
#include "traces/search/orders/order.h"
#include "traces/text.h"
#include "traces/trial/engine/boot.h"
#include "traces/trial/engine/reference_runs.h"

namespace compose {
namespace {

constexpr std::size_t kMostSerialRuns = 16;       // that follow the judged run
constexpr std::size_t kMostRequestsInVain = 128;  // see has_given_up()
constexpr std::size_t kMostOrders = 6;
constexpr std::size_t kMostRunsWithoutRefused = 4;
constexpr std::size_t kMostRunsWithTurnedDown = 6;

// The balances are rows from the start, so that a sum between two others is no anomaly.
void add_missing_balances(const std::vector<rows::Tables*>& all, rows::Tables& start) {
  rows::Table zeros = all.front()->back();
  zeros.rows.clear();
  std::set<rows::Value> currencies;
  for (const rows::Tables* const tables : all) {
    for (const rows::Row& row : tables->back().rows) {
      currencies.insert(row.front());
    }
  }
  for (const rows::Value& currency : currencies) {
    zeros.rows.push_back({currency, "0"});
    for (rows::Tables* const tables : all) {
      std::vector<rows::Row>& known = tables->back().rows;
      if (std::ranges::none_of(known, [&](const rows::Row& it) { return it[0] == currency; })) {
        known.push_back(zeros.rows.back());
      }
    }
  }
  start.push_back(std::move(zeros));
}

// A query of a single table gets the ids, times and keys of that.
void describe_results(const std::vector<RowQuery>& queries, rows::Tables& own,
                      rows::Tables& start) {
  for (std::size_t i = 0; i < queries.size(); ++i) {
    const std::set<std::string> names = tables_of(queries[i]);
    const rows::Table* const source =
        queries[i].sql.empty() || names.size() != 1 ? nullptr : find_table(start, *names.begin());
    if (source != nullptr) {
      describe_by(*source, own[i]);
      start.push_back(projection_of(*source, own[i]));
    }
  }
}

// The same run with another seed and another start-up, because a program seeds its random numbers
// when it starts. All runs of one start-up get the same seed here, so they share the result.
traces::Trace with_other_seed(traces::Trace recipe) {
  constexpr std::uint64_t kFarAway = std::uint64_t{1} << 40U;
  std::optional<trial::Boot> boot = trial::boot_in(recipe.scenario);
  recipe.seed = (boot ? boot->seed : recipe.seed) ^ kFarAway;
  if (boot) {
    boot->seed = recipe.seed;
    recipe.scenario[trial::kBootMember] = to_json(*boot);
  }
  return recipe;
}

// A client may come later than in the judged run, and find that a job has ended its reservation.
bool has_job_changed_an_answer(const Schedule& schedule, const faults::Json& serial) {
  const auto wordings = serial.at(kAnswerWordings).get<Wordings>();
  return std::ranges::any_of(serial.at(kAnswerOvertaken), [&](std::size_t place) {
    const Scheduled& request = schedule.at(place);
    return request.asks_for_write && wordings.contains(place) &&
           wordings.at(place) != wording_of(request.status, request.answer);
  });
}

class SerialSearch {
 public:
  SerialSearch(const Project& project, const trial::Facilities& facilities, rows::Tables own,
               std::int64_t read_at_us)
      : project_(project), facilities_(facilities), own_(std::move(own)), read_at_us_(read_at_us) {}

  SerialVerdict judge(const Schedule& schedule) {
    has_late_writes_ = std::ranges::any_of(schedule, &Scheduled::writes_after_answer);
    const std::optional<faults::Json> first =
        in_order_of_arrival(without_faults(facilities_.recipe));
    if (!first || !is_comparable(*first)) {
      return {};
    }
    start_ = rows::tables_from(first->at(kAnswerStart));
    describe_results(project_.tables, own_, start_);
    rows::Renaming renaming(start_);
    samples_.push_back(tables_in(*first));
    if (distance(renaming, own_, samples_.front()) == 0) {
      return {.kind = SerialVerdict::Kind::serial, .ignored = renaming.doubtful_in(own_)};
    }
    if (const std::optional<faults::Json> second =
            in_order_of_arrival(with_other_seed(without_faults(facilities_.recipe)));
        second && is_comparable(*second)) {
      other_seed_ = tables_in(*second);
    }
    const bool is_serial = distance_to(samples_.front()) == 0 || search(schedule);
    const SerialVerdict verdict = is_serial ? serial() : conclusion(schedule);
    return verdict.kind == SerialVerdict::Kind::wrong ? reconsidered(schedule) : verdict;
  }

 private:
  // The judged run and some serial ones, with the same balances.
  struct Comparison {
    rows::Tables own;
    std::vector<rows::Tables> others;
    rows::Renaming renaming;
  };

  SerialVerdict serial() const {
    return {.kind = SerialVerdict::Kind::serial, .ignored = ignored_};
  }

  // Its recipe does not depend on the faults, so that all runs of the seed share it.
  std::optional<faults::Json> in_order_of_arrival(traces::Trace recipe) const {
    using std::chrono::seconds;
    const trial::Boot boot = trial::boot_in(recipe.scenario).value_or(trial::Boot());
    recipe.scenario["duration_s"] =
        (std::chrono::ceil<seconds>(boot.until) + project_.duration.value_or(seconds(1))).count();
    return facilities_.references->ask(
        recipe,
        {{kAskSchedule, faults::Json::array()}, {kAskWaits, has_late_writes_}, {kAskReadAt, 0}});
  }

  bool is_comparable(const faults::Json& answer) const {
    const auto are_alike = [](const rows::Table& a, const rows::Table& b) {
      return std::ranges::equal(a.columns, b.columns, {}, &rows::Column::name, &rows::Column::name);
    };
    return answer.contains(kAnswerTables) &&
           std::ranges::equal(rows::tables_from(answer.at(kAnswerTables)), own_, are_alike);
  }

  // REQUIRES: is_comparable(answer).
  rows::Tables tables_in(const faults::Json& answer) const {
    rows::Tables tables = rows::tables_from(answer.at(kAnswerTables));
    for (std::size_t i = 0; i < tables.size(); ++i) {
      tables[i].columns = own_[i].columns;
      tables[i].key = own_[i].key;
    }
    return tables;
  }

  rows::Renaming renaming_for(const rows::Tables& start,
                              std::span<const rows::Tables> samples) const {
    rows::Renaming renaming(start);
    renaming.learn_from(samples_.front(), other_seed_);
    for (const rows::Tables& sample : samples) {
      renaming.learn_of_shifted_ids(own_, sample);
    }
    return renaming;
  }

  std::size_t distance_to(const rows::Tables& sample) {
    const rows::Renaming renaming = renaming_for(start_, std::span(&sample, 1));
    ignored_ = renaming.doubtful_in(own_);
    return distance(renaming, own_, sample);
  }

  // A clock that jumps makes things expire, which is an ordinary outcome. So those faults stay.
  std::optional<faults::Json> serial_run(const Schedule& schedule) const {
    traces::Trace recipe = without_faults(facilities_.recipe);
    std::ranges::copy_if(
        facilities_.recipe.plan.faults, std::back_inserter(recipe.plan.faults),
        [](const faults::Fault& it) { return shape_of(it.kind).family == faults::Family::clock; });
    std::optional<faults::Json> answer =
        facilities_.references->ask(recipe, {{kAskSchedule, to_json(schedule)},
                                             {kAskWaits, has_late_writes_},
                                             {kAskReadAt, read_at_us_},
                                             {kAskJobPauses, to_json(job_pauses_)}});
    return answer && is_comparable(*answer) ? std::move(answer) : std::nullopt;
  }

  // A schedule that could not be carried out might have had the same rows. Of one without an
  // answer, nothing is known.
  bool has_lost_the_run() const { return is_one_unanswered_ || !were_faithful_.front(); }

  // More samples never make an anomaly.
  bool may_yet_be_accused() const {
    const Comparison all = comparison_with(samples_);
    return !has_lost_the_run() &&
           (may_be_wrong_mixture_ || !anomalies(all.renaming, all.own, all.others).empty());
  }

  // If the run cannot be accused, further serial runs only spare a warning. That is worth a limited
  // number of requests in runs that come no closer.
  bool has_given_up() const { return requests_in_vain_ >= kMostRequestsInVain; }

  void note_run_in_vain(const Schedule& schedule) {
    requests_in_vain_ += may_yet_be_accused() ? 0 : schedule.size();
  }

  // Returns whether the schedule is the best so far.
  bool try_schedule(const Schedule& schedule) {
    if (least_distance_ == 0 || tried_.size() == kMostSerialRuns || has_given_up() ||
        !tried_.try_emplace(outline_of(schedule), false).second) {
      return false;
    }
    const std::optional<faults::Json> answer = serial_run(schedule);
    if (!answer) {
      is_one_unanswered_ = true;
      note_run_in_vain(schedule);
      return false;
    }
    were_faithful_.push_back(answer->at(kAnswerIsFaithful).get<bool>());
    tried_[outline_of(schedule)] = were_faithful_.back();
    const std::size_t found = distance_to(samples_.emplace_back(tables_in(*answer)));
    if (found >= least_distance_) {
      note_run_in_vain(schedule);
      return false;
    }
    least_distance_ = found;
    return true;
  }

  // Hill climbing, because the faults of one run mostly strike different requests.
  bool search(const Schedule& schedule) {
    const std::vector<Schedule> orders = all_orders(schedule, kMostOrders);
    may_be_wrong_mixture_ = orders.size() > 1;
    Schedule best = schedule;
    try_schedule(schedule);
    for (const Schedule& varied : general_variations(schedule)) {
      if (try_schedule(varied)) {
        best = varied;
      }
    }
    for (bool has_improved = true; std::exchange(has_improved, false);) {
      for (const Schedule& varied : single_variations(best)) {
        if (try_schedule(varied)) {
          best = varied;
          has_improved = true;
          break;
        }
      }
    }
    for (const Schedule& ordered : orders) {
      try_schedule(ordered);
    }
    return least_distance_ == 0 || (!has_given_up() && fits_without_refused(best));
  }

  // These runs are no samples, because a refusal may also be the result of the mistake: after a
  // seat is lost, a client is told "sold out". So only equal rows count.
  bool fits_without_refused(const Schedule& schedule) {
    std::vector<Schedule> all = without_refused(schedule);
    all.resize(std::min(all.size(), kMostRunsWithoutRefused));
    return std::ranges::any_of(all, [this](const Schedule& it) {
      const std::optional<faults::Json> answer = serial_run(it);
      return answer && distance_to(tables_in(*answer)) == 0;
    });
  }

  // Requests of several transactions may each win another race, such as those for a seat and for a
  // voucher. That moves values between rows, and changes who has what, but no number.
  bool is_wrong_mixture(const Comparison& all, const Schedule& schedule) const {
    const std::vector<Schedule> orders = all_orders(schedule, kMostOrders);
    const auto was_carried_out = [this](const Schedule& it) {
      const auto found = tried_.find(outline_of(it));
      return found != tried_.end() && found->second;
    };
    const bool has_several_commits = std::ranges::any_of(
        schedule, [](const Scheduled& it) { return it.first_write_us != it.last_write_us; });
    return orders.size() > 1 && std::ranges::all_of(orders, was_carried_out) &&
           std::ranges::none_of(all.others, [&](const rows::Tables& it) {
             return rows::have_same_columns(all.renaming, all.own, it, has_several_commits);
           });
  }

  Comparison comparison_with(std::vector<rows::Tables> others) const {
    rows::Tables own = own_;
    std::vector<rows::Tables*> all{&own};
    for (rows::Tables& other : others) {
      all.push_back(&other);
    }
    rows::Tables start = start_;
    add_missing_balances(all, start);
    rows::Renaming renaming = renaming_for(start, others);
    return {.own = std::move(own), .others = std::move(others), .renaming = std::move(renaming)};
  }

  SerialVerdict conclusion(const Schedule& schedule) const {
    const Comparison all = comparison_with(samples_);
    SerialVerdict verdict{.anomalies = anomalies(all.renaming, all.own, all.others),
                          .ignored = all.renaming.doubtful_in(all.own)};
    if (verdict.anomalies.empty() && is_wrong_mixture(all, schedule)) {
      const auto closest = std::ranges::min_element(all.others, {}, [&](const rows::Tables& it) {
        return distance(all.renaming, all.own, it);
      });
      verdict.anomalies = anomalies(all.renaming, all.own, {*closest});
      verdict.is_mixture = true;
    }
    // Some schedules can never be carried out, because they ask for what a client would not do.
    const bool has_followed_the_run =
        !has_lost_the_run() &&
        2 * std::ranges::count(were_faithful_, true) > std::ssize(were_faithful_);
    if (has_followed_the_run && !verdict.anomalies.empty()) {
      verdict.kind = SerialVerdict::Kind::wrong;
    }
    return verdict;
  }

  // Whether the run has all rows of `without`, and beyond them only new ones, but in no table more
  // than a sample has.
  bool only_adds_records_to(const rows::Tables& without) const {
    using enum rows::Anomaly::Kind;
    const auto anomalies_against = [this](std::vector<rows::Tables> others) {
      const Comparison all = comparison_with(std::move(others));
      return anomalies(all.renaming, all.own, all.others);
    };
    std::vector<rows::Tables> with_samples = samples_;
    with_samples.push_back(without);
    return std::ranges::all_of(anomalies_against({without}),
                               [](const rows::Anomaly& it) {
                                 return (it.kind == extra_row && it.others.empty()) ||
                                        it.kind == other_count;
                               }) &&
           std::ranges::count(anomalies_against(std::move(with_samples)), other_count,
                              &rows::Anomaly::kind) == 0;
  }

  // Whether the rows may be right, if the requests were turned down that `answer` answers in other
  // words. These runs are no samples, as in fits_without_refused().
  //
  // No serial run has a request that is half done. So an accusation needs faithful runs both with
  // and without it, and those are made for one such request only.
  bool may_be_turned_down(Schedule schedule, std::optional<faults::Json> answer) {
    bool has_partial_try = false;
    for (std::size_t runs = 0; answer && runs < kMostRunsWithTurnedDown; ++runs) {
      const TurnedDown kind = turn_down(schedule, answer->at(kAnswerWordings).get<Wordings>());
      if (kind == TurnedDown::none) {
        return false;
      }
      if (kind == TurnedDown::after_partial_try && std::exchange(has_partial_try, true)) {
        return true;
      }
      answer = serial_run(schedule);
      if (answer && (distance_to(tables_in(*answer)) == 0 ||
                     (has_partial_try && (!answer->at(kAnswerIsFaithful).get<bool>() ||
                                          only_adds_records_to(tables_in(*answer)))))) {
        return true;
      }
    }
    return has_partial_try;
  }

  // A request that may have been turned down only leaves the run undecided, because nothing is
  // known of what the other words mean.
  SerialVerdict reconsidered(const Schedule& schedule) {
    job_pauses_ = job_pauses_in(facilities_.watch.live().calls(), schedule);
    const std::optional<faults::Json> answer = serial_run(schedule);
    if (answer && !job_pauses_.empty() && answer->at(kAnswerIsFaithful).get<bool>() &&
        distance_to(samples_.emplace_back(tables_in(*answer))) == 0) {
      return serial();
    }
    SerialVerdict verdict = conclusion(schedule);
    if (verdict.kind == SerialVerdict::Kind::wrong &&
        ((answer && has_job_changed_an_answer(schedule, *answer)) ||
         may_be_turned_down(schedule, answer))) {
      verdict.kind = SerialVerdict::Kind::undecided;
    }
    return verdict;
  }

  const Project& project_;
  const trial::Facilities& facilities_;
  rows::Tables own_;
  const std::int64_t read_at_us_;
  rows::Tables start_;
  rows::Tables other_seed_;
  std::vector<rows::Tables> samples_;
  std::map<std::string, bool> tried_;  // by outline: whether the run was faithful
  std::vector<JobPause> job_pauses_;   // of the serial runs from now on
  std::set<rows::ColumnName> ignored_;
  std::size_t least_distance_ = SIZE_MAX;
  std::size_t requests_in_vain_ = 0;
  bool may_be_wrong_mixture_ = false;
  bool has_late_writes_ = false;
  bool is_one_unanswered_ = false;
  std::vector<bool> were_faithful_;  // for each schedule that was tried
};

}  // namespace

traces::Trace without_faults(traces::Trace recipe) {
  recipe.plan = {};
  recipe.scenario.erase(orders::kOrderMember);
  recipe.checkpoints.clear();
  recipe.note.clear();
  recipe.verdict = {};
  return recipe;
}

SerialVerdict judge_serially(const Project& project, const trial::Facilities& facilities,
                             const rows::Tables& own, const Schedule& schedule,
                             std::int64_t read_at_us) {
  if (facilities.references == nullptr || schedule.empty()) {
    return {};
  }
  return SerialSearch(project, facilities, own, read_at_us).judge(schedule);
}

}  // namespace compose
