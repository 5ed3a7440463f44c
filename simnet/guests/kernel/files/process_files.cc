// The folder of a process in /proc, as proc(5) describes it. Figures that the simulation does not
// have are 0.
#include <charconv>
#include <iomanip>
#include <sstream>

#include "simnet/guests/kernel/files/made_up.h"
#include "simnet/guests/kernel/files/mounts.h"
#include "simnet/guests/kernel/kernel.h"

namespace guests::kernel {
namespace {

std::string_view take_name(std::string_view& path) {
  const std::string_view name = path.substr(0, path.find('/'));
  path.remove_prefix(std::min(name.size() + 1, path.size()));
  return name;
}

// -1: it is none.
int number_in(std::string_view name) {
  const bool is_number =
      !name.empty() && name.size() < 9 && name.find_first_not_of("0123456789") == name.npos;
  return is_number ? std::stoi(std::string(name)) : -1;
}

std::string with_zeros(const Texts& texts) {
  std::string all;
  for (const std::string& text : texts) {
    all += text + '\0';
  }
  return all;
}

std::string maps_of(const Memory& memory) {
  std::ostringstream lines;
  lines << std::hex << std::setfill('0');
  for (const auto& [at, area] : memory.areas()) {
    const auto letter = [&](int bit, char then) {
      return (area.protection & bit) != 0 ? then : '-';
    };
    lines << std::setw(8) << at << '-' << std::setw(8) << area.end << ' ' << letter(PROT_READ, 'r')
          << letter(PROT_WRITE, 'w') << letter(PROT_EXEC, 'x') << (area.is_shared ? "s " : "p ")
          << std::setw(8) << (area.object ? at - area.origin : 0) << " 00:00 0 "
          << (area.object ? area.object->name : "") << '\n';
  }
  return lines.str();
}

std::string state_of(const Process& process) {
  return process.state == Process::State::zombie    ? "Z (zombie)"
         : process.state == Process::State::stopped ? "T (stopped)"
         : &process == process.kernel.current()     ? "R (running)"
                                                    : "S (sleeping)";
}

std::string stat_of(const Process& process) {
  std::ostringstream line;
  line << process.id << " (" << process.name() << ") " << state_of(process).front() << ' '
       << process.parent_id() << ' ' << process.process_group << ' ' << process.session
       << " 0 -1 0 0 0 0 0 " << process.processor_time / std::chrono::milliseconds(10)
       << " 0 0 0 20 0 " << process.threads.size() << " 0 "
       << process.started / std::chrono::milliseconds(10);
  for (int field = 23; field <= 52; ++field) {
    line << " 0";
  }
  return line.str() + "\n";
}

std::string status_of(const Process& process) {
  std::ostringstream lines;
  lines << "Name:\t" << process.name() << "\nState:\t" << state_of(process) << "\nTgid:\t"
        << process.id << "\nPid:\t" << process.id << "\nPPid:\t" << process.parent_id()
        << "\nTracerPid:\t0";
  for (const auto& [name, ids] :
       {std::pair("\nUid:\t", process.user), {"\nGid:\t", process.group}}) {
    lines << name << ids.real << '\t' << ids.effective << '\t' << ids.saved << '\t'
          << ids.effective;
  }
  lines << "\nGroups:\t";
  for (const unsigned group : process.other_groups) {
    lines << group << ' ';
  }
  lines << "\nVmSize:\t0 kB\nVmRSS:\t0 kB\nThreads:\t" << process.threads.size();
  const Capabilities& own = process.capabilities;
  for (const auto& [name, set] : {std::pair("Inh", own.inheritable),
                                  {"Prm", own.permitted},
                                  {"Eff", own.effective},
                                  {"Bnd", own.bounding},
                                  {"Amb", own.ambient}}) {
    lines << "\nCap" << name << ":\t" << std::hex << std::setfill('0') << std::setw(16) << set;
  }
  lines << "\nNoNewPrivs:\t" << own.gains_no_privileges << "\nSeccomp:\t0\nCpus_allowed:\t"
        << (1U << process.processors) - 1 << "\nCpus_allowed_list:\t0-" << process.processors - 1
        << '\n';
  return lines.str();
}

std::string limits_of(const Process& process) {
  constexpr std::array<std::pair<const char*, const char*>, RLIM_NLIMITS> kRows{
      {{"cpu time", "seconds"},
       {"file size", "bytes"},
       {"data size", "bytes"},
       {"stack size", "bytes"},
       {"core file size", "bytes"},
       {"resident set", "bytes"},
       {"processes", "processes"},
       {"open files", "files"},
       {"locked memory", "bytes"},
       {"address space", "bytes"},
       {"file locks", "locks"},
       {"pending signals", "signals"},
       {"msgqueue size", "bytes"},
       {"nice priority", ""},
       {"realtime priority", ""},
       {"realtime timeout", "us"}}};
  std::ostringstream lines;
  const auto add_row = [&](const std::string& name, const std::string& soft,
                           const std::string& hard, const char* unit) {
    lines << std::left << std::setw(26) << name << std::setw(21) << soft << std::setw(21) << hard
          << std::setw(10) << unit << '\n';
  };
  const auto text = [](rlim_t value) {
    return value == RLIM_INFINITY ? "unlimited" : std::to_string(value);
  };
  add_row("Limit", "Soft Limit", "Hard Limit", "Units");
  for (int what = 0; const auto& [name, unit] : kRows) {
    const auto found = process.limits.find(what++);
    const rlimit limit =
        found == process.limits.end() ? rlimit{RLIM_INFINITY, RLIM_INFINITY} : found->second;
    add_row(std::string("Max ") + name, text(limit.rlim_cur), text(limit.rlim_max), unit);
  }
  return lines.str();
}

// `is_detailed`: in the format of mountinfo, else in that of fstab(5).
std::string mounts(bool is_detailed) {
  std::ostringstream lines;
  for (const auto& [number, source, folder, type, magic, access] : kMountPoints) {
    if (is_detailed) {
      lines << number << " 1 0:" << number << " / " << folder << ' ' << access << ",relatime - "
            << type << ' ' << source << " rw\n";
    } else {
      lines << source << ' ' << folder << ' ' << type << ' ' << access << ",relatime 0 0\n";
    }
  }
  return lines.str();
}

std::string children_of(const Process& process) {
  std::string ids;
  for (const Process& other : process.kernel.processes) {
    ids += other.parent == &process ? std::to_string(other.id) + " " : "";
  }
  return ids;
}

using Of = const Process&;
const std::map<std::string, MadeUpFile (*)(Of), std::less<>>& plain_files() {
  constexpr auto kIdMap = [](Of) { return made_up_text("         0          0 4294967295\n"); };
  static const std::map<std::string, MadeUpFile (*)(Of), std::less<>> kFiles{
      {"cgroup", [](Of) { return made_up_text("0::/\n"); }},
      {"children", [](Of it) { return made_up_text(children_of(it)); }},
      {"cmdline", [](Of it) { return made_up_text(with_zeros(it.arguments)); }},
      {"comm", [](Of it) { return made_up_text(it.name() + "\n"); }},
      {"cpuset", [](Of) { return made_up_text("/\n"); }},
      {"cwd", [](Of it) { return made_up_link(it.working_folder->path); }},
      {"environ", [](Of it) { return made_up_text(with_zeros(it.environment)); }},
      {"exe", [](Of it) { return made_up_link(it.program_file); }},
      {"gid_map", kIdMap},
      {"io",
       [](Of) {
         return made_up_text(
             "rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: 0\nread_bytes: 0\nwrite_bytes: 0\n"
             "cancelled_write_bytes: 0\n");
       }},
      {"limits", [](Of it) { return made_up_text(limits_of(it)); }},
      {"loginuid", [](Of) { return made_up_text("4294967295"); }},
      {"maps", [](Of it) { return made_up_text(it.memory ? maps_of(*it.memory) : ""); }},
      {"mountinfo", [](Of) { return made_up_text(mounts(true)); }},
      {"mounts", [](Of) { return made_up_text(mounts(false)); }},
      {"net", [](Of) { return made_up_link("/proc/net"); }},
      {"oom_score", [](Of) { return made_up_text("0\n"); }},
      {"root", [](Of) { return made_up_link("/"); }},
      {"setgroups", [](Of) { return made_up_text("allow\n"); }},
      {"smaps", [](Of it) { return made_up_text(it.memory ? maps_of(*it.memory) : ""); }},
      {"stat", [](Of it) { return made_up_text(stat_of(it)); }},
      {"statm", [](Of) { return made_up_text("0 0 0 0 0 0 0\n"); }},
      {"status", [](Of it) { return made_up_text(status_of(it)); }},
      {"uid_map", kIdMap},
      {"wchan", [](Of) { return made_up_text("0"); }}};
  return kFiles;
}

// `name`: empty for the folder, which also has `others`.
std::optional<MadeUpFile> plain_file(const Process& process, std::string_view name,
                                     std::vector<std::string> others) {
  if (!name.empty()) {
    const auto found = plain_files().find(name);
    return found == plain_files().end() ? std::nullopt : std::optional(found->second(process));
  }
  for (const auto& [each, make] : plain_files()) {
    others.push_back(each);
  }
  return made_up_folder(std::move(others));
}

// A file with one line, which a write replaces.
MadeUpFile setting_file(std::function<std::string()> get,
                        std::function<void(std::string_view)> set) {
  return made_up_device(
      {[get = std::move(get), told = false](std::span<char> into) mutable {
         const bool is_told = into.empty() || std::exchange(told, true);
         return is_told ? 0 : static_cast<long>((get() + "\n").copy(into.data(), into.size()));
       },
       std::move(set)});
}

MadeUpFile oom_adjustment_file(Kernel& kernel, int id) {
  const auto value = [&kernel, id]() -> int& {
    require(kernel.find(id) != nullptr, ESRCH);
    return kernel.find(id)->oom_adjustment;
  };
  return setting_file([value] { return std::to_string(value()); },
                      [value](std::string_view text) {
                        const auto read = std::from_chars(text.begin(), text.end(), value());
                        require(read.ec == std::errc(), EINVAL);
                      });
}

// The link of a descriptor without a path, such as a pipe, points to a name in the same folder.
std::optional<MadeUpFile> descriptor_file(Process& process, std::string_view name) {
  Descriptors& descriptors = process.descriptors;
  if (descriptors.has(number_in(name))) {
    return made_up_link(descriptors.at(number_in(name)).file->description());
  }
  std::vector<std::string> names;
  for (int number = 0; number < descriptors.end(); ++number) {
    if (descriptors.has(number) && descriptors.at(number).file->description() == name) {
      return MadeUpFile{.open = descriptors.at(number).file};
    }
    if (descriptors.has(number)) {
      names.push_back(std::to_string(number));
    }
  }
  return name.empty() ? std::optional(made_up_folder(names)) : std::nullopt;
}

MadeUpFile name_file(Kernel& kernel, int id) {
  const auto name = [&kernel, id]() -> std::string& {
    require(kernel.find_thread(id) != nullptr, ESRCH);
    return kernel.find_thread(id)->name;
  };
  return setting_file(
      name, [name](std::string_view text) { name() = text.substr(0, Thread::kLongestName); });
}

std::optional<MadeUpFile> thread_file(Process& process, std::string_view rest) {
  const std::string_view name = take_name(rest);
  std::vector<std::string> names;
  for (const Thread& thread : process.threads) {
    if (names.emplace_back(std::to_string(thread.id)) == name) {
      return rest == "comm" ? name_file(process.kernel, thread.id) : plain_file(process, rest, {});
    }
  }
  return name.empty() ? std::optional(made_up_folder(names)) : std::nullopt;
}

}  // namespace

std::optional<MadeUpFile> file_of_process(Kernel& kernel, std::string_view rest) {
  const std::string_view folder = take_name(rest);
  if (const Thread* const thread = kernel.scheduler.running();
      folder == "thread-self" && thread != nullptr) {
    return made_up_link(std::to_string(thread->process.id) + "/task/" + std::to_string(thread->id));
  }
  Process* const process = folder == "self" ? kernel.current() : kernel.find(number_in(folder));
  if (process == nullptr) {
    return std::nullopt;
  }
  if (folder == "self" && rest.empty()) {
    return made_up_link(std::to_string(process->id));
  }
  const std::string_view name = take_name(rest);
  if (name == "fd" || name == "task") {
    return (name == "fd" ? descriptor_file : thread_file)(*process, rest);
  }
  if (!rest.empty()) {
    return std::nullopt;
  }
  return name == "oom_score_adj" ? oom_adjustment_file(kernel, process->id)
                                 : plain_file(*process, name, {"fd", "oom_score_adj", "task"});
}

}  // namespace guests::kernel
