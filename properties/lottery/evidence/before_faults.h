// The base class of properties that judge a universe until its first fault strikes. Faults excuse
// delays and wasted work, so only until then can a property demand that things are done in time,
// and once. Audits and slow set-ups are not judged.
//
// Most properties say what must never happen, and what must be true in the end. They are content
// with an edge that never uses a server again, or a worker whose dropped work somebody else
// repairs. The properties that use this file demand that each part does its own work, and in time.
//
// Limits:
// - S40 and L14 to L17 judge only scenarios without faults to the end: `calm`, `calm_site` and
//   `calm_payday`.
// - Their deadlines assume a `tick_ms` of at most 200 and an `app_step_us` of at most 15,000. With
//   slower servers they judge nothing. L14 also stops when an edge is overloaded.
// - Times and limits stand here a second time, on purpose. Who changes one in the system must
//   change it here, too.
// - `drawproof audit` uses none of these properties: the log of a real lottery does not have their
//   events.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "properties/lottery/evidence/property.h"

namespace properties {

// "1500 ms"
std::string in_ms(simnet::Duration time);

class BeforeFaults : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) final;

 protected:
  virtual void judge(simnet::Time at, const env::EventRef& event, const Evidence& evidence) = 0;

  // From `at` on, somebody has so much time for a duty. Its name completes the sentence "It takes
  // more than 3000 ms to ...". A duty that is open already keeps its deadline.
  void owe(const Sentence& duty, simnet::Time at, simnet::Duration within);
  void done(const std::string& duty);
  void stop_judging() { is_over_ = true; }

 private:
  struct Duty {
    simnet::Time until;
    simnet::Duration within;
    Sentence name;
  };

  bool is_over_ = false;
  std::map<std::string, Duty> duties_;
  std::set<std::pair<simnet::Time, std::string>> deadlines_;
};

}  // namespace properties
