// S30: the auditor's journal is the ledger's outbox: every notification, in order and unchanged. He
// acknowledges only what is in it.
//
// Oracle: the rows that the auditor reports, the outbox of the reference, and his acknowledgements
// in the log. Blind: what his disk changes afterwards. L1 requires that his journal is complete at
// the end.
#pragma once

#include "properties/evidence/property.h"

namespace properties {

class AuditJournal final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  std::int64_t kept_ = 0;  // the last row in the journal
};

}  // namespace properties
