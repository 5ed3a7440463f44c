#include "system/lottery/rules/draw_rules.h"

#include "system/lottery/protocol/refusals.h"
#include "system/lottery/protocol/sha256.h"
#include "system/lottery/rules/games.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

constexpr std::int64_t kQuicknetRoundMax = 100'000'000'000;

// Ids end up between brackets, commas and colons in account and transfer ids.
bool is_plain(std::string_view id) { return id.find_first_of("[],:") == std::string_view::npos; }

bool is_price(std::int64_t price) { return price >= 0 && price <= kMaxTicketPrice; }

// The sale must end kRoundsAhead rounds before the beacon's value is published, because somebody
// might learn the value a little early.
bool leaves_time(std::int64_t closes_at_us, std::int64_t numbers_at_us, std::int64_t period_us) {
  return closes_at_us <= numbers_at_us - kRoundsAhead * period_us;
}

bool is_valid(const BeaconRound& beacon) {
  if (!beacon.chain.empty()) {
    const BeaconRound named{beacon.round, kQuicknetPeriod_us, 0, "", std::string(kQuicknet)};
    return beacon == named && beacon.round >= 1 && beacon.round <= kQuicknetRoundMax;
  }
  return beacon.period_us >= 1 && beacon.period_us <= kBeaconPeriodMax_us &&
         beacon.known_round >= 0 && beacon.known_round < beacon.round &&
         beacon.round - beacon.known_round <= kRoundsMax &&
         beacon.round <= kMaxHoldTtl_us * 1000 / beacon.period_us && is_digest(beacon.known_value);
}

// Commitment, game and beacon are all given, or none is.
bool has_valid_terms(const OpenDraw& command) {
  if (command.commitment.empty()) {
    return command.game == Game() && command.beacon == BeaconRound() && command.series.empty();
  }
  const BeaconRound& beacon = command.beacon;
  return is_digest(command.commitment) && is_valid(command.game, command.capacity) &&
         is_valid(beacon) && is_plain(command.series) &&
         leaves_time(command.closes_at_us, published_at_us(beacon), beacon.period_us);
}

bool is_valid(const OpenDraw& command) {
  return has_valid_terms(command) && is_plain(command.draw) && is_plain(command.sku) &&
         command.capacity >= 1 && is_price(command.price) && command.hold_ttl_us >= 1 &&
         command.hold_ttl_us <= kMaxHoldTtl_us;
}

}  // namespace

Reply DrawRules::run(const OpenDraw& command) {
  if (!is_valid(command)) {
    return refuse(Refusal::bad_request);
  }
  if (draws_.find(command.draw).has_value()) {
    probe::hit<"draws.opened_twice">();
    return refuse(Refusal::exists);
  }
  if (!command.commitment.empty() && draws_.is_committed(command.commitment)) {
    return refuse(Refusal::seed_reused);
  }
  Draw draw;
  draw.id = command.draw;
  draw.sku = command.sku;
  draw.capacity = command.capacity;
  draw.price = command.price;
  draw.closes_at_us = command.closes_at_us;
  draw.hold_ttl_us = command.hold_ttl_us;
  draw.commitment = command.commitment;
  draw.game = command.game.kind;
  draw.numbers_at_us = published_at_us(command.beacon);
  draws_.insert(draw, {command.game, command.beacon, command.series});
  if (draw.game != kNumbered) {  // whose numbers are minted one by one
    books_.post(Ledger::tickets,
                {"mint:" + draw.id + ":" + draw.sku, mint_account(draw.id, draw.sku),
                 stock_account(draw.id, draw.sku), draw.capacity});
  }
  books_.post(Ledger::money, {"reserve:" + draw.id, std::string(kCapitalAccount),
                              reserve_account(draw.id), reserve_of(command.game, draw.capacity)});
  return reply_with(201, view(draw));
}

// Neither the old closing time nor the new one may have passed: the end of a sale cannot be moved
// once it has passed.
Reply DrawRules::run(const AmendDraw& command, const LogPoint& at) {
  std::optional<Draw> draw = draws_.find(command.draw);
  if (!draw.has_value()) {
    return refuse(Refusal::not_found);
  }
  if (!is_price(command.price) || command.closes_at_us <= at.now_us) {
    return refuse(Refusal::bad_request);
  }
  if (!draw->sells_at(at.now_us)) {
    return refuse(Refusal::closed);
  }
  const bool repeated = command.expected_version == draw->version - 1 &&
                        command.price == draw->price && command.closes_at_us == draw->closes_at_us;
  if (!repeated) {
    if (command.expected_version != draw->version) {
      probe::hit<"draws.amended_by_two">();
      return refuse_with(Refusal::changed, view(*draw));
    }
    if (draw->numbers_at_us != 0 && !leaves_time(command.closes_at_us, draw->numbers_at_us,
                                                 draws_.terms(draw->id).beacon.period_us)) {
      return refuse(Refusal::bad_request);
    }
    draw->price = command.price;
    draw->closes_at_us = command.closes_at_us;
    draw->version += 1;
    probe::hit<"draws.amended">();
    draws_.amend(*draw);
  }
  return reply_with(200, view(*draw));
}

DrawView DrawRules::view(const Draw& draw) { return view_of(draw, stock_.available(draw)); }

}  // namespace lottery
