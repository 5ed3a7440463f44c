// "Nobody pays twice" for charges whose metadata names no order.
#include "tests/traces/compose/racing_shop.h"

namespace compose_command_test {
namespace {

class DoublePayments : public ComposeCommand {
 protected:
  // `pay`: Python that may call charge(key, metadata).
  void set_up(const std::string& pay, const std::string& buyers) {
    top_ = "x-drawproof: {faults: [reset]}\n";
    folder_.write("shop.py", kSmallShopHead + std::string(R"py(def charge(key, metadata):
    body = "amount=500&currency=eur&confirm=true&payment_method=pm_card_visa" + metadata
    while True:
        try:
            with socket.create_connection((b"bank", 12111), 9) as bank:
                bank.sendall(f"POST /v1/payment_intents HTTP/1.1\r\nHost: bank\r\nAuthorization: Bearer sk_test_1\r\nIdempotency-Key: {key}\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
                if bank.recv(9999).startswith(b"HTTP/1.1 200"): return
        except OSError: pass
        time.sleep(1)
def pay(name): )py") + pay + kSmallShopTail);
    folder_.write("buyers.py", kSmallClient + buyers);
    services_ = "  bank: {x-drawproof: {builtin: bank}}\n";
    add("shop", "exec python3 -S /app/shop.py");
    client("buyers", "exec python3 -S /app/buyers.py");
    folder_.write("plan.json", R"({"version": 1, "faults": [{"kind": "call_error", "at_ms": 1000,
        "for_ms": 100, "hosts": ["buyers"], "effect": "lose", "at_call": {"callers": ["buyers"],
        "callees": ["shop"], "operation": "POST /pay/ann", "moment": "answer"}}]})");
  }

  void expect_after_lost_answer(int code, const std::vector<std::string>& texts) {
    expect({"test", "--seed", "1", "--plan", "plan.json"}, code, texts);
  }
};

TEST_F(DoublePayments, ARepeatedRequestFailsWhateverItsMetadata) {
  for (const char* const metadata :
       {"''", "'&metadata[cart_id]=7'", "'&metadata[order]=' + os.urandom(4).hex()"}) {
    set_up(std::string("charge(os.urandom(8).hex(), ") + metadata + ")", "apart('/pay/ann')");
    expect_after_lost_answer(1, {"nobody pays twice", "Paid twice: 5.00 eur", "POST /pay/ann"});
  }
}

TEST_F(DoublePayments, TwoClientsWhoPayTheSameHold) {
  set_up("charge(name, '&metadata[event]=1')", "apart('/pay/ann', '/pay/bob')");
  expect_after_lost_answer(0, {"Faults         1", "PASS"});
}

// The first one gives up, so the equal request of the second looks like its retry.
TEST_F(DoublePayments, AnEqualRequestThatTheRunWithoutFaultsHasTooHolds) {
  set_up("charge(os.urandom(8).hex(), '&metadata[event]=1')", R"py(for _ in range(2):
    time.sleep(1.2)
    with socket.create_connection((b"shop", 80), 20) as peer:
        peer.sendall(b"POST /pay/ann HTTP/1.1\r\nContent-Length: 0\r\n\r\n")
        try: peer.recv(999)
        except OSError: pass
)py");
  expect_after_lost_answer(0, {"Faults         1", "PASS"});
}

// The client goes on until one purchase has succeeded, so the lost answer brings a second customer.
TEST_F(DoublePayments, AnEqualRequestWithOtherCookiesIsNoRetry) {
  const auto second_has = [this](const std::string& cookie) {
    set_up("charge(os.urandom(8).hex(), '')", "for cookie in ('ann', '" + cookie + R"py('):
    time.sleep(1.2)
    with socket.create_connection((b"shop", 80), 20) as peer:
        peer.sendall(f"POST /pay/ann HTTP/1.1\r\nCookie: s={cookie}\r\nContent-Length: 0\r\n\r\n".encode())
        try:
            if peer.recv(999): break
        except OSError: pass
)py");
  };
  second_has("bob");
  expect_after_lost_answer(0, {"Faults         1", "PASS"});
  second_has("ann");
  expect_after_lost_answer(1, {"Paid twice"});
}

// After the pause, the shop serves both requests at once. Each pays for two carts, but only if it
// comes late, so that the run without faults lacks the charges.
TEST_F(DoublePayments, ChargesForOtherCartsOnABusyServerAreNoRetries) {
  set_up(R"py(
    if time.monotonic() - began < 4: return
    for cart in name + "1", name + "2": _thread.start_new_thread(charge, (cart, "&metadata[cart]=" + cart))
    time.sleep(1)
began = time.monotonic())py",
         "apart('/pay/ann', '/pay/bob')");
  folder_.write("plan.json", R"({"version": 1, "faults": [
      {"kind": "pause", "at_ms": 1000, "for_ms": 5000, "hosts": ["shop"]}]})");
  expect({"test", "--seed", "1", "--plan", "plan.json", "--calls"}, 0, {"key ann2", "PASS"});
}

// After the lost answer, the client makes another request, whose answer changes its cookie.
TEST_F(DoublePayments, ARenewedCookieIsOfTheSameClientUnlessALoginHasSetIt) {
  const auto between_comes = [this](const std::string& request) {
    set_up(R"py(charge(os.urandom(8).hex(), '')
def page(name): pass
headers = lambda: f"Set-Cookie: s={os.urandom(4).hex()}; Path=/\r\n")py",
           "BETWEEN = '" + request + R"py('
def send(line, cookies):
    with socket.create_connection((b"shop", 80), 20) as peer:
        peer.sendall(f"{line} HTTP/1.1\r\nCookie: {cookies}\r\nContent-Length: 0\r\n\r\n".encode())
        try: return peer.recv(999).decode()
        except OSError: return ""
time.sleep(1.2)
if not send("POST /pay/ann", "lang=en; s=first"):
    renewed = send(*BETWEEN.split("|")).split("Set-Cookie: ")[1].split(";")[0]
    send("POST /pay/ann", renewed + ";lang=en")
)py");
  };
  between_comes("GET /page/cart|lang=en; s=first");
  expect_after_lost_answer(1, {"Paid twice"});
  for (const char* const other : {"POST /page/login|lang=en; s=first", "GET /page/cart|lang=en"}) {
    between_comes(other);
    expect_after_lost_answer(0, {"Faults         1", "PASS"});
  }
}

}  // namespace
}  // namespace compose_command_test
