#include "properties/engine/trace/writer.h"

#include "properties/engine/trace/reader.h"
#include "system/text/text.h"

namespace traces {
namespace {

// Whether each member or element of `json` gets a line of its own: only near the top of the file.
bool broken_up(const Json& json, int depth) {
  return json.is_structured() && !json.empty() && (depth < 2 || (depth == 2 && json.is_array()));
}

void append(std::string& text, const Json& json, int depth) {
  constexpr auto kReplace = Json::error_handler_t::replace;
  if (!broken_up(json, depth)) {
    text += json.dump(-1, ' ', false, kReplace);
    return;
  }
  const std::string margin(static_cast<std::size_t>(depth) + 1, ' ');
  const char* before = "\n";
  text += json.is_array() ? "[" : "{";
  for (const auto& [name, value] : json.items()) {
    text += before + margin;
    if (json.is_object()) {
      text += Json(name).dump(-1, ' ', false, kReplace) + ": ";
    }
    append(text, value, depth + 1);
    before = ",\n";
  }
  text += "\n" + margin.substr(1) + (json.is_array() ? "]" : "}");
}

Json to_json(const simnet::Tape::Entry& entry) {
  return {{"purpose", entry.purpose},
          {"place", entry.place},
          {"thing", entry.thing},
          {"occurrence", entry.occurrence},
          {"number", hex(entry.number)}};
}

Json to_json(const Checkpoint& checkpoint) {
  return {{"events", checkpoint.events},
          {"at_ns", checkpoint.at.time_since_epoch().count()},
          {"digest", hex(checkpoint.value)}};
}

Json to_json(const Abort& abort) {
  return {{"at_us", abort.at_us}, {"host", abort.host}, {"what", abort.what}};
}

template <class T>
Json list_of(const std::vector<T>& elements) {
  return json_list(elements, [](const T& each) { return to_json(each); });
}

}  // namespace

Json to_json(const Verdict& verdict) {
  Json json = Json::object();
  json["outcome"] = to_string(verdict.outcome);
  json["property"] = verdict.property;
  json["message"] = verdict.message;
  if (!verdict.signature.empty()) {
    json["signature"] = verdict.signature;
  }
  json["at_us"] = verdict.at_us;
  json["whole"] = verdict.whole;
  json["digest"] = hex(verdict.digest);
  json["aborts"] = list_of(verdict.aborts);
  return json;
}

Json to_json(const Trace& trace) {
  Json json = Json::object();
  json["format"] = kFormat;
  json["version"] = kVersion;
  json["made_by"] = {{"version", trace.made_by.version}, {"commit", trace.made_by.commit}};
  if (!trace.note.empty()) {
    json["note"] = trace.note;
  }
  json["scenario"] = trace.scenario;
  json["seed"] = trace.seed;
  json["plan"] = faults::to_json(trace.plan);
  if (!trace.workload.is_null()) {
    json["workload"] = trace.workload;
  }
  json["tape"] = list_of(trace.tape);
  json["checkpoints"] = list_of(trace.checkpoints);
  json["verdict"] = to_json(trace.verdict);
  return json;
}

std::string to_text(const Trace& trace) {
  std::string text;
  append(text, to_json(trace), 0);
  return text + "\n";
}

std::vector<Checkpoint> thinned(const std::vector<Checkpoint>& checkpoints) {
  if (checkpoints.size() <= kCheckpointsMax) {
    return checkpoints;
  }
  std::vector<Checkpoint> few;
  for (std::size_t i = 1; i <= kCheckpointsMax; ++i) {
    few.push_back(checkpoints[i * checkpoints.size() / kCheckpointsMax - 1]);
  }
  return few;
}

void save(const Trace& trace, const std::string& path, bool replace, const std::string& option) {
  const std::string text = to_text(trace);
  if (text.size() > kTraceLimit_bytes) {
    throw faults::InputError(path + ": expected a trace of at most " +
                             std::to_string(kTraceLimit_bytes) + " bytes, got " +
                             std::to_string(text.size()) + "; use fewer hosts or faults");
  }
  save_text(text, path, replace, option);
}

}  // namespace traces
