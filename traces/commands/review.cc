#include "traces/commands/review.h"

#include <algorithm>
#include <filesystem>
#include <list>

#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/machine.h"
#include "properties/engine/runs/exit_code.h"
#include "traces/commands/campaign_report.h"
#include "traces/commands/explain.h"
#include "traces/commands/first_proofs.h"
#include "traces/terminal/progress.h"
#include "traces/terminal/system_words.h"
#include "traces/terminal/words.h"

namespace commands {
namespace {

class Review {
 public:
  Review(const runs::System& system, const KnownFindings& known) : system_(system), known_(known) {}

  // Runs its smallest trace.
  fuzz::Examined examine(fuzz::Examined examined) {
    fuzz::FindingView& finding = examined.finding;
    finding.name = name_of(system_, finding);
    if (!finding.trace.empty() && is_there(small_file(finding.trace))) {
      finding.small = small_file(finding.trace);
    }
    const std::string file = best_trace(finding);
    const bool would_hang = finding.cause.kind == fuzz::Kind::hung;
    if (terminal::interrupted() || !is_there(file) || would_hang) {
      return examined;
    }
    if (finding.cause.place == kPlaceOfProofs) {  // its file is no trace
      finding.explanation = finding.diagnostics;
      return examined;
    }
    if (!explanations_.contains(file)) {
      explanations_[file] = explained_with_text(system_, file);
    }
    const faults::Json& told = explanations_[file];
    finding.explanation = told.value("text", "");
    if (told.contains("causes") || (told.contains("holds") && !finding.small.empty())) {
      learn_from(file, told, examined);
    }
    return examined;
  }

  // Whether the trace of an examined finding has this member in its explanation.
  bool says(const fuzz::FindingView& finding, const char* member) const {
    const auto told = explanations_.find(best_trace(finding));
    return told != explanations_.end() && told->second.contains(member);
  }
  static bool is_there(const std::string& file) {
    std::error_code error;
    return std::filesystem::exists(file, error);
  }

  void add_failing(fuzz::Examined examined) { failing_.push_back(std::move(examined)); }
  void add_lost(fuzz::Examined examined) { lost_.push_back(std::move(examined)); }
  void add_holding(fuzz::Examined examined) {
    KnownFinding known{std::move(examined), KnownFinding::Now::holds};
    const std::string file = best_trace(known.examined.finding);
    retry_known(system_, system_.read(file), terminal::processors(), known);
    if (known.now == KnownFinding::Now::fails || known.now == KnownFinding::Now::untried) {
      fuzz::FindingView& finding = known.examined.finding;
      explanations_.erase(file);  // it is that of a run that holds
      finding.explanation = "Its trace holds now; `replay` tries the runs near it.\n";
      finding.status = known.now == KnownFinding::Now::fails ? fuzz::Status::still_failing
                                                             : fuzz::Status::unknown;
      failing_.push_back(std::move(known.examined));
    } else {
      (known.now == KnownFinding::Now::holds ? holding_ : lost_).push_back(known.examined);
    }
  }

  // What the folder says about a finding. Null: nothing.
  std::optional<fuzz::Status> remembered(const fuzz::Examined& examined) const {
    std::optional<fuzz::Status> status;
    for (const KnownFinding& each : known_.all) {
      if (share_a_cause(each.examined, examined) && status != fuzz::Status::still_failing) {
        status = each.fixed_by.empty() ? fuzz::Status::still_failing : fuzz::Status::is_new;
      }
    }
    return status;
  }

  Explanations finish(fuzz::Overview& overview) {
    add_known_failures(overview);
    std::list<fuzz::Examined> worst_first(failing_.begin(), failing_.end());
    worst_first.sort([](const fuzz::Examined& a, const fuzz::Examined& b) {
      const int ours = terminal::exit_code(a.finding.cause.kind);
      return terminal::worse(terminal::exit_code(b.finding.cause.kind), ours) !=
             terminal::exit_code(b.finding.cause.kind);
    });
    failing_.assign(worst_first.begin(), worst_first.end());
    // The checks of a project are independent programs, so two that fail have no common cause.
    const auto merge = system_.about.project ? fuzz::merge_same_causes : fuzz::merge_kin;
    overview.findings = merge(failing_);
    add_known_passes();
    overview.fixed = merge(unless_failing(holding_, fuzz::Status::fixed));
    overview.not_reproduced = merge(unless_failing(lost_, fuzz::Status::not_reproduced));
    return std::move(explanations_);
  }

 private:
  void learn_from(const std::string& file, const faults::Json& told, fuzz::Examined& examined) {
    try {
      const traces::Trace trace = system_.read(file);
      if (const std::optional<fuzz::Cause> cause = cause_of(trace.verdict)) {
        examined.causes.push_back(*cause);
      }
      // Once it holds, no run can show what it needed. Shrinking has left these faults.
      if (told.contains("holds") || !told.at("causes").is_null()) {
        examined.needed = fuzz::kinds_and_roles(trace.plan);
      }
      examined.properties = told.value("violated", std::set<std::string>());
    } catch (const faults::InputError&) {
      // Another campaign with the same folder has replaced it meanwhile.
    }
  }

  // A trace of the folder is no finding of its own if the campaign has met its failure again.
  void add_known_failures(fuzz::Overview& overview) {
    const std::size_t met = failing_.size();
    for (const KnownFinding& each : known_.all) {
      if (each.now != KnownFinding::Now::fails) {
        continue;
      }
      const auto end = failing_.begin() + static_cast<std::ptrdiff_t>(met);
      const auto same = std::find_if(failing_.begin(), end, [&](const fuzz::Examined& other) {
        return fuzz::share_a_cause({each.examined.finding}, {other.finding}) ||
               (best_trace(other.finding) == each.examined.finding.trace &&
                other.finding.cause.kind == each.examined.finding.cause.kind);
      });
      if (same != end) {
        same->causes.insert(same->causes.end(), each.examined.causes.begin(),
                            each.examined.causes.end());
        continue;
      }
      fuzz::Examined examined = examine(each.examined);
      examined.finding.status = remembered(examined).value_or(fuzz::Status::still_failing);
      overview.scenarios.try_emplace(examined.finding.smallest.scenario);
      failing_.push_back(std::move(examined));
    }
  }

  void add_known_passes() {
    const std::string build = fixer_of(system_);
    for (const KnownFinding& each : known_.all) {
      if (each.now == KnownFinding::Now::holds &&
          (each.fixed_by.empty() || each.fixed_by == build)) {
        holding_.push_back(each.examined);
      } else if (each.now == KnownFinding::Now::not_reproduced && each.fixed_by.empty()) {
        lost_.push_back(each.examined);
      }
    }
  }

  std::vector<fuzz::Examined> unless_failing(std::vector<fuzz::Examined> passing,
                                             fuzz::Status status) const {
    std::vector<fuzz::Examined> kept;
    for (fuzz::Examined& examined : passing) {
      const bool fails = std::ranges::any_of(failing_, [&](const fuzz::Examined& other) {
        return other.finding.status != fuzz::Status::unknown && share_a_cause(examined, other);
      });
      if (!fails) {
        examined.finding.name = name_of(system_, examined.finding);
        examined.finding.status = status;
        kept.push_back(std::move(examined));
      }
    }
    return kept;
  }

  const runs::System& system_;
  const KnownFindings& known_;
  std::vector<fuzz::Examined> failing_;
  std::vector<fuzz::Examined> holding_;
  std::vector<fuzz::Examined> lost_;  // whose faults no longer strike
  Explanations explanations_;
};

}  // namespace

void review_campaign(const runs::System& system, const KnownFindings& known,
                     const std::set<std::int64_t>& before, fuzz::Overview& overview) {
  Review review(system, known);
  for (const fuzz::FindingView& finding : overview.findings) {
    fuzz::Examined examined = review.examine({finding});
    examined.finding.status = review.remembered(examined).value_or(
        before.contains(finding.id) ? fuzz::Status::still_failing : fuzz::Status::is_new);
    review.add_failing(std::move(examined));
  }
  review.finish(overview);
}

Explanations review_database(const runs::System& system, const KnownFindings& known,
                             const std::set<std::int64_t>& before, fuzz::Overview& overview) {
  const std::string build = build_of(system.about);
  const bool ran_last = !overview.campaigns.empty() && overview.campaigns.back().build == build;
  Review review(system, known);
  terminal::ProgressLine line(false);
  std::size_t done = 0;
  for (const fuzz::FindingView& stored : overview.findings) {
    line.show(done++, overview.findings.size(), "findings");
    fuzz::Examined examined = review.examine({stored});
    fuzz::FindingView& finding = examined.finding;
    const fuzz::Kind kind = finding.cause.kind;
    const bool holds = review.says(finding, "holds");
    const bool dies = (kind == fuzz::Kind::crashed || kind == fuzz::Kind::hung) && !holds &&
                      Review::is_there(best_trace(finding));
    const bool is_own = finding.build == build;
    const bool is_path = finding.cause.place == kPlaceOfProofs && Review::is_there(finding.trace);
    if (is_path && passes_on_path(finding.trace)) {  // another path may still fail
      finding.retried = "the path of its counterexample passes now";
      review.add_lost(std::move(examined));
      continue;
    }
    // One run cannot show that two differ, and this one had more time than that of the campaign.
    if (holds && kind != fuzz::Kind::non_determinism && !(is_own && kind == fuzz::Kind::hung)) {
      review.add_holding(std::move(examined));
      continue;
    }
    if (is_own || dies || is_path || review.says(finding, "causes")) {
      finding.status = ran_last && !before.contains(finding.id) ? fuzz::Status::is_new
                                                                : fuzz::Status::still_failing;
    }
    review.add_failing(std::move(examined));
  }
  return review.finish(overview);
}

}  // namespace commands
