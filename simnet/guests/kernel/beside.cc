// What is done to a guest from outside while it runs: further processes, as `docker exec` starts
// them, and a look at its threads.
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstring>

#include "simnet/guests/disk_names.h"
#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/kernel/files/files.h"
#include "simnet/guests/kernel/kernel.h"

namespace guests::kernel {

std::shared_ptr<Device> Kernel::device_of(Streams streams, bool can_wait) {
  const Device::Behaviour behaviour{
      .read = std::move(streams.read), .write = std::move(streams.write), .is_console = can_wait};
  return std::make_shared<Device>(behaviour, "/dev/null", files.status("/dev/null"));
}

int Kernel::start_beside(const Command& command, const std::shared_ptr<Device>& streams,
                         std::optional<Duration> patience, std::function<void(int code)> on_end) {
  constexpr int kCannotStart = 127;
  const auto fail = [&](const std::string& why) {
    streams->behaviour.write(why);
    on_end(kCannotStart);
  };
  try {
    const Observed unhindered(machine.disk());
    const Executable executable = executable_of(command);
    const std::shared_ptr<Folder> folder =
        command.folder.empty() ? nullptr : files.open_folder(files.resolve("/", command.folder));
    Process& process = processes.emplace_back(*this);
    process.working_folder = folder ? folder : process.working_folder;
    if (command.user_and_group) {
      const auto [user, group] = *command.user_and_group;
      process.user = {user, user, user};
      process.group = {group, group, group};
      process.other_groups = {group};
    }
    while (!process.descriptors.has(STDERR_FILENO)) {
      process.descriptors.add(streams, 0);
    }
    executed_[process.id] = on_end;
    if (patience) {
      machine.at(machine.now() + *patience, [this, group = process.id] {
        send_signal(*this, nullptr, -group, signal_from(nullptr, SIGKILL));
      });
    }
    process.execute(process.add_thread(process.id, {}), executable);
    return process.id;
  } catch (const BadProgram& bad) {
    fail(bad.why);
  } catch (const Failure& failure) {
    fail(::strerror(failure.error));
  }
  return 0;
}

void Kernel::execute(Texts command, Duration patience, OnEnd on_end) {
  machine.at(
      machine.now(), [this, command = std::move(command), patience, on_end = std::move(on_end)] {
        if (find(first_id_) == nullptr) {
          return;
        }
        constexpr std::size_t kOutput_bytes = 4096;
        const auto output = std::make_shared<std::string>();
        const auto keep = [output](std::string_view text) {
          output->append(text.substr(0, kOutput_bytes - output->size()));
        };
        const Observed unhindered(machine.disk());
        start_beside({.words = command},
                     device_of({.read = [](std::span<char>) { return 0; }, .write = keep}, false),
                     patience, [on_end, output](int code) { on_end(code, *output); });
      });
}

std::function<void()> Kernel::attach(Texts command, Streams streams,
                                     std::function<void(int code)> on_end) {
  const auto device = std::make_shared<std::shared_ptr<Device>>();
  machine.at(machine.now(), [this, command = std::move(command), streams = std::move(streams),
                             on_end = std::move(on_end), device] {
    const Observed unhindered(machine.disk());
    *device = device_of(streams, true);
    start_beside({.words = command}, *device, std::nullopt, on_end);
  });
  return [this, device] {
    machine.at(machine.now(), [device] {
      if (*device) {
        (*device)->announce(POLLIN);
      }
    });
  };
}

std::function<void()> Kernel::launch(Command command,
                                     std::function<void(std::string_view)> on_output,
                                     std::function<void(int code)> on_end) {
  const auto group = std::make_shared<int>(0);
  machine.at(machine.now(), [this, command = std::move(command), on_output = std::move(on_output),
                             on_end = std::move(on_end), group] {
    const Observed unhindered(machine.disk());
    const Streams streams{.read = [](std::span<char>) { return 0; }, .write = on_output};
    *group = start_beside(command, device_of(streams, false), std::nullopt, on_end);
  });
  return [this, group] {
    machine.at(machine.now(), [this, group] {
      if (*group != 0) {
        send_signal(*this, nullptr, -*group, signal_from(nullptr, SIGKILL));
      }
    });
  };
}

Texts Kernel::threads() const {
  Texts lines;
  for (const Process& process : processes) {
    std::map<std::string, int> counts;
    for (const Thread& thread : process.threads) {
      ++counts[thread.call < 0 ? "its first instructions" : thread.whereabouts()];
    }
    if (!counts.empty()) {
      lines.push_back(process.title());
    }
    for (const auto& [place, count] : counts) {
      lines.push_back("  " + std::to_string(count) + (count == 1 ? " thread" : " threads") +
                      " in " + place);
    }
  }
  return lines;
}

}  // namespace guests::kernel
