#include "traces/compose/checks/serial_check.h"

#include <algorithm>
#include <map>
#include <utility>

#include "traces/compose/checks/false_refusals.h"
#include "traces/compose/checks/serial_runs.h"
#include "traces/compose/checks/serial_samples.h"

namespace compose {
namespace {

constexpr std::size_t kMostSerialRuns = 16;       // that follow the judged run
constexpr std::size_t kMostRequestsInVain = 128;  // see has_given_up()
constexpr std::size_t kMostOrders = 6;
constexpr std::size_t kMostRunsWithoutRefused = 4;
constexpr std::size_t kMostRunsWithTurnedDown = 6;

// A client may come later than in the judged run, and find that a job has ended its reservation.
bool has_job_changed_an_answer(const Schedule& schedule, const SerialRun& serial) {
  return std::ranges::any_of(serial.overtaken, [&](std::size_t place) {
    const Scheduled& request = schedule.at(place);
    return request.asks_for_write && serial.wordings.contains(place) &&
           serial.wordings.at(place) != wording_of(request.status, request.answer);
  });
}

class SerialSearch {
 public:
  // Ownership: all outlive it. `calls` are those of the judged run.
  SerialSearch(const SerialRuns& runs, const std::vector<calls::Call>& calls,
               SerialSamples& samples)
      : runs_(runs), calls_(calls), samples_(samples) {}

  SerialVerdict judge(const Schedule& schedule) {
    if (samples_.is_first_plainly_equal()) {
      return serial();
    }
    if (std::optional<SerialRun> second = runs_.with_other_seed()) {
      samples_.learn_from_other_seed(std::move(second->tables));
    }
    const bool is_serial = samples_.distance_to_first() == 0 || search(schedule);
    SerialVerdict verdict = is_serial ? serial() : conclusion(schedule);
    if (verdict.kind == SerialVerdict::Kind::wrong) {
      verdict = fits_with_writers_reversed(schedule) ? serial() : conclusion(schedule);
    }
    return verdict.kind == SerialVerdict::Kind::wrong ? reconsidered(schedule) : verdict;
  }

 private:
  using Comparison = SerialSamples::Comparison;

  SerialVerdict serial() const {
    return {.kind = SerialVerdict::Kind::serial, .ignored = samples_.ignored()};
  }

  std::optional<SerialRun> serial_run(const Schedule& schedule) const {
    return runs_.following(schedule, job_pauses_);
  }

  // A schedule that could not be carried out might have had the same rows. Of one without an
  // answer, nothing is known.
  bool has_lost_the_run() const { return is_one_unanswered_ || !were_faithful_.front(); }

  // More samples never make an anomaly.
  bool may_yet_be_accused() const {
    const Comparison all = samples_.with_all();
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
    const std::optional<SerialRun> answer = serial_run(schedule);
    if (!answer) {
      is_one_unanswered_ = true;
      note_run_in_vain(schedule);
      return false;
    }
    were_faithful_.push_back(answer->is_faithful);
    tried_[outline_of(schedule)] = were_faithful_.back();
    const std::size_t found = samples_.add(answer->tables);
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

  // Where many requests overlap, search() may use up its runs before it has swapped the two that
  // matter. So this sample is taken before any accusation.
  bool fits_with_writers_reversed(const Schedule& schedule) {
    const Schedule reversed = with_writers_reversed(schedule);
    if (tried_.contains(outline_of(reversed))) {
      return false;
    }
    const std::optional<SerialRun> answer = serial_run(reversed);
    return answer && samples_.add(answer->tables) == 0;
  }

  // These runs are no samples, because a refusal may also be the result of the mistake: after a
  // seat is lost, a client is told "sold out". So only equal rows count.
  bool fits_without_refused(const Schedule& schedule) {
    std::vector<Schedule> all = without_refused(schedule);
    all.resize(std::min(all.size(), kMostRunsWithoutRefused));
    return std::ranges::any_of(all, [this](const Schedule& it) {
      const std::optional<SerialRun> answer = serial_run(it);
      return answer && samples_.distance_to(answer->tables) == 0;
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

  SerialVerdict conclusion(const Schedule& schedule) const {
    const Comparison all = samples_.with_all();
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

  // Whether the rows may be right, if the requests were turned down that `answer` answers in other
  // words. These runs are no samples, as in fits_without_refused().
  //
  // No serial run has a request that is half done. So an accusation needs faithful runs both with
  // and without it, and those are made for one such request only.
  bool may_be_turned_down(Schedule schedule, std::optional<SerialRun> answer) {
    bool has_partial_try = false;
    for (std::size_t runs = 0; answer && runs < kMostRunsWithTurnedDown; ++runs) {
      const TurnedDown kind = turn_down(schedule, answer->wordings);
      if (kind == TurnedDown::none) {
        return false;
      }
      if (kind == TurnedDown::after_partial_try && std::exchange(has_partial_try, true)) {
        return true;
      }
      answer = serial_run(schedule);
      if (answer && (samples_.distance_to(answer->tables) == 0 ||
                     (has_partial_try &&
                      (!answer->is_faithful || samples_.only_adds_records_to(answer->tables))))) {
        return true;
      }
    }
    return has_partial_try;
  }

  // A request that may have been turned down only leaves the run undecided, because nothing is
  // known of what the other words mean.
  SerialVerdict reconsidered(const Schedule& schedule) {
    job_pauses_ = job_pauses_in(calls_, schedule);
    const std::optional<SerialRun> answer = serial_run(schedule);
    if (answer && !job_pauses_.empty() && answer->is_faithful &&
        samples_.add(answer->tables) == 0) {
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

  const SerialRuns& runs_;
  const std::vector<calls::Call>& calls_;
  SerialSamples& samples_;
  std::map<std::string, bool> tried_;  // by outline: whether the run was faithful
  std::vector<JobPause> job_pauses_;   // of the serial runs from now on
  std::size_t least_distance_ = SIZE_MAX;
  std::size_t requests_in_vain_ = 0;
  bool may_be_wrong_mixture_ = false;
  bool is_one_unanswered_ = false;
  std::vector<bool> were_faithful_;  // for each schedule that was tried
};

}  // namespace

SerialVerdict judge_serially(const Project& project, const trial::Facilities& facilities,
                             const rows::Tables& own, const Schedule& schedule,
                             std::int64_t read_at_us) {
  if (facilities.references == nullptr || schedule.empty()) {
    return {};
  }
  const SerialRuns runs(project, facilities, schedule, own, read_at_us);
  std::optional<SerialRun> first = runs.in_order_of_arrival();
  if (!first) {
    return {};
  }
  const std::size_t usual_refusals = first->refusals;
  SerialSamples samples(project.tables, own, std::move(*first));
  SerialVerdict verdict =
      SerialSearch(runs, facilities.watch.live().calls(), samples).judge(schedule);
  if (verdict.kind == SerialVerdict::Kind::serial) {
    verdict.refused_with_effect = refusals_with_effect(runs, samples, schedule, usual_refusals);
  }
  return verdict;
}

}  // namespace compose
