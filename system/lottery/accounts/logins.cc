#include "system/lottery/accounts/logins.h"

#include <utility>

#include "system/lottery/accounts/tracepoints.h"
#include "system/lottery/protocol/protocol.h"
#include "system/lottery/protocol/session_messages.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

rpc::HttpRequest question_about(std::string_view method, const std::string& login) {
  rpc::HttpRequest request;
  request.method = method;
  request.target = std::string(kSignInsEnded) + login;
  request.headers.emplace(kUserHeader, login.substr(0, login.find('.')));
  return request;
}

bool is_from_the_ledger(const rpc::HttpResponse& response) {
  return response.headers.contains(kLedgerHeader) &&
         (response.status == 200 || response.status == 404);
}

// Linear: he may have signed out a moment ago, elsewhere.
rpc::HttpRequest question_about_generation(const std::string& login) {
  return question_about("GET", login.substr(0, login.find('.')) + ".all?level=linear");
}

std::int64_t version_in(const rpc::HttpResponse& response) {
  return response.status == 200 ? rpc::decode_known<SessionView>(response.body).version : 0;
}

std::int64_t generation_in(const std::string& login) {
  const std::size_t mark = login.find("-g", login.find('.'));
  return mark == login.npos ? 0 : std::stoll(login.substr(mark + 2));
}

}  // namespace

Logins::State Logins::known(const std::string& login, env::Duration trust) const {
  const auto found = known_.find(login);
  const bool counts = found != known_.end() && (found->second.state == State::ended ||
                                                env_.now() < found->second.since + trust);
  return counts ? found->second.state : State::unknown;
}

env::awaitable<Logins::State> Logins::state(std::string login, rpc::HttpHandler api) {
  const State lately = known(login, kTrust);
  probe::tracepoint(LoginLookedUp{login, false, lately != State::unknown, lately == State::open});
  if (lately != State::unknown) {
    co_return lately;
  }
  const env::Instant asked = env_.now();
  rpc::HttpRequest request = question_about_generation(login);
  rpc::HttpResponse response = co_await api(std::move(request));
  if (is_from_the_ledger(response) && version_in(response) <= generation_in(login)) {
    request = question_about("GET", login);
    request.headers.emplace(kWatermarkHeader, response.header(kWatermarkHeader));
    response = co_await api(std::move(request));
  }
  const bool answered = is_from_the_ledger(response);
  const State before = known(login, kTrustInSilence.get());
  if (!answered || before == State::ended) {  // he may have signed out here meanwhile
    probe::tracepoint(
        LoginLookedUp{login, !answered, before != State::unknown, before == State::open});
    co_return before;
  }
  const State state = response.status == 200 ? State::ended : State::open;
  probe::tracepoint(LoginLearned{login, state == State::open, env_.now() - asked});
  remember(std::move(login), state, asked);
  co_return state;
}

env::awaitable<bool> Logins::end(std::string login, rpc::HttpHandler api) {
  rpc::HttpRequest request = question_about("PUT", login);
  const SessionRequest ended{1, "ended"};
  request.body = rpc::encode(ended);
  const rpc::HttpResponse response = co_await api(std::move(request));
  const bool done = response.headers.contains(kLedgerHeader) && response.status == 200;
  if (done) {
    probe::tracepoint(LoginLearned{login, false});
    remember(std::move(login), State::ended, env_.now());
  }
  co_return done;
}

env::awaitable<std::optional<std::int64_t>> Logins::generation(std::string user,
                                                               rpc::HttpHandler api) {
  rpc::HttpRequest request = question_about_generation(user);
  const rpc::HttpResponse response = co_await api(std::move(request));
  co_return is_from_the_ledger(response) ? std::optional(version_in(response)) : std::nullopt;
}

env::awaitable<std::optional<std::int64_t>> Logins::end_all(std::string user,
                                                            rpc::HttpHandler api) {
  const std::optional<std::int64_t> before = co_await generation(user, api);
  if (!before) {
    co_return std::nullopt;
  }
  const SessionRequest ended{*before + 1, "ended"};
  rpc::HttpRequest request = question_about("PUT", user + ".all");
  request.body = rpc::encode(ended);
  const rpc::HttpResponse response = co_await api(std::move(request));
  if (!is_from_the_ledger(response) || response.status != 200) {
    co_return std::nullopt;
  }
  probe::tracepoint(LoginsEnded{user, ended.version});
  for (auto it = known_.lower_bound(user + ".");
       it != known_.end() && it->first.starts_with(user + "."); ++it) {
    it->second.state = generation_in(it->first) < ended.version ? State::ended : it->second.state;
  }
  co_return ended.version;
}

void Logins::remember(std::string login, State state, env::Instant since) {
  if (known_.size() >= kRemembered) {
    known_.clear();  // the ledger still knows
  }
  known_[std::move(login)] = {state, since};
}

}  // namespace lottery
