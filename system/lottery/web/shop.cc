#include "system/lottery/web/shop.h"

namespace lottery {

Odds odds_of(const Game& game, std::int64_t price) {
  Odds odds;
  std::int64_t prizes = 0;  // of one ticket of each number
  for (const Tier& tier : game.tiers) {
    std::int64_t winning = tier.match == "neighbour" ? 2 : 1;
    for (std::int64_t free = tier.figure; tier.figure > 0 && free < kDigits; ++free) {
      winning *= 10;
    }
    odds.winning.push_back(winning);
    prizes += winning * tier.amount;
  }
  odds.paid_out_permille = prizes / (kNumbers / 1000) / price;
  return odds;
}

}  // namespace lottery
