// The public record of a draw: everything that anybody needs to check its numbers and its winners.
// It is checked by the reference's rules, which share no code with the ledger.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/protocol/messages.h"

namespace store {
class Database;
}

namespace properties {

struct DrawRecord {
  std::string draw;
  std::string state;
  lottery::Game game;
  std::string commitment;       // SHA-256 of the seed, public before the sale
  lottery::BeaconRound beacon;  // the round that decides, public before the sale too
  std::vector<lottery::TicketRow> tickets;
  std::string root;  // Merkle root over the tickets, fixed when the draw was sealed
  std::string seed;
  std::string beacon_value;
  std::vector<std::int64_t> numbers;
  std::int64_t jackpot = 0;  // left over from earlier draws of the series
  std::vector<lottery::TierResult> tiers;
};
BOOST_DESCRIBE_STRUCT(DrawRecord, (),
                      (draw, state, game, commitment, beacon, tickets, root, seed, beacon_value,
                       numbers, jackpot, tiers))

// Half of what each purchase cost, rounded down, and what earlier draws left.
std::int64_t pool_of(const DrawRecord& record);

// One prize, as the rules have it.
struct Prize {
  lottery::Win win;
  std::string owner;
  std::int64_t amount = 0;
  bool operator==(const Prize&) const = default;
};

// Recomputes the draw from its record.
struct DrawCheck {
  std::vector<std::string> wrong;  // one sentence for each figure that is not what it must be
  std::vector<Prize> prizes;       // by ticket and tier
  std::int64_t pool = 0;           // what could be won in all; fixed prizes do not depend on it
};
// The steps that the draw has not taken yet are not checked. REQUIRES: the state is SEALED or a
// later one, and the hashes and the beacon's rounds are sound, as those of a ledger are.
DrawCheck check(const DrawRecord& record);

// The records of all draws that have numbers, from the books of a ledger. Errors: store::Error.
std::vector<DrawRecord> read_draw_records(store::Database& books);

}  // namespace properties
