// One run of a project: it starts the services in their order, and judges how they end.
#pragma once

#include <list>

#include "traces/compose/reports.h"
#include "traces/trial/trial.h"

namespace compose {

class Scene final : public trial::Scene {
 public:
  // What a run without faults tells about all others.
  struct Times {
    std::optional<simnet::Time> setup, first_client, last_client;
    std::string cannot_start;  // an error of the file
    Words notes;
  };

  // `times`: gets those of this run; may be null. Ownership: all outlive it.
  Scene(trial::Run& run, const Project& project, const std::set<std::string>& expected,
        Times* times);

  void calm_begins() override;
  void end() override;
  faults::Json files() const override;

 private:
  // One replica of a service.
  struct Member {
    const Service& service;
    simnet::Host* host = nullptr;
    bool may_start = false;
    std::uint64_t starts = 0;
    std::uint64_t restarts = 0;    // after it has ended by itself
    std::optional<int> code = {};  // it has ended for good
    std::string last_line = {};
    std::string failure = {};  // its latest end with another code than 0, in words
    // Of the present start of its machine.
    std::weak_ptr<std::shared_ptr<guests::Started>> guest = {};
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
  void on_ended(Member& member, int code);
  std::string with_failed_servers(std::string what) const;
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
  Times* const times_;
  Reports reports_;
  std::list<Member> members_;
  std::set<std::string> opened_;  // real files
  bool is_calm_ = false;
  bool is_settling_ = false;
  bool is_settled_ = false;
};

}  // namespace compose
