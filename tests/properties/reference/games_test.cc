// The games as the ledger and as the reference compute them: written apart, they agree on every
// number, choice, tier and amount, whatever the game, the result and the pool.
#include "properties/lottery/reference/games.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>

#include "properties/lottery/reference/results.h"
#include "system/lottery/rules/games.h"
#include "system/lottery/rules/prize_check.h"

namespace properties {
namespace {

using lottery::Game;
using lottery::Tier;

std::int64_t number(std::int64_t low, std::int64_t high) {
  return *rc::gen::inRange<std::int64_t>(low, high + 1);
}

Tier any_tier(const std::string& kind) {
  if (kind == "numbered") {
    const std::string match = *rc::gen::element<std::string>("exact", "neighbour", "first", "last");
    const bool part = match == "first" || match == "last";
    return {match, part ? number(1, 5) : 0, number(1, 5'000'000), 0};
  }
  return {kind == "pick" ? "hits" : "place", number(1, kind == "pick" ? 3 : 6), 0,
          number(0, 250'000)};
}

Game any_game() {
  Game game;
  game.kind = *rc::gen::element<std::string>("special", "numbered", "pick");
  if (game.kind == "pick") {
    game.picks = number(3, 6);
    game.from = number(game.picks, 12);
  }
  const std::int64_t tiers = number(1, 4);
  for (std::int64_t i = 0; i < tiers; ++i) {
    game.tiers.push_back(any_tier(game.kind));
  }
  return game;
}

// Few digits, so that many tickets win something.
std::string any_ticket(const Game& game) {
  if (game.kind == "numbered") {
    return six_digits(number(0, 1) * 999'990 + number(0, 9));
  }
  Die die(std::to_string(number(0, 1'000'000)));
  std::vector<std::int64_t> picks = different(die, game.picks, game.from);
  std::ranges::sort(picks);
  return joined(picks, "-");
}

std::vector<std::int64_t> any_numbers(const Game& game, std::int64_t tickets) {
  if (game.kind == "numbered" && number(0, 1) == 0) {  // near the end of the range
    const std::int64_t digit = number(0, 1) * 9;
    return {digit, digit, digit, digit, digit, number(0, 9)};
  }
  return numbers_of(game, std::to_string(number(0, 1'000'000)), sha256_hex("r"), sha256_hex("b"),
                    tickets);
}

RC_GTEST_PROP(Games, BothComputeTheSameNumbers, ()) {
  const Game game = any_game();
  const std::int64_t tickets = number(0, 40);
  const std::string seed = std::to_string(number(0, 1'000'000));
  const std::string root = sha256_hex("root " + seed);
  const std::string beacon = sha256_hex("beacon " + seed);
  RC_ASSERT(numbers_of(game, seed, root, beacon, tickets) ==
            lottery::draw_numbers(game, seed, lottery::digest_of_hex(root),
                                  lottery::digest_of_hex(beacon), tickets));
}

RC_GTEST_PROP(Games, BothFindTheSameWinnersAndPayThemTheSame, ()) {
  const Game game = any_game();
  RC_ASSERT(game_allowed(game, 10));
  const std::int64_t tickets = number(1, 60);
  const std::vector<std::int64_t> numbers = any_numbers(game, tickets);
  const lottery::PrizeCheck ledger(game, numbers);
  std::vector<lottery::TierResult> tiers(game.tiers.size());
  for (std::int64_t ticket = 1; ticket <= tickets; ++ticket) {
    const std::string choice = game.kind == "special" ? "s" : any_ticket(game);
    const std::set<std::int64_t> won = tiers_won(game, numbers, ticket, choice);
    RC_ASSERT(ledger.tiers_of(ticket, choice) == std::vector<std::int64_t>(won.begin(), won.end()));
    for (const std::int64_t tier : won) {
      tiers[static_cast<std::size_t>(tier)].winners += 1;
    }
  }
  const std::int64_t pool = *rc::gen::element<std::int64_t>(0, 1, 999, 123'456'789, 1LL << 60);
  lottery::divide_pool(game, pool, tiers);
  std::int64_t paid = 0;
  for (std::size_t i = 0; i < tiers.size(); ++i) {
    RC_ASSERT(tiers[i].amount == prize_of(game, game.tiers[i], tiers[i].winners, pool));
    paid += tiers[i].amount * tiers[i].winners;
  }
  RC_ASSERT(game.kind == "numbered" || paid <= pool);
}

RC_GTEST_PROP(Games, BothAllowTheSameGamesAndChoices, ()) {
  Game game = any_game();
  const std::int64_t capacity = number(1, 1002);
  if (number(0, 1) == 0) {  // spoil one figure
    Tier& tier = game.tiers.front();
    std::int64_t* const figures[] = {&game.picks, &game.from, &tier.figure, &tier.amount,
                                     &tier.share_ppm};
    *figures[number(0, 4)] = *rc::gen::element<std::int64_t>(-1, 0, 1, 11, 100, 1'000'001);
  }
  RC_ASSERT(lottery::is_valid(game, capacity) == game_allowed(game, capacity));
  if (game_allowed(game, capacity)) {
    RC_ASSERT(lottery::reserve_of(game, capacity) == worst_case(game, capacity));
    const std::string text =
        *rc::gen::container<std::string>(rc::gen::elementOf(std::string("0129-")));
    if (game.kind != "special") {
      RC_ASSERT(lottery::is_choice(game, text) == choice_allowed(game, text));
      RC_ASSERT(lottery::is_choice(game, any_ticket(game)));
    }
  }
}

// The reserve of the last one would overflow.
TEST(Games, ANumberedOneHasAtLeastOneCopy) {
  const Game game{"numbered", 0, 0, {{"last", 1, 1000, 0}}};
  EXPECT_TRUE(lottery::is_valid(game, 1));
  for (const std::int64_t capacity : {std::int64_t{0}, std::int64_t{-1}, INT64_MIN}) {
    EXPECT_FALSE(lottery::is_valid(game, capacity)) << capacity;
  }
}

// Numbers that were worked out by hand.
TEST(Games, ANumberWinsByItsDigits) {
  const Game game{
      "numbered",
      0,
      0,
      {{"exact", 0, 1, 0}, {"neighbour", 0, 1, 0}, {"first", 2, 1, 0}, {"last", 1, 1, 0}}};
  const std::vector<std::int64_t> zero{0, 0, 0, 0, 0, 0};
  EXPECT_EQ(tiers_won(game, zero, 1, "000000"), (std::set<std::int64_t>{0, 2, 3}));
  EXPECT_EQ(tiers_won(game, zero, 1, "999999"), (std::set<std::int64_t>{1}));
  EXPECT_EQ(tiers_won(game, zero, 1, "000001"), (std::set<std::int64_t>{1, 2}));
  EXPECT_EQ(tiers_won(game, zero, 1, "010000"), (std::set<std::int64_t>{3}));
  EXPECT_EQ(worst_case(game, 3), 3 * (1 + 2 + 10'000 + 100'000));
}

}  // namespace
}  // namespace properties
