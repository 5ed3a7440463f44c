// The times in which a service wants no faults. It asks for one by running the program that
// ANTITHESIS_STOP_FAULTS names, with a number of seconds.
#pragma once

#include "simnet/guests/program.h"
#include "traces/trial/run.h"

namespace compose {

class QuietPeriods {
 public:
  explicit QuietPeriods(trial::Run& run) : run_(run) {}

  // Gives it the variable and the program. Ownership: this outlives the guest.
  void connect(guests::Program& program);
  // A period without a known end.
  void set_quiet(bool is_quiet);
  // Call this when the start-up is over, for what was asked for during it.
  void apply_soon();

 private:
  void request(simnet::Host& host, std::string_view text);

  trial::Run& run_;
  simnet::Time until_;
  bool is_quiet_ = false;
  bool was_used_ = false;
};

}  // namespace compose
