// S83: each payment that a restore has lost is settled, and nobody gains or loses by it.
//
// Oracle: the provider's journal, and what simulated staff have made there behind the ledger's back
// (protocol/restore_events.h). A payout is taken from the balance of the user whom it names, before
// the restore is confirmed. A charge goes back to the card, by a refund or a dispute, or else to a
// balance. No checkout stays open. Another lottery's payments are left alone. Blind: a refund of
// the lost lottery that is still on its way; whose payout a clerk says it was.
#pragma once

#include <map>
#include <set>
#include <string>

#include "properties/evidence/property.h"
#include "system/lottery/protocol/restore_events.h"

namespace properties {

class LossesSettled final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  void on_settled(simnet::Time at, const lottery::SettleStray& command, const Reference& reference);
  void on_ended(simnet::Time at, const lottery::RestoreEnded& ended);

  std::map<std::string, std::string> users_;  // by lost payout
  std::set<std::string> by_clerks_;           // movements
  std::set<std::string> refunded_;            // purchases
  std::set<std::string> credited_;            // purchases
  std::set<std::string> settled_;             // purchases and payouts
};

}  // namespace properties
