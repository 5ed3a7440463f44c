// What the simulated people on the website have in common.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "system/env/async.h"
#include "system/lottery/simulated/player/browser.h"

namespace lottery {

struct PersonOptions {
  std::string user;
  std::vector<env::Endpoint> edges;
  env::Duration until{};                 // they act until then, on the steady clock from its zero
  std::size_t resend_percent = 0;        // of the forms are sent twice
  std::vector<env::Endpoint> apps = {};  // whose desks operators use
  std::vector<std::string> customers = {};  // the names of the players
};

class Person {
 public:
  Person(env::Env& env, PersonOptions options) : env_(env), options_(std::move(options)) {}

 protected:
  static constexpr const char* kPassword = "correct horse battery";

  // Tells the properties that a browser of this user has started.
  Browser start_browser(const std::string& user);
  // For those who keep nothing over a crash, and so begin again with another account.
  std::string new_name();
  // Signs up or in with kPassword, until it works.
  env::awaitable<void> enter(Browser* browser, std::string name);
  // Both try once. The role is given by an operator; false: it may not have worked.
  env::awaitable<void> turn_factor_on(Browser* browser);
  env::awaitable<bool> get_role(std::string name, const char* role);

  env::awaitable<void> pause(std::size_t most_ms);
  bool has_time() const { return env_.now() < env::Instant(options_.until); }
  bool resends() { return one_of(100) < options_.resend_percent; }
  std::size_t one_of(std::size_t count) { return env_.random("player") % count; }
  // REQUIRES: there is one.
  template <class Range>
  auto any_of(const Range& range) {
    return range[one_of(std::size(range))];
  }

  env::Env& env_;
  const PersonOptions options_;
};

// The returned object is the process's root.
template <class Somebody>
std::shared_ptr<void> start_person(env::Env& env, const PersonOptions& options) {
  auto person = std::make_shared<Somebody>(env, options);
  env::spawn(env, person->live());
  return person;
}

}  // namespace lottery
