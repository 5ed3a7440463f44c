#include "properties/lottery/reference/games.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "properties/lottery/reference/results.h"

namespace properties {
namespace {

using lottery::Game;
using lottery::Tier;

// How many of the million numbers win.
std::int64_t numbers_that_win(const Tier& tier) {
  static const std::vector<std::int64_t> kOthers{1'000'000, 100'000, 10'000, 1000, 100, 10};
  if (tier.match == "exact") {
    return 1;
  }
  return tier.match == "neighbour" ? 2 : kOthers.at(static_cast<std::size_t>(tier.figure));
}

bool fixed_tier_allowed(const Tier& tier) {
  const bool whole = tier.match == "exact" || tier.match == "neighbour";
  const bool part = tier.match == "first" || tier.match == "last";
  return (whole || part) && (whole ? tier.figure == 0 : tier.figure > 0 && tier.figure < 6) &&
         tier.amount > 0 && tier.amount <= lottery::kPrizeMax && tier.share_ppm == 0;
}

bool shared_tier_allowed(const Tier& tier, std::string_view match, std::int64_t most) {
  return tier.match == match && tier.amount == 0 && tier.figure > 0 && tier.figure <= most &&
         tier.share_ppm >= 0 && tier.share_ppm <= 1'000'000;
}

std::int64_t sum(const Game& game, std::int64_t Tier::*member) {
  return std::accumulate(
      game.tiers.begin(), game.tiers.end(), std::int64_t{0},
      [&](std::int64_t total, const Tier& tier) { return total + tier.*member; });
}

std::vector<std::int64_t> numbers_on(const std::string& choice) {
  std::vector<std::int64_t> numbers(1);
  for (const char c : choice) {
    if (c == '-') {
      numbers.push_back(0);
    } else {
      numbers.back() = std::min<std::int64_t>(1000, 10 * numbers.back() + (c - '0'));
    }
  }
  return numbers;
}

}  // namespace

std::int64_t Die::throw_of(std::int64_t faces) {
  constexpr std::uint64_t kValues = 4'294'967'296;
  const auto wanted = static_cast<std::uint64_t>(faces);
  for (;;) {
    const std::uint64_t at = throws_++;
    const std::string value = chained_hash(bytes_, at / 8).substr(4 * (at % 8), 4);
    std::uint64_t number = 0;
    for (const char c : value) {
      number = 256 * number + static_cast<unsigned char>(c);
    }
    if (number < kValues / wanted * wanted) {
      return static_cast<std::int64_t>(number % wanted);
    }
  }
}

bool game_allowed(const Game& game, std::int64_t capacity) {
  const bool some = !game.tiers.empty() && game.tiers.size() <= 16;
  const auto all = [&](auto allowed) { return std::ranges::all_of(game.tiers, allowed); };
  if (!some || (game.kind != "pick" && (game.picks != 0 || game.from != 0))) {
    return false;
  }
  if (game.kind == "numbered") {
    return capacity <= 1000 && all(fixed_tier_allowed) &&
           worst_case(game, capacity) <= 10'000'000'000'000'000;
  }
  if (game.kind == "special") {
    return all([](const Tier& tier) { return shared_tier_allowed(tier, "place", 1000); }) &&
           sum(game, &Tier::figure) <= 1000 && sum(game, &Tier::share_ppm) <= 1'000'000;
  }
  return game.kind == "pick" && game.picks > 0 && game.picks <= 10 && game.from >= game.picks &&
         game.from <= 99 &&
         all([&](const Tier& tier) { return shared_tier_allowed(tier, "hits", game.picks); }) &&
         sum(game, &Tier::share_ppm) <= 1'000'000;
}

bool choice_allowed(const Game& game, const std::string& choice) {
  const std::string_view letters = game.kind == "numbered" ? "0123456789" : "0123456789-";
  if (choice.empty() || choice.size() > 40 ||
      choice.find_first_not_of(letters) != std::string::npos) {
    return false;
  }
  if (game.kind == "numbered") {
    return choice.size() == 6;
  }
  const std::vector<std::int64_t> numbers = numbers_on(choice);
  const std::set<std::int64_t> in_order(numbers.begin(), numbers.end());
  // Written back, the numbers give the same text only when they were written plainly and in order.
  return static_cast<std::int64_t>(in_order.size()) == game.picks && *in_order.begin() >= 1 &&
         *in_order.rbegin() <= game.from &&
         joined({in_order.begin(), in_order.end()}, "-") == choice;
}

std::int64_t worst_case(const Game& game, std::int64_t copies) {
  std::int64_t worst = 0;
  if (game.kind == "numbered") {
    for (const Tier& tier : game.tiers) {
      worst += numbers_that_win(tier) * tier.amount * copies;
    }
  }
  return worst;
}

std::vector<std::int64_t> different(Die& die, std::int64_t count, std::int64_t from) {
  std::vector<std::int64_t> drawn;
  while (static_cast<std::int64_t>(drawn.size()) < count) {
    const std::int64_t number = 1 + die.throw_of(from);
    if (std::ranges::find(drawn, number) == drawn.end()) {
      drawn.push_back(number);
    }
  }
  return drawn;
}

std::vector<std::int64_t> numbers_of(const Game& game, std::string_view seed, std::string_view root,
                                     std::string_view beacon, std::int64_t tickets) {
  const std::string value = from_hex(beacon);  // a signature is longer than a hash
  Die die(std::string(seed) + from_hex(root) +
          (value.size() > 32 ? from_hex(sha256_hex(value)) : value));
  if (game.kind == "numbered") {
    std::vector<std::int64_t> digits(6);
    std::ranges::generate(digits, [&] { return die.throw_of(10); });
    return digits;
  }
  if (game.kind == "special") {
    return different(die, std::min(sum(game, &Tier::figure), tickets), tickets);
  }
  std::vector<std::int64_t> numbers = different(die, game.picks, game.from);
  std::ranges::sort(numbers);
  return numbers;
}

std::set<std::int64_t> tiers_won(const Game& game, const std::vector<std::int64_t>& numbers,
                                 std::int64_t ticket, const std::string& choice) {
  std::set<std::int64_t> won;
  std::int64_t places = 0;
  for (std::size_t i = 0; i < game.tiers.size(); ++i) {
    const Tier& tier = game.tiers[i];
    bool wins = false;
    if (game.kind == "special") {
      const auto first = static_cast<std::ptrdiff_t>(places);
      places += tier.figure;
      const auto end = static_cast<std::ptrdiff_t>(
          std::min<std::int64_t>(places, static_cast<std::int64_t>(numbers.size())));
      wins = first < end && std::find(numbers.begin() + first, numbers.begin() + end, ticket) !=
                                numbers.begin() + end;
    } else if (game.kind == "pick") {
      const std::vector<std::int64_t> own = numbers_on(choice);
      wins = tier.figure == std::ranges::count_if(own, [&](std::int64_t number) {
               return std::ranges::find(numbers, number) != numbers.end();
             });
    } else {
      const std::int64_t drawn = std::accumulate(
          numbers.begin(), numbers.end(), std::int64_t{0},
          [](std::int64_t number, std::int64_t digit) { return 10 * number + digit; });
      const std::int64_t own = std::stoll(choice);
      const std::int64_t others = numbers_that_win(tier);
      wins = tier.match == "exact"   ? own == drawn
             : tier.match == "first" ? own / others == drawn / others
             : tier.match == "last"
                 ? own % (1'000'000 / others) == drawn % (1'000'000 / others)
                 : std::abs(own - drawn) == 1 || std::abs(own - drawn) == 999'999;
    }
    if (wins) {
      won.insert(static_cast<std::int64_t>(i));
    }
  }
  return won;
}

std::int64_t prize_of(const Game& game, const Tier& tier, std::int64_t winners, std::int64_t pool) {
  if (game.kind == "numbered") {
    return tier.amount;
  }
  if (winners == 0) {
    return 0;
  }
  const auto share =
      static_cast<std::int64_t>(static_cast<__int128>(pool) * tier.share_ppm / 1'000'000);
  return share / winners;
}

std::string six_digits(std::int64_t number) { return std::to_string(1'000'000 + number).substr(1); }

std::string joined(const std::vector<std::int64_t>& numbers, std::string_view separator,
                   std::size_t most) {
  std::string text;
  for (std::size_t i = 0; i < numbers.size() && i <= most; ++i) {
    text += (i == 0 ? "" : separator);
    text += i == most ? "..." : std::to_string(numbers[i]);
  }
  return text;
}

}  // namespace properties
