// SHA-256, the tree hash and the digits, against published vectors and by counting.
#include "system/lottery/rules/draw_numbers.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <set>

#include "system/lottery/protocol/messages.h"
#include "system/lottery/rules/merkle_tree.h"

namespace {

using namespace lottery;

TEST(Sha256, Fips180Vectors) {
  EXPECT_EQ(hex_of(sha256("")), "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");
  EXPECT_EQ(hex_of(sha256("abc")),
            "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
}

// The vectors that certificate-transparency's own tests use for RFC 6962.
TEST(MerkleTree, Rfc6962Vectors) {
  const std::vector<std::string> leaves{"",         std::string("\x00", 1), "\x10", "\x20\x21",
                                        "\x30\x31", "\x40\x41\x42\x43"};
  const std::vector<std::string> roots{
      "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d",
      "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125",
      "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77",
      "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
      "4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4",
      "76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef"};
  MerkleTree tree;
  EXPECT_EQ(tree.root(), sha256(""));
  for (std::size_t i = 0; i < leaves.size(); ++i) {
    tree.add(leaves[i]);
    EXPECT_EQ(hex_of(tree.root()), roots[i]) << i + 1 << " leaves";
  }
}

TEST(MerkleTree, ANodeCannotPassForALeaf) {
  MerkleTree two;
  two.add("a");
  two.add("b");
  MerkleTree a;
  a.add("a");
  MerkleTree b;
  b.add("b");
  const Digest left = a.root();
  const Digest right = b.root();
  std::string both(bytes_of(left));
  both.append(bytes_of(right));
  MerkleTree one;
  one.add(both);
  EXPECT_NE(one.root(), two.root());
}

const Game kSixDigits{std::string(kNumbered), 0, 0, {{"exact", 0, 1, 0}}};

std::vector<std::int64_t> numbers(int seed) {
  return draw_numbers(kSixDigits, "seed " + std::to_string(seed), sha256("root"), sha256("beacon"),
                      9);
}

TEST(Numbers, DependOnSeedRootAndBeacon) {
  EXPECT_EQ(numbers(1), numbers(1));
  EXPECT_NE(numbers(1), numbers(2));
  EXPECT_NE(numbers(1), draw_numbers(kSixDigits, "seed 1", sha256("other"), sha256("beacon"), 9));
  EXPECT_NE(numbers(1), draw_numbers(kSixDigits, "seed 1", sha256("root"), sha256("other"), 9));
}

// Counts how often each value comes, and compares with even chances: chi-squared, in integers, as
// the sum of (observed - expected)^2 against bound * expected. The inputs are fixed, so the test
// gives the same answer always. The bounds are the 99.9 % quantiles for the degrees of freedom.
template <std::size_t kValues>
std::int64_t squares(const std::array<std::int64_t, kValues>& counts, std::int64_t expected) {
  std::int64_t sum = 0;
  for (const std::int64_t observed : counts) {
    sum += (observed - expected) * (observed - expected);
  }
  return sum;
}

TEST(Numbers, EveryDigitAndEveryPairIsAsLikely) {
  constexpr int kSeeds = 20'000;
  std::array<std::int64_t, 10> digits{};
  std::array<std::int64_t, 100> pairs{};
  std::int64_t repeats = 0;
  for (int seed = 0; seed < kSeeds; ++seed) {
    const auto drawn = numbers(seed);
    ASSERT_EQ(drawn.size(), 6U);
    for (std::size_t i = 0; i < drawn.size(); ++i) {
      ASSERT_TRUE(drawn[i] >= 0 && drawn[i] <= 9);
      digits[static_cast<std::size_t>(drawn[i])] += 1;
      if (i % 2 == 1) {
        pairs[static_cast<std::size_t>(10 * drawn[i - 1] + drawn[i])] += 1;
        repeats += drawn[i - 1] == drawn[i] ? 1 : 0;
      }
    }
  }
  EXPECT_LT(squares(digits, kSeeds * 6 / 10), 28 * (kSeeds * 6 / 10));    // 9 degrees of freedom
  EXPECT_LT(squares(pairs, kSeeds * 3 / 100), 149 * (kSeeds * 3 / 100));  // 99 degrees of freedom
  EXPECT_NEAR(repeats, kSeeds * 3 / 10, 250);                             // 3.4 standard deviations
}

TEST(Numbers, EveryPickIsAsLikely) {
  constexpr int kSeeds = 14'000;
  const Game game{std::string(kPick), 7, 49, {{"hits", 7, 0, 1}}};
  std::array<std::int64_t, 49> counts{};
  for (int seed = 0; seed < kSeeds; ++seed) {
    const auto drawn =
        draw_numbers(game, "seed " + std::to_string(seed), sha256("root"), sha256("beacon"), 9);
    ASSERT_EQ(std::set<std::int64_t>(drawn.begin(), drawn.end()).size(), 7U);
    ASSERT_TRUE(std::ranges::is_sorted(drawn));
    for (const std::int64_t number : drawn) {
      counts.at(static_cast<std::size_t>(number - 1)) += 1;
    }
  }
  EXPECT_LT(squares(counts, kSeeds / 7), 85 * (kSeeds / 7));  // 48 degrees of freedom
}

// More prizes than tickets: every ticket wins, in some order.
TEST(Numbers, ASmallDrawHasNoMoreWinnersThanTickets) {
  const Game game{std::string(kSpecial), 0, 0, {{"place", 5, 0, 1}}};
  auto drawn = draw_numbers(game, "seed", sha256("root"), sha256("beacon"), 3);
  std::ranges::sort(drawn);
  EXPECT_EQ(drawn, (std::vector<std::int64_t>{1, 2, 3}));
  EXPECT_TRUE(draw_numbers(game, "seed", sha256("root"), sha256("beacon"), 0).empty());
}

}  // namespace
