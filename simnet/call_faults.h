// Faults that strike calls by their kind, such as "POST /v1/charges" or "sync log-1". Faults that
// are drawn by time seldom make a call fail and then the call that cleans up after it; these do.
//
// A host has one set of rules for the calls that it makes over the network, and one for those to
// its disk. The rules outlive its processes, so a call of the recovery can follow a failed one.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "simnet/time.h"

namespace simnet {

class Host;

struct CallRule {
  // Patterns as for fnmatch(3), such as "POST /v1/payment_intents/*/confirm".
  std::vector<std::string> calls = {};
  std::uint32_t permille = 1000;  // of them fail
  // After each such failure, the next call that matches one of these fails too.
  std::vector<std::string> then = {};

  // Over the network the request is lost, or the callee acts and its answer is lost. The connection
  // is silent for `stall`, or until the host has no rules left, and is then reset.
  bool loses_request = false;
  Duration stall{};
};

class CallFaults {
 public:
  using RuleId = std::uint64_t;

  explicit CallFaults(Host& host) : host_(&host) {}

  RuleId add(CallRule rule);
  void remove(RuleId rule) { rules_.erase(rule); }
  bool any() const { return !rules_.empty(); }
  // How many calls the rule has made fail, also after it was removed.
  std::uint64_t failures(RuleId rule) const { return failures_.at(rule); }

  // The rule that makes this call fail, or null. Valid until that rule is removed.
  const CallRule* strike(const std::string& call);

  // It is told of each call over the network that fails, with the first bytes of its request. It
  // must not change the world. May be empty.
  std::function<void(const CallRule&, const std::string& call, std::string_view bytes)> observer;

 private:
  struct Active {
    CallRule rule;
    bool has_just_failed = false;
  };

  Host* host_;
  std::map<RuleId, Active> rules_;
  std::vector<std::uint64_t> failures_;
};

// Says which call begins with the bytes that are written to a server's `port`. Empty: none does.
// A call is what a client writes first on a connection, or first after it has received something.
// One that does several things has a line for each.
using CallNamer = std::function<std::string(std::uint16_t port, std::string_view bytes)>;

// Method and path of a request of HTTP/1, without the query: "GET /v1/outcomes/k1".
std::string name_http_call(std::uint16_t port, std::string_view bytes);

}  // namespace simnet
