// The files of /proc and /sys that describe the machine and the container's cgroup, as proc(5) and
// Linux's documentation of cgroup v2 have them. Figures that the simulation does not have are 0.
#include <iomanip>
#include <sstream>

#include "simnet/guests/kernel/files/made_up.h"
#include "simnet/guests/kernel/kernel.h"

namespace guests::kernel {
namespace {

using TextsByName = std::initializer_list<std::pair<const char*, std::string>>;

void add_texts(FileMakers& files, const std::string& folder, TextsByName texts) {
  for (const auto& [name, text] : texts) {
    files[folder + "/" + name] = always(made_up_text(text.empty() ? text : text + "\n"));
  }
}

std::string all_processors() { return "0-" + std::to_string(kProcessors - 1); }

// `line` once for each processor, with its number in place of each #.
std::string for_each_processor(std::string_view line) {
  std::string text;
  for (int i = 0; i < kProcessors; ++i) {
    for (const char c : line) {
      text += c == '#' ? std::to_string(i) : std::string(1, c);
    }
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

MadeUpFile uptime(Kernel& kernel) {
  const auto seconds = kernel.machine.read(CLOCK_MONOTONIC) / std::chrono::seconds(1);
  return made_up_text(std::to_string(seconds) + ".00 0.00\n");
}

// Version 4 of RFC 9562.
MadeUpFile uuid_of(std::uint64_t high, std::uint64_t low) {
  std::ostringstream digits;
  digits << std::hex << std::setfill('0') << std::setw(16) << ((high & ~0xf000ULL) | 0x4000)
         << std::setw(16) << (low >> 2 | 1ULL << 63) << '\n';
  std::string text = digits.str();
  for (const std::size_t dash : {8, 13, 18, 23}) {
    text.insert(dash, "-");
  }
  return made_up_text(text);
}

MadeUpFile fresh_uuid(Kernel& kernel) {
  const std::uint64_t high = kernel.machine.random("guest");
  return uuid_of(high, kernel.machine.random("guest"));
}

MadeUpFile boot_id(Kernel& kernel) {
  return uuid_of(kernel.machine.lasting_random("guest.boot"), kernel.machine.starts());
}

void add_proc(FileMakers& files) {
  files["/proc/meminfo"] = always(memory_information());
  files["/proc/stat"] = statistics;
  files["/proc/uptime"] = uptime;
  files["/proc/mounts"] = always(made_up_link("self/mounts"));
  files["/proc/cpuinfo"] = always(made_up_text(for_each_processor(
      "processor\t: #\nmodel name\t: drawproof\ncpu MHz\t\t: 1000.000\nphysical id\t: 0\n"
      "core id\t\t: #\n\n")));
  add_texts(files, "/proc",
            {{"cgroups",
              "#subsys_name\thierarchy\tnum_cgroups\tenabled\ncpuset\t0\t1\t1\ncpu\t0\t1\t1\n"
              "cpuacct\t0\t1\t1\nblkio\t0\t1\t1\nmemory\t0\t1\t1\npids\t0\t1\t1"},
             {"cmdline", "ro quiet"},
             {"diskstats", ""},
             {"filesystems", "nodev\tsysfs\nnodev\ttmpfs\nnodev\tproc\nnodev\tcgroup2\n\text4"},
             {"loadavg", "0.00 0.00 0.00 1/1 1"},
             {"swaps", "Filename\tType\tSize\tUsed\tPriority"},
             {"version", "Linux version 6.1.0 (drawproof) #1 drawproof"},
             {"vmstat", "pgpgin 0\npgpgout 0\npswpin 0\npswpout 0\npgfault 0\npgmajfault 0"}});
}

void add_settings(FileMakers& files) {
  files["/proc/sys/kernel/hostname"] = [](Kernel& kernel) {
    return made_up_text(kernel.hostname() + "\n");
  };
  files["/proc/sys/kernel/random/uuid"] = fresh_uuid;
  files["/proc/sys/kernel/random/boot_id"] = boot_id;
  add_texts(files, "/proc/sys",
            {{"crypto/fips_enabled", "0"},
             {"fs/aio-max-nr", "65536"},
             {"fs/file-max", "9223372036854775807"},
             {"fs/file-nr", "0\t0\t9223372036854775807"},
             {"fs/inotify/max_queued_events", "16384"},
             {"fs/inotify/max_user_instances", "128"},
             {"fs/inotify/max_user_watches", "65536"},
             {"fs/nr_open", std::to_string(kMostDescriptors)},
             {"fs/pipe-max-size", "1048576"},
             {"kernel/cap_last_cap", std::to_string(Capabilities::kLast)},
             {"kernel/core_pattern", "core"},
             {"kernel/ngroups_max", "65536"},
             {"kernel/osrelease", "6.1.0"},
             {"kernel/ostype", "Linux"},
             {"kernel/pid_max", "4194304"},
             {"kernel/random/entropy_avail", "256"},
             {"kernel/shmall", "18446744073692774399"},
             {"kernel/shmmax", "18446744073692774399"},
             {"kernel/threads-max", "4096"},
             {"kernel/version", "#1 drawproof"},
             {"vm/max_map_count", "65530"},
             {"vm/mmap_min_addr", std::to_string(kLowestAddress)},
             {"vm/overcommit_memory", "1"},
             {"vm/swappiness", "60"},
             {"vm/zone_reclaim_mode", "0"}});
}

// The container is the root of its own namespace of cgroups, and has no limits.
void add_cgroup(FileMakers& files) {
  const std::string no_pressure =
      "some avg10=0.00 avg60=0.00 avg300=0.00 total=0\n"
      "full avg10=0.00 avg60=0.00 avg300=0.00 total=0";
  add_texts(files, "/sys/fs/cgroup",
            {{"cgroup.controllers", "cpuset cpu io memory pids"},
             {"cgroup.subtree_control", ""},
             {"cgroup.type", "domain"},
             {"cpu.max", "max 100000"},
             {"cpu.max.burst", "0"},
             {"cpu.pressure", no_pressure},
             {"cpu.stat",
              "usage_usec 0\nuser_usec 0\nsystem_usec 0\nnr_periods 0\nnr_throttled 0\n"
              "throttled_usec 0"},
             {"cpu.weight", "100"},
             {"cpuset.cpus", ""},
             {"cpuset.cpus.effective", all_processors()},
             {"cpuset.mems", ""},
             {"cpuset.mems.effective", "0"},
             {"io.pressure", no_pressure},
             {"io.stat", ""},
             {"memory.current", "0"},
             {"memory.events", "low 0\nhigh 0\nmax 0\noom 0\noom_kill 0"},
             {"memory.high", "max"},
             {"memory.low", "0"},
             {"memory.max", "max"},
             {"memory.min", "0"},
             {"memory.peak", "0"},
             {"memory.pressure", no_pressure},
             {"memory.stat", "anon 0\nfile 0\ninactive_file 0\nactive_file 0"},
             {"memory.swap.current", "0"},
             {"memory.swap.max", "max"},
             {"pids.max", "max"}});
  files["/sys/fs/cgroup/pids.current"] = [](Kernel& kernel) {
    return made_up_text(std::to_string(kernel.scheduler.threads().size()) + "\n");
  };
  files["/sys/fs/cgroup/cgroup.procs"] = [](Kernel& kernel) {
    std::string ids;
    for (const Process& process : kernel.processes) {
      ids += std::to_string(process.id) + "\n";
    }
    return made_up_text(ids);
  };
}

void add_hardware(FileMakers& files) {
  add_texts(files, "/sys/devices/system",
            {{"clocksource/clocksource0/available_clocksource", "tsc"},
             {"clocksource/clocksource0/current_clocksource", "tsc"},
             {"cpu/online", all_processors()},
             {"cpu/possible", all_processors()},
             {"cpu/present", all_processors()}});
  for (int i = 0; i < kProcessors; ++i) {
    add_texts(files, "/sys/devices/system/cpu/cpu" + std::to_string(i) + "/topology",
              {{"core_id", std::to_string(i)},
               {"physical_package_id", "0"},
               {"thread_siblings_list", std::to_string(i)}});
  }
  add_texts(files, "/sys/kernel/mm/transparent_hugepage",
            {{"defrag", "always defer defer+madvise madvise [never]"},
             {"enabled", "always madvise [never]"},
             {"hpage_pmd_size", "2097152"},
             {"khugepaged/max_ptes_none", "511"}});
  files["/sys/block"] = files["/sys/dev/block"] = files["/sys/kernel/security"] =
      always(made_up_folder({}));
}

}  // namespace

void add_system_files(FileMakers& files) {
  add_proc(files);
  add_settings(files);
  add_cgroup(files);
  add_hardware(files);
}

}  // namespace guests::kernel
