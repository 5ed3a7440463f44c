// The holder of an account, who buys nothing and uses every form about the account, in two browsers
// at once: signing up, in and out, passwords, the second factor, and recovery. They also try
// passwords, codes and cookies that they had earlier, as a thief would, and press buttons twice.
// They only tell what they have sent and got; properties/lottery/accounts judges it.
#pragma once

#include <string>
#include <vector>

#include "system/lottery/protocol/player_events.h"
#include "system/lottery/simulated/player/person.h"

namespace lottery {

class Holder : public Person {
 public:
  using Person::Person;
  env::awaitable<void> live();

 private:
  struct Filled {
    HeardForm form;
    AccountAsked asked;
  };

  env::awaitable<void> use(Browser browser);
  // Opens /security, which tells whether the browser is signed in.
  env::awaitable<void> look(Browser* browser);
  env::awaitable<void> read_first_codes(Browser* browser);
  env::awaitable<void> submit(Browser* browser, HeardForm form);
  env::awaitable<void> send(Browser* browser, Filled filled);
  env::awaitable<void> send_soon(Browser browser, Filled filled);

  Filled fill_in(const Browser& browser, HeardForm form);
  void add_one_time_code(const Browser& browser, Filled& filled);
  // Mostly the latest, which is the last. Empty if there is none.
  std::string recall(const std::vector<std::string>& known);
  void learn(const AccountAsked& asked, const AccountAnswered& answer);

  const std::string name_ = new_name();
  std::int64_t requests_ = 0;
  bool has_account_ = false;
  std::vector<std::string> passwords_{kPassword};
  std::vector<std::string> keys_;  // of second factors
  std::int64_t used_step_ = 0;
  std::vector<std::string> recovery_codes_;
  std::vector<Browser> stolen_;  // a copy with each sign-in
};

}  // namespace lottery
