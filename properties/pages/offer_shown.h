// S50: the first page says what is on offer, and truly: that it is a lottery, for whom, what a
// ticket costs, and how likely the prizes are. The first page and the rules give the odds of each
// prize and the share that is paid out. Once it has offered him a draw, it never says that the next
// one opens in a moment while one is on sale.
//
// Oracle: the draws of the reference, and a second count of the numbers that win. Blind: times;
// what is on sale once a clock has been set wrong, because the website finds draws by its own.
#pragma once

#include <set>
#include <string>

#include "properties/evidence/property.h"
#include "properties/pages/past.h"
#include "system/lottery/protocol/player_events.h"

namespace properties {

class OfferShown final : public Property {
 public:
  // Ownership: `past` outlives it, and sees each event first.
  explicit OfferShown(const Past& past) : past_(past) {}

  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  void judge_offer(simnet::Time at, const lottery::PlayerRead& read);
  void judge_odds(simnet::Time at, const lottery::PlayerRead& read);
  // Of those that the calendar has on sale now; empty: none.
  std::string draw_on_sale(const Outside& outside) const;

  const Past& past_;
  std::set<std::string> have_seen_a_draw_;  // players
};

}  // namespace properties
