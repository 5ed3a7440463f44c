// S47: who has disputed a charge gets no payout until staff have decided.
//
// Oracle: the provider's journal has the disputes. At the end the ledger must know exactly these,
// each with the buyer of its purchase. And after the entry that tells it of one, the ledger must
// accept no payout of that user. Blind: how soon it is told.
#include <algorithm>
#include <map>
#include <ranges>
#include <string>

#include "properties/lottery/evidence/property.h"
#include "properties/lottery/sales/new_payout.h"
#include "system/store/database.h"

namespace properties {

class DisputesBlock final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    const auto& disputes = evidence.reference.state().disputes();
    if (disputes.empty() || evidence.reference.folded().empty()) {
      return;
    }
    std::erase_if(undecided_, [&](const auto& it) {
      return !disputes.contains(it.first) || !disputes.at(it.first).decision.empty();
    });
    for (const Folded& folded : evidence.reference.folded()) {
      const std::vector<lottery::CommandReply> told = replies_told(folded, event);
      for (std::size_t i = 0; i < std::min(told.size(), folded.replies.size()); ++i) {
        const auto* wish = std::get_if<lottery::Withdraw>(&folded.entry.commands[i]);
        if (wish != nullptr && std::ranges::count(std::views::values(undecided_), wish->user) > 0) {
          expect(new_payout_at(folded, i, told[i]) == nullptr, at,
                 "{} gets a payout, although staff have not decided on their dispute", wish->user);
        }
      }
    }
    for (const auto& [id, dispute] : disputes) {
      if (dispute.decision.empty()) {
        undecided_.try_emplace(id, dispute.user);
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

 private:
  std::map<std::string, std::string> undecided_;  // the user of each dispute, since earlier entries
};

template Checker make_property<DisputesBlock>(const SharedEvidence&);

}  // namespace properties
