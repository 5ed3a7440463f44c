#include "traces/trial/engine/playing.h"

#include "properties/engine/processes/snapshot.h"
#include "traces/story/retold.h"
#include "traces/trial/engine/boots.h"
#include "traces/trial/engine/player.h"
#include "traces/trial/engine/reference_runs.h"

namespace trial {
namespace {

Player from_second_0(const Setup& setup, const Play& how) {
  Boots* const boots = setup.boots();
  return {setup, how, boots == nullptr ? std::nullopt : boots->boot_of(setup, how)};
}

Played play_alone(const Setup& setup, const Play& how) {
  Boots* const boots = setup.boots();
  if (boots == nullptr) {
    return from_second_0(setup, how).go();
  }
  const Setup fitted = boots->fitted_to_start_up(setup, how);
  std::unique_ptr<Player> resumed = boots->take(fitted, how);
  if (!resumed) {
    return from_second_0(fitted, how).go();
  }
  Played played = resumed->go();
  // Freeing the world would copy each page that it still shares with the snapshot, and a process
  // resumes only one run.
  resumed->stand_still();
  traces::discard_snapshot(resumed->world());
  Player::abandon(std::move(resumed));
  return played;
}

}  // namespace

Played play(const Setup& setup, const Play& how) {
  if (!setup.programs || !setup.programs->memo) {
    return play_alone(setup, how);
  }
  Setup with_references = setup;
  with_references.programs = *setup.programs;
  with_references.programs->references = std::make_shared<ReferenceRuns>(setup, how);
  return play_alone(with_references, how);
}

traces::Trace recipe_of(const Setup& setup, const Play& how) {
  Boots* const boots = setup.boots();
  return boots == nullptr ? from_second_0(setup, how).recipe()
                          : from_second_0(boots->fitted_to_start_up(setup, how), how).recipe();
}

runs::Played described(Played played) {
  runs::Counted counted{.events = played.events,
                        .virtual_us = played.trace.verdict.at_us,
                        .struck = std::move(played.struck),
                        .probes = std::move(played.situations),
                        .violated = {played.violated.begin(), played.violated.end()},
                        .checkpoints = played.trace.checkpoints};
  return {.trace = std::move(played.trace),
          .counted = std::move(counted),
          .outcomes = std::move(played.outcomes),
          .blind_spots = std::move(played.blind_spots),
          .compared = std::move(played.compared),
          .retold = played.story ? std::make_shared<story::Retold>(
                                       story::Retold{.story = std::move(*played.story)})
                                 : nullptr};
}

void prepare_start_up(const Setup& setup, const Play& how) {
  if (Boots* const boots = setup.boots()) {
    boots->prepare(setup, how);
  }
}

}  // namespace trial
