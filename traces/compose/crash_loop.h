// Decides when a server that fails at each start, before any fault, has a mistake in its set-up.
// A correct server may fail like that too, until its database is up. So it gets a minute, unless
// nothing can have changed between its starts.
#pragma once

#include <string>

#include "simnet/time.h"

namespace compose {

class CrashLoop {
 public:
  struct Failure {
    std::string signature;
    simnet::Time started;
    simnet::Time ended;
    bool is_self_contained = false;  // it has neither used the network nor changed its disk
  };

  // `grace`: of the project. With a long one, the minute becomes a fifth of it.
  explicit CrashLoop(simnet::Duration grace);

  void add(const Failure& failure);
  void clear() { failures_ = self_contained_ = 0; }
  // Whether the latest start has failed within 10 s, and the server has not run for 10 s since.
  // `uptime`: of its present start; zero while it is down.
  bool goes_on(simnet::Duration uptime) const;
  bool is_endless() const;
  unsigned failures() const { return failures_; }  // equal ones in a row
  // Docker's, which doubles from 100 ms with each failure; but at least a second.
  simnet::Duration restart_delay() const;

 private:
  simnet::Duration longest_;
  Failure first_;
  simnet::Time latest_;
  bool was_latest_start_successful_ = false;
  unsigned failures_ = 0;
  unsigned self_contained_ = 0;  // the latest of them, in a row
};

}  // namespace compose
