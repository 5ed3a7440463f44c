#include "tests/simnet/programs/systems.h"

namespace programs {
namespace {

using enum faults::Kind;
using Words = std::vector<std::string>;
using Kinds = std::vector<faults::Kind>;

const Kinds kOfProcesses{crash, restart, pause, kill_process, pause_process, partition, reset};
const Kinds kWithPower{crash,     restart, pause,      kill_process, pause_process,
                       partition, reset,   power_loss, power_cut};

guests::Program command(const std::string& file, Words arguments) {
  return {.file = file,
          .arguments = std::move(arguments),
          .environment = Words{"PATH=/usr/sbin:/usr/bin", "LANG=C.UTF-8", "HOME=/data"},
          .files = {{"/data/", ""}},
          .sync_keeps_name = true,
          .roots = {PROGRAMS_FILES, PROGRAMS_FOLDER "/packages", "/"}};
}

guests::Program python(const std::string& script, Words arguments = {}) {
  arguments.insert(arguments.begin(), {"-B", "-u", "/trial/" + script});
  return command("/usr/bin/python3", std::move(arguments));
}

System pipeline(guests::Program shell) {
  return {"a pipeline that succeeds gives its whole result",
          {{"server", std::move(shell)}},
          {},
          kWithPower};
}

System store(guests::Program server, Kinds kinds = kWithPower) {
  return {"what was acknowledged stays",
          {{"server", std::move(server)}},
          {{"client", python("store_client.py")}},
          std::move(kinds)};
}

System postgres(const std::string& setting) {
  System system{"a commit that was acknowledged stays",
                {{"server", command("/trial/postgres.sh", {"-c", setting})}},
                {{"client", python("postgres_client.py")}},
                kWithPower};
  system.disk.sector_writes = simnet::SectorWrites::atomic;  // it overwrites pg_control in place
  return system;
}

// Each machine has a Sentinel, as in the "basic setup with three boxes" of its documentation.
System sentinel(Kinds kinds) {
  System system{"a write that was acknowledged stays",
                {},
                {{"client", python("sentinel_client.py")}},
                std::move(kinds),
                20,
                20};
  for (const char* const role : {"primary", "replica", "witness"}) {
    system.servers[role] = command("/trial/sentinel.sh", {role});
  }
  return system;
}

System etcd(const std::string& file, int members, Kinds kinds) {
  System system{"the history is linearizable", {}, {}, std::move(kinds)};
  system.disk.sync_cost = std::chrono::milliseconds(10);  // as a spinning disk
  // It recognises an unfinished record by a sector of zeros, and takes a torn sector for damage.
  system.disk.sector_writes = simnet::SectorWrites::atomic;
  Words names;
  std::string cluster;
  for (int i = 1; i <= members; ++i) {
    const std::string& name = names.emplace_back("etcd-" + std::to_string(i));
    cluster += (i == 1 ? "" : ",") + name + "=http://" + name + ":2380";
  }
  for (const std::string& name : names) {
    system.servers[name] =
        command(file, {"--name", name, "--data-dir", "/data/etcd", "--initial-cluster", cluster,
                       "--listen-peer-urls", "http://0.0.0.0:2380", "--listen-client-urls",
                       "http://0.0.0.0:2379", "--initial-advertise-peer-urls",
                       "http://" + name + ":2380", "--advertise-client-urls",
                       "http://" + name + ":2379", "--logger", "zap", "--log-level", "error"});
  }
  for (const char* const name : {"client-1", "client-2"}) {
    system.clients[name] = python("etcd_client.py", names);
  }
  return system;
}

}  // namespace

std::map<std::string, System> all_systems() {
  guests::Program nginx = command("/usr/sbin/nginx", {"-e", "stderr", "-c", "/trial/nginx.conf"});
  nginx.user = nginx.group = 0;  // its workers give that up
  const Kinds of_one_member{crash, power_loss, power_cut};
  return {{"bash", pipeline(command("/trial/pipeline.sh", {}))},
          {"busybox", pipeline(command("/usr/bin/busybox", {"sh", "/trial/pipeline.sh"}))},
          {"python", store(python("store.py"))},
          {"node", store(command("/usr/bin/node", {"/trial/store.js"}))},
          {"nginx", store(nginx, kOfProcesses)},  // which never syncs an upload
          {"postgres", postgres("fsync=on")},
          {"postgres-no-fsync", postgres("fsync=off")},
          {"postgres-async", postgres("synchronous_commit=off")},
          {"sentinel", sentinel({partition})},
          {"sentinel-calm", sentinel({})},
          {"etcd", etcd("/usr/bin/etcd", 3,
                        {crash, restart, pause, partition, one_way, reset, power_loss, power_cut})},
          {"etcd-calm", etcd("/usr/bin/etcd", 3, {})},
          {"etcd-alone", etcd("/usr/bin/etcd", 1, of_one_member)},
          {"etcd-14370", etcd(PROGRAMS_FOLDER "/etcd-3.4.16/bin/etcd", 1, of_one_member)}};
}

}  // namespace programs
