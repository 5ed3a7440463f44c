// A user who buys nothing, and tries what he should not: the ids and keys of others, forged
// headers, routes that are not for him, and rounds of the beacon that are still to come. He also
// does what is allowed and what other simulated users hardly do: he takes his place in the queue to
// another edge, he asks for results with the tag of the copy that he has, and he plays a buyer who
// has his cart open in a second browser.
//
// Unless he plays that buyer, he uses a new name for each attempt, so that he comes to all app
// servers and no edge knows him.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "system/env/env.h"
#include "system/lottery/simulated/client/overheard.h"
#include "system/rpc/http.h"

namespace lottery {

struct CuriousOptions {
  std::string user;
  std::vector<env::Endpoint> edges;
  env::Endpoint beacon;
  std::int64_t beacon_period_us = 0;
  std::vector<std::string> draws;
  bool has_waiting_room = false;
  std::size_t longest_pause_ms = 1;      // between two attempts
  env::Duration until{};                 // counted on the steady clock from its zero
  const Overheard* overheard = nullptr;  // outlives him
};

class Curious {
 public:
  // The returned object is the process's root.
  static std::shared_ptr<Curious> start(env::Env& env, CuriousOptions options);

  Curious(env::Env& env, CuriousOptions options);

 private:
  struct Attempt {
    std::string_view kind;  // curious_events.h
    rpc::HttpRequest request;
    std::string_view header = {};          // that holds the pass or place
    std::optional<env::Endpoint> at = {};  // null: any edge
  };
  struct Copy {
    std::string tag;
    std::string body;
  };

  env::awaitable<void> live();
  // The answer's status is 0 if there was none.
  env::awaitable<rpc::HttpResponse> dare(Attempt attempt);
  // With a new name and a new key.
  rpc::HttpRequest request_for(std::string method, std::string target, std::string body = {});
  rpc::HttpRequest hold_of_nothing(std::string target);
  std::size_t one_of(std::size_t count);
  env::awaitable<void> read_result_again();
  env::awaitable<void> use_second_browser();

  // These are in curious_attempts.cc.
  env::awaitable<void> try_purchase();
  env::awaitable<void> try_payout();
  env::awaitable<void> try_cart();
  env::awaitable<void> try_back_door();
  env::awaitable<void> try_watermark();
  env::awaitable<void> try_pass();
  env::awaitable<void> try_places();
  env::awaitable<void> try_tag();
  env::awaitable<void> try_round();

  env::Env& env_;
  const CuriousOptions options_;
  std::int64_t requests_;  // numbers his names and keys
  std::string watermark_;
  std::map<std::string, Copy> results_;  // by path
};

}  // namespace lottery
