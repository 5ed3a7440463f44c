// A service sees what it would see in a container.
#ifdef __x86_64__
#include <filesystem>

#include "tests/traces/compose/compose_command.h"

namespace compose_command_test {
namespace {

using Container = ComposeCommand;

TEST_F(Container, AServerThatTrustsItsPidFileIsCaught) {
  top_ = "x-drawproof: {duration: 20s, faults: [crash]}\n";
  const std::string script = R"sh(
      if [ -f /pid ] && kill -0 "$(cat /pid)"; then echo "it runs already, as $(cat /pid)"; exit 1; fi
      echo $$ >/pid; exec sleep 999)sh";
  add("app", script, "healthcheck: {test: 'true'}");
  expect_of_seeds(1, {"12 of 12 seeds", "it runs already, as 1"});
}

TEST_F(Container, AServerThatAlsoStoresTheTimeOfItsStartIsNot) {
  top_ = "x-drawproof: {duration: 20s, faults: [crash]}\n";
  add("app", R"sh(own="$$ $(cut -d ' ' -f 22 /proc/$$/stat)"
                  [ "$own" != "$(cat /lock)" ] || exit 1; echo "$own" >/lock; exec sleep 999)sh",
      "healthcheck: {test: 'true'}");
  expect_of_seeds(0);
}

TEST_F(Container, WhatDockerForbidsFailsAndOrdinaryToolsMeetNoGap) {
  client("a", R"sh(runuser -u nobody -- id -u; ps aux; unshare --mount true
      perl -e 'syscall(425, 1, 0); print "io_uring_setup: $!\n"')sh");
  const Ended ended = expect_calm(0, {"65534", "unshare failed: Operation not permitted",
                                      "io_uring_setup: Operation not permitted"});
  EXPECT_FALSE(has(ended.out, "gap of the simulation"));
}

TEST_F(Container, ProcessOneIgnoresSignalsWithoutAHandlerAndInheritsOrphans) {
  client("a", R"sh(kill $$; kill -KILL $$; kill -STOP $$; echo $$ of $PPID lives
                   (sleep 5 & echo $! >/orphan); grep PPid /proc/$(cat /orphan)/status
                   trap 'echo handled' TERM; kill $$)sh");
  expect_calm(0, {"1 of 0 lives", "PPid: 1", "handled"});
}

TEST_F(Container, WithAnInitTheProgramIsAnOrdinaryProcess) {
  add("a", "echo $$ of $PPID; kill $$; echo lives", "init: true, x-drawproof: {role: client}");
  EXPECT_FALSE(has(expect_calm(5, {"2 of 1", "Terminated"}).out, "lives"));
}

TEST_F(Container, AnAbortOfProcessOneIsStillCalledSo) {
  client("a", "exec /usr/bin/python3 -S -c 'import os; os.abort()'");
  expect_calm(5, {"abort() was called"});
}

TEST_F(Container, ARestartSendsTheStopSignalAndKillsWhoIgnoresIt) {
  top_ = "x-drawproof: {duration: 20s, faults: [restart]}\n";
  const std::string script =
      "echo starts; trap 'echo gets USR1; exit' USR1; while :; do sleep 9 & wait; done";
  add("app", script, "stop_signal: SIGUSR1");
  expect({"test", "compose.yaml", "--seed", "1"}, 0, {"starts", "gets USR1", "starts"});
  services_.clear();
  add("app", script);
  const Ended ended =
      expect({"test", "compose.yaml", "--seed", "1"}, 0, {"starts", "FAULT", "starts"});
  EXPECT_FALSE(has(ended.out, "gets USR1"));
}

TEST_F(Container, RootHasDockersCapabilitiesAndCanDropThem) {
  client("a", R"sh(grep CapEff /proc/self/status
      setpriv --reuid=nobody --regid=nogroup --clear-groups --nnp --inh-caps=-all \
        --bounding-set=-all sh -c 'id; grep -E "Cap(Eff|Bnd)|NoNew" /proc/self/status
                                   setpriv --reuid=0 true || echo no way back')sh");
  expect_calm(
      0, {"00000000a80425fb", "uid=65534(nobody) gid=65534(nogroup) groups=65534(nogroup)",
          "CapEff: 0000000000000000", "CapBnd: 0000000000000000", "NoNewPrivs: 1", "no way back"});
}

TEST_F(Container, TheFileChoosesCapabilitiesAndGroups) {
  add("a", "id -G; grep CapEff /proc/self/status; ! setpriv --reuid=1 true",
      "cap_drop: [ALL], cap_add: [cap_kill], group_add: [77, daemon, new], "
      "x-drawproof: {role: client}");
  expect_calm(0, {"\"0 1 77 60999\"", "0000000000000020"});
  services_ = "  a: {command: 'true', cap_add: [FLY]}\n";
  expect_calm(2, {"line 2", "expected ALL, or a capability"});
  services_ = "  a: {command: 'true', stop_signal: SIGH}\n";
  expect_calm(2, {"line 2", "expected a signal"});
}

TEST_F(Container, ItHasTheUsualFiles) {
  client("a", R"sh(set -e
      cat /proc/self/cgroup /sys/fs/cgroup/cpu.max; grep cgroup2 /proc/self/mountinfo
      grep 'open files' /proc/self/limits; stat -f -c %T /sys/fs/cgroup; grep ' a$' /etc/hosts
      test ! -w /sys/fs/cgroup/memory.pressure
      echo 500 >/proc/self/oom_score_adj; cat /proc/self/oom_score_adj /sys/class/net/eth0/address
      test $(cat /proc/sys/kernel/random/uuid) != $(cat /proc/sys/kernel/random/uuid))sh");
  const Ended ended = expect_calm(0, {"0::/", "max 100000", "/sys/fs/cgroup ro", "1024",
                                      "cgroup2fs", "10.0.0.1 a", "\"500\"", "02:42:0a:00:00:01"});
  EXPECT_FALSE(has(ended.out, "gap of the simulation")) << ended.out;
}

// Either would let MariaDB believe that a store to its mapped log needs no sync.
TEST_F(Container, ItsDiskIsNeitherSharedMemoryNorPersistentMemory) {
  client("a", R"sh(echo text | tee /log /dev/shm/log; echo $(stat -c %d /log /dev/shm /dev/shm/log)
      /usr/bin/python3 -S -c 'import mmap, os
validate, sync = 3, 0x80000; mmap.mmap(os.open("/log", os.O_RDWR), 0, validate | sync)' || true)sh");
  expect_calm(0, {"\"1 2 2\"", "Operation not supported"});
}

TEST_F(Container, ItListsItsInterfacesAndListeners) {
  client("a", R"sh(set -e; ip -brief address; ip route; ip -brief link show eth0
      /usr/bin/python3 -S -c 'import socket; server = socket.create_server(("", 80)); print(open("/proc/net/tcp").read())')sh");
  expect_calm(0, {"127.0.0.1/8", "eth0", "10.0.0.1/8", "10.0.0.0/8 dev eth0", "02:42:0a:00:00:01",
                  "00000000:0050 00000000:0000 0A"});
}

TEST_F(Container, AFolderOfOneRootAndALinkOfAnotherAreJoined) {
  std::filesystem::create_directories(folder_.file("root/lib"));
  folder_.write("root/lib/note", "hello\n");
  client("a", "cat /lib/note");
  for (const std::string roots : {"./root, /", "/, ./root"}) {
    top_ = "x-drawproof: {root: [" + roots + "]}\n";
    expect_calm(0, {"\"hello\""});
  }
}

TEST_F(Container, AFailureAfterAGapOfTheSimulationSaysSo) {
  client("a", "cat /proc/zoneinfo");
  expect_of_seeds(1,
                  {"a gap of the simulation may be the cause: for a, /proc/zoneinfo is missing"});
  folder_.write("a.sh", "/usr/bin/python3 -S -c 'import os; os.pidfd_open(1)'");
  expect_calm(1, {"VIOLATED", "pidfd_open() answers ENOSYS"});
  folder_.write("a.sh", "ls -l /proc/99 /dev/nothing /sys/fs/cgroup/memory/memory.limit_in_bytes");
  EXPECT_FALSE(has(expect_calm(1, {}).out, "gap of the simulation"));
}

}  // namespace
}  // namespace compose_command_test
#endif
