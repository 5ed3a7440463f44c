// Makes a run serial: it lets one request at a time reach the system, as a schedule says
// (schedule.h). With an empty one, they pass in the order in which they come.
//
// A request that is to fail never reaches its server. If it is to take effect all the same, the
// gate sends a copy. It does not hold background jobs (late_jobs.h), and what a client asks of a
// bank only keeps its place in the order.
#pragma once

#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "traces/compose/checks/other_answers.h"

namespace compose {

class SerialGate {
 public:
  // `waits_after_answers`: as Scheduled::writes_after_answer, for the requests that the schedule
  // lacks. `clients` and `banks` send the requests. Ownership: the references outlive it, and it
  // lives as long as the world runs.
  SerialGate(simnet::World& world, aim::Watch& watch, Schedule schedule, bool waits_after_answers,
             std::set<simnet::HostId> clients, std::set<simnet::HostId> banks);
  SerialGate(const SerialGate&) = delete;
  SerialGate& operator=(const SerialGate&) = delete;
  ~SerialGate() = default;

  void expect_job_at(std::int64_t at_us) { jobs_us_.insert(at_us); }
  // The places of the requests that were to write before such a job, but have begun after it.
  const std::set<std::size_t>& overtaken_by_jobs() const { return overtaken_; }
  // False if a request has not ended or has missed its turn, or if the clients have sent other
  // requests than those of the schedule. The run is then not the one that was asked for.
  bool is_faithful() const;
  // By call: when each request was let through.
  const std::map<std::size_t, std::int64_t>& beginnings() const { return began_us_; }
  // Of the answers to the clients' requests that it has let through. A bank reads no words.
  Wordings wordings() const;
  // The places of those whose answer is neither a refusal nor a failure.
  std::set<std::size_t> accepted() const;
  // How many of the clients' requests were refused, also of those that the schedule lacks.
  std::size_t refusals() const;

 private:
  // A request that waits for its turn.
  struct Waiting {
    std::size_t call = 0;
    simnet::EndId callee_end = 0;
    std::size_t place = calls::kNone;  // in the schedule
    std::int64_t effect_us = 0;
    std::int64_t from_us = 0;  // it does not begin earlier
    std::string copy = {};     // the bytes to send; empty: the request itself passes
  };

  struct Running {
    std::size_t call = calls::kNone;  // kNone: its copy has not been sent yet
    std::int64_t began_us = 0;
    bool may_write_later = true;
    simnet::TcpEndPtr copy_end = {};
    std::string unsent = {};
  };

  void on_request(const calls::Live::Passing& passing);
  std::size_t place_of(const RequestName& name) const;
  void fail_as(const Scheduled& failed, const calls::Live::Passing& passing);
  void tick_soon();
  void tick();
  bool has_ended(Running& running);
  bool is_expected(std::size_t place) const;
  bool awaits_earlier_than(const Waiting& next) const;
  void hold_answer(simnet::EndId caller_end, std::int64_t until_us);
  void begin(const Waiting& next);
  std::int64_t now_us() const;

  simnet::World& world_;
  const calls::Live& live_;
  const std::vector<calls::Call>& calls_;
  const Schedule schedule_;
  const bool waits_after_answers_;
  const std::set<simnet::HostId> clients_;
  const std::set<simnet::HostId> banks_;
  RequestNamer namer_;
  std::vector<bool> has_come_;                 // by place
  std::map<std::size_t, std::size_t> passed_;  // the calls that were let through, by place
  std::map<std::size_t, std::int64_t> began_us_;
  std::list<Waiting> waiting_;
  std::optional<Running> running_;
  std::set<std::string> unknown_operations_;  // of clients' requests that the schedule lacks
  std::set<std::int64_t> jobs_us_;
  std::set<std::size_t> overtaken_;
  std::int64_t latest_write_us_ = 0;  // the effect_us of those that have begun
  bool has_stalled_ = false;
  bool is_ticking_ = false;
};

}  // namespace compose
