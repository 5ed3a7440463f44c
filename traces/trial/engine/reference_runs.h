// Lets a run ask for other runs of its setup, such as the same seed without faults, and wait for
// their answers (Inquiry).
//
// A run uses up its process's snapshot of the start-up. So a fork of that process stands by from
// before the run, and makes each further run in a fork of its own.
#pragma once

#include <sys/types.h>

#include <optional>

#include "properties/engine/processes/channel.h"
#include "traces/trial/engine/setup.h"
#include "traces/trial/play.h"

namespace trial {

class ReferenceRuns {
 public:
  // `how`: of the run that is about to begin. REQUIRES: `setup` has Programs::memo.
  ReferenceRuns(const Setup& setup, const Play& how);
  // Without a process that stands by, so the run needs ask_over().
  explicit ReferenceRuns(std::shared_ptr<traces::SharedMemo> memo) : memo_(std::move(memo)) {}
  ~ReferenceRuns();
  ReferenceRuns(const ReferenceRuns&) = delete;
  ReferenceRuns& operator=(const ReferenceRuns&) = delete;

  // Null: that run has died. The answer is kept for the other runs of the setup.
  std::optional<faults::Json> ask(const traces::Trace& recipe, const faults::Json& question) const;

  // `asker` carries the request of a run in another process, and gets the answer.
  void take_request(const traces::Channel& asker) const { requests_->send("", &asker); }
  // Each request is then an empty text there, with a channel for take_request().
  // Ownership: `requests` outlives the run.
  void ask_over(const traces::Channel& requests) { requests_ = &requests; }

 private:
  std::shared_ptr<traces::SharedMemo> memo_;
  traces::Channel channel_;
  const traces::Channel* requests_ = &channel_;
  pid_t owner_ = 0;
  pid_t standby_ = 0;
};

// The setup whose next run answers the inquiry.
Setup with_inquiry(Setup setup, std::shared_ptr<Inquiry> inquiry);

}  // namespace trial
