// S78: an address or a name is refused when it has used up its tries, and only then. The other
// properties accept "too many" at any time, and never demand it.
//
// Oracle: the requests and the wrong passwords that one process has seen. Blind: limits across
// servers and restarts, which the lottery does not have. Nor does it limit new names and addresses
// while its tables are full.
#pragma once

#include "properties/monitors/by_address.h"
#include "properties/monitors/monitor.h"
#include "system/lottery/accounts/tracepoints.h"
#include "system/lottery/web/tracepoints.h"

namespace properties {

class RateLimits final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Count {
    std::int64_t used = 0;
    simnet::Duration until{};
  };
  using Counts = std::map<std::string, Count>;
  struct Visit {
    std::string address;  // empty: it has no limit
    bool is_form = false;
    bool is_allowed = true;
  };
  struct Process {
    ByAddress<Visit> visits;
    Counts requests;
    Counts sign_ins;
    Counts wrong_proofs;
  };

  // Null: a table of `capacity` rows is full of others.
  static Count* count_of(const Context& context, Counts& counts, const std::string& key,
                         std::int64_t capacity);
  static bool take(const Context& context, Counts& counts, const std::string& address,
                   const char* limit, int periods);
  void on_sign_in(const Context& context, const Visit& visit, bool is_let_through);
  void judge_lockout(const Context& context, const probe::Tracepoint& point);

  PerProcess<Process> processes_;
};

}  // namespace properties
