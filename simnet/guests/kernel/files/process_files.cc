// The folder of a process in /proc, as proc(5) describes it. Figures that the simulation does not
// have are 0.
#include <iomanip>
#include <sstream>

#include "simnet/guests/kernel/files/made_up.h"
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

int parent_id(const Process& process) { return process.parent == nullptr ? 1 : process.parent->id; }

std::string stat_of(const Process& process) {
  std::ostringstream line;
  line << process.id << " (" << process.name() << ") " << state_of(process).front() << ' '
       << parent_id(process) << ' ' << process.process_group << ' ' << process.session
       << " 0 -1 0 0 0 0 0 " << process.processor_time / std::chrono::milliseconds(10)
       << " 0 0 0 20 0 " << process.threads.size();
  for (int field = 21; field <= 52; ++field) {
    line << " 0";
  }
  return line.str() + "\n";
}

std::string status_of(const Process& process) {
  std::ostringstream lines;
  lines << "Name:\t" << process.name() << "\nState:\t" << state_of(process) << "\nTgid:\t"
        << process.id << "\nPid:\t" << process.id << "\nPPid:\t" << parent_id(process);
  for (const auto& [name, ids] :
       {std::pair("\nUid:\t", process.user), {"\nGid:\t", process.group}}) {
    lines << name << ids.real << '\t' << ids.effective << '\t' << ids.saved << '\t'
          << ids.effective;
  }
  lines << "\nVmSize:\t0 kB\nVmRSS:\t0 kB\nThreads:\t" << process.threads.size() << '\n';
  return lines.str();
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
  return made_up_device(
      {[name, told = false](std::span<char> into) mutable {
         const bool is_told = into.empty() || std::exchange(told, true);
         return is_told ? 0 : static_cast<long>((name() + "\n").copy(into.data(), into.size()));
       },
       [name](std::string_view text) { name() = text.substr(0, Thread::kLongestName); }});
}

std::optional<MadeUpFile> thread_file(Process& process, std::string_view rest) {
  const std::string_view name = take_name(rest);
  std::vector<std::string> names;
  for (const Thread& thread : process.threads) {
    if (names.emplace_back(std::to_string(thread.id)) == name && (rest.empty() || rest == "comm")) {
      return rest.empty() ? made_up_folder({"comm"}) : name_file(process.kernel, thread.id);
    }
  }
  return name.empty() ? std::optional(made_up_folder(names)) : std::nullopt;
}

}  // namespace

std::optional<MadeUpFile> file_of_process(Kernel& kernel, std::string_view rest) {
  const std::string_view folder = take_name(rest);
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
  using Of = const Process&;
  static const std::map<std::string, MadeUpFile (*)(Of), std::less<>> kFiles{
      {"cmdline", [](Of it) { return made_up_text(with_zeros(it.arguments)); }},
      {"comm", [](Of it) { return made_up_text(it.name() + "\n"); }},
      {"cwd", [](Of it) { return made_up_link(it.working_folder->path); }},
      {"environ", [](Of it) { return made_up_text(with_zeros(it.environment)); }},
      {"exe", [](Of it) { return made_up_link(it.program_file); }},
      {"maps", [](Of it) { return made_up_text(it.memory ? maps_of(*it.memory) : ""); }},
      {"stat", [](Of it) { return made_up_text(stat_of(it)); }},
      {"statm", [](Of) { return made_up_text("0 0 0 0 0 0 0\n"); }},
      {"status", [](Of it) { return made_up_text(status_of(it)); }}};
  if (!name.empty()) {
    const auto found = kFiles.find(name);
    return found != kFiles.end() && rest.empty() ? std::optional(found->second(*process))
                                                 : std::nullopt;
  }
  std::vector<std::string> names{"fd", "task"};
  for (const auto& [each, make] : kFiles) {
    names.push_back(each);
  }
  return made_up_folder(names);
}

}  // namespace guests::kernel
