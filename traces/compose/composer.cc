#include "traces/compose/composer.h"

#include <algorithm>
#include <csignal>

#include "traces/compose/side_process.h"

namespace compose {
namespace {

using CommandKind = TestCommand::Kind;

bool is_driver(CommandKind kind) {
  return kind == CommandKind::parallel || kind == CommandKind::serial ||
         kind == CommandKind::singleton;
}

std::function<bool(CommandKind)> only(CommandKind wanted) {
  return [wanted](CommandKind kind) { return kind == wanted; };
}

}  // namespace

Composer::Composer(trial::Run& run, Replicas& replicas, QuietPeriods& quiet,
                   std::function<void()> on_progress)
    : run_(run), replicas_(replicas), quiet_(quiet), on_progress_(std::move(on_progress)) {}

std::size_t Composer::below(std::size_t end) const {
  return replicas_.front().host->random("composer") % end;
}

std::vector<Composer::Choice> Composer::commands_of(
    const std::function<bool(Kind)>& is_wanted) const {
  std::vector<Choice> choices;
  for (const Replica& replica : replicas_) {
    for (const TestCommand& command : replica.service.test_commands) {
      if (command.template_name == template_name_ && is_wanted(command.kind)) {
        choices.push_back({.replica = &replica, .command = &command});
      }
    }
  }
  return choices;
}

bool Composer::has(Kind kind) const { return !commands_of(only(kind)).empty(); }

std::size_t Composer::count_running(const std::function<bool(Kind)>& is_counted) const {
  return static_cast<std::size_t>(std::ranges::count_if(
      running_, [&](const auto& it) { return is_counted(it.second.choice.command->kind); }));
}

// It chooses a moment later, because until then the random numbers are those of the start-up, which
// many seeds share.
void Composer::begin() {
  const auto has_commands = [](const Replica& it) { return !it.service.test_commands.empty(); };
  if (has_begun() || std::ranges::none_of(replicas_, has_commands)) {
    return;
  }
  phase_ = Phase::first;
  quiet_.set_quiet(true);
  run_.world().at(run_.world().now() + simnet::Duration(1), [this] {
    choose_template();
    quiet_.set_quiet(has(Kind::first));
    drive();
  });
}

void Composer::choose_template() {
  std::set<std::string> names;
  for (const Replica& replica : replicas_) {
    for (const TestCommand& command : replica.service.test_commands) {
      names.insert(command.template_name);
    }
  }
  template_name_ = *std::next(names.begin(), static_cast<std::ptrdiff_t>(below(names.size())));
  is_singleton_ =
      has(Kind::singleton) && (below(2) == 0 || (!has(Kind::parallel) && !has(Kind::serial)));
}

// False: no command is of that kind, or the machine of the chosen one does not run.
bool Composer::start_one(const std::function<bool(Kind)>& is_wanted) {
  const std::vector<Choice> choices = commands_of(is_wanted);
  if (choices.empty()) {
    return false;
  }
  const Choice choice = choices[below(choices.size())];
  std::function<void()> kill = start_side_process(
      run_, *choice.replica, choice.command->title(), {.words = {choice.command->path()}},
      std::bind_front(&Composer::on_end, this, ++started_));
  if (!kill) {
    return false;
  }
  running_.emplace(started_, Running{.choice = choice, .kill = std::move(kill)});
  has_driven_ = has_driven_ || is_driver(choice.command->kind);
  return true;
}

// Any fault that kills a process does so with SIGKILL.
void Composer::on_end(std::uint64_t number, int code, const std::optional<Failure>& failure) {
  const auto ended = running_.extract(number);
  if (!ended) {
    return;
  }
  const TestCommand& command = *ended.mapped().choice.command;
  const bool was_killed =
      code == 128 + SIGKILL && phase_ != Phase::checking && !run_.is_before_faults();
  has_lost_driver_ = has_lost_driver_ || (was_killed && is_driver(command.kind));
  if (failure && !was_killed) {
    run_.violated_with_signature(run_.cleaned(command.title()) + " must succeed", failure->what,
                                 failure->signature);
  }
  if (command.kind == Kind::first) {
    run_.world().at(run_.world().now(), [this] { begin_driving(); });
  }
  on_progress_();
}

// Makes the writes of the `first_` command durable, as a real set-up's are before any fault.
void Composer::begin_driving() {
  for (const Replica& replica : replicas_) {
    replica.host->write_back_everything();
  }
  quiet_.set_quiet(false);
  if (phase_ == Phase::first) {
    phase_ = Phase::driving;
    drive();
  }
}

bool Composer::may_start(Kind kind) const {
  constexpr std::size_t kMostDrivers = 4;
  constexpr std::size_t kMostChecks = 2;
  switch (kind) {
    case Kind::singleton:
      return is_singleton_ && !has_driven_;
    case Kind::parallel:
      return !is_singleton_ && count_running(only(Kind::serial)) == 0 &&
             count_running(is_driver) < kMostDrivers;
    case Kind::serial:
      return !is_singleton_ && count_running(is_driver) == 0;
    case Kind::anytime:
      return count_running(only(Kind::anytime)) < kMostChecks;
    default:
      return false;
  }
}

// Half of the pauses are short, so that even quick commands overlap.
void Composer::drive() {
  constexpr std::size_t kShortPause_us = 2000;
  constexpr std::size_t kLongPause_us = 6'000'000;
  if (phase_ == Phase::first && !has(Kind::first)) {
    phase_ = Phase::driving;
  }
  if (phase_ == Phase::driving) {
    start_one(std::bind_front(&Composer::may_start, this));
  } else if (phase_ != Phase::first || start_one(only(Kind::first))) {
    return;
  }
  const std::chrono::microseconds pause(1 + below(below(2) == 0 ? kShortPause_us : kLongPause_us));
  run_.world().at(run_.world().now() + pause, [this] { drive(); });
}

void Composer::replica_stops(const Replica& replica) {
  std::erase_if(running_, [&](const auto& it) {
    const Choice& choice = it.second.choice;
    if (choice.replica != &replica) {
      return false;
    }
    has_lost_driver_ = has_lost_driver_ || is_driver(choice.command->kind);
    if (choice.command->kind == Kind::first) {
      run_.world().at(run_.world().now(), [this] { drive(); });
    }
    return true;
  });
}

void Composer::kill_all() {
  for (const auto& [number, running] : std::exchange(running_, {})) {
    running.kill();
  }
}

void Composer::faults_end() {
  const bool was_driving = phase_ == Phase::driving;
  if (!has_begun()) {
    return;
  }
  phase_ = Phase::draining;
  if (was_driving && has(Kind::eventually) &&
      (!has(Kind::finally) || has_lost_driver_ || below(2) == 0)) {
    check_ = Kind::eventually;
    kill_all();
  }
}

bool Composer::have_drivers_ended() const {
  return count_running([](Kind kind) { return kind != Kind::anytime; }) == 0;
}

void Composer::check() {
  if (phase_ != Phase::draining) {
    return;
  }
  phase_ = Phase::checking;
  kill_all();
  if (check_ == Kind::eventually || !has_lost_driver_) {
    start_one(only(check_));
  }
}

void Composer::end() {
  for (const auto& [number, running] : running_) {
    const std::string title = run_.cleaned(running.choice.command->title());
    if (run_.violations().empty() && running.choice.command->kind != Kind::anytime) {
      run_.violated(title + " must end", running.choice.replica->host->name() + ": " + title +
                                             " still runs when `grace` of x-drawproof is over");
    }
  }
}

}  // namespace compose
