#include "traces/trial/engine/boots.h"

#include <unistd.h>

#include <algorithm>

#include "properties/engine/processes/hang_limit.h"
#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/snapshot.h"
#include "properties/engine/processes/snapshot_memory.h"
#include "system/text/text.h"
#include "traces/trial/engine/player.h"
#include "traces/trial/engine/run_progress.h"

namespace trial {
namespace {

constexpr std::size_t kSnapshotsMax = 4;  // each makes every fork of this process slower

// Whether the run begins exactly as every other one with this boot.
bool has_plain_start_up(const Boot& boot, const Setup& setup, const Play& how) {
  const auto is_later = [&](const simnet::Tape::Entry& entry) {
    return simnet::Tape::is_reseed(entry) &&
           std::cmp_greater_equal(entry.occurrence, boot.until.count());
  };
  const bool turns_early = how.future != 0 && std::chrono::seconds(how.turn_at_s) < boot.until;
  const bool has_early_faults = how.recipe != nullptr
                                    ? has_fault_before(how.recipe->plan, boot.until)
                                    : setup.plan && has_fault_before(*setup.plan, boot.until);
  return !how.from_second_0 && how.journal == nullptr && !turns_early && !has_early_faults &&
         (how.recipe == nullptr || std::ranges::all_of(how.recipe->tape, is_later));
}

// Returns whether the world has used up the limit for a hung run since this call.
std::function<bool()> hang_watch_of(const simnet::World& world) {
  return [&world, before_s = traces::processor_spent_s(world)] {
    return traces::processor_spent_s(world) - before_s > runs::hang_limit().seconds();
  };
}

}  // namespace

Boots::Boots(std::uint64_t memory_bytes)
    : memory_bytes_(traces::can_snapshot_guests() ? memory_bytes : 0) {}

Boots::~Boots() {
  while (!snapshots_.empty()) {
    drop_oldest();
  }
}

std::optional<Played> Boots::find_start_up(const Setup& setup, const Play& how,
                                           std::uint64_t seeds_per_boot) {
  Play limited = how;
  auto player = std::make_unique<Player>(setup, limited, Player::ForSnapshot{.seed = 1});
  limited.interrupted = hang_watch_of(player->world());
  if (!player->find_end_of_start_up(simnet::Time(setup.lasts))) {
    return player->go_without_seed(!limited.interrupted());
  }
  seeds_per_boot_ = seeds_per_boot;
  until_ = player->boot().until;
  start_ups_[1] = {.until = until_};
  keep(std::move(player));
  return std::nullopt;
}

Boots::StartUp Boots::start_up_of(const Setup& setup, std::uint64_t boot_seed) {
  if (const auto known = start_ups_.find(boot_seed); known != start_ups_.end()) {
    return known->second;
  }
  StartUp found{.until = until_};
  found.gets_ready = make(setup, {.seed = boot_seed, .until = until_}, [&](Player& player) {
    const bool is_ready = player.find_end_of_start_up(simnet::Time(until_ + setup.calm));
    found.until = player.boot().until;
    return is_ready;
  });
  if (!terminal::interrupted()) {
    start_ups_.emplace(boot_seed, found);
  }
  return found;
}

std::optional<Boot> Boots::boot_of(const Setup& setup, const Play& how) {
  if (how.recipe != nullptr) {
    return boot_in(how.recipe->scenario);
  }
  if (seeds_per_boot_ == 0 || (setup.plan && has_fault_before(*setup.plan, until_))) {
    return std::nullopt;
  }
  const std::uint64_t boot_seed = ((how.seed - 1) / seeds_per_boot_) + 1;
  return Boot{.seed = boot_seed, .until = start_up_of(setup, boot_seed).until};
}

Setup Boots::fitted_to_start_up(Setup setup, const Play& how) {
  const std::optional<Boot> boot = how.recipe == nullptr ? boot_of(setup, how) : std::nullopt;
  if (boot) {
    setup.faults_from += boot->until - until_;
    setup.lasts += std::chrono::ceil<std::chrono::seconds>(boot->until - until_);
    if (const auto known = start_ups_.find(boot->seed);
        known != start_ups_.end() && !known->second.gets_ready) {
      setup.kinds.emplace();
    }
  }
  return setup;
}

std::list<Boots::Snapshot>::iterator Boots::find(const Boot& boot) {
  return std::ranges::find(snapshots_, boot, &Snapshot::boot);
}

void Boots::prepare(const Setup& setup, const Play& how) {
  const std::optional<Boot> boot = boot_of(setup, how);
  if (!boot || memory_bytes_ == 0 || given_up_.contains(boot->seed) ||
      !has_plain_start_up(*boot, setup, how)) {
    return;
  }
  if (const auto found = find(*boot); found != snapshots_.end()) {
    snapshots_.splice(snapshots_.begin(), snapshots_, found);
    return;
  }
  make(setup, *boot, &Player::start_up);
}

bool Boots::make(const Setup& setup, const Boot& boot, const std::function<bool(Player&)>& work) {
  while (!snapshots_.empty() && (snapshots_.size() >= kSnapshotsMax ||
                                 (snapshots_.size() + 1) * largest_bytes_ > memory_bytes_)) {
    drop_oldest();
  }
  RunProgress progress("starting up");
  Play watched;
  progress.watch(watched);
  auto player = std::make_unique<Player>(
      setup, watched, Player::ForSnapshot{.seed = boot.seed, .until = boot.until});
  const auto hangs = hang_watch_of(player->world());
  watched.interrupted = [&] { return terminal::interrupted() || hangs(); };
  if (work(*player)) {
    keep(std::move(player));
    return true;
  }
  if (hangs()) {
    given_up_.insert(boot.seed);
  }
  return false;
}

void Boots::keep(std::unique_ptr<Player> player) {
  if (memory_bytes_ == 0) {
    return;
  }
  player->stand_still();
  if (snapshots_.empty()) {  // otherwise the others would be measured too
    largest_bytes_ = std::max(largest_bytes_, traces::private_bytes(player->world()));
  }
  if (largest_bytes_ > memory_bytes_) {
    traces::say(stderr,
                "drawproof: note: a snapshot of the start-up takes {} MB, and {} MB are allowed "
                "({}), so each run starts up again\n",
                largest_bytes_ >> 20, memory_bytes_ >> 20, terminal::kSnapshotMemoryVariable);
    memory_bytes_ = 0;
    return;
  }
  snapshots_.push_front({.boot = player->boot(), .player = std::move(player), .owner = getpid()});
}

// The guests are killed first, because a fork may be giving them orders.
void Boots::drop_oldest() {
  Snapshot& oldest = snapshots_.back();
  if (oldest.owner == getpid()) {
    traces::discard_snapshot(oldest.player->world());
  } else {
    Player::abandon(std::move(oldest.player));
  }
  snapshots_.pop_back();
}

std::list<Boots::Snapshot>::iterator Boots::find_for(const Setup& setup, const Play& how) {
  const std::optional<Boot> boot = boot_of(setup, how);
  return boot && has_plain_start_up(*boot, setup, how) ? find(*boot) : snapshots_.end();
}

bool Boots::has_snapshot_for(const Setup& setup, const Play& how) {
  return find_for(setup, how) != snapshots_.end();
}

std::size_t Boots::room_for_snapshots() const {
  const std::size_t all = memory_bytes_ / std::max<std::uint64_t>(largest_bytes_, 1);
  return all - std::min(all, snapshots_.size());
}

bool Boots::moves_own_snapshot(const Setup& setup, const Play& how) {
  const auto found = find_for(setup, how);
  return found != snapshots_.end() && found->owner == getpid();
}

void Boots::copy_snapshot(const Setup& setup, const Play& how) {
  const auto found = find_for(setup, how);
  if (traces::resume_snapshot(found->player->world())) {
    traces::make_snapshot(found->player->world());
    found->owner = getpid();
  } else {
    Player::abandon(std::move(found->player));
    snapshots_.erase(found);
  }
}

std::unique_ptr<Player> Boots::take(const Setup& setup, const Play& how) {
  const auto found = find_for(setup, how);
  if (found == snapshots_.end()) {
    return nullptr;
  }
  std::unique_ptr<Player> player = std::move(found->player);
  snapshots_.erase(found);
  if (!traces::resume_snapshot(player->world())) {
    Player::abandon(std::move(player));
    return nullptr;
  }
  player->resume(setup, how);
  return player;
}

}  // namespace trial
