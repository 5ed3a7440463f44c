// What the website tells buyers before they buy: who runs the lottery, and what a ticket may win.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "system/lottery/protocol/game.h"

namespace lottery {

// The file of `serve --shop`. All texts may be empty.
struct Shop {
  std::string run_by = {};
  std::string address = {};
  std::string contact = {};  // for customers
  std::string licence = {};
  std::string help = {};  // for people who cannot stop playing
  std::int64_t least_age = 18;
};
BOOST_DESCRIBE_STRUCT(Shop, (), (run_by, address, contact, licence, help, least_age))

struct Odds {
  std::vector<std::int64_t> winning;   // for each tier, how many of the kNumbers numbers win it
  std::int64_t paid_out_permille = 0;  // of the price, on average
};
BOOST_DESCRIBE_STRUCT(Odds, (), (winning, paid_out_permille))

// REQUIRES: the game is `numbered`, and the price is above 0.
Odds odds_of(const Game& game, std::int64_t price);

}  // namespace lottery
