// Draws with a game for the tests of the rules: opened with all that belongs to one, sold to, and
// taken to their numbers.
#pragma once

#include <string>
#include <vector>

#include "system/lottery/auditor/manifest.h"
#include "system/lottery/beacon/beacon_chain.h"
#include "tests/system/lottery/rules/ledger_driver.h"

namespace lottery_test {

inline constexpr std::int64_t kPeriod_us = 1'000'000;
inline constexpr std::int64_t kRound = kCloses_us / kPeriod_us + kRoundsAhead;

inline const BeaconChain& beacon_chain() {
  static const BeaconChain chain("of the beacon", kRound + 5);
  return chain;
}

inline std::string seed_of(const std::string& draw) { return "the seed of " + draw; }

inline Game special(std::vector<Tier> tiers = {{"place", 1, 0, 600'000},
                                               {"place", 2, 0, 300'000}}) {
  return {std::string(kSpecial), 0, 0, std::move(tiers)};
}
inline Game numbered(std::vector<Tier> tiers = {{"exact", 0, 5000, 0}, {"last", 1, 70, 0}}) {
  return {std::string(kNumbered), 0, 0, std::move(tiers)};
}
inline Game pick(std::vector<Tier> tiers = {{"hits", 2, 0, 700'000}, {"hits", 1, 0, 200'000}}) {
  return {std::string(kPick), 2, 9, std::move(tiers)};
}

inline OpenDraw opening_of(const std::string& draw, const Game& game, std::int64_t capacity = 100,
                           const std::string& series = {}) {
  constexpr std::int64_t kKnown = kRound - 20;
  return {draw,
          "s",
          capacity,
          101,
          kCloses_us,
          kTtl_us,
          hex_of(sha256(seed_of(draw))),
          game,
          {kRound, kPeriod_us, kKnown, beacon_chain().value(kKnown)},
          series};
}

// What drand has published.
inline constexpr std::int64_t kSignedRound = 1000;
inline constexpr const char* kSignature =
    "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e"
    "39";
inline constexpr const char* kRandomness =
    "fe290beca10872ef2fb164d2aa4442de4566183ec51c56ff3cd603d930e54fdd";

inline OpenDraw public_opening(const std::string& draw, std::int64_t round = kSignedRound) {
  OpenDraw open = opening_of(draw, numbered());
  open.beacon = {round, kQuicknetPeriod_us, 0, "", std::string(kQuicknet)};
  return open;
}

// The token of the draw's lock.
inline std::int64_t lock(LedgerDriver& ledger, const std::string& draw) {
  const Reply reply = ledger.run(AcquireLock{"w", draw_lock(draw), 60'000'000});
  return rpc::decode<LockView>(reply.body).token;
}

// Sells `count` tickets of `choice`.
inline PurchaseView buy(LedgerDriver& ledger, const std::string& user, const std::string& draw,
                        const std::string& choice, std::int64_t count = 1) {
  const std::string key = std::to_string(ledger.state.applied_index());
  const Reply held = ledger.run(Hold{user, "h" + key, draw, choice, count, 0, 0});
  EXPECT_EQ(held.status, 201) << held.body;
  const std::string purchase = purchase_of(held).purchase;
  ledger.run(Pay{user, "p" + key, purchase, "4242"});
  return purchase_of(ledger.charge(purchase, 1, "captured"));
}

inline void close(LedgerDriver& ledger) {
  ledger.now_us = std::max(ledger.now_us, kCloses_us);
  ledger.run(CloseDraws{});
}

inline SealDraw figures(LedgerDriver& ledger, const std::string& draw, std::int64_t token) {
  Manifest manifest;
  for (const TicketRow& ticket : ledger.state.tickets(draw, 0, 1000).rows) {
    manifest.add(ticket);
  }
  const ManifestView view = manifest.figures();
  return {draw, view.count, view.sum, view.root, token};
}

inline DrawNumbers revealed(const std::string& draw, std::int64_t token) {
  return {draw, seed_of(draw), beacon_chain().value(kRound), token};
}

// From OPEN to PUBLISHED.
inline void publish(LedgerDriver& ledger, const std::string& draw) {
  close(ledger);
  const std::int64_t token = lock(ledger, draw);
  EXPECT_EQ(ledger.run(figures(ledger, draw, token)).status, 200);
  EXPECT_EQ(ledger.run(revealed(draw, token)).status, 200);
  EXPECT_EQ(ledger.run(PublishDraw{draw, token}).status, 200);
}

}  // namespace lottery_test
