#include "system/lottery/rules/games.h"

#include <algorithm>
#include <charconv>

namespace lottery {
namespace {

constexpr std::int64_t kWhole_ppm = 1'000'000;
// Of one draw, so that no sum over many draws overflows.
constexpr std::int64_t kReserveMax = 10'000'000'000'000'000;

bool is_within(std::int64_t value, std::int64_t low, std::int64_t high) {
  return value >= low && value <= high;
}

std::int64_t power_of_ten(std::int64_t exponent) {
  std::int64_t power = 1;
  for (; exponent > 0; --exponent) {
    power *= 10;
  }
  return power;
}

// How many numbers win a tier of `numbered`; 0: there is no such tier.
std::int64_t winning_numbers(const Tier& tier) {
  if (tier.match == "exact" && tier.figure == 0) {
    return 1;
  }
  if (tier.match == "neighbour" && tier.figure == 0) {
    return 2;
  }
  const bool part = tier.match == "first" || tier.match == "last";
  return part && is_within(tier.figure, 1, kDigits - 1) ? power_of_ten(kDigits - tier.figure) : 0;
}

bool has_fixed_prizes(const Game& game) {
  return std::ranges::all_of(game.tiers, [](const Tier& tier) {
    return winning_numbers(tier) > 0 && is_within(tier.amount, 1, kPrizeMax) && tier.share_ppm == 0;
  });
}

// Whether all tiers are shares of one pool, with the same `match` and a figure from 1 to
// `figure_max`.
bool has_shares(const Game& game, std::string_view match, std::int64_t figure_max) {
  std::int64_t shares = 0;
  std::int64_t figures = 0;
  for (const Tier& tier : game.tiers) {
    if (tier.match != match || tier.amount != 0 || !is_within(tier.figure, 1, figure_max) ||
        !is_within(tier.share_ppm, 0, kWhole_ppm)) {
      return false;
    }
    shares += tier.share_ppm;
    figures += tier.figure;
  }
  return shares <= kWhole_ppm && (match != "place" || figures <= kPlacesMax);
}

}  // namespace

bool is_valid(const Game& game, std::int64_t capacity) {
  if (game.tiers.empty() || game.tiers.size() > static_cast<std::size_t>(kTiersMax)) {
    return false;
  }
  if (game.kind == kPick) {
    return is_within(game.picks, 1, kPicksMax) && is_within(game.from, game.picks, kPickFromMax) &&
           has_shares(game, "hits", game.picks);
  }
  if (game.picks != 0 || game.from != 0) {
    return false;
  }
  if (game.kind == kNumbered) {
    return is_within(capacity, 1, kCopiesMax) && has_fixed_prizes(game) &&
           reserve_of(game, capacity) <= kReserveMax;
  }
  return game.kind == kSpecial && has_shares(game, "place", kPlacesMax);
}

std::string number_text(std::int64_t number) {
  const std::string digits = std::to_string(number);
  return std::string(static_cast<std::size_t>(kDigits) - digits.size(), '0') + digits;
}

bool is_choice(const Game& game, std::string_view text) {
  if (game.kind == kNumbered) {
    return text.size() == static_cast<std::size_t>(kDigits) &&
           text.find_first_not_of("0123456789") == std::string_view::npos;
  }
  std::int64_t count = 0;
  std::int64_t before = 0;
  const char* at = text.data();
  const char* const end = at + text.size();
  while (at != end) {
    std::int64_t number = 0;
    const auto [next, error] = std::from_chars(at, end, number);
    const bool ends = next == end || (*next == '-' && next + 1 != end);
    if (error != std::errc() || *at == '0' || !ends || number <= before || number > game.from) {
      return false;
    }
    before = number;
    ++count;
    at = next == end ? end : next + 1;
  }
  return count == game.picks;
}

std::string lucky_picks(const Game& game, NumberStream& stream) {
  std::vector<std::int64_t> numbers = stream.distinct(game.picks, game.from);
  std::ranges::sort(numbers);
  std::string text;
  for (const std::int64_t number : numbers) {
    text += (text.empty() ? "" : "-") + std::to_string(number + 1);
  }
  return text;
}

std::int64_t reserve_of(const Game& game, std::int64_t copies) {
  std::int64_t worst = 0;
  if (game.kind == kNumbered) {
    for (const Tier& tier : game.tiers) {
      worst += winning_numbers(tier) * copies * tier.amount;
    }
  }
  return worst;
}

void divide_pool(const Game& game, std::int64_t pool, std::vector<TierResult>& tiers) {
  for (std::size_t i = 0; i < tiers.size(); ++i) {
    const Tier& tier = game.tiers[i];
    // pool * share_ppm / kWhole_ppm, rounded down, without a product that could overflow.
    const std::int64_t share =
        pool / kWhole_ppm * tier.share_ppm + pool % kWhole_ppm * tier.share_ppm / kWhole_ppm;
    tiers[i].amount = game.kind == kNumbered  ? tier.amount
                      : tiers[i].winners == 0 ? 0
                                              : share / tiers[i].winners;
  }
}

}  // namespace lottery
