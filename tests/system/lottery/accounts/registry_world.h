// Registries in front of a ledger that only keeps sessions, and can hold a request up.
#pragma once

#include "system/lottery/accounts/registry.h"
#include "tests/system/lottery/services_world.h"
#include "tests/system/lottery/web/plain_passwords.h"

namespace lottery_test {

class RegistryWorld {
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
  // Without the checks of a sign-up.
  void store_account(const std::string& name, const std::string& password) {
    env::spawn(world_.probe(), create(name, password));
    world_.run_for(seconds(2));
  }

 private:
  static constexpr int kAll = 1000;

  env::awaitable<void> create(std::string name, std::string password) {
    Accounts accounts(passwords_);
    rpc::HttpHandler api =
        std::bind_front(&RegistryWorld::ledger, this, std::make_shared<Request>(Request{kAll}));
    co_await accounts.create(std::move(name), std::move(password), std::move(api));
  }

  // Each at a server of its own.
  env::awaitable<void> serve(rpc::HttpRequest asked, std::shared_ptr<Request> request) {
    Registry registry(world_.probe(), {"of sign-ins", "of factors"}, passwords_);
    rpc::HttpHandler api = std::bind_front(&RegistryWorld::ledger, this, request);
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

}  // namespace lottery_test
