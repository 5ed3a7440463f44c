// The job queue (S21). Each user has a lane, and only the oldest open job of a lane is handed out,
// so that two workers do not work on one user's jobs at once. A lease only spreads the work. The
// protection is the pair (token, attempt), which is compared when the job is completed, in the
// transaction of its effect.
//
// A job whose attempts are used up is parked as POISONED, so that the next job of its lane can be
// handed out. An operator reads why, and releases it.
//
// Limits: jobs are never removed.
//
// An expired lease of a job stays valid until the job is handed out again. The job's effect is
// applied once in any case, and a refusal would only cause the work to be done twice. A lock is
// stricter, because its holder also acts outside the ledger.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/protocol/messages.h"
#include "system/lottery/rules/log_point.h"
#include "system/store/database.h"

namespace lottery {

// A new job. Its id is derived from its cause, so one cause never creates two jobs.
struct NewJob {
  std::string id;
  std::string kind;
  std::string lane;
  std::string payload;
};

class Jobs {
 public:
  explicit Jobs(store::Database& database) : database_(database) {}

  // REQUIRES: a command adds at most one job. Errors: store::Error when the id is used.
  void add(const NewJob& job, const LogPoint& at);

  Reply run(const LeaseJobs& command, const LogPoint& at);
  Reply run(const RenewJob& command, const LogPoint& at);
  Reply run(const CompleteJob& command);
  Reply run(const FailJob& command, const LogPoint& at);
  Reply run(const ReleaseJob& command, const LogPoint& at);

  // Whether whoever sends this token and attempt holds the lease of a job of this kind.
  bool is_leased(std::string_view id, std::int64_t token, std::int64_t attempt,
                 std::string_view kind);
  // For commands that complete a job of `kind` with an effect of their own. `refused`: the reply,
  // when the command must have no effect, because its sender does not hold the job's lease or
  // completed it before. Otherwise the job is DONE now.
  struct Completion {
    JobView job;
    std::optional<Reply> refused;
  };
  Completion complete(std::string_view id, std::int64_t token, std::int64_t attempt,
                      std::string_view kind);
  // The first POISONED jobs, by id, at most kMaxJobsPerLease.
  JobViews parked();

  std::optional<JobView> find(std::string_view id);
  std::optional<std::string> receipt(std::string_view purchase);
  bool due(std::int64_t now_us);  // LeaseJobs would hand one out or park one

 private:
  // The first ones of these kinds; none given: of any.
  std::vector<JobView> due_heads(std::int64_t now_us, std::size_t limit,
                                 const std::vector<std::string>& kinds);
  void park_used_up(std::int64_t now_us);
  void save(const JobView& job);
  // For the purchase that is the job's payload.
  void write_receipt(const JobView& job, std::string_view text);

  store::Database& database_;
};

}  // namespace lottery
