#include "traces/findings/retry.h"

#include <algorithm>
#include <array>

#include "properties/engine/observed/order.h"
#include "properties/engine/processes/interrupt.h"
#include "properties/engine/search/faults/disturbed.h"
#include "properties/engine/search/search.h"
#include "properties/engine/trace/writer.h"
#include "simnet/digest.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/explain/call_sites.h"
#include "traces/findings/neighbours.h"
#include "traces/terminal/progress.h"

namespace search {
namespace {

using Names = std::vector<std::string>;

Names host_names(const faults::Json& hosts) {
  Names names;
  for (const faults::Json& host : hosts) {
    names.push_back(host.at("name"));
  }
  return names;
}

// A list with all replicas of a service keeps meaning all of them. Empty: none of it is left.
Names fitted_names(const Names& list, const Names& before, const Names& now) {
  Names fitted;
  for (const std::string& name : now) {
    const auto is_replica = [&](const std::string& other) {
      return traces::service_of(other) == traces::service_of(name);
    };
    const auto named = std::ranges::count_if(list, is_replica);
    if (std::ranges::count(list, name) != 0 ||
        (named > 0 && named == std::ranges::count_if(before, is_replica))) {
      fitted.push_back(name);
    }
  }
  return fitted;
}

// A hash that tells whether the runs near the trace must be made again. If all faults are aimed, it
// covers the operations of the requests that reach their sites. Otherwise it covers the whole run.
std::string fingerprint_of(const commands::Rerun& made) {
  const run_diff::Run run(made.story, *made.calls);
  const std::vector<faults::Fault>& all = made.trace.plan.faults;
  const bool is_aimed = !all.empty() && std::ranges::none_of(all, is_timed);
  std::set<std::size_t> requests;
  for (const faults::Fault& fault : all) {
    for (const std::size_t call :
         fault.at_call ? calls_at_site_of(run, fault) : std::vector<std::size_t>()) {
      requests.insert(run.group_of(call));
    }
  }
  std::string text = to_json(made.trace.plan).dump();
  if (std::ranges::any_of(all, is_timed) || (made.calls->empty() && !is_aimed)) {
    text += traces::hex(made.trace.verdict.digest);
  }
  for (std::size_t call = 0; call < run.calls.size(); ++call) {
    if (!is_aimed || requests.contains(run.group_of(call))) {
      text += "\n" + run.calls[call].operation;
    }
  }
  return traces::hex(simnet::hash_bytes(text));
}

traces::Trace as_dead_run(traces::Trace recipe) {
  recipe.verdict = {};
  recipe.verdict.outcome = traces::Outcome::aborted;
  recipe.verdict.message = "its run dies or hangs";
  recipe.verdict.whole = false;
  recipe.checkpoints.clear();
  return recipe;
}

// Tries the runs near a trace until one fails. One whose fault does not fit its call has no
// verdict.
class NearRuns final : public Search {
 public:
  explicit NearRuns(const std::vector<Neighbour>& all) : all_(all) {}

  std::optional<runs::Recipe> next() override {
    if (started_ == all_.size()) {
      return std::nullopt;
    }
    return runs::Replay{.trace = all_[started_++].recipe};
  }

  bool learn(const runs::Run& run) override {
    const traces::Trace& recipe = all_[done_++].recipe;
    const std::optional<traces::Trace> made = run.has_died() ? as_dead_run(recipe) : run.trace;
    if (made && runs::is_failure(made->verdict)) {
      failing_ = made;
    }
    held_ += made && made->verdict.outcome == traces::Outcome::holds ? 1 : 0;
    return !failing_;
  }

  std::size_t done() const { return done_; }
  std::size_t held() const { return held_; }
  const std::optional<traces::Trace>& failing() const { return failing_; }  // the last one done

 private:
  const std::vector<Neighbour>& all_;
  std::size_t started_ = 0;
  std::size_t done_ = 0;
  std::size_t held_ = 0;
  std::optional<traces::Trace> failing_;
};

class Retrier {
 public:
  Retrier(const runs::System& system, const traces::Trace& trace, std::size_t jobs,
          const std::string& fingerprint)
      : system_(system),
        stored_(trace),
        jobs_(std::max<std::size_t>(jobs, 1)),
        known_fingerprint_(fingerprint) {}

  Retried decide() {
    traces::Trace recipe = stored_;
    if (const std::string gone = fit_hosts(recipe); !gone.empty()) {
      return without_run("the machine " + gone + " no longer exists");
    }
    system_.prepare(&recipe);
    // Each round aims one fault again. The next one may need that to strike.
    for (std::size_t rounds = 2 * recipe.plan.faults.size();; --rounds) {
      const std::optional<commands::Rerun> run = commands::rerun_with_calls(system_, recipe);
      if (!run) {
        return died(recipe);
      }
      if (runs::is_failure(run->trace.verdict)) {
        return result(Retried::Result::fails, run->trace, "");
      }
      if (run->trace.verdict.outcome != traces::Outcome::holds) {
        return without_run(run->trace.verdict.message);
      }
      const std::optional<std::size_t> idle = first_idle_fault(*run);
      if (!idle && rounds > 0 && make_time_for_faults(*run, recipe)) {
        continue;
      }
      if (!idle) {
        return try_neighbours(*run);
      }
      if (rounds == 0 || !aim_again(*run, *idle, recipe)) {
        changes_.clear();
        const std::optional<faults::AtCall>& site = stored_.plan.faults[*idle].at_call;
        return result(
            Retried::Result::not_reproduced, run->trace,
            "this call no longer happens: " + site_words(site.value_or(faults::AtCall())));
      }
    }
  }

 private:
  Retried result(Retried::Result what, const traces::Trace& trace, const std::string& why) const {
    Retried made{.result = what, .trace = trace, .why = why};
    made.trace.note = stored_.note;
    if (what == Retried::Result::fails && trace.verdict.property != stored_.verdict.property) {
      made.why = "but in another way";
    }
    if (!changes_.empty()) {
      made.why += fmt::format("{}with {}", why.empty() ? "" : "; ", fmt::join(changes_, " and "));
    }
    return made;
  }

  Retried without_run(const std::string& why) const {
    return {.result = terminal::interrupted() ? Retried::Result::interrupted
                                              : Retried::Result::not_reproduced,
            .trace = stored_,
            .why = why};
  }

  Retried died(const traces::Trace& recipe) const {
    return terminal::interrupted() ? without_run("")
                                   : result(Retried::Result::fails, as_dead_run(recipe), "");
  }

  // As in a scenario. Null: the system's hosts are those of any trace, or it cannot draw a seed.
  faults::Json present_hosts() const {
    if (!system_.about.scenario_directory.empty()) {
      return {};
    }
    const auto hosts = [this] {
      return traces::dumped(system_.draw({.seed = 1}).scenario.value("hosts", faults::Json()));
    };
    return faults::Json::parse(
        traces::Apart(hosts, runs::hang_limit().seconds()).wait().value_or("null"));
  }

  // For services and replicas that were added or removed. Returns a machine that a fault lacks now.
  std::string fit_hosts(traces::Trace& recipe) const {
    const faults::Json hosts = present_hosts();
    if (hosts.is_null() || hosts == recipe.scenario.at("hosts")) {
      return {};
    }
    const Names before = host_names(std::exchange(recipe.scenario.at("hosts"), hosts));
    for (faults::Fault& fault : recipe.plan.faults) {
      std::vector<Names*> lists{&fault.hosts, &fault.peers, &fault.bridges};
      if (fault.at_call) {
        lists.insert(lists.end(), {&fault.at_call->callers, &fault.at_call->callees});
      }
      if (fault.until_call) {
        lists.insert(lists.end(), {&fault.until_call->callers, &fault.until_call->callees});
      }
      for (Names* const list : lists) {
        const Names named = std::exchange(*list, fitted_names(*list, before, host_names(hosts)));
        if (list->empty() && !named.empty()) {
          return named.front();
        }
      }
    }
    return {};
  }

  static std::optional<std::size_t> first_idle_fault(const commands::Rerun& run) {
    for (std::size_t i = 0; i < run.trace.plan.faults.size(); ++i) {
      if (run.trace.plan.faults[i].at_call &&
          std::ranges::count(run.story.spans, i + 1, &story::Span::number) == 0) {
        return i;
      }
    }
    return std::nullopt;
  }

  // A call may come later now, so that the end of the faults cuts its fault short. No fault gets
  // more time than it can have had in the trace. False: none was cut short.
  bool make_time_for_faults(const commands::Rerun& run, traces::Trace& recipe) const {
    const std::int64_t stored_ms = stored_.scenario.value("duration_s", std::int64_t{0}) * 1000;
    std::int64_t more_s = 0;
    for (std::size_t i = 0; i < run.outcomes.size(); ++i) {
      faults::Fault& fault = recipe.plan.faults[i];
      if (fault.at_call && run.outcomes[i] == faults::Outcome::cut_short) {
        fault.for_ms = std::min(fault.for_ms, std::max<std::int64_t>(stored_ms - fault.at_ms, 1));
        more_s = std::max(more_s, (fault.for_ms / 1000) + 1);
      }
    }
    recipe = prolonged(std::move(recipe), more_s);
    return more_s > 0;
  }

  // The site may have fewer calls, or later ones. Its statement may have been edited or replaced,
  // or its request may have another route. False: there is no such call.
  bool aim_again(const commands::Rerun& made, std::size_t index, traces::Trace& recipe) {
    const run_diff::Run run(made.story, *made.calls);
    faults::Fault& fault = recipe.plan.faults[index];
    const faults::AtCall before = fault.at_call.value_or(faults::AtCall());
    faults::AtCall& site = fault.at_call.emplace(before);
    if (calls_at_site_of(run, fault).empty()) {
      if (const Names others = operations_beside(run, fault); !others.empty()) {
        site.operation = others.front();
        site.writes.clear();
      } else if (!site.serving.value_or("").empty() && !is_served_elsewhere(run, fault)) {
        return false;
      }
    }
    const std::vector<std::size_t> calls = calls_at_site_of(run, fault);
    if (calls.empty()) {
      return false;
    }
    site.number = std::min(site.number, static_cast<std::int64_t>(calls.size()));
    const bool is_named = site.request != 0 || !site.writes.empty();
    const std::size_t call =
        is_named ? calls.back() : calls[static_cast<std::size_t>(site.number) - 1];
    const std::int64_t needed_s = (run.calls[call].sent_us / 1'000'000) + 2;
    const bool is_later = needed_s > recipe.scenario.value("duration_s", needed_s);
    if (is_later) {
      recipe.scenario["duration_s"] = needed_s + (fault.for_ms / 1000);
    }
    if (site == before && !is_later) {
      name_less_exactly(site, static_cast<std::int64_t>(calls.size()));
    }
    changes_.push_back(
        fmt::format("fault {} at call {} of {}", index + 1, site.number, site_words(site)));
    return site.number > 0;
  }

  // The transaction may write other tables now, or there are fewer requests, or the run has counted
  // its calls in another way. `count`: of the calls of the site.
  static void name_less_exactly(faults::AtCall& site, std::int64_t count) {
    if (!site.writes.empty()) {
      site.writes.clear();
    } else if (site.request != 0) {
      site.number = std::min(std::max(site.number, std::exchange(site.request, 0)), count);
    } else {
      site.number -= 1;
    }
  }

  // Takes the request for which the fault's operation is sent now, if there is only one.
  static bool is_served_elsewhere(const run_diff::Run& run, faults::Fault& fault) {
    faults::AtCall site = fault.at_call.value_or(faults::AtCall());
    site.serving.reset();
    fault.at_call = site;
    std::set<std::string> servings;
    for (const std::size_t call : calls_at_site_of(run, fault)) {
      const std::size_t parent = run.calls[call].parent;
      servings.insert(parent == story::kNobody ? "" : run.calls[parent].operation);
    }
    if (servings.size() != 1 || servings.begin()->empty()) {
      return false;
    }
    site.serving = *servings.begin();
    fault.at_call = site;
    return true;
  }

  Retried try_neighbours(const commands::Rerun& run) {
    const std::optional<orders::Order> order = orders::order_in(run.trace.scenario);
    for (std::size_t i = 0; order && run.trace.plan.faults.empty() && i < order->members.size();
         ++i) {
      if (!run.racers.contains(i)) {
        return result(Retried::Result::not_reproduced, run.trace,
                      "this request no longer happens: " + order->members[i].operation);
      }
    }
    if (fingerprint_of(run) == known_fingerprint_) {
      return judge(run, "; the runs near it have held before");
    }
    const std::vector<Neighbour> all = neighbours_of(run);
    NearRuns near(all);
    terminal::ProgressLine line(false);
    runs::Queue queue(system_, {.jobs = jobs_});
    const auto show_progress = [&] {
      line.show(near.done(), all.size(), "runs near the trace");
      return true;
    };
    search::run(near, queue, {.go_on = show_progress});
    if (const std::optional<traces::Trace>& failing = near.failing()) {
      changes_.push_back(all[near.done() - 1].change);
      return result(Retried::Result::fails, *failing, "");
    }
    if (terminal::interrupted()) {
      return without_run("");
    }
    const std::size_t held = near.held();
    if (held == 0) {
      return result(Retried::Result::not_reproduced, run.trace,
                    "it holds, but no run near it ends");
    }
    return judge(run, fmt::format(", also in {} runs near it", held));
  }

  // Decides between "fixed" and "could not be reproduced" when this run and those near it hold.
  // `near`: the end of the sentence for "fixed".
  Retried judge(const commands::Rerun& run, const std::string& near) const {
    const std::vector<faults::Fault>& all = run.trace.plan.faults;
    const auto in_vain = std::ranges::find_if(
        run.outcomes, [](faults::Outcome it) { return it != faults::Outcome::took_effect; });
    // The failure may still be there, in a form that no check sees.
    const auto hiding = std::ranges::find_if(run.blind_spots, [](const traces::BlindSpot& it) {
      using enum traces::BlindSpot::Kind;
      return it.is_gap() || it.kind == spared_file || it.kind == undecided_rows ||
             it.kind == late_effects || it.kind == host_problem;
    });
    Retried made;
    if (std::ranges::any_of(all, is_timed)) {
      made = result(Retried::Result::not_reproduced, run.trace,
                    "it holds, but its faults strike at fixed times, and an edit may have moved "
                    "what they met");
    } else if (in_vain != run.outcomes.end()) {
      made = result(Retried::Result::not_reproduced, run.trace,
                    fmt::format("it holds, but fault {} does not have its effect now",
                                in_vain - run.outcomes.begin() + 1));
    } else if (hiding != run.blind_spots.end()) {
      made = result(Retried::Result::not_reproduced, run.trace,
                    "it holds, but " + traces::sentences_of({*hiding}).front());
    } else if (!all.empty()) {
      made = result(Retried::Result::fixed, run.trace, "the faults struck and it holds" + near);
    } else {
      const bool has_order = run.trace.scenario.contains(orders::kOrderMember);
      made = result(Retried::Result::fixed, run.trace,
                    (has_order ? "the requests met and it holds" : "it holds") + near);
    }
    made.fingerprint = fingerprint_of(run);
    return made;
  }

  const runs::System& system_;
  const traces::Trace& stored_;
  const std::size_t jobs_;
  const std::string& known_fingerprint_;
  Names changes_;
};

}  // namespace

std::string Retried::words() const {
  switch (result) {
    case Result::fails:
      return why.empty() ? "still fails" : "still fails, " + why;
    case Result::fixed:
      return "fixed: " + why;
    case Result::not_reproduced:
      return "could not be reproduced: " + why;
    case Result::interrupted:
      break;
  }
  return "interrupted";
}

const char* Retried::status() const {
  constexpr std::array kNames{"still_failing", "fixed", "not_reproduced", "interrupted"};
  return kNames.at(static_cast<std::size_t>(result));
}

Retried retry(const runs::System& system, const traces::Trace& trace, std::size_t jobs,
              const std::string& fingerprint) {
  return Retrier(system, trace, jobs, fingerprint).decide();
}

}  // namespace search
