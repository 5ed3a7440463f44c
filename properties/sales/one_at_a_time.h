// S21: at most one bank key of a purchase is in use: another one is sent only after the bank has
// definitely declined the one before. And of the jobs of one lane at most one is being worked on.
// With a payment provider keys prove nothing: an intent is confirmed only when the ledger has
// stored its id, and the attempt ends unpaid only when the provider has canceled it.
//
// Oracle: the calls that workers send, the bank's definite declines, the calls that it can no
// longer execute, the intents that the provider has canceled, and the jobs that the ledger hands
// out.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "properties/evidence/property.h"

namespace properties {

class OneAtATime final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  struct Leased {
    std::string job;
    std::int64_t until_us = 0;
  };

  void on_call(const lottery::BankCallSent& call);
  void on_confirm(const lottery::ProviderAsked& asked, const ReferenceLedger& state);
  void on_unpaid(const Folded& folded, const ReferenceLedger& state);
  void on_ended(const lottery::EndedCalls& ended);
  void on_lease(simnet::Time at, std::int64_t now_us, const std::string& body);
  template <class Command>
  void on_job(const Command& command, const std::string& body);
  void on_entry(simnet::Time at, const Folded& folded,
                const std::vector<lottery::CommandReply>& replies, std::int64_t now_us);

  std::map<std::string, std::set<std::string>> keys_;  // sent and not failed, by kind and purchase
  std::set<std::string> failed_;                       // keys that definitely failed
  std::string second_key_;  // what is wrong with the first use of one; empty: nothing
  std::map<std::string, Leased> lanes_;
};

}  // namespace properties
