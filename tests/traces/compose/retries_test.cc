// Clients and final services that do not retry by themselves.
#include "tests/traces/compose/compose_command.h"

namespace compose_command_test {
namespace {

class Retries : public ComposeCommand {
 protected:
  // It prints each request. The script sets `status`, and may use `count`, the number of the
  // request.
  void shop(const std::string& decision = "status = 200", const std::string& keys = "") {
    folder_.write("shop.py", R"(import http.server, itertools
numbers = itertools.count(1)
class Shop(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        count = next(numbers)
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        )" + decision + R"(
        print(f"request {count}: {self.command} {body}", flush=True)
        self.send_response(status)
        self.send_header("Content-Length", 2)
        self.end_headers()
        self.wfile.write(b"ok")
    do_POST = do_GET
    def log_message(self, *ignored): pass
http.server.ThreadingHTTPServer(("", 80), Shop).serve_forever())");
    add("shop", "sleep 12; exec /usr/bin/python3 -S /app/shop.py", keys);
  }
  void buyer(const std::string& settings) {
    top_ = "x-drawproof: {duration: 60s, " + settings + "}\n";
    client("buyer", "curl -sSf -d seat=7 http://shop/buy && echo bought");
  }
  // The fault strikes the answer to the first purchase.
  Ended expect_with(const std::string& effect, int code, const std::vector<std::string>& texts,
                    const std::string& seed = "1") {
    folder_.write("plan.json", R"({"version": 1, "faults": [{"at_ms": 1, "kind": "call_error",
        "hosts": ["buyer"], )" + effect +
                                   R"(, "at_call": {"callers": ["buyer"],
        "callees": ["shop"], "number": 1, "operation": "POST /buy", "moment": "answer"}}]})");
    return expect({"test", "--seed", seed, "--plan", "plan.json"}, code, texts);
  }

  static constexpr const char* kLost = R"("effect": "lose", "for_ms": 1)";
};

TEST_F(Retries, AClientWaitsUntilItsServerHasStarted) {
  shop();
  buyer("retries: none");
  expect_calm(0, {"request 1: POST seat=7", "bought", "without faults, the exit code of buyer"});
  top_.clear();
  expect_calm(0, {"the simulator runs it again", "bought"});
  top_ = "x-drawproof: {retries: own}\n";
  expect_calm(1, {"buyer must succeed"});
}

TEST_F(Retries, ARequestIsRepeatedAfterItsAnswerIsLost) {
  shop();
  buyer("retries: requests");
  expect_with(kLost, 0,
              {"request 1: POST seat=7", "has got no answer, so the simulator repeats POST /buy",
               "request 2: POST seat=7", "bought"});
}

TEST_F(Retries, ARequestIsRepeatedAfterAnErrorOrALongSilence) {
  shop("status = 503 if count == 2 else 200");
  buyer("retries: requests");
  expect_with(R"("effect": "hold", "for_ms": 40000)", 0,
              {"has got no answer", "has got the status 503", "request 3: POST seat=7", "bought"});
}

TEST_F(Retries, WithoutFaultsAClientMustSucceed) {
  shop("status = 500 if count == 1 else 200");
  buyer("retries: requests");
  EXPECT_FALSE(has(expect_calm(1, {"buyer must succeed"}).out, "request 2"));
}

TEST_F(Retries, AClientGivesUpWhereNothingMayBeRepeated) {
  shop();
  buyer("retries: requests");
  EXPECT_FALSE(has(expect_with(kLost, 0, {"gives up"}, "2").out, "request 2"));
  for (const std::string settings : {"retries: none", "retries: requests, repeat_posts: false",
                                     "retries: requests, never_repeat: [POST /buy]"}) {
    top_ = "x-drawproof: {duration: 60s, " + settings + "}\n";
    EXPECT_FALSE(has(expect_with(kLost, 0, {"gives up"}).out, "request 2")) << settings;
  }
}

TEST_F(Retries, ItLeavesAfterA503ThatAFaultHasCaused) {
  shop();
  buyer("retries: none");
  add("next", "echo next runs",
      "depends_on: {buyer: {condition: service_completed_successfully}}, "
      "x-drawproof: {role: final}");
  const Ended ended = expect_with(R"("effect": "error", "status": 503, "for_ms": 1000)", 0,
                                  {"gives up", "next runs"});
  EXPECT_FALSE(has(ended.out, "request 2"));
}

TEST_F(Retries, ASlowRequestGetsItsAnswer) {
  shop("status = 200; __import__('time').sleep(20 if count > 1 else 0)");
  buyer("retries: requests");
  add("audit", "curl -sSf http://shop/count", "x-drawproof: {role: final}");
  EXPECT_FALSE(has(expect_with(kLost, 0, {"bought", "request 4: GET"}).out, "repeats GET"));
}

TEST_F(Retries, AllBytesArriveBeforeTheClose) {
  folder_.write("sink.py", R"(import socket, time
connection, _ = socket.create_server(("", 9)).accept()
time.sleep(1)
print("got", len(connection.makefile("rb").read()), flush=True))");
  folder_.write("send.py", R"(import socket
socket.create_connection(("sink", 9)).sendall(b"x" * 260777))");
  top_ = "x-drawproof: {retries: requests}\n";
  add("sink", "exec /usr/bin/python3 -S /app/sink.py");
  client("sender", "exec /usr/bin/python3 -S /app/send.py");
  expect_calm(0, {"got 260777"});
}

TEST_F(Retries, AClientMayRunAgain) {
  shop();
  buyer("retries: restart");
  expect_with(kLost, 0, {"request 1", "curl: (", "request 2", "bought"});
}

TEST_F(Retries, AClientThatWaitsForEverIsStopped) {
  shop("status = 200; count > 1 and __import__('time').sleep(9999)");
  top_ = "x-drawproof: {duration: 20s, retries: restart}\n";
  client("buyer", "curl -sSf -d seat=7 http://shop/buy");
  expect_with(kLost, 0, {"is stopped", "Not covered", "buyer, which was stopped"});
}

TEST_F(Retries, AFinalCheckRepeatsOnlyWhatReads) {
  shop("status = 500 if count == 3 else 200");
  buyer("retries: requests");
  add("audit", "curl -sSf http://shop/count", "x-drawproof: {role: final}");
  expect_with(kLost, 0, {"repeats GET /count", "request 4: GET"});
  folder_.write("audit.sh", "curl -sSf -X POST http://shop/count");
  expect_with(kLost, 1, {"audit must succeed"});
}

TEST_F(Retries, ARepeatRevealsADoubleCharge) {
  services_ = "  bank: {x-drawproof: {builtin: bank}}\n";
  top_ = "x-drawproof: {retries: requests}\n";
  client("buyer",
         "curl -sSf -u sk_test_1: --cacert $NODE_EXTRA_CA_CERTS -o /dev/null "
         "https://api.stripe.com/v1/payment_intents -d amount=1200 -d currency=eur -d confirm=true "
         "-d payment_method=pm_card_visa -d metadata[order]=7");
  folder_.write("plan.json", R"({"version": 1, "faults": [{"at_ms": 1, "kind": "call_error",
      "hosts": ["buyer"], "effect": "lose", "for_ms": 1, "at_call": {"callers": ["buyer"],
      "callees": ["bank"], "number": 1, "operation": "POST /v1/payment_intents",
      "moment": "answer"}}]})");
  expect({"test", "--seed", "1", "--plan", "plan.json", "--save-trace", "t.json"}, 1,
         {"nobody pays twice"});
  expect({"replay", "t.json", "--verify"}, 1);
}

TEST_F(Retries, BuyersThatNothingJudgesOrThatBuyNothingAreGaps) {
  shop("status = 404");
  top_ = "x-drawproof: {retries: requests}\n";
  client("buyer", "curl -sSf -d seat=7 http://shop/buy || true");
  accepted_.clear();
  expect_calm(6, {"nothing checks the result", "POST /buy got 404"});
}

TEST_F(Retries, BuyersWhoAreOnlyRedirectedBuyNothing) {
  shop("status = 302");
  buyer("retries: requests");
  add("audit", "curl -s shop", "x-drawproof: {role: final}");
  accepted_.clear();
  expect_calm(6, {"each write was redirected"});
}

TEST_F(Retries, ABuyerWhoIsOnlyRefusedUnderFaultsIsNotIdle) {
  shop();
  buyer("retries: none");
  const Ended ended = expect({"test", "--aim", "30", "--seeds", "1..1"}, 0, {"PASS"});
  EXPECT_FALSE(has(ended.out, "no request changed anything")) << ended.out;
}

TEST_F(Retries, AClientThatIsTheOnlyCheckAndGivesUpLeavesAGap) {
  shop();
  buyer("repeat_posts: false");
  accepted_.clear();
  expect({"test", "--aim", "10", "--seeds", "1..1"}, 6, {"nothing checks the result"});
}

TEST_F(Retries, AServerThatKeepsFailingAfterTheFaultsIsAFailure) {
  shop("status = 200 if count == 1 else 503");
  buyer("retries: requests");
  expect_with(kLost, 1, {"every server recovers", "still gets the status 503"});
}

TEST_F(Retries, AClientInTheNetworkOfTheHostReachesPublishedPorts) {
  shop("status = 200", "ports: ['127.0.0.1:${PORT:-8080}:80']");
  top_ = "x-drawproof: {retries: requests}\n";
  add("buyer", "curl -sSf localhost:8080 && curl -sSf host.docker.internal:8080",
      "network_mode: host, x-drawproof: {role: client}");
  expect_calm(0, {"request 2: GET"});
}

TEST_F(Retries, AServerCannotHaveThem) {
  add("shop", "sleep 1", "x-drawproof: {retries: requests}");
  expect_calm(2, {"line 2", "expected only for a service whose role is client or final"});
}

}  // namespace
}  // namespace compose_command_test
