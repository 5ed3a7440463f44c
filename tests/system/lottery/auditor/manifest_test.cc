// The auditor and the ledger compute the same figures in different ways.
#include "system/lottery/auditor/manifest.h"

#include <gtest/gtest.h>

#include "system/lottery/rules/merkle_tree.h"

namespace lottery_test {
namespace {

using namespace lottery;

TEST(Manifest, AgreesWithTheLedgersTreeForEveryNumberOfTickets) {
  Manifest manifest;
  MerkleTree tree;
  EXPECT_EQ(manifest.figures().root, hex_of(tree.root()));
  for (std::int64_t number = 1; number <= 70; ++number) {
    manifest.add({number, "p1.0", "ann", 3, "12"});
    tree.add(std::to_string(number) + ":3:p1.0:12:ann");
    ASSERT_EQ(manifest.figures().root, hex_of(tree.root())) << number;
    EXPECT_EQ(manifest.figures().count, number);
    EXPECT_EQ(manifest.figures().sum, 3 * number);
  }
  EXPECT_EQ(manifest.last(), 70);
}

}  // namespace
}  // namespace lottery_test
