#include "system/lottery/accounts/accounts.h"

#include <algorithm>
#include <utility>

#include "system/lottery/accounts/unicode.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

rpc::HttpRequest request_about(std::string_view method, std::string_view note,
                               const std::string& name) {
  rpc::HttpRequest request;
  request.method = method;
  request.target = "/v1/sessions/" + std::string(note) + name;
  request.headers.emplace(kUserHeader, kRegistrar);
  return request;
}

// Version 0: there is none.
env::awaitable<std::optional<SessionView>> read_note(std::string_view note, std::string name,
                                                     rpc::HttpHandler api) {
  rpc::HttpRequest request = request_about("GET", note, name);
  request.target += "?level=linear";  // it may have been changed a moment ago, elsewhere
  const rpc::HttpResponse response = co_await api(std::move(request));
  if (!response.headers.contains(kLedgerHeader)) {
    co_return std::nullopt;
  }
  co_return response.status == 200 ? rpc::decode_known<SessionView>(response.body) : SessionView();
}

env::awaitable<Accounts::Outcome> write_note(std::string_view note, std::string name,
                                             SessionRequest next, rpc::HttpHandler api) {
  rpc::HttpRequest request = request_about("PUT", note, name);
  request.body = rpc::encode(next);
  const rpc::HttpResponse response = co_await api(std::move(request));
  co_return !response.headers.contains(kLedgerHeader) ? Accounts::Outcome::unavailable
  : response.status == 200                            ? Accounts::Outcome::done
                                                      : Accounts::Outcome::taken;
}

}  // namespace

env::awaitable<Accounts::Outcome> Accounts::create(std::string name, std::string password,
                                                   rpc::HttpHandler api) {
  return change(std::move(name), std::move(password), 0, std::move(api));
}

env::awaitable<Accounts::Outcome> Accounts::check(std::string name, std::string password,
                                                  rpc::HttpHandler api, std::int64_t* version) {
  const std::optional<SessionView> account =
      co_await read_note(kAccountNote, std::move(name), std::move(api));
  if (!account) {
    co_return Outcome::unavailable;
  }
  *version = account->version;
  // Earlier releases have hashed a password as it came from the keyboard.
  std::vector<std::string> forms{composed(password)};
  for (const std::string& form : {password, decomposed(password)}) {
    if (std::ranges::count(forms, form) == 0) {
      forms.push_back(form);
    }
  }
  for (const std::string& form : forms) {
    // A name that does not exist takes as long as a wrong password.
    const std::optional<bool> matches = co_await passwords_.matches(form, account->data);
    if (matches != false) {
      co_return matches ? Outcome::done : Outcome::unavailable;
    }
  }
  co_return Outcome::refused;
}

env::awaitable<Accounts::Outcome> Accounts::change(std::string name, std::string password,
                                                   std::int64_t version, rpc::HttpHandler api) {
  StoredPassword next{version + 1, {}};
  next.hash = co_await hash(password);
  if (next.hash.empty()) {
    co_return Outcome::unavailable;
  }
  co_return co_await store(std::move(name), std::move(next), std::move(api));
}

env::awaitable<std::string> Accounts::hash(const std::string& password) {
  return passwords_.hash(composed(password));
}

env::awaitable<Accounts::Outcome> Accounts::store(std::string name, StoredPassword next,
                                                  rpc::HttpHandler api) {
  return write_note(kAccountNote, std::move(name), {next.version, std::move(next.hash)},
                    std::move(api));
}

env::awaitable<std::optional<StoredPassword>> Accounts::password(std::string name,
                                                                 rpc::HttpHandler api) {
  const std::optional<SessionView> account =
      co_await read_note(kAccountNote, std::move(name), std::move(api));
  if (!account) {
    co_return std::nullopt;
  }
  co_return StoredPassword{account->version, account->data};
}

env::awaitable<std::optional<std::int64_t>> Accounts::version(std::string name,
                                                              rpc::HttpHandler api) {
  const std::optional<SessionView> account =
      co_await read_note(kAccountNote, std::move(name), std::move(api));
  co_return account ? std::optional(account->version) : std::nullopt;
}

env::awaitable<std::optional<Guard>> Accounts::guard(std::string name, rpc::HttpHandler api) {
  const std::optional<SessionView> note =
      co_await read_note(kGuardNote, std::move(name), std::move(api));
  co_return note ? std::optional(guard_in(*note)) : std::nullopt;
}

env::awaitable<Accounts::Outcome> Accounts::keep(std::string name, Guard guard, std::string nonce,
                                                 rpc::HttpHandler api) {
  rpc::Json data = rpc::to_json(guard);
  data["nonce"] = nonce;
  SessionRequest next{guard.version + 1, data.dump()};
  co_return co_await write_note(kGuardNote, std::move(name), std::move(next), std::move(api));
}

}  // namespace lottery
