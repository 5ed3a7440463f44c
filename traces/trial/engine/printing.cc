#include "traces/trial/engine/printing.h"

#include "properties/engine/processes/interrupt.h"
#include "properties/engine/runs/exit_code.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/causes/explanation.h"
#include "traces/commands/break_at.h"
#include "traces/commands/disks.h"
#include "traces/commands/run/listing.h"
#include "traces/story/in_order.h"
#include "traces/story/steps.h"
#include "traces/terminal/colour.h"
#include "traces/terminal/columns.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/telling.h"
#include "traces/terminal/words.h"
#include "traces/trial/engine/run_progress.h"
#include "traces/trial/engine/setup_system.h"

namespace trial {
namespace {

// Carries out --break and --disks.
class Stopper {
 public:
  explicit Stopper(const commands::Shown& shown) : shown_(shown) {
    if (!shown.break_at.empty()) {
      break_.emplace(commands::parse_break(shown.break_at, "--break"));
    }
  }

  void on_event(simnet::Time at, const std::string& host, std::string_view name) {
    if (break_ && break_->is_event(at, host, name)) {
      meet(at);
    }
  }
  void on_violation(simnet::Time at) {
    if (break_ && break_->is_violation(at)) {
      meet(at);
    }
  }
  void between(const traces::LiveRun& run, simnet::Time next) {
    if (!shown_.disks.empty() && !disks_ && (!met().empty() || next == simnet::Time::max())) {
      disks_ = commands::write_disks(run.world.hosts(), shown_.disks);
    }
  }

  std::string met() const { return break_ ? break_->met() : ""; }
  const std::optional<simnet::Time>& stopped_at() const { return stopped_at_; }
  std::size_t disks() const { return disks_.value_or(0); }

 private:
  void meet(simnet::Time at) { stopped_at_ = break_->trap() ? std::optional(at) : std::nullopt; }

  const commands::Shown& shown_;
  std::optional<commands::Break> break_;
  std::optional<simnet::Time> stopped_at_;
  std::optional<std::size_t> disks_;
};

struct Printed {
  story::Time_us at_us = 0;
  story::Line line;
  faults::Json json;  // null: --json has no such line
  bool has_text = true;
};

std::vector<Printed> lines_of(const story::Story& story) {
  story::Words words(story);
  std::vector<Printed> lines;
  for (const story::Step& step : commands::all_steps(story)) {
    const story::Line line = words.line(step);
    lines.push_back({line.at_us, line, {}});
    if (step.of == story::Step::Of::event) {
      const story::Event& event = story.events[step.index];
      lines.back().json = {{"type", "event"},
                           {"at_us", event.at_us},
                           {"host", line.who},
                           {"name", event.name},
                           {"fields", faults::Json::parse(event.fields)}};
    } else if (const story::Span& span = story.spans[step.index]; span.family == "fault") {
      faults::Json json{{"type", "fault"},
                        {"at_us", span.from_us},
                        {"strikes", true},
                        {"fault", faults::Json::parse(span.detail)}};
      json["fault"]["at_ms"] = span.from_us / 1000;
      lines.back().json = json;
      if (json["fault"].contains("for_ms")) {
        json.update({{"at_us", span.until_us}, {"strikes", false}});
        lines.push_back({span.until_us, line, json, false});
      }
    }
  }
  for (const story::Violation& it : story.violations) {
    lines.push_back({it.at_us, {it.at_us, "VIOLATED", it.property + ": " + it.what, ""}, {}});
  }
  story::in_order(lines, &Printed::at_us);
  return lines;
}

// A listing has all lines as text, but only the calls as JSON.
void print_lines(const story::Story& story, const commands::Shown& shown, commands::Period period,
                 bool has_calls) {
  terminal::Telling telling(terminal::paper_width(), terminal::wants_colour(shown.color));
  if (has_calls) {
    telling.add(listing_of(story, shown, traces::microseconds(period.until)));
  }
  const bool is_listed = has_calls && (!shown.json || shown.filters_calls());
  for (const Printed& it : is_listed ? std::vector<Printed>() : lines_of(story)) {
    const simnet::Time at{std::chrono::microseconds(it.at_us)};
    if (at < period.from || at > period.until ||
        (it.line.who + " " + it.line.what).find(shown.follow) == std::string::npos) {
      continue;
    }
    if (shown.json) {
      telling.add(it.json.is_null() ? "" : traces::dumped(it.json) + "\n");
    } else if (it.has_text) {
      telling.whole_step(it.line);
    }
  }
  if (!shown.json && shown.follow.empty() && !shown.filters_calls() &&
      !story.race.columns.empty()) {
    telling.add("\n" + terminal::race_text(story.race, telling.width()));
  }
  traces::say("{}", telling.take());
}

std::uint64_t faults_struck(const Played& played) {
  std::uint64_t all = 0;
  for (const auto& [kind, times] : played.struck) {
    all += times;
  }
  return all;
}

fuzz::Evidence evidence_of_run(const Setup& setup, const Played& played, fuzz::Evidence evidence) {
  traces::add(evidence.blind_spots, played.blind_spots);
  if (setup.plan) {  // one seed with given faults is a replay, which answers only for that run
    std::erase_if(evidence.blind_spots, [](const traces::BlindSpot& it) {
      return it.kind == traces::BlindSpot::Kind::no_check ||
             it.kind == traces::BlindSpot::Kind::unchecked_rows;
    });
  }
  const bool wants_faults = !setup.kinds || !setup.kinds->empty();
  if (played.trace.verdict.outcome == traces::Outcome::holds && wants_faults) {
    evidence.note_faults(faults_struck(played));
  }
  return evidence;
}

}  // namespace

commands::Replayed play_and_print(const Setup& setup, Play how, const Printing& printing) {
  const commands::Shown& shown = printing.shown;
  const std::string& file = printing.file;
  commands::Period period(shown.from, shown.until);
  terminal::wants_colour(shown.color);  // refuses a wrong word before the run
  Stopper stopper(shown);
  how.tells = true;
  how.from_second_0 = shown.verify || shown.live || !shown.break_at.empty();
  if (shown.live) {
    how.on_told = [](const std::string& host, const Told& told) {
      traces::say(stderr, "{:9.3f} s  {}  {}\n", traces::seconds(told.at), host,
                  terminal::harmless(told.what));
    };
  }
  how.on_event = std::bind_front(&Stopper::on_event, &stopper);
  how.on_violation = std::bind_front(&Stopper::on_violation, &stopper);
  how.between = std::bind_front(&Stopper::between, &stopper);
  how.interrupted = [&] { return terminal::interrupted() || stopper.stopped_at(); };
  RunProgress progress("seed " +
                       std::to_string(how.recipe == nullptr ? how.seed : how.recipe->seed));
  if (setup.programs && !shown.live && !shown.quiet) {
    progress.watch(how);
  }
  const Played played = play(setup, how);
  progress.clear();
  period.until = std::min(period.until, stopper.stopped_at().value_or(period.until));
  if (!shown.quiet) {
    const bool has_usual_calls = setup.programs && !shown.json && !shown.no_calls &&
                                 (!file.empty() || !shown.follow.empty());
    print_lines(*played.story, shown, period,
                has_usual_calls || shown.calls || shown.filters_calls());
  }
  const traces::Verdict& verdict = played.trace.verdict;
  const fuzz::Evidence evidence = evidence_of_run(setup, played, printing.evidence);
  const std::uint64_t faults = faults_struck(played);
  faults::Json end =
      commands::end_json(played.story->end_us, verdict, played.trace.tape.size(), played.unmatched,
                         shown.verify ? &played.compared : nullptr);
  const traces::Conclusion conclusion = evidence.conclusion(terminal::exit_code(verdict.outcome));
  end.update(json_of(evidence, played.violated, conclusion));
  const bool is_stopped = stopper.stopped_at().has_value();
  const auto report = [=, json = shown.json](const std::vector<std::string>& notes) {
    if (json) {
      traces::say("{}\n", traces::dumped(end));
      return;
    }
    const bool is_open = verdict.outcome == traces::Outcome::interrupted;
    if (verdict.outcome == traces::Outcome::unsupported) {
      traces::say("\n{}\n", terminal::harmless(verdict.message));
    }
    traces::say(
        "\n{}Digest         {}\n{}{}{}",
        evidence.checked ? fmt::format("Faults         {}\n{}", faults, rows_of(evidence)) : "",
        traces::hex(verdict.digest),
        is_open && is_stopped ? commands::kStoppedRow : rows_of(conclusion), fmt::join(notes, "\n"),
        notes.empty() ? "" : "\n");
  };
  return {
      .outcome = verdict.outcome,
      .compared = played.compared,
      .report = report,
      .notes = commands::stop_notes(printing.program, file, shown, stopper.met(), stopper.disks()),
      .stopped = is_stopped,
      .unmatched = played.unmatched,
      .faults = played.outcomes.size() - static_cast<std::size_t>(std::ranges::count(
                                             played.outcomes, faults::Outcome::never_struck)),
      .code = conclusion.exit_code};
}

commands::Replayed show_run(const runs::System& system, const commands::Showing& showing) {
  try {
    return play_and_print(dynamic_cast<const SetupSystem&>(system).setup(),
                          {.seed = showing.seed, .recipe = showing.trace},
                          {.shown = showing.shown,
                           .evidence = system.about.baseline.evidence,
                           .program = showing.file.empty() ? "" : system.about.program,
                           .file = showing.file});
  } catch (const faults::InputError& error) {
    throw faults::InputError(showing.file + (showing.file.empty() ? "" : ": ") + error.what());
  }
}

}  // namespace trial
