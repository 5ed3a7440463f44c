// What services write for drawproof: assertions in the format of Antithesis's SDKs, and a history.
#pragma once

#include "traces/compose/project/project.h"
#include "traces/trial/run.h"

namespace compose {

inline constexpr const char* kHistoryIsDecided = "the history is decided";  // a situation

// Such as "the history is linearizable".
std::string property_of(const History& history);

class Reports {
 public:
  // `expected`: the situations that a sweep already counts.
  Reports(trial::Run& run, const Project& project, const std::set<std::string>& expected)
      : run_(run), project_(project), expected_(expected) {}

  // Gives the program its sinks, and libvoidstar.so.
  void connect(const Service& service, guests::Program& program);
  void judge_history();

  std::set<std::string> assertions;      // that can fail, and were declared or reached
  std::optional<simnet::Time> setup_at;  // of the first antithesis_setup
  std::function<void()> on_setup;        // called then; may be empty
  std::function<void()> after_setup;     // the same, when faults are no longer held
  // The machine, file and line of the assertion that is the run's first violation. Null: it is
  // none.
  faults::Json first_failure;

 private:
  std::string error_in(const std::string& line, const faults::InputError& error) const;
  void take_message(simnet::Host& host, const std::string& line);
  void take_assertion(simnet::Host& host, const faults::Json& assertion);

  trial::Run& run_;
  const Project& project_;
  const std::set<std::string>& expected_;
  std::set<std::string> failed_;  // assertions
  std::string history_;
  simnet::Host* last_writer_ = nullptr;     // of it
  const simnet::Host* batching_ = nullptr;  // one that has written several lines at once
};

}  // namespace compose
