// Somebody who sends requests from the checklist in a random order, as a stranger and either as a
// customer or as a manager.
#pragma once

#include <string>

#include "system/lottery/simulated/player/checklist.h"
#include "system/lottery/simulated/player/person.h"

namespace lottery {

class Tester : public Person {
 public:
  using Person::Person;
  env::awaitable<void> live();

 private:
  // With a new account. Ends when its sign-in has run out, or when it could not be set up.
  env::awaitable<void> work_as(WebCheck::Who who);
  env::awaitable<void> name_two_destinations(Browser browser, std::string name);
  // The second time with the ETag of the first.
  env::awaitable<void> read_result_twice(Browser browser, std::string name);
  rpc::HttpRequest request_for(const WebCheck& check, const Browser& browser) const;
  std::string filled(std::string text) const;

  Fields words_;  // what the words in capitals stand for
};

}  // namespace lottery
