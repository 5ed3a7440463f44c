// The faults that a seed of a mixed scenario adds to those of the swarm.
#include <array>

#include "properties/lottery/universe/calls.h"
#include "properties/lottery/universe/folder_mishaps.h"
#include "properties/lottery/universe/mix/mixer.h"
#include "properties/lottery/universe/website.h"

namespace properties {

// The swarm picks from all calls, for some seconds. Here some fail throughout.
void Mixer::mix_calls() {
  if (s_.players > 0 && chance("API", 40)) {
    add_setting(kApiFails, between("API", 20'000, 120'000), 0, s_.duration_s * 1000,
                servers(s_.has_registry_at_apps ? "app-" : "edge-"));
  }
  const std::vector<faults::CallTarget> all = money_calls_of(s_);
  for (std::size_t group = 0; group < all.size(); ++group) {
    const std::string name = "calls " + std::to_string(group);
    std::vector<std::string> calls = all[group].calls;
    std::erase_if(calls, [&](const std::string& call) { return chance(name + call, 50); });
    if (!calls.empty() && chance(name, 25)) {
      faults::Fault& fault = fail_calls(faults::Kind::call_error, calls, between(name, 200, 700),
                                        failures_from_ms(), all[group].hosts);
      fault.then = chance(name + " then", 50) ? all[group].calls : std::vector<std::string>();
      fault.variant = between(name + " loses", faults::kLosesAnswer, faults::kLosesRequest);
      fault.stall_ms = chance(name + " stall", 25) ? between(name + " stall", 1, 9000) : 0;
    }
  }
}

void Mixer::mix_doubts() {
  // While prizes are paid out, the provider's gateway fails, and so does the request after each
  // error.
  if (s_.size.payments && chance("shaky gateway", 20)) {
    constexpr std::int64_t kFrom_ms = 30'000;
    const std::int64_t for_ms = s_.duration_s * 1000 - kFrom_ms;
    add_setting("payments.gateway_ppm", 400'000, kFrom_ms, for_ms, {"payments"});
    add_setting("payments.again_ppm", 900'000, kFrom_ms, for_ms, {"payments"});
  }
  // Nothing tells the outcome of a payout until its key is forgotten, and staff step in.
  if (s_.size.payments && s_.duration_s > 100 && chance("payouts in doubt", 60)) {
    constexpr std::int64_t kFrom_ms = 36'000;
    s_.provider_keys_kept_s = 40;
    const auto lose = [&](std::vector<std::string> hosts, const char* call, std::int64_t permille,
                          std::int64_t what) {
      fail_calls(faults::Kind::call_error, {call}, permille, kFrom_ms, std::move(hosts)).variant =
          what;
    };
    lose({"payments"}, "POST *-events", 1000, faults::kLosesRequest);
    lose(servers("app-"), "GET /v1/balance_transactions", 1000, faults::kLosesRequest);
    lose(servers("app-"), "POST /v1/transfers", 1000,
         chance("transfers are made", 70) ? faults::kLosesAnswer : faults::kLosesRequest);
    lose(servers("app-"), "GET /v1/transfers", between("looks", 600, 1000), faults::kLosesRequest);
    s_.faults.back().at_ms = between("looks fail from", 42'000, 55'000);  // after the first ones
  }
}

// Calls that are made only before a bootstrap, after a restore, for staff, or for a checkout.
void Mixer::mix_bad_days() {
  if (s_.guards_bootstrap && chance("late keeper", s_.has_limits ? 40 : 10)) {
    add_fault(faults::Kind::crash, 0, between("late keeper", 1000, 6000),
              {s_.size.payments && chance("late provider", 50) ? "payments" : "bank"});
  }
  if (s_.size.payments && chance("rate limit", 12)) {
    add_setting("payments.refuse_ppm", 950'000, between("rate limit", 2000, 25'000),
                between("rate limit lasts", 4000, 12'000), {"payments"});
  }
  if ((!s_.has_limits && s_.clerks == 0) || !chance("reconciliation", 60)) {
    return;
  }
  std::vector<std::string> calls{"read matters",
                                 "read money",
                                 "read provider",
                                 "propose record_stray",
                                 "propose settle_stray",
                                 "propose confirm_restore",
                                 "GET /v1/transfers*",
                                 "GET /v1/checkout/*",
                                 "POST */expire",
                                 "* /v1/refunds*",
                                 "propose record_movement",
                                 "read session",
                                 "read conduct",
                                 "propose session_put"};
  std::erase_if(calls, [&](const std::string& call) { return chance("spared " + call, 75); });
  if (!calls.empty()) {
    faults::Fault& fault = fail_calls(faults::Kind::call_error, calls,
                                      between("reconciliation", 300, 900), 0, servers("app-"));
    fault.variant = between("reconciliation loses", faults::kLosesAnswer, faults::kLosesRequest);
  }
}

// The swarm changes one setting for some seconds. Here several of them last, so that they meet. Few
// of them make requests fail, because all together would let no payment through.
void Mixer::mix_moods() {
  if (!has_turnover() && !chance("moods", 70)) {
    return;
  }
  for (const lottery::Site& site : lottery::sites_of(s_.size)) {
    for (const lottery::Misbehaviour& way : lottery::traits_of(site.role).misbehaviours) {
      const std::string name(way.setting);
      const bool lets_pass = std::ranges::any_of(
          std::array{"event", "lag", "dispute", "refund", "again", "row_late"},
          [&](const char* word) { return name.find(word) != std::string::npos; });
      const bool may_last = site.role == lottery::Role::bank ||
                            site.role == lottery::Role::payments || name.starts_with("worker.");
      const std::int64_t from_ms = lets_pass ? 0 : failures_from_ms();
      if (may_last && chance(name, lets_pass ? 50 : from_ms > 0 ? 30 : 15)) {
        add_setting(name, between(name, way.low, lets_pass ? way.high : (way.low + way.high) / 2),
                    from_ms, s_.duration_s * 1000 - from_ms, {site.name});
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

// The swarm's pauses last six seconds at most. This one outlasts leases, keep-alives and idle
// connections, of which the longest take five minutes. Such a universe costs more, so it is rare.
void Mixer::mix_long_pause() {
  if (!chance("long pause", 10)) {
    return;
  }
  constexpr std::array<std::int64_t, 8> kLeast_s{11, 11, 13, 21, 31, 46, 61, 301};
  const std::int64_t for_ms = one_of("long pause", kLeast_s) * 1000 + between("longer", 0, 4000);
  const std::int64_t at_ms = between("long pause at", 2000, 45'000);
  const std::vector<std::string> hosts = servers(chance("long pause of an app", 50) ? "app-" : "");
  const auto host = static_cast<std::size_t>(between("long pause of", 0, std::ssize(hosts) - 1));
  add_fault(faults::Kind::pause, at_ms, for_ms, {hosts[host]});
  s_.duration_s = std::max(s_.duration_s, (at_ms + for_ms) / 1000 + 1);
}

// Only a minority may lose data, so the swarm then damages no other disk.
void Mixer::mix_folders() {
  if (!chance("folder", 25) || !s_.fault_kinds.empty() || s_.size.voters == 1) {
    return;
  }
  s_.fault_kinds = faults::usual_kinds();
  std::erase(s_.fault_kinds, faults::Kind::disk_loss);
  std::erase(s_.fault_kinds, faults::Kind::bit_rot);
  const auto choice =
      static_cast<std::size_t>(between("folder", 0, std::ssize(kFolderMishaps) + 2));
  const std::string_view mishap = kFolderMishaps[choice % kFolderMishaps.size()];
  const std::vector<std::string> hosts = mishap == kFolderMoved && chance("all moved", 50)
                                             ? voters()
                                             : std::vector{a_voter("folder of")};
  const std::int64_t at_ms = between("folder at", 0, chance("new folder", 15) ? 1000 : 45'000);
  add_setting(mishap, 1, at_ms, 1500, hosts);
  if (hosts.size() == 1 && chance("second mishap", 40)) {
    add_setting(mishap == kDatabaseDeleted ? kHistoryDeleted : kFolderMoved, 1, at_ms, 1500, hosts);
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
    const faults::Kind kind = one_of("during the snapshot", kMeanwhile);
    const bool is_of_all = kind == crash_leader || (kind == disk_full && chance("all full", 50));
    faults::Fault& fault =
        add_fault(kind, back_ms + between("within the snapshot", -100, 2500),
                  kind == reset ? 0 : 3000, is_of_all ? voters() : std::vector{late});
    fault.peers = others;
    if (kind == disk_full && chance("start on a full disk", 50)) {
      add_fault(crash, fault.at_ms, 300, {late});
    }
    mix_snapshot_errors(late, back_ms);
  }
  for (std::int64_t left = chance("elections", 15) ? 12 : 0; left > 0; --left) {
    const std::string name = "election " + std::to_string(left);
    constexpr std::array kAimed{isolate_leader, isolate_leader, deafen_leader, pause_leader};
    add_fault(one_of(name, kAimed), between("elections", 1000, 25'000), 3000, voters()).after_ms =
        between(name + " after", 0, 200);
  }
}

void Mixer::mix_snapshot_errors(const std::string& late, std::int64_t back_ms) {
  if (!chance("snapshot error", 30)) {
    return;
  }
  constexpr std::array kCalls{"truncate log-checkpoint", "write log-checkpoint",
                              "write log-arriving*"};
  const std::int64_t at_ms = back_ms + between("snapshot error at", 0, 4000);
  fail_calls(faults::Kind::disk_error, {one_of("snapshot error", kCalls)}, 700, at_ms, voters());
  if (chance("restart in a snapshot", 40)) {
    add_fault(faults::Kind::crash, at_ms, 300, {late});
  }
}

// Calls that a process makes only as it starts or ends, or for old rows.
void Mixer::mix_disk_errors() {
  const auto fail = [this](const char* call, std::int64_t at_ms, std::int64_t for_ms,
                           std::vector<std::string> hosts) {
    faults::Fault& fault = add_fault(faults::Kind::disk_error, at_ms, for_ms, std::move(hosts));
    fault.calls = {call};
    fault.value = 500;
  };
  if (chance("error in bootstrap", 4)) {
    fail("sync log-founders", 1, 500, {a_voter("error in bootstrap")});
  }
  if (chance("error in shutdown", 4)) {
    const std::int64_t at_ms = between("shutdown at", 10'000, 40'000);
    add_fault(faults::Kind::restart, at_ms, 4000, {a_voter("error in shutdown")});
    fail("sync *.db", at_ms, 3000, {a_voter("error in shutdown")});
  }
  // After the sale a leader writes so little that its checkpoint is the first to find no room.
  if (s_.size.voters > 1 && chance("no room for a checkpoint", 4)) {
    const std::int64_t back_ms = s_.duration_s * 1000 - 3000;
    const std::string late = a_voter("no room for a checkpoint");
    std::vector<std::string> others = voters();
    std::erase(others, late);
    add_fault(faults::Kind::crash, 20'000, back_ms - 20'000, {late});
    add_fault(faults::Kind::disk_full, back_ms, 2500, others);
  }
  if (s_.archive_after_s != 0 && chance("error in archive", 10)) {
    fail("read archive-*", between("error in archive", 10'000, 30'000), 6000, voters());
  }
}

}  // namespace properties
