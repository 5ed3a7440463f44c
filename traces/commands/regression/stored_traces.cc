#include "traces/commands/regression/stored_traces.h"

#include <algorithm>
#include <cctype>
#include <filesystem>

#include "traces/commands/replay.h"
#include "traces/commands/words.h"
#include "traces/orders/order.h"
#include "traces/terminal/interrupt.h"
#include "traces/text.h"

namespace commands {
namespace {

std::set<std::string> json_files_below(const std::string& folder) {
  std::set<std::string> files;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator at(folder, error), end; !error && at != end;
       at.increment(error)) {
    if (at->path().extension() == ".json") {
      files.insert(at->path().string());
    }
  }
  if (error) {
    throw faults::InputError(folder + ": expected a folder of traces: " + error.message());
  }
  // The small trace that `explain` has made of a file stands for it.
  std::erase_if(files, [&](const std::string& file) { return files.contains(small_file(file)); });
  return files;
}

// Equal for two traces of the same failure, even if an edit has changed their runs.
faults::Json essence_of(const faults::Json& trace) {
  faults::Json sites = faults::Json::array();
  for (const faults::Json& fault : trace.at("plan").at("faults")) {
    faults::Json site = fault.value("at_call", faults::Json::object());
    site.erase("number");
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

// A project is named after its folder, which differs from checkout to checkout.
traces::Trace read_stored(const System& system, faults::Json json, const std::string& file) {
  if (json.contains("scenario") && json.at("scenario").contains("name")) {
    json["scenario"]["name"] = system.scenarios.front();
  }
  traces::Trace trace = traces::trace_from_json(json, file, system.reader);
  if (!is_failure(trace.verdict)) {
    throw faults::InputError(fmt::format("{}: verdict.outcome: expected a failure, got \"{}\"",
                                         file, to_string(trace.verdict.outcome)));
  }
  return trace;
}

}  // namespace

std::vector<StoredTrace> retry_stored_traces(
    const System& system, const std::string& folder, std::size_t jobs, std::FILE* out,
    const std::function<bool(const faults::Json& scenario)>& is_of_another) {
  std::map<std::string, traces::Trace> stored;
  for (const std::string& file : json_files_below(folder)) {
    faults::Json json = faults::read_json_file(file);
    if (!json.contains("scenario") || !is_of_another(json.at("scenario"))) {
      stored.emplace(file, read_stored(system, std::move(json), file));
    }
  }
  std::vector<StoredTrace> tried;
  for (const auto& [file, trace] : stored) {
    if (terminal::interrupted()) {
      break;
    }
    const Retried& now =
        tried.emplace_back(StoredTrace{.file = file, .now = retry(system, trace, jobs)}).now;
    traces::say(out, "{}\n{}\n", note_line("Stored trace", file), note_line("", now.words()));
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

std::string command_to_store(const System& system, const traces::Trace& trace,
                             const std::string& file) {
  constexpr std::size_t kName_bytes = 40;
  constexpr std::size_t kDigest_digits = 6;
  const std::filesystem::path folder = system.regressions;
  if (folder.empty() || is_stored(trace, folder)) {
    return {};
  }
  std::string name = trace.verdict.property.empty() ? "abort" : trace.verdict.property;
  name.resize(std::min(name.size(), kName_bytes));
  std::ranges::replace_if(name, [](unsigned char c) { return std::isalnum(c) == 0; }, '-');
  name += "-" + traces::hex(trace.verdict.digest).substr(0, kDigest_digits) + ".json";
  return fmt::format("install -Dm644 {} {}", commands::quoted(file),
                     commands::quoted(folder / name));
}

}  // namespace commands
