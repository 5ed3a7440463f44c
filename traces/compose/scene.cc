#include "traces/compose/scene.h"

#include <algorithm>

#include "traces/compose/files.h"
#include "traces/terminal/this_program.h"
#include "traces/text.h"
#include "traces/trial/bank.h"
#include "traces/writer.h"

namespace compose {
namespace {

// Between the end of faults and clients, and the final services.
constexpr simnet::Duration kSettling = std::chrono::seconds(5);
constexpr const char* kAllStart = "every service starts";
constexpr const char* kAllRecover = "every server recovers";

}  // namespace

Scene::Scene(trial::Run& run, const Project& project, const std::set<std::string>& expected,
             Times* times)
    : run_(run), project_(project), times_(times), reports_(run, project, expected) {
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
    Member& member = members_.emplace_back(Member{service});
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
  }
}

void Scene::boot(Member& member) {
  member.is_asked_to_end = member.is_healthy = member.is_checked = false;
  const bool has_aborted =
      std::ranges::count(run_.world().aborts(), member.host->name(), &simnet::Abort::host) != 0;
  if (has_aborted && member.service.role != Role::server && !member.code) {
    member.code = 128;  // the abort is the finding
  }
  start(member);
}

void Scene::start(Member& member) {
  const auto guest = member.guest.lock();
  update_soon();
  if (!guest || *guest || !member.may_start || member.code) {
    return;
  }
  if (member.starts++ == 0 && member.service.role == Role::client && times_ != nullptr) {
    times_->first_client = times_->first_client.value_or(run_.world().now());
  }
  try {
    *guest = guests::start_program(*member.host, program_of(member));
  } catch (const std::runtime_error& error) {
    if (times_ != nullptr && times_->cannot_start.empty()) {
      times_->cannot_start =
          member.service.place + ": " + member.service.name + " cannot start: " + error.what();
    }
    member.code = 127;
    run_.violated(kAllStart, member.host->name() + " cannot start: " + error.what());
    run_.finish();
  }
}

guests::Program Scene::program_of(Member& member) {
  const Service& service = member.service;
  const auto on_exit = [this, &member](simnet::Host&, int code) { this->on_exit(member, code); };
  guests::Program program =
      service.is_bank
          ? trial::bank_program(run_, *member.host, terminal::this_program(),
                                service.program.arguments)
          : trial::told(run_, service.program, [&member](simnet::Host&, const std::string& line) {
              member.last_line = line.empty() ? member.last_line : line;
            });
  program.on_exit = [on_exit, tell = std::move(program.on_exit)](simnet::Host& host, int code) {
    tell(host, code);
    on_exit(host, code);
  };
  program.on_terminate = [&member](simnet::Host&) { member.is_asked_to_end = true; };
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
  if (!member.is_asked_to_end && code != 0) {
    member.failure =
        fmt::format("{} ends with code {}{}", member.host->name(), code,
                    member.last_line.empty() ? "" : ", after \"" + member.last_line + "\"");
    if (times_ != nullptr && service.role == Role::server && member.restarts == 0) {
      times_->notes.push_back(traces::legible(member.failure));
    }
  }
  const bool restarts = service.role == Role::server && member.restarts < service.most_restarts &&
                        (service.restart == guests::Restart::always ||
                         (service.restart == guests::Restart::on_failure && code != 0));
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

void Scene::on_ended(Member& member, int code) {
  const Service& service = member.service;
  member.code = code;
  if (service.role == Role::client && times_ != nullptr) {
    times_->last_client = run_.world().now();
  }
  if (code != 0 && (service.role != Role::server || service.is_bank)) {
    run_.violated(service.name + " must succeed", with_failed_servers(member.failure));
  } else if (code != 0 && service.health) {
    run_.violated(kAllRecover, member.failure + ", and does not restart");
  }
  update_soon();
}

// Those that are down for good, or have ended again and again, may be the cause.
std::string Scene::with_failed_servers(std::string what) const {
  constexpr std::uint64_t kOften = 3;
  for (const Member& member : members_) {
    if (member.service.role == Role::server && !member.service.is_bank && !member.failure.empty() &&
        (member.code.value_or(0) != 0 || member.restarts >= kOften)) {
      what += "; " + member.failure;
    }
  }
  return what;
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
    member.last_check = fmt::format(" (its check ends with code {}: {})", code,
                                    output.substr(0, output.find('\n')));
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
  if (times_ != nullptr) {
    times_->setup = reports_.setup_at;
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
      run_.violated(kAllStart, with_failed_servers(name + " still waits for " + why));
    } else if (!is_blocked && member.service.role != Role::server && member.may_start &&
               !member.code) {
      run_.violated(member.service.name + " must end",
                    with_failed_servers(
                        fmt::format("{} still runs {} s after the faults (`grace` of x-drawproof)",
                                    name, project_.grace.count())));
    }
  }
  for (Member& member : members_) {
    const bool matters = !is_settling_ && member.service.role == Role::server && !member.code;
    if (const std::string why = matters ? obstacle(member, Condition::healthy) : "";
        !why.empty() && run_.violations().empty()) {
      run_.violated(kAllRecover, with_failed_servers("the run still waits for " + why));
    }
  }
  if (!have_ended(Role::final) && run_.violations().empty() && run_.world().aborts().empty()) {
    run_.violated(kAllStart, "`grace` is over before the final services have run");
  }
}

faults::Json Scene::files() const { return hashes_of(project_, opened_); }

}  // namespace compose
