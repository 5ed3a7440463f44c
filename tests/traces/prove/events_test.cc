// A result is only as good as its list of events. So every command of the ledger and every answer
// of the provider that sampled universes have must be an event of the search, or be printed as left
// out.
#include <gtest/gtest.h>

#include "properties/lottery/purchases/messages.h"
#include "properties/lottery/purchases/model.h"
#include "properties/lottery/purchases/payer.h"
#include "properties/lottery/purchases/provider_notes.h"
#include "properties/lottery/purchases/stripe_api.h"
#include "system/bank/transient_errors.h"
#include "system/lottery/payments/tracepoints.h"
#include "system/lottery/protocol/bank_errors.h"
#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/protocol/events.h"
#include "system/probe/tracepoint.h"
#include "system/rpc/codec.h"
#include "traces/lottery/aim/targets.h"
#include "traces/lottery/prove/orders.h"
#include "traces/lottery/run_options.h"

namespace purchases {
namespace {

struct KindCollector final : properties::Watcher {
  void on_event(simnet::Time /*at*/, const std::string& /*host*/,
                const env::EventRef& event) override {
    if (const auto* const committed = event.as<lottery::EntryCommitted>();
        committed != nullptr && !committed->payload.empty()) {
      for (const lottery::Command& command : lottery::decode_entry(committed->payload).commands) {
        kinds.insert(kind_of(command));
      }
    }
  }
  void on_fault(simnet::Time /*at*/, const faults::Fault& /*fault*/, bool /*strikes*/) override {}

  void run(const char* scenario, std::uint64_t seed) {
    cli::RunOptions options;
    options.scenario = properties::load_scenario(scenario);
    std::optional<probe::TracepointScope> listening;
    cli::Playing how;
    how.before = [&](properties::Universe& universe) {
      universe.watch(*this);
      universe.before_the_end([&] { listening.reset(); });
    };
    how.go_on = [&](properties::Universe&, const properties::Progress&) {
      if (!listening) {
        listening.emplace(
            [this, monitors = probe::TracepointScope::innermost()](const probe::Tracepoint& point) {
              if (const auto* const said = point.as<lottery::ProviderAnswered>()) {
                kinds.insert(kind_of(said->payment.kind, said->step, said->standing));
              }
              (*monitors)(point);
            });
      }
      return true;
    };
    const aim::Targets targets = cli::targets_of(options.scenario, cli::Sites::of_banks);
    how.targets = &targets;
    add_statuses(cli::play(options.recipe(seed), how).seen, targets);
  }

  // The outcome of a call of HTTP begins with its status.
  void add_statuses(const aim::Seen& seen, const aim::Targets& targets) {
    for (const aim::SeenSite& site : seen.sites) {
      const aim::Service& callee = targets.services[site.site.callee];
      for (const aim::SeenCall& call : site.calls) {
        if (callee.is_provider && targets.services[site.site.caller].name == "app" &&
            call.took_us >= 0) {
          kinds.insert(kind_of_status(callee.name, std::stoi(call.outcome)));
        }
      }
    }
  }

  std::set<std::string> kinds;
};

std::set<std::string> kinds_of_the_default_searches() {
  std::set<std::string> kinds;
  for (const Bounds& bounds : cli::default_bounds()) {
    const Purchases model(bounds, {}, [] { return true; });
    kinds.insert(model.notes.all().begin(), model.notes.all().end());
  }
  return kinds;
}

TEST(SampledEvents, AreEventsOfTheSearchOrPrintedAsLeftOut) {
  const std::set<std::string> rare{"end_bank_calls",
                                   "record_charge declined",
                                   "provider charge confirm waiting",
                                   "record_movement refund_failure",
                                   "provider payout make succeeded",
                                   "bank answers 503",
                                   "payments answers 429"};
  KindCollector sampled;
  // Any change of the lottery gives the seeds other runs, so the sample grows until it has these.
  for (std::uint64_t seed = 1;
       seed <= 4 || (seed <= 30 && !std::ranges::includes(sampled.kinds, rare)); ++seed) {
    for (const char* const scenario : {"quick", "weak_bank", "checkout", "hard_provider",
                                       "second_day", "new_provider", "limits", "shaky_gateway"}) {
      sampled.run(scenario, seed);
    }
  }
  const std::set<std::string> searched = kinds_of_the_default_searches();
  const std::vector<std::string> left_out = cli::events_left_out(searched);
  for (const std::string& kind : sampled.kinds) {
    const auto covers = [&](const std::string& printed) {
      return (kind + " ").starts_with(printed + " ");
    };
    EXPECT_TRUE(searched.contains(kind) || std::ranges::any_of(left_out, covers)) << kind;
  }
  for (const std::string& kind : rare) {
    EXPECT_TRUE(sampled.kinds.contains(kind)) << "the sample is too small for " << kind;
    EXPECT_TRUE(searched.contains(kind)) << kind;
  }
}

bool offers(const std::vector<Effect>& effects, int status, std::string_view word) {
  return std::ranges::any_of(effects, [&](const Effect& it) {
    return it.answer.status == status && it.answer.body.find(word) != std::string::npos;
  });
}

// A worker that takes one of them for a refusal returns a payout that has been paid.
TEST(ErrorsOfTheBank, AreOfferedAlsoWhenTheMoneyHasMoved) {
  const Bounds bounds;
  exhaustive::Parts notes;
  const std::unique_ptr<Payer> bank = built_in_bank(bounds, notes);
  const Request payout{.method = "POST",
                       .target = "/v1/payouts",
                       .key = "payout-w1",
                       .body = rpc::encode(lottery::BankRequest{"w1", 500, "account", 1})};
  const std::vector<Effect> first = bank->effects({}, payout);
  const auto paid = std::ranges::find(first, "paid", &Effect::words);
  ASSERT_NE(paid, first.end());
  const Outside after = paid->outside.value_or(Outside());
  const Request look_up{.method = "GET", .target = "/v1/outcomes/payout-w1"};
  for (const lottery::BankError& error : lottery::kBankErrors) {
    using When = lottery::BankError::When;
    const Request& request = error.when == When::look_up ? look_up : payout;
    EXPECT_EQ(offers(bank->effects(after, request), error.status, error.word),
              error.when != When::wrong_request)
        << error.word;
  }
}

TEST(ErrorsOfTheProvider, AreOffered) {
  const std::vector<Effect> effects = stripe_effects(
      {}, {.method = "POST", .target = "/v1/transfers", .key = "k", .body = "amount=500"}, {});
  std::vector errors{bank::kTooManyRequests, bank::kOutOfService, bank::kKeyInUse};
  errors.insert(errors.end(), bank::kTurnAways.begin(), bank::kTurnAways.end());
  for (const bank::TransientError& error : errors) {
    EXPECT_TRUE(offers(effects, error.status, error.code.empty() ? error.type : error.code))
        << error.message;
  }
  for (const int status : bank::kGatewayStatuses) {
    EXPECT_TRUE(offers(effects, status, "<html>")) << status;
  }
}

}  // namespace
}  // namespace purchases
