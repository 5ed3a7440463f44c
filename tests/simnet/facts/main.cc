// `facts GROUP` prints one line for each fact of the group, and `facts` lists the groups.
// What the simulated kernel lacks on purpose is left out: permissions, MSG_OOB, IPv6 addresses and
// ICMP.
#include <ftw.h>

#include "tests/simnet/facts/facts.h"

namespace facts {
namespace {

struct Group {
  const char* name;
  void (*tell)();
};

constexpr Group kGroups[] = {{"tcp", tell_tcp},
                             {"udp_and_local", tell_udp_and_local},
                             {"waits", tell_waits},
                             {"descriptors", tell_descriptors},
                             {"files", tell_files},
                             {"signals", tell_signals},
                             {"threads", tell_threads},
                             {"clocks", tell_clocks},
                             {"memory", tell_memory},
                             {"bad_arguments", tell_bad_arguments},
                             {"processes", tell_processes},
                             {"sharing", tell_sharing},
                             {"names", tell_names},
                             {"system", tell_system}};

// Test runners pass on descriptors and blocked signals, and some close the standard input.
void forget_inheritance() {
  for (int number = 3; number < 1024; ++number) {
    close(number);
  }
  close(STDIN_FILENO);
  must(open("/dev/null", O_RDONLY));
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  std::signal(SIGPIPE, SIG_IGN);
}

int remove_entry(const char* path, const struct stat*, int, FTW*) { return std::remove(path); }

int run_group(const Group& group) {
  forget_inheritance();
  char folder[] = P_tmpdir "/facts-XXXXXX";
  if (mkdtemp(folder) == nullptr || chdir(folder) != 0) {
    std::perror(folder);
    return 1;
  }
  group.tell();
  must(chdir("/"));
  say("removing the working folder", nftw(folder, remove_entry, 8, FTW_DEPTH | FTW_PHYS));
  return 0;
}

}  // namespace
}  // namespace facts

int main(int count, char** arguments) {
  for (const facts::Group& group : facts::kGroups) {
    if (count == 1) {
      std::puts(group.name);
    } else if (std::strcmp(arguments[1], group.name) == 0) {
      return facts::run_group(group);
    }
  }
  if (count > 1) {
    std::fprintf(stderr, "There is no group '%s'.\n", arguments[1]);
    return 2;
  }
  return 0;
}
