// One run of a project: it starts the services in their order, and judges how they end.
#pragma once

#include <list>

#include "traces/compose/crash_loop.h"
#include "traces/compose/last_lines.h"
#include "traces/compose/reports.h"
#include "traces/trial/trial.h"

namespace compose {

class Scene final : public trial::Scene {
 public:
  // What a run without faults tells about all others.
  struct Observed {
    std::optional<simnet::Time> setup, first_client, last_client;
    std::string cannot_start;  // an error of the file
    std::optional<trial::Violation> crash_loop;
    Words failed_servers;  // that are not started again
    std::size_t assertions = 0;
    bool bank_was_called = false;
    // Called when a server fails. `lines`: its last ones, if it is not started again.
    std::function<void(const std::string& what, const std::string& lines)> on_failure;
  };

  // What that run has decided for the others.
  struct Plan {
    std::set<std::string> expected;  // situations
    bool awaits_setup = false;       // faults begin with antithesis_setup
    simnet::Time faults_from;        // otherwise
  };

  // `observed`: of this run; may be null. Ownership: all outlive it.
  Scene(trial::Run& run, const Project& project, const Plan& plan, Observed* observed);

  void calm_begins() override;
  void end() override;
  faults::Json files() const override;

 private:
  // One replica of a service.
  struct Member {
    const Service& service;
    CrashLoop crash_loop;
    simnet::Host* host = nullptr;
    bool may_start = false;
    std::uint64_t starts = 0;
    std::uint64_t restarts = 0;    // after it has ended by itself
    std::optional<int> code = {};  // it has ended for good
    std::string failure = {};      // its latest end with another code than 0, in words
    std::string signature = {};    // of that
    simnet::Time failed_at = {};
    // Of the present start of its machine.
    std::weak_ptr<std::shared_ptr<guests::Started>> guest = {};
    LastLines lines = {};
    simnet::Time started = {};
    std::uint64_t disk_changes_before = 0;
    bool has_used_network = false;
    bool is_asked_to_end = false;
    bool is_healthy = false;
    bool is_checked = false;
    std::string last_check = {};
  };

  void add(const Service& service);
  void boot(Member& member);
  void start(Member& member);
  guests::Program program_of(Member& member);
  void on_exit(Member& member, int code);
  void note_failure(Member& member, int code, bool restarts);
  void write_back_everything();
  void end_for_good(Member& member, int code);
  void on_ended(Member& member, int code);
  std::string failed_servers() const;
  std::string signatures_of_failing_servers() const;
  std::string recent_gaps_of_servers() const;
  std::string gaps_of(const std::string& service) const;
  void report_wait(const std::string& property, const std::string& what, const Words& awaited);
  void check_health(Member& member);
  // Why the dependent must wait for this member; empty: it need not.
  std::string obstacle(Member& member, Condition condition);
  std::string obstacle(const Member& dependent);
  bool have_ended(Role role) const;
  void settle();
  void update_soon();
  void update();

  trial::Run& run_;
  const Project& project_;
  Observed* const observed_;
  Reports reports_;
  std::list<Member> members_;
  std::set<std::string> opened_;  // real files
  bool is_calm_ = false;
  bool is_settling_ = false;
  bool is_settled_ = false;
};

}  // namespace compose
