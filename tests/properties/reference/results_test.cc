#include "properties/lottery/reference/results.h"

#include <gtest/gtest.h>

namespace properties {
namespace {

TEST(ReferenceResults, TheManifestOfNothing) {
  EXPECT_EQ(sha256_hex("abc"), "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
  EXPECT_EQ(manifest_of({}).root, sha256_hex(""));
  EXPECT_EQ(manifest_of({}).count, 0);
}

TEST(ReferenceResults, TheManifestNamesEveryTicket) {
  const std::vector<Ticket> tickets{
      {1, 5, "p2.0", "ann", "7"}, {2, 5, "p2.0", "ann", "7"}, {3, 7, "p3.0", "", "8"}};
  const Manifest manifest = manifest_of(tickets);
  EXPECT_EQ(manifest.count, 3);
  EXPECT_EQ(manifest.sum, 17);
  for (std::size_t i = 0; i < tickets.size(); ++i) {
    std::vector<Ticket> other = tickets;
    other[i].owner += "x";
    EXPECT_NE(manifest_of(other).root, manifest.root);
    other = tickets;
    other.erase(other.begin() + static_cast<std::ptrdiff_t>(i));
    EXPECT_NE(manifest_of(other).root, manifest.root);
  }
}

}  // namespace
}  // namespace properties
