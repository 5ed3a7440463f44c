// One of the staff, in the back office of the website. They set up a second factor, buy a ticket of
// their own, look up customers and payments, and send any form that a page has. What they have
// blocked or stopped they release a moment later. Meanwhile an operator gives and withdraws their
// role, also between a page and its form.
#pragma once

#include <string>

#include "system/lottery/simulated/player/person.h"

namespace lottery {

class Clerk : public Person {
 public:
  using Person::Person;
  env::awaitable<void> live();

 private:
  // With a new account, because the last one's second factor may be in any state.
  env::awaitable<void> join();
  env::awaitable<void> buy_a_ticket();
  env::awaitable<void> look();
  env::awaitable<void> act();
  env::awaitable<void> send(HeardForm form);

  std::string name_;
  Browser browser_{env_, {}, {}};
  std::string draw_;  // of their own ticket
  std::int64_t forms_sent_ = 0;
};

}  // namespace lottery
