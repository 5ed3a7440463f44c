#include "system/lottery/rules/draws.h"

#include <algorithm>
#include <array>
#include <utility>

#include "system/lottery/protocol/refusals.h"
#include "system/probe/invariant.h"
#include "system/probe/threshold.h"

namespace lottery {
namespace {

const probe::Threshold<std::size_t> kTermsKept{"ledger.cached_draws", 256, {1, 2}};

// In the order of DrawState.
constexpr std::array<std::string_view, 7> kStateNames{"OPEN",      "CLOSED",   "SEALED", "DRAWN",
                                                      "PUBLISHED", "SETTLING", "SETTLED"};

DrawState state_named(std::string_view name) {
  const auto found = std::find(kStateNames.begin(), kStateNames.end(), name);
  if (found == kStateNames.end()) {
    throw store::Error(SQLITE_CORRUPT, "draw state " + std::string(name) + " is unknown");
  }
  return static_cast<DrawState>(found - kStateNames.begin());
}

}  // namespace

std::string_view name_of(DrawState state) {
  return kStateNames.at(static_cast<std::size_t>(state));
}

void Draws::begin() {
  known_.clear();
  if (terms_.size() > kTermsKept) {
    terms_.clear();
  }
}

std::optional<Draw> Draws::find(std::string_view id) {
  if (const auto found = known_.find(id); found != known_.end()) {
    return found->second;
  }
  std::optional<Draw> draw = read(id);
  if (draw) {
    known_.emplace(id, *draw);
  }
  return draw;
}

std::optional<Draw> Draws::read(std::string_view id) {
  store::Query query = database_.query(
      "SELECT sku, state, capacity, price, closes_at_us, hold_ttl_us, version, commitment, game, "
      "numbers_at_us FROM draws WHERE id = ?1",
      id);
  if (!query.step()) {
    return std::nullopt;
  }
  Draw draw;
  draw.id = id;
  draw.sku = query.text(0);
  draw.state = state_named(query.text(1));
  draw.capacity = query.integer(2);
  draw.price = query.integer(3);
  draw.closes_at_us = query.integer(4);
  draw.hold_ttl_us = query.integer(5);
  draw.version = query.integer(6);
  draw.commitment = query.text(7);
  draw.game = query.text(8);
  draw.numbers_at_us = query.integer(9);
  return draw;
}

void Draws::insert(const Draw& draw, const DrawTerms& terms) {
  invariant(draw.state == DrawState::open, "a draw begins open");
  invariant(draw.capacity >= 1, "a draw has tickets");
  invariant(draw.hold_ttl_us >= 1, "the holds of a draw last a while");
  database_.run(
      "INSERT INTO draws(id, sku, state, capacity, price, closes_at_us, hold_ttl_us, next_ticket, "
      "version, commitment, game, numbers_at_us) "
      "VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, 1, ?8, ?9, ?10, ?11)",
      draw.id, draw.sku, name_of(draw.state), draw.capacity, draw.price, draw.closes_at_us,
      draw.hold_ttl_us, draw.version, draw.commitment, draw.game, draw.numbers_at_us);
  if (!draw.game.empty()) {
    database_.run("INSERT INTO games(draw, game, beacon, series) VALUES (?1, ?2, ?3, ?4)", draw.id,
                  rpc::encode(terms.game), rpc::encode(terms.beacon), terms.series);
  }
}

const DrawTerms& Draws::terms(std::string_view id) {
  static const DrawTerms kNone;
  if (const auto known = terms_.find(id); known != terms_.end()) {
    return known->second;
  }
  store::Query query =
      database_.query("SELECT game, beacon, series FROM games WHERE draw = ?1", id);
  if (!query.step()) {
    return kNone;
  }
  DrawTerms terms{rpc::decode<Game>(query.text(0)), rpc::decode<BeaconRound>(query.text(1)),
                  query.text(2)};
  return terms_.emplace(id, std::move(terms)).first->second;
}

void Draws::amend(const Draw& draw) {
  invariant(draw.state == DrawState::open, "price and end change only while a draw is open");
  invariant(draw.price >= 0, "no draw has a negative price");
  known_.insert_or_assign(draw.id, draw);
  database_.run("UPDATE draws SET price = ?2, closes_at_us = ?3, version = ?4 WHERE id = ?1",
                draw.id, draw.price, draw.closes_at_us, draw.version);
}

void Draws::move_to(Draw& draw, DrawState state) {
  invariant(state > draw.state, "a draw never goes back");
  draw.state = state;
  known_.insert_or_assign(draw.id, draw);
  database_.run("UPDATE draws SET state = ?2 WHERE id = ?1", draw.id, name_of(state));
}

bool Draws::is_committed(std::string_view commitment) {
  return database_
      .query("SELECT 1 FROM draws WHERE commitment <> '' AND commitment = ?1", commitment)
      .step();
}

std::int64_t Draws::take_numbers(std::string_view id, std::int64_t count) {
  invariant(count >= 1, "the numbers of tickets only grow");
  const std::int64_t first = sold(id) + 1;
  if (database_.run("UPDATE draws SET next_ticket = ?2 WHERE id = ?1", id, first + count) == 0) {
    throw store::Error(SQLITE_CORRUPT, "draw " + std::string(id) + " is missing");
  }
  return first;
}

std::int64_t Draws::sold(std::string_view id) {
  return database_.integer("SELECT next_ticket - 1 FROM draws WHERE id = ?1", id);
}

// Draws take turns, so that one that waits for somebody does not hold up the others.
std::string Draws::next_step(std::int64_t now_us) {
  constexpr std::int64_t kTurn_us = 1'000'000;
  store::Query query = database_.query(
      "SELECT id FROM draws INDEXED BY draws_stepping "
      "WHERE (state = 'CLOSED' OR state = 'SEALED' OR state = 'DRAWN') AND game <> '' "
      "AND (state <> 'SEALED' OR numbers_at_us <= ?1) ORDER BY closes_at_us, id",
      now_us);
  const std::vector<std::string> ids = query.all_texts();
  const auto turn = static_cast<std::size_t>(now_us / kTurn_us);
  return ids.empty() ? std::string() : ids[turn % ids.size()];
}

std::vector<std::string> Draws::due(std::int64_t now_us, std::int64_t limit) {
  store::Query query = database_.query(
      "SELECT id FROM draws WHERE state = 'OPEN' AND closes_at_us <= ?1 "
      "ORDER BY closes_at_us, id LIMIT ?2",
      now_us, limit);
  return query.all_texts();
}

DrawView view_of(const Draw& draw, std::int64_t available) {
  DrawView view;
  view.draw = draw.id;
  view.sku = draw.sku;
  view.state = name_of(draw.state);
  view.capacity = draw.capacity;
  view.available = available;
  view.price = draw.price;
  view.closes_at_us = draw.closes_at_us;
  view.version = draw.version;
  view.commitment = draw.commitment;
  view.game = draw.game;
  view.numbers_at_us = draw.numbers_at_us;
  return view;
}

}  // namespace lottery
