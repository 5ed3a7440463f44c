#include "traces/findings/stored_traces.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "properties/engine/observed/order.h"
#include "properties/engine/processes/interrupt.h"
#include "properties/engine/runs/recipe.h"
#include "properties/engine/trace/writer.h"
#include "simnet/digest.h"
#include "system/text/text.h"
#include "traces/findings/known_findings.h"
#include "traces/findings/trace_files.h"
#include "traces/terminal/words.h"

namespace search {
namespace {

std::set<std::string> json_files_below(const std::string& folder) {
  std::error_code error;
  std::set<std::string> files = commands::trace_files_below(folder, error);
  if (error) {
    throw faults::InputError(folder + ": expected a folder of traces: " + error.message());
  }
  return files;
}

// A mark that cannot be written only costs the next command the runs near the trace.
Retried retry_with_mark(const runs::System& system, const traces::Trace& trace,
                        const StoredTraces& how) {
  const std::filesystem::path mark = fmt::format(
      "{}/stored-{}{}", commands::folder_of(how.findings, system.about.scenarios.front().name),
      traces::hex(simnet::hash_bytes(traces::to_text(trace))), commands::kFixedExtension);
  std::string fingerprint;
  std::ifstream(mark) >> fingerprint;
  Retried now = retry(system, trace, how.jobs, fingerprint);
  std::error_code ignored;
  if (now.result == Retried::Result::fails) {
    std::filesystem::remove(mark, ignored);
  } else if (!now.fingerprint.empty() && now.fingerprint != fingerprint) {
    std::filesystem::create_directories(mark.parent_path(), ignored);
    std::ofstream(mark) << now.fingerprint << "\n";
  }
  return now;
}

// Equal for two traces of the same failure, even if an edit has changed their runs.
faults::Json essence_of(const faults::Json& trace) {
  faults::Json sites = faults::Json::array();
  for (const faults::Json& fault : trace.at("plan").at("faults")) {
    faults::Json site = fault.value("at_call", faults::Json::object());
    site.erase("number");
    site.erase("request");
    site.erase("writes");
    sites.push_back({fault.at("kind"), fault.value("effect", ""), std::move(site)});
  }
  return {trace.at("seed"), trace.at("verdict").value("property", faults::Json()), std::move(sites),
          trace.at("scenario").value(orders::kOrderMember, faults::Json())};
}

bool is_stored(const traces::Trace& trace, const std::string& folder) {
  try {
    const faults::Json own = essence_of(traces::to_json(trace));
    return std::ranges::any_of(json_files_below(folder), [&](const std::string& file) {
      return essence_of(faults::read_json_file(file)) == own;
    });
  } catch (const faults::InputError&) {
    return false;
  } catch (const faults::Json::exception&) {
    return false;
  }
}

// The projects in one folder share the folder of their stored traces.
bool is_of_another_project(const runs::Description& system, const faults::Json& scenario) {
  if (!system.project) {
    return false;
  }
  const faults::Json::json_pointer member("/" + system.project->member + "/file");
  if (!scenario.contains(member) || !scenario.at(member).is_string()) {
    return false;
  }
  const std::filesystem::path own = system.project->file;
  const auto other = std::filesystem::path(scenario.at(member).get<std::string>()).filename();
  std::error_code error;
  return other != own.filename() && std::filesystem::exists(own.parent_path() / other, error);
}

// A project is named after its folder, which differs from checkout to checkout.
traces::Trace read_stored(const runs::System& system, faults::Json json, const std::string& file) {
  if (json.contains("scenario") && json.at("scenario").contains("name")) {
    json["scenario"]["name"] = system.about.scenarios.front().name;
  }
  traces::Trace trace = traces::trace_from_json(json, file, system.about.reader);
  if (!runs::is_failure(trace.verdict)) {
    throw faults::InputError(fmt::format("{}: verdict.outcome: expected a failure, got \"{}\"",
                                         file, to_string(trace.verdict.outcome)));
  }
  return trace;
}

}  // namespace

std::vector<StoredTrace> retry_stored_traces(const runs::System& system, const StoredTraces& how) {
  std::FILE* const out = how.out;
  std::map<std::string, traces::Trace> stored;
  for (const std::string& file : json_files_below(how.folder)) {
    faults::Json json = faults::read_json_file(file);
    if (!json.contains("scenario") || !is_of_another_project(system.about, json.at("scenario"))) {
      stored.emplace(file, read_stored(system, std::move(json), file));
    }
  }
  std::vector<StoredTrace> tried;
  for (const auto& [file, trace] : stored) {
    if (terminal::interrupted()) {
      break;
    }
    const Retried& now =
        tried.emplace_back(StoredTrace{.file = file, .now = retry_with_mark(system, trace, how)})
            .now;
    traces::say(out, "{}\n{}\n", commands::note_line("Stored trace", file),
                commands::note_line("", now.words()));
    (void)std::fflush(out);
  }
  traces::say(out, "{}", tried.empty() ? "" : "\n");
  return tried;
}

faults::Json json_of(const std::vector<StoredTrace>& traces) {
  return traces::json_list(traces, [](const StoredTrace& it) -> faults::Json {
    return {{"trace", it.file}, {"status", it.now.status()}, {"words", it.now.words()}};
  });
}

std::string command_to_store(const runs::System& system, const traces::Trace& trace,
                             const std::string& file) {
  constexpr std::size_t kDigest_digits = 6;
  const std::filesystem::path folder =
      system.about.project ? system.about.project->regressions : "";
  if (folder.empty() || is_stored(trace, folder)) {
    return {};
  }
  const std::string& property = trace.verdict.property;
  const std::string name = commands::file_name_of_property(property.empty() ? "abort" : property) +
                           "-" + traces::hex(trace.verdict.digest).substr(0, kDigest_digits) +
                           ".json";
  return fmt::format("install -Dm644 {} {}", commands::quoted(file),
                     commands::quoted(folder / name));
}

}  // namespace search
