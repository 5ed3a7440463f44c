#include "traces/compose/scene.h"

#include <algorithm>

#include "traces/compose/caches.h"
#include "traces/compose/files.h"
#include "traces/fuzz/signature.h"
#include "traces/terminal/this_program.h"
#include "traces/text.h"
#include "traces/trial/bank.h"
#include "traces/writer.h"

namespace compose {
namespace {

// Between the end of faults and clients, and the final services.
constexpr simnet::Duration kSettling = std::chrono::seconds(5);
constexpr simnet::Duration kRestartDelay = std::chrono::seconds(1);
constexpr int kOften = 3;  // failures of one server
constexpr const char* kAllStart = "every service starts";
constexpr const char* kAllRecover = "every server recovers";

// Grows when a file is written or made.
std::uint64_t changes_of(const simnet::Disk& disk) {
  return disk.stats().writes + disk.files().size();
}

}  // namespace

Scene::Scene(trial::Run& run, const Project& project, const Plan& plan, Observed* observed)
    : run_(run), project_(project), observed_(observed), reports_(run, project, plan.expected) {
  // All that is written before the faults begin is made durable: a real set-up is long past then.
  run.hold_faults(plan.awaits_setup);
  if (plan.awaits_setup) {
    reports_.on_setup = [this] {
      run_.world().at(run_.world().now(), [this] { write_back_everything(); });
    };
  } else if (plan.faults_from > simnet::Time()) {
    run.world().at(plan.faults_from - simnet::Duration(1), [this] { write_back_everything(); });
  }
  std::map<std::string, simnet::Names::Addresses> names;
  for (const Service& service : project.services) {
    add(service);
  }
  for (const Member& member : members_) {
    Words aliases = member.service.aliases;
    aliases.push_back(member.host->name());
    for (std::string& alias : aliases) {
      std::ranges::transform(alias, alias.begin(), [](unsigned char c) { return std::tolower(c); });
      if (std::ranges::count(names[alias], member.host->address()) == 0) {
        names[alias].emplace_back(member.host->address());
      }
    }
  }
  for (auto& [alias, addresses] : names) {
    if (run.world().find(alias) == nullptr) {
      run.world().names().set(alias, std::move(addresses));
    }
  }
  update_soon();
}

// All machines run from the beginning, so that faults can strike them. Their programs start later.
void Scene::add(const Service& service) {
  for (const std::string& name : service.machines) {
    Member& member = members_.emplace_back(Member{service, CrashLoop(project_.grace)});
    const auto program = [this, &member](simnet::Host&) {
      const auto guest = std::make_shared<std::shared_ptr<guests::Started>>();
      member.guest = guest;
      boot(member);
      return guest;
    };
    member.host = &run_.add({.name = name,
                             .program = program,
                             .client = service.role != Role::server,
                             .standing = {.keeps = true},
                             .kinds = service.faults});
    member.host->enable_write_back();
    member.host->disk().keep_content_of(std::bind_front(is_cache, std::cref(service.caches)));
  }
}

void Scene::write_back_everything() {
  for (const Member& member : members_) {
    member.host->write_back_everything();
  }
}

void Scene::boot(Member& member) {
  member.is_asked_to_end = member.is_healthy = member.is_checked = false;
  member.host->set_restart_delay(kRestartDelay);
  const auto aborts =
      std::ranges::count(run_.world().aborts(), member.host->name(), &simnet::Abort::host);
  if (aborts > 0 && member.service.role != Role::server && !member.code) {
    end_for_good(member, 128);  // the abort is the finding
  }
  if (aborts >= kOften && run_.is_before_faults()) {
    run_.finish();  // the first is the finding, and it would only go on crashing
  }
  start(member);
}

void Scene::start(Member& member) {
  const auto guest = member.guest.lock();
  update_soon();
  if (!guest || *guest || !member.may_start || member.code) {
    return;
  }
  if (member.starts == 0) {
    run_.announce("starting " + member.host->name());
  }
  member.lines = {};
  member.started = run_.world().now();
  member.has_used_network = false;
  if (member.starts++ == 0 && member.service.role == Role::client && observed_ != nullptr) {
    observed_->first_client = observed_->first_client.value_or(run_.world().now());
  }
  try {
    *guest = guests::start_program(*member.host, program_of(member));
    member.disk_changes_before = changes_of(member.host->disk());
  } catch (const std::runtime_error& error) {
    const std::string why = " cannot start: " + run_.cleaned(error.what());
    if (observed_ != nullptr && observed_->cannot_start.empty()) {
      observed_->cannot_start = member.service.place + ": " + member.service.name + why;
    }
    member.code = 127;
    run_.violated(kAllStart, member.host->name() + why);
    run_.finish();
  }
}

guests::Program Scene::program_of(Member& member) {
  const Service& service = member.service;
  const auto on_exit = [this, &member](simnet::Host&, int code) { this->on_exit(member, code); };
  const auto keep_line = [this, &member](simnet::Host&, const std::string& line) {
    member.lines.add(run_.cleaned(line));
  };
  guests::Program program = service.is_bank
                                ? trial::bank_program(run_, *member.host, terminal::this_program(),
                                                      service.program.arguments)
                                : trial::told(run_, service.program, keep_line, keep_line);
  program.on_exit = [on_exit, tell = std::move(program.on_exit)](simnet::Host& host, int code) {
    tell(host, code);
    on_exit(host, code);
  };
  program.on_terminate = [&member](simnet::Host&) { member.is_asked_to_end = true; };
  program.on_network_use = [this, &member](simnet::Host&) {
    member.has_used_network = true;
    if (member.service.is_bank && observed_ != nullptr) {
      observed_->bank_was_called = true;
    }
  };
  if (!service.is_bank) {
    program.environment->insert(
        program.environment->begin(),
        "HOSTNAME=" + (program.hostname.empty() ? member.host->name() : program.hostname));
    program.on_real_file = [this](const std::string& path) { opened_.insert(path); };
    reports_.connect(service, program);
  }
  return program;
}

// As in a container, all processes end with the first one.
void Scene::on_exit(Member& member, int code) {
  const Service& service = member.service;
  const bool restarts = service.role == Role::server && member.restarts < service.most_restarts &&
                        (service.restart == guests::Restart::always ||
                         (service.restart == guests::Restart::on_failure && code != 0));
  if (!member.is_asked_to_end && code != 0) {
    note_failure(member, code, restarts);
  } else {
    member.crash_loop = CrashLoop(project_.grace);
  }
  if (!member.is_asked_to_end && restarts) {
    ++member.restarts;
    member.host->request_stop("");
    return;
  }
  member.host->exit();
  if (!member.is_asked_to_end) {
    on_ended(member, code);
  }
}

void Scene::note_failure(Member& member, int code, bool restarts) {
  const std::string& name = member.host->name();
  const simnet::Time now = run_.world().now();
  const std::string reason = member.lines.reason();
  const std::string what = fmt::format("{} ends with code {}{}", name, code,
                                       reason.empty() ? "" : ", after \"" + reason + "\"");
  member.failed_at = now;
  member.failure = what + run_.gaps_of(name, member.started, now);
  // Without words, the code is all that tells one failure from another.
  member.signature = member.service.name + ": " +
                     (reason.empty() ? std::to_string(code) : fuzz::signature_of(reason));
  if (member.service.role != Role::server || !run_.is_before_faults() || run_.is_finished()) {
    return;
  }
  CrashLoop& loop = member.crash_loop;
  const bool has_changed_disk = changes_of(member.host->disk()) != member.disk_changes_before;
  loop.add({member.signature, member.started, now, !member.has_used_network && !has_changed_disk});
  member.host->set_restart_delay(loop.restart_delay());
  const bool is_endless = restarts && loop.is_endless();
  if (is_endless) {
    run_.violated_with_signature(
        kAllStart,
        fmt::format("{}, {} times in a row without any fault{}", what, loop.failures(),
                    run_.gaps_of(name, member.started, now)),
        member.signature);
    run_.finish();
  }
  if (observed_ == nullptr) {
    return;
  }
  if (!restarts && !member.service.health) {
    observed_->failed_servers.push_back(name);
  }
  if (is_endless) {
    observed_->crash_loop = run_.violations().back();
    observed_->on_failure(observed_->crash_loop->what, member.lines.shown());
  } else if (member.restarts == 0 || !restarts) {
    observed_->on_failure(member.failure, restarts ? "" : member.lines.shown());
  }
}

void Scene::end_for_good(Member& member, int code) {
  member.code = code;
  if (member.service.role == Role::client && observed_ != nullptr) {
    observed_->last_client = run_.world().now();
  }
}

void Scene::on_ended(Member& member, int code) {
  const Service& service = member.service;
  end_for_good(member, code);
  if (code != 0 && (service.role != Role::server || service.is_bank)) {
    run_.violated_with_signature(service.name + " must succeed",
                                 member.failure + failed_servers() + recent_gaps_of_servers(),
                                 member.signature + signatures_of_failing_servers());
  } else if (code != 0 && service.health) {
    run_.violated_with_signature(kAllRecover, member.failure + ", and does not restart",
                                 member.signature);
  }
  update_soon();
}

// Those that are down for good, or have ended again and again, may be the cause of a violation.
// Each is a clause that begins with "; ".
std::string Scene::failed_servers() const {
  std::string what;
  for (const Member& member : members_) {
    if (member.service.role == Role::server && !member.service.is_bank && !member.failure.empty() &&
        (member.code.value_or(0) != 0 || member.restarts >= kOften)) {
      what += "; " + member.failure;
    }
  }
  return what;
}

// Part of a signature, because a client fails with the same words whatever stops its server.
std::string Scene::signatures_of_failing_servers() const {
  std::set<std::string> signatures;
  for (const Member& member : members_) {
    const bool fails_again =
        member.restarts >= kOften && run_.world().now() - member.failed_at < trial::Run::kRecent;
    if (member.service.role == Role::server && !member.service.is_bank && !member.failure.empty() &&
        (member.code.value_or(0) != 0 || fails_again)) {
      signatures.insert("; " + member.signature);
    }
  }
  return fmt::format("{}", fmt::join(signatures, ""));
}

std::string Scene::recent_gaps_of_servers() const {
  const simnet::Time now = run_.world().now();
  std::string gaps;
  for (const Member& member : members_) {
    if (member.service.role == Role::server && member.failure.empty()) {
      gaps += run_.gaps_of(member.host->name(), now - trial::Run::kRecent, now);
    }
  }
  return gaps;
}

// The gaps of one replica of the service. Failed replicas are skipped: their message has theirs.
std::string Scene::gaps_of(const std::string& service) const {
  for (const Member& member : members_) {
    if (const std::string gaps =
            run_.gaps_of(member.host->name(), member.started, run_.world().now());
        member.service.name == service && member.failure.empty() && !gaps.empty()) {
      return gaps;
    }
  }
  return {};
}

// `awaited`: the services that may be stuck.
void Scene::report_wait(const std::string& property, const std::string& what,
                        const Words& awaited) {
  std::string suspects = failed_servers();
  for (const std::string& service : awaited) {
    suspects += gaps_of(service);
  }
  run_.violated_with_signature(property, what + suspects,
                               fuzz::signature_of(what) + signatures_of_failing_servers());
}

// Only while somebody waits for the result.
void Scene::check_health(Member& member) {
  if (std::exchange(member.is_checked, true)) {
    return;
  }
  const HealthCheck& health = *member.service.health;
  const auto on_end = [this, &member](int code, const std::string& output) {
    member.is_checked = false;
    member.is_healthy = code == 0;
    const bool is_first = member.last_check.empty();
    member.last_check = fmt::format(" (its check ends with code {}: {})", code,
                                    run_.cleaned(output.substr(0, output.find('\n'))));
    if (constexpr int kNotFound = 127; code == kNotFound && is_first && observed_ != nullptr) {
      observed_->on_failure(member.host->name() + " cannot run its healthcheck" + member.last_check,
                            "");
    }
    if (member.is_healthy) {
      run_.tell(*member.host, "is healthy");
    }
    update_soon();
  };
  run_.world().at(run_.world().now() + health.interval, [&health, weak = member.guest, on_end] {
    if (const auto guest = weak.lock(); guest && *guest) {
      (*guest)->execute(health.command, health.timeout, on_end);
    }
  });
}

std::string Scene::obstacle(Member& member, Condition condition) {
  const std::string& name = member.host->name();
  if (condition == Condition::completed) {
    return member.code == 0 ? "" : name + " to end with code 0";
  }
  if (member.starts == 0) {
    return name + " to start";
  }
  if (condition == Condition::started || !member.service.health ||
      (member.is_healthy && member.host->up())) {
    return "";
  }
  check_health(member);
  return name + " to be healthy" + member.last_check;
}

std::string Scene::obstacle(const Member& dependent) {
  std::string first;
  for (Member& other : members_) {
    if (const auto wanted = dependent.service.depends_on.find(other.service.name);
        wanted != dependent.service.depends_on.end()) {
      const std::string why = obstacle(other, wanted->second);
      if (!why.empty() && other.code && !run_.is_finished()) {
        run_.finish();  // it would wait for ever
      }
      first = first.empty() ? why : first;
    }
  }
  return first;
}

bool Scene::have_ended(Role role) const {
  return std::ranges::all_of(members_, [role](const Member& member) {
    return member.service.role != role || member.code;
  });
}

void Scene::calm_begins() {
  is_calm_ = true;
  for (Member& member : members_) {
    member.is_healthy = false;
  }
  update_soon();
}

// Waits until all servers run and are healthy.
void Scene::settle() {
  bool is_ready = true;
  for (Member& member : members_) {
    if (member.service.role == Role::server && !member.code) {
      is_ready = obstacle(member, Condition::healthy).empty() && is_ready;
    }
  }
  if (is_ready && !std::exchange(is_settling_, true)) {
    run_.world().at(run_.world().now() + kSettling, [this] {
      is_settled_ = true;
      update();
    });
  }
}

void Scene::update_soon() {
  run_.world().at(run_.world().now(), [this] { update(); });
}

void Scene::update() {
  if (is_calm_ && !is_settling_ && have_ended(Role::client)) {
    settle();
  }
  for (Member& member : members_) {
    if (member.may_start || (member.service.role == Role::final && !is_settled_) ||
        !obstacle(member).empty()) {
      continue;
    }
    member.may_start = true;
    if (member.host->up()) {
      const auto work = [this, &member] { start(member); };
      member.host->context().schedule(run_.world().now(),
                                      std::make_unique<simnet::FunctionTask<decltype(work)>>(work));
    }
  }
  if (is_settled_ && have_ended(Role::final)) {
    run_.finish();
  }
}

void Scene::end() {
  if (observed_ != nullptr) {
    observed_->setup = reports_.setup_at;
    observed_->assertions = reports_.assertions.size();
  }
  reports_.judge_history();
  const bool is_blocked = run_.is_finished();
  for (Member& member : members_) {
    const std::string& name = member.host->name();
    if (!run_.violations().empty()) {
      return;  // the rest would follow from that
    }
    const std::string why = member.may_start ? "" : obstacle(member);
    if (!why.empty() && (member.service.role != Role::final || is_settled_)) {
      Words awaited;
      for (const auto& [service, condition] : member.service.depends_on) {
        awaited.push_back(service);
      }
      report_wait(kAllStart, name + " still waits for " + why, awaited);
    } else if (!is_blocked && member.service.role != Role::server && member.may_start &&
               !member.code) {
      report_wait(member.service.name + " must end",
                  fmt::format("{} still runs {} s after the faults (`grace` of x-drawproof)", name,
                              project_.grace.count()),
                  {member.service.name});
    }
  }
  for (Member& member : members_) {
    const bool matters = !is_settling_ && member.service.role == Role::server && !member.code;
    if (const std::string why = matters ? obstacle(member, Condition::healthy) : "";
        !why.empty() && run_.violations().empty()) {
      report_wait(kAllRecover, "the run still waits for " + why, {member.service.name});
    }
  }
  if (!have_ended(Role::final) && run_.violations().empty() && run_.world().aborts().empty()) {
    run_.violated(kAllStart, "`grace` is over before the final services have run");
  }
}

faults::Json Scene::files() const { return hashes_of(project_, opened_); }

}  // namespace compose
