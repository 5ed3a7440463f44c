// S31: the bank never pays out more than a user asked for. Payouts are added up per wish of the
// user, as S3 does with charges.
//
// S3 for payouts: the bank's journal against what the user announced; at the end, against the
// payouts of the ledger.
#pragma once

#include <map>
#include <string>

#include "properties/evidence/property.h"

namespace properties {

class PayoutOnce final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  std::map<UserKey, std::map<std::string, std::int64_t>> paid_;  // by wish, then by payout
};

}  // namespace properties
