// What users ask for and get, second by second: the curves of a report, and the oracle of L6.
//
// A request fails when the browser has to repeat it because it got no definite answer in time. A
// read fails if it never gets an answer, and counts in the second of the user's next read.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "simnet/time.h"
#include "system/env/event.h"

namespace properties {

class Pulse {
 public:
  struct Second {
    std::int64_t wishes = 0;    // users who begin to want tickets
    std::int64_t admitted = 0;  // users whom the waiting room let in
    std::int64_t reserved = 0;  // wishes whose tickets were reserved
    std::int64_t paid = 0;      // purchases
    std::int64_t answered = 0;  // requests
    std::int64_t failed = 0;    // requests

    Second& operator+=(const Second& more);
  };

  void observe(simnet::Time at, const env::EventRef& event);

  // By second since the start of the universe; shorter than the run if its end was quiet.
  const std::vector<Second>& seconds() const { return seconds_; }
  // The app servers that run at the end of that second, as far as they say.
  std::int64_t servers_at(std::size_t second) const;
  // The sum from `first` to before `last`, in seconds.
  Second between(std::size_t first, std::size_t last) const;

 private:
  Second& at(simnet::Time time);
  void note_read(simnet::Time now, const std::string& user, std::int64_t number);
  void note_answer(const std::string& user, std::int64_t number);

  std::vector<Second> seconds_;
  std::map<std::string, std::int64_t> looking_;  // by user, the latest read, if it has no answer
  // By user and number, the earlier reads without an answer, with the second in which they count.
  std::map<std::pair<std::string, std::int64_t>, simnet::Time> overtaken_;
  std::set<std::string> wished_;  // keys of the holds that were announced
  std::set<std::string> servers_;
  std::map<std::size_t, std::int64_t> counts_;  // of servers, from that second on
};

// The first second, not before `from`, after which nine of ten requests are answered for ten
// seconds. -1: there is none, or there are too few requests to tell.
std::int64_t recovered_at(const Pulse& pulse, std::size_t from);

}  // namespace properties
