// Notices when a running world's databases commit a change: at the moment at which a server
// confirms it, or at which SQLite has written it. It changes nothing in the run.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "simnet/calls/call.h"
#include "simnet/world.h"

namespace rows {

struct Commit {
  simnet::HostId host = 0;
  std::uint64_t connection = 0;       // 0 for SQLite
  std::set<std::string> tables = {};  // that its statements name; empty: it may have written any
  std::size_t first_write = calls::kNone;  // a call
};

class Commits {
 public:
  // `skipped`: as for find_stores(). Ownership: the references outlive it, and `calls` may grow.
  Commits(simnet::World& world, const std::vector<calls::Call>& calls,
          std::set<simnet::HostId> skipped);

  // Those since the last call. Call it before each event.
  std::vector<Commit> take_new();

 private:
  struct Files {
    std::uint64_t activity = 0;
    std::uint64_t version = 0;
  };

  void add_of_servers(std::vector<Commit>& commits);
  static bool has_new_version(const simnet::Disk& disk, Files& files);

  simnet::World& world_;
  const std::vector<calls::Call>& calls_;
  const std::set<simnet::HostId> skipped_;
  std::size_t next_call_ = 0;
  std::vector<std::size_t> writes_;                    // whose transactions have not ended
  std::map<std::uint64_t, std::size_t> latest_calls_;  // by connection
  std::uint64_t packets_ = 0;
  std::set<simnet::HostId> servers_;
  std::map<simnet::HostId, Files> files_;
};

}  // namespace rows
