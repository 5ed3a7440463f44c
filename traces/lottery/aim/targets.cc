#include "traces/lottery/aim/targets.h"

#include <fnmatch.h>

#include <algorithm>

#include "system/bank/api_bank.h"
#include "system/bank/troubles.h"

namespace cli {
namespace {

using faults::Kind;
using lottery::Role;
using Patterns = std::vector<std::string>;

constexpr std::int64_t kAlways_ppm = 1'000'000;
constexpr std::int64_t kOneCall_ms = 200;  // a request arrives and is carried out within this
constexpr std::int64_t kLag_ms = 11'000;
constexpr std::chrono::seconds kLongestHold{20};
constexpr std::chrono::seconds kLongestOutage{100};

std::vector<aim::Misbehaviour> misbehaviours_of_provider() {
  const Patterns posts{"POST /v1/*"};
  const Patterns payments{"POST */confirm", "POST /pay/*", "POST /confirm/*"};
  const Patterns refunds{"POST /v1/refunds"};
  const Patterns transfers{"POST /v1/transfers"};
  const Patterns moves{"POST */confirm", "POST /pay/*", "POST /v1/refunds", "POST /v1/transfers"};
  const auto way = [](const char* what, const bank::Trouble& trouble, const Patterns& at, int rank,
                      std::int64_t shows_within_s = 0) {
    return aim::Misbehaviour{.what = what,
                             .setting = std::string(trouble.setting),
                             .value = kAlways_ppm,
                             .for_ms = kOneCall_ms,
                             .operations = at,
                             .rank = rank,
                             .shows_within_s = shows_within_s};
  };
  const std::int64_t later_s = bank::BankOptions().later / std::chrono::seconds(1);
  return {way("carry it out, and store a 500", bank::kErrorAfter, posts, 0),
          way("do nothing, and store a 500", bank::kErrorBefore, posts, 1),
          way("do nothing, and store a 400", bank::kRefused, posts, 1),
          way("turn it away", bank::kTurnedAway, {"* /v1/*"}, 2),
          way("let the gateway fail", bank::kGateway, {"* /v1/*"}, 2),
          way("carry it out slowly", bank::kSlow, posts, 3),
          way("leave it processing", bank::kDebit, moves, 1, later_s),
          way("let the customer confirm late", bank::kCustomerLate, payments, 2, later_s),
          way("let the customer walk away", bank::kCustomerGone, payments, 3),
          way("let the customer dispute it", bank::kDispute, payments, 3, 2 * later_s),
          way("let the refund fail later", bank::kRefundFails, refunds, 1, later_s),
          way("lack the funds", bank::kBalanceLow, transfers, 1),
          way("lose its events", bank::kEventLost, posts, 3),
          way("send its events twice", bank::kEventTwice, posts, 3, later_s),
          way("send its events late", bank::kEventLate, posts, 2, later_s),
          way("forge an event", bank::kEventForged, payments, 2),
          way("list its row late", bank::kRowLate, moves, 2, later_s)};
}

std::vector<aim::Misbehaviour> misbehaviours_of_bank() {
  const auto way = [](const char* what, const char* setting, std::int64_t value,
                      std::int64_t for_ms, int rank) {
    return aim::Misbehaviour{.what = what,
                             .setting = setting,
                             .value = value,
                             .for_ms = for_ms,
                             .operations = {"POST /v1/*"},
                             .rank = rank};
  };
  return {way("carry it out, fail, and send an event", "bank.fail_after_ppm", kAlways_ppm,
              2 * kOneCall_ms, 0),
          way("carry it out slowly", "bank.latency_ms", kLag_ms, kOneCall_ms, 1),
          way("forget its key", "bank.forget_ppm", kAlways_ppm, 2 * kOneCall_ms, 2),
          way("hide its outcome", "bank.query_lag_ms", kLag_ms, kLag_ms, 3),
          way("list its row late", "bank.settlement_lag_ms", kLag_ms, kLag_ms, 3)};
}

bool is_about_money(const std::string& operation) {
  static const Patterns kOperations{
      "*hold*",        "*pay*",    "*cancel*",      "*spend*",     "*withdraw*",
      "*record_*",     "*bank*",   "*refund*",      "*settle*",    "*restore*",
      "*dispute*",     "*prizes*", "*close_draw*",  "read money",  "read matters",
      "read provider", "read due", "read unbooked", "GET /records"};
  return std::ranges::any_of(kOperations, [&](const std::string& pattern) {
    return ::fnmatch(pattern.c_str(), operation.c_str(), 0) == 0;
  });
}

// Users repeat their requests in every scenario, and the random faults of seeds meet the calls of
// edges often, because there are so many. The drill's own reads and payments are no calls of the
// lottery.
std::optional<int> demotion_of(Sites sites, const aim::Service& caller, const aim::Service& callee,
                               const aim::SeenSite& seen) {
  constexpr int kOfLedger = 1;
  constexpr int kOfFront = 3;
  constexpr int kOfTheRest = 6;
  if (caller.name == properties::kDrillHost && callee.name != "app") {
    return std::nullopt;
  }
  if (seen.access == aim::Access::sync) {
    const bool counts = sites != Sites::of_banks && is_about_money(seen.site.operation);
    return counts ? std::optional(callee.is_provider ? kOfFront : kOfLedger) : std::nullopt;
  }
  if (callee.is_provider) {
    return caller.is_client ? kOfFront : 0;
  }
  if (sites != Sites::of_banks && is_about_money(seen.site.operation)) {
    return caller.name == "app" || caller.name == "ledger" ? kOfLedger : kOfFront;
  }
  return sites == Sites::all ? std::optional(kOfTheRest) : std::nullopt;
}

std::vector<aim::Service> services_of(const properties::Scenario& scenario) {
  const std::vector<Kind> network{Kind::reset, Kind::partition};
  const std::vector<Kind> all{Kind::reset, Kind::partition,  Kind::crash,    Kind::power_loss,
                              Kind::pause, Kind::clock_jump, Kind::power_cut};
  std::vector<aim::Service> services;
  for (const Role role : {Role::edge, Role::app, Role::ledger, Role::backoffice, Role::auditor,
                          Role::beacon, Role::bank, Role::payments}) {
    const bool is_provider = role == Role::bank || role == Role::payments;
    services.push_back({.name = std::string(lottery::traits_of(role).name),
                        .machines = scenario.servers(role),
                        .kinds = all,
                        .is_provider = is_provider});
    if (is_provider) {
      services.back().misbehaviours =
          role == Role::bank ? misbehaviours_of_bank() : misbehaviours_of_provider();
    }
  }
  services.push_back(
      {.name = "user", .machines = scenario.clients(), .kinds = network, .is_client = true});
  services.push_back(
      {.name = "player", .machines = scenario.player_hosts(), .kinds = network, .is_client = true});
  if (scenario.drill() != lottery::DrillKind::none) {
    services.push_back(
        {.name = properties::kDrillHost, .machines = {properties::kDrillHost}, .kinds = network});
  }
  if (scenario.is_scripted) {
    services.push_back(
        {.name = properties::kStaffHost, .machines = {properties::kStaffHost}, .kinds = network});
  }
  std::erase_if(services, [](const aim::Service& it) { return it.machines.empty(); });
  for (aim::Service& service : services) {
    std::erase_if(service.kinds, [&](Kind kind) {
      return !scenario.fault_kinds.empty() && std::ranges::count(scenario.fault_kinds, kind) == 0;
    });
  }
  return services;
}

}  // namespace

// The lottery sends a payout during the first half of the time for which the provider keeps a key,
// and relies on no request being on its way for the other half. In reality that is 12 hours.
aim::Targets targets_of(const properties::Scenario& scenario, Sites sites) {
  aim::Targets targets;
  targets.scene = scenario.name;
  targets.services = services_of(scenario);
  targets.from = std::chrono::seconds(scenario.scene ? scenario.scene->aim_from_s : 0);
  targets.longest_hold = kLongestHold;
  if (scenario.size.payments) {
    targets.longest_hold = std::min(
        targets.longest_hold, std::chrono::milliseconds(scenario.provider_keys_kept_s * 1000 / 4));
  }
  targets.longest_outage = kLongestOutage;
  targets.rank_of_a_rung = 0;
  // In that drill the seed decides whose records they are, and a run costs little.
  targets.seeds = scenario.drill() == lottery::DrillKind::old_records ? 4 : 1;
  targets.demotion = std::bind_front(demotion_of, sites);
  targets.has_serving = false;
  targets.is_small = scenario.scene.has_value();
  targets.is_random = scenario.scene && scenario.scene->is_random;
  targets.is_first = scenario.scene && scenario.scene->is_first && !targets.is_random;
  return targets;
}

}  // namespace cli
