#include "system/lottery/web/accounts.h"

#include <algorithm>
#include <utility>

#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/session_messages.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr std::string_view kRegistrar = "@accounts";
constexpr std::size_t kShortestName = 3;
constexpr std::size_t kLongestName = 24;
constexpr std::size_t kShortestPassword = 8;
constexpr std::size_t kLongestPassword = 200;

rpc::HttpRequest request_for(std::string_view method, const std::string& name) {
  rpc::HttpRequest request;
  request.method = method;
  request.target = "/v1/sessions/account-" + name;
  request.headers.emplace(kUserHeader, kRegistrar);
  return request;
}

bool is_name_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-'; }

}  // namespace

std::string Accounts::complaint(std::string_view name, std::string_view password) {
  if (name.size() < kShortestName || name.size() > kLongestName ||
      !std::ranges::all_of(name, is_name_letter)) {
    return "A name has 3 to 24 small letters, digits and hyphens.";
  }
  if (password.size() < kShortestPassword || password.size() > kLongestPassword) {
    return "A password has 8 to 200 characters.";
  }
  return {};
}

env::awaitable<Accounts::Outcome> Accounts::create(std::string name, std::string password,
                                                   rpc::HttpHandler api) {
  const std::string hash = co_await passwords_.hash(std::move(password));
  if (hash.empty()) {
    co_return Outcome::unavailable;
  }
  const SessionRequest account{1, hash};
  rpc::HttpRequest request = request_for("PUT", name);
  request.body = rpc::encode(account);
  const rpc::HttpResponse response = co_await api(std::move(request));
  co_return !response.headers.contains(kLedgerHeader) ? Outcome::unavailable
  : response.status == 200                            ? Outcome::done
                                                      : Outcome::taken;
}

env::awaitable<Accounts::Outcome> Accounts::check(std::string name, std::string password,
                                                  rpc::HttpHandler api) {
  rpc::HttpRequest request = request_for("GET", name);
  request.target += "?level=linear";  // the account may have been made a moment ago, elsewhere
  const rpc::HttpResponse response = co_await api(std::move(request));
  if (!response.headers.contains(kLedgerHeader)) {
    co_return Outcome::unavailable;
  }
  std::string hash;
  if (response.status == 200) {
    hash = rpc::decode_known<SessionView>(response.body).data;
  }
  // A name that does not exist takes as long as a wrong password.
  const std::optional<bool> matches = co_await passwords_.matches(std::move(password), hash);
  co_return !matches ? Outcome::unavailable : *matches ? Outcome::done : Outcome::refused;
}

}  // namespace lottery
