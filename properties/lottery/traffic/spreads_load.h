// S22: what a caller promises that spreads its calls by load, and a server that refuses requests.
//
// The caller asks a spare server only while it was told to since its process started. It leaves out
// at most a tenth of the servers at once, or one if there are fewer than twenty. It asks none that
// is down or left out while another one can be asked. It gives no call to a server that has much
// more to do than all others, takes nobody away from his own server without such a reason, and
// gives a server that has returned its users back little by little. It repeats at most a fifth of
// its calls at another server, and a few more.
//
// An edge refuses requests only when as many are under way as its limit allows, and never a
// payment.
//
// A worker does not call the bank while its breaker is open.
//
// The calls under way are counted here, from their beginnings and ends. Clocks of the callers may
// drift, so a server counts as left out only for the first two thirds of the time, and as usable
// again only after one and a half times of it.
//
// Also: few servers are left out at once, nobody is taken away from his server without a reason, a
// server that returns gets its users back little by little, and who pays is never refused. Oracle:
// the edges' events about their calls; the calls under way are counted here. Blind: calls of others
// than the edges.
#pragma once

#include <deque>
#include <map>
#include <string>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/events.h"
#include "system/traffic/events.h"

namespace properties {

class SpreadsLoad final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  // Some time for which the caller keeps away from a server.
  struct Break {
    simnet::Time since;
    simnet::Duration length{};
    bool certain(simnet::Time now) const { return now < since + length * 2 / 3; }
    bool possible(simnet::Time now) const { return now < since + length * 3 / 2; }
  };
  struct Server {
    std::int64_t tier = 0;
    std::int64_t calls = 0;  // under way
    bool spare = false;
    bool in_use = true;
    bool down = false;  // cannot be reached; until its health checks are good again
    Break ejected;
    Break resting;
    Break warming_up;
    // The most thousandths of its keys that it can have back.
    std::int64_t keys_back(simnet::Time now) const;
    bool usable(simnet::Time now) const {
      return in_use && !down && !ejected.possible(now) && !resting.possible(now);
    }
  };
  struct Caller {
    std::map<std::string, Server> servers;
    std::deque<simnet::Time> calls;        // first choices
    std::deque<simnet::Time> repetitions;  // at another server
  };

  void on_asked(simnet::Time at, const traffic::ServerAsked& asked);
  void judge_choice(simnet::Time at, const traffic::ServerAsked& asked, const Caller& caller);
  void judge_repetition(simnet::Time at, const std::string& name, Caller& caller);
  void on_spares(const lottery::SparesKnown& known);
  void on_ejected(simnet::Time at, const traffic::ServerEjected& ejected);
  void on_refused(simnet::Time at, const traffic::RequestRefused& refused);

  std::map<std::string, Caller> callers_;
  std::map<std::string, Break> breakers_;  // of workers, towards the bank
};

}  // namespace properties
