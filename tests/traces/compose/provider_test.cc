// The bank under the name of a provider, and what payment plugins ask of it.
#include "tests/traces/compose/compose_command.h"

namespace compose_command_test {
namespace {

class Provider : public ComposeCommand {
 protected:
  // In the script, `api PATH OPTION...` asks the bank, and `id` picks the first id of an answer.
  // curl gets only the one certificate, because it reads the system's bundle slowly.
  void shop(const std::string& script) {
    services_ =
        "  bank: {x-drawproof: {builtin: bank}, networks: {default: {aliases: [pay.example]}}}\n";
    client("shop",
           "set -e; sleep 1; export CURL_CA_BUNDLE=$NODE_EXTRA_CA_CERTS\n"
           "api() { p=$1; shift; curl -sS -m 5 -u sk_test_1: https://api.stripe.com/v1/$p \"$@\"; "
           "echo; }\n"
           "id() { grep -o \"$1_[0-9a-f]*\\\"\" | head -n 1 | tr -d '\"'; }\n"
           "pay='-d amount=1200 -d currency=eur -d confirm=true'\n" +
               script);
  }
};

TEST_F(Provider, ItAnswersTlsUnderItsAliasesAndTheRestIsOffline) {
  std::string bundle;
  for (int i = 0; i < 10; ++i) {
    bundle += "# BEGIN CERTIFICATE-\n";
  }
  folder_.write("shipped.crt", bundle);
  folder_.write("chain.pem", "# BEGIN CERTIFICATE-\n");
  shop(
      "unset CURL_CA_BUNDLE; api balance -i\n"
      "curl -sS --tls-max 1.2 --capath /none --cacert /app/shipped.crt "
      "https://pay.example/v1/balance; echo\n"
      "echo chain of $(wc -l </app/chain.pem)\n"
      "curl -sS https://mail.example/ || true; curl -sS 192.0.2.1 || true");
  const Ended ended = expect_calm(
      0, {"nothing is at 192.0.2.1, mail.example", "request-id: req_", R"("object":"balance")",
          "Expected the header", "chain of 1", "Could not resolve host"});
  EXPECT_FALSE(has(ended.err, "ignored"));
  EXPECT_EQ(read("shipped.crt"), bundle);
}

TEST_F(Provider, CallsUnderTlsAreAimedAtAndReplay) {
  shop(
      "for try in 1 2 3; do api payment_intents $pay -d payment_method=pm_card_visa "
      "-d metadata[order]=7 -d metadata[pod]=p$try | grep -q succeeded && break; done");
  top_ = "name: shop\n";
  expect({"test", "--aim", "10", "--seeds", "1..1"}, 1,
         {"nobody pays twice", "shop → bank  POST /v1/payment_intents {amount=1200}"});
  expect({"replay", support::trace_in(folder_.file("findings/shop"), "-seed-1.json"), "--verify"},
         1);
}

TEST_F(Provider, AClientThatDoesNotTrustItGetsAHint) {
  shop(
      "openssl req -x509 -newkey ed25519 -nodes -subj /CN=a -keyout /key -out /own.pem "
      "2>/dev/null\n"
      "api balance --capath /none --cacert /own.pem | grep balance");
  expect_calm(1, {"TLS with the simulated server fails"});
}

TEST_F(Provider, ACardIsSavedNowAndChargedLater) {
  shop(
      "c=$(api customers -d email=a@shop.example | id cus)\n"
      "s=$(api setup_intents -d customer=$c -d payment_method=pm_card_threeDSecure2 -d "
      "confirm=true | id seti)\n"
      "api setup_intents/$s | grep -o '\"status\":\"[a-z_]*'\n"
      "curl -sS bank:12111/confirm/$s -d answer=yes\n"
      "m=$(api customers/$c/payment_methods | id pm)\n"
      "api setup_intents/$s/cancel -X POST | grep -o setup_intent_unexpected_state\n"
      "h=$(api payment_intents $pay -d customer=$c -d payment_method=$m -d off_session=true | id "
      "ch)\n"
      "api charges/$h | tr , '\\n' | grep -E "
      "'billing_details|outcome|payment_method_details|paid'\n"
      "api setup_intents -d payment_method=pm_card_chargeDeclined -d confirm=true | grep -o "
      "card_declined");
  expect_calm(
      0, {"requires_action", "setup_intent_unexpected_state", R"("paid":true)", "billing_details",
          "outcome", R"("payment_method_details":{"type":"card")", "card_declined"});
}

TEST_F(Provider, AConnectedAccountHasObjectsAndKeysOfItsOwn) {
  shop(
      "other='-H Stripe-Account:acct_1'; key='-H Idempotency-Key:k -d metadata[order]=7 -d "
      "payment_method=pm_card_visa'\n"
      "a=$(api payment_intents $pay $key | id pi); b=$(api payment_intents $pay $key $other | id "
      "pi)\n"
      "[ $a != $b ]; api payment_intents/$b | grep -o resource_missing\n"
      "[ $(api payment_intents $other | id pi) = $b ]; [ $(api payment_intents | id pi) = $a ]\n"
      "api events $other | grep -o '\"account\":\"acct_1\"' | head -n 1\n"
      "api balance -H Stripe-Account:none | grep -o account_invalid");
  expect_calm(0, {"resource_missing", R"("account":"acct_1")", "account_invalid"});
}

TEST_F(Provider, ChargesOfOneOrderArePaidTwiceWhateverElseDiffers) {
  shop(
      "for part in 1 2; do api payment_intents $pay -d payment_method=pm_card_visa "
      "-d metadata[order]=7 -d metadata[job_id]=$part >/dev/null; done");
  expect_calm(1, {"Paid twice: 12.00 eur, order 7", "--instalments"});
}

TEST_F(Provider, ItStoresHarmlessParametersAndRefusesThoseThatMoveMoney) {
  shop(
      "new() { api payment_intents -d amount=4500 -d currency=eur \"$@\"; }\n"
      "i=$(new -H Stripe-Account:acct_1 -d application_fee_amount=100 -d radar_options[session]=s "
      "-d status=succeeded | id pi)\n"
      "api payment_intents/$i -H Stripe-Account:acct_1 | tr , '\\n' | grep -E 'fee|radar|status'\n"
      "session() { api checkout/sessions -d mode=payment -d success_url=http://shop/ "
      "-d line_items[0][quantity]=1 -d line_items[0][price_data][currency]=eur "
      "-d line_items[0][price_data][unit_amount]=900 "
      "-d line_items[0][price_data][product_data][name]=seat -d $1 | "
      "grep -oE 'checkout.session\"|parameter_unknown' | head -n 1 | sed \"s/^/$2 /\"; }\n"
      "session automatic_tax[enabled]=false one; session automatic_tax[enabled]=true two\n"
      "session line_items[0][tax_rates][0]=txr_1 three; session metdata[order]=7 four\n"
      "session line_items[0][quantiy]=2 five; session payment_intent_data[0]=x six\n"
      "api 'refunds?status=failed' | grep -o 'unknown parameter: status'");
  expect_calm(0, {"have no effect: automatic_tax[enabled], radar_options[session], status",
                  R"("application_fee_amount":100)", R"("status":"requires_payment_method")",
                  R"("radar_options":{"session":"s"})", "one checkout.session",
                  "two parameter_unknown", "three parameter_unknown", "four parameter_unknown",
                  "five parameter_unknown", "six parameter_unknown", "unknown parameter: status"});
}

TEST_F(Provider, AManualConfirmationIsRepeatedByTheShop) {
  shop(
      "status() { grep -o '\"status\":\"[a-z_]*'; }\n"
      "manual=\"$pay -d confirmation_method=manual -d return_url=http://shop/back\"\n"
      "api payment_intents $manual -d payment_method=pm_card_visa | status\n"
      "i=$(api payment_intents $manual -d payment_method=pm_card_authenticationRequired | id pi)\n"
      "curl -s -o /dev/null -w '%{redirect_url}\\n' -d answer=yes bank:12111/confirm/$i | cut -d "
      "'&' -f 2\n"
      "api payment_intents/$i | status\n"
      "api payment_intents/$i/confirm -u pk_test_1: -d client_secret=${i}_secret_test | "
      "grep -o secret_key_required\n"
      "api payment_intents/$i/confirm -X POST | status");
  expect_calm(0, {"succeeded", "payment_intent_client_secret=${secret}", "requires_confirmation",
                  "secret_key_required", "succeeded"});
}

TEST_F(Provider, APublishableKeyConfirmsOnlyWithTheClientSecret) {
  shop(
      "new() { api payment_intents -d amount=4500 -d currency=eur | id pi; }; i=$(new); j=$(new)\n"
      "as_buyer() { api \"$@\" -u pk_test_1: | grep -oE 'secret_key_required|succeeded'; }\n"
      "card='-d payment_method=pm_card_visa'; secret=\"-d client_secret=${i}_secret_test\"\n"
      "echo $(as_buyer payment_intents/$i/confirm $card) $(as_buyer payment_intents)\n"
      "echo other $(as_buyer payment_intents/$j/confirm $card $secret)\n"
      "echo own $(as_buyer payment_intents/$i/confirm $card $secret)");
  expect_calm(
      0, {"secret_key_required secret_key_required", "other secret_key_required", "own succeeded"});
}

TEST_F(Provider, ACardIsChargedInOneStep) {
  shop(
      "charge() { api charges -d amount=1200 -d currency=eur \"$@\"; }\n"
      "charge -d source=tok_chargeDeclined | grep -o card_declined\n"
      "h=$(charge -d customer=$(api customers -d source=tok_visa | id cus) -d capture=false | id "
      "ch)\n"
      "api charges/$h/capture -d amount=700 | grep -o '\"amount_captured\":[0-9]*'\n"
      "api charges/$h/capture -X POST | grep -o charge_already_captured\n"
      "api refunds -d charge=$h | grep -o '\"amount\":[0-9]*'\n"
      "for try in 1 2; do charge -d source=tok_visa -d metadata[order]=7 >/dev/null; done");
  expect_calm(1, {"card_declined", R"("amount_captured":700)", "charge_already_captured",
                  R"("amount":700)", "Paid twice"});
}

TEST_F(Provider, AThreadStallsUnderTlsToo) {
  top_ = "x-drawproof: {duration: 20s}\n";
  shop("api balance -m 20 >/dev/null; [ $(date +%S) -lt 10 ] || echo it is late");
  folder_.write("plan.json", R"({"version": 1, "faults": [{"at_ms": 500, "kind": "call_error",
      "hosts": ["shop"], "effect": "stall", "for_ms": 9000, "at_call": {"callers": ["shop"],
      "callees": ["bank"], "number": 1, "operation": "GET /v1/balance", "moment": "answer"}}]})");
  expect({"test", "--seed", "1", "--plan", "plan.json"}, 0, {"the thread stops", "it is late"});
}

TEST_F(Provider, ItAnswersACloseNotify) {
  folder_.write("close.py", R"(import socket, ssl
plain = socket.create_connection(("api.stripe.com", 443), timeout=1)
ssl.create_default_context().wrap_socket(plain, server_hostname="api.stripe.com").unwrap())");
  shop("/usr/bin/python3 /app/close.py");
  expect_calm(0, {});
}

}  // namespace
}  // namespace compose_command_test
