#include "simnet/guests/kernel/files/made_up.h"

#include <fnmatch.h>

#include <algorithm>

#include "simnet/guests/kernel/kernel.h"
#include "simnet/guests/kernel/memory/images.h"
#include "simnet/host.h"

namespace guests::kernel {
namespace {

void add_devices(FileMakers& files) {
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
  files["/dev/shm"] = files["/dev/mqueue"] = always({.mode = S_IFDIR | S_ISVTX | 0777});
  files["/dev/fd"] = always(made_up_link("/proc/self/fd"));
  for (int number = 0; const char* const name : {"/dev/stdin", "/dev/stdout", "/dev/stderr"}) {
    files[name] = always(made_up_link("/proc/self/fd/" + std::to_string(number)));
    files[Console::path_of(number)] = [number](Kernel& kernel) {
      return made_up_device(kernel.console.device(number));
    };
    ++number;
  }
}

MadeUpFile known_hosts(Kernel& kernel) {
  const std::string own = kernel.machine.host().address().to_string() + " " + kernel.hostname();
  return made_up_text("127.0.0.1 localhost\n" + (kernel.program->container ? own + "\n" : "") +
                      kernel.program->more_hosts);
}

const FileMakers& files_of_machine() {
  static const FileMakers kFiles = [] {
    FileMakers files{
        {kPreloadPath, always(made_up_text(std::string(content_of(Image::preload))))},
        {"/etc/hostname", [](Kernel& kernel) { return made_up_text(kernel.hostname() + "\n"); }},
        {"/etc/hosts", known_hosts},
        {"/etc/ld.so.preload", always(made_up_text(kPreloadPath + std::string("\n")))},
        {"/etc/localtime", always(made_up_link("/usr/share/zoneinfo/Etc/UTC"))},
        {"/etc/mtab", always(made_up_link("/proc/mounts"))},
        {"/etc/nsswitch.conf",
         always(made_up_text("passwd: files\ngroup: files\nservices: files\nhosts: files dns\n"))},
        {"/etc/resolv.conf", always(made_up_text("nameserver 127.0.0.53\n"))}};
    add_devices(files);
    add_system_files(files);
    add_network_files(files);
    return files;
  }();
  return kFiles;
}

// A file that each container on an ordinary Linux has, and the simulation lacks, in words. Null: it
// is none of those. Programs also look for much that only some machines have.
std::optional<std::string> gap_at(const std::string& path) {
  constexpr std::array kOfMachine{"/dev/ptmx",
                                  "/proc/buddyinfo",
                                  "/proc/crypto",
                                  "/proc/devices",
                                  "/proc/interrupts",
                                  "/proc/locks",
                                  "/proc/modules",
                                  "/proc/net/arp",
                                  "/proc/net/fib_trie",
                                  "/proc/net/netlink",
                                  "/proc/net/protocols",
                                  "/proc/net/raw",
                                  "/proc/net/udp",
                                  "/proc/net/udp6",
                                  "/proc/net/unix",
                                  "/proc/partitions",
                                  "/proc/softirqs",
                                  "/proc/sys/fs/*",
                                  "/proc/sys/kernel/*",
                                  "/proc/sys/net/*",
                                  "/proc/sys/vm/*",
                                  "/proc/sysvipc",
                                  "/proc/tty",
                                  "/proc/zoneinfo",
                                  "/sys/bus",
                                  "/sys/class/*",
                                  "/sys/class/net/eth0/*",
                                  "/sys/class/net/lo/*",
                                  "/sys/devices/virtual",
                                  "/sys/fs/cgroup/cgroup.*",
                                  "/sys/kernel/mm/*",
                                  "/sys/module",
                                  "/proc/sys/net/core/*",
                                  "/proc/sys/net/ipv4/*"};
  constexpr std::array kOfProcess{
      "auxv",    "coredump_filter", "fdinfo", "map_files", "mem",         "ns",
      "oom_adj", "pagemap",         "sched",  "schedstat", "smaps_rollup"};
  const auto matches = [&](const std::string& pattern) {
    return ::fnmatch(pattern.c_str(), path.c_str(), FNM_PATHNAME) == 0;
  };
  for (const std::string name : kOfProcess) {
    if (matches("/proc/[0-9]*/" + name)) {
      return "/proc/PID/" + name + " is missing";
    }
  }
  return std::ranges::any_of(kOfMachine, matches) ? std::optional(path + " is missing")
                                                  : std::nullopt;
}

std::optional<MadeUpFile> find_made_up(Kernel& kernel, const std::string& path,
                                       std::string_view top) {
  const FileMakers& files = files_of_machine();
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
    names.insert(names.end(), {"self", "thread-self"});
    for (const Process& process : kernel.processes) {
      names.push_back(std::to_string(process.id));
    }
  }
  return !names.empty()   ? made_up_folder(std::move(names))
         : top == "/proc" ? file_of_process(kernel, std::string_view(path).substr(top.size() + 1))
                          : std::nullopt;
}

}  // namespace

std::optional<MadeUpFile> made_up_file(Kernel& kernel, const std::string& path) {
  const std::string_view top = std::string_view(path).substr(0, path.find('/', 1));
  if (top != "/proc" && top != "/dev" && top != "/sys" && top != "/etc") {
    return std::nullopt;
  }
  std::optional<MadeUpFile> file = find_made_up(kernel, path, top);
  if (const auto gap = file || kernel.current() == nullptr ? std::nullopt : gap_at(path)) {
    kernel.note_gap(*gap);
  }
  return file;
}

}  // namespace guests::kernel
