#include "tests/driver/session.h"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <stdexcept>

#include "properties/engine/processes/apart.h"
#include "properties/engine/trace/writer.h"
#include "properties/lottery/game_json.h"
#include "system/probe/threshold.h"
#include "traces/lottery/play.h"
#include "traces/lottery/trace_of.h"

namespace driver {
namespace {

constexpr std::size_t kFaultsMax = 1000;
constexpr std::int64_t kBuyersMax = 12;
constexpr Duration kOnSale = 2500ms;  // by then the ledger has a leader, and the draws are open
constexpr std::chrono::seconds kGrace = 5min;
// Staff may return a payout with an unknown outcome after this time, so it is less than kGrace.
// The lottery assumes that no request is under way for half of it.
constexpr std::chrono::seconds kProviderKeysKept = 80s;

// The reader of scenarios checks the options.
properties::Scenario scenario_of(const Options& options) {
  faults::Json json{
      {"version", 1},
      {"name", "test"},
      {"scripted", true},
      {"duration_s", options.draws * options.sale_s},
      {"closes_at_s", options.sale_s},
      {"draws", options.draws},
      {"draws_apart_s", options.sale_s},
      {"grace_s", kGrace.count()},
      {"users", kBuyersMax},
      {"intents_per_user", 1},
      {"tickets_max", 1},
      {"think_max_ms", 0},
      {"capacity", options.tickets},
      {"price", options.price},
      {"game", properties::to_json(game_of(static_cast<properties::SmallGame>(options.game)))},
      {"hold_ttl_s", kReservation.count()},
      {"beacon_period_s", 1},
      {"provider", options.provider},
      {"bank_keys_kept_s", options.bank_keys_kept_s},
      {"archive_after_s", options.archive ? 1 : 0},
      {"voters", options.replicas},
      {"learners", 0},
      {"controllers", 1}};
  if (options.provider) {
    json["provider_keys_kept_s"] = kProviderKeysKept.count();
  }
  if (options.game == Game::numbered) {  // so that a ticket can win in two tiers
    json["game"]["tiers"].push_back({{"match", "last"}, {"figure", 1}, {"amount", 50}});
  }
  if (options.game == Game::pick) {
    json["game"] = properties::to_json(properties::load_scenario("lotto").game);
  }
  for (const auto& [name, threshold] : probe::thresholds()) {
    const std::string owner = name.substr(0, name.find('.'));
    if (options.small_batches &&
        (owner == "ledger" || owner == "worker" || owner == "cashier" || owner == "bank")) {
      json["thresholds"][name] = threshold.small.low;
    }
  }
  return properties::scenario_from_json(json, "the options of the lottery");
}

void fail_for_violations(const properties::Report& report) {
  const auto fail = [](const std::string& label, simnet::Time at, const std::string& what) {
    ADD_FAILURE() << fmt::format("{} at {:.3f} s: {}", label,
                                 std::chrono::duration<double>(at.time_since_epoch()).count(),
                                 what);
  };
  for (const properties::PropertyResult& property : report.properties) {
    if (!property.violations.empty()) {
      fail(properties::label_of(property.id), property.violations.front().at,
           property.violations.front().what);
    }
  }
  for (const auto* const aborts : {&report.aborts, &report.fail_stops}) {
    if (!aborts->empty()) {
      fail(aborts->front().host + " aborted", aborts->front().at, aborts->front().what);
    }
  }
}

}  // namespace

faults::Fault fault_at(faults::Kind kind, std::vector<std::string> hosts, Duration duration) {
  faults::Fault fault;
  fault.kind = kind;
  fault.hosts = std::move(hosts);
  fault.for_ms = duration.count();
  return fault;
}

Session::Session(const Options& options, Lottery::Transcript transcript)
    : options_(options),
      transcript_(std::move(transcript)),
      scenario_(scenario_of(options)),
      universe_(std::make_unique<properties::Universe>(scenario_, options.seed, faults::Plan(),
                                                       properties::Workload())) {
  universe_->nemesis().reserve(kFaultsMax);
  universe_->watch(records_);
  calls_.emplace(*universe_, scenario_).observe([this](const faults::PassingCall& call) {
    if (awaited_ && awaited_->moment == call.moment && is_of(*awaited_, call)) {
      awaited_.reset();
      caller_ = call.caller.starts_with("app-") ? call.caller : call.callee;
    }
  });
  if (transcript_) {
    transcript_("Lottery lottery" + code_of(options) + ";");
  }
  wait(kOnSale);
  run_until([this] { return !records_.leader().empty(); }, 100ms, kGrace);
}

properties::Universe& Session::universe() {
  if (report_) {
    throw std::logic_error("the lottery has finished, and takes no further step");
  }
  return *universe_;
}

void Session::add_user(const std::string& name) {
  universe().add_user({.name = name, .arrives_ms = next_ms(), .intents = {}});
  wait(1ms);
}

void Session::add_intent(const std::string& user, lottery::Intent intent) {
  intent.number =
      std::ssize(
          std::ranges::find(universe().workload().users, user, &properties::User::name)->intents) +
      1;
  intent.at_ms = next_ms();
  universe().add_intent(user, std::move(intent));
  wait(1ms);
}

void Session::take(lottery::StaffStep step) {
  step.at_ms = next_ms();
  universe().add_step(std::move(step));
  run_until([this] { return !universe().is_staff_busy(); }, 1ms, 30s);
}

void Session::add_fault(faults::Fault fault) {
  fault.at_ms = next_ms();
  const bool is_partition = fault.kind == faults::Kind::partition;
  const std::size_t index = universe().nemesis().add(std::move(fault));
  if (is_partition) {
    partitions_.push_back(index);
  }
  wait(1ms);
}

void Session::heal() {
  for (const std::size_t index : std::exchange(partitions_, {})) {
    universe().world().at(simnet::Time(now() + 1ms),
                          [this, index] { universe_->nemesis().end_now(index); });
  }
  wait(1ms);
}

void Session::wait(Duration duration) {
  run_until([] { return false; }, duration, duration);
}

bool Session::run_until(const std::function<bool()>& is_reached, Duration interval,
                        Duration limit) {
  return universe().run_until(is_reached, interval, simnet::Time(now() + limit));
}

bool Session::run_until(const faults::AtCall& site) {
  awaited_ = site;
  run_until([this] { return !awaited_ || (now() % 100ms == 0ms && is_idle()); }, 1ms, 15s);
  return !std::exchange(awaited_, std::nullopt);
}

bool Session::run_until_idle() {
  heal();
  return run_until([this] { return is_idle(); }, 100ms, kGrace);
}

std::size_t Session::waiting_faults() { return universe_->nemesis().idle().size(); }

void Session::finish() {
  if (report_) {
    return;
  }
  run_until_idle();  // with the faults that still wait; if it is stuck, L1 says so
  scenario_.duration_s = std::max(scenario_.duration_s, (now() / 1s) + 1);
  report_ = universe_->run({});
  fail_for_violations(*report_);
}

// The trace is that of a run from second 0, in a process of its own, because this run still has its
// SQLite.
void Session::save_trace() {
  const cli::Recipe recipe{.scenario = scenario_,
                           .seed = static_cast<std::uint64_t>(options_.seed),
                           .plan = universe_->nemesis().plan(),
                           .workload = universe_->workload()};
  const testing::TestInfo& test = *testing::UnitTest::GetInstance()->current_test_info();
  std::string name = fmt::format("{}.{}.json", test.test_suite_name(), test.name());
  std::ranges::replace(name, '/', '.');
  const std::filesystem::path file = std::filesystem::absolute("findings/tests") / name;
  const auto save = [&]() -> std::string {
    const properties::Report again = cli::play(recipe).report;
    if (report_->verdict != properties::Verdict::holds && again.verdict != report_->verdict) {
      return "none, because the run differs when its steps are known from the start";
    }
    std::filesystem::create_directories(file.parent_path());
    traces::save(cli::trace_of(recipe, again), file.string(), true, "findings");
    return file.string();
  };
  std::cout << "Trace: "
            << traces::Apart(save).wait().value_or("none, because it could not be written") << '\n';
}

}  // namespace driver
