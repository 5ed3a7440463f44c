#include "system/lottery/protocol/calendar.h"

#include <algorithm>

#include "system/lottery/protocol/draw_seed.h"

namespace lottery {
namespace {

constexpr std::int64_t kSecond_us = 1'000'000;

}  // namespace

Calendar six_digits(std::int64_t every_us) {
  Calendar calendar;
  calendar.name = "six";
  calendar.every_us = every_us;
  calendar.price = 200;
  calendar.copies = 5;
  calendar.hold_ttl_us = 300 * kSecond_us;
  calendar.beacon_period_us = std::clamp(every_us / 30, kSecond_us, 10 * kSecond_us);
  calendar.game.kind = kNumbered;
  // Of the price, 44.6 % come back as prizes on average.
  calendar.game.tiers = {{"exact", 0, 5'000'000, 0}, {"neighbour", 0, 100'000, 0},
                         {"last", 4, 50'000, 0},     {"last", 3, 5000, 0},
                         {"last", 2, 1000, 0},       {"last", 1, 640, 0}};
  return calendar;
}

OpenDraw opening_of(const Calendar& calendar, std::int64_t number, const std::string& seed_secret,
                    std::int64_t known_round, const std::string& known_value) {
  OpenDraw open;
  open.draw = draw_id(calendar, number);
  open.sku = calendar.name;
  open.capacity = calendar.copies;
  open.price = calendar.price;
  open.closes_at_us = number * calendar.every_us;
  open.hold_ttl_us = calendar.hold_ttl_us;
  open.commitment = commitment_to(draw_seed(seed_secret, open.draw));
  open.game = calendar.game;
  open.beacon = {open.closes_at_us / calendar.beacon_period_us + kRoundsAhead + 1,
                 calendar.beacon_period_us, known_round, known_value};
  if (calendar.uses_quicknet) {
    const std::int64_t last = (open.closes_at_us - kQuicknetRoundZero_us) / kQuicknetPeriod_us;
    open.beacon = {last + kRoundsAhead + 1, kQuicknetPeriod_us, 0, "", std::string(kQuicknet)};
  }
  return open;
}

}  // namespace lottery
