// S35: what a buyer's page says is true, the bad news as well as the good. An order that it calls
// confirmed has succeeded. One that it calls rejected is not under way, and never succeeds. A cart
// that it calls stored is in the ledger. A balance that is not marked as pending is one that the
// user has had, and at rest none is marked so. No balance is negative.
//
// Oracle: the keys, sessions and wallets of the reference; never the replies that a browser got.
// Blind: how old a balance is (S8 judges the reads), by how much a pending one is too low, what a
// cart contains, and places in the queue. An audit judges no carts, and accepts a negative balance
// that is marked as pending.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/page_events.h"

namespace properties {

class PageAgreement final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  struct User {
    std::int64_t open_orders = 0;   // in the balance that his page shows
    std::int64_t cart_version = 0;  // the first that he has sent on this visit to the shop
  };

  void note_balances(const Reference& reference);
  void judge_status(simnet::Time at, const lottery::PageStatus& said, const Evidence& evidence);
  void judge_order(simnet::Time at, const lottery::PageStatus& said, const Reference& reference);
  void judge_cart(simnet::Time at, const std::string& user, const Reference& reference);
  void judge_balance(simnet::Time at, const lottery::PageShowedBalance& showed,
                     const Evidence& evidence);

  std::map<std::string, User> users_;
  std::map<std::string, std::set<std::int64_t>> balances_;  // all that a wallet has had
  // Orders that the ledger did not know when they were called rejected. It may still get them.
  std::vector<lottery::PageStatus> unknown_;
};

}  // namespace properties
