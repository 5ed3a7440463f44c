#include "traces/causes/rerun.h"

#include <algorithm>
#include <tuple>

#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/workers.h"
#include "properties/engine/trace/writer.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/story/call_rows.h"
#include "traces/story/words.h"
#include "traces/terminal/difference.h"
#include "traces/terminal/words.h"

namespace commands {
namespace {

constexpr std::size_t kShown_bytes = 200;  // of the words for an event

// The members that cross from one process to the other.
auto members(story::Host& it) { return std::tie(it.name, it.role, it.region, it.is_final_check); }
auto members(story::Event& it) { return std::tie(it.at_us, it.host, it.name, it.fields, it.place); }
auto members(story::Message& it) {
  return std::tie(it.from, it.to, it.sent_us, it.arrived_us, it.fate, it.resent, it.kind, it.label,
                  it.answers);
}
auto members(story::Span& it) {
  return std::tie(it.from_us, it.until_us, it.family, it.kind, it.hosts, it.detail, it.place,
                  it.number);
}
auto members(story::Violation& it) { return std::tie(it.at_us, it.property, it.what, it.label); }
auto members(story::CallRow& it) {
  return std::tie(it.caller, it.callee, it.protocol, it.access, it.connection, it.transaction,
                  it.parent, it.request_message, it.answer_message, it.sent_us, it.arrived_us,
                  it.answered_us, it.returned_us, it.operation, it.request, it.answer,
                  it.request_values, it.answer_values, it.data, it.row_count, it.awaits_answer,
                  it.has_failed, it.has_changed_no_row, it.is_abandoned, it.committed_us);
}

auto lists_of(story::Story& it, std::vector<story::CallRow>& calls) {
  return std::tie(it.hosts, it.events, it.messages, it.spans, it.violations, calls);
}

enum class Detail : std::uint8_t { events, calls, rows };  // each includes those before it

std::string packed(Detail detail, Retold& retold) {
  std::map<std::size_t, std::string> printed;
  for (std::size_t i = 0; i < retold.story.events.size(); ++i) {
    if (const std::optional<std::string>& line = retold.story.events[i].printed) {
      printed.emplace(i, *line);
    }
  }
  std::vector<story::CallRow> calls;
  if (detail >= Detail::calls) {
    calls = story::call_rows(retold.story);
  }
  std::set<std::size_t> racers;
  for (const story::Race::Row& row : retold.story.race.rows) {
    racers.insert(row.column);
  }
  faults::Json json = faults::Json::array({traces::to_json(retold.trace), retold.warning,
                                           retold.story.end_us, printed, racers, retold.outcomes,
                                           json_of(retold.blind_spots), retold.history});
  const auto add = [&](auto& things) {
    faults::Json& list = json.emplace_back(faults::Json::array());
    for (auto& thing : things) {
      list.emplace_back(members(thing));
    }
  };
  std::apply([&](auto&... lists) { (add(lists), ...); }, lists_of(retold.story, calls));
  return traces::dumped(json);
}

Rerun unpacked(const runs::System& system, const faults::Json& json) {
  Rerun run{traces::trace_from_json(json.at(0), "trace", system.about.reader), {}, json.at(1)};
  run.story.end_us = json.at(2);
  json.at(4).get_to(run.racers);
  const auto calls = std::make_shared<std::vector<story::CallRow>>();
  json.at(5).get_to(run.outcomes);
  run.blind_spots = traces::blind_spots_from(json.at(6));
  run.history = json.at(7);
  std::size_t next = 8;
  const auto take = [&](auto& things) {
    for (const faults::Json& row : json.at(next++)) {
      std::size_t column = 0;
      std::apply([&](auto&... each) { (row.at(column++).get_to(each), ...); },
                 members(things.emplace_back()));
    }
  };
  std::apply([&](auto&... lists) { (take(lists), ...); }, lists_of(run.story, *calls));
  for (auto& [index, line] : json.at(3).get<std::map<std::size_t, std::string>>()) {
    run.story.events.at(index).printed = std::move(line);
  }
  run.calls = calls;
  run.story.narration = narration_of(system);
  return run;
}

std::optional<Rerun> run_apart(const runs::System& system, const traces::Trace& trace,
                               Detail detail) {
  // The run is made in the worker itself, so that it is made again if it is killed from outside.
  const auto work = [&] {
    return tell(system, {.trace = trace, .reads_rows = detail == Detail::rows}, "trace",
                std::bind_front(packed, detail))
        .value_or("");
  };
  const std::string text = runs::answer_to({.work = work}, terminal::interrupted).value_or("");
  if (text.empty()) {
    return std::nullopt;
  }
  Rerun run = unpacked(system, faults::Json::parse(text));
  run.trace.note = trace.note;
  return run;
}

}  // namespace

std::optional<std::string> tell(const runs::System& system, runs::Replay replay,
                                const std::string& file, const Retelling& write) {
  replay.tells = true;
  replay.how.heeds_interrupts = false;
  runs::Played played = system.play(replay);
  if (!played.retold) {
    return std::nullopt;
  }
  Retold& run = *played.retold;
  run.warning = played.compared.same ? "" : played.compared.text;
  run.trace = std::move(played.trace);
  run.outcomes = std::move(played.outcomes);
  run.blind_spots = std::move(played.blind_spots);
  run.story.recipe.reproduce = quoted(system.about.program) + " replay " + quoted(file);
  return write(run);
}

std::optional<std::string> retold(const runs::System& system, const traces::Trace& trace,
                                  const std::string& file, const Retelling& write) {
  return traces::Apart([&] { return tell(system, {.trace = trace}, file, write).value(); }).wait();
}

story::Narration narration_of(const runs::System& system) {
  return system.about.narration ? *system.about.narration : story::Narration();
}

std::optional<Rerun> rerun(const runs::System& system, const traces::Trace& trace) {
  return run_apart(system, trace, Detail::events);
}

std::optional<Rerun> rerun_with_calls(const runs::System& system, const traces::Trace& trace) {
  return run_apart(system, trace, Detail::calls);
}

std::optional<Rerun> rerun_with_rows(const runs::System& system, const traces::Trace& trace) {
  std::optional<Rerun> run = run_apart(system, trace, Detail::rows);
  return run ? std::move(run) : rerun_with_calls(system, trace);
}

std::string verdict_text(const traces::Verdict& verdict) {
  std::string text(traces::to_string(verdict.outcome));
  if (!verdict.message.empty()) {
    const std::string at = fmt::format(" at {:.3f} s: ", traces::seconds(verdict.at_us));
    text += (verdict.property.empty() ? "" : " " + verdict.property) + at + verdict.message;
  }
  return text;
}

std::string first_difference(const story::Story& a, const char* name_of_a, const story::Story& b,
                             const char* name_of_b) {
  const auto same = [&](const story::Event& x, const story::Event& y) {
    return x.at_us == y.at_us && a.hosts[x.host].name == b.hosts[y.host].name && x.name == y.name &&
           x.fields == y.fields;
  };
  const auto [in_a, in_b] = std::ranges::mismatch(a.events, b.events, same);
  if (in_a == a.events.end() && in_b == b.events.end()) {
    return terminal::row("Events", fmt::format("all {} are the same", a.events.size()));
  }
  const auto index = static_cast<std::size_t>(in_a - a.events.begin());
  const auto words_in = [&](const story::Story& story) -> std::string {
    if (index == story.events.size()) {
      return "the run has no more";
    }
    const story::Line line = story::Words(story).line({story::Step::Of::event, index});
    return fmt::format("{:.6f} s  {} {}", traces::seconds(line.at_us), line.who,
                       traces::shortened(line.what, kShown_bytes));
  };
  std::string of_a = words_in(a);
  std::string of_b = words_in(b);
  if (of_a == of_b) {  // the words leave out the member that differs
    const std::string& fields = in_a->fields;
    const auto same_bytes = std::ranges::mismatch(fields, in_b->fields).in1 - fields.begin();
    const std::size_t name_end = fields.rfind("\":", static_cast<std::size_t>(same_bytes));
    const std::size_t from = name_end == std::string::npos ? 0 : fields.rfind('"', name_end - 1);
    const auto member = [&](const std::string& all) {
      return ", " + traces::shortened(all.substr(std::min(from, all.size())), kShown_bytes);
    };
    of_a += member(fields);
    of_b += member(in_b->fields);
  }
  return terminal::row("Events", fmt::format("the first that differs is #{}", index + 1)) +
         terminal::row("", input::harmless(name_of_a + (": " + of_a))) +
         terminal::row("", input::harmless(name_of_b + (": " + of_b)));
}

}  // namespace commands
