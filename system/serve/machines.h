// An example of lottery::Machines for those who run a lottery: the "machines" of spare app servers
// are processes on this computer. For a provider of real machines, start() would rent one whose
// image runs the same command, and stop() would end the service and give the machine back.
#pragma once

#include <sys/types.h>

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "system/lottery/machines/machines.h"

namespace serve {

class LocalMachines final : public lottery::Machines {
 public:
  // The command line that runs a site.
  using Command = std::function<std::vector<std::string>(const std::string& site)>;

  explicit LocalMachines(Command command) : command_(std::move(command)) {}
  // The processes are asked to end (SIGTERM), as they are when this process dies.
  ~LocalMachines() override;
  LocalMachines(const LocalMachines&) = delete;
  LocalMachines& operator=(const LocalMachines&) = delete;

  void start(const std::string& site) override;
  void stop(const std::string& site) override;
  bool runs(const std::string& site) const override;

 private:
  const Command command_;
  mutable std::map<std::string, pid_t> processes_;
};

// For the process that runs such a site itself.
class ThisMachine final : public lottery::Machines {
 public:
  void start(const std::string&) override {}
  void stop(const std::string&) override {}
  bool runs(const std::string&) const override { return true; }
};

}  // namespace serve
