#include "properties/lottery/reference/jobs.h"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

#include "properties/lottery/reference/replies.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

using lottery::Reply;

std::string name(JobState state) {
  static constexpr std::array<std::string_view, 3> kNames{"OPEN", "DONE", "POISONED"};
  return std::string(kNames[static_cast<std::size_t>(state)]);
}

lottery::JobView view(const Job& job) {
  return {job.id,      job.kind,  job.lane,   job.payload, name(job.state),
          job.attempt, job.token, job.due_us, job.reason};
}

std::int64_t lease_of(const Job& job) {
  const bool of_a_draw = job.kind == "wins" || job.kind == "prizes";
  return of_a_draw ? lottery::kDrawJobLease_us : lottery::kJobLease_us;
}

Reply job_reply(const Job& job) { return {200, rpc::encode(view(job))}; }

}  // namespace

void ReferenceJobs::add(JobPlace place, Job job) {
  places_[job.id] = place;
  open_.insert(place);
  jobs_[place] = std::move(job);
}

Job* ReferenceJobs::find(const std::string& id) {
  const auto found = places_.find(id);
  return found == places_.end() ? nullptr : &jobs_.at(found->second);
}

std::vector<JobPlace> ReferenceJobs::heads(std::int64_t now_us) const {
  std::set<std::string_view> lanes;
  std::vector<JobPlace> heads;
  for (const JobPlace& place : open_) {
    const Job& job = jobs_.at(place);
    if (lanes.insert(job.lane).second && job.due_us <= now_us) {
      heads.push_back(place);
    }
  }
  return heads;
}

void ReferenceJobs::end(JobPlace place, JobState state) {
  jobs_.at(place).state = state;
  open_.erase(place);
}

Reply ReferenceJobs::run(const lottery::LeaseJobs& command, const Moment& at) {
  for (const JobPlace& place : heads(at.now_us)) {
    if (jobs_.at(place).attempt == lottery::kMaxJobAttempts) {
      jobs_.at(place).token = 0;
      jobs_.at(place).reason = "its worker did not come back in time";
      end(place, JobState::poisoned);
    }
  }
  std::vector<std::pair<std::int64_t, JobPlace>> due;
  for (const JobPlace& place : heads(at.now_us)) {
    const Job& job = jobs_.at(place);
    if (command.kinds.empty() ||
        std::count(command.kinds.begin(), command.kinds.end(), job.kind) > 0) {
      due.emplace_back(job.due_us, place);
    }
  }
  std::sort(due.begin(), due.end());
  const auto limit = static_cast<std::size_t>(std::clamp<std::int64_t>(command.limit, 1, 100));
  due.resize(std::min(due.size(), limit));
  lottery::JobViews leased;
  for (const auto& [when, place] : due) {
    Job& job = jobs_.at(place);
    ++job.attempt;
    job.token = at.token;
    job.due_us = at.now_us + lease_of(job);
    leased.jobs.push_back(view(job));
  }
  return {200, rpc::encode(leased)};
}

Reply ReferenceJobs::run(const lottery::RenewJob& command, const Moment& at) {
  Job* const job = find(command.job);
  if (job == nullptr) {
    return refusal(404, "not_found");
  }
  if (job->state != JobState::open || command.token == 0 || command.token != job->token) {
    return refusal(409, "superseded");
  }
  job->due_us = at.now_us + lease_of(*job);
  return job_reply(*job);
}

Reply ReferenceJobs::run(const lottery::CompleteJob& command) {
  if (command.result.size() > 4096) {
    return refusal(400, "bad_request");
  }
  Job* const job = find(command.job);
  if (job == nullptr) {
    return refusal(404, "not_found");
  }
  if (job->kind != "receipt") {
    return refusal(400, "bad_request");
  }
  if (command.token == 0 ||
      std::tie(command.token, command.attempt) != std::tie(job->token, job->attempt)) {
    return refusal(409, "superseded");
  }
  if (job->state == JobState::open) {
    receipts_[job->payload] = command.result;
    end(places_.at(job->id), JobState::done);
  } else if (receipts_.at(job->payload) != command.result) {
    return refusal(409, "superseded");
  }
  return job_reply(*job);
}

std::optional<Reply> ReferenceJobs::refusal_to_complete(const std::string& id, std::int64_t token,
                                                        std::int64_t attempt,
                                                        std::string_view kind) {
  const Job* const job = find(id);
  if (job == nullptr) {
    return refusal(404, "not_found");
  }
  if (job->kind != kind) {
    return refusal(400, "bad_request");
  }
  const bool latest = token != 0 && token == job->token && attempt == job->attempt;
  if (latest && job->state == JobState::open) {
    return std::nullopt;
  }
  return latest && job->state == JobState::done ? job_reply(*job) : refusal(409, "superseded");
}

Reply ReferenceJobs::complete(const std::string& id) {
  end(places_.at(id), JobState::done);
  return job_reply(*find(id));
}

Reply ReferenceJobs::run(const lottery::ReleaseJob& command, const Moment& at) {
  Job* const job = find(command.job);
  if (job == nullptr) {
    return refusal(404, "not_found");
  }
  const bool another_is_leased = std::ranges::any_of(open_, [&](const JobPlace& place) {
    return jobs_.at(place).lane == job->lane && jobs_.at(place).token != 0;
  });
  if (job->state == JobState::poisoned && !another_is_leased) {
    job->state = JobState::open;
    job->attempt = 0;
    job->due_us = at.now_us;
    job->reason = "";
    open_.insert(places_.at(job->id));
  }
  return job_reply(*job);
}

Reply ReferenceJobs::run(const lottery::FailJob& command, const Moment& at) {
  if (command.reason.size() > 200) {
    return refusal(400, "bad_request");
  }
  Job* const job = find(command.job);
  if (job == nullptr) {
    return refusal(404, "not_found");
  }
  if (job->state != JobState::open || command.token == 0 || command.token != job->token ||
      command.attempt != job->attempt) {
    return refusal(409, "superseded");
  }
  std::int64_t pause_us = lottery::kJobBackoffBase_us;
  for (std::int64_t failed = 1; failed < job->attempt; ++failed) {
    pause_us *= 2;
  }
  job->token = 0;
  job->reason = command.reason;
  job->due_us = at.now_us + pause_us;
  if (job->attempt == lottery::kMaxJobAttempts) {
    end(places_.at(job->id), JobState::poisoned);
  }
  return job_reply(*job);
}

lottery::JobViews ReferenceJobs::parked() const {
  lottery::JobViews found;
  for (const auto& [id, place] : places_) {
    if (jobs_.at(place).state == JobState::poisoned && found.jobs.size() < 100) {
      found.jobs.push_back(view(jobs_.at(place)));
    }
  }
  return found;
}

TableRows ReferenceJobs::rows() const {
  TableRows rows;
  for (const auto& [place, job] : jobs_) {
    rows.push_back({job.id, std::to_string(place.index), std::to_string(place.position), job.kind,
                    job.lane, job.payload, name(job.state), std::to_string(job.attempt),
                    std::to_string(job.token), std::to_string(job.due_us), job.reason});
  }
  return rows;
}

TableRows ReferenceJobs::receipt_rows() const {
  TableRows rows;
  for (const auto& [purchase, text] : receipts_) {
    rows.push_back({purchase, text});
  }
  return rows;
}

}  // namespace properties
