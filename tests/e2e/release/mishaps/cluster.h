// A cluster on six machines, whose volumes can fail to mount and which can be replaced by a
// restore.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/e2e/release/installation.h"
#include "traces/trial/run.h"

namespace mishaps {

using Names = std::vector<std::string>;

inline constexpr const char* kFront = "front";  // has the edge, and all servers that store nothing
inline constexpr const char* kProvider = "provider";
inline const Names kLedgers{"ledger-1", "ledger-2", "ledger-3"};

class Cluster {
 public:
  Cluster(trial::Run& run, std::string drawproof, const release::Installation& installation,
          bool has_provider);

  // `drawproof` with these words, and with the deployment and keys of the operators.
  guests::Program command(Names words) const;
  const std::string& drawproof() const { return drawproof_; }
  bool has_provider() const { return provider_ != nullptr; }
  const Names& ledgers() const { return ledgers_; }

  // All of these kill the process. The first one starts it again with a new, empty folder.
  void unmount(const std::string& machine);
  void mount_again(const std::string& machine);
  void stop_all();
  // Goes on with one ledger, from the files of a restored folder, by their paths below it.
  void go_on_from(const release::Files& restored);

  // Whether the machine has printed these words since it was last started by one of the above.
  bool has_said(const std::string& machine, std::string_view words) const;
  // The data folder of a machine, with `to` in place of its path.
  release::Files folder_of(const std::string& machine, const std::string& to) const;
  release::Files folder_of_provider() const;
  // Sends SIGTERM to each server, for good.
  void terminate();
  bool is_down() const;

 private:
  struct Machine {
    simnet::Host* host = nullptr;
    Names sites;
    std::string folder = {};
    std::string unmounted = {};     // the folder before that one
    release::Files delivered = {};  // to be put on its disk at its next start
    bool serves = true;
    std::string said = {};
  };

  void add_provider();
  std::shared_ptr<void> start(Machine& machine, simnet::Host& host);
  void restart(Machine& machine, std::string folder);
  std::string new_folder();
  release::Files keys_of(const Names& sites) const;

  trial::Run& run_;
  const std::string drawproof_;
  const release::Installation& installation_;
  std::map<std::string, Machine> machines_;
  simnet::Host* provider_ = nullptr;
  Names ledgers_ = kLedgers;
  std::string secrets_;
  int restores_ = 0;
  int folders_ = 0;
};

}  // namespace mishaps
