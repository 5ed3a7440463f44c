#include "traces/trial/play.h"

#include "traces/runs/processes/snapshot.h"
#include "traces/trial/boots.h"
#include "traces/trial/player.h"

namespace trial {
namespace {

Boots* boots_of(const Trial& trial) { return trial.source ? trial.source->boots.get() : nullptr; }

Player from_second_0(const Trial& trial, const Play& how) {
  Boots* const boots = boots_of(trial);
  return {trial, how, boots == nullptr ? std::nullopt : boots->boot_of(trial, how)};
}

}  // namespace

Played play(const Trial& trial, const Play& how) {
  Boots* const boots = boots_of(trial);
  if (boots == nullptr) {
    return from_second_0(trial, how).go();
  }
  const Trial fitted = boots->fitted_to_start_up(trial, how);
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

traces::Trace recipe_of(const Trial& trial, const Play& how) {
  Boots* const boots = boots_of(trial);
  return boots == nullptr ? from_second_0(trial, how).recipe()
                          : from_second_0(boots->fitted_to_start_up(trial, how), how).recipe();
}

void prepare_start_up(const Trial& trial, const Play& how) {
  if (Boots* const boots = boots_of(trial)) {
    boots->prepare(trial, how);
  }
}

}  // namespace trial
