// Empty folders look the same before a first start and after volumes have failed to mount. A ledger
// that began again would sell the same tickets twice, and reuse the ids for which the bank has
// charged. So those who keep records are asked before a bootstrap.
#pragma once

#include <boost/describe.hpp>
#include <set>
#include <string>
#include <vector>

#include "system/env/env.h"
#include "system/lottery/protocol/events.h"

namespace lottery {

struct RecordKeeper {
  std::string name;                    // for people
  std::vector<env::Endpoint> servers;  // any of them answers at kRecordsPath
};

// A new ledger waits for a keeper that has not answered for some seconds. For operators.
struct BootstrapWaits {
  static constexpr std::string_view kEventName = "ledger.bootstrap_waits";
  std::string keeper;
};
BOOST_DESCRIBE_STRUCT(BootstrapWaits, (), (keeper))

class BootstrapGuard {
 public:
  // `tolerates_another`: the operator has said that another lottery's records are no obstacle.
  BootstrapGuard(env::Env& env, std::vector<RecordKeeper> keepers, bool tolerates_another);

  // True when every keeper has said that it holds nothing. If one holds something, the process ends
  // with the reason (Env::fail_stop).
  env::awaitable<bool> allows();

 private:
  env::Env& env_;
  const std::vector<RecordKeeper> keepers_;
  const bool tolerates_another_;
  const env::Instant is_patient_until_;
  std::set<std::string> missed_;  // and reported
};

}  // namespace lottery
