// What the machines of a project get in one run: their addresses and names, and programs that are
// connected to the bank, to shared folders, and to whatever watches them.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>

#include "traces/compose/bank_watch.h"
#include "traces/compose/client_retries.h"
#include "traces/compose/head_start.h"
#include "traces/compose/observed.h"
#include "traces/compose/quiet_periods.h"
#include "traces/compose/replica.h"
#include "traces/compose/reports.h"
#include "traces/compose/tls_access.h"

namespace compose {

class Containers {
 public:
  // The other parts of the scene that a program is connected to.
  struct Watchers {
    Reports& reports;
    HeadStart& head_start;
    QuietPeriods& quiet;
    ClientRetries& retries;
    Observed* observed = nullptr;
  };

  // Ownership: all that is referred to outlives it.
  Containers(trial::Run& run, const Project& project, Replicas& replicas,
             const TlsLinks& declined_tls, const Watchers& watchers)
      : run_(run),
        project_(project),
        replicas_(replicas),
        watchers_(watchers),
        bank_watch_(run),
        database_tls_(replicas, declined_tls) {}

  // Call it when all replicas have their machines.
  void set_up_network();
  guests::Program program_of(Replica& replica, const std::function<void(int code)>& on_exit);

  const BankWatch& bank_watch() const { return bank_watch_; }
  const DatabaseTls& database_tls() const { return database_tls_; }
  const std::set<std::string>& opened_files() const { return opened_; }  // real ones

 private:
  void set_addresses();
  void set_names();
  void forward_published_ports(guests::Program& program) const;
  void connect(Replica& replica, guests::Program& program);

  trial::Run& run_;
  const Project& project_;
  Replicas& replicas_;
  const Watchers watchers_;
  TlsAccess tls_access_;
  BankWatch bank_watch_;
  DatabaseTls database_tls_;
  const std::shared_ptr<guests::SharedFolders> shared_folders_ = guests::make_shared_folders();
  std::set<std::string> opened_;
};

}  // namespace compose
