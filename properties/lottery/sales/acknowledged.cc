// S9: the final log contains every operation that a client was told about. Each terminal reply
// needs a command in the committed log, also a 400, because the simulated browsers send nothing
// that a server could refuse by itself. A committed entry keeps its bytes and its index through
// every restart, and is on the disk of a voter at the end. A loss is reported even if faults
// excuse it, and names them.
//
// Oracle: each terminal reply needs a command of that (user, key) in the log when the client
// receives it; an entry that is reported as committed again must have the same bytes; the final
// disk must hold every committed entry. S20 checks what a restart finds. Blind: a reply sent too
// early whose entry became durable before the client received it.
#include <algorithm>

#include "properties/lottery/evidence/property.h"
#include "properties/lottery/sales/idempotency.h"
#include "system/lottery/protocol/entry_codec.h"

namespace properties {

class Acknowledged final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void judge_voters(const FinalState& final, const Reference& reference);

  std::vector<std::int64_t> confirmed_in_;  // for each confirmed purchase, the index of that entry
};

void Acknowledged::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  const Reference& reference = evidence.reference;
  for (const Breach& breach : reference.breaches()) {
    if (breach.property == id()) {
      violated(at, breach.what);
    }
  }
  for (const Folded& folded : reference.folded()) {
    const auto confirmed =
        std::ranges::count(folded.changes, PurchaseState::confirmed, &Change::to);
    confirmed_in_.insert(confirmed_in_.end(), static_cast<std::size_t>(confirmed),
                         folded.entry.index);
  }
  if (event.as<lottery::EntryCommitted>() != nullptr) {
    checked();
    return;
  }
  const auto* replied = event.as<lottery::ClientReplied>();
  if (replied == nullptr || !terminal_reply(replied->status, replied->body)) {
    return;
  }
  expect(reference.in_log({replied->user, replied->key}), at,
         "user {} was answered {} to {} with key {}, but no committed entry holds that command",
         replied->user, replied->status, replied->operation, replied->key);
}

// A read replica is never elected, so what only it still has is lost to the lottery.
void Acknowledged::judge_voters(const FinalState& final, const Reference& reference) {
  std::int64_t kept = 0;
  for (const FinalReplica& replica : final.replicas) {
    const std::int64_t last = replica.log.empty() ? 0 : replica.log.rbegin()->first;
    kept = replica.only_learns ? kept : std::max({kept, last, replica.applied_index});
  }
  expect(kept >= reference.committed_index(), final.at, [&] {
    const auto purchases =
        std::ranges::count_if(confirmed_in_, [&](std::int64_t index) { return index > kept; });
    const std::string faults = fmt::to_string(fmt::join(final.excusing_faults, "; "));
    return "the voters have lost the committed entries " + std::to_string(kept + 1) + " to " +
           std::to_string(reference.committed_index()) + ", and with them " +
           std::to_string(purchases) +
           (purchases == 1 ? " acknowledged purchase" : " acknowledged purchases") +
           (faults.empty() ? "" : ", after " + faults);
  });
}

// Entries that were dropped from the log are in the books, which S5 compares.
void Acknowledged::at_end(const FinalState& final, const Reference& reference) {
  judge_voters(final, reference);
  const FinalReplica& replica = final.furthest();
  for (const auto& [index, payload] : reference.log()) {
    const auto found = replica.log.find(index);
    if (found == replica.log.end()) {
      const bool in_books = index < replica.log_first && index <= replica.applied_index;
      expect(in_books, final.at, "entry {} was committed but is not in the final log",
             as_entry(index));
      continue;
    }
    expect(found->second == payload, final.at, [&, &index = index, &payload = payload] {
      return "entry " + as_entry(index) + " was committed as " +
             lottery::entry_text(payload) + " and is in the final log as " +
             lottery::entry_text(found->second);
    });
  }
}

template Checker make_property<Acknowledged>(const SharedEvidence&);

}  // namespace properties
