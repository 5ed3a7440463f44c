// L2: once faults have ended and the grace period has passed, no ticket is held any more, and the
// sold and the free tickets add up to the minted ones.
#include <map>

#include "properties/evidence/property.h"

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
           [&, &id = id, &stock = stock] {
             return id + " still has " + std::to_string(stock.debits_pending) +
                    " tickets held, SOLD " + std::to_string(sold.credits_pending);
           });
    expect(sold.credits_posted + stock.balance() == minted.debits_posted, final.at,
           [&, &id = id, &stock = stock] {
             return id + ": " + std::to_string(sold.credits_posted) + " sold and " +
                    std::to_string(stock.balance()) + " free of " +
                    std::to_string(minted.debits_posted) + " minted";
           });
  }
}

template Checker make_property<StockReturns>(const SharedEvidence&);

}  // namespace properties
