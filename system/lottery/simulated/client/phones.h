// People who have the lottery's page open to see the results, each on a phone of his own. This is
// their browsers: each runs the page (page.h) and keeps a WebSocket to an edge. Many phones share
// one host, as those behind one mobile network's address do.
#pragma once

#include <deque>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "system/env/async.h"
#include "system/lottery/simulated/client/page.h"
#include "system/rpc/websocket.h"
#include "system/traffic/endpoints.h"

namespace lottery {

struct PhonesOptions {
  std::vector<std::string> users;      // the owner of each phone
  std::vector<traffic::Target> edges;  // the nearest ones in the lowest tier
  std::vector<std::string> draws;      // whose results they want to see
};

class Phones {
 public:
  // The returned object is the process's root.
  static std::shared_ptr<Phones> start(env::Env& env, PhonesOptions options);

  Phones(env::Env& env, PhonesOptions options);

 private:
  struct Connection {
    rpc::WebSocket socket;
    std::deque<std::string> queue = {};  // to send
    bool sending = false;
  };
  struct Phone {
    std::string user;
    std::int64_t page = 0;
    bool loaded = false;                     // the page's script
    std::shared_ptr<Connection> connection;  // null: there is none
    env::Instant wakes{};                    // its entry in alarms_
  };

  // Passes an event to the page and does what it says.
  void happens(std::size_t phone, std::string type, std::string text = {});
  void carry_out(std::size_t phone, const PageEffect& effect);
  void wake_at(std::size_t phone, std::int64_t ms);
  // Wakes pages at the times that they have asked for.
  env::awaitable<void> keep_time();
  // Tries the edges one after the other, the nearest first, and serves the connection until it
  // ends.
  env::awaitable<void> connect(std::size_t phone);
  env::awaitable<void> dial(std::size_t phone, std::size_t edge);
  env::awaitable<void> listen(std::size_t phone);
  // Loads the page's script, unless the phone has it. False when that failed.
  env::awaitable<bool> load(std::size_t phone, env::Endpoint edge);
  env::awaitable<void> send(std::shared_ptr<Connection> connection);

  env::Env& env_;
  const PhonesOptions options_;
  traffic::Endpoints edges_;
  PageScript script_;
  std::vector<Phone> phones_;
  std::set<std::pair<env::Instant, std::size_t>> alarms_;
  env::Condition alarm_set_;
};

}  // namespace lottery
