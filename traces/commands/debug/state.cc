#include "traces/commands/debug/state.h"

#include <algorithm>
#include <filesystem>

#include "properties/engine/processes/apart.h"
#include "properties/engine/trace/writer.h"
#include "simnet/guests/program.h"
#include "simnet/world.h"
#include "system/input/options.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/commands/debug/guest_command.h"
#include "traces/commands/disks.h"

namespace commands::debug {
namespace {

constexpr std::size_t kWaitsShown = 60;  // places in the source

std::vector<std::string> files_of(const simnet::Host& host) {
  return host.used_disk() == nullptr ? std::vector<std::string>() : host.used_disk()->files();
}

std::string hosts_text(simnet::World& world) {
  std::string text = fmt::format("  {:14} {:10} {:11} {:>6} {:>6} {:>12}\n", "host", "region",
                                 "state", "starts", "files", "clock error");
  for (const auto& host : world.hosts()) {
    const char* const state = host->incarnation() == 0 ? "not started"
                              : !host->tcp().powered() ? "no power"
                              : !host->up()            ? "no process"
                              : host->paused()         ? "paused"
                                                       : "runs";
    const double error_s = traces::seconds(simnet::Time(host->clock().wall_offset(world.now())));
    text += fmt::format("  {:14} {:10} {:11} {:6} {:6} {:10.3f} s\n", input::harmless(host->name()),
                        input::harmless(host->region()), state, host->incarnation(),
                        files_of(*host).size(), error_s);
  }
  return text;
}

// Without the system's own words, all that is known of a task is what ends its wait.
std::string tasks_text(const traces::LiveRun& run, const std::string& name) {
  if (run.waits) {
    return run.waits(name.empty() ? std::set<std::string>() : std::set{name}, kWaitsShown);
  }
  std::string text;
  for (const auto& host : run.world.hosts()) {
    if (!host->up() || (!name.empty() && name != host->name())) {
      continue;
    }
    if (const guests::Started* const guest = run.guest_of ? run.guest_of(host->name()) : nullptr) {
      text += "  " + input::harmless(host->name()) + "\n";
      for (const std::string& line : guest->threads()) {
        text += "    " + run.cleaned(line) + "\n";
      }
    } else {
      const auto waiting = [&](simnet::EventKind kind) {
        return std::ranges::count_if(host->context().tasks(), [&](const simnet::Task* task) {
          return !task->spent() && task->kind == kind;
        });
      };
      text += fmt::format("  {:14} timers: {}, operations on sockets: {}, ready to run: {}\n",
                          input::harmless(host->name()), waiting(simnet::EventKind::timer),
                          waiting(simnet::EventKind::io), waiting(simnet::EventKind::post));
    }
  }
  return text;
}

std::string files_text(const simnet::Host& host) {
  std::string text;
  for (const std::string& file : files_of(host)) {
    const simnet::AtRisk risk = host.used_disk()->at_risk(file);
    text += fmt::format("  {:10} bytes  {}{}{}\n", host.used_disk()->image(file)->size(),
                        input::harmless(file),
                        risk.content || risk.truncation ? ", content not synced" : "",
                        risk.name ? ", name not synced" : "");
  }
  return text;
}

// A new database in WAL mode may be empty but for its log.
bool is_database(const simnet::Disk& disk, const std::string& file) {
  const auto bytes = disk.image(file)->live();
  return disk.image(file + "-wal") != nullptr ||
         std::string_view(reinterpret_cast<const char*>(bytes.data()), bytes.size())
             .starts_with("SQLite format 3");
}

}  // namespace

std::string answer(const traces::LiveRun& run, const faults::Json& question) {
  const std::string what = question.at(0);
  const std::string name = question.at(1);
  if (what == "hosts" || what == "tasks") {
    return what == "hosts" ? hosts_text(run.world) : tasks_text(run, name);
  }
  if (what == "exec" || what == "input") {
    return answer_of_command(run, question);
  }
  const simnet::Host& host = *run.world.find(name);
  if (what == "files") {
    return files_text(host);
  }
  if (what == "databases") {
    std::vector<std::string> files = files_of(host);
    std::erase_if(files, [&](const auto& file) { return !is_database(*host.used_disk(), file); });
    return traces::dumped(files);
  }
  try {
    if (host.used_disk() != nullptr) {
      write_files(*host.used_disk(), question.at(2), question.at(3));
    }
    const auto open = run.open_database ? run.open_database(name, question.at(2)) : std::nullopt;
    if (const std::string image = open ? traces::Apart(open->image).wait().value_or("") : "";
        !image.empty()) {
      const std::string file = path_below(question.at(3), question.at(2));
      std::filesystem::remove(file + "-journal");
      input::save_text(image, file, true, "sql");
    }
    return {};
  } catch (const faults::InputError& error) {
    return error.what();
  }
}

}  // namespace commands::debug
