#include "properties/engine/processes/hang_watch.h"

#include <dirent.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <ctime>
#include <fstream>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "properties/engine/processes/apart.h"

namespace traces {
namespace {

constexpr std::int64_t kLooksPerLimit = 10;
constexpr std::int64_t kBetweenLooksLeast_us = 10'000;

std::string proc_folder(pid_t process) { return "/proc/" + std::to_string(process); }

// Empty: the process has gone.
std::string proc_text(const std::string& path) {
  std::string text;
  std::ifstream file(path);
  std::getline(file, text, '\0');
  return text;
}

// The entries of a folder whose names are numbers.
std::vector<pid_t> proc_ids(const std::string& path) {
  std::vector<pid_t> ids;
  if (DIR* folder = opendir(path.c_str())) {
    while (const dirent* entry = readdir(folder)) {
      if (const long id = std::strtol(entry->d_name, nullptr, 10); id > 0) {
        ids.push_back(static_cast<pid_t>(id));
      }
    }
    closedir(folder);
  }
  return ids;
}

struct ProcStat {
  char state = '?';
  pid_t parent = 0;
};

// proc_pid_stat(5). The name before these fields may have any characters.
ProcStat proc_stat(const std::string& folder) {
  const std::string text = proc_text(folder + "/stat");
  ProcStat stat;
  std::istringstream(text.substr(text.rfind(')') + 1)) >> stat.state >> stat.parent;
  return stat;
}

std::vector<pid_t> proc_children(pid_t process) {
  std::vector<pid_t> children;
  if (access("/proc/thread-self/children", R_OK) != 0) {  // not every kernel has these lists
    children = proc_ids("/proc");
    std::erase_if(children,
                  [&](pid_t other) { return proc_stat(proc_folder(other)).parent != process; });
    return children;
  }
  const std::string threads = proc_folder(process) + "/task/";
  for (const pid_t thread : proc_ids(threads)) {
    std::istringstream list(proc_text(threads + std::to_string(thread) + "/children"));
    for (pid_t child = 0; list >> child;) {
      children.push_back(child);
    }
  }
  return children;
}

// The copies of guests (snapshot.h) and served jobs (fork_server.h) are no descendants of the
// process that they work for, but it has their pidfds. `own_group` has those that it only
// inherited.
std::vector<pid_t> proc_adopted(pid_t process, pid_t own_group) {
  constexpr std::string_view kField = "\nPid:";
  const std::string folder = proc_folder(process) + "/fdinfo/";
  std::vector<pid_t> adopted;
  for (const pid_t descriptor : proc_ids(folder)) {
    const std::string text = proc_text(folder + std::to_string(descriptor));
    if (const std::size_t at = text.find(kField); at != std::string::npos) {
      const auto other = static_cast<pid_t>(std::strtol(&text[at + kField.size()], nullptr, 10));
      if (other > 0 && getpgid(other) != own_group) {
        adopted.push_back(other);
      }
    }
  }
  return adopted;
}

std::vector<pid_t> proc_family(pid_t process) {
  std::vector<pid_t> family{process};
  for (std::size_t i = 0; i < family.size(); ++i) {
    const std::vector<pid_t> children = proc_children(family[i]);
    family.insert(family.end(), children.begin(), children.end());
  }
  return family;
}

std::vector<pid_t> proc_family_with_adopted(pid_t process) {
  const pid_t own_group = getpgid(process);
  std::vector<pid_t> members = proc_family(process);
  for (std::size_t i = 0; i < members.size(); ++i) {
    for (const pid_t adopted : proc_adopted(members[i], own_group)) {
      if (std::ranges::count(members, adopted) == 0) {
        std::ranges::copy(proc_family(adopted), std::back_inserter(members));
      }
    }
  }
  return members;
}

// In a frozen cgroup of version 2 a thread has the state S too, so the place where it waits tells.
bool thread_sleeps(const std::string& folder) {
  const char state = proc_stat(folder).state;
  if (state != 'S') {
    return state == 'Z';
  }
  const std::string place = proc_text(folder + "/wchan");
  return !place.starts_with("do_freezer_trap") && !place.starts_with("get_signal");
}

bool process_sleeps(pid_t process) {
  const std::string folder = proc_folder(process) + "/task/";
  const std::vector<pid_t> threads = proc_ids(folder);
  return !threads.empty() && std::ranges::all_of(threads, [&](pid_t thread) {
    return thread_sleeps(folder + std::to_string(thread));
  });
}

}  // namespace

std::int64_t processor_us_of(pid_t process) {
  clockid_t clock{};
  timespec taken{};
  if (clock_getcpuclockid(process, &clock) != 0 || clock_gettime(clock, &taken) != 0) {
    return 0;
  }
  return std::int64_t{taken.tv_sec} * 1'000'000 + taken.tv_nsec / 1000;
}

void kill_family(pid_t process) {
  for (const pid_t member : proc_family(process)) {
    kill(member, SIGKILL);
  }
}

HangWatch::HangWatch(pid_t process, std::int64_t limit_us, std::int64_t now_us,
                     std::function<std::int64_t(pid_t)> processor_us)
    : process_(process),
      limit_us_(limit_us),
      processor_us_(processor_us ? std::move(processor_us) : processor_us_of),
      looked_us_(now_us) {}

bool HangWatch::hangs(std::int64_t now_us) {
  if (processor_us_(process_) >= limit_us_) {
    return true;
  }
  const std::int64_t between_us = std::max(limit_us_ / kLooksPerLimit, kBetweenLooksLeast_us);
  if (now_us - looked_us_ < between_us) {
    return false;
  }
  const std::int64_t passed_us =
      std::min(now_us - std::exchange(looked_us_, now_us), 2 * between_us);
  std::map<pid_t, std::int64_t> used_us;
  bool asleep = true;
  for (const pid_t member : proc_family_with_adopted(process_)) {
    used_us[member] = processor_us_of(member);
    if (member != process_ && used_us[member] >= limit_us_) {
      return true;
    }
    asleep = asleep && process_sleeps(member);
  }
  slept_us_ = asleep && sleepers_ == used_us ? slept_us_ + passed_us : 0;
  sleepers_ = asleep ? std::optional(std::move(used_us)) : std::nullopt;
  return slept_us_ / kWaitsPerLimit >= limit_us_;
}

}  // namespace traces
