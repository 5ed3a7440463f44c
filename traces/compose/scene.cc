#include "traces/compose/scene.h"

#include <algorithm>
#include <utility>

#include "properties/engine/trace/writer.h"
#include "properties/rows/subject.h"
#include "system/text/text.h"
#include "traces/compose/compose.h"
#include "traces/compose/failures.h"
#include "traces/compose/files.h"
#include "traces/compose/lost_check.h"
#include "traces/compose/places.h"
#include "traces/compose/project/caches.h"
#include "traces/compose/side_process.h"
#include "traces/compose/unseen.h"
#include "traces/compose/workload.h"

namespace compose {
namespace {

constexpr simnet::Duration kRestartDelay = std::chrono::seconds(1);

// Grows when a file is written or made.
std::uint64_t changes_of(const simnet::Disk& disk) {
  return disk.stats().writes + disk.files().size();
}

std::uint64_t disk_changes_of_servers(const Replicas& replicas) {
  std::uint64_t changes = 0;
  for (const Replica& replica : replicas) {
    if (const simnet::Disk* const disk = replica.host->used_disk();
        disk != nullptr && replica.service.role == Role::server) {
      changes += disk->stats().writes;
    }
  }
  return changes;
}

bool restarts_after(int code, const Replica& server) {
  const Service& service = server.service;
  return server.restarts < service.most_restarts &&
         (service.restart == guests::Restart::always ||
          (service.restart == guests::Restart::on_failure && code != 0));
}

}  // namespace

Scene::Scene(trial::Run& run, const Project& project, const ScenePlan& plan, Observed* observed)
    : run_(run),
      project_(project),
      plan_(plan),
      observed_(observed),
      reports_(run, project, plan.expected),
      head_start_(run),
      containers_(run, project, replicas_, plan.declined_tls,
                  {.reports = reports_,
                   .head_start = head_start_,
                   .quiet = quiet_,
                   .retries = retries_,
                   .observed = observed}),
      order_(run, replicas_, composer_, head_start_, observed,
             {.start = [this](Replica& replica) { start(replica); },
              .on_clients_could_start = [this] { write_back_everything(); },
              .on_settled = std::bind_front(&Scene::on_settled, this)}) {
  run.world().set_date(project.date.value_or(simnet::kUsualDate));
  // All that is written before the faults begin is made durable: a real set-up is long past then.
  if (run.is_starting_up()) {
    reports_.on_setup = [this] { run_.ready(); };
  } else if (plan.awaits_setup) {
    await_setup();
  } else if (plan.faults_from > simnet::Time()) {
    run.world().at(plan.faults_from - simnet::Duration(1), [this] { write_back_everything(); });
  }
  for (const Service& service : project.services) {
    add(service);
  }
  containers_.set_up_network();
  reports_.after_setup = [this] {
    if (!run_.is_starting_up() && !order_.is_calm()) {
      composer_.begin();
    }
  };
  order_.update_soon();
}

// All machines run from the beginning, so that faults can strike them. Their programs start later.
void Scene::add(const Service& service) {
  for (const std::string& name : service.machines) {
    Replica& replica = replicas_.emplace_back(Replica{service, CrashLoop(project_.grace)});
    const auto program = [this, &replica](simnet::Host&) {
      const auto guest = std::make_shared<std::shared_ptr<guests::Started>>();
      replica.guest = guest;
      boot(replica);
      return guest;
    };
    replica.host = &run_.add({.name = name,
                              .program = program,
                              .client = service.role != Role::server,
                              .standing = {.keeps = true},
                              .kinds = service.faults,
                              .is_final_check = service.role == Role::final,
                              .is_provider = service.is_bank});
    replica.host->enable_write_back();
    simnet::DiskOptions disk = replica.host->disk().options();
    disk.sector_writes = simnet::SectorWrites::atomic;
    replica.host->disk().set_options(disk);
    replica.host->disk().keep_content_of(std::bind_front(is_cache, std::cref(service.caches)));
  }
}

void Scene::attach(const trial::Facilities& facilities) {
  checks_.emplace(run_, project_, containers_.bank_watch().records(), facilities, is_first_run());
  calls_ = &facilities.watch.live().calls();
  if (const std::string lost = lost_check(project_, facilities.recipe); !lost.empty()) {
    blind_spots_.insert(
        {.kind = traces::BlindSpot::Kind::other,
         .subject = fmt::format("the project no longer has the check \"{}\"", lost)});
  }
}

ClientRetries::Circumstances Scene::circumstances() const {
  if (!checks_) {
    return {};
  }
  return {.seed = checks_->seed(),
          .is_serial_run = checks_->is_serial_run(),
          .requests = &checks_->requests(),
          .calm_since = calm_since_};
}

void Scene::between_events() {
  if (checks_) {
    checks_->between_events(has_started_a_client_);
  }
}

void Scene::on_settled(simnet::Time since, std::function<void()> then) {
  // A client with a time limit has left, and its request may still hang.
  if (liveness_.unanswered_request() != nullptr &&
      run_.world().now() < *calm_since_ + (project_.grace / 2)) {
    run_.world().at(run_.world().now() + std::chrono::seconds(1),
                    [this, since, then = std::move(then)] { on_settled(since, then); });
  } else if (checks_) {
    checks_->judge_rows(since, std::move(then));
  } else {
    then();
  }
}

void Scene::write_back_everything() {
  for (const Replica& replica : replicas_) {
    replica.host->write_back_everything();
  }
}

void Scene::await_setup() {
  run_.hold_faults(true);
  reports_.on_setup = [this] {
    run_.world().at(run_.world().now(), [this] { write_back_everything(); });
  };
}

// Without its head start, a server would have written that while faults strike.
void Scene::start_up_ends() {
  for (const Replica& replica : replicas_) {
    if (!head_start_.is_ahead(replica.host->id()) || reports_.setup_at) {
      replica.host->write_back_everything();
    }
  }
}

void Scene::seed_begins() {
  start_up_ended_ = run_.world().now();
  head_start_.clients_start();
  quiet_.apply_soon();
  if (reports_.setup_at) {
    composer_.begin();
  }
  if (plan_.awaits_setup && !reports_.setup_at) {
    await_setup();
  }
  run_.world().at(run_.world().now() + simnet::Duration(1), [this] {
    for (const Replica& replica : replicas_) {
      if (const auto guest = replica.guest.lock(); guest && *guest) {
        (*guest)->redraw_scheduling();
      }
    }
    order_.update();
  });
}

void Scene::calm_begins() {
  order_.calm_begins();
  calm_since_ = run_.world().now();
  if (checks_ && !checks_->is_serial_run()) {  // a serial run delays requests on purpose
    liveness_.watch_requests(checks_->requests());
  }
  run_.world().at(*calm_since_ + (project_.grace / 2), [this] {
    liveness_.check_responses();
    stop_excused_clients();
  });
}

// A client without a time limit waits for ever for a server that has lost power.
void Scene::stop_excused_clients() {
  for (Replica& replica : replicas_) {
    if (replica.starts == 0 || replica.code || !retries_.may_be_stopped(replica)) {
      continue;
    }
    blind_spots_.insert(
        {.kind = traces::BlindSpot::Kind::stopped_client, .services = {replica.service.name}});
    const auto stop = [this, &replica] {
      run_.tell(*replica.host, "is stopped, because it still runs long after the faults");
      replica.is_asked_to_end = true;
      replica.host->exit();
      replica.has_given_up = true;
      end_for_good(replica, 128);
      order_.update_soon();
    };
    replica.host->context().schedule(run_.world().now(),
                                     std::make_unique<simnet::FunctionTask<decltype(stop)>>(stop));
  }
}

void Scene::boot(Replica& replica) {
  replica.is_asked_to_end = replica.is_healthy = replica.is_checked = false;
  replica.runs_hooks = false;
  composer_.replica_stops(replica);
  replica.host->set_restart_delay(kRestartDelay);
  const auto aborts =
      std::ranges::count(run_.world().aborts(), replica.host->name(), &simnet::Abort::host);
  if (aborts > 0 && replica.service.role != Role::server && !replica.code) {
    end_for_good(replica, 128);  // the abort is the finding
  }
  if (std::cmp_greater_equal(aborts, kRepeatedFailures) && run_.is_before_faults()) {
    run_.finish();  // the first is the finding, and it would only go on crashing
  }
  start(replica);
}

void Scene::start(Replica& replica) {
  const auto guest = replica.guest.lock();
  order_.update_soon();
  if (!guest || *guest || !replica.may_start || replica.code) {
    return;
  }
  if (replica.starts == 0) {
    run_.announce("starting " + replica.host->name());
  }
  replica.lines = {};
  replica.started = run_.world().now();
  replica.has_used_network = false;
  replica.unknown_host.clear();
  if (replica.starts++ == 0 && replica.service.role == Role::client && observed_ != nullptr &&
      !observed_->first_client) {
    observe_first_client();
  }
  has_started_a_client_ = has_started_a_client_ || replica.service.role == Role::client;
  if (replica.service.role == Role::server) {
    head_start_.server_starts(replica.host->id());
  }
  try {
    const auto exits = [this, &replica](int code) { on_exit(replica, code); };
    *guest = guests::start_program(*replica.host, containers_.program_of(replica, exits));
    replica.disk_changes_before = changes_of(replica.host->disk());
    if (replica.starts == 1) {
      run_hook(replica, 0);
    }
  } catch (const std::runtime_error& error) {
    const std::string why = " cannot start: " + run_.cleaned(error.what());
    if (observed_ != nullptr && observed_->cannot_start.empty()) {
      observed_->cannot_start = replica.service.place + ": " + replica.service.name + why;
    }
    replica.code = 127;
    run_.violated(kAllStart, replica.host->name() + why);
    run_.finish();
  }
}

void Scene::observe_first_client() {
  observed_->first_client = run_.world().now();
  disk_changes_before_clients_ = disk_changes_of_servers(replicas_);
  for (const Replica& replica : replicas_) {
    if (const guests::Started* const guest = guest_of(replica.host->name())) {
      observed_->start_up_calls[replica.service.name] = guest->system_calls();
    }
  }
}

// Compose runs them at `up`, and not when a container restarts.
void Scene::run_hook(Replica& replica, std::size_t index) {
  const auto& hooks = replica.service.post_start;
  const auto on_end = [this, &replica, index](int /*code*/, const std::optional<Failure>& failure) {
    if (failure && run_.is_before_faults()) {
      report(run_, replicas_, kAllStart, *failure);
      run_.finish();
    } else {
      run_hook(replica, index + 1);
    }
    order_.update_soon();
  };
  replica.runs_hooks = index < hooks.size() &&
                       start_side_process(run_, replica, fmt::format("post_start {}", index + 1),
                                          hooks[index], on_end);
}

// As in a container, all processes end with the first one.
void Scene::on_exit(Replica& replica, int code) {
  head_start_.server_ends(replica.host->id());
  composer_.replica_stops(replica);
  replica.runs_hooks = false;
  const Service& service = replica.service;
  const std::optional<simnet::Duration> pause =
      code != 0 && !replica.is_asked_to_end ? retries_.pause_before_restart(replica) : std::nullopt;
  const bool restarts =
      service.role == Role::server ? restarts_after(code, replica) : pause.has_value();
  if (pause) {
    replica.host->set_restart_delay(*pause);
  }
  if (!replica.is_asked_to_end && code != 0) {
    note_failure(replica, code, restarts);
  } else {
    replica.crash_loop.clear();
  }
  if (!replica.is_asked_to_end && restarts) {
    ++replica.restarts;
    replica.host->request_stop("");
    return;
  }
  replica.host->exit();
  if (!replica.is_asked_to_end) {
    on_ended(replica, code);
  }
}

void Scene::note_failure(Replica& replica, int code, bool restarts) {
  const std::string& name = replica.host->name();
  const simnet::Time now = run_.world().now();
  const Failure exit = exit_of(replica, code);
  const std::string gaps = gaps_of(run_, replica);
  replica.failed_at = now;
  replica.failure = Failure{exit.what + gaps, exit.signature};
  // After the faults, StartOrder waits for the crash loop of a server without a healthcheck to end.
  const bool is_awaited = order_.is_calm() && !replica.service.health;
  if (replica.service.role != Role::server || run_.is_finished() ||
      !(run_.is_before_faults() || is_awaited)) {
    return;
  }
  CrashLoop& loop = replica.crash_loop;
  const bool has_changed_disk = changes_of(replica.host->disk()) != replica.disk_changes_before;
  loop.add({exit.signature, replica.started, now, !replica.has_used_network && !has_changed_disk});
  replica.host->set_restart_delay(loop.restart_delay());
  if (!run_.is_before_faults()) {
    return;
  }
  const bool is_endless = restarts && loop.is_endless();
  if (is_endless) {
    report(
        run_, replicas_, kAllStart,
        {fmt::format("{}, {} times in a row without any fault{}", exit.what, loop.failures(), gaps),
         exit.signature});
    run_.finish();
  }
  if (observed_ == nullptr) {
    return;
  }
  if (!restarts && !replica.service.health) {
    observed_->failed_servers.push_back(name);
  }
  if (is_endless) {
    observed_->crash_loop = run_.violations().back();
    observed_->on_failure(observed_->crash_loop->what, replica.lines.shown());
  } else if (replica.restarts == 0 || !restarts) {
    observed_->on_failure(exit.what + gaps, restarts ? "" : replica.lines.shown());
  }
}

void Scene::end_for_good(Replica& replica, int code) {
  replica.code = code;
  if (replica.service.role == Role::client && observed_ != nullptr) {
    observed_->last_client = run_.world().now();
  }
}

void Scene::on_ended(Replica& replica, int code) {
  const Service& service = replica.service;
  end_for_good(replica, code);
  if (code != 0 && replica.failure) {
    const Failure& failure = *replica.failure;
    if (retries_.is_excused(replica)) {
      replica.has_given_up = true;
      run_.tell(*replica.host, "gives up, which is no failure: the checks decide");
      has_excused_a_check_ = has_excused_a_check_ || service.has_default_retries;
    } else if (service.role != Role::server || service.is_bank) {
      if (is_first_run() && service.role == Role::client && run_.violations().empty()) {
        observed_->cannot_start = set_up_error_of(replica, retries_.experience_of(replica), run_);
      }
      report(run_, replicas_, service.name + " must succeed",
             with_causes(failure, run_, replicas_));
    } else if (service.health) {
      const std::string what = exit_of(replica, code).what + ", and does not restart";
      report(run_, replicas_, kAllRecover, {what + gaps_of(run_, replica), failure.signature});
    }
  }
  order_.update_soon();
}

bool Scene::checks_itself() const {
  return !reports_.assertions.empty() || composer_.has_begun() || project_.history;
}

void Scene::end() {
  if (observed_ != nullptr) {
    observed_->setup = reports_.setup_at;
    observed_->assertions = reports_.assertions;
    observed_->has_run_templates = composer_.has_begun();
  }
  reports_.judge_history();
  const bool is_blocked = run_.is_finished();
  if (!is_blocked) {
    composer_.end();
  }
  liveness_.check_services(is_blocked);
  if (checks_) {
    checks_->end();
    liveness_.check_stopped_servers(*calls_);
  }
  if (has_excused_a_check_ && !containers_.bank_watch().has_seen_a_charge() &&
      !checks_state(project_, replicas_, checks_itself())) {
    blind_spots_.insert({.kind = traces::BlindSpot::Kind::no_check});
  }
  if (is_first_run() && checks_) {
    observed_->of_workload = blind_spots_of(
        {.project = project_,
         .replicas = replicas_,
         .calls = *calls_,
         .from = observed_->first_client.value_or(simnet::Time()),
         .changes = checks_->changes(),
         .has_charges = containers_.bank_watch().has_seen_a_charge(),
         .has_changed_a_disk = disk_changes_of_servers(replicas_) != disk_changes_before_clients_,
         .checks_itself = checks_itself()},
        run_);
    if (observed_->cannot_start.empty()) {
      observed_->cannot_start = call_across_networks(replicas_, *calls_);
    }
  }
  // A client that has failed may be why the checks find no database, so its failure is shown.
  const bool has_failed_earlier = !run_.violations().empty() &&
                                  run_.violations().front().property != kChecksCanRun &&
                                  run_.violations().front().property != kDatabaseSurvives;
  if (checks_ && observed_ != nullptr && !(has_failed_earlier && checks_->lacks_database())) {
    observed_->check_error = checks_->error();
    if (checks_->lacks_database()) {
      observed_->check_error +=
          ". To see what the services print, leave this key out and run `test --seed 1 "
          "--no-faults`";
    }
  }
}

faults::Json Scene::files() const { return hashes_of(project_, containers_.opened_files()); }

faults::Json Scene::notes() const {
  faults::Json notes;
  if (!reports_.first_failure.is_null()) {
    notes[kAssertionMember] = reports_.first_failure;
  }
  if (!containers_.bank_watch().double_payer().empty()) {
    notes[kPayerMember] = containers_.bank_watch().double_payer();
  } else if (checks_ && !checks_->double_payer().empty()) {
    notes[kPayerMember] = checks_->double_payer();
  }
  if (checks_ && !checks_->subject().is_null()) {
    notes[rows::kSubjectMember] = checks_->subject();
  }
  if (checks_ && checks_->linger() > std::chrono::seconds()) {
    notes[kLingerMember] = static_cast<std::uint64_t>(checks_->linger().count());
  }
  return notes;
}

traces::BlindSpots Scene::review(const std::vector<calls::Call>& calls) {
  if (observed_ != nullptr) {
    observed_->encrypted_links = containers_.database_tls().encrypted();
    observed_->needed_tls = containers_.database_tls().needed(calls);
    observed_->unknown_parameters = containers_.bank_watch().unknown_parameters();
    observed_->has_seen_a_charge = containers_.bank_watch().has_seen_a_charge();
    observed_->has_judged_all_charges = containers_.bank_watch().has_judged_all_charges();
  }
  traces::BlindSpots spots = containers_.bank_watch().blind_spots();
  traces::add(spots, undecoded_connections(replicas_, calls, start_up_ended_));
  traces::add(spots, spared_files(replicas_, run_));
  traces::add(spots, blind_spots_);
  if (checks_) {
    traces::add(spots, checks_->blind_spots());
  }
  return spots;
}

guests::Started* Scene::guest_of(const std::string& machine) {
  for (const Replica& replica : replicas_) {
    if (const auto guest = replica.guest.lock(); guest && replica.host->name() == machine) {
      return guest->get();
    }
  }
  return nullptr;
}

}  // namespace compose
