#include "system/lottery/rules/jobs.h"

#include <algorithm>
#include <utility>

#include "system/lottery/protocol/refusals.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

constexpr std::string_view kOpen = "OPEN";
constexpr std::string_view kDone = "DONE";
constexpr std::string_view kPoisoned = "POISONED";
constexpr std::string_view kLeaseRanOut = "its worker did not come back in time";
constexpr std::int64_t kMaxJobsPerLease = 100;

const std::string kSelect =
    "SELECT id, kind, lane, payload, state, attempt, token, due_us, reason FROM jobs AS j ";
const std::string kFind = kSelect + "WHERE id = ?1";
const std::string kParked = kSelect + "WHERE state = 'POISONED' ORDER BY id LIMIT ?1";
const std::string kLeasedInLane = kSelect + "WHERE state = 'OPEN' AND lane = ?1 AND token <> 0";
// Of jobs that are due, the heads of their lanes.
const std::string kHeads =
    "due_us <= ?1 "
    "AND NOT EXISTS (SELECT 1 FROM jobs AS e WHERE e.state = 'OPEN' "
    "AND e.lane = j.lane AND (e.entry, e.position) < (j.entry, j.position)) "
    "ORDER BY due_us, entry, position";
const std::string kDueHeads = kSelect + "WHERE state = 'OPEN' AND " + kHeads;
const std::string kUsedUpHeads = kSelect +
                                 "INDEXED BY jobs_used_up WHERE state = 'OPEN' AND attempt >= " +
                                 std::to_string(kMaxJobAttempts) + " AND " + kHeads;

JobView read(const store::Query& row) {
  return {row.text(0),    row.text(1),    row.text(2),    row.text(3), row.text(4),
          row.integer(5), row.integer(6), row.integer(7), row.text(8)};
}

bool is_wanted(const JobView& job, const std::vector<std::string>& kinds) {
  return kinds.empty() || std::find(kinds.begin(), kinds.end(), job.kind) != kinds.end();
}

// True when a worker with this token and attempt holds the job's lease.
bool is_held(const JobView& job, std::int64_t token, std::int64_t attempt) {
  return job.state == kOpen && token != 0 && token == job.token && attempt == job.attempt;
}

std::int64_t lease_us(const JobView& job) {
  return job.kind == "receipt" ? kJobLease_us : kDrawJobLease_us;
}

std::int64_t backoff_us(std::int64_t attempt) { return kJobBackoffBase_us << (attempt - 1); }

}  // namespace

void Jobs::add(const NewJob& job, const LogPoint& at) {
  invariant(!job.lane.empty(), "each job is in a lane");
  database_.run(
      "INSERT INTO jobs(id, entry, position, kind, lane, payload, state, attempt, token, due_us, "
      "reason) VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, 0, 0, ?8, '')",
      job.id, at.index, at.position, job.kind, job.lane, job.payload, kOpen, at.now_us);
}

Reply Jobs::run(const LeaseJobs& command, const LogPoint& at) {
  park_used_up(at.now_us);
  const auto limit =
      static_cast<std::size_t>(std::clamp<std::int64_t>(command.limit, 1, kMaxJobsPerLease));
  JobViews leased{due_heads(at.now_us, limit, command.kinds)};
  for (JobView& job : leased.jobs) {
    probe::hit_if<"jobs.lease_ran_out">(job.token != 0);
    invariant(job.state == kOpen, "only open jobs are leased");
    invariant(job.due_us <= at.now_us, "a job is not handed out while its lease lasts");
    invariant(at.token() != job.token, "each lease of a job has a token of its own");
    job.attempt += 1;
    job.token = at.token();
    job.due_us = at.now_us + lease_us(job);
    save(job);
  }
  return reply_with(200, leased);
}

// A lease that ends without a result counts as a failed attempt, just as FailJob does.
void Jobs::park_used_up(std::int64_t now_us) {
  std::vector<JobView> used_up = database_.query(kUsedUpHeads, now_us).all(read);
  for (JobView& job : used_up) {
    probe::hit<"jobs.attempts_used_up">();
    invariant(job.attempt >= kMaxJobAttempts, "a job is parked only after its last attempt");
    job.state = kPoisoned;
    job.token = 0;
    job.reason = kLeaseRanOut;
    save(job);
  }
}

Reply Jobs::run(const RenewJob& command, const LogPoint& at) {
  std::optional<JobView> job = find(command.job);
  if (!job.has_value()) {
    return refuse(Refusal::not_found);
  }
  if (!is_held(*job, command.token, job->attempt)) {
    return refuse(Refusal::superseded);
  }
  job->due_us = at.now_us + lease_us(*job);
  save(*job);
  return reply_with(200, *job);
}

Reply Jobs::run(const CompleteJob& command) {
  if (command.result.size() > kMaxJobResultBytes) {
    return refuse(Refusal::bad_request);
  }
  const Completion done = complete(command.job, command.token, command.attempt, "receipt");
  if (!done.refused.has_value()) {
    write_receipt(done.job, command.result);
    return reply_with(200, done.job);
  }
  // A worker that repeats the command, because its reply was lost, sends the same receipt.
  const bool other = done.refused->status == 200 && receipt(done.job.payload) != command.result;
  return other ? refuse(Refusal::superseded) : *done.refused;
}

bool Jobs::is_leased(std::string_view id, std::int64_t token, std::int64_t attempt,
                     std::string_view kind) {
  const std::optional<JobView> job = find(id);
  return job.has_value() && job->kind == kind && is_held(*job, token, attempt);
}

Jobs::Completion Jobs::complete(std::string_view id, std::int64_t token, std::int64_t attempt,
                                std::string_view kind) {
  std::optional<JobView> job = find(id);
  if (!job.has_value()) {
    return {{}, refuse(Refusal::not_found)};
  }
  if (job->kind != kind) {
    return {{}, refuse(Refusal::bad_request)};
  }
  if (job->state == kDone && token == job->token && attempt == job->attempt) {
    probe::hit<"jobs.completed_twice">();
    return {*job, reply_with(200, *job)};
  }
  if (!is_held(*job, token, attempt)) {
    probe::hit<"jobs.completed_by_a_past_holder">();
    return {*job, refuse(Refusal::superseded)};
  }
  job->state = kDone;
  save(*job);
  return {*job, std::nullopt};
}

Reply Jobs::run(const ReleaseJob& command, const LogPoint& at) {
  std::optional<JobView> job = find(command.job);
  if (!job.has_value()) {
    return refuse(Refusal::not_found);
  }
  // A released job is the oldest of its lane, so it would be handed out beside one that is leased.
  const bool is_lane_busy = database_.query(kLeasedInLane, job->lane).step();
  probe::hit_if<"jobs.release_waits_for_its_lane">(job->state == kPoisoned && is_lane_busy);
  if (job->state == kPoisoned && !is_lane_busy) {
    probe::hit<"jobs.released_by_an_operator">();
    job->state = kOpen;
    job->attempt = 0;
    job->due_us = at.now_us;
    job->reason.clear();
    save(*job);
  }
  return reply_with(200, *job);
}

JobViews Jobs::parked() { return {database_.query(kParked, kMaxJobsPerLease).all(read)}; }

Reply Jobs::run(const FailJob& command, const LogPoint& at) {
  if (command.reason.size() > kMaxReasonBytes) {
    return refuse(Refusal::bad_request);
  }
  std::optional<JobView> job = find(command.job);
  if (!job.has_value()) {
    return refuse(Refusal::not_found);
  }
  if (!is_held(*job, command.token, command.attempt)) {
    return refuse(Refusal::superseded);
  }
  probe::hit<"jobs.failed">();
  invariant(job->attempt >= 1, "only a job that was leased can fail");
  job->state = job->attempt < kMaxJobAttempts ? kOpen : kPoisoned;
  job->token = 0;
  job->reason = command.reason;
  job->due_us = at.now_us + backoff_us(job->attempt);
  save(*job);
  return reply_with(200, *job);
}

std::optional<JobView> Jobs::find(std::string_view id) {
  return database_.query(kFind, id).first(read);
}

std::optional<std::string> Jobs::receipt(std::string_view purchase) {
  return database_.query("SELECT text FROM receipts WHERE purchase = ?1", purchase)
      .first([](const store::Query& row) { return row.text(0); });
}

bool Jobs::due(std::int64_t now_us) { return !due_heads(now_us, 1, {}).empty(); }

std::vector<JobView> Jobs::due_heads(std::int64_t now_us, std::size_t limit,
                                     const std::vector<std::string>& kinds) {
  store::Query query = database_.query(kDueHeads, now_us);
  std::vector<JobView> jobs;
  while (jobs.size() < limit && query.step()) {
    JobView job = read(query);
    if (is_wanted(job, kinds)) {
      jobs.push_back(std::move(job));
    }
  }
  return jobs;
}

void Jobs::save(const JobView& job) {
  invariant(implies(job.state == kPoisoned, job.token == 0), "nobody holds a parked job");
  database_.run(
      "UPDATE jobs SET state = ?2, attempt = ?3, token = ?4, due_us = ?5, reason = ?6 WHERE id = "
      "?1",
      job.job, job.state, job.attempt, job.token, job.due_us, job.reason);
}

void Jobs::write_receipt(const JobView& job, std::string_view text) {
  invariant(job.state == kDone, "a receipt is written with the end of its job");
  database_.run("INSERT INTO receipts(purchase, text) VALUES (?1, ?2)", job.payload, text);
}

}  // namespace lottery
