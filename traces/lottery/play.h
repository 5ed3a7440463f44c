// The one way in which the commands run a universe.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "properties/engine/observed/targets.h"
#include "properties/lottery/universe/recipe.h"
#include "properties/lottery/universe/universe.h"

namespace cli {

using properties::Recipe;

struct Playing {
  // What the line of progress begins with; null: there is none.
  const char* shown_as = nullptr;
  bool heeds_interrupts = true;  // Ctrl-C ends the run early, also if it came before the start
  bool records = false;          // every event, for parting()
  // Called before the run, for instance to watch it.
  std::function<void(properties::Universe&)> before = {};
  // Called every virtual second, and more often when much happens. False ends the run early.
  std::function<bool(properties::Universe&, const properties::Progress&)> go_on = {};
  // Called after the run.
  std::function<void(properties::Universe&)> after = {};
  // Not null: Played::seen has the calls of these services, until this time.
  const aim::Targets* targets = nullptr;
  simnet::Time sees_until = simnet::Time::max();
};

struct Played {
  properties::Report report;
  std::vector<std::string> host_names;
  simnet::Recording recording;  // with Playing::records
  aim::Seen seen = {};          // with Playing::targets
};

Played play(const Recipe& recipe, const Playing& how = {});

// Describes the first event at which two recorded runs differ. Empty: there is none.
std::string parting(const Played& a, const Played& b);

}  // namespace cli
