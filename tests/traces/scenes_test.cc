// The scenes of the lottery, and the faults that are aimed at their calls.
#include "traces/lottery/aim/scenes.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <span>

#include "properties/engine/search/aimed/aims.h"
#include "properties/engine/search/aimed/planner.h"
#include "system/probe/threshold.h"
#include "tests/traces/program.h"
#include "traces/lottery/aim/targets.h"
#include "traces/lottery/play.h"

namespace scenes_test {
namespace {

using cli_test::Ended;
using cli_test::run_drawproof;

cli::Played play_scene(const std::string& name, const faults::Plan& aimed = {}) {
  const properties::Scenario scene = properties::load_scenario(name);
  const aim::Targets targets = cli::targets_of(scene, cli::Sites::all);
  return cli::play(cli::aimed_recipe(scene, 1, aimed), {.targets = &targets});
}

const aim::SeenSite& site_in(const cli::Played& played, const std::string& operation) {
  const auto found = std::ranges::find(played.seen.sites, operation,
                                       [](const auto& seen) { return seen.site.operation; });
  if (found == played.seen.sites.end()) {
    throw std::runtime_error("the run has no call " + operation);
  }
  return *found;
}

// The fault of the first aim with these words at this operation.
faults::Plan plan_of(const std::string& scene, const std::string& operation,
                     const std::string& what) {
  const aim::Targets targets = cli::targets_of(properties::load_scenario(scene), cli::Sites::all);
  const cli::Played calm = play_scene(scene);
  for (aim::Aim& aim : aim::every_aim_at(site_in(calm, operation), targets)) {
    if (aim.what == what) {
      aim.faults.front().at_ms = targets.from.count();
      return {aim.faults};
    }
  }
  throw std::runtime_error("there is no aim to " + what);
}

TEST(Scenes, EachHoldsAndReachesItsPathOfTheMoney) {
  const std::map<std::string, std::vector<std::string>> probes{
      {"purchase_bank", {"saga.sold_out", "saga.second_payment_while_charging"}},
      {"purchase_provider", {"cashier.told_by_an_event", "saga.second_payment_while_charging"}},
      {"expiry_bank", {"bank_lane.captured_after_it_was_given_up", "saga.hold_ran_out"}},
      {"expiry_provider", {"bank_lane.captured_after_it_was_given_up"}},
      {"refund", {"provider_lane.told_after_the_end"}},
      {"failed_refund", {"provider_lane.refund_failed"}},
      {"dispute", {"stripe.refund_waits_for_a_dispute"}},
      {"payout_bank", {"client.won"}},
      {"payout_provider", {"client.won"}},
      {"prizes", {"prizes.range_was_a_part", "command.credit_prizes"}},
      {"lotto", {"saga.sold_out", "draws.jackpot_grew", "command.credit_prizes"}},
      {"blocked_payouts",
       {"drill.restore_confirmed", "command.record_dispute", "command.withdraw"}},
      {"site_payouts", {"player.asked_for_a_payout", "command.record_payout"}},
      {"restarts", {"fault.power_cut", "fault.crash", "command.record_payout"}},
      {"restore", {"drill.restore_confirmed", "desk.stray_charge_refunded", "client.won"}},
      {"many_restores", {"drill.restore_confirmed", "desk.stray_charge_refunded"}},
      {"payout_doubt", {"cashier.outcome_unknown"}},
      {"provider_contract", {"contract.refunded_by_hand", "contract.list_read_backwards"}},
      {"restore_rivals", {"drill.restore_confirmed", "desk.stray_charge_refunded"}},
      {"refund_balance", {"provider_lane.refunded_to_the_balance"}},
      {"refund_errors", {"provider_lane.refund_failed", "cashier.outcome_unknown"}},
      {"late_refund", {"archive.purchase_stayed"}},
      {"settlement_backlog", {"payouts.found_by_settlement"}},
      {"failing_reads", {"client.won"}},
      {"payout_pause", {"client.won"}},
      {"payout_clock", {"desk.payout_may_be_on_its_way"}},
      {"first_payments", {"saga.sold_out"}},
      {"wallet_bank", {"provider_lane.refunded_to_the_balance"}},
      {"wallet_provider", {"provider_lane.refunded_to_the_balance"}},
      {"old_records_bank", {}},
      {"old_records_provider", {}}};
  EXPECT_EQ(cli::shipped_scenes().size(), probes.size());
  for (const auto& [name, wanted] : probes) {
    const properties::Report report = play_scene(name).report;
    EXPECT_EQ(report.verdict, properties::Verdict::holds) << name;
    for (const std::string& probe : wanted) {
      EXPECT_GT(report.probes.at(probe), 0U) << name << ": " << probe;
    }
    if (wanted.empty()) {
      EXPECT_GT(report.excused_stops, 0U) << name;
      EXPECT_EQ(report.cost.log_entries, 0U) << name;
    }
  }
}

TEST(Scenes, StaffReturnAPayoutInDoubtAlsoWhereTheyFollowAScript) {
  const faults::Plan plan =
      plan_of("wallet_provider", "POST /v1/transfers", "do nothing, and store a 500");
  const properties::Report report = play_scene("wallet_provider", plan).report;
  EXPECT_EQ(report.verdict, properties::Verdict::holds);
  EXPECT_GT(report.probes.at("cashier.outcome_unknown"), 0U);
}

TEST(Scenes, EachHoldsInEachLastingState) {
  for (const properties::Scenario& scene : cli::scenes_of(properties::load_scenario("mixed"))) {
    EXPECT_EQ(play_scene(scene.name).report.verdict, properties::Verdict::holds) << scene.name;
  }
}

TEST(Scenes, TheLastingStatesAreReached) {
  const std::map<std::string, std::string> probes{
      {"refund_outage", "cashier.leaves_the_provider_alone"},
      {"payout_bank_outage", "bank.overloaded"},
      {"purchase_bank_backlog", "bank.too_many_calls"},
      {"purchase_bank_pending", "bank.moved_money_and_answered_an_error"},
      {"payout_bank_forgotten", "bank.moved_money_and_was_mute"},
      {"payout_provider_forgotten", "cashier.outcome_unknown"}};
  for (const auto& [name, probe] : probes) {
    const properties::Report report = play_scene(name).report;
    EXPECT_EQ(report.verdict, properties::Verdict::holds) << name;
    EXPECT_GT(report.probes.at(probe), 0U) << name << ": " << probe;
  }
  EXPECT_EQ(properties::load_scenario("refund_smallest").thresholds.size(),
            probe::thresholds().size());
}

TEST(Scenes, ASceneInAStateGetsNoFurtherOne) {
  EXPECT_EQ(cli::scenes_of(properties::load_scenario("refund")).size(), 7U);
  // Reading a scenario also checks the names of its settings.
  for (const properties::Scenario& scene : cli::scenes_of(properties::load_scenario("mixed"))) {
    if (!scene.scene.value_or(properties::Scene()).state.empty()) {
      const properties::Scenario read = properties::scenario_from_json(to_json(scene), scene.name);
      EXPECT_EQ(cli::scenes_of(read).size(), 1U) << scene.name;
    }
  }
  EXPECT_EQ(properties::load_scenario("many_restores_silent").name, "many_restores_silent");
  faults::Json copy =
      properties::to_json(properties::scenario_from_json({{"like", "refund_outage"}}, "copy"));
  EXPECT_EQ(copy["scene"]["state"], "outage");
  copy["scene"]["state"] = "outag";
  EXPECT_THROW(properties::scenario_from_json(copy, "copy"), faults::InputError);
  for (const char* const name : {"refund_silent_outage", "tiny_outage", "refund_flood"}) {
    cli_test::expect_refused({"run", "--scenario", name}, "there is no scenario");
  }
}

TEST(Scenes, APowerCutStrikesAtASyncAndInTheNextDiskCall) {
  const cli::Played calm = play_scene("purchase_bank");
  const auto sync = std::ranges::find_if(calm.seen.sites, [](const aim::SeenSite& it) {
    return it.access == aim::Access::sync && it.site.operation.ends_with("after record_charge");
  });
  ASSERT_NE(sync, calm.seen.sites.end());
  for (const char* const what : {"cut the power in", "cut the power in the call after"}) {
    const cli::Played played =
        play_scene("purchase_bank", plan_of("purchase_bank", sync->site.operation, what));
    EXPECT_EQ(played.report.verdict, properties::Verdict::holds) << what;
    EXPECT_EQ(played.seen.struck_us.at(0), sync->calls.front().at_us) << what;
    EXPECT_EQ(played.seen.outcomes.at(0), faults::Outcome::took_effect) << what;
  }
}

// As if it were none of the first scenes.
aim::Targets targets_of_scene(const char* name) {
  aim::Targets targets = cli::targets_of(properties::load_scenario(name), cli::Sites::all);
  targets.is_first = false;
  return targets;
}

// Each run is reported with the sites of `seen`, and each of its faults as having taken effect.
// `learned` gets what the planner has kept. If it has that already, the planner learns from it.
std::vector<aim::Planned> plan_rounds(const std::vector<aim::Targets>& scenes, aim::Seen seen,
                                      int rounds, std::vector<aim::Seen>& learned) {
  aim::Planner search(scenes, {});
  std::vector<aim::Planned> all;
  for (; rounds > 0; --rounds) {
    std::size_t index = 0;
    for (const aim::Planned& run : search.next_round()) {
      seen.outcomes.assign(run.plan.faults.size(), faults::Outcome::took_effect);
      seen.struck_us.assign(seen.outcomes.size(), 1);
      if (all.size() < learned.size()) {
        search.learn(index++, learned[all.size()]);
      } else {
        learned.push_back(search.learn(index++, seen).value());
      }
      all.push_back(run);
    }
  }
  return all;
}

TEST(Scenes, TheFirstGetFaultsBeforeTheOthersHaveAllBeenSeen) {
  std::vector scenes(30, targets_of_scene("refund"));
  scenes[20].is_first = true;
  std::vector<aim::Seen> learned;
  const std::vector<aim::Planned> runs =
      plan_rounds(scenes, play_scene("refund").seen, 14, learned);
  EXPECT_EQ(runs.front().scene, 20U);
  EXPECT_TRUE(std::ranges::any_of(std::span(runs).first(5),
                                  [](const aim::Planned& it) { return !it.plan.faults.empty(); }));
  std::set<std::size_t> seen;
  std::size_t of_others = 0;
  for (const aim::Planned& run : runs) {
    if (run.plan.faults.empty()) {
      seen.insert(run.scene);
    } else if (run.scene != 20) {
      EXPECT_EQ(seen.size(), scenes.size());
      ++of_others;
    }
  }
  EXPECT_GT(of_others, 0U);
}

TEST(Scenes, ASmallPartOfWhatRunsHaveSeenLeadsToTheSamePlans) {
  const std::vector scenes{targets_of_scene("refund")};
  const aim::Seen seen = play_scene("refund").seen;
  std::vector<aim::Seen> learned;
  const std::vector<aim::Planned> first = plan_rounds(scenes, seen, 12, learned);
  const std::vector<aim::Planned> again = plan_rounds(scenes, {}, 12, learned);
  EXPECT_TRUE(std::ranges::equal(first, again, {}, &aim::Planned::plan, &aim::Planned::plan));
  std::size_t sites = 0;
  for (const aim::Seen& each : learned) {
    sites += each.sites.size();
  }
  EXPECT_GT(sites, seen.sites.size());
  EXPECT_LT(sites, learned.size() * seen.sites.size() / 10);
}

TEST(Scenes, TheyTakeTurnsAndBeginWithDifferentAims) {
  const std::vector scenes(4, targets_of_scene("refund"));
  const aim::Seen seen = play_scene("refund").seen;
  aim::Planner search(scenes, {});
  ASSERT_EQ(search.next_round().size(), scenes.size());
  for (std::size_t run = 0; run < scenes.size(); ++run) {
    search.learn(run, seen);
  }
  std::vector<std::size_t> turns;
  std::set<std::string> plans;
  for (const aim::Planned& run : search.next_round()) {
    turns.push_back(run.scene);
    plans.insert(to_json(run.plan).dump());
  }
  EXPECT_EQ(turns, (std::vector<std::size_t>{0, 1, 2, 3}));
  EXPECT_EQ(plans.size(), scenes.size());
}

TEST(Scenes, TheFaultsOfThoseThatLoseCallsMeetThem) {
  for (const char* const name : {"failing_reads", "settlement_backlog"}) {
    const std::vector<faults::Outcome> outcomes = play_scene(name).seen.outcomes;
    EXPECT_FALSE(outcomes.empty()) << name;
    EXPECT_EQ(std::ranges::count(outcomes, faults::Outcome::took_effect), std::ssize(outcomes))
        << name;
  }
}

TEST(Scenes, WatchingTheCallsChangesNoDigest) {
  const cli::Recipe recipe = cli::aimed_recipe(properties::load_scenario("refund"), 1, {});
  EXPECT_EQ(cli::play(recipe).report.digest, play_scene("refund").report.digest);
}

TEST(Scenes, AStoredErrorMakesTheCashierTakeTheNextKey) {
  const std::string refunds = "POST /v1/refunds";
  const cli::Played played =
      play_scene("refund", plan_of("refund", refunds, "do nothing, and store a 500"));
  EXPECT_EQ(played.report.verdict, properties::Verdict::holds);
  EXPECT_TRUE(site_in(played, refunds).calls.front().outcome.starts_with("500"));
  EXPECT_GT(played.report.probes.at("bank_api.error_repeated_under_its_key"), 0U);
}

TEST(Scenes, ALongPauseOutlastsTheKeysOfTheProvider) {
  const cli::Played played = play_scene(
      "payout_provider",
      plan_of("payout_provider", "GET /v1/transfers", "pause the caller after, for 100 s"));
  EXPECT_EQ(played.report.verdict, properties::Verdict::holds);
  const std::int64_t struck_us = played.seen.struck_us.at(0);
  EXPECT_GT(struck_us, 0);
  EXPECT_GE(played.report.last_fault.time_since_epoch(),
            std::chrono::microseconds(struck_us) + std::chrono::seconds(99));
}

// The transfers reach the provider only after 20 s. Meanwhile the ledger's clock jumps past the
// life of their keys, and staff find none at the provider.
TEST(Scenes, StaffReturnNoPayoutWhileTheLedgersClockIsAhead) {
  faults::Plan plan = plan_of("payout_provider", "POST /v1/transfers", "hold the request for 20 s");
  faults::Fault jump = plan.faults.front();
  jump.kind = faults::Kind::clock_jump;
  jump.effect = {};
  jump.for_ms = 0;
  jump.hosts = {"ledger-1"};
  jump.value = 150'000;
  plan.faults.push_back(jump);
  const properties::Report report = play_scene("payout_provider", plan).report;
  EXPECT_EQ(report.verdict, properties::Verdict::holds);
  EXPECT_GT(report.probes.at("desk.payout_may_be_on_its_way"), 0U);
}

TEST(Scenes, OneWithRandomFaultsGetsNewSeedsInEachShard) {
  const std::vector targets{targets_of_scene("refund"), targets_of_scene("payout_doubt")};
  const aim::Seen seen = play_scene("refund").seen;
  std::multiset<std::uint64_t> seeds;
  for (const std::uint64_t shard : {0U, 1U}) {
    aim::Planner search(targets, {.shard = shard, .shards = 2});
    ASSERT_EQ(search.next_round().size(), 2U);
    search.learn(0, seen);
    for (int round = 0; round < 3; ++round) {
      for (const aim::Planned& run : search.next_round()) {
        EXPECT_EQ(run.plan.faults.empty(), run.scene == 1);
        if (run.scene == 1) {
          seeds.insert(run.seed);
        }
      }
    }
  }
  EXPECT_EQ(seeds.size(), 6U);
  EXPECT_EQ(std::set(seeds.begin(), seeds.end()).size(), seeds.size());
}

// Each fault of a run is reported to have taken effect.
TEST(Scenes, SingleFaultsAtTheBankAreTriedLongBeforeTheOthers) {
  const std::vector targets{targets_of_scene("purchase_bank")};
  aim::Seen seen = play_scene("purchase_bank").seen;
  aim::Planner search(targets, {});
  aim::Coverage coverage;
  while (coverage.at_provider.aims == 0 || coverage.at_provider.tried < coverage.at_provider.aims) {
    const std::vector<aim::Planned> round = search.next_round();
    ASSERT_FALSE(round.empty());
    for (std::size_t run = 0; run < round.size(); ++run) {
      seen.outcomes.assign(round[run].plan.faults.size(), faults::Outcome::took_effect);
      seen.struck_us.assign(seen.outcomes.size(), 1);
      search.learn(run, seen);
    }
    coverage = search.coverage();
  }
  EXPECT_GT(coverage.at_provider.aims, 50U);
  EXPECT_GT(coverage.tried, coverage.at_provider.tried);
  EXPECT_LT(2 * coverage.tried, coverage.aims);
  EXPECT_EQ(aim::coverage_from(aim::json_of(coverage)).at_provider.tried,
            coverage.at_provider.aims);
}

TEST(Scenes, MistakesInTheirFilesAreNamed) {
  const cli_test::Folder folder;
  const auto expect_refused = [&](const std::string& scene, const std::string& words) {
    const std::string file = folder.write("s.json", R"({"like": "tiny", "scene": )" + scene + "}");
    cli_test::expect_refused({"run", "--scenario", file}, words);
  };
  const std::string nobody = R"("workload": {"version": 1, "users": []})";
  expect_refused("{}", "scene.workload: expected");
  expect_refused("{" + nobody + R"(, "drill": "fire"})",
                 "restore, many_restores, contract or old_records");
  expect_refused("{" + nobody + R"(, "drill": "restore"})", "provider is not true");
  expect_refused("{" + nobody + R"(, "drill": "old_records"})", "guards_bootstrap is not true");
}

TEST(Scenes, ACampaignAimsBesideItsSeedsAndGoesOnWhereItHasEnded) {
  const cli_test::Folder folder;
  const auto campaign = [&] {
    const Ended ended =
        run_drawproof({"fuzz", "--scenario", "purchase_bank", "--search", "aimed", "--seed-base",
                       "7", "--runs", "24", "--repeat", "30", "--jobs", "1", "--json", "--db",
                       folder.path() + "/c.db", "--findings", folder.path()});
    EXPECT_EQ(ended.code, 0) << ended.err;
    EXPECT_GT(std::stoi(cli_test::after(ended.err, "Runs           ")), 0) << ended.err;
    return faults::parse_json(ended.out, "report").at("aimed");
  };
  const faults::Json first = campaign();
  EXPECT_GT(first.at("tried").get<int>(), 10);
  EXPECT_NE(first.at("left").dump().find("purchase_bank_silent, seed 8, "), std::string::npos);
  EXPECT_GT(campaign().at("tried").get<int>(), first.at("tried").get<int>());
}

// The run is repeated in a new program, which must accept a scene whose faults begin at time 0.
TEST(Scenes, AnAimedRunFromTheStartIsRepeated) {
  const cli_test::Folder folder;
  const Ended ended = run_drawproof({"fuzz", "--scenario", "settlement_backlog", "--search",
                                     "aimed", "--runs", "2", "--repeat", "100", "--db",
                                     folder.path() + "/c.db", "--findings", folder.path()});
  EXPECT_EQ(ended.code, 0) << ended.out;
  EXPECT_NE(cli_test::after(ended.out, "Repeated       "), "0");
}

// The first tab is refused during an outage of the bank. The request of the second arrives after
// it.
TEST(Scenes, ABuyerLearnsOfAPaymentInATabThatGotNoAnswer) {
  const cli_test::Folder folder;
  folder.write("tabs.json", R"({"version": 1, "name": "tabs", "like": "purchase_bank",
      "duration_s": 45, "closes_at_s": 43, "scene": {"workload": {"version": 1, "users": [
        {"user": "user-1", "arrives_ms": 1500,
         "intents": [{"intent": 1, "tries": [{"press_again_ms": 200, "other_tab": true}]}]}]}}})");
  folder.write("plan.json", R"({"version": 1, "faults": [
      {"kind": "setting", "at_ms": 1000, "for_ms": 15000, "hosts": ["bank"],
       "name": "bank.refuse_ppm", "value": 1000000},
      {"kind": "call_error", "at_ms": 1000, "for_ms": 20000, "hosts": ["app-1", "app-2"],
       "effect": "hold", "at_call": {"callers": ["app-1", "app-2"], "callees": ["ledger-1"],
         "operation": "lease_bank_calls, pay", "number": 2, "moment": "request"}}]})");
  const Ended ended = run_drawproof({"run", "--scenario", folder.file("tabs.json"), "--seed", "1",
                                     "--plan", folder.file("plan.json")});
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  EXPECT_NE(ended.out.find("CONFIRMED 1"), std::string::npos) << ended.out;
}

// Both servers stand still before they read the reply that leases a payout. When they go on, its
// deadline has passed, and staff return it.
TEST(Scenes, APayoutIsNotSentOnALeaseWhoseReplyWasReadLate) {
  const cli_test::Folder folder;
  folder.write("plan.json", R"({"version": 1, "faults": [
      {"kind": "pause", "at_ms": 5000, "for_ms": 100000, "hosts": ["app-1", "app-2"],
       "at_call": {"callers": ["app-1", "app-2"], "callees": ["ledger-1"],
         "operation": "lease_payments, withdraw", "number": 1, "moment": "answer"}},
      {"kind": "pause", "at_ms": 5000, "for_ms": 100000, "hosts": ["app-1", "app-2"],
       "at_call": {"callers": ["app-1", "app-2"], "callees": ["ledger-1"],
         "operation": "lease_payments, withdraw", "number": 2, "moment": "answer"}}]})");
  folder.write("late.json",
               R"({"version": 1, "name": "late", "like": "payout_provider", "duration_s": 116})");
  const Ended ended =
      run_drawproof({"run", "--scenario", folder.file("late.json"), "--seeds", "1..12", "--explain",
                     "0", "--plan", folder.file("plan.json")});
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
}

TEST(Scenes, TheDefaultCampaignIsAimed) {
  const cli_test::Folder folder;
  const Ended ended = run_drawproof(
      {"fuzz", "--time", "1ms", "--db", folder.path() + "/c.db", "--findings", folder.path()});
  EXPECT_TRUE(ended.code == 0 || ended.out.find("the campaign has no run") != std::string::npos)
      << ended.out << ended.err;
  EXPECT_NE(ended.out.find("--search aimed"), std::string::npos) << ended.out;
}

TEST(Scenes, ACampaignOfMixedHasThemAll) {
  const cli_test::Folder folder;
  const Ended ended =
      run_drawproof({"fuzz", "--search", "aimed", "--seed-base", "1", "--runs", "100", "--jobs",
                     "1", "--json", "--db", folder.path() + "/c.db", "--findings", folder.path()});
  EXPECT_EQ(ended.code, 0) << ended.err;
  const std::string left = faults::parse_json(ended.out, "report").at("aimed").at("left").dump();
  for (const properties::Scenario& scene : cli::shipped_scenes()) {
    const bool has_aims = left.find('"' + scene.name + ", seed ") != std::string::npos;
    EXPECT_EQ(has_aims, !cli::targets_of(scene, cli::Sites::all).is_random) << scene.name;
  }
}

TEST(Scenes, ProveTriesEachKindOfAimedFault) {
  const cli_test::Folder folder;
  const Ended ended = run_drawproof({"prove", "--only", "calls", "--scenario", "old_records_bank",
                                     "--until", "2.2", "--json", "--findings", folder.path()});
  EXPECT_EQ(ended.code, 0) << ended.out << ended.err;
  const faults::Json searches = faults::parse_json(ended.out, "report").at("searches");
  ASSERT_EQ(searches.size(), 1U);
  for (const char* const kind : {"losses", "delays", "other answers", "faults of machines"}) {
    EXPECT_GT(searches.at(0).at("counts").value(kind, 0), 0) << kind;
  }
  cli_test::expect_refused({"prove", "--only", "calls", "--buyers", "1"}, "with --scenario");
  cli_test::expect_refused({"prove", "--only", "calls", "--from", "1000"}, "--from: expected less");
}

}  // namespace
}  // namespace scenes_test
