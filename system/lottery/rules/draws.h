// The draws: what is sold, at which price, until when, and the next ticket number.
// One sku per draw id. States only go forward; the rules of that are in saga.h
// and draw_results.h.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/protocol/messages.h"
#include "system/store/database.h"

namespace lottery {

enum class DrawState { open, closed, sealed, drawn, published, settling, settled };
std::string_view name_of(DrawState state);  // OPEN, CLOSED, ...

// What a draw promised when it opened. It never changes.
struct DrawTerms {
  Game game;
  BeaconRound beacon;
  std::string series;
};

struct Draw {
  std::string id;
  std::string sku;
  DrawState state = DrawState::open;
  std::int64_t capacity = 0;
  std::int64_t price = 0;
  std::int64_t closes_at_us = 0;
  std::int64_t hold_ttl_us = 0;
  std::int64_t version = 1;
  std::string commitment;
  std::string game;                // its kind; empty: nothing is drawn
  std::int64_t numbers_at_us = 0;  // when the beacon's value is published

  // At the closing time the sale is over, whether CloseDraws has been applied or not.
  bool sells_at(std::int64_t now_us) const {
    return state == DrawState::open && now_us < closes_at_us;
  }
};

class Draws {
 public:
  explicit Draws(store::Database& database) : database_(database) {}

  // Call this at the start of each entry. Within an entry each draw is read once.
  // REQUIRES: nothing else changes the draws.
  void begin();

  std::optional<Draw> find(std::string_view id);
  void insert(const Draw& draw, const DrawTerms& terms);
  const DrawTerms& terms(std::string_view id);  // empty when nothing is drawn
  // Writes price, closing time and version.
  void amend(const Draw& draw);
  void move_to(Draw& draw, DrawState state);
  bool is_committed(std::string_view commitment);  // by any draw
  // Reserves `count` consecutive ticket numbers and returns the first. Numbers start at 1.
  std::int64_t take_numbers(std::string_view id, std::int64_t count);
  std::int64_t sold(std::string_view id);  // tickets
  // Open draws whose closing time has come, at most `limit` (-1: all), by closing
  // time and id.
  std::vector<std::string> due(std::int64_t now_us, std::int64_t limit);
  // A draw that can be sealed, drawn or published now; empty: none. Several take turns, each for a
  // second.
  std::string next_step(std::int64_t now_us);

 private:
  std::optional<Draw> read(std::string_view id);

  store::Database& database_;
  std::map<std::string, Draw, std::less<>> known_;
  std::map<std::string, DrawTerms, std::less<>> terms_;  // they never change
};

DrawView view_of(const Draw& draw, std::int64_t available);

}  // namespace lottery
