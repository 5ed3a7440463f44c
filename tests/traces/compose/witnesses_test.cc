// Each kind of aimed fault has a witness in witnesses/witnesses.py, which only its effect breaks.
// Every run is judged by all witnesses. So a witness must fail under its own fault, and hold both
// without faults and under each of the other faults.
#include <gtest/gtest.h>

#include <algorithm>
#include <iterator>
#include <stdexcept>
#include <string>
#include <vector>

#include "faults/plan.h"
#include "properties/engine/search/aimed/actions.h"
#include "properties/engine/search/aimed/aims.h"
#include "properties/engine/search/aimed/races.h"
#include "system/input/input.h"
#include "tests/support/directories.h"
#include "tests/traces/program.h"

namespace witnesses_test {
namespace {

using RaceKind = aim::SeenRace::Kind;

const std::string kProject = support::source_directory() + "/tests/traces/compose/witnesses";
// As in the programs there.
constexpr std::int64_t kLimit_us = 3'000'000;
constexpr std::int64_t kRival_us = 1'200'000;

// Who calls whom, and the variables of compose.yaml that arrange it.
struct Stage {
  std::vector<std::string> variables;
  std::string caller = "caller";
  std::vector<std::string> callees = {"callee-1", "callee-2"};
  std::string operation = "POST /v1/payment_intents";
  aim::Access access = aim::Access::write;
  std::size_t calls = 1;
  std::int64_t took_us = 400'000;
  std::int64_t limit_us = kLimit_us;  // -1: the caller outwaits every fault
};

const Stage kOwnCallee{.variables = {"COMPOSE_PROFILES=own"}};
const Stage kPatientCaller{.variables = {"COMPOSE_PROFILES=own", "LIMIT=1000"}, .limit_us = -1};
const Stage kDroppingCallee{.variables = {"COMPOSE_PROFILES=own", "ABANDONED=dropped"}};
const Stage kBank{
    .variables = {"COMPOSE_PROFILES=bank", "CALLEE=bank"}, .callees = {"bank"}, .took_us = 50'000};
const Stage kBankUnderTls{.variables = {"COMPOSE_PROFILES=bank", "CALLEE=bank", "TLS=yes"},
                          .callees = {"bank"},
                          .took_us = 50'000};
const Stage kEvents{.variables = {"COMPOSE_PROFILES=events", "CALLEE=sender", "ORDERS=3"},
                    .caller = "sender",
                    .operation = "POST /events",
                    .calls = 3,
                    .took_us = 1000};
const Stage kSqlite{.variables = {"COMPOSE_PROFILES=sqlite"},
                    .caller = "sellers",
                    .callees = {"sellers"},
                    .operation = "write /seats.db",
                    .access = aim::Access::lock};

struct Witness {
  std::string what;  // the words of the search for the fault
  std::string name;  // in witnesses.py; empty: the fault must break none
};

// The same at callee.py and at the bank.
const std::vector<Witness> kOfCalls{
    {"lose the answer", "done_although_reset"},
    {"lose the request", "reset_and_never_done"},
    {"answer 500 after it is done", "done_before_a_500"},
    {"answer 500, and do nothing", "never_done_after_a_500"},
    {"answer 500, and do it later", "done_long_after_a_500"},
    {"answer 502 after it is done", "done_before_a_502_without_json"},
    {"answer 429", "never_done_after_a_429"},
    {"hold the answer briefly", "answer_briefly_stale"},
    {"hold the answer long", "done_although_timed_out"},
    {"hold the answer up to the time limit", "answer_stale_up_to_the_limit"},
    {"hold the request briefly", "request_briefly_late"},
    {"hold the request long", "done_long_after_its_caller_closed"},
    {"hold the request just beyond the time limit", "done_just_after_its_retry"},
    {"hold the request for 70 s", "done_70_s_after_it_was_sent"},
    {"cut off the callee", "link_drops_all"},
    {"cut off the callee, for 70 s", "link_drops_all_for_70_s"}};

const std::vector<Witness> kOfRepeats{
    {"repeat at once", "copy_beside_the_first"},
    {"repeat at another replica", "copy_at_the_other_replica"},
    {"repeat while it is served", "copy_at_the_other_replica_halfway"},
    {"repeat after the answer", "copy_after_the_first_is_done"}};

const std::vector<Witness> kOfMachines{
    {"crash the caller after", "caller_forgot_the_call_but_kept_its_file"},
    {"crash the callee before", "callee_never_began_but_kept_its_file"},
    {"crash the callee after", "callee_restarted_with_the_order"},
    {"cut the caller's power after", "caller_forgot_the_call_and_lost_its_file"},
    {"cut the callee's power before", "callee_never_began_and_lost_its_file"},
    {"cut the callee's power after", "callee_lost_the_order_that_it_confirmed"},
    {"pause the caller after", "whole_caller_stopped_before_it_read"},
    {"pause the caller after, for 70 s", "whole_caller_stopped_for_70_s"},
    {"stall the calling thread after", "only_the_reading_thread_stopped"},
    {"pause the callee before", "callee_stopped_before_it_began"},
    {"pause the callee before, for 70 s", "callee_stopped_for_70_s"},
    {"step the callee's clock back", "served_30_s_in_the_past"},
    {"step the callee's clock forward", "served_30_s_in_the_future"}};

const std::vector<Witness> kOfPatientCaller{{"hold the answer long", "answer_long_stale"},
                                            {"hold the answer for 70 s", "answer_stale_for_70_s"}};

const std::vector<Witness> kOfEvents{
    {"send each event twice", "each_event_came_twice"},
    {"send each event late", "each_event_came_late"},
    {"send one event of each kind late", "one_event_came_after_the_others"}};

const std::vector<Witness> kOfRaces{
    {"let an equal check overtake the write", "request_overtaken_by_a_rival"},
    {"let an equal check overtake the answer", "answer_overtaken_by_a_rival"},
    {"let a background job overtake the request", "link_delays_all"}};

aim::Targets targets_of(const Stage& stage) {
  aim::Targets targets;
  targets.services = {{.name = "caller",
                       .machines = {stage.caller},
                       .kinds = faults::all_kinds(),
                       .is_provider = stage.caller == "sender"},
                      {.name = "callee",
                       .machines = stage.callees,
                       .kinds = faults::all_kinds(),
                       .is_provider = stage.callees.front() == "bank"}};
  targets.has_serving = false;
  targets.has_threads = true;
  return targets;
}

// As the search sees it, after a hold has shown the caller's time limit.
aim::SeenSite site_of(const Stage& stage) {
  const aim::SeenCall call{.took_us = stage.took_us, .closed_after_us = stage.limit_us};
  return {.site = {.caller = 0, .callee = 1, .operation = stage.operation, .serving = ""},
          .access = stage.access,
          .repeat = aim::Repeat::safely,
          .calls = std::vector(stage.calls, call)};
}

// The rows of the table at the first call, and the longer faults that follow from them.
std::vector<aim::Aim> aims_of_table(const Stage& stage) {
  const aim::Targets targets = targets_of(stage);
  const aim::SeenSite seen = site_of(stage);
  std::vector<aim::Aim> aims;
  for (const aim::Action& action : aim::actions()) {
    const aim::Aim aim{.site = seen.site,
                       .what = action.what,
                       .faults = {aim::fault_of(action, seen, 0, targets)}};
    aims.push_back(aim);
    std::ranges::copy(aim::aims_after(aim, seen, targets), std::back_inserter(aims));
  }
  return aims;
}

std::vector<aim::Aim> aims_of_races(const Stage& stage) {
  std::vector<aim::Aim> aims;
  for (int kind = 0; kind <= static_cast<int>(RaceKind::unknown); ++kind) {
    aim::Seen seen;
    seen.sites = {site_of(stage)};
    seen.races = {{.kind = static_cast<RaceKind>(kind), .delays = {{.until_rival_us = kRival_us}}}};
    std::ranges::copy(aim::aims_at_races(seen, targets_of(stage)), std::back_inserter(aims));
  }
  return aims;
}

faults::Plan plan_of(const Stage& stage, const std::string& what) {
  // Only the search itself strikes all events.
  for (const std::vector<aim::Aim>& aims : {aims_of_table(stage), aims_of_races(stage),
                                            aim::aims_at(site_of(stage), targets_of(stage))}) {
    if (const auto found = std::ranges::find(aims, what, &aim::Aim::what); found != aims.end()) {
      return {found->faults};
    }
  }
  throw std::runtime_error("there is no aim to " + what);
}

void expect_broken(const Stage& stage, const faults::Plan& plan, const std::string& name) {
  const cli_test::Folder folder;
  const std::string text = faults::to_json(plan).dump();
  std::vector<std::string> words = stage.variables;
  words.insert(words.end(), {cli_test::drawproof(), "test", kProject, "--seed", "1", "--plan",
                             folder.write("plan.json", text)});
  const cli_test::Ended ended = cli_test::run_program("/usr/bin/env", words);
  EXPECT_TRUE(ended.code == (name.empty() ? 0 : 1) &&
              ended.out.find("broken: [" + name + "]") != std::string::npos)
      << "expected [" << name << "] with " << testing::PrintToString(stage.variables) << " and "
      << text << "\n"
      << ended.out << ended.err;
}

void expect_none_without_faults(const Stage& stage) { expect_broken(stage, {}, ""); }

void expect_each(const Stage& stage, const std::vector<Witness>& witnesses) {
  for (const Witness& witness : witnesses) {
    SCOPED_TRACE(witness.what);
    expect_broken(stage, plan_of(stage, witness.what), witness.name);
  }
}

std::vector<Witness> of_calls(const std::vector<std::string>& whats) {
  std::vector<Witness> chosen;
  std::ranges::copy_if(kOfCalls, std::back_inserter(chosen), [&](const Witness& witness) {
    return std::ranges::count(whats, witness.what) != 0;
  });
  EXPECT_EQ(chosen.size(), whats.size());
  return chosen;
}

std::vector<Witness> late_requests() {
  return of_calls({"answer 500, and do it later", "hold the request long",
                   "hold the request just beyond the time limit", "hold the request for 70 s"});
}

std::vector<Witness> all_witnesses() {
  std::vector<Witness> all;
  for (const auto* some :
       {&kOfCalls, &kOfRepeats, &kOfMachines, &kOfPatientCaller, &kOfEvents, &kOfRaces}) {
    all.insert(all.end(), some->begin(), some->end());
  }
  return all;
}

TEST(Witnesses, EachKindOfAimedFaultHasItsOwn) {
  std::vector<std::string> kinds;
  for (const Stage* stage : {&kOwnCallee, &kPatientCaller}) {
    std::ranges::transform(aims_of_table(*stage), std::back_inserter(kinds), &aim::Aim::what);
  }
  std::ranges::transform(aim::event_actions(), std::back_inserter(kinds), &aim::Action::what);
  const std::vector<Witness> all = all_witnesses();
  for (const std::string& what : kinds) {
    EXPECT_NE(std::ranges::count(all, what, &Witness::what), 0) << "no witness for: " << what;
  }
  const std::string program = input::read_text_file(kProject + "/witnesses.py", 1 << 20);
  for (const Witness& witness : all) {
    EXPECT_EQ(std::ranges::count(all, witness.name, &Witness::name), 1) << witness.name;
    EXPECT_NE(program.find("@witness\ndef " + witness.name + "("), std::string::npos)
        << witness.name;
  }
}

// Most kinds of races differ only in the call that they choose.
TEST(Witnesses, RacesUseOnlyFaultsThatHaveOne) {
  std::vector<faults::Fault> witnessed;
  for (const auto* some : {&kOfRaces, &kOfRepeats}) {
    for (const Witness& witness : *some) {
      witnessed.push_back(plan_of(kOwnCallee, witness.what).faults.front());
    }
  }
  const std::vector<aim::Aim> aims = aims_of_races(kOwnCallee);
  EXPECT_EQ(aims.size(), static_cast<std::size_t>(RaceKind::unknown) + 1);
  for (const aim::Aim& aim : aims) {
    for (faults::Fault fault : aim.faults) {
      const auto is_alike = [&fault](const faults::Fault& known) {
        fault.for_ms = known.for_ms;
        return fault == known;
      };
      EXPECT_TRUE(std::ranges::any_of(witnessed, is_alike)) << "no witness for: " << aim.what;
    }
  }
}

TEST(Witnesses, TheBankCarriesOutALateRequest) {
  expect_none_without_faults(kBank);
  expect_each(kBank, of_calls({"answer 500, and do nothing", "answer 500, and do it later",
                               "hold the request just beyond the time limit"}));
}

// It closes a connection on which nothing has come for 60 s.
TEST(Witnesses, TheBankCarriesOutARequestThatOutlastsItsConnection) {
  expect_each(kBank, of_calls({"hold the request for 70 s"}));
}

TEST(Witnesses, ALateRequestArrivesBeforeItsCallersClose) {
  expect_each(kDroppingCallee, of_calls({"hold the request long"}));
}

TEST(EveryWitness, OfLossesErrorsAndHolds) {
  expect_none_without_faults(kOwnCallee);
  expect_each(kOwnCallee, kOfCalls);
}

TEST(EveryWitness, OfRepeats) { expect_each(kOwnCallee, kOfRepeats); }

TEST(EveryWitness, OfMachines) { expect_each(kOwnCallee, kOfMachines); }

TEST(EveryWitness, OfACallerWithoutATimeLimit) {
  expect_none_without_faults(kPatientCaller);
  expect_each(kPatientCaller, kOfPatientCaller);
}

TEST(EveryWitness, AtACalleeThatDropsAbandonedRequests) {
  expect_none_without_faults(kDroppingCallee);
  expect_each(kDroppingCallee, late_requests());
}

TEST(EveryWitness, AtTheBank) {
  expect_each(kBank, kOfCalls);
  for (const Witness& repeat : kOfRepeats) {
    expect_each(kBank, {{repeat.what, "two_payments_for_one_request"}});
  }
}

TEST(EveryWitness, AtTheBankUnderTls) {
  expect_none_without_faults(kBankUnderTls);
  expect_each(kBankUnderTls, late_requests());
  expect_each(kBankUnderTls, of_calls({"lose the answer", "answer 502 after it is done"}));
  expect_each(kBankUnderTls, {{"repeat at once", "two_payments_for_one_request"}});
}

TEST(EveryWitness, OfTheBanksEvents) {
  expect_none_without_faults(kEvents);
  expect_each(kEvents, kOfEvents);
  expect_each(kEvents, {{"repeat after the answer", ""}});  // it strikes only the first event
}

TEST(EveryWitness, OfRaces) { expect_each(kOwnCallee, kOfRaces); }

TEST(EveryWitness, OfALockOfSqlite) {
  expect_none_without_faults(kSqlite);
  expect_each(kSqlite,
              {{"let an equal check overtake the write", "second_seller_between_check_and_write"},
               {"hold the request briefly", ""}});
}

}  // namespace
}  // namespace witnesses_test
