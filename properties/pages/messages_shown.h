// S52: what a page says about an order fits what the ledger has done with it. A number that is sold
// out is called so. A payment is announced, as paid only when it is. Good news is no alert. The
// link to the account says whose it is, and a balance that he has had.
//
// Oracle: the replies, purchases and balances of the reference. Blind: colours; the wording of
// other refusals.
#pragma once

#include "properties/evidence/property.h"
#include "properties/pages/past.h"
#include "system/lottery/protocol/player_events.h"

namespace properties {

class MessagesShown final : public Property {
 public:
  // Ownership: `past` outlives it, and sees each event first.
  explicit MessagesShown(const Past& past) : past_(past) {}

  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  void judge_account_link(simnet::Time at, const lottery::PlayerRead& read);
  void judge_payment(simnet::Time at, const lottery::PlayerRead& read, const Reference& reference);

  const Past& past_;
};

}  // namespace properties
