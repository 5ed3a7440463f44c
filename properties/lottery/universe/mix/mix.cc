#include "properties/lottery/universe/mix/mix.h"

#include <algorithm>

#include "properties/lottery/game_json.h"
#include "properties/lottery/universe/mix/mixer.h"
#include "system/lottery/protocol/calendar.h"
#include "system/lottery/protocol/messages.h"

namespace properties {

void Mixer::mix_servers() {
  raise(s_.size.voters, "cluster", 92, 3, 3);
  raise(s_.size.voters, "voters", 15, 5, 5);
  raise(s_.size.learners, "learners", s_.size.voters == 1 ? 0 : 50, 1, 1);
  s_.has_backups = s_.has_backups || chance("backups", 25);
  s_.guards_bootstrap = s_.guards_bootstrap || chance("guarded bootstrap", 30);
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
    if (s_.holders > 0 &&
        chance("short trust", 70)) {  // or a run ends before S54 can judge sign-ins
      s_.thresholds.emplace("accounts.trust_in_silence_s", 2);
    }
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
  s_.duration_s = 36 + (chance("long aftermath", s_.size.payments ? 20 : 10) ? 100 : 20);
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
    s_.game = game_of(SmallGame::pick);
  } else {
    s_.game = usual_game();
  }
  // The provider charges no less than 50, and the greatest price overflows 32 bits.
  if (chance("boundary price", 12)) {
    s_.price = one_of("boundary price", std::array<std::int64_t, 5>{1, 1, 20, 47, 999'999'990});
  }
  raise(s_.tickets_max, "large orders", 4, lottery::kMaxTicketsPerPurchase,
        lottery::kMaxTicketsPerPurchase);
  if (s_.players == 0 && chance("free tickets", 5)) {
    s_.price = 0;
  }
}

// Faults of machines and a small stock leave few payments. So some seeds have little of both, and
// many buyers and winners, whose payments meet the troubles of the bank or provider.
void Mixer::mix_turnover() {
  if (!has_turnover()) {
    return;
  }
  s_.kind_off_percent = std::max<std::int64_t>(s_.kind_off_percent, 90);
  s_.users = std::max<std::int64_t>(s_.users, 14);
  s_.capacity = 1000;
  s_.think_max_ms = 500;
  s_.walk_away_percent = s_.cancel_percent = s_.rush_percent = 0;
  s_.collect_percent = 100;
  s_.duration_s += 15;
  if (s_.players == 0) {
    s_.game = game_of(SmallGame::pick);
    s_.favourites = 0;
  }
}

// A few users who buy on most of 80 days, of a second each.
void Mixer::mix_regulars() {
  if (!s_.has_limits || s_.players > 0 || !s_.faults.empty() || !chance("regulars", 40)) {
    return;
  }
  s_.users = 2;
  s_.kind_off_percent = 95;
  s_.cancel_percent = s_.decline_percent = s_.give_up_percent = 0;
  s_.intents_per_user = 70;
  s_.tickets_max = s_.draws = 1;
  s_.capacity = 1000;
  s_.think_max_ms = 400;
  s_.walk_away_percent = s_.rush_percent = 0;
  s_.closes_at_s = s_.rush_s = 80;  // nobody is in that rush, so all come at the start
  s_.duration_s = 90;
  s_.thresholds.emplace("staff.day_s", 1);
}

void Mixer::mix_thresholds() {
  const auto percent = static_cast<std::uint64_t>(between("small thresholds", 10, 90));
  for (const auto& [name, threshold] : probe::thresholds()) {
    if (chance(name, percent)) {
      s_.thresholds.emplace(name, between(name, threshold.small.low, threshold.small.high));
    }
  }
  // Who has used up a few sign-ins waits for five periods, which must fit into the grace period.
  if (s_.thresholds.contains("web.sign_ins_per_address")) {
    s_.thresholds.emplace("web.allowance_period_s", 30);
  }
}

// Through JSON, so that the run has exactly the scenario that its trace will have.
Scenario scenario_of_seed(const Scenario& scenario, std::uint64_t seed) {
  return scenario.is_mixed ? scenario_from_json(to_json(Mixer(scenario, seed).mixed()),
                                                scenario.name + ", seed " + std::to_string(seed))
                           : scenario;
}

}  // namespace properties
