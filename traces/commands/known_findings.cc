#include "traces/commands/known_findings.h"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <memory>
#include <set>

#include "traces/apart.h"
#include "traces/commands/words.h"
#include "traces/fuzz/reports.h"
#include "traces/reader.h"
#include "traces/terminal/interrupt.h"
#include "traces/text.h"

namespace commands {
namespace {

constexpr unsigned kOneTrace_s = 120;  // of processor time, for one trace

std::set<std::string> traces_in(const std::string& folder) {
  std::set<std::string> files;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator at(folder, error), end; !error && at != end;
       at.increment(error)) {
    if (at->path().extension() == ".json") {
      files.insert(at->path().string());
    }
  }
  std::erase_if(files,
                [&files](const std::string& file) { return files.contains(small_file(file)); });
  return files;
}

struct KnownTrace {
  std::string file;
  traces::Trace trace;
  std::unique_ptr<traces::Apart> run;
};

// `result`: null if the run crashed or took too long.
fuzz::FindingView view_of(const KnownTrace& known, const std::optional<traces::Trace>& result) {
  fuzz::FindingView view;
  view.earlier = true;
  view.trace = known.file;
  view.build = known.trace.made_by.version + " " + known.trace.made_by.commit;
  view.smallest = {known.trace.scenario.value("name", std::string()), known.trace.seed};
  view.first = {view.smallest};
  view.scenarios = {view.smallest.scenario};
  view.count = 1;
  if (!result) {
    view.cause.kind = fuzz::Kind::crashed;
    view.message = "it crashed or took too long";
  } else {
    view.cause.kind = fuzz::kind_of(result->verdict.outcome).value_or(fuzz::Kind::aborted);
    view.cause.property = result->verdict.property;
    view.message = result->verdict.message;
  }
  view.cause.shape = fuzz::shape_of(view.message);
  return view;
}

}  // namespace

KnownFindings try_known_findings(const System& system, const std::string& folder, std::size_t jobs,
                                 std::FILE* out) {
  KnownFindings known;
  std::deque<KnownTrace> running;
  const auto finish_one = [&] {
    const KnownTrace first = std::move(running.front());
    running.pop_front();
    const std::optional<std::string> text = first.run->wait();
    if (terminal::interrupted() || text == "") {
      return;
    }
    const auto result = text ? std::optional(system.parse(*text)) : std::nullopt;
    ++known.tried;
    if (result && result->verdict.outcome == traces::Outcome::holds) {
      return;
    }
    const fuzz::FindingView& failing = known.failing.emplace_back(view_of(first, result));
    known.code = terminal::worse(terminal::exit_code(failing.cause.kind), known.code);
    traces::say(out, "Still fails    {}: {}\n", first.file,
                result ? fuzz::rule_of(failing).c_str() : failing.message.c_str());
  };
  for (const std::string& file : traces_in(folder)) {
    if (terminal::interrupted()) {
      break;
    }
    try {
      traces::Trace trace = traces::read_trace_file(file, system.reader);
      if ((!system.commit.empty() && trace.made_by.commit == system.commit) ||
          trace.verdict.outcome == traces::Outcome::holds) {
        continue;
      }
      if (running.size() >= jobs) {
        finish_one();
      }
      auto run = std::make_unique<traces::Apart>(system.run_of(trace, {}), kOneTrace_s);
      running.push_back({file, std::move(trace), std::move(run)});
    } catch (const faults::InputError&) {
      // Another JSON file, or a trace of an older format.
    }
  }
  while (!running.empty()) {
    finish_one();
  }
  if (known.tried > 0) {
    traces::say(out, "Known findings {} tried again, {} still fail\n", known.tried,
                known.failing.size());
  }
  std::fflush(out);
  return known;
}

}  // namespace commands
