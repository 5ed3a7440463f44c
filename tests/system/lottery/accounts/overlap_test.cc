// A thief who knows the password sends a request while the owner changes it. Each of the two is
// held up before its N-th call to the ledger, for every N. If the change is confirmed, the thief
// has nothing.
#include <gtest/gtest.h>

#include "system/lottery/accounts/registry.h"
#include "system/lottery/simulated/player/authenticator.h"
#include "tests/system/lottery/services_world.h"
#include "tests/system/lottery/web/plain_passwords.h"

namespace lottery_test {
namespace {

class OverlapWorld {
 public:
  struct Request {
    int calls_left = 0;  // until it is held up
    rpc::HttpResponse response = {};

    AccountView view() const {
      return response.status == 200 ? rpc::decode_known<AccountView>(response.body) : AccountView();
    }
  };

  std::shared_ptr<Request> begin(const std::string& deed, const std::string& login,
                                 const AccountWish& wish, int calls) {
    auto request = std::make_shared<Request>(Request{calls});
    const rpc::Headers headers{{std::string(kUserHeader), "ada"},
                               {std::string(kLoginHeader), login}};
    env::spawn(
        world_.probe(),
        serve({"POST", std::string(kAccountsPath) + deed, headers, rpc::encode(wish)}, request));
    world_.run_for(seconds(2));
    return request;
  }
  void finish(Request& request) {
    request.calls_left = kAll;
    world_.run_for(seconds(2));
  }
  Request ask(const std::string& deed, const std::string& login, const AccountWish& wish = {}) {
    return *begin(deed, login, wish, kAll);
  }

 private:
  static constexpr int kAll = 1000;

  // Each at a server of its own.
  env::awaitable<void> serve(rpc::HttpRequest asked, std::shared_ptr<Request> request) {
    Registry registry(world_.probe(), {"of sign-ins", "of factors"}, passwords_);
    rpc::HttpHandler api = std::bind_front(&OverlapWorld::ledger, this, request);
    request->response = co_await registry.answer(std::move(asked), std::move(api));
  }

  env::awaitable<rpc::HttpResponse> ledger(std::shared_ptr<Request> request,
                                           rpc::HttpRequest call) {
    while (request->calls_left == 0) {
      co_await env::sleep_for(world_.probe(), seconds(1));
    }
    --request->calls_left;
    SessionView& session = sessions_[call.target.substr(0, call.target.find('?'))];
    int status = session.version == 0 ? 404 : 200;
    if (call.method == "PUT") {
      const auto next = rpc::decode<SessionRequest>(call.body);
      if (next.version == session.version + 1) {
        session = {"", "", next.version, next.data};
      }
      status = next.version == session.version && next.data == session.data ? 200 : 409;
    }
    rpc::HttpResponse response = rpc::json_response(status, rpc::encode(session));
    response.headers.emplace(kLedgerHeader, "1");
    co_return response;
  }

  PlainPasswords passwords_;
  std::map<std::string, SessionView> sessions_;
  ServicesWorld world_;
};

// Whether the owner's change was confirmed.
bool overlap_change_with(const char* change, const char* deed, int owner_calls, int thief_calls) {
  const std::string old = "the first password";
  OverlapWorld world;
  const std::string login = world.ask("sign-up", "", {"ada", old, "", "", ""}).view().login;
  const std::string own_code =
      world.ask("codes", login, {"ada", old, "", "", ""}).view().codes.at(0);
  const AccountView offer = world.ask("guard", login).view();
  const std::string app_code = authenticator_code(offer.secret, sim_env::kWallEpoch_s / 30);
  const auto owner =
      world.begin(change, login, {"ada", old, "that of the owner", own_code, ""}, owner_calls);
  const auto thief = world.begin(
      deed, login, {"ada", old, "that of the thief", app_code, offer.salt}, thief_calls);
  world.finish(*owner);
  world.finish(*thief);
  if (owner->response.status != 200) {
    return false;
  }
  EXPECT_EQ(world.ask("sign-in", "", {"ada", "that of the owner", "", "", ""}).response.status,
            200);
  EXPECT_EQ(world.ask("who", thief->view().login).response.status, 401);
  for (const std::string& code : thief->view().codes) {
    EXPECT_EQ(world.ask("recover", "", {"ada", "", "that of the thief", code, ""}).response.status,
              400);
  }
  return true;
}

void overlap_in_every_way(const char* change) {
  constexpr int kCallsMax = 12;
  for (const char* deed : {"password", "codes", "factor", "no-factor", "sign-in"}) {
    int confirmed = 0;
    for (int owner = 0; owner < kCallsMax; ++owner) {
      for (int thief = 0; thief < kCallsMax; ++thief) {
        SCOPED_TRACE(testing::Message()
                     << deed << ", held up after " << owner << " and " << thief << " calls");
        confirmed += overlap_change_with(change, deed, owner, thief) ? 1 : 0;
      }
    }
    EXPECT_GT(confirmed, kCallsMax * kCallsMax / 2) << deed;
  }
}

TEST(NewPassword, AChangeLeavesNothingToARequestWithTheOldOne) { overlap_in_every_way("password"); }

TEST(NewPassword, ARecoveryLeavesNothingToARequestWithTheOldOne) {
  overlap_in_every_way("recover");
}

}  // namespace
}  // namespace lottery_test
