// A universe as a value, and the parts that it is composed of. No part names a host or an absolute
// time, so each can be drawn and shrunk by itself, and any combination makes a valid case.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <string>
#include <vector>

#include "faults/plan.h"
#include "properties/lottery/game_json.h"
#include "properties/lottery/universe/scenario.h"
#include "properties/lottery/universe/workload.h"

namespace properties {

struct Case {
  Scenario scenario;
  std::uint64_t seed = 0;
  faults::Plan plan;
  Workload workload;
};

// Prints the seed, and scenario, plan and workload as JSON, as `drawproof run` reads them.
std::ostream& operator<<(std::ostream& out, const Case& one);

// Such as "2 faults, 1 user, 3 intents".
std::string size_of(const Case& one);

// The default of each member below is its simplest value, towards which it shrinks.
namespace parts {

struct Deployment {
  lottery::DeploymentSize size{
      .regions = 1, .apps = 1, .controllers = 1, .voters = 3, .learners = 0};
  std::int64_t tick_ms = 100;
  std::int64_t append_bytes_max = 65'536;
  std::int64_t appends_in_flight_max = 16;
};

using Game = SmallGame;

struct Sale {
  Game game = Game::special;
  std::int64_t capacity = 1;  // in a numbered game: a sixth of it are the copies of each number
  std::int64_t price = 100;
  std::int64_t hold_ttl_s = 8;
  std::int64_t rush_s = 1;  // buyers arrive within this time, and most faults strike in it
  std::int64_t lull_s = 0;  // from the rush to the close
  std::int64_t draws = 1;
  std::int64_t beacon_period_s = 1;
};

// The bank or the provider misbehaves in one way until everything is healed. A trouble of the one
// that the case does not use is ignored.
struct Trouble {
  lottery::Misbehaviour way;
  std::int64_t permille = 0;  // from its mildest value to its worst
};

struct Payments {
  bool provider = false;         // otherwise the bank within
  std::int64_t keys_kept_s = 0;  // by the bank within; 0: for ever
  std::int64_t confirm_within_s = 15;
  std::vector<Trouble> troubles;
  std::int64_t troubled_s = 0;  // they last at least this long
  std::string state = {};       // one of lasting_states.h; empty: none
};

struct Features {
  bool limits = false;
  bool archive = false;
  bool second_browser = false;  // a curious user, who also opens a cart twice
  std::int64_t players = 0;     // who use the website and resend its forms; not with a provider
};

struct Buyer {
  std::int64_t number = 1;            // of the user, whose name stays when others are left out
  std::int64_t arrives_permille = 0;  // of the rush
  bool collects = false;
  // `number` is ignored. `draw` is reduced to one that exists. `choice` counts in a numbered game.
  std::vector<lottery::Intent> intents;
};

// A fault during the rush. `host`: which of those of the role.
struct Strike {
  faults::Kind kind = faults::Kind::crash;
  lottery::Role role = lottery::Role::app;
  std::size_t host = 0;
  std::int64_t at_permille = 0;
  std::int64_t for_ms = 100;
  // For faults of the network: the host still reaches the edges, and the edges their users.
  bool keeps_its_users = false;
};

// One of the faults of this kind that the swarm draws for the seed.
struct SwarmFault {
  faults::Kind kind = faults::Kind::crash;
  std::size_t which = 0;
};

// A fault at one call of an app server about money. `site` and `action` are reduced to those that
// aimed_faults.cc has.
struct AimedFault {
  std::size_t site = 0;
  std::size_t action = 0;
  std::int64_t number = 1;  // of the call among those of its site
};

struct All {
  std::uint64_t seed = 0;
  Deployment deployment;
  Sale sale;
  Payments payments;
  Features features;
  std::vector<Buyer> buyers;  // with different numbers
  std::vector<Strike> strikes;
  std::vector<SwarmFault> swarm;
  std::vector<AimedFault> aimed = {};
};

}  // namespace parts

// The lottery must survive each case that this makes.
Case assemble(const parts::All& all);

}  // namespace properties
