#include "properties/lottery/universe/scenario.h"

#include "faults/nearest.h"
#include "properties/lottery/universe/lasting_states.h"
#include "properties/lottery/game_json.h"
#include "properties/lottery/universe/scene_json.h"
#include "properties/lottery/universe/shipped_scenarios.h"
#include "system/lottery/protocol/calendar.h"
#include "system/lottery/protocol/messages.h"
#include "system/rpc/parse.h"

namespace properties {
namespace {

constexpr std::int64_t kDay_s = 86'400;
constexpr std::pair<const char*, std::int64_t Scenario::*> kWebsitePeople[]{
    {"holders", &Scenario::holders},
    {"clerks", &Scenario::clerks},
    {"testers", &Scenario::testers}};

void check_times(const faults::Fields& fields, const Scenario& scenario) {
  if (scenario.closes_at_s > scenario.duration_s) {
    fields.fail("closes_at_s", "at most duration_s (" + std::to_string(scenario.duration_s) + ")");
  }
  if (scenario.draw_closes_at_s(scenario.draws) > scenario.duration_s) {
    fields.fail("draws_apart_s", "less, because the last of " + std::to_string(scenario.draws) +
                                     " draws would close after duration_s (" +
                                     std::to_string(scenario.duration_s) + ")");
  }
  if (scenario.rush_percent > 0 && scenario.rush_s == 0) {
    fields.fail("rush_s", "at least 1, because rush_percent is above 0");
  }
  if (scenario.rush_s > scenario.closes_at_s) {
    fields.fail("rush_s", "at most closes_at_s (" + std::to_string(scenario.closes_at_s) + ")");
  }
}

// A workload file cannot hold more than kIntentsMax.
void check_intents(const faults::Fields& fields, const Scenario& scenario) {
  const std::int64_t most = kIntentsMax / scenario.users;
  if (scenario.intents_per_user > most) {
    fields.fail("intents_per_user", "at most " + std::to_string(most) + ", because users is " +
                                        std::to_string(scenario.users));
  }
}

void read_fault_kinds(faults::Fields& fields, Scenario& scenario) {
  if (!fields.has("fault_kinds")) {
    return;
  }
  for (const std::string& name : fields.texts("fault_kinds")) {
    scenario.fault_kinds.push_back(faults::kind_from(fields, "fault_kinds", name));
  }
}

void read_draws(faults::Fields& fields, const std::string& where, Scenario& scenario) {
  scenario.game = fields.has("game")
                      ? game_from_json(fields.object("game"), where + ": game", scenario.capacity)
                      : usual_game();
  scenario.draws = fields.integer_or("draws", 1, 1, 100);
  scenario.draws_apart_s = fields.integer_or("draws_apart_s", 0, 0, kDay_s);
  scenario.beacon_period_s = fields.integer_or("beacon_period_s", 3, 1, 60);
  scenario.favourites = fields.integer_or("favourites", 0, 0, 1000);
  if (scenario.favourites > 0 && scenario.game.kind != lottery::kNumbered) {
    fields.fail("favourites", "0, because the game is not numbered");
  }
  scenario.balance_percent = fields.integer_or("balance_percent", 20, 0, 100);
  scenario.collect_percent = fields.integer_or("collect_percent", 30, 0, 100);
}

// REQUIRES: the sizes have been read, because they decide which servers there are.
void read_moods(faults::Fields& fields, const std::string& where, Scenario& scenario) {
  if (!fields.has("moods")) {
    return;
  }
  const faults::PlanNames names = scenario.plan_names();
  std::size_t place = 0;
  for (const faults::Json& json : fields.array("moods")) {
    faults::Fields mood(json, where + ": moods[" + std::to_string(place++) + "]");
    // It becomes a fault of the plan, and a trace with a larger value could not be read.
    const std::int64_t most = faults::shape_of(faults::Kind::setting).numbers.front().high;
    Mood read{mood.text("host"), mood.text("setting"), mood.integer("value", 1, most)};
    mood.finish();
    const auto host = names.settings->find(read.host);
    if (host == names.settings->end()) {
      mood.fail("host", "a server that can misbehave (`drawproof sites` lists them)");
    }
    if (!host->second.contains(read.setting)) {
      mood.fail("setting", "a setting of " + read.host + " (`drawproof sites` lists them)");
    }
    scenario.moods.push_back(std::move(read));
  }
}

void read_fixed_faults(faults::Fields& fields, const std::string& where, Scenario& scenario) {
  if (!fields.has("faults")) {
    return;
  }
  const faults::Json plan = {{"version", faults::kPlanVersion}, {"faults", fields.array("faults")}};
  scenario.faults = faults::plan_from_json(plan, where, scenario.plan_names()).faults;
}

void read_size(faults::Fields& fields, lottery::DeploymentSize& size) {
  size.regions = fields.integer_or("regions", size.regions, 1, lottery::kRegionsMax);
  size.edges = fields.integer_or("edges", size.edges, 1, 64);
  size.apps = fields.integer_or("apps", size.apps, 1, 64);
  size.spares = fields.integer_or("spares", size.spares, 0, 64);
  size.controllers = fields.integer_or("controllers", size.controllers, 1, 8);
  size.voters = fields.integer_or("voters", size.voters, 1, 7);
  if (size.voters % 2 == 0) {
    fields.fail("voters", "an odd number");
  }
  size.learners = fields.integer_or("learners", size.learners, 0, 16);
}

void read_provider(faults::Fields& fields, Scenario& scenario) {
  scenario.size.payments = fields.boolean_or("provider", false);
  scenario.provider_keys_kept_s = fields.integer_or("provider_keys_kept_s", 120, 2, kDay_s);
  scenario.confirm_within_s = fields.integer_or("confirm_within_s", 15, 1, kDay_s);
  scenario.provider_from_s = fields.integer_or("provider_from_s", 0, 0, kDay_s);
  for (const char* name : {"provider_keys_kept_s", "confirm_within_s", "provider_from_s"}) {
    if (!scenario.size.payments && fields.has(name)) {
      fields.fail(name, "no such member, because provider is not true");
    }
  }
}

// The website sells one game, by a calendar.
void read_players(faults::Fields& fields, Scenario& scenario) {
  scenario.players = fields.integer_or("players", 0, 0, 100);
  scenario.resend_percent = fields.integer_or("resend_percent", 0, 0, 100);
  for (const auto& [name, member] : kWebsitePeople) {
    scenario.*member = fields.integer_or(name, 0, 0, 100);
    if (scenario.*member > 0 && scenario.players == 0) {
      fields.fail(name, "0, because without players there is no website");
    }
  }
  scenario.has_registry_at_apps = fields.boolean_or("registry_at_apps", false);
  if (scenario.players == 0) {
    return;
  }
  if (scenario.provider_from_s > 0) {
    fields.fail("players", "0, because provider_from_s is above 0");
  }
  if (scenario.is_mixed) {  // whose seeds choose game and times
    return;
  }
  if (scenario.game != lottery::six_digits(0).game || scenario.price == 0) {
    fields.fail("players", "0, unless game is that of the scenario busy_site and price is above 0");
  }
  if (scenario.draws_apart_s != scenario.closes_at_s || kDay_s % scenario.closes_at_s != 0) {
    fields.fail("players", "0, unless closes_at_s and draws_apart_s are equal and divide a day");
  }
}

void read_ledger(faults::Fields& fields, Scenario& scenario) {
  scenario.tick_ms = fields.integer_or("tick_ms", 100, 10, 1000);
  scenario.append_bytes_max = fields.integer_or("append_bytes_max", 65'536, 1, 1 << 20);
  scenario.appends_in_flight_max = fields.integer_or("appends_in_flight_max", 16, 1, 1000);
}

void read_thresholds(faults::Fields& fields, const std::string& where, Scenario& scenario) {
  if (!fields.has("thresholds")) {
    return;
  }
  faults::Fields given(fields.object("thresholds"), where + ": thresholds");
  for (const auto& [name, known] : probe::thresholds()) {
    const std::int64_t value =
        given.integer_or(name.c_str(), known.usual, known.small.low, known.usual);
    if (given.has(name.c_str())) {
      scenario.thresholds.emplace(name, value);
    }
  }
  given.finish();
}

const std::string& shipped_text(const std::string& name, const std::string& where) {
  const auto& shipped = shipped_scenarios();
  const auto found = shipped.find(name);
  if (found == shipped.end()) {
    std::vector<std::string> names;
    for (const auto& [each, text] : shipped) {
      names.push_back(each);
    }
    const std::string meant = faults::did_you_mean(name, names);
    throw faults::InputError(where + ": there is no scenario \"" + name + "\"" +
                             (meant.empty() ? "; `drawproof run --list` names them" : meant));
  }
  return found->second;
}

faults::Json shipped_json(const std::string& name, const std::string& where) {
  const std::optional<Scenario> scene =
      shipped_scenarios().contains(name) ? std::nullopt : shipped_scene_in_state(name);
  return scene ? to_json(*scene) : rpc::parse(shipped_text(name, where));
}

Scenario read(const faults::Json& json, const std::string& where) {
  faults::Fields fields(json, where);
  fields.integer("version", 1, 1);
  Scenario s;
  s.name = fields.text("name");
  s.about = fields.text_or("about", "");
  s.is_mixed = fields.boolean_or("mixed", false);
  s.duration_s = fields.integer("duration_s", 1, kDay_s);
  s.closes_at_s = fields.integer("closes_at_s", 1, kDay_s);
  s.users = fields.integer("users", 1, 10'000);
  s.rush_percent = fields.integer_or("rush_percent", 0, 0, 100);
  s.rush_s = fields.integer_or("rush_s", 0, 0, kDay_s);
  s.intents_per_user = fields.integer("intents_per_user", 1, 1000);
  s.tickets_max = fields.integer("tickets_max", 1, lottery::kMaxTicketsPerPurchase);
  s.capacity = fields.integer("capacity", 1, 1'000'000'000);
  s.price = fields.integer("price", 0, 1'000'000'000);
  s.hold_ttl_s = fields.integer("hold_ttl_s", 1, kDay_s);
  s.think_max_ms = fields.integer("think_max_ms", 0, kDay_s * 1000);
  s.decline_percent = fields.integer_or("decline_percent", 0, 0, 100);
  s.walk_away_percent = fields.integer_or("walk_away_percent", 0, 0, 100);
  s.cancel_percent = fields.integer_or("cancel_percent", 0, 0, 100);
  s.give_up_percent = fields.integer_or("give_up_percent", 0, 0, 100);
  s.double_press_percent = fields.integer_or("double_press_percent", 0, 0, 100);
  s.grace_s = fields.integer("grace_s", 1, kDay_s);
  s.faults_per_kind = fields.integer_or("faults_per_kind", 4, 1, 1000);
  s.kind_off_percent = fields.integer_or("kind_off_percent", 50, 0, 100);
  s.bank_keys_kept_s = fields.integer_or("bank_keys_kept_s", 0, 0, kDay_s);
  s.archive_after_s = fields.integer_or("archive_after_s", 0, 0, kDay_s);
  read_draws(fields, where, s);
  read_fault_kinds(fields, s);
  read_size(fields, s.size);
  read_provider(fields, s);
  s.has_limits = fields.boolean_or("limits", false);
  s.has_backups = fields.boolean_or("backups", false);
  s.guards_bootstrap = fields.boolean_or("guards_bootstrap", false);
  s.has_garbled_input = fields.boolean_or("garbled_input", false);
  s.judges_outcomes_only = fields.boolean_or("outcomes_only", false);
  s.is_scripted = fields.boolean_or("scripted", false);
  s.phones = fields.integer_or("phones", 0, 0, 100'000);
  s.curious = fields.integer_or("curious", 0, 0, 100);
  read_players(fields, s);
  read_moods(fields, where, s);
  read_fixed_faults(fields, where, s);
  s.app_step_us = fields.integer_or("app_step_us", 0, 0, 1'000'000);
  s.requests_per_server = fields.integer_or("requests_per_server", 0, 0, 1'000'000);
  s.foreseen = fields.boolean_or("foreseen", true);
  s.curious_pause_ms = fields.integer_or("curious_pause_ms", 600, 1, kDay_s * 1000);
  s.admissions = fields.integer_or("admissions", 0, 0, 1'000'000);
  if (s.admissions > 0 && s.admissions < 2 * s.size.edges) {
    fields.fail("admissions", "at least 2 for each edge");
  }
  if (s.size.spares > 0 && s.requests_per_server == 0) {
    fields.fail("requests_per_server",
                "at least 1, because there are spares, which would never run");
  }
  read_ledger(fields, s);
  read_thresholds(fields, where, s);
  if (fields.has("scene")) {
    s.scene = scene_from_json(fields.object("scene"), where + ": scene", s);
  }
  fields.finish();
  check_times(fields, s);
  check_intents(fields, s);
  return s;
}

// The name of the top-level member that an error is about; empty: unknown.
std::string member_in(const std::string& error, const std::string& where) {
  if (!error.starts_with(where + ": ")) {
    return {};
  }
  const std::string rest = error.substr(where.size() + 2);
  return rest.substr(0, rest.find_first_of(":.["));
}

}  // namespace

// Reads on after a mistake, with the member as the scenario `quick` has it, so that somebody learns
// of all his mistakes at once.
Scenario scenario_from_json(const faults::Json& given, const std::string& where) {
  constexpr std::size_t kMistakesMax = 5;
  const faults::Json sound = rpc::parse(shipped_text("quick", where));
  faults::Json json = given;
  while (json.is_object() && json.contains("like")) {  // a shipped scenario may have it too
    faults::Json own = std::move(json);
    json = shipped_json(faults::Fields(own, where).text("like"), where + ": like");
    own.erase("like");
    json.update(own);
  }
  std::string mistakes;
  for (std::size_t count = 0;; ++count) {
    try {
      Scenario scenario = read(json, where);
      if (!mistakes.empty()) {
        break;
      }
      return scenario;
    } catch (const faults::InputError& error) {
      const std::string what = error.what();
      const std::string member = member_in(what, where);
      mistakes += (mistakes.empty() ? "" : "; and ") + what;
      const bool goes_on = json.is_object() && !member.empty() && count < kMistakesMax;
      if (!goes_on || (json.contains(member) && sound.contains(member) &&
                       json.at(member) == sound.at(member))) {
        break;
      }
      if (sound.contains(member)) {
        json[member] = sound.at(member);
      } else if (json.erase(member) == 0) {
        break;
      }
    }
  }
  throw faults::InputError(mistakes);
}

faults::Json to_json(const Scenario& s) {
  faults::Json json = faults::Json::object();
  json["version"] = 1;
  json["name"] = s.name;
  json["about"] = s.about;
  json["duration_s"] = s.duration_s;
  json["closes_at_s"] = s.closes_at_s;
  json["users"] = s.users;
  json["rush_percent"] = s.rush_percent;
  json["rush_s"] = s.rush_s;
  json["intents_per_user"] = s.intents_per_user;
  json["tickets_max"] = s.tickets_max;
  json["capacity"] = s.capacity;
  json["price"] = s.price;
  json["game"] = to_json(s.game);
  json["draws"] = s.draws;
  json["draws_apart_s"] = s.draws_apart_s;
  json["beacon_period_s"] = s.beacon_period_s;
  json["favourites"] = s.favourites;
  json["balance_percent"] = s.balance_percent;
  json["collect_percent"] = s.collect_percent;
  json["bank_keys_kept_s"] = s.bank_keys_kept_s;
  put_unless(json, "archive_after_s", s.archive_after_s, 0);
  if (s.size.payments) {
    json["provider"] = true;
    json["provider_keys_kept_s"] = s.provider_keys_kept_s;
    json["confirm_within_s"] = s.confirm_within_s;
    json["provider_from_s"] = s.provider_from_s;
  }
  put_unless(json, "limits", s.has_limits, false);
  json["hold_ttl_s"] = s.hold_ttl_s;
  json["think_max_ms"] = s.think_max_ms;
  json["decline_percent"] = s.decline_percent;
  json["walk_away_percent"] = s.walk_away_percent;
  json["cancel_percent"] = s.cancel_percent;
  json["give_up_percent"] = s.give_up_percent;
  json["double_press_percent"] = s.double_press_percent;
  json["grace_s"] = s.grace_s;
  json["faults_per_kind"] = s.faults_per_kind;
  json["kind_off_percent"] = s.kind_off_percent;
  for (const faults::Kind kind : s.fault_kinds) {
    json["fault_kinds"].push_back(faults::to_string(kind));
  }
  for (const auto& [host, setting, value] : s.moods) {
    json["moods"].push_back({{"host", host}, {"setting", setting}, {"value", value}});
  }
  if (!s.faults.empty()) {
    json["faults"] = to_json(faults::Plan{s.faults}).at("faults");
  }
  json["app_step_us"] = s.app_step_us;
  json["requests_per_server"] = s.requests_per_server;
  json["foreseen"] = s.foreseen;
  json["phones"] = s.phones;
  json["curious"] = s.curious;
  json["curious_pause_ms"] = s.curious_pause_ms;
  put_unless(json, "players", s.players, 0);
  for (const auto& [name, member] : kWebsitePeople) {
    put_unless(json, name, s.*member, 0);
  }
  put_unless(json, "registry_at_apps", s.has_registry_at_apps, false);
  put_unless(json, "garbled_input", s.has_garbled_input, false);
  put_unless(json, "outcomes_only", s.judges_outcomes_only, false);
  put_unless(json, "guards_bootstrap", s.guards_bootstrap, false);
  put_unless(json, "scripted", s.is_scripted, false);
  put_unless(json, "backups", s.has_backups, false);
  put_unless(json, "mixed", s.is_mixed, false);
  put_unless(json, "resend_percent", s.resend_percent, 0);
  json["admissions"] = s.admissions;
  json["regions"] = s.size.regions;
  json["edges"] = s.size.edges;
  json["apps"] = s.size.apps;
  json["spares"] = s.size.spares;
  json["controllers"] = s.size.controllers;
  json["voters"] = s.size.voters;
  json["learners"] = s.size.learners;
  json["tick_ms"] = s.tick_ms;
  json["append_bytes_max"] = s.append_bytes_max;
  json["appends_in_flight_max"] = s.appends_in_flight_max;
  if (!s.thresholds.empty()) {
    json["thresholds"] = s.thresholds;
  }
  if (s.scene) {
    json["scene"] = to_json(*s.scene);
  }
  return json;
}

Scenario load_scenario(const std::string& name_or_file) {
  const bool file = name_or_file.find('/') != std::string::npos || name_or_file.ends_with(".json");
  if (file) {
    return scenario_from_json(faults::read_json_file(name_or_file), name_or_file);
  }
  return scenario_from_json(shipped_json(name_or_file, "--scenario"), name_or_file + ".json");
}

}  // namespace properties
