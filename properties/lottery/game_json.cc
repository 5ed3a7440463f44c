#include "properties/lottery/game_json.h"

#include "properties/lottery/reference/games.h"

namespace properties {
namespace {

using faults::Fields;
using faults::Json;
using lottery::Game;
using lottery::Tier;

constexpr std::int64_t kAny = 1'000'000'000;

Tier tier_from_json(Fields fields) {
  Tier tier;
  tier.match = fields.text("match");
  tier.figure = fields.integer("figure", 0, kAny);
  tier.amount = fields.integer_or("amount", 0, 0, kAny);
  tier.share_ppm = fields.integer_or("share_ppm", 0, 0, kAny);
  fields.finish();
  return tier;
}

}  // namespace

Game usual_game() {
  return {std::string(lottery::kSpecial),
          0,
          0,
          {{"place", 1, 0, 500'000}, {"place", 2, 0, 300'000}, {"place", 5, 0, 200'000}}};
}

Game game_of(SmallGame game) {
  switch (game) {
    case SmallGame::numbered:
      return {"numbered", 0, 0, {{"last", 1, 300, 0}, {"exact", 0, 9000, 0}}};
    case SmallGame::pick:
      return {"pick", 2, 4, {{"hits", 2, 0, 600'000}, {"hits", 1, 0, 300'000}}};
    case SmallGame::special:
      break;
  }
  return usual_game();
}

Game game_from_json(const Json& json, const std::string& where, std::int64_t capacity) {
  Fields fields(json, where);
  Game game;
  game.kind = fields.text("kind");
  game.picks = fields.integer_or("picks", 0, 0, kAny);
  game.from = fields.integer_or("from", 0, 0, kAny);
  std::size_t place = 0;
  for (const Json& tier : fields.array("tiers")) {
    game.tiers.push_back(
        tier_from_json(Fields(tier, where + ".tiers[" + std::to_string(place++) + "]")));
  }
  fields.finish();
  if (!game_allowed(game, capacity)) {
    throw faults::InputError(where +
                             ": expected a game as in docs/lottery/scenario-files.md, got " +
                             json.dump());
  }
  return game;
}

Json to_json(const Game& game) {
  Json json = {{"kind", game.kind}};
  json["picks"] = game.picks;
  json["from"] = game.from;
  json["tiers"] = Json::array();
  for (const Tier& tier : game.tiers) {
    json["tiers"].push_back({{"match", tier.match},
                             {"figure", tier.figure},
                             {"amount", tier.amount},
                             {"share_ppm", tier.share_ppm}});
  }
  return json;
}

}  // namespace properties
