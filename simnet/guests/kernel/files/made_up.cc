#include "simnet/guests/kernel/files/made_up.h"

#include <algorithm>

#include "simnet/guests/kernel/kernel.h"
#include "simnet/guests/kernel/memory/images.h"
#include "simnet/guests/times.h"

namespace guests::kernel {
namespace {

using Maker = std::function<MadeUpFile(Kernel&)>;

Maker always(MadeUpFile file) {
  return [file = std::move(file)](Kernel&) { return file; };
}

std::string seconds_up(const Kernel& kernel) {
  return std::to_string(kernel.machine.read(CLOCK_MONOTONIC) / std::chrono::seconds(1));
}

// `line` once for each processor, with its number in place of #.
std::string for_each_processor(std::string_view line) {
  std::string text;
  for (int i = 0; i < kProcessors; ++i) {
    text += std::string(line).replace(line.find('#'), 1, std::to_string(i));
  }
  return text;
}

MadeUpFile memory_information() {
  std::string text;
  for (const char* const name : {"MemTotal", "MemFree", "MemAvailable"}) {
    text += std::string(name) + ": " + std::to_string(kMemory_bytes / 1024) + " kB\n";
  }
  for (const char* const name :
       {"Buffers", "Cached", "Active", "Inactive", "SwapTotal", "SwapFree", "Shmem"}) {
    text += std::string(name) + ": 0 kB\n";
  }
  return made_up_text(text + "HugePages_Total: 0\nHugepagesize: 2048 kB\n");
}

MadeUpFile statistics(Kernel& kernel) {
  const Duration booted =
      kernel.machine.read(CLOCK_REALTIME) - kernel.machine.read(CLOCK_MONOTONIC);
  return made_up_text("cpu  0 0 0 0 0 0 0 0 0 0\n" +
                      for_each_processor("cpu# 0 0 0 0 0 0 0 0 0 0\n") + "btime " +
                      std::to_string(booted / std::chrono::seconds(1)) + "\n");
}

void add_devices(std::map<std::string, Maker>& files) {
  files["/dev/null"] = always(made_up_device({[](std::span<char>) { return 0; }}));
  const auto zeros = [](std::span<char> into) { return std::ranges::fill(into, 0) - into.begin(); };
  files["/dev/zero"] = files[kTerminalPath] = always(made_up_device({zeros}));
  files["/dev/full"] =
      always(made_up_device({zeros, [](std::string_view) { require(false, ENOSPC); }}));
  files["/dev/random"] = files["/dev/urandom"] = [](Kernel& kernel) {
    return made_up_device({[machine = kernel.machine](std::span<char> into) {
      machine.fill_random(into);
      return std::ssize(into);
    }});
  };
  files["/dev/shm"] = always({.mode = S_IFDIR | S_ISVTX | 0777});
  files["/dev/fd"] = always(made_up_link("/proc/self/fd"));
  for (int number = 0; const char* const name : {"/dev/stdin", "/dev/stdout", "/dev/stderr"}) {
    files[name] = always(made_up_link("/proc/self/fd/" + std::to_string(number)));
    files[Console::path_of(number)] = [number](Kernel& kernel) {
      return made_up_device(kernel.console.device(number));
    };
    ++number;
  }
}

const std::map<std::string, Maker>& files_of_machine() {
  static const std::map<std::string, Maker> kFiles = [] {
    const Maker processors = always(made_up_text("0-" + std::to_string(kProcessors - 1) + "\n"));
    const Maker name = [](Kernel& kernel) { return made_up_text(kernel.hostname() + "\n"); };
    std::map<std::string, Maker> files{
        {kPreloadPath, always(made_up_text(std::string(content_of(Image::preload))))},
        {"/proc/meminfo", always(memory_information())},
        {"/proc/stat", statistics},
        {"/proc/uptime",
         [](Kernel& kernel) { return made_up_text(seconds_up(kernel) + ".00 0.00\n"); }},
        {"/proc/sys/kernel/hostname", name},
        {"/etc/hostname", name},
        {"/etc/localtime", always(made_up_link("/usr/share/zoneinfo/Etc/UTC"))},
        {"/sys/devices/system/cpu/online", processors},
        {"/sys/devices/system/cpu/possible", processors}};
    for (const auto& [path, text] : std::initializer_list<std::pair<const char*, std::string>>{
             {"/etc/hosts", "127.0.0.1 localhost\n"},
             {"/etc/ld.so.preload", kPreloadPath + std::string("\n")},
             {"/etc/nsswitch.conf",
              "passwd: files\ngroup: files\nservices: files\nhosts: files dns\n"},
             {"/etc/resolv.conf", "nameserver 127.0.0.53\n"},
             {"/proc/cpuinfo",
              for_each_processor(
                  "processor\t: #\nmodel name\t: drawproof\ncpu MHz\t\t: 1000.000\n\n")},
             {"/proc/loadavg", "0.00 0.00 0.00 1/1 1\n"},
             {"/proc/sys/net/core/somaxconn", "4096\n"},
             {"/proc/sys/vm/overcommit_memory", "1\n"}}) {
      files[path] = always(made_up_text(text));
    }
    add_devices(files);
    return files;
  }();
  return kFiles;
}

}  // namespace

std::optional<MadeUpFile> made_up_file(Kernel& kernel, const std::string& path) {
  const std::string_view top = std::string_view(path).substr(0, path.find('/', 1));
  if (top != "/proc" && top != "/dev" && top != "/sys" && top != "/etc") {
    return std::nullopt;
  }
  const std::map<std::string, Maker>& files = files_of_machine();
  if (const auto found = files.find(path); found != files.end()) {
    return found->second(kernel);
  }
  std::vector<std::string> names;
  const std::string begin = path + "/";
  for (auto below = files.lower_bound(begin);
       top != "/etc" && below != files.end() && below->first.starts_with(begin); ++below) {
    names.push_back(
        below->first.substr(begin.size(), below->first.find('/', begin.size()) - begin.size()));
  }
  if (path == "/proc") {
    names.emplace_back("self");
    for (const Process& process : kernel.processes) {
      names.push_back(std::to_string(process.id));
    }
  }
  return !names.empty()   ? made_up_folder(std::move(names))
         : top == "/proc" ? file_of_process(kernel, std::string_view(path).substr(top.size() + 1))
                          : std::nullopt;
}

}  // namespace guests::kernel
