// Simulated users who use a lottery that runs for real: the same browser and the same page as in
// the simulation (lottery/simulated/client), over real connections. They sign up, reserve tickets,
// pay, change their minds, and press buttons twice.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "system/lottery/simulated/client/client.h"
#include "system/real/loop.h"
#include "system/real/real_env.h"
#include "system/rpc/http.h"

namespace serve {

// What somebody wants, and when.
struct Person {
  env::Duration arrives_after{};  // counted from the start of the crowd
  std::vector<lottery::Intent> intents;
};

struct CrowdOptions {
  env::asio::ip::tcp::endpoint address;  // of the website
  std::int64_t users = 1;
  env::Duration lasts{};  // for so long each user begins to want tickets
  std::string folder;     // exists; for what their browsers store
  // Called with each event of each user. May be empty.
  std::function<void(std::string_view host, const env::EventRef&)> observer;
  // Called with each answer to a request of the users, and when a request got none, with null.
  std::function<void(const std::string& target, const rpc::HttpResponse* answer,
                     env::Duration took)>
      on_answer;
  // One for each user. Empty: the crowd makes up what they want.
  std::vector<Person> people = {};
  std::int64_t pause_ms = 2000;  // the mean time from one purchase of a user to his next; above 0
};

class Crowd {
 public:
  // The users come as soon as `io` runs. They stop it when all are done.
  Crowd(real::Loop& io, CrowdOptions options);
  ~Crowd();
  Crowd(const Crowd&) = delete;
  Crowd& operator=(const Crowd&) = delete;

  std::int64_t here() const { return here_; }  // users who have signed up
  std::int64_t done() const { return done_; }
  // Of the users, on all of their events.
  std::vector<std::string> names() const;
  // Why nobody can come; empty: they can. `io` has been stopped.
  const std::string& failure() const { return failure_; }

 private:
  struct User;

  void heard(const std::string& host, const env::EventRef& event);
  env::awaitable<void> open_doors();
  env::awaitable<void> let_in();
  // Returns the cookie that shows who he is; empty: he was turned away.
  env::awaitable<std::string> sign_up(User* user);
  std::vector<lottery::Intent> wishes(env::Env& env) const;
  Person person(std::size_t number, env::Env& env) const;
  void fail(std::string why);

  real::Loop& io_;
  const CrowdOptions options_;
  const env::Duration begins_;  // on the steady clock
  real::Network network_;
  std::vector<std::unique_ptr<User>> users_;
  std::size_t next_ = 0;            // who signs up next
  std::string token_;               // of the form for that
  std::vector<std::string> draws_;  // that there will be, the next one first
  std::int64_t here_ = 0;
  std::int64_t done_ = 0;
  std::string failure_;
};

}  // namespace serve
