// What has been true of draws, purchases and balances at some time. A page is made of several
// reads, and is on its way for a while, so the reference's present state does not say whether it
// is right. The reference may also go back, when all replicas have crashed; this does not.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "properties/lottery/evidence/property.h"

namespace properties {

class Past {
 public:
  struct OfDraw {
    lottery::Game game;
    // As the draw was opened; 0 if staff had changed it before the first player came.
    std::int64_t opening_price = 0;
    std::int64_t first_closes_at_us = 0;
    std::set<std::string> prices;  // as pages write them
    bool has_closed = false;
    std::vector<std::int64_t> numbers;  // empty until they are published
  };
  struct OfPurchase {
    Purchase latest;
    std::set<PurchaseState> states;
  };

  // Keeps nothing in a universe without players.
  void observe(const env::EventRef& event, const Evidence& evidence);

  const std::map<std::string, OfDraw>& draws() const { return draws_; }
  const std::map<std::string, OfPurchase>& purchases() const { return purchases_; }  // of players
  // `amount`: as pages write it.
  bool was_balance(const std::string& user, const std::string& amount) const;

 private:
  void note_draws(const ReferenceLedger& state);
  void note_entry(const Folded& folded, const ReferenceLedger& state);

  std::map<std::string, std::set<std::string>> balances_;  // of each player
  std::map<std::string, OfDraw> draws_;
  std::map<std::string, OfPurchase> purchases_;
  std::int64_t index_ = 0;  // of the latest entry
};

}  // namespace properties
