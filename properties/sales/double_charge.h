// S3: at every moment the bank has captured at most the price of what a user wanted. Charges are
// added up per user intent, not per purchase, because one intent may wrongly become two purchases.
// Refunds are not subtracted: a second charge is a violation even when it is refunded.
//
// The truth about charges is the bank's own journal. An intent is known by the key of its Hold; a
// charge names the purchase, whose id tells where in the log that Hold is.
//
// Oracle: the bank's journal at every capture. A charge names its purchase, whose id
// (p<index>.<position>) is the place of the Hold in the log. The key of the Hold leads to the
// intent that the client announced. The price is that of the purchase, whatever the draw costs now.
// The charges of all purchases of one intent are added up, including purchases that the rules
// refuse. Blind: a key that no client announced, because a server between client and ledger made it
// up, counts as an intent of its own; a charge that names the wrong purchase counts as a charge of
// that purchase.
#pragma once

#include <map>
#include <set>
#include <string>

#include "properties/evidence/property.h"

namespace properties {

class DoubleCharge final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  std::map<IntentId, std::set<std::string>> purchases_;  // those that were charged
};

}  // namespace properties
