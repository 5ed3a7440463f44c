// What the leader remembers of one node: late messages change nothing.
#include "system/raft/peer.h"

#include <gtest/gtest.h>

namespace raft {
namespace {

constexpr std::size_t kWindow = 8;

TEST(Peer, ARejectionMakesNoAppendDueWhileASnapshotIsUnderWay) {
  Peer peer(10);
  peer.sent_append(9, false);
  peer.sent_snapshot(20);
  peer.rejected(9, 3);
  EXPECT_TRUE(peer.snapshotting());
  EXPECT_FALSE(peer.ready_for_append(kWindow));
  peer.snapshot_reported(true);
  EXPECT_TRUE(peer.probing());
  EXPECT_EQ(peer.next(), 21u);
}

TEST(Peer, ARejectionOfWhatHasMatchedSinceIsOld) {
  Peer peer(10);
  peer.matched(9, 1);
  peer.rejected(4, 2);
  EXPECT_EQ(peer.match(), 9u);
  EXPECT_FALSE(peer.probing());
}

TEST(Peer, AProbeGoesBackToWhereTheLogsMayAgree) {
  Peer peer(10);
  peer.sent_append(9, false);
  peer.rejected(5, 2);  // the answer to an earlier probe
  EXPECT_EQ(peer.next(), 10u);
  peer.rejected(9, 2);
  EXPECT_EQ(peer.next(), 3u);
  EXPECT_TRUE(peer.ready_for_append(kWindow));
}

TEST(Peer, AfterASnapshotThatFailedTheProbeStartsAtTheMatch) {
  Peer peer(10);
  peer.matched(4, 1);
  peer.sent_snapshot(20);
  peer.snapshot_reported(false);
  EXPECT_EQ(peer.next(), 5u);
}

}  // namespace
}  // namespace raft
