#include "properties/lottery/universe/deployment.h"

#include "properties/lottery/universe/backups.h"
#include "properties/lottery/universe/history.h"
#include "properties/lottery/universe/website.h"
#include "simnet/env/sim_env.h"
#include "simnet/random.h"
#include "system/lottery/protocol/draw_seed.h"

namespace properties {
namespace {

constexpr const char* kSecret = "of the operator";
constexpr const char* kBeaconSecret = "of the beacon";

// Only a few, so that a replica that was down for a while needs a snapshot.
constexpr std::uint64_t kKeptEntries = 30;

// Few as well, so that entries are applied while a checkpoint is written.
constexpr int kCheckpointPages = 40;

// Not a round figure, because the rounding of shares would not show.
std::int64_t price_of(const Scenario& scenario, std::uint64_t seed) {
  constexpr std::int64_t kMore = 6;
  simnet::Random random(simnet::StreamKey(0).child(seed).child("price"));
  return scenario.price +
         (scenario.price == 0 || scenario.is_scripted ? 0 : random.between(0, kMore));
}

std::int64_t unix_us_at(std::int64_t seconds) {
  return sim_env::unix_us(simnet::Time(std::chrono::seconds(seconds)));
}

// The first round of the beacon that may decide a draw that closes at this time.
std::int64_t deciding_round(std::int64_t closes_at_us, std::int64_t period_us) {
  return (closes_at_us + period_us - 1) / period_us + lottery::kRoundsAhead;
}

lottery::BeaconOptions beacon_of(const Scenario& scenario) {
  lottery::BeaconOptions beacon;
  beacon.secret = kBeaconSecret;
  beacon.period_us = scenario.beacon_period_s * 1'000'000;
  beacon.last_round =
      deciding_round(unix_us_at(scenario.draw_closes_at_s(scenario.draws)), beacon.period_us);
  return beacon;
}

// Of the operator. Each universe has its own, or all would draw the same numbers.
std::string seed_secret(std::uint64_t seed) { return "season " + std::to_string(seed); }

// The draw names its round of the beacon, and the value that is public when the universe begins.
lottery::OpenDraw opening(const Scenario& scenario, std::uint64_t seed, std::int64_t number,
                          const lottery::BeaconOptions& beacon) {
  lottery::OpenDraw open;
  open.draw = scenario.draw_name(number);
  open.sku = kSku;
  open.capacity = scenario.capacity;
  open.price = price_of(scenario, seed);
  open.closes_at_us = unix_us_at(scenario.draw_closes_at_s(number));
  open.hold_ttl_us = scenario.hold_ttl_s * 1'000'000;
  open.commitment = lottery::commitment_to(lottery::draw_seed(seed_secret(seed), open.draw));
  open.game = scenario.game;
  open.beacon.period_us = beacon.period_us;
  open.beacon.round = deciding_round(open.closes_at_us, beacon.period_us);
  open.beacon.known_round = unix_us_at(0) / beacon.period_us;
  open.beacon.known_value =
      lottery::BeaconChain(beacon.secret, beacon.last_round).value(open.beacon.known_round);
  open.series = scenario.draws > 1 ? "season" : "";
  return open;
}

}  // namespace

lottery::Deployment deployment_of(const Scenario& scenario, std::uint64_t seed) {
  lottery::Deployment deployment;
  deployment.sites = lottery::sites_of(scenario.size);
  deployment.secret = kSecret;
  deployment.seed_secret = seed_secret(seed);
  deployment.beacon = beacon_of(scenario);
  deployment.bank.keys_kept_us = scenario.bank_keys_kept_s * 1'000'000;
  if (scenario.size.payments) {
    lottery::PaymentOptions& payments = deployment.payments.emplace();
    payments.provider = lottery::http_endpoints(deployment.sites, lottery::Role::payments).front();
    payments.api_key = "sk_test_lottery";
    payments.event_secret = "whsec_lottery";
    payments.lottery = "simulated";
    payments.website = "http://edge-1";
    payments.terms = {scenario.confirm_within_s * 1'000'000,
                      scenario.provider_keys_kept_s * 1'000'000};
    payments.list_every = std::chrono::seconds(2);
    payments.idle_list_every = std::chrono::seconds(4);
  }
  if (scenario.has_limits) {
    deployment.watched = scenario.clients();
    deployment.ledger.tolerates_another_lottery = true;  // backoffice/lost_payments.h
  }
  deployment.requests_per_server = scenario.requests_per_server;
  deployment.guards_bootstrap = scenario.guards_bootstrap;
  deployment.has_scripted_staff = scenario.is_scripted;
  deployment.admissions = scenario.admissions;
  deployment.history = history_of(scenario, seed);
  lottery::LedgerOptions& ledger = deployment.ledger;
  for (std::int64_t number = 1; number <= scenario.draws; ++number) {
    ledger.initial_draws.push_back(opening(scenario, seed, number, deployment.beacon));
  }
  if (scenario.players > 0) {
    put_website_in_front(deployment, scenario, price_of(scenario, seed));
  }
  if (scenario.has_backups) {
    deployment.offer_backups = simulate_backups;
  }
  ledger.keep_entries = kKeptEntries;
  ledger.compact_every = kKeptEntries;
  ledger.checkpoint_pages = kCheckpointPages;
  if (scenario.archive_after_s != 0) {
    ledger.kept_in_books_us = scenario.archive_after_s * 1'000'000;
  }
  ledger.tick = std::chrono::milliseconds(scenario.tick_ms);
  ledger.append_bytes_max = static_cast<std::size_t>(scenario.append_bytes_max);
  ledger.appends_in_flight_max = static_cast<std::size_t>(scenario.appends_in_flight_max);
  return deployment;
}

}  // namespace properties
