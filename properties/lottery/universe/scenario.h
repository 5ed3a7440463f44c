// A scenario: how many users want how many tickets, and when. A scenario, a seed and a plan of
// faults make a universe. docs/lottery/scenario-files.md documents every field of the JSON.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <type_traits>
#include <vector>

#include "faults/input.h"
#include "faults/plan.h"
#include "faults/swarm.h"
#include "system/lottery/deployment/sites.h"
#include "system/lottery/protocol/game.h"
#include "system/lottery/simulated/staff/drill_kind.h"
#include "system/probe/threshold.h"

namespace properties {

// Of all users together: the limit of a workload file.
inline constexpr std::int64_t kIntentsMax = 200'000;

// A server that misbehaves from the start until everything is healed.
struct Mood {
  std::string host;
  std::string setting;  // see `drawproof sites`
  std::int64_t value = 0;
};

inline constexpr const char* kDrillHost = "office";
inline constexpr const char* kStaffHost = "staff";  // of a scripted scenario

// What makes a scenario a scene: its people follow one path of the money on purpose.
struct Scene {
  faults::Json workload;        // in place of the one that the seed would draw
  std::int64_t aim_from_s = 0;  // the aimed search leaves earlier calls alone
  lottery::DrillKind drill = lottery::DrillKind::none;
  std::int64_t drill_at_s = 0;
  // The scenario's own faults strike at random, so the search gives it new seeds and no aims.
  bool is_random = false;
  bool is_first = false;  // the search begins with its single faults
  std::string state;  // the lasting state that its scenario has been put into; empty: none
};

struct Scenario {
  static constexpr const char* kSeries = "draw";  // the names of the draws begin with it

  std::string name;
  std::string about;
  bool is_mixed = false;         // each seed draws most of what follows (mix.h)
  std::int64_t duration_s = 0;   // faults strike until then
  std::int64_t closes_at_s = 0;  // the draw
  std::int64_t users = 0;
  std::int64_t rush_percent = 0;  // of the users arrive in the last rush_s before closing
  std::int64_t rush_s = 0;
  std::int64_t intents_per_user = 0;
  std::int64_t tickets_max = 0;  // per intent
  std::int64_t capacity = 0;
  std::int64_t price = 0;  // minor units per ticket
  lottery::Game game;
  std::int64_t draws = 1;          // all on sale from the start
  std::int64_t draws_apart_s = 0;  // between one closing time and the next
  std::int64_t beacon_period_s = 1;
  std::int64_t favourites = 0;        // numbers that users are after; 0: they take any
  std::int64_t balance_percent = 0;   // of the payments are tried from the balance first
  std::int64_t collect_percent = 0;   // of the users have their winnings paid out
  std::int64_t bank_keys_kept_s = 0;  // by the bank; 0: for ever
  std::int64_t archive_after_s = 0;   // what is over leaves the books; 0: after 30 days
  // With a payment provider (size.payments).
  std::int64_t provider_keys_kept_s = 0;
  std::int64_t confirm_within_s = 0;
  std::int64_t provider_from_s = 0;  // app servers that start earlier use the bank within
  bool has_limits = false;  // users set limits and take breaks; staff block them and stop sales
  std::int64_t hold_ttl_s = 0;
  std::int64_t think_max_ms = 0;
  std::int64_t decline_percent = 0;
  std::int64_t walk_away_percent = 0;
  std::int64_t cancel_percent = 0;
  std::int64_t give_up_percent = 0;
  std::int64_t double_press_percent = 0;
  std::int64_t grace_s = 0;               // after the faults end, for liveness
  std::int64_t faults_per_kind = 0;       // at most
  std::int64_t kind_off_percent = 0;      // how often a kind of fault stays out of a run
  std::vector<faults::Kind> fault_kinds;  // allowed kinds; empty: all
  std::vector<Mood> moods;                // in every universe, beside the faults that are drawn
  std::vector<faults::Fault> faults;      // the same, of any kind
  std::int64_t app_step_us = 0;           // how long each step of an app server's process takes
  std::int64_t requests_per_server = 0;   // per second, that an app server is planned for
  std::int64_t admissions = 0;            // into the sale, in ten seconds; 0: no waiting room
  bool foreseen = true;                   // the planner knows earlier draws like this one
  // Phones on which the page is open from the start. The first belong to the users.
  std::int64_t phones = 0;
  std::int64_t curious = 0;  // further users, who try what they should not
  std::int64_t curious_pause_ms = 1;  // at most, between two attempts of one of them
  std::int64_t players = 0;           // further users, who buy on the pages of the website
  std::int64_t resend_percent = 0;    // of their orders' forms are sent twice
  // More people on the website, which only a scenario with players has.
  std::int64_t holders = 0;
  std::int64_t clerks = 0;
  std::int64_t testers = 0;
  bool has_registry_at_apps = false;  // as in a cluster whose servers have keys of their own
  bool has_garbled_input = false;     // inspector.h and garbled_replay.h
  bool has_backups = false;           // backups.h
  bool guards_bootstrap = false;      // as in a cluster (ledger/bootstrap_guard.h)
  bool judges_outcomes_only = false;  // PropertyRow::is_about_outcomes()
  bool is_scripted = false;           // staff do only what Workload::steps says
  std::optional<Scene> scene;
  lottery::DeploymentSize size;
  probe::ThresholdValues thresholds;  // the others have their usual value
  // Of the ledger.
  std::int64_t tick_ms = 0;                // of its replicas' clocks
  std::int64_t append_bytes_max = 0;       // of entries that one message carries
  std::int64_t appends_in_flight_max = 0;  // messages, per follower

  lottery::DrillKind drill() const { return scene ? scene->drill : lottery::DrillKind::none; }
  // `number`: from 1. With players, the name is the one that the calendar of the website has.
  std::string draw_name(std::int64_t number) const;
  std::int64_t draw_closes_at_s(std::int64_t number) const {
    return closes_at_s + (number - 1) * draws_apart_s;
  }
  // The regions in which users live: "home", or one beside each region with an edge if there are
  // several, such as "home-east".
  std::vector<std::string> homes() const;
  // The names of the hosts that a universe of this scenario has.
  std::vector<std::string> servers(std::optional<lottery::Role> role = {}) const;  // null: all
  std::vector<std::string> clients() const;
  std::vector<std::string> player_hosts() const;  // also of the other people on the website
  // Each carries a share of the phones: phones_of() has their users.
  std::vector<std::string> phone_hosts() const;
  std::vector<std::string> phones_of(std::size_t host) const;
  // No drawn fault names these machines, so a scenario has the same plans with and without them.
  std::vector<std::string> curious_hosts() const;
  std::set<std::string> hosts() const;
  std::set<std::string> regions() const;
  // What a plan for this scenario may name.
  faults::PlanNames plan_names() const;
  faults::SwarmTargets swarm_targets() const;
};

// Errors: faults::InputError naming file and field.
Scenario scenario_from_json(const faults::Json& json, const std::string& where);

// For the members of scenarios and workloads that are left out when they have their default.
template <class Value>
void put_unless(faults::Json& json, const char* name, const Value& value,
                const std::type_identity_t<Value>& usual) {
  if (value != usual) {
    json[name] = value;
  }
}

// With every field, also those that have their default.
faults::Json to_json(const Scenario& scenario);

// `name_or_file`: a shipped scenario, a shipped scene in a lasting state, or a path (anything with
// a '/' or ending in ".json"). Errors: faults::InputError; an unknown name lists the known ones.
Scenario load_scenario(const std::string& name_or_file);

}  // namespace properties
