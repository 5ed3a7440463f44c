// S32: a bank that forgets an idempotency key, although it promised to keep it, may charge once
// more under it. Nobody can prevent that, so S3 does not count such a charge. The money has to be
// on the user's balance at the end. So has the price of a purchase whose refund has failed at a
// payment provider, once. So the provider must not get a second refund for that purchase: it would
// carry it out, and the card may take it.
//
// Nobody can prevent the second charge when the bank forgets a key that it promised to keep, so S3
// does not count it. Oracle: the bank knows from its journal when that happened; at the end the
// ledger must have put exactly these amounts on balances. Blind: when that was done.
#include <map>
#include <set>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/money.h"
#include "system/store/database.h"

namespace properties {

class TakenAgain final : public Property {
 public:
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void check_failed_refunds(const FinalState& final, const Reference& reference);
  void check_second_refunds(const FinalState& final, const Reference& reference);
};

// Whatever goes from the clearing account of a refund to a balance counts, under any id.
void TakenAgain::check_failed_refunds(const FinalState& final, const Reference& reference) {
  std::map<std::string, std::int64_t> credited;
  store::Query query = final.furthest().books->query(
      "SELECT debit, amount FROM transfers"
      " WHERE debit GLOB 'CLEARING[[]refund-*' AND credit GLOB 'WALLET*'");
  while (query.step()) {
    credited[query.text(0)] += query.integer(1);
  }
  std::set<std::string> unread;  // purchases; L1 reports their rows
  for (const std::string& movement : reference.unread_rows()) {
    unread.insert(reference.provider_rows().at(movement).reference);
  }
  for (const auto& [purchase, bank] : reference.bank()) {
    const std::int64_t owed = bank.unrefunded == 0 ? 0 : bank.net() + bank.unrefunded;
    const std::int64_t back = credited[account::clearing("refund-" + purchase)];
    expect(back == owed || (back == 0 && unread.contains(purchase)), final.at,
           [&, &purchase = purchase] {
             return "refunds of " + lottery::money(owed) + " for " + purchase +
                    " have failed, and the ledger has put " + lottery::money(back) +
                    " on the balance";
           });
  }
}

// Simulated staff make the payments of `lost`, and may repeat their refunds.
void TakenAgain::check_second_refunds(const FinalState& final, const Reference& reference) {
  std::set<std::string> keys;
  for (const auto& [movement, row] : reference.provider_rows()) {
    if (row.kind == "refund" && !row.key.empty() && !reference.lost().contains(row.reference)) {
      expect(keys.insert(row.key).second, final.at, "the lottery has refunded {} twice",
             row.reference);
    }
  }
}

void TakenAgain::at_end(const FinalState& final, const Reference& reference) {
  if (!final.healed) {
    return;
  }
  if (!reference.provider_rows().empty()) {
    check_failed_refunds(final, reference);
    check_second_refunds(final, reference);
  }
  std::map<std::int64_t, std::int64_t> given_back;
  store::Query query = final.furthest().books->query(
      "SELECT CAST(substr(id, 8) AS INTEGER), amount FROM transfers"
      " WHERE id BETWEEN 'excess:' AND 'excess;'");
  while (query.step()) {
    given_back[query.integer(0)] = query.integer(1);
  }
  checked();  // also when both are empty
  for (const auto& [row, amount] : reference.taken_again()) {
    const auto found = given_back.find(row);
    const std::int64_t back = found == given_back.end() ? 0 : found->second;
    const bool is_unread =  // and L1 reports that
        row > reference.state().settled_sequence() && !final.unfinished.empty();
    expect(back == amount || (back == 0 && is_unread), final.at, [&] {
      return "the bank took " + lottery::money(amount) + " twice (row " + as_bank_row(row) +
             " of its journal), and the ledger gave back " + lottery::money(back);
    });
  }
  for (const auto& [row, amount] : given_back) {
    expect(reference.taken_again().contains(row), final.at, [&] {
      return "the ledger gave back " + lottery::money(amount) + " for row " + as_bank_row(row) +
             " of the bank's journal, which was no charge too many";
    });
  }
}

template Checker make_property<TakenAgain>(const SharedEvidence&);

}  // namespace properties
