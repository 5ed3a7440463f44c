// Games: what a ticket of a draw stands for, and what it can win. A game is data of its draw.
//
//   special   Few tickets. Winners are drawn among those that were sold.
//   numbered  A ticket has a number from 000000 to 999999. There are `capacity` copies of each
//             number, and one number is drawn.
//   pick      A ticket has `picks` different numbers from 1 to `from`, in ascending order. As many
//             are drawn.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lottery {

inline constexpr std::string_view kSpecial = "special";
inline constexpr std::string_view kNumbered = "numbered";
inline constexpr std::string_view kPick = "pick";

// One kind of prize. A ticket may win prizes of several tiers.
//
//   game      match      `figure`
//   special   place      how many tickets win this prize
//   numbered  exact      0; all digits are right
//   numbered  first      how many digits from the left are right
//   numbered  last       how many digits from the right are right
//   numbered  neighbour  0; one more or one less; 999999 and 000000 are neighbours
//   pick      hits       how many numbers are right, neither more nor fewer
struct Tier {
  std::string match;
  std::int64_t figure = 0;
  std::int64_t amount = 0;     // numbered: minor units for each winning ticket
  std::int64_t share_ppm = 0;  // special, pick: of the pool, for all winners of the tier together
  bool operator==(const Tier&) const = default;
};
BOOST_DESCRIBE_STRUCT(Tier, (), (match, figure, amount, share_ppm))

struct Game {
  std::string kind;        // special, numbered or pick; empty: nothing is drawn
  std::int64_t picks = 0;  // pick only
  std::int64_t from = 0;   // pick only
  std::vector<Tier> tiers;
  bool operator==(const Game&) const = default;
};
BOOST_DESCRIBE_STRUCT(Game, (), (kind, picks, from, tiers))

// Which value of the beacon (beacon/beacon.h) helps to decide a draw. Round r is published when
// r * period_us of Unix time have passed. `known_value` is an earlier value, which everybody can
// check: it is the SHA-256 of the next one, and so on up to the value of `round`.
//
// With a `chain`, the round is one of that public beacon, and its value is a signature. Nothing is
// known beforehand then.
struct BeaconRound {
  static constexpr std::size_t kFirstMembers = 4;
  std::int64_t round = 0;
  std::int64_t period_us = 0;
  std::int64_t known_round = 0;
  std::string known_value;  // hex
  std::string chain = {};   // empty, or kQuicknet
  bool operator==(const BeaconRound&) const = default;
};
BOOST_DESCRIBE_STRUCT(BeaconRound, (), (round, period_us, known_round, known_value, chain))

// drand's quicknet (https://drand.love): the League of Entropy signs the number of each round with
// BLS12-381. Round 1 was published at its genesis, 1692803367 in Unix time.
inline constexpr std::string_view kQuicknet = "quicknet";
inline constexpr std::string_view kQuicknetHash =
    "52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971";
inline constexpr std::int64_t kQuicknetPeriod_us = 3'000'000;
inline constexpr std::int64_t kQuicknetRoundZero_us = 1'692'803'364'000'000;

inline std::int64_t published_at_us(const BeaconRound& beacon) {
  return (beacon.chain.empty() ? 0 : kQuicknetRoundZero_us) + beacon.round * beacon.period_us;
}

inline constexpr std::int64_t kDigits = 6;           // of a number in `numbered`
inline constexpr std::int64_t kNumbers = 1'000'000;  // that there are in `numbered`
inline constexpr std::int64_t kCopiesMax = 1000;     // of each of them
inline constexpr std::int64_t kTiersMax = 16;
inline constexpr std::int64_t kPlacesMax = 1000;  // winners of a `special` draw
inline constexpr std::int64_t kPicksMax = 10;
inline constexpr std::int64_t kPickFromMax = 99;
inline constexpr std::int64_t kPrizeMax = 1'000'000'000;  // minor units, fixed amounts only
inline constexpr std::int64_t kBeaconPeriodMax_us = 86'400'000'000;
inline constexpr std::int64_t kRoundsAhead = 2;      // of the beacon, at least, after the close
inline constexpr std::int64_t kRoundsMax = 100'000;  // from the known value to the round

// A hold asks for this instead of a number: the ledger chooses one that is free.
inline constexpr std::string_view kLucky = "lucky";

}  // namespace lottery
