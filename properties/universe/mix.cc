#include "properties/universe/mix.h"

#include <algorithm>

#include "properties/universe/calls.h"
#include "properties/universe/folder_mishaps.h"
#include "properties/universe/game_json.h"
#include "simnet/random.h"
#include "system/lottery/backoffice/calendar.h"

namespace properties {
namespace {

// Each choice has a name and a stream of its own, so a new one leaves the others of a seed alone.
class Mixer {
 public:
  Mixer(Scenario scenario, std::uint64_t seed)
      : s_(std::move(scenario)), key_(simnet::StreamKey(0).child(seed).child("mix")) {}

  Scenario mixed() && {
    s_.is_mixed = false;
    mix_servers();
    mix_people();
    mix_money();
    mix_draws();
    mix_game();
    mix_regulars();
    mix_calls();
    mix_moods();
    mix_clocks();
    mix_folders();
    mix_replica_faults();
    mix_thresholds();
    return std::move(s_);
  }

 private:
  std::int64_t between(std::string_view name, std::int64_t low, std::int64_t high) const {
    return simnet::Random(key_.child(name)).between(low, high);
  }
  bool chance(std::string_view name, std::uint64_t percent) const {
    return simnet::Random(key_.child(name).child("on")).ratio(percent, 100);
  }
  // In `percent` of the seeds, the member becomes at least a number from `low` to `high`.
  void raise(std::int64_t& member, std::string_view name, std::uint64_t percent, std::int64_t low,
             std::int64_t high) const {
    member = std::max(member, chance(name, percent) ? between(name, low, high) : 0);
  }
  faults::Fault& add_fault(faults::Kind kind, std::int64_t at_ms, std::int64_t for_ms,
                           std::vector<std::string> hosts) {
    faults::Fault& fault = s_.faults.emplace_back();
    fault.kind = kind;
    fault.at_ms = at_ms;
    fault.for_ms = for_ms;
    fault.hosts = std::move(hosts);
    return fault;
  }

  std::vector<std::string> voters() const {
    std::vector<std::string> names = s_.servers();
    std::erase_if(names, [](const std::string& name) { return !name.starts_with("ledger-"); });
    return names;
  }
  std::string a_voter(std::string_view name) const {
    return "ledger-" + std::to_string(between(name, 1, s_.size.voters));
  }

  void mix_servers();
  void mix_people();
  void mix_money();
  void mix_draws();
  void mix_game();
  void mix_regulars();
  void mix_calls();
  void mix_moods();
  void mix_clocks();
  void mix_folders();
  void mix_replica_faults();
  void mix_thresholds();

  Scenario s_;
  const simnet::StreamKey key_;
};

void Mixer::mix_servers() {
  raise(s_.size.voters, "cluster", 92, 3, 3);
  raise(s_.size.voters, "voters", 15, 5, 5);
  raise(s_.size.learners, "learners", s_.size.voters == 1 ? 0 : 50, 1, 1);
  s_.has_backups = s_.has_backups || chance("backups", 25);
  if (s_.admissions == 0 && s_.faults.empty()) {  // which may name the users' region
    raise(s_.size.edges, "edges", 40, 2, 2);
  }
  raise(s_.archive_after_s, "archive", 40, 1, 8);
  if (chance("single appends", 20)) {
    s_.append_bytes_max = 1;
    s_.appends_in_flight_max = between("appends in flight", 1, 4);
  }
  s_.kind_off_percent = between("kinds off", s_.kind_off_percent, 100);
}

void Mixer::mix_people() {
  s_.has_limits = s_.has_limits || chance("limits", 30);
  s_.has_garbled_input = s_.has_garbled_input || chance("garbled input", 50);
  raise(s_.phones, "phones", 25, 2, 6);
  raise(s_.curious, "curious", 30, 1, 1);
  raise(s_.admissions, "waiting room", 10, 4 * s_.size.edges, 10 * s_.size.edges);
  raise(s_.decline_percent, "declines", 15, 40, 70);
  if (s_.provider_from_s == 0) {
    raise(s_.players, "website", 50, 1, 2);
  }
  if (s_.players > 0) {
    raise(s_.holders, "holders", 50, 1, 2);
    raise(s_.clerks, "clerks", 50, 1, 1);
    raise(s_.testers, "testers", 40, 1, 1);
    s_.has_registry_at_apps = s_.has_registry_at_apps || chance("registry at apps", 30);
  }
}

void Mixer::mix_money() {
  s_.size.payments = s_.size.payments || chance("provider", 50);
  raise(s_.bank_keys_kept_s, "bank's keys", 40, 20, 60);
  if (!s_.size.payments) {
    return;
  }
  s_.provider_keys_kept_s = chance("provider's keys", 50) ? 40 : s_.provider_keys_kept_s;
  s_.confirm_within_s = between("confirm within", 3, 15);
  if (s_.players == 0 && s_.provider_from_s == 0 && chance("new provider", 20)) {
    s_.provider_from_s = between("new provider", 5, 20);
    for (std::int64_t app = 1; app <= s_.size.apps; ++app) {
      add_fault(faults::Kind::restart, (s_.provider_from_s + 5 * app) * 1000, 4000,
                {"app-" + std::to_string(app)});
    }
  }
}

// Faults go on after the last draw, while prizes are paid out.
void Mixer::mix_draws() {
  s_.draws = between("draws", 1, 4);
  s_.closes_at_s = s_.draws_apart_s = 36 / s_.draws;
  s_.duration_s = 36 + (chance("long aftermath", 15) ? 100 : 20);
  s_.rush_s = std::min(s_.rush_s, s_.closes_at_s);
  if (s_.draws == 1 && chance("rush", 50)) {
    s_.rush_percent = 90;
    s_.rush_s = between("rush", 1, 8);
  }
}

// Prizes are likely, so that balances are spent and paid out.
void Mixer::mix_game() {
  const std::int64_t kind = between("game", 0, 2);
  s_.favourites = 0;
  s_.capacity = chance("sells out", 40) ? between("capacity", 3, 15) : 1000;
  if (s_.players > 0 || kind == 0) {
    s_.game = lottery::six_digits(0).game;
    s_.capacity = between("copies", 1, 4);
    s_.price = std::max<std::int64_t>(s_.price, 1);
    raise(s_.favourites, "favourites", 40, 2, 10);
    if (s_.players == 0) {
      s_.game.tiers.push_back({"first", 1, 700, 0});
    }
  } else if (kind == 1) {
    s_.game = {
        std::string(lottery::kPick), 2, 4, {{"hits", 2, 0, 600'000}, {"hits", 1, 0, 300'000}}};
  } else {
    s_.game = usual_game();
  }
  if (s_.players == 0 && chance("free tickets", 5)) {
    s_.price = 0;
  }
}

// A few users who buy on most of 80 days, of a second each.
void Mixer::mix_regulars() {
  if (!s_.has_limits || s_.players > 0 || !s_.faults.empty() || !chance("regulars", 25)) {
    return;
  }
  s_.users = 2;
  s_.intents_per_user = 70;
  s_.tickets_max = s_.draws = 1;
  s_.capacity = 1000;
  s_.think_max_ms = 400;
  s_.walk_away_percent = s_.rush_percent = 0;
  s_.closes_at_s = s_.rush_s = 80;  // nobody is in that rush, so all come at the start
  s_.duration_s = 90;
  s_.thresholds.emplace("staff.day_s", 1);
}

// The swarm picks from all calls, for some seconds. Here those that move money fail throughout.
void Mixer::mix_calls() {
  const std::vector<faults::CallTarget> all = money_calls_of(s_);
  for (std::size_t group = 0; group < all.size(); ++group) {
    const std::string name = "calls " + std::to_string(group);
    std::vector<std::string> calls = all[group].calls;
    std::erase_if(calls, [&](const std::string& call) { return chance(name + call, 50); });
    if (!calls.empty() && chance(name, 25)) {
      faults::Fault& fault =
          add_fault(faults::Kind::call_error, 0, s_.duration_s * 1000, all[group].hosts);
      fault.calls = calls;
      fault.value = between(name, 200, 700);
      fault.variant = between(name + " loses", faults::kLosesAnswer, faults::kLosesRequest);
      fault.stall_ms = chance(name + " stall", 25) ? between(name + " stall", 1, 9000) : 0;
    }
  }
  // Nothing tells the outcome of a payout until its key is forgotten, and staff step in.
  if (s_.size.payments && s_.duration_s > 100 && chance("payouts in doubt", 60)) {
    constexpr std::int64_t kFrom_ms = 10'000;
    const std::int64_t for_ms = s_.duration_s * 1000 - kFrom_ms;
    s_.provider_keys_kept_s = 40;
    const auto lose = [&](std::vector<std::string> hosts, const char* call, std::int64_t permille,
                          std::int64_t what) {
      faults::Fault& fault =
          add_fault(faults::Kind::call_error, kFrom_ms, for_ms, std::move(hosts));
      fault.calls = {call};
      fault.value = permille;
      fault.variant = what;
    };
    lose({"payments"}, "POST *-events", 1000, faults::kLosesRequest);
    lose(all[0].hosts, "GET /v1/balance_transactions", 1000, faults::kLosesRequest);
    lose(all[0].hosts, "POST /v1/transfers", 1000, between("transfers", 0, 1));
    lose(all[0].hosts, "GET /v1/transfers", between("looks", 500, 850), faults::kLosesRequest);
  }
}

// The swarm changes one setting for some seconds. Here several of them last, so that they meet.
void Mixer::mix_moods() {
  const auto percent =
      static_cast<std::uint64_t>(chance("moods", 70) ? between("moods", 10, 50) : 0);
  for (const lottery::Site& site : lottery::sites_of(s_.size)) {
    for (const lottery::Misbehaviour& way : lottery::traits_of(site.role).misbehaviours) {
      const bool moves_money =
          site.role == lottery::Role::bank || site.role == lottery::Role::payments;
      if ((moves_money || way.setting.starts_with("worker.")) && chance(way.setting, percent)) {
        const std::string name(way.setting);
        const std::int64_t from_ms =
            chance(name + " later", 40) ? between(name + " later", 0, 40'000) : 0;
        faults::Fault& fault =
            add_fault(faults::Kind::setting, from_ms, s_.duration_s * 1000 - from_ms, {site.name});
        fault.name = name;
        fault.value = between(name, way.low, between(name + " at most", way.low, way.high));
      }
    }
  }
}

// The swarm's jumps are of seconds. Here the clocks of some voters are wrong by minutes, for a
// while.
void Mixer::mix_clocks() {
  if (!chance("wrong clocks", 12)) {
    return;
  }
  std::vector<std::string> wrong = voters();
  wrong.resize(static_cast<std::size_t>(between("wrong clocks", 1, s_.size.voters)));
  const std::int64_t at_ms = between("clocks go wrong", 10'000, 40'000);
  const std::int64_t by_ms =
      between("clock error", 70'000, 150'000) * (chance("clocks behind", 25) ? -1 : 1);
  add_fault(faults::Kind::clock_jump, at_ms, 0, wrong).value = by_ms;
  add_fault(faults::Kind::clock_jump, at_ms + between("clocks are set", 1000, 15'000), 0, wrong)
      .value = -by_ms;
}

// Only a minority may lose data, so the swarm then damages no other disk.
void Mixer::mix_folders() {
  if (!chance("folder", 25) || !s_.fault_kinds.empty() || s_.size.voters == 1) {
    return;
  }
  s_.fault_kinds = faults::all_kinds();
  std::erase(s_.fault_kinds, faults::Kind::disk_loss);
  std::erase(s_.fault_kinds, faults::Kind::bit_rot);
  const auto choice =
      static_cast<std::size_t>(between("folder", 0, std::ssize(kFolderMishaps) + 2));
  const std::string_view mishap = kFolderMishaps[choice % kFolderMishaps.size()];
  const std::vector<std::string> hosts = mishap == kFolderMoved && chance("all moved", 50)
                                             ? voters()
                                             : std::vector{a_voter("folder of")};
  const std::int64_t at_ms = between("folder at", 0, chance("new folder", 15) ? 1000 : 45'000);
  faults::Fault& setting = add_fault(faults::Kind::setting, at_ms, 1500, hosts);
  setting.name = mishap;
  setting.value = 1;
  if (hosts.size() == 1 && chance("second mishap", 40)) {
    faults::Fault second = setting;
    second.name = mishap == kDatabaseDeleted ? kHistoryDeleted : kFolderMoved;
    s_.faults.push_back(second);
  }
  add_fault(faults::Kind::crash, at_ms, 1000, hosts);
  if (mishap != kLogDowngraded && mishap != kLogFileDeleted && hosts.size() == 1 &&
      chance("rot in recovery", 30)) {
    add_fault(faults::Kind::bit_rot, at_ms, 4000, hosts).value =
        between("rot in recovery", 5000, 400'000);
  }
  if (chance("crash in recovery", 50)) {
    add_fault(faults::Kind::power_loss, at_ms + between("crash in recovery", 1001, 1400), 600,
              {hosts.front()});
  }
}

// Moments that faults at uniform times hardly meet.
void Mixer::mix_replica_faults() {
  using enum faults::Kind;
  if (chance("bootstrap", 15)) {
    add_fault(chance("bootstrap's power", 50) ? power_loss : crash, between("bootstrap", 0, 250),
              500, {a_voter("bootstrap of")});
  }
  if (s_.size.voters == 1) {
    return;
  }
  if (chance("snapshot", 25)) {
    const std::string late = a_voter("snapshot for");
    const std::int64_t back_ms = between("snapshot at", 20'000, 40'000);
    add_fault(crash, back_ms - 15'000, 15'000, {late});
    std::vector<std::string> others = voters();
    std::erase(others, late);
    faults::Fault& slow = add_fault(slow_link, back_ms, 8000, {late});
    slow.peers = others;
    slow.value = between("snapshot's speed", 30'000, 200'000);
    constexpr std::array kMeanwhile{disk_full, disk_full, reset, crash_leader, crash, clog};
    const faults::Kind kind = kMeanwhile[static_cast<std::size_t>(
        between("during the snapshot", 0, std::ssize(kMeanwhile) - 1))];
    const bool is_of_all = kind == crash_leader || (kind == disk_full && chance("all full", 50));
    faults::Fault& fault =
        add_fault(kind, back_ms + between("within the snapshot", -100, 2500),
                  kind == reset ? 0 : 3000, is_of_all ? voters() : std::vector{late});
    fault.peers = others;
    if (kind == disk_full && chance("start on a full disk", 50)) {
      add_fault(crash, fault.at_ms, 300, {late});
    }
  }
  for (std::int64_t left = chance("elections", 15) ? 12 : 0; left > 0; --left) {
    const std::string name = "election " + std::to_string(left);
    constexpr std::array kAimed{isolate_leader, isolate_leader, deafen_leader, pause_leader};
    add_fault(kAimed[static_cast<std::size_t>(between(name, 0, std::ssize(kAimed) - 1))],
              between("elections", 1000, 25'000), 3000, voters())
        .after_ms = between(name + " after", 0, 200);
  }
}

void Mixer::mix_thresholds() {
  const auto percent = static_cast<std::uint64_t>(between("small thresholds", 10, 90));
  for (const auto& [name, threshold] : probe::thresholds()) {
    // The account page shows one read of a player's history, and S51 wants every ticket there.
    const bool hides_tickets = s_.players > 0 && name == "ledger.topic_rows_per_read";
    if (!hides_tickets && chance(name, percent)) {
      s_.thresholds.emplace(name, between(name, threshold.small.low, threshold.small.high));
    }
  }
}

}  // namespace

// Through JSON, so that the run has exactly the scenario that its trace will have.
Scenario scenario_of_seed(const Scenario& scenario, std::uint64_t seed) {
  return scenario.is_mixed ? scenario_from_json(to_json(Mixer(scenario, seed).mixed()),
                                                scenario.name + ", seed " + std::to_string(seed))
                           : scenario;
}

}  // namespace properties
