// L2: once faults have ended and the grace period has passed, no ticket is held any more, and the
// sold and the free tickets add up to the minted ones.
#include <map>

#include "properties/lottery/evidence/property.h"

namespace properties {

class StockReturns final : public Property {
 public:
  void at_end(const FinalState& final, const Reference& reference) override;
};

void StockReturns::at_end(const FinalState& final, const Reference&) {
  if (!final.healed) {
    return;
  }
  std::map<std::string, Account, std::less<>> rows;
  for (AccountRow& row : read_accounts(*final.furthest().books)) {
    rows.insert_or_assign(std::move(row.id), std::move(row.account));
  }
  for (const auto& [id, stock] : rows) {
    if (account::kind(id) != "STOCK") {
      continue;
    }
    const std::string sku = id.substr(id.find('['));
    const Account& sold = rows["SOLD" + sku];
    const Account& minted = rows["MINT" + sku];
    expect(stock.debits_pending == 0 && sold.credits_pending == 0, final.at,
           "{} still has {} tickets held, SOLD {}", id, stock.debits_pending, sold.credits_pending);
    expect(sold.credits_posted + stock.balance() == minted.debits_posted, final.at,
           "{}: {} sold and {} free of {} minted", id, sold.credits_posted, stock.balance(),
           minted.debits_posted);
  }
}

template Checker make_property<StockReturns>(const SharedEvidence&);

}  // namespace properties
