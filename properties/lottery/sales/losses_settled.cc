// S83: each payment that a restore has lost is settled, and nobody gains or loses by it.
//
// Oracle: the provider's journal, and what simulated staff have made there behind the ledger's back
// (protocol/restore_events.h). A payout is taken from the balance of the user whom it names, before
// the restore is confirmed, and one that the books have is not taken again. A charge goes back to
// the card, by a refund or a dispute, or else to a balance. Each such charge is on record by then.
// Until then no payout is accepted. No checkout stays open. Another lottery's payments are left
// alone. A ledger that is empty beside such payments does not begin. Blind: a refund of the lost
// lottery that is still on its way; whose payout a clerk says it was.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "properties/lottery/evidence/property.h"
#include "properties/lottery/sales/new_payout.h"
#include "system/lottery/protocol/player_events.h"
#include "system/lottery/protocol/restore_events.h"

namespace properties {

class LossesSettled final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    judge_payouts(at, event, evidence.reference);
    if (evidence.reference.lost().empty()) {
      return;
    }
    if (has_older_payments_) {
      expect(evidence.reference.committed_index() == 0, at,
             "an empty ledger has begun although there are payments of an earlier one");
    }
    if (const auto* lost = event.as<lottery::PaymentLost>()) {
      has_older_payments_ = has_older_payments_ || evidence.reference.committed_index() == 0;
      if (lost->kind == "refund") {
        refunded_.insert(lost->reference);
      } else if (!lost->user.empty()) {
        users_[lost->reference] = lost->user;
      }
    } else if (const auto* foreign = event.as<lottery::NeighbourPays>()) {
      ++of_neighbours_;
      if (!foreign->may_undo_it) {
        left_alone_.insert(foreign->reference);
      }
    } else if (const auto* ended = event.as<lottery::RestoreEnded>()) {
      on_ended(at, *ended);
      judge_charges(at, evidence.reference);
    } else if (const auto* asked = event.as<lottery::ClerkAsked>()) {
      by_clerks_.insert(asked->id);
    } else if (const auto* moved = event.as<lottery::BankMoved>()) {
      expect(moved->kind != "refund" || !left_alone_.contains(moved->reference), at,
             "{} is another lottery's, and was refunded", moved->reference);
      if (moved->kind == "refund" && moved->key != "refund-" + moved->reference) {  // by a desk
        refunded_.insert(moved->reference);
        expect(!credited_.contains(moved->reference), at,
               "the lost charge for {} is on a balance, and is refunded too", moved->reference);
      }
    } else if (const auto* closed = event.as<lottery::BankDeclined>()) {
      expect(!left_alone_.contains(closed->reference), at,
             "{} is another lottery's, and was canceled", closed->reference);
    }
    for (const Folded& folded : evidence.reference.folded()) {
      for (std::size_t i = 0; i < folded.replies.size(); ++i) {
        note(folded.entry.commands[i], folded.replies[i].status, evidence.reference);
        const auto* command = std::get_if<lottery::SettleStray>(&folded.entry.commands[i]);
        if (command != nullptr && folded.replies[i].status == 200) {
          on_settled(at, *command, evidence.reference);
        }
      }
    }
  }

 private:
  void judge_payouts(simnet::Time at, const env::EventRef& event, const Reference& reference) {
    for (const Folded& folded : reference.folded()) {
      for (std::size_t i = 0; i < folded.replies.size(); ++i) {
        const lottery::Command& command = folded.entry.commands[i];
        if (std::holds_alternative<lottery::MarkRestored>(command)) {
          is_unconfirmed_ = is_unconfirmed_ || folded.replies[i].status == 200;
        } else if (std::holds_alternative<lottery::ConfirmRestore>(command)) {
          is_unconfirmed_ = is_unconfirmed_ && folded.replies[i].status != 200;
        } else if (const auto* wish = std::get_if<lottery::Withdraw>(&command);
                   wish != nullptr && is_unconfirmed_) {
          const std::vector<lottery::CommandReply> told = replies_told(folded, event);
          expect(i >= told.size() || new_payout_at(folded, i, told[i]) == nullptr, at,
                 "{} gets a payout from a balance that a restore may have made too high",
                 wish->user);
        }
      }
    }
  }

  void note(const lottery::Command& command, int status, const Reference& reference) {
    constexpr int kUnmatched = 404;
    if (std::holds_alternative<lottery::MarkRestored>(command)) {
      for (const auto& [movement, row] : reference.provider_rows()) {
        if (row.kind == "charge" && reference.lost().contains(row.reference) &&
            !reference.is_neighbours(row.reference)) {
          charges_to_find_.insert(movement);
        }
      }
    } else if (const auto* stray = std::get_if<lottery::RecordStray>(&command);
               stray != nullptr && status == 200) {
      on_record_.insert(stray->movement);
    } else if (const auto* row = std::get_if<lottery::RecordMovement>(&command);
               row != nullptr && status == kUnmatched) {
      on_record_.insert(row->movement);
    }
  }

  // A desk looks for charges that the list lacks only among the newest ten pages, and a scenario
  // may make a page as short as two.
  void judge_charges(simnet::Time at, const Reference& reference) {
    constexpr std::ptrdiff_t kAlwaysSearched = 20;
    const auto charges =
        of_neighbours_ + std::ranges::count_if(reference.provider_rows(), [](const auto& row) {
          return row.second.kind == "charge";
        });
    for (const std::string& movement : std::exchange(charges_to_find_, {})) {
      expect(on_record_.contains(movement) || charges > kAlwaysSearched, at,
             "the restore is confirmed, and the ledger has no record of the lost charge for {}",
             reference.provider_rows().at(movement).reference);
    }
  }

  void on_settled(simnet::Time at, const lottery::SettleStray& command,
                  const Reference& reference) {
    const auto found = reference.provider_rows().find(command.movement);
    if (found == reference.provider_rows().end()) {
      return;
    }
    const lottery::BankMoved& row = found->second;
    const auto total = reference.lost().find(row.reference);
    expect(total != reference.lost().end() || row.kind != "payout" || command.customer.empty(), at,
           "the payout {} is in the books, and is taken from the balance of {} again",
           row.reference, command.customer);
    // The ledger answers a repeated command, and books nothing.
    if (total == reference.lost().end() || (row.kind != "charge" && row.kind != "payout") ||
        !settled_.insert(row.reference).second) {
      return;
    }
    const std::string whose = command.customer.empty() ? "the operator" : command.customer;
    if (const auto user = users_.find(row.reference); user != users_.end()) {
      expect(command.customer == user->second || by_clerks_.contains(command.movement), at,
             "the lost payout {} of {} is booked to {}", row.reference, user->second, whose);
    } else if (row.kind == "charge" && command.customer.empty()) {
      expect(total->second.refunded + total->second.disputed >= row.amount, at,
             "the lost charge for {} is booked to {}, and was not refunded", row.reference, whose);
    } else if (row.kind == "charge" && total->second.unrefunded == 0) {  // else the card is closed
      credited_.insert(row.reference);
      expect(!refunded_.contains(row.reference), at,
             "the lost charge for {} was refunded, and is booked to {} as well", row.reference,
             whose);
    }
  }

  void on_ended(simnet::Time at, const lottery::RestoreEnded& ended) {
    for (const std::string& payout : ended.payouts) {
      expect(settled_.contains(payout), at,
             "the restore is confirmed, and the lost payout {} is still on a balance", payout);
    }
    expect(ended.open_pages == 0, at,
           "the restore is confirmed, and {} lost checkouts can still be paid", ended.open_pages);
  }

  bool is_unconfirmed_ = false;               // a restore
  bool has_older_payments_ = false;           // than the first entry of the log
  std::ptrdiff_t of_neighbours_ = 0;          // payments
  std::map<std::string, std::string> users_;  // by lost payout
  std::set<std::string> charges_to_find_;     // movements from before the latest restore
  std::set<std::string> on_record_;           // movements
  std::set<std::string> by_clerks_;           // movements
  std::set<std::string> left_alone_;          // payments of neighbours
  std::set<std::string> refunded_;            // purchases
  std::set<std::string> credited_;            // purchases
  std::set<std::string> settled_;             // purchases and payouts
};

template Checker make_property<LossesSettled>(const SharedEvidence&);

}  // namespace properties
