#include "traces/compose/reports.h"

#include <sstream>

#include "properties/engine/runs/finding.h"
#include "properties/engine/trace/writer.h"
#include "properties/linearizability/input_error.h"
#include "system/text/json_text.h"
#include "system/text/text.h"

namespace compose {
namespace {

constexpr std::size_t kLongestLine_bytes = 1 << 20;
constexpr std::size_t kLargestHistory_bytes = 256 << 20;
constexpr const char* kAssertionsAreRead = "assertions can be read";

using Sink = std::function<void(simnet::Host&, std::string_view)>;

// Calls `take` with each line. A whole map of JSON or EDN counts as one also without its line
// break.
Sink by_lines(std::function<void(simnet::Host&, const std::string&)> take) {
  return [take = std::move(take), line = std::string()](simnet::Host& host,
                                                        std::string_view text) mutable {
    for (const char c : text) {
      if (c != '\n' && line.size() < kLongestLine_bytes) {
        line += c;
      } else if (c == '\n' && line.find_first_not_of(" \t\r") != line.npos) {
        take(host, std::exchange(line, {}));
      }
    }
    if (line.ends_with('}') &&
        (line.starts_with("{:") ? std::ranges::count(line, '{') == std::ranges::count(line, '}')
                                : faults::Json::accept(line))) {
      take(host, std::exchange(line, {}));
    }
  };
}

}  // namespace

std::string property_of(const History& history) {
  return history.how.level == linearizability::Level::strict_serializable
             ? "the history is linearizable"
             : fmt::format("the history is valid at {}", name_of(history.how.level));
}

void Reports::connect(const Service& service, guests::Program& program) {
  program.files["/usr/lib/libvoidstar.so"] = guests::assertion_library();
  program.sinks[service.assertions] = program.sinks[guests::kAssertionsPath] =
      by_lines(std::bind_front(&Reports::take_message, this));
  if (project_.history) {
    Sink append = by_lines([this](simnet::Host&, const std::string& line) {
      history_ += history_.size() > kLargestHistory_bytes ? "" : line + "\n";
    });
    program.sinks[project_.history->path] = [this, append](simnet::Host& host,
                                                           std::string_view text) {
      last_writer_ = &host;
      batching_ = std::ranges::count(text, '\n') > 1 ? &host : batching_;
      append(host, text);
    };
  }
}

// The error may quote a part of a secret, so it is that of the redacted line if that has one too.
std::string Reports::error_in(const std::string& line, const faults::InputError& error) const {
  try {
    input::parse_json(run_.redactor().redacted(line), "sdk.jsonl");
  } catch (const faults::InputError& redacted) {
    return run_.cleaned(redacted.what());
  }
  return run_.cleaned(error.what());
}

void Reports::take_message(simnet::Host& host, const std::string& line) {
  try {
    const faults::Json message = input::parse_json(line, "sdk.jsonl");
    if (message.contains("antithesis_assert")) {
      take_assertion(host, message.at("antithesis_assert"));
    } else if (message.contains("antithesis_setup")) {
      run_.tell(host, "reports that the setup is complete");
      if (!setup_at && on_setup) {
        on_setup();
      }
      setup_at = setup_at.value_or(run_.world().now());
      run_.hold_faults(false);
      if (after_setup) {
        after_setup();
      }
    } else if (!message.contains("antithesis_sdk") && !message.contains("antithesis_guidance")) {
      run_.tell(host, "reports " + run_.cleaned(traces::dumped(message)));
    }
  } catch (const faults::InputError& error) {
    run_.violated(kAssertionsAreRead, host.name() + ": " + error_in(line, error));
  }
}

void Reports::take_assertion(simnet::Host& host, const faults::Json& assertion) {
  faults::Fields fields(assertion, "sdk.jsonl: antithesis_assert");
  const std::string type = fields.text("assert_type");
  if (type != "always" && type != "sometimes" && type != "reachability") {
    fields.fail("assert_type", "always, sometimes or reachability");
  }
  std::string name = run_.cleaned(fields.text("message"));
  name = name.empty() ? "an assertion without a message" : name;
  const bool must_hit = fields.boolean_or("must_hit", true);
  if (type == "always" || (type == "reachability" && !must_hit)) {
    assertions.insert(name);
  }
  if (must_hit && !expected_.contains(name)) {
    run_.expects(name);
  }
  if (!fields.boolean_or("hit", true)) {
    return;  // it is only declared
  }
  const bool holds = type == "reachability" ? must_hit : fields.boolean("condition");
  if (must_hit && (holds || type == "always")) {
    run_.reached(name);
  }
  if (holds || type == "sometimes" || !failed_.insert(name).second) {
    return;
  }
  const faults::Json place = assertion.value("location", faults::Json());
  const faults::Json details = assertion.value("details", faults::Json());
  const bool has_place =
      place.contains("file") && place.at("file").is_string() && place.contains("begin_line");
  const std::string what =
      (type == "always" ? "finds it false" : "reaches what should be unreachable") +
      (has_place ? " at " + run_.cleaned(place.at("file").get<std::string>()) + ":" +
                       traces::dumped(place.at("begin_line"))
                 : "") +
      (details.empty()
           ? ""
           : ", with " + traces::legible(run_.cleaned(traces::dumped(details)).substr(0, 400)));
  if (has_place && run_.violations().empty()) {
    first_failure = {
        {"machine", host.name()},
        {"file", run_.cleaned(place.at("file").get<std::string>())},
        {"line", place.at("begin_line").is_number() ? place.at("begin_line") : faults::Json(1)}};
  }
  run_.tell(host, "asserts \"" + name + "\", and " + what);
  const simnet::Time now = run_.world().now();
  const std::string message = host.name() + " " + what;
  run_.violated_with_signature(name,
                               message + run_.gaps_of(host.name(), now - trial::Run::kRecent, now),
                               fuzz::shape_of(message));
}

void Reports::judge_history() {
  namespace lin = linearizability;
  if (!project_.history) {
    return;
  }
  const auto& [path, how] = *project_.history;
  try {
    if (history_.size() > kLargestHistory_bytes) {
      throw lin::InputError(path + ": larger than 256 MiB");
    }
    const lin::CheckReport report = lin::judge(history_, path, how);
    if (report.if_nil_is_a_value) {  // among many seeds, one that is undecided would go unnoticed
      throw lin::InputError(path +
                            ": it is linearizable only without its reads of nil; expected "
                            "`nil_reads: value` or `nil_reads: unknown` in x-drawproof.history");
    }
    if (report.verdict != lin::Verdict::undecided) {
      run_.reached(kHistoryIsDecided);
    }
    if (!report.witness) {
      return;
    }
    if (batching_ != nullptr && how.level == lin::Level::strict_serializable) {
      throw lin::InputError(
          path + ": " + batching_->name() +
          " writes several events at once, so their order is not that of time; flush after each");
    }
    std::string kinds;
    for (const lin::Witness& witness : report.anomalies) {
      kinds += (kinds.empty() ? "" : ", ") + witness.anomaly;
    }
    std::istringstream lines(lin::to_text(*report.witness));
    for (std::string line; std::getline(lines, line);) {
      run_.happened(*last_writer_, "history.witness", {{"text", run_.cleaned(line)}});
    }
    run_.violated(
        property_of(*project_.history),
        kinds.empty() ? "no order of its operations explains all results" : "it has " + kinds);
  } catch (const lin::InputError& error) {
    run_.violated("the history can be read", run_.cleaned(error.what()));
  }
}

}  // namespace compose
