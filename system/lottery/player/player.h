// Somebody who plays on the website itself, in a browser without scripts. He signs up, may set
// himself a limit, reserves one number or several, may close the tab and look for his tickets
// again, pays them or not, and in the end reads his account until each ticket tells its result.
// Some numbers are everybody's favourites, and sell out. The host's random numbers decide what he
// does.
//
// He may send an order's form a second time, as a browser's "back" and "reload" do, whether or not
// it was answered. Otherwise the next page tells him what came of a form whose answer is lost.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "system/env/env.h"
#include "system/lottery/player/screen_reader.h"
#include "system/rpc/http.h"

namespace lottery {

struct PlayerOptions {
  std::string user;
  std::vector<env::Endpoint> edges;  // each request goes to any of them
  env::Duration until{};             // he buys until then, on the steady clock from its zero
  std::size_t resend_percent = 0;    // of the forms with a key are sent twice
};

class Player {
 public:
  // The returned object is the process's root.
  static std::shared_ptr<Player> start(env::Env& env, PlayerOptions options);

  Player(env::Env& env, PlayerOptions options);

 private:
  env::awaitable<void> live();
  env::awaitable<void> enter(std::string action);
  env::awaitable<void> set_limit();
  env::awaitable<void> reserve_one();
  env::awaitable<void> reserve_several();
  env::awaitable<void> pay();
  env::awaitable<void> wait_for_results();

  env::awaitable<void> open(std::string path);
  // Fills in the last form of the page with this action, if it has one, and sends it.
  env::awaitable<void> submit(std::string action, Fields typed);
  // Follows where the answers lead. Without an answer there is no page.
  env::awaitable<void> browse(rpc::HttpRequest request, std::string key);
  void keep_cookie(const std::string& header);

  bool hears(std::string_view words) const;
  bool has_time() const;
  std::size_t one_of(std::size_t count);
  std::string favourite();

  env::Env& env_;
  const PlayerOptions options_;
  Fields cookies_;
  HeardPage page_;
  int status_ = 0;  // of the page; 0: there is none
};

}  // namespace lottery
