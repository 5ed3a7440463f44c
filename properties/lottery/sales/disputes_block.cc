// S47: who has disputed a charge gets no payout until staff have decided.
//
// Oracle: the provider's journal has the disputes. At the end the ledger must know exactly these,
// each with the buyer of its purchase. And from the entry on that tells it of one, the ledger must
// accept no payout of that user. Blind: how soon it is told.
#include <algorithm>
#include <map>
#include <string>

#include "properties/lottery/evidence/property.h"
#include "system/store/database.h"

namespace properties {

class DisputesBlock final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (evidence.reference.state().disputes().empty()) {
      return;
    }
    for (const Folded& folded : evidence.reference.folded()) {
      const std::vector<lottery::CommandReply> told = replies_told(folded, event);
      for (std::size_t i = 0; i < std::min(told.size(), folded.replies.size()); ++i) {
        const auto* wish = std::get_if<lottery::Withdraw>(&folded.entry.commands[i]);
        if (wish != nullptr && error_word(folded.replies[i].body) == "blocked") {
          expect(told[i].status >= 400, at,
                 "{} gets a payout, although staff have not decided on their dispute", wish->user);
        }
      }
    }
  }

  void at_end(const FinalState& final, const Reference& reference) override {
    if (!final.healed) {
      return;
    }
    std::map<std::string, std::string> users;  // by dispute
    for (store::Query row = final.furthest().books->query("SELECT id, user FROM disputes");
         row.step();) {
      users[row.text(0)] = row.text(1);
    }
    for (const auto& [movement, moved] : reference.provider_rows()) {
      const lottery::Hold* const hold = reference.hold_of(moved.reference);
      if (moved.kind == "dispute" && hold != nullptr) {
        const auto known = users.extract(moved.object);
        // That a row is still unread, L1 reports.
        const bool blocks = known.empty() ? reference.unread_rows().contains(movement)
                                          : known.mapped() == hold->user;
        expect(blocks, final.at,
               "{} has disputed the charge for {}, and the ledger has never blocked their payouts",
               hold->user, moved.reference);
      }
    }
    for (const auto& [dispute, user] : users) {
      violated(final.at, "the ledger has blocked the payouts of " + user + " for " + dispute +
                             ", of which the provider knows nothing");
    }
  }
};

template Checker make_property<DisputesBlock>(const SharedEvidence&);

}  // namespace properties
