// Which draws there are: one after the other, without end. Whoever has the calendar knows the names
// of all draws, past and future, without asking.
#pragma once

#include <cstdint>
#include <string>

#include "system/lottery/protocol/draw_messages.h"

namespace lottery {

// Draw number n closes when n * `every_us` of Unix time have passed. It is on sale from the time
// when draw n - 2 closes, so that there are always two.
struct Calendar {
  std::string name;           // the ids of the draws begin with it; empty: there is no calendar
  std::int64_t every_us = 0;  // a multiple of the beacon's period
  std::int64_t price = 0;     // minor units
  std::int64_t copies = 0;    // of each number
  std::int64_t hold_ttl_us = 0;
  std::int64_t beacon_period_us = 0;
  Game game = {};
  bool uses_quicknet = false;  // instead of the beacon that comes with the program
};

// A draw every `every_us`, of six digits with fixed prizes.
Calendar six_digits(std::int64_t every_us);

inline std::string draw_id(const Calendar& calendar, std::int64_t number) {
  return calendar.name + "-" + std::to_string(number);
}
// The first draw that closes after `now_us`.
inline std::int64_t next_draw(const Calendar& calendar, std::int64_t now_us) {
  return now_us / calendar.every_us + 1;
}

// The command that opens the draw. `known`: the beacon's value of some round that is published.
OpenDraw opening_of(const Calendar& calendar, std::int64_t number, const std::string& seed_secret,
                    std::int64_t known_round, const std::string& known_value);

}  // namespace lottery
