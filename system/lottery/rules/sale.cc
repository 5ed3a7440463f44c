#include "system/lottery/rules/sale.h"

#include "system/lottery/protocol/refusals.h"
#include "system/lottery/rules/stock.h"
#include "system/probe/invariant.h"

namespace lottery {

void Sale::complete(Purchase& purchase, const LogPoint& at) {
  invariant(purchase.first_ticket == 0, "a purchase gets its tickets once");
  invariant((purchase.state == PurchaseState::held) != (purchase.state == PurchaseState::charging),
            "only a live hold is sold");
  books_.resolve(hold_transfer(purchase.id), Resolution::posted);
  const std::int64_t pool = purchase.price * kPoolSharePercent / 100;
  const std::int64_t house = purchase.price - pool;
  invariant(pool <= purchase.price, "the pool gets no more than the price");
  books_.post(Ledger::money, {"pool:" + purchase.id, suspense_account(purchase.id),
                              pool_account(purchase.draw), pool});
  books_.post(Ledger::money, {"house:" + purchase.id, suspense_account(purchase.id),
                              std::string(kHouseAccount), house});
  const bool by_card = purchase.state == PurchaseState::charging;
  conduct_.count(purchase.user, {0, by_card ? purchase.price : 0, purchase.price}, at);
  purchase.first_ticket = draws_.take_numbers(purchase.draw, purchase.count);
  purchase.state = PurchaseState::confirmed;
  purchases_.save(purchase);
  purchases_.insert_tickets(purchase);
  outbox_.append("user:" + purchase.user, "confirmed", rpc::encode(view_of(purchase)));
  jobs_.add({"receipt:" + purchase.id, "receipt", "user:" + purchase.user, purchase.id}, at);
}

void Sale::pay_from(std::string_view account, Purchase& purchase, const LogPoint& at) {
  books_.post(Ledger::money, {"balance:" + purchase.id, std::string(account),
                              suspense_account(purchase.id), purchase.price});
  complete(purchase, at);
}

}  // namespace lottery
