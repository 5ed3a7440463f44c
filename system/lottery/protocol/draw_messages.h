// Draws: what is sold, at which price, and until when; then how its numbers are drawn.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/protocol/game.h"
#include "system/probe/threshold.h"

namespace lottery {

// Creates the draw and mints `capacity` tickets of one sku; in a `numbered` draw, `capacity` copies
// of each number. An id that exists already: 409, nothing changes.
struct OpenDraw {
  static constexpr std::string_view kType = "open_draw";
  std::string draw;
  std::string sku;
  std::int64_t capacity = 0;
  std::int64_t price = 0;  // minor units per ticket
  std::int64_t closes_at_us = 0;
  std::int64_t hold_ttl_us = 0;
  // SHA-256 of the seed that its numbers will come from, in hex. Everybody can see it before the
  // first ticket is sold. Commitment, game and beacon belong together: all are given, or none, and
  // then nothing is drawn.
  std::string commitment = {};
  Game game = {};
  BeaconRound beacon = {};
  // What nobody wins goes to the next draw of the same series; empty: to the house.
  std::string series = {};
};
BOOST_DESCRIBE_STRUCT(OpenDraw, (),
                      (draw, sku, capacity, price, closes_at_us, hold_ttl_us, commitment, game,
                       beacon, series))

// Changes price and closing time by compare-and-set on the version that the writer saw. Purchases
// made before keep their price.
struct AmendDraw {
  static constexpr std::string_view kType = "amend_draw";
  std::string draw;
  std::int64_t expected_version = 0;
  std::int64_t price = 0;
  std::int64_t closes_at_us = 0;
};
BOOST_DESCRIBE_STRUCT(AmendDraw, (), (draw, expected_version, price, closes_at_us))

// Ends the sale before its time, for good: an operator found something wrong. Purchases end as in
// CloseDraws.
struct CloseDraw {
  static constexpr std::string_view kType = "close_draw";
  std::string draw;
};
BOOST_DESCRIBE_STRUCT(CloseDraw, (), (draw))

// The next three take a draw from step to step. `token` is that of whoever holds the lock
// draw_lock(draw); a step that was taken before may be repeated without it.

// Fixes which tickets take part. The auditor computes the figures independently: `count` tickets
// that cost `sum` in all, and the Merkle root over them in hex. The ledger computes them too and
// compares.
struct SealDraw {
  static constexpr std::string_view kType = "seal_draw";
  std::string draw;
  std::int64_t count = 0;
  std::int64_t sum = 0;
  std::string root;
  std::int64_t token = 0;
};
BOOST_DESCRIBE_STRUCT(SealDraw, (), (draw, count, sum, root, token))

// Reveals the seed and the beacon's value; the numbers follow from both and from the sealed root.
struct DrawNumbers {
  static constexpr std::string_view kType = "draw_numbers";
  std::string draw;
  std::string seed;         // at most kMaxSeedBytes
  std::string beacon = {};  // hex
  std::int64_t token = 0;
};
BOOST_DESCRIBE_STRUCT(DrawNumbers, (), (draw, seed, beacon, token))

// Publishes the result. Its offset is the index of this entry. From now on workers look for the
// winning tickets.
struct PublishDraw {
  static constexpr std::string_view kType = "publish_draw";
  std::string draw;
  std::int64_t token = 0;
};
BOOST_DESCRIBE_STRUCT(PublishDraw, (), (draw, token))

// Replaces the notice beside a published result: until when and where prizes are paid. Numbers and
// prizes are never corrected, because they follow from the sealed tickets, the seed and the beacon.
struct CorrectResult {
  static constexpr std::string_view kType = "correct_result";
  std::string draw;
  std::string notice;  // at most kMaxNoticeBytes
};
BOOST_DESCRIBE_STRUCT(CorrectResult, (), (draw, notice))

inline constexpr std::int64_t kMaxNoticeBytes = 500;

// The lock under which the steps of a draw are taken.
inline std::string draw_lock(std::string_view draw) { return "draw:" + std::string(draw); }

inline constexpr std::int64_t kMaxSeedBytes = 256;

struct DrawView {
  std::string draw;
  std::string sku;
  std::string state;  // OPEN, CLOSED, SEALED, DRAWN, PUBLISHED, SETTLING or SETTLED
  std::int64_t capacity = 0;
  // Tickets that are neither sold nor held; in a `numbered` draw, copies that are not sold.
  std::int64_t available = 0;
  std::int64_t price = 0;
  std::int64_t closes_at_us = 0;
  std::int64_t version = 0;  // 1 when opened, one more per change
  std::string commitment;
  std::string game;                // its kind
  std::int64_t numbers_at_us = 0;  // when the beacon's value is published; 0: nothing is drawn
};
BOOST_DESCRIBE_STRUCT(DrawView, (),
                      (draw, sku, state, capacity, available, price, closes_at_us, version,
                       commitment, game, numbers_at_us))

// What the winners of one tier get.
struct TierResult {
  std::int64_t winners = 0;
  std::int64_t amount = 0;  // for each of them
};
BOOST_DESCRIBE_STRUCT(TierResult, (), (winners, amount))

// A draw's result. Count, sum and root are set once the draw is SEALED; seed, beacon, numbers and
// offset once it is PUBLISHED; the tiers once it is SETTLING, when all winners are known.
struct DrawResultView {
  static constexpr std::size_t kFirstMembers = 13;
  std::string draw;
  std::string state;
  std::string commitment;
  std::int64_t round = 0;  // of the beacon
  std::int64_t count = 0;
  std::int64_t sum = 0;
  std::string root;
  std::string seed;
  std::string beacon;
  // numbered: the six digits; pick: the numbers in ascending order; special: the winning tickets in
  // the order in which they were drawn.
  std::vector<std::int64_t> numbers;
  std::int64_t offset = 0;
  std::vector<TierResult> tiers;  // in the order of the game's tiers
  std::string notice;             // of the organisers (CorrectResult)
  std::string chain = {};         // of the beacon, if it is a public one
};
BOOST_DESCRIBE_STRUCT(DrawResultView, (),
                      (draw, state, commitment, round, count, sum, root, seed, beacon, numbers,
                       offset, tiers, notice, chain))

struct TicketRow {
  std::int64_t number = 0;
  std::string purchase;
  std::string owner;
  std::int64_t price = 0;  // of this ticket
  std::string choice;      // the number or numbers on it; special: the draw's sku
};
BOOST_DESCRIBE_STRUCT(TicketRow, (), (number, purchase, owner, price, choice))

// That one read returns.
inline const probe::Threshold<std::int64_t> kTicketRowsMax{
    "ledger.tickets_per_read", 1000, {4, 16}};

struct TicketRows {
  std::vector<TicketRow> rows;
};
BOOST_DESCRIBE_STRUCT(TicketRows, (), (rows))

}  // namespace lottery
