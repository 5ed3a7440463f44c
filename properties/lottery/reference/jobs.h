// The rules of jobs: only the oldest open job of each lane is leased, and it is done once or
// becomes POISONED.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "properties/lottery/reference/moment.h"
#include "properties/lottery/reference/table_rows.h"
#include "system/lottery/protocol/messages.h"

namespace properties {

// The place in the log of the command that created the job. The jobs of a lane are in this order.
struct JobPlace {
  std::int64_t index = 0;
  std::int64_t position = 0;
  auto operator<=>(const JobPlace&) const = default;
};

enum class JobState { open, done, poisoned };

struct Job {
  std::string id;
  std::string kind;
  std::string lane;
  std::string payload;
  JobState state = JobState::open;
  std::int64_t attempt = 0;
  std::int64_t token = 0;
  std::int64_t due_us = 0;
  std::string reason = {};
};

class ReferenceJobs {
 public:
  void add(JobPlace place, Job job);
  lottery::Reply run(const lottery::LeaseJobs& command, const Moment& at);
  lottery::Reply run(const lottery::RenewJob& command, const Moment& at);
  lottery::Reply run(const lottery::CompleteJob& command);
  lottery::Reply run(const lottery::FailJob& command, const Moment& at);
  lottery::Reply run(const lottery::ReleaseJob& command, const Moment& at);

  // Null when the job is open, of this kind, and leased to whoever sends this token and attempt.
  // Otherwise the reply to a command that would complete it.
  std::optional<lottery::Reply> refusal_to_complete(const std::string& job, std::int64_t token,
                                                    std::int64_t attempt, std::string_view kind);
  // REQUIRES: the above is null.
  lottery::Reply complete(const std::string& job);

  const std::map<JobPlace, Job>& all() const { return jobs_; }
  bool are_due(std::int64_t now_us) const { return !heads(now_us).empty(); }
  lottery::JobViews parked() const;
  TableRows rows() const;
  TableRows receipt_rows() const;

  Job* find(const std::string& id);

  void begin_from(store::Database& books);  // checkpoint.cc

 private:
  // The first open job of each lane, if it is due.
  std::vector<JobPlace> heads(std::int64_t now_us) const;
  void end(JobPlace place, JobState state);

  std::map<JobPlace, Job> jobs_;
  std::map<std::string, JobPlace> places_;
  std::set<JobPlace> open_;
  std::map<std::string, std::string> receipts_;
};

}  // namespace properties
