// The run behind a Lottery. Each step adds to the run's plan or workload, so the whole test is a
// run configuration.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "properties/lottery/universe/recipe.h"
#include "properties/lottery/universe/universe.h"
#include "system/input/format.h"
#include "tests/driver/code.h"
#include "tests/driver/lottery.h"
#include "tests/driver/records.h"
#include "traces/lottery/aim/call_watch.h"

namespace driver {

inline constexpr std::chrono::seconds kReservation = 8s;  // how long tickets are held

// Session::add_fault() sets its time.
faults::Fault fault_at(faults::Kind kind, std::vector<std::string> hosts, Duration duration);

class Session {
 public:
  Session(const Options& options, Lottery::Transcript transcript);

  const Options& options() const { return options_; }
  const properties::Scenario& scenario() const { return scenario_; }
  const Records& records() const { return records_; }
  const std::string& caller() const { return caller_; }
  const std::optional<properties::Report>& report() const { return report_; }  // after finish()

  // Writes `function(arguments...);` to the transcript.
  template <class... Arguments>
  void transcribe(const std::string& function, const Arguments&... arguments) const {
    if (transcript_) {
      transcript_(fmt::format("{}({});", function,
                              fmt::join(std::vector<std::string>{code_of(arguments)...}, ", ")));
    }
  }

  // Each of these takes effect in the next millisecond, and runs until then.
  void add_user(const std::string& name);
  void add_intent(const std::string& user, lottery::Intent intent);
  void add_fault(faults::Fault fault);
  void heal();

  // Returns when staff have taken it, or after 30 s.
  void take(lottery::StaffStep step);
  void wait(Duration duration);
  // Asks `is_reached` every `interval`. False: it was not true within `limit`.
  bool run_until(const std::function<bool()>& is_reached, Duration interval, Duration limit);
  bool run_until(const faults::AtCall& site);
  bool run_until_idle();
  std::string unfinished() { return universe().unfinished(); }
  std::size_t waiting_faults();

  void finish();
  void save_trace();

 private:
  // Errors: std::logic_error after finish().
  properties::Universe& universe();
  bool is_idle() { return unfinished().empty(); }
  Duration now() const {
    return std::chrono::duration_cast<Duration>(universe_->world().now().time_since_epoch());
  }
  std::int64_t next_ms() const { return now().count() + 1; }

  const Options options_;
  const Lottery::Transcript transcript_;
  properties::Scenario scenario_;
  Records records_;
  std::optional<cli::CallWatch> calls_;
  std::unique_ptr<properties::Universe> universe_;
  std::vector<std::size_t> partitions_;  // their indices in the plan, until they are healed
  std::optional<faults::AtCall> awaited_;
  std::string caller_ = "app-1";
  std::optional<properties::Report> report_;
};

}  // namespace driver
