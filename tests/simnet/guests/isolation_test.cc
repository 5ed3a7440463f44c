// Nothing of the real machine makes two runs differ, and nothing of a guest reaches that machine.
#include <arpa/inet.h>
#include <cpuid.h>
#include <gtest/gtest.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <x86intrin.h>

#include <filesystem>
#include <fstream>
#include <future>
#include <sstream>

#include "properties/engine/processes/apart.h"
#include "simnet/guests/kernel/memory/instructions.h"
#include "tests/simnet/guests/hosts.h"
#include "tests/support/directories.h"

namespace guests_test {
namespace {

guests::Program prober(std::vector<std::string> arguments) {
  return {support::build_directory() + "/prober.guest", std::move(arguments)};
}

std::string first_line_of(const std::string& path) {
  std::string line;
  std::getline(std::ifstream(path), line);
  return line;
}

std::vector<pid_t> real_children() {
  std::istringstream list(first_line_of("/proc/thread-self/children"));
  return {std::istream_iterator<pid_t>(list), {}};
}

TEST(Isolation, AddressesIdsAndClocksFollowFromTheSeed) {
  const std::string printed = Hosts({prober({"entropy"}), prober({"entropy"})}).printed;
  const auto again = [] { return Hosts({prober({"entropy"}), prober({"entropy"})}).printed; };
  EXPECT_EQ(traces::Apart(again).wait(), printed);
  std::map<std::string, std::set<std::string>> of_hosts;
  std::istringstream lines(printed);
  for (std::string name, rest; lines >> name && std::getline(lines, rest);) {
    of_hosts[name].insert(rest);
  }
  for (const char* const name : {"random", "id", "wall", "steady", "counter"}) {
    EXPECT_EQ(of_hosts[name].size(), 2U) << name << " must differ between hosts";
  }
  EXPECT_TRUE(printed.ends_with(" 1 0\n")) << "the counter rises, on processor 0: " << printed;
}

// Only some processors can make CPUID fault, so this calls what answers it.
TEST(Isolation, CpuidDeniesRandomNumbers) {
  using namespace guests::kernel;
  Registers registers;
  registers[REG_RAX] = 1;
  emulate(Instruction::cpuid, registers, 0);
  EXPECT_EQ(registers[REG_RCX] & bit_RDRND, 0);
  EXPECT_NE(registers[REG_RDX] & bit_SSE2, 0);
  EXPECT_EQ(registers[REG_RIP], 2);
}

// Otherwise a seed would run differently on the processors that can make CPUID fault.
TEST(Isolation, CpuidChangesNothingInARun) {
  const std::string printed = Hosts({prober({"clocks", "plain"})}).printed;
  EXPECT_NE(printed, "");
  EXPECT_EQ(Hosts({prober({"clocks", "cpuid"})}).printed, printed);
}

TEST(Isolation, CodeOfUsersMayStartProgramsAndThreadsAndAskTheProcessor) {
  const auto ask_processor = [] { return __get_cpuid_max(0, nullptr) > 0 && __rdtsc() > 0; };
  guests::Program program = shell("echo 1; echo 2; echo 3");
  std::vector<bool> results;
  program.on_output = [&](simnet::Host& /*host*/, std::string_view text) {
    results.push_back(text == "1\n"   ? std::system("exit 0") == 0
                      : text == "2\n" ? std::async(std::launch::async, ask_processor).get()
                                      : ask_processor());
  };
  simnet::World world(1);
  simnet::Host& host = world.add_host({"host", "here"});
  host.set_program(guests::run(program));
  host.boot();
  world.run_until(simnet::Time(std::chrono::seconds(1)));
  EXPECT_EQ(results, std::vector<bool>(3, true));
}

TEST(Isolation, AGuestChangesNoRealFileAndReachesNoRealPort) {
  const std::string path = testing::TempDir() + "isolation-" + std::to_string(getpid());
  std::ofstream(path) << "original";
  const int listener = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  socklen_t size = sizeof address;
  auto* const raw = reinterpret_cast<sockaddr*>(&address);
  ASSERT_TRUE(bind(listener, raw, size) == 0 && listen(listener, 1) == 0 &&
              getsockname(listener, raw, &size) == 0);
  const std::string port = std::to_string(ntohs(address.sin_port));
  const Hosts hosts(
      {shell("cat " + path + "; echo; '" + support::build_directory() + "/prober.guest' escape " +
             path + " " + port + "; cat " + path + ".new")});
  EXPECT_EQ(hosts.printed, "original\nwrite 7\nlink 0\nunlink 0\nconnect ECONNREFUSED\nchanged");
  EXPECT_EQ(first_line_of(path), "original");
  EXPECT_FALSE(std::filesystem::exists(path + ".new"));
  EXPECT_LT(accept(listener, nullptr, nullptr), 0);
  close(listener);
  std::filesystem::remove(path);
}

TEST(Isolation, AGuestThatOverwritesItsChannelEndsAlone) {
  Hosts hosts({prober({"damage"}), shell("sleep 29; echo lives")});
  EXPECT_FALSE(hosts.world.aborts().empty());
  EXPECT_NE(hosts.printed.find("lives\n"), std::string::npos);
}

TEST(Isolation, AStubThatIsKilledFromOutsideIsACrashOfItsGuest) {
  Hosts hosts({situation("discard")});
  ASSERT_EQ(real_children().size(), 1U);
  kill(real_children().front(), SIGKILL);
  hosts.later();
  ASSERT_EQ(hosts.world.aborts().size(), 1U);
  EXPECT_TRUE(hosts.world.aborts()[0].what.starts_with("killed by a signal: Killed"));
  EXPECT_EQ(hosts.first().incarnation(), 2U);
}

TEST(Isolation, NoStubOutlivesItsWorldOrAKilledSimulator) {
  const guests::Program family = shell("sleep 100 | sleep 100");
  EXPECT_EQ((Hosts({family}), real_children().size()), 3U);
  EXPECT_TRUE(real_children().empty());
  const auto as_init = [&] {
    prctl(PR_SET_CHILD_SUBREAPER, 1);
    traces::start_child([&](int) { Hosts({family}), raise(SIGKILL); });
    int killed = 0;
    for (int status = 0; wait(&status) > 0;) {  // which a survivor would block
      killed += WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL ? 1 : 0;
    }
    return std::to_string(killed);
  };
  EXPECT_EQ(traces::Apart(as_init, 5).wait(), "4");
}

TEST(Isolation, GuestsNeedNeitherRootNorTheRightToTrace) {
  const auto restricted = [] {
    std::vector<sock_filter> filter{BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr))};
    for (const unsigned number :
         {SYS_ptrace, SYS_process_vm_readv, SYS_process_vm_writev, SYS_perf_event_open}) {
      filter.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, number, 0, 1));
      filter.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM));
    }
    filter.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW));
    const sock_fprog program{static_cast<unsigned short>(filter.size()), filter.data()};
    const bool is_restricted = (geteuid() != 0 || setuid(65'534) == 0) &&
                               prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
                               prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
    return is_restricted ? Hosts({shell("echo works | cat")}).printed : "not restricted";
  };
  EXPECT_EQ(traces::Apart(restricted, 20).wait(), "works\n");
}

}  // namespace
}  // namespace guests_test
