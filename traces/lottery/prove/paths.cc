#include "traces/lottery/prove/paths.h"

#include <filesystem>

#include "properties/engine/runs/exit_code.h"
#include "properties/engine/trace/conclusion.h"
#include "properties/engine/trace/reader.h"
#include "properties/engine/trace/writer.h"
#include "properties/lottery/evidence/catalogue.h"
#include "properties/lottery/purchases/model.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/commands/replay.h"
#include "traces/lottery/planted.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/words.h"

namespace cli {
namespace {

using traces::kPathFormat;
constexpr std::int64_t kPathVersion = 1;
constexpr std::size_t kPathEventsMax = 1000;

struct PathFile {
  std::string note;
  purchases::Bounds bounds;
  std::string property;
  std::string message;
  std::vector<std::string> events;
};

PathFile read_path(const std::string& file) {
  const faults::Json json = faults::read_json_file(file);
  faults::Fields fields(json, file);
  fields.text("format");
  fields.integer("version", kPathVersion, kPathVersion);
  PathFile path{fields.text_or("note", ""),
                purchases::bounds_from(fields.object("bounds"), file + ": bounds"),
                fields.text_or("property", ""), fields.text_or("message", ""),
                fields.texts("events")};
  if (path.events.size() > kPathEventsMax) {
    fields.fail("events", fmt::format("at most {}", kPathEventsMax));
  }
  fields.finish();
  return path;
}

std::string steps_text(const std::vector<exhaustive::Line>& lines) {
  constexpr std::size_t kIndent = 9;
  std::string text;
  for (const exhaustive::Line& line : lines) {
    text +=
        fmt::format("{:>7}  {}\n", line.step == 0 ? "+" : std::to_string(line.step),
                    terminal::wrapped(line.text, terminal::paper_width(), kIndent + 2, kIndent));
  }
  return text;
}

void refuse_other_options(const std::string& file, const std::vector<std::string>& given) {
  const std::set<std::string> known{"TRACE", "--json", "--verify", "--quiet", "--color"};
  for (const std::string& option : given) {
    if (!known.contains(option)) {
      throw faults::InputError(option + ": expected a trace, but " + file +
                               " is a path of `prove`, which has no hosts and no time");
    }
  }
}

}  // namespace

std::vector<std::string> names_in(const exhaustive::Path& path) {
  std::vector<std::string> names;
  names.reserve(path.size());
  for (const exhaustive::Step& step : path) {
    names.push_back(step.event.name);
  }
  return names;
}

int exit_code(const exhaustive::Failure& failure) {
  using enum exhaustive::Failure::Kind;
  return failure.kind == safety     ? terminal::kSafetyViolated
         : failure.kind == liveness ? terminal::kLivenessViolated
                                    : terminal::kAborted;
}

std::string path_explanation(exhaustive::Model& model, const purchases::Bounds& bounds,
                             const exhaustive::Result& result) {
  const exhaustive::Failure& failure = result.failure.value();
  const properties::PropertyRow* const row = properties::find_property(failure.property);
  const std::vector<exhaustive::Line> lines = model.tell(result.path);
  const bool has_more = lines.size() > result.path.size();
  return fmt::format(
      "{}\n{}\n\n{}\nPath           {} step{}, with {}\n{}",
      row == nullptr ? "A process ended by itself"
                     : fmt::format("{} ({})", row->headline, properties::label_of(row->id)),
      failure.message, steps_text(lines), result.path.size(), result.path.size() == 1 ? "" : "s",
      to_string(bounds),
      has_more ? "               +: it only sends a message, which can arrive at any later time\n"
               : "");
}

std::string save_path(const purchases::Bounds& bounds, const exhaustive::Result& result,
                      const std::string& findings) {
  const exhaustive::Failure& failure = result.failure.value();
  const faults::Json json{{"format", kPathFormat},          {"version", kPathVersion},
                          {"note", planted_note()},         {"bounds", to_json(bounds)},
                          {"property", failure.property},   {"message", failure.message},
                          {"events", names_in(result.path)}};
  const std::string folder = findings + "/prove";
  commands::make_folder(folder, "--findings");
  const std::string text = json.dump(2) + "\n";
  std::string file =
      fmt::format("{}/{}-{}.json", folder, failure.property.empty() ? "abort" : failure.property,
                  traces::hex(exhaustive::hash_of(text)).substr(0, 8));
  traces::save_text(text, file, true, "--findings");
  return file;
}

// A pipe can be read only once.
bool is_path_file(const std::string& file) {
  try {
    std::error_code error;
    const faults::Json json = std::filesystem::is_regular_file(file, error)
                                  ? faults::read_json_file(file)
                                  : faults::Json();
    return json.contains("format") && json.at("format") == kPathFormat;
  } catch (const faults::InputError&) {
    return false;
  }
}

search::Proof follow_path(const std::string& file) {
  const PathFile recorded = read_path(file);
  purchases::Purchases model(recorded.bounds, {.merged = false}, {});
  const exhaustive::Result result = exhaustive::follow(model, recorded.events);
  search::Proof proof{.title = "a stored path", .bounds = to_string(recorded.bounds)};
  if (result.failure) {
    proof.code = exit_code(*result.failure);
    proof.property = result.failure->property;
    proof.message = result.failure->message;
    proof.explanation = path_explanation(model, recorded.bounds, result);
    proof.file = file;
  }
  return proof;
}

int replay_path(const std::string& file, const std::vector<std::string>& given) {
  refuse_other_options(file, given);
  const PathFile recorded = read_path(file);
  purchases::Purchases model(recorded.bounds, {.merged = false}, {});
  const exhaustive::Result result = exhaustive::follow(model, recorded.events);
  const exhaustive::Failure failure = result.failure.value_or(exhaustive::Failure());
  const bool is_whole = result.path.size() == recorded.events.size();
  const bool is_same =
      is_whole && failure.property == recorded.property && failure.message == recorded.message;
  if (std::ranges::count(given, "--json") != 0) {
    for (const exhaustive::Line& line : model.tell(result.path)) {
      traces::say("{}\n",
                  traces::dumped({{"type", "event"}, {"step", line.step}, {"text", line.text}}));
    }
    traces::say("{}\n", traces::dumped({{"type", "end"},
                                        {"steps", result.path.size()},
                                        {"holds", !result.failure},
                                        {"property", failure.property},
                                        {"message", failure.message},
                                        {"same", is_same}}));
  } else {
    if (std::ranges::count(given, "--quiet") == 0) {
      traces::say("{}\n", result.failure ? path_explanation(model, recorded.bounds, result)
                                         : steps_text(model.tell(result.path)));
    }
    const auto note = [](const char* label, const std::string& text) {
      traces::say("{}\n", commands::note_line(label, text));
    };
    if (!recorded.note.empty()) {
      note("Note", recorded.note);
    }
    note("Recorded", properties::label_of(recorded.property) + " " + recorded.message);
    const std::size_t taken = result.path.size();
    if (result.failure) {
      note("Now", failure.message);
    } else if (!is_whole) {
      note("Another run", fmt::format("step {} of {} cannot happen in this program: {}", taken + 1,
                                      recorded.events.size(), recorded.events[taken]));
    }
    traces::say("{}", rows_of(traces::decide(result.failure ? exit_code(failure) : 0),
                              is_whole ? "PASS on this path" : "PASS up to that step"));
  }
  if (std::ranges::count(given, "--verify") != 0 && !is_same) {
    return terminal::kNonDeterminism;
  }
  return result.failure ? exit_code(failure) : int{terminal::kHolds};
}

}  // namespace cli
