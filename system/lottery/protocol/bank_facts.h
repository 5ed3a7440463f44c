// What the built-in bank says about a key, as a command for the ledger.
#pragma once

#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"

namespace lottery {

inline Command fact_of(const BankEvent& event) {
  if (event.kind == "refund") {
    return RecordRefund{event.reference, event.key};
  }
  if (event.kind == "payout") {
    return RecordPayout{event.reference, event.key, event.outcome};
  }
  return RecordCharge{event.reference, event.key, event.outcome};
}

}  // namespace lottery
