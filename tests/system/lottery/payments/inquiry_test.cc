// An inquiry and the chargeback that it becomes have one id at the provider.
#include <gtest/gtest.h>

#include "system/bank/event_signature.h"
#include "system/lottery/payments/stripe.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

env::awaitable<void> hear_dispute(env::Env* env, std::string status, RecordDispute* fact) {
  PaymentOptions options;
  options.lottery = "l";
  options.event_secret = "whsec_1";
  rpc::Json event;
  event["data"]["object"] = {{"object", "dispute"}, {"id", "dp_1"}, {"amount", 200}};
  event["data"]["object"]["status"] = status;
  event["data"]["object"]["metadata"] = {{"lottery", "l"}, {"key", "charge-p1.0-1"}};
  rpc::HttpRequest request{"POST", "/", {}, event.dump()};
  request.headers.emplace(
      bank::kSignatureHeader,
      bank::EventSignature(options.event_secret).header_for(request.body, sim_env::kWallEpoch_s));
  Stripe stripe(*env, options);
  const Heard heard = co_await stripe.hear(std::move(request));
  *fact = std::get<RecordDispute>(heard.fact.value());
}

// The ledger blocks payouts once for each id.
TEST(Inquiry, ThatBecomesAChargebackIsANewDisputeToTheLedger) {
  ServicesWorld world;
  RecordDispute inquiry;
  RecordDispute chargeback;
  env::spawn(world.probe(), hear_dispute(&world.probe(), "warning_needs_response", &inquiry));
  env::spawn(world.probe(), hear_dispute(&world.probe(), "needs_response", &chargeback));
  world.run_for(seconds(1));
  EXPECT_EQ(inquiry.state, "open");
  EXPECT_EQ(inquiry.amount, 0);
  EXPECT_EQ(chargeback.amount, 200);
  EXPECT_NE(inquiry.dispute, chargeback.dispute);
}

}  // namespace
}  // namespace lottery_test
