// Somebody who plays on the website. They sign up, may set a limit, reserve one number or several,
// may close the tab and look for their tickets again, and pay by card or from the balance, give a
// ticket back or leave it. In the end they read their account until each ticket tells its result,
// have their balance paid out, and may take a break. Some numbers are everybody's favourites, and
// sell out. The host's random numbers decide what they do.
//
// They may send an order's form a second time, as a browser's "reload" does, or go back and press
// the button again. Half of them have the page's script, which sends a form until it has an
// outcome.
#pragma once

#include <optional>
#include <string>

#include "system/lottery/simulated/player/person.h"

namespace lottery {

class Player : public Person {
 public:
  using Person::Person;
  env::awaitable<void> live();

 private:
  env::awaitable<void> set_limit();
  env::awaitable<void> take_break();
  env::awaitable<void> reserve_one();
  env::awaitable<void> reserve_several();
  env::awaitable<void> pay();
  env::awaitable<void> pay_at_provider();
  // Until nothing in it is open.
  env::awaitable<void> wait_for_account();
  env::awaitable<void> wait_for_results();
  env::awaitable<void> collect();

  env::awaitable<void> open(std::string_view path);
  // Does nothing without a form.
  env::awaitable<void> submit(std::optional<HeardForm> form);
  env::awaitable<void> go_back_and_press(std::string address, HeardForm form);
  // Tells the properties which page has come. Signs in again if the sign-in has run out.
  env::awaitable<void> read(rpc::HttpRequest request, std::string key);
  std::string favourite();

  Browser browser_ = start_browser(options_.user);
  const bool has_scripts_ = one_of(2) == 0;
};

}  // namespace lottery
