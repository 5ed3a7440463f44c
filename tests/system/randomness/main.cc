// Writes random bytes that come from drawn numbers to standard output, for the test suites that
// `run` calls: two bytes for each draw whose numbers can be divided evenly into 65,536 classes.
//
//   randomness numbered|pick BYTES
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <string>

#include "system/lottery/rules/draw_numbers.h"

namespace {

using lottery::Game;

constexpr std::int64_t kClasses = 65'536;

std::int64_t choose(std::int64_t of, std::int64_t count) {
  std::int64_t ways = 1;
  for (std::int64_t i = 1; i <= count; ++i) {
    ways = ways * (of - count + i) / i;
  }
  return ways;
}

// The place of the result among all results of its game.
std::int64_t place_of(const Game& game, const std::vector<std::int64_t>& numbers) {
  std::int64_t place = 0;
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    place = game.kind == lottery::kNumbered
                ? 10 * place + numbers[i]
                : place + choose(numbers[i] - 1, static_cast<std::int64_t>(i) + 1);
  }
  return place;
}

}  // namespace

int main(int argc, char** argv) {
  const std::string kind = argc == 3 ? argv[1] : "";
  const long bytes = argc == 3 ? std::atol(argv[2]) : 0;
  if ((kind != lottery::kNumbered && kind != lottery::kPick) || bytes < 1) {
    std::fprintf(stderr, "usage: %s numbered|pick BYTES\n", argv[0]);
    return 2;
  }
  const Game game{kind, kind == lottery::kPick ? 6 : 0, kind == lottery::kPick ? 49 : 0, {}};
  const std::int64_t results = kind == lottery::kPick ? choose(49, 6) : lottery::kNumbers;
  const lottery::Digest root = lottery::sha256("tickets");
  for (long written = 0, draw = 0; written < bytes; ++draw) {
    const lottery::Digest beacon = lottery::sha256("beacon " + std::to_string(draw));
    const std::int64_t place = place_of(
        game, lottery::draw_numbers(game, "seed " + std::to_string(draw), root, beacon, 1));
    if (place < results / kClasses * kClasses) {
      std::putchar(static_cast<int>(place % kClasses / 256));
      std::putchar(static_cast<int>(place % 256));
      written += 2;
    }
  }
}
