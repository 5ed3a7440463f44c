// How one service calls another: which server it asks, how long it waits, when it may ask the next
// one, and over which connection. `Client` is rpc::HttpClient or rpc::FrameClient: one connection.
//
// A deadline travels as the milliseconds that are left, because the clocks of two hosts agree on
// nothing but their rate. The server gets it back as an instant of its own
// (`rpc::HttpRequest::deadline`) and passes it on with the commands that it sends. Reads of the
// ledger have a time-out of their own.
//
// Decisions:
// - The caller decides what is `repeatable`: for the edge that is what reads, and what has an
//   idempotency key.
// - A connection that the peer has closed is not used again, so the restart of a server is no
//   unknown outcome for those who had a connection to it.
// - A call waits for up to half of its time to open a connection (kOpeningAtOnce).
#pragma once

#include <algorithm>
#include <boost/asio/error.hpp>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "system/env/async.h"
#include "system/env/env.h"
#include "system/traffic/declined.h"
#include "system/traffic/endpoints.h"

namespace traffic {

template <class Response>
struct Outcome {
  env::Result<Response> response;
  bool may_have_acted = false;  // with an error: some server may have done what it was asked
  std::size_t asked = 0;        // number of servers
};

template <class Client, class Request, class Response>
class Caller {
 public:
  using Outcome = traffic::Outcome<Response>;

  Caller(env::Env& env, std::vector<Target> targets, Spread spread = Spread::by_key)
      : env_(env),
        endpoints_(env, std::move(targets), spread),
        idle_(endpoints_.size()),
        opening_(endpoints_.size()) {}

  const Endpoints& endpoints() const { return endpoints_; }
  // Call this after an answer that says that the server cannot help now (Endpoints::rest).
  void rest(std::size_t server) { endpoints_.rest(server); }

  // For health checks: see Endpoints.
  void watch(std::function<void(std::size_t)> failed) { endpoints_.watch(std::move(failed)); }
  void returned(std::size_t server) { endpoints_.returned(server); }
  void use_spares(const std::vector<std::string>& hosts) { endpoints_.use_spares(hosts); }

  // Asks the servers in the order of `key` (Endpoints::order) until one has answered. The next one
  // is asked when a server could not be reached, or has declined (declined.h; only by load), and
  // the budget for repetitions allows it. `repeatable`: the request does no harm when it is
  // executed twice, so it is also repeated when the first server did not answer in good time;
  // otherwise the caller finds out what happened by repeating it with the same idempotency key.
  // REQUIRES: there is a server.
  env::awaitable<Outcome> call(std::string key, Request request, env::Instant deadline,
                               bool repeatable = false,
                               std::source_location where = std::source_location::current()) {
    Outcome last{env::error_code(env::asio::error::timed_out), false, 0};
    std::size_t asked = 0;
    bool may_have_acted = false;
    const std::vector<std::size_t> order = endpoints_.order(key);
    for (const std::size_t server : order) {
      if (env_.now() >= deadline || (asked > 0 && !endpoints_.may_repeat())) {
        break;
      }
      const bool last_one = ++asked == order.size();
      const env::Duration left = deadline - env_.now();
      const env::Instant until = repeatable && !last_one ? env_.now() + left * 3 / 5 : deadline;
      Request copy = request;
      last = co_await ask(server, std::move(copy), until, asked, key, where);
      last.asked = asked;
      if (last.response &&
          !(was_declined(*last.response) && endpoints_.spreads_what_is_declined())) {
        break;
      }
      may_have_acted |= last.may_have_acted;
      if (may_have_acted && !repeatable) {
        break;
      }
    }
    if (may_have_acted && last.response && was_declined(*last.response)) {
      last.response = env::error_code(env::asio::error::try_again);  // another one may have acted
    }
    last.may_have_acted = may_have_acted;
    co_return last;
  }

  // Asks only this server. After an error the server rests (Endpoints::rest). `choice` and `key`:
  // see Endpoints::begin.
  env::awaitable<Outcome> ask(std::size_t server, Request request, env::Instant deadline,
                              std::size_t choice = 1, std::string_view key = {},
                              std::source_location where = std::source_location::current()) {
    endpoints_.begin(server, choice, key);
    const env::Instant patient_until = env_.now() + (deadline - env_.now()) / 2;
    while (is_crowded(server) && env_.now() < patient_until) {
      co_await env::sleep_for(env_, std::chrono::milliseconds(10));
    }
    std::unique_ptr<Client> client = take_idle(server);
    const env::Duration timeout = deadline - env_.now();
    opening_[server].push_back(client.get());
    env::Result<Response> response = co_await client->request(std::move(request), timeout, where);
    std::erase(opening_[server], client.get());
    Outcome outcome{std::move(response), client->may_have_been_sent(), 1};
    endpoints_.end(server, outcome.response         ? Endpoints::Result::answered
                           : outcome.may_have_acted ? Endpoints::Result::no_answer
                                                    : Endpoints::Result::not_reached);
    if (!outcome.response) {
      idle_[server].clear();
    } else if (idle_[server].size() < kIdlePerServer) {
      idle_[server].push_back({std::move(client), env_.now()});
    }
    co_return outcome;
  }

 private:
  static constexpr std::size_t kIdlePerServer = 512;
  static constexpr std::size_t kOpeningAtOnce = 64;

  struct Idle {
    std::unique_ptr<Client> client;
    env::Instant since;
  };

  // Hundreds of TLS handshakes that begin together all end too late. So a call waits until fewer
  // are under way, or until another call has left a connection that is surely still open.
  bool is_crowded(std::size_t server) {
    std::erase_if(opening_[server], [](const Client* each) { return each->may_have_been_sent(); });
    return opening_[server].size() >= kOpeningAtOnce &&
           (idle_[server].empty() ||
            env_.now() - idle_[server].back().since > std::chrono::seconds(1));
  }

  std::unique_ptr<Client> take_idle(std::size_t server) {
    if (idle_[server].empty()) {
      return std::make_unique<Client>(env_, endpoints_[server]);
    }
    std::unique_ptr<Client> client = std::move(idle_[server].back().client);
    idle_[server].pop_back();
    return client;
  }

  env::Env& env_;
  Endpoints endpoints_;
  std::vector<std::vector<Idle>> idle_;              // by server
  std::vector<std::vector<const Client*>> opening_;  // by server: they may have no connection yet
};

// Targets of one tier, for servers that are equally good.
inline std::vector<Target> equals(std::vector<env::Endpoint> endpoints) {
  std::vector<Target> targets;
  for (env::Endpoint& endpoint : endpoints) {
    targets.push_back({std::move(endpoint)});
  }
  return targets;
}

}  // namespace traffic
