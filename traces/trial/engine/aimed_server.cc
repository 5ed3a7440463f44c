// The worker sends the task to the run, which answers with its result. Before that, the run may ask
// for reference runs. A run that ends without a result has declined the task.
#include "traces/trial/engine/aimed_server.h"

#include <unistd.h>

#include <csignal>
#include <cstdlib>

#include "properties/engine/processes/apart.h"
#include "properties/engine/processes/fork_server.h"
#include "properties/engine/processes/snapshot.h"
#include "system/text/json_text.h"
#include "traces/trial/engine/boots.h"
#include "traces/trial/engine/player.h"
#include "traces/trial/engine/reference_runs.h"

namespace trial {
namespace {

using faults::Json;

class Server {
 public:
  Server(fuzz::Task task, const AimedRunner& runner) : runner_(runner), calm_(std::move(task)) {
    calm_.aimed.emplace();
    calm_.aimed_until_ms = 0;
    const Setup setup = runner.setup_for(calm_);
    if (setup.programs && setup.programs->memo) {
      references_ = std::make_shared<ReferenceRuns>(setup.programs->memo);
    }
    how_ = {.seed = calm_.seed, .seen = &unused_};
    setup_ = setup_of(calm_);
    player_ = setup_.boots()->take(setup_, how_);
  }

  // Never returns, because a destructor would end the guests of other snapshots.
  [[noreturn]] void serve(simnet::Time at, const traces::Channel& requests) {
    if (!player_) {
      std::_Exit(EXIT_FAILURE);
    }
    player_->go_until(at, setup_, how_);
    player_->stand_still();
    const auto job = [this](const traces::Channel& asker) {
      copy_guests();
      play_for(asker);
    };
    const auto server = [this](const std::string& time_ns, const traces::Channel& its_requests) {
      copy_guests();
      serve(simnet::Time(simnet::Duration(std::stoll(time_ns))), its_requests);
    };
    traces::serve_forks(requests, {.job = job, .server = server});
    leave();
  }

 private:
  Setup setup_of(const fuzz::Task& task) const {
    const Setup setup = runner_.setup_for(task);
    Setup fitted = setup.boots()->fitted_to_start_up(setup, {.seed = task.seed});
    fitted.programs.value().references = references_;
    return fitted;
  }

  [[noreturn]] void leave() {
    traces::discard_snapshot(player_->world());
    std::_Exit(EXIT_SUCCESS);
  }

  void copy_guests() {
    if (!traces::resume_snapshot(player_->world())) {
      std::_Exit(EXIT_SUCCESS);
    }
  }

  fuzz::Task task_from(const Json& json) const {
    faults::PlanNames names;
    for (const auto& host : player_->world().hosts()) {
      names.hosts.insert(host->name());
    }
    fuzz::Task task = calm_;
    task.aimed = faults::plan_from_json(json.at("plan"), "plan", names);
    task.aimed_until_ms = json.at("until_ms");
    task.compared = json.at("compared");
    return task;
  }

  void play_for(const traces::Channel& asker) {
    const fuzz::Task task = task_from(Json::parse(asker.receive().value_or("")));
    if (references_) {
      references_->ask_over(asker);
    }
    const Setup setup = setup_of(task);
    const runs::PlayedSeed played = runner_.run(task, [&](const Play& how) {
      if (!player_->resume_with_faults(setup, how)) {
        leave();
      }
      Played whole = player_->go();
      player_->stand_still();
      return whole;
    });
    traces::discard_snapshot(player_->world());
    asker.send(to_text(played));
  }

  const AimedRunner runner_;
  fuzz::Task calm_;  // the same seed without faults
  std::shared_ptr<ReferenceRuns> references_;
  aim::Seen unused_;  // it makes the run watch its calls
  Play how_;
  Setup setup_;
  std::unique_ptr<Player> player_;
};

}  // namespace

pid_t start_server(const fuzz::Task& task, simnet::Time at, const AimedRunner& runner,
                   const traces::Channel& requests) {
  const traces::Child child = traces::start_child([&](int) {
    (void)std::signal(SIGINT, SIG_IGN);  // the command decides
    (void)std::signal(SIGTERM, SIG_DFL);
    Server(task, runner).serve(at, requests);
  });
  close(child.answer);
  return child.pid;
}

void fork_server(const traces::Channel& server, simnet::Time at, const traces::Channel& requests) {
  traces::ask_for_server(server, std::to_string(at.time_since_epoch().count()), requests);
}

std::optional<runs::PlayedSeed> play_at_server(const traces::Channel& server,
                                               const fuzz::Task& task, const Setup& setup) {
  const traces::ServedJob run(server);
  const faults::Plan& plan = task.aimed.value();
  run.send(traces::dumped(
      {{"plan", to_json(plan)}, {"until_ms", task.aimed_until_ms}, {"compared", task.compared}}));
  std::optional<std::string> text;
  std::optional<ReferenceRuns> references;
  for (traces::Channel along; (text = run.receive(&along)) == ""; along = {}) {
    if (!references) {
      references.emplace(setup, Play{.seed = task.seed});
    }
    references->take_request(along);
  }
  return runs::played_seed_from(text.value_or(""), task, setup.watched.get());
}

}  // namespace trial
