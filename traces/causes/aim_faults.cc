#include "traces/causes/aim_faults.h"

#include <algorithm>
#include <ranges>
#include <set>

#include "properties/engine/runs/system.h"
#include "properties/engine/shrink/causes.h"
#include "traces/causes/experiments.h"
#include "traces/causes/rerun.h"
#include "traces/explain/call_sites.h"
#include "traces/explain/disturbed.h"
#include "traces/explain/subject.h"

namespace commands {
namespace {

using run_diff::Disturbance;
using search::at_call_of;
using search::calls_at_site_of;
using search::is_timed;

bool strikes(const faults::Fault& fault) { return fault.kind != faults::Kind::setting; }

class FaultAimer {
 public:
  FaultAimer(const runs::System& system, const Rerun& failing, Budget& budget)
      : system_(system),
        trace_(failing.trace),
        run_(failing.story, *failing.calls),
        from_ms_(runs::start_of_faults_ms(system, failing.trace)),
        budget_(budget),
        disturbed_(run_diff::disturbances(run_)) {
    rank_disturbances();
  }

  std::optional<traces::Trace> with_one_fault() {
    constexpr std::size_t kTries = 6;
    std::vector<faults::Fault> tried;
    for (const Disturbance& it : disturbed_) {
      faults::Fault fault = fault_like(it);
      discount_retries(fault, it.call);
      if (tried.size() < kTries && std::ranges::count(tried, fault) == 0) {
        tried.push_back(fault);
      }
    }
    // Several short delays may have added up.
    constexpr std::size_t kLongTries = 2;
    constexpr std::int64_t kLongHold_ms = 11'000;
    for (std::size_t i = 0, count = std::min(tried.size(), kLongTries); i < count; ++i) {
      faults::Fault longer = tried[i];
      longer.effect = faults::CallEffect::hold;
      longer.for_ms = std::max(2 * longer.for_ms, kLongHold_ms);
      tried.push_back(std::move(longer));
    }
    for (const faults::Fault& fault : tried) {
      if (std::optional<traces::Trace> run =
              failing_run_with(in_place_of(is_timed, fault), fault)) {
        return run;
      }
    }
    return std::nullopt;
  }

  // Together, the faults may only have made a client late, for instance until its reservation had
  // expired. One delay for as long as they lasted then does the same.
  std::optional<traces::Trace> with_one_late_client(std::chrono::milliseconds longest_hold) {
    constexpr std::size_t kTries = 3;
    if (std::ranges::none_of(disturbed_, [](const Disturbance& it) { return it.delay_us > 0; })) {
      return std::nullopt;  // the project may allow no delays
    }
    const story::Time_us delay_us = std::min(length_of_faults_us(), longest_hold.count() * 1000);
    for (const std::size_t call :
         first_writes_of_clients() | std::views::reverse | std::views::take(kTries)) {
      const faults::Fault fault =
          fault_like({.call = call, .kind = Disturbance::Kind::request_late, .delay_us = delay_us});
      if (std::optional<traces::Trace> run = failing_run_with(in_place_of(strikes, fault), fault)) {
        return run;
      }
    }
    return std::nullopt;
  }

  // The latest first, because the calls before a change stay as they are.
  std::optional<traces::Trace> with_each_replaced() {
    std::optional<traces::Trace> best;
    for (std::size_t i = trace_.plan.faults.size(); i-- > 0;) {
      const faults::Fault& timed = trace_.plan.faults[i];
      for (const faults::Fault& aimed : is_timed(timed) ? replacements_of(i) : Faults()) {
        traces::Trace recipe = best.value_or(trace_);
        std::erase(recipe.plan.faults, timed);
        if (std::optional<traces::Trace> run = failing_run_with(std::move(recipe), aimed)) {
          best = std::move(run);
          break;
        }
      }
    }
    return best;
  }

 private:
  using Faults = std::vector<faults::Fault>;

  // The recipe without the faults that `fault` replaces, and with the time that it needs.
  traces::Trace in_place_of(bool (*is_replaced)(const faults::Fault&),
                            const faults::Fault& fault) const {
    traces::Trace recipe = trace_;
    std::erase_if(recipe.plan.faults, is_replaced);
    if (system_.about.project) {
      const std::int64_t needed_s = (fault.for_ms / 1000) + recipe.scenario.value("duration_s", 0);
      recipe.scenario["duration_s"] = std::min(needed_s, faults::kDay_ms / 1000);
    }
    return recipe;
  }

  // From the start of the first to the end of the last.
  story::Time_us length_of_faults_us() const {
    story::Time_us from_us = trace_.verdict.at_us;
    story::Time_us until_us = 0;
    for (const story::Span& span : run_.story.spans) {
      if (span.family == "fault") {
        from_us = std::min(from_us, span.from_us);
        until_us = std::max(until_us, span.until_us);
      }
    }
    return std::max<story::Time_us>(until_us - from_us, run_diff::kLate_us);
  }

  // One call for each operation, in their order.
  std::vector<std::size_t> first_writes_of_clients() const {
    std::vector<std::size_t> firsts;
    std::set<std::string> operations;
    for (std::size_t i = 0; i < run_.calls.size(); ++i) {
      const story::CallRow& call = run_.calls[i];
      if (run_.story.hosts[call.caller].role == "user" &&
          call.access == story::CallRow::Access::write && call.sent_us >= from_ms_ * 1000 &&
          operations.insert(call.operation).second) {
        firsts.push_back(i);
      }
    }
    return firsts;
  }

  // Writes about what the failure names come first. A lost answer is the one that misleads a
  // caller.
  void rank_disturbances() {
    const run_diff::Ids named = run_.ids.named_in(trace_.verdict.message);
    const std::vector<bool> is_about = calls_about(run_, with_related_ids(run_, named));
    // Among many users and polls, any other call would only set the timing again.
    is_own_ =
        system_.about.project || named.empty() ? std::vector(is_about.size(), true) : is_about;
    std::erase_if(disturbed_, [&](const Disturbance& it) {
      const story::CallRow& call = run_.calls[it.call];
      return !is_own_[it.call] || call.sent_us < from_ms_ * 1000 ||
             call.sent_us > trace_.verdict.at_us;
    });
    std::ranges::sort(disturbed_, {}, [&](const Disturbance& it) {
      const story::CallRow& call = run_.calls[it.call];
      const bool writes =
          call.access == story::CallRow::Access::write || call.operation == "COMMIT";
      return std::tuple(!is_about[it.call], !writes, it.kind == Disturbance::Kind::request_lost,
                        run_.story.hosts[call.caller].role == "user", !call.is_http(), it.call);
    });
  }

  faults::Fault fault_like(const Disturbance& it) const {
    using enum Disturbance::Kind;
    faults::Fault fault;
    fault.kind = faults::Kind::call_error;
    fault.at_ms = from_ms_;
    faults::AtCall site = at_call_of(run_, it.call, from_ms_);
    site.moment = it.kind == answer_lost || it.kind == answer_late ? faults::CallMoment::answer
                                                                   : faults::CallMoment::request;
    fault.hosts = site.callers;
    fault.at_call = std::move(site);
    fault.effect = it.delay_us > 0 ? faults::CallEffect::hold : faults::CallEffect::lose;
    fault.for_ms = std::max<std::int64_t>(it.delay_us / 1000, 1);
    return fault;
  }

  // Without the other faults, the calls that they have made fail are not made again.
  void discount_retries(faults::Fault& fault, std::size_t call) const {
    const auto retries = std::ranges::count_if(calls_at_site_of(run_, fault), [&](std::size_t i) {
      return i < call && run_.calls[i].is_unanswered();
    });
    if (fault.at_call) {
      fault.at_call->number -= retries;
    }
  }

  // The same fault, so long after the latest call of one of its hosts.
  std::optional<faults::Fault> behind_a_call(faults::Fault fault, const story::Span& span) const {
    constexpr story::Time_us kLongestWait_us = 1'000'000;
    story::Time_us latest_us = std::max(from_ms_ * 1000, span.from_us - kLongestWait_us);
    for (std::size_t i = 0; i < run_.calls.size(); ++i) {
      const story::CallRow& call = run_.calls[i];
      const bool is_answered = call.answered_us != story::kNever && call.answered_us < span.from_us;
      const story::Time_us at_us = is_answered ? call.answered_us : call.sent_us;
      const auto is_end = [&](story::HostIndex it) {
        return it == call.caller || it == call.callee;
      };
      if (at_us >= latest_us && at_us < span.from_us && is_own_[i] &&
          std::ranges::any_of(span.hosts, is_end)) {
        latest_us = at_us;
        faults::AtCall site = at_call_of(run_, i, from_ms_);
        site.moment = is_answered ? faults::CallMoment::answer : faults::CallMoment::request;
        site.after_us = span.from_us - at_us;
        fault.at_call = std::move(site);
      }
    }
    fault.at_ms = from_ms_;
    fault.at_message = fault.after_task = 0;
    return fault.at_call ? std::optional(fault) : std::nullopt;
  }

  Faults replacements_of(std::size_t index) const {
    const std::vector<story::Span>& spans = run_.story.spans;
    Faults found;
    const auto met = std::ranges::find(
        disturbed_, index + 1, [&](const Disturbance& it) { return spans[it.span].number; });
    if (met != disturbed_.end()) {
      found.push_back(fault_like(*met));
    }
    const faults::Fault& timed = trace_.plan.faults[index];
    const auto span = std::ranges::find(spans, index + 1, &story::Span::number);
    if (span != spans.end() && faults::may_wait_for_a_call(timed.kind) &&
        timed.kind != faults::Kind::call_error) {
      if (std::optional<faults::Fault> fault = behind_a_call(timed, *span)) {
        found.push_back(std::move(*fault));
      }
    }
    return found;
  }

  std::optional<traces::Trace> failing_run_with(traces::Trace recipe, const faults::Fault& fault) {
    if (budget_.is_over()) {
      return std::nullopt;
    }
    budget_.count(1);
    faults::insert(recipe.plan, fault);
    std::optional<traces::Trace> run = run_again(system_, recipe, {.heeds_interrupts = false});
    return run && alike(run->verdict, trace_.verdict) ? run : std::nullopt;
  }

  const runs::System& system_;
  const traces::Trace& trace_;
  const run_diff::Run run_;
  const std::int64_t from_ms_;
  Budget& budget_;
  std::vector<Disturbance> disturbed_;  // the most promising first
  std::vector<bool> is_own_;            // for each call: whether a fault may name it
};

}  // namespace

std::optional<traces::Trace> with_aimed_faults(const runs::System& system,
                                               const traces::Trace& trace, Budget& budget) {
  const bool has_timed = std::ranges::any_of(trace.plan.faults, is_timed);
  const bool has_several = system.about.project && system.about.aiming &&
                           std::ranges::count_if(trace.plan.faults, strikes) > 1;
  if ((!system.about.aiming && !system.about.project) || (!has_timed && !has_several) ||
      budget.is_over()) {
    return std::nullopt;
  }
  budget.count(1);
  const std::optional<Rerun> failing = rerun_with_calls(system, trace);
  if (!failing) {
    return std::nullopt;
  }
  FaultAimer aimer(system, *failing, budget);
  std::optional<traces::Trace> aimed = has_timed ? aimer.with_one_fault() : std::nullopt;
  if (!aimed && has_several) {
    aimed = aimer.with_one_late_client(system.about.aiming->scenes.front().longest_hold);
  }
  return aimed ? aimed : aimer.with_each_replaced();
}

}  // namespace commands
