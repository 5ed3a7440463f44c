#include "traces/commands/debug/session.h"

#include <algorithm>

#include "faults/nearest.h"
#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/machine.h"
#include "properties/engine/processes/snapshot_memory.h"
#include "system/text/text.h"
#include "traces/commands/debug/state.h"
#include "traces/commands/disks.h"
#include "traces/commands/temporary_folder.h"
#include "traces/story/call_rows.h"

namespace commands::debug {
namespace {

template <class Result>
Result unless_dead(std::optional<Result> result) {
  if (!result) {
    throw faults::InputError(
        terminal::interrupted() ? "interrupted"
                                : "the run has died or hung, or the trace is not for this program");
  }
  return std::move(*result);
}

void unless_dead(bool lives) { unless_dead(lives ? std::optional(0) : std::nullopt); }

Rerun first_run(const runs::System& system, const traces::Trace& recipe) {
  system.prepare(&recipe);
  return unless_dead(narration_of(system).is_told_by_calls ? rerun_with_calls(system, recipe)
                                                           : rerun(system, recipe));
}

}  // namespace

Session::Session(const runs::System& system, const traces::Trace& recipe)
    : run_(first_run(system, recipe)),
      lines_(run_),
      replays_({.run = std::bind_front(runs::run_of, std::cref(system), std::cref(run_.trace)),
                .forks = system.about.forking != runs::Forking::nothing,
                .answer = answer,
                .memory_bytes = terminal::snapshot_memory_bytes(),
                .clock_us = terminal::monotonic_us}) {}

void Session::go_to_line(std::size_t passed) {
  passed_ = passed;
  now_us_ = passed == 0 ? 0 : lines_.time_of(passed - 1);
  stop_ = passed == 0 ? traces::Stop{.events = 0} : lines_.stop_of(passed - 1);
}

void Session::go_to_time(story::Time_us at_us) {
  now_us_ = at_us;
  stop_ = {.before = simnet::Time(std::chrono::microseconds(at_us + 1))};
  passed_ = lines_.count_before(stop_);
}

void Session::reach() { unless_dead(replays_.go(stop_)); }

std::string Session::ask(const faults::Json& question) {
  reach();
  return unless_dead(replays_.ask(question));
}

void Session::begin_branch() {
  reach();
  unless_dead(replays_.begin_branch());
}

std::string Session::ask_branch(const faults::Json& question) {
  return unless_dead(replays_.ask(question));
}

std::string Session::machine_of(const std::string& name) const {
  const std::vector<story::Host>& hosts = run_.story.hosts;
  const auto replica = std::ranges::find(
      hosts, name, [](const story::Host& host) { return traces::service_of(host.name); });
  const bool is_machine = std::ranges::count(hosts, name, &story::Host::name) != 0;
  return is_machine || replica == hosts.end() ? checked_host(name) : replica->name;
}

const std::string& Session::checked_host(const std::string& name) const {
  std::vector<std::string> names;
  for (const story::Host& host : run_.story.hosts) {
    if (host.name == name) {
      return host.name;
    }
    names.push_back(host.name);
  }
  throw faults::InputError("expected one of the hosts, got \"" + name + "\"" +
                           faults::did_you_mean(name, names));
}

// A database that does not exist yet is one that the host has at the end.
std::pair<std::string, std::string> Session::database(const std::string& text) {
  const std::size_t colon = text.find(':');
  const std::string& host = checked_host(text.substr(0, colon));
  const std::string wanted = colon == std::string::npos ? "" : text.substr(colon + 1);
  const faults::Json question = faults::Json::array({"databases", host});
  std::vector<std::string> all = faults::Json::parse(ask(question));
  const auto matching = [&] {
    std::vector<std::string> files = all;
    std::erase_if(files, [&](const std::string& file) {
      return !wanted.empty() && file != wanted && !file.ends_with("/" + wanted);
    });
    return files;
  };
  if (matching().empty()) {
    unless_dead(replays_.go({}));
    all = faults::Json::parse(unless_dead(replays_.ask(question)));
  }
  if (matching().size() == 1) {
    return {host, matching().front()};
  }
  const char* const hint =
      run_.story.narration.is_told_by_calls ? "; exec and watch run a client such as psql" : "";
  throw faults::InputError(
      all.empty() ? host + " has no SQLite database" + hint
                  : fmt::format("expected {}:FILE with one of {}", host, fmt::join(all, ", ")));
}

Answer Session::query_now(const std::string& host, const std::string& file,
                          const std::string& sql) {
  const TemporaryFolder<faults::InputError> folder;
  const std::string error =
      unless_dead(replays_.ask(faults::Json::array({"copy", host, file, folder.path()})));
  if (!error.empty()) {
    throw faults::InputError(error);
  }
  return query(path_below(folder.path(), file), sql);
}

Answer Session::query_at_cursor(const std::string& host, const std::string& file,
                                const std::string& sql) {
  reach();
  return query_now(host, file, sql);
}

std::optional<Answer> Session::go_to_change(const std::string& host, const std::string& file,
                                            const std::string& sql) {
  const Answer first = query_at_cursor(host, file, sql);
  while (replays_.position().next != simnet::Time::max()) {
    unless_dead(!terminal::interrupted() && replays_.go_to_change(host, file));
    if (Answer now = query_now(host, file, sql); now != first) {
      now_us_ = traces::microseconds(replays_.position().now);
      stop_ = {replays_.position().events, simnet::Time(std::chrono::microseconds(now_us_ + 1))};
      passed_ = lines_.count_before(stop_);
      return now;
    }
  }
  return std::nullopt;
}

}  // namespace commands::debug
