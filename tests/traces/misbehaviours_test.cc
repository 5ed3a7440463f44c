// Each way in which the lottery's bank or provider is told to misbehave has a witness: something
// that its callers can see, and that a scene shows with this misbehaviour, but neither without it
// nor with a similar one.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <functional>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

#include "properties/engine/search/aimed/aims.h"
#include "properties/engine/search/aimed/watch.h"
#include "properties/lottery/universe/universe.h"
#include "traces/lottery/aim/scenes.h"
#include "traces/lottery/aim/targets.h"

namespace misbehaviours_test {
namespace {

using calls::Call;

constexpr std::int64_t kSecond_us = 1'000'000;
constexpr const char* kConfirm = "POST /v1/payment_intents/{id}/confirm";
constexpr const char* kCharge = "POST /v1/charges";
constexpr const char* kRefund = "POST /v1/refunds";

bool contains(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

bool answers(const Call& call, const std::string& part) {
  return call.answer &&
         (call.answer->status.starts_with(part) || contains(call.answer->body, part));
}

// What a run has shown from one call on.
struct Shown {
  Call call;
  std::vector<Call> later;  // of HTTP
  aim::Seen seen;
  properties::Report report;

  bool has_reached(const std::string& probe) const { return report.probes.at(probe) > 0; }

  // What names the payment or refund in later calls: the provider's id, or the key at the bank.
  std::string subject() const {
    const faults::Json body = faults::Json::parse(call.answer ? call.answer->body : "", {}, false);
    return body.contains("object") ? body.value("id", "") : call.request.idempotency_key;
  }

  // When events of this type about the subject were sent, counted from the call.
  std::vector<std::int64_t> events_us(const std::string& type) const {
    std::vector<std::int64_t> times;
    for (const Call& it : later) {
      if (it.caller == call.callee && contains(it.request.body, '"' + type + '"') &&
          contains(it.request.body, subject())) {
        times.push_back(it.request_transfer.sent_us - call.request_transfer.sent_us);
      }
    }
    return times;
  }

  // The answered calls with this text in their target, from the answer to the call on.
  std::vector<Call> reads(const std::string& target) const {
    std::vector<Call> found;
    std::ranges::copy_if(later, std::back_inserter(found), [&](const Call& it) {
      return it.answer && contains(it.request.text, target) &&
             it.request_transfer.sent_us > call.answer_transfer.sent_us;
    });
    return found;
  }

  bool is_listed_late(const std::string& list) const {
    const std::vector<Call> pages = reads(list);
    const auto has_it = [&](const Call& page) { return answers(page, subject()); };
    return !pages.empty() && !has_it(pages.front()) && std::ranges::any_of(pages, has_it);
  }

  bool has_same_error_again() const {
    return std::ranges::any_of(later, [&](const Call& it) {
      return it.request.idempotency_key == call.request.idempotency_key && it.answer == call.answer;
    });
  }

  std::int64_t took_us() const {
    return call.answer_transfer.sent_us - call.request_transfer.sent_us;
  }
};

struct Witness {
  std::string what;
  std::string near_miss;
  std::string scene;
  std::string operation;  // its first call is struck
  std::function<bool(const Shown&)> is_shown;
  // Further faults in all three runs, without which no caller would meet the effect.
  std::vector<std::string> beside = {};
};

std::vector<Witness> of_provider() {
  const std::string paid = "payment_intent.succeeded";
  return {
      {"carry it out, and store a 500",
       "do nothing, and store a 500",
       "refund",
       kRefund,
       [](const Shown& run) {
         return answers(run.call, "500") && run.has_same_error_again() &&
                run.has_reached("bank_api.acted_and_answered_500");
       },
       {"repeat after the answer"}},
      {"do nothing, and store a 500", "carry it out, and store a 500", "refund", kRefund,
       [](const Shown& run) {
         return answers(run.call, "500") && run.has_same_error_again() &&
                !run.has_reached("bank_api.acted_and_answered_500");
       }},
      {"do nothing, and store a 400", "turn it away", "refund", kRefund,
       [](const Shown& run) { return answers(run.call, "400"); }},
      {"turn it away", "do nothing, and store a 400", "refund", kRefund,
       [](const Shown& run) {
         return std::ranges::any_of(std::array{"401", "403", "409", "424", "429"},
                                    [&](const char* it) { return answers(run.call, it); });
       }},
      {"let the gateway fail", "do nothing, and store a 500", "refund", kRefund,
       [](const Shown& run) { return answers(run.call, "50") && answers(run.call, "<html"); }},
      {"carry it out slowly", "leave it processing", "refund", kRefund,
       [](const Shown& run) { return answers(run.call, "200") && run.took_us() >= kSecond_us; }},
      {"leave it processing", "let the customer confirm late", "purchase_provider", kConfirm,
       [](const Shown& run) { return answers(run.call, "\"processing\""); }},
      {"let the customer confirm late", "let the customer walk away", "purchase_provider", kConfirm,
       [paid](const Shown& run) {
         return answers(run.call, "requires_action") && !run.events_us(paid).empty();
       }},
      {"let the customer walk away", "let the customer confirm late", "purchase_provider", kConfirm,
       [paid](const Shown& run) {
         return answers(run.call, "requires_action") && run.events_us(paid).empty();
       }},
      {"let the customer dispute it", "leave it processing", "purchase_provider", kConfirm,
       [](const Shown& run) { return !run.events_us("charge.dispute.created").empty(); }},
      {"let the refund fail later", "leave it processing", "refund", kRefund,
       [](const Shown& run) {
         return answers(run.call, "\"succeeded\"") && !run.events_us("refund.failed").empty();
       }},
      {"lack the funds", "do nothing, and store a 400", "payout_provider", "POST /v1/transfers",
       [](const Shown& run) { return answers(run.call, "balance_insufficient"); }},
      {"lose its events", "send its events late", "purchase_provider", kConfirm,
       [paid](const Shown& run) {
         return answers(run.call, "\"succeeded\"") && run.events_us(paid).empty();
       }},
      {"send its events twice", "send its events late", "purchase_provider", kConfirm,
       [paid](const Shown& run) { return run.events_us(paid).size() == 2; }},
      {"send its events late", "send its events twice", "purchase_provider", kConfirm,
       [paid](const Shown& run) {
         return run.events_us(paid).size() == 1 && run.events_us(paid).front() > kSecond_us;
       }},
      // The card of this call is declined. Nobody forges the success of a payment that succeeds.
      {"forge an event", "let the customer dispute it", "purchase_provider", "POST /pay/{id}",
       [](const Shown& run) { return run.has_reached("stripe.event_refused"); }},
      {"list its row late", "send its events late", "refund", kRefund,
       [](const Shown& run) { return run.is_listed_late("/v1/balance_transactions"); }}};
}

std::vector<Witness> of_bank() {
  return {{"carry it out, fail, and send an event", "answer 500 after it is done", "purchase_bank",
           kCharge,
           [](const Shown& run) {
             return answers(run.call, "503") && !run.events_us("captured").empty();
           }},
          {"carry it out slowly", "list its row late", "purchase_bank", kCharge,
           [](const Shown& run) {
             return std::ranges::any_of(run.later,
                                        [&](const Call& it) {
                                          return it.request.idempotency_key == run.subject() &&
                                                 answers(it, "in_progress");
                                        }) &&
                    run.is_listed_late("/v1/settlement");
           }},
          {"forget its key", "hide its outcome", "purchase_bank", kCharge,
           [](const Shown& run) { return run.has_reached("bank.key_forgotten"); }},
          {"hide its outcome",
           "carry it out slowly",
           "purchase_bank",
           kCharge,
           [](const Shown& run) {
             const std::vector<Call> asked = run.reads("/v1/outcomes/" + run.subject());
             return answers(run.call, "captured") && !asked.empty() &&
                    answers(asked.front(), "404");
           },
           {"lose the answer", "list its row late"}},
          {"list its row late", "hide its outcome", "purchase_bank", kCharge,
           [](const Shown& run) { return run.is_listed_late("/v1/settlement"); }}};
}

Shown play(const Witness& witness, const faults::Plan& aimed) {
  const properties::Scenario scene = properties::load_scenario(witness.scene);
  const aim::Targets targets = cli::targets_of(scene, cli::Sites::all);
  const properties::Recipe recipe = cli::aimed_recipe(scene, 1, aimed);
  const traces::Redactor redactor;
  std::optional<aim::Watch> watch;  // outlives the universe
  properties::Universe universe(recipe.scenario, recipe.seed, recipe.plan, recipe.workload);
  aim::Watch::Options options;
  options.calls.ports = {lottery::kHttpPort};
  watch.emplace(universe.world(), redactor, options);
  watch->report_to(universe.nemesis(), [] { return false; });
  Shown shown;
  shown.report = universe.run([](const properties::Progress&) { return true; });
  shown.seen = watch->seen(targets, simnet::Time::max());
  const std::vector<Call>& all = watch->live().calls();
  const auto first = std::ranges::find_if(all, [&](const Call& it) {
    return it.request.operation == witness.operation &&
           std::chrono::microseconds(it.request_transfer.sent_us) >= targets.from;
  });
  if (first == all.end()) {
    throw std::runtime_error("the run has no call " + witness.operation);
  }
  shown.call = *first;
  shown.later.assign(first + 1, all.end());
  return shown;
}

faults::Plan plan_of(const Witness& witness, const aim::Seen& calm,
                     const std::vector<std::string>& whats) {
  const aim::Targets targets =
      cli::targets_of(properties::load_scenario(witness.scene), cli::Sites::all);
  std::vector<aim::Aim> aims;
  for (const aim::SeenSite& seen : calm.sites) {
    if (seen.site.operation == witness.operation &&
        targets.services[seen.site.callee].is_provider) {
      std::ranges::copy(aim::every_aim_at(seen, targets), std::back_inserter(aims));
    }
  }
  faults::Plan plan;
  for (const std::string& what : whats) {
    const auto found = std::ranges::find(aims, what, &aim::Aim::what);
    if (found == aims.end()) {
      throw std::runtime_error("there is no aim to " + what);
    }
    plan.faults.push_back(found->faults.front());
    plan.faults.back().at_ms = targets.from.count();
  }
  return plan;
}

void expect_only_with_its_misbehaviour(const Witness& witness) {
  SCOPED_TRACE(witness.what);
  const Shown calm = play(witness, {});
  const auto is_shown_with = [&](std::vector<std::string> whats) {
    whats.insert(whats.end(), witness.beside.begin(), witness.beside.end());
    const Shown run = whats.empty() ? calm : play(witness, plan_of(witness, calm.seen, whats));
    EXPECT_EQ(run.report.verdict, properties::Verdict::holds);
    return witness.is_shown(run);
  };
  EXPECT_FALSE(is_shown_with({}));
  EXPECT_TRUE(is_shown_with({witness.what}));
  EXPECT_FALSE(is_shown_with({witness.near_miss})) << witness.near_miss;
}

std::set<std::string> misbehaviours_of(const std::string& name) {
  std::set<std::string> all;
  for (const aim::Service& service :
       cli::targets_of(properties::load_scenario("purchase_provider"), cli::Sites::all).services) {
    if (service.name == name) {
      std::ranges::transform(service.misbehaviours, std::inserter(all, all.end()),
                             &aim::Misbehaviour::what);
    }
  }
  return all;
}

std::set<std::string> witnessed_by(const std::vector<Witness>& witnesses) {
  std::set<std::string> all;
  std::ranges::transform(witnesses, std::inserter(all, all.end()), &Witness::what);
  return all;
}

TEST(Misbehaviours, EachHasAWitness) {
  EXPECT_EQ(misbehaviours_of("payments"), witnessed_by(of_provider()));
  EXPECT_EQ(misbehaviours_of("bank"), witnessed_by(of_bank()));
}

TEST(EveryMisbehaviour, OfTheProviderShowsItsEffect) {
  std::ranges::for_each(of_provider(), expect_only_with_its_misbehaviour);
}

TEST(EveryMisbehaviour, OfTheBankShowsItsEffect) {
  std::ranges::for_each(of_bank(), expect_only_with_its_misbehaviour);
}

}  // namespace
}  // namespace misbehaviours_test
