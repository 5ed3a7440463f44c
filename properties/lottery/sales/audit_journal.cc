// S30: the auditor's journal is the ledger's outbox: every notification, in order and unchanged. He
// acknowledges only what is in it.
//
// Oracle: the rows that the auditor reports, the outbox of the reference, and his acknowledgements
// in the log. Blind: what his disk changes afterwards. L1 requires that his journal is complete at
// the end.
#include <algorithm>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/events.h"

namespace properties {

class AuditJournal final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  std::int64_t kept_ = 0;  // the last row in the journal
};

void AuditJournal::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  if (const auto* row = event.as<lottery::NotificationKept>()) {
    // After a restart the auditor tells his last rows again.
    expect(row->sequence <= kept_ + 1, at, "the auditor wrote notification {} after {}",
           row->sequence, kept_);
    const TableRow* announced = evidence.reference.state().outbox().row(row->sequence);
    const TableRow kept{std::to_string(row->sequence), row->topic, row->kind, row->payload};
    expect(announced != nullptr && *announced == kept, at, [&] {
      return "the auditor's notification " + std::to_string(row->sequence) + " is " + row->payload +
             " where the rules say " + (announced == nullptr ? "nothing" : announced->back());
    });
    kept_ = std::max(kept_, row->sequence);
  }
  for (const Folded& folded : evidence.reference.folded()) {
    for (const lottery::Command& command : folded.entry.commands) {
      const auto* done = std::get_if<lottery::AckOutbox>(&command);
      if (done != nullptr && done->consumer == "auditor") {
        expect(done->sequence <= kept_, at,
               "the auditor acknowledged notification {} and had written only {}", done->sequence,
               kept_);
      }
    }
  }
}

template Checker make_property<AuditJournal>(const SharedEvidence&);

}  // namespace properties
