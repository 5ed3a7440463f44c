// Prints the result of `drawproof check` as text or as JSON.
#include <cstdio>

#include "faults/input.h"
#include "traces/cli/check.h"
#include "traces/version.h"
#include "system/text/text.h"

namespace cli {
namespace {

namespace lin = linearizability;
using faults::Json;

std::string keys(const std::vector<lin::Value>& values) {
  constexpr std::size_t kMost = 8;
  std::string text;
  for (std::size_t i = 0; i < values.size() && i < kMost; ++i) {
    text += (i == 0 ? "" : ", ") + lin::to_short_string(values[i]);
  }
  return text + (values.size() > kMost ? ", ..." : "");
}

Json keys_json(const std::vector<lin::Value>& values) {
  return traces::json_list(values, [](const lin::Value& value) { return lin::to_string(value); });
}

// As the history has it: a number or a text.
Json process_json(const lin::Value& process) {
  return process.is(lin::Value::Kind::integer) ? Json(process.number) : Json(process.text);
}

Json line_json(std::size_t line) { return line == 0 ? Json(nullptr) : Json(line); }

Json operation_json(const lin::WitnessOperation& shown) {
  const lin::Operation& operation = shown.operation;
  return {{"process", process_json(operation.process)},
          {"call", shown.call},
          {"invoked_line", line_json(operation.invoked_line)},
          {"returned_line", line_json(operation.returned_line)},
          {"relaxed", shown.relaxed}};
}

Json witness_json(const lin::Witness& witness) {
  const auto end = [](const lin::WitnessEnd& it) -> Json {
    return {{"state", it.state},
            {"done", it.done},
            {"impossible", it.impossible},
            {"leads_on", it.leads_on}};
  };
  return {{"key", lin::to_string(witness.key)},
          {"anomaly", witness.anomaly.empty() ? Json() : Json(witness.anomaly)},
          {"start", witness.start},
          {"start_line", line_json(witness.start_line)},
          {"prefix", witness.prefix},
          {"failed", witness.failed},
          {"operations", traces::json_list(witness.operations, operation_json)},
          {"ends", traces::json_list(witness.ends, end)},
          {"ends_all", witness.ends_all},
          {"why", witness.why},
          {"note", witness.note}};
}

// Escapes control characters, which a history may contain and which could steer the terminal.
std::string clean(const std::string& text) {
  std::string result;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    const bool plain = c == '\n' || (byte >= 0x20 && byte != 0x7f);
    result += plain ? std::string(1, c) : fmt::format("\\x{:02x}", byte);
  }
  return result;
}

}  // namespace

void print_text(const CheckOptions& options, const std::string& file,
                const lin::CheckReport& report) {
  std::string text = "History        " + file + ", model " + options.model + "\n";
  text += fmt::format(
      "Operations     {} on {}{}, of these {} with an unknown outcome; {} failed{}\n",
      report.operations, report.keys, report.keys == 1 ? " object" : " objects", report.unknown,
      report.failed,
      report.unread == 0 ? "" : "; " + std::to_string(report.unread) + " reads have no result");
  if (report.configurations_max > 0) {
    text += "Search         at most " + std::to_string(report.configurations_max) +
            " configurations at a time\n";
  }
  if (!report.not_linearizable.empty() && report.keys > 1) {
    text += "Wrong keys     " + std::to_string(report.not_linearizable.size()) + ": " +
            keys(report.not_linearizable) + "\n";
  }
  if (!report.has_results()) {
    text += "Undecided      no operation has a result, so there is nothing to judge\n";
  }
  if (!report.undecided.empty()) {
    text += "Undecided      more than " + options.configurations +
            " configurations, or too long a search" +
            (report.keys > 1 ? ": " + keys(report.undecided) : "") + "\n";
  }
  if (report.if_nil_is_a_value) {
    text += "Undecided      it is linearizable only if nobody knows what its reads of nil returned.\n"
            "               Say so with --nil-reads unknown. With --nil-reads value it is wrong:\n\n" +
            lin::to_text(*report.if_nil_is_a_value) + "\n";
  }
  std::string names;
  for (const lin::Witness& witness : report.anomalies) {
    names += (names.empty() ? "" : ", ") + witness.anomaly;
  }
  text += names.empty() ? "" : "Anomalies      " + names + "\n";
  for (const lin::Witness& witness : report.anomalies) {
    text += "\n" + lin::to_text(witness);
  }
  if (report.witness) {
    text += names.empty() ? "\n" + lin::to_text(*report.witness) + "\n" : "\n";
  }
  const bool holds = report.verdict == lin::Verdict::linearizable;
  text += "Verdict        ";
  text += report.verdict == lin::Verdict::undecided ? "UNDECIDED\n"
          : options.level == lin::Level::strict_serializable
              ? (holds ? "LINEARIZABLE\n" : "NOT LINEARIZABLE\n")
              : fmt::format("{} at {}\n", holds ? "VALID" : "INVALID", name_of(options.level));
  std::fputs(clean(text).c_str(), stdout);
}

Json to_json(const CheckOptions& options, const std::string& file, const lin::CheckReport& report) {
  constexpr const char* kWords[][3] = {{"valid", "invalid", "undecided"},
                                       {"linearizable", "not_linearizable", "undecided"}};
  Json json = {{"version", 1}, {"program", version()}, {"commit", commit()}};
  json["file"] = file;
  json["model"] = options.model;
  json["level"] = name_of(options.level);
  json["verdict"] = kWords[options.level == lin::Level::strict_serializable][static_cast<std::size_t>(report.verdict)];
  json["operations"] = report.operations;
  json["unknown"] = report.unknown;
  json["failed"] = report.failed;
  json["unread"] = report.unread;
  json["keys"] = report.keys;
  json["configurations_max"] = report.configurations_max;
  json["not_linearizable"] = keys_json(report.not_linearizable);
  json["undecided"] = keys_json(report.undecided);
  json["witness"] = report.witness ? witness_json(*report.witness) : Json(nullptr);
  json["if_nil_is_a_value"] =
      report.if_nil_is_a_value ? witness_json(*report.if_nil_is_a_value) : Json(nullptr);
  json["anomalies"] = traces::json_list(report.anomalies, witness_json);
  return json;
}

}  // namespace cli
