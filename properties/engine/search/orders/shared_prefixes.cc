#include "properties/engine/search/orders/shared_prefixes.h"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <map>
#include <numeric>
#include <utility>

#include "properties/engine/processes/channel.h"
#include "properties/engine/processes/snapshot.h"
#include "system/text/json_text.h"

namespace search {
namespace {

class ScheduleForks {
 public:
  explicit ScheduleForks(const std::vector<exhaustive::Schedule>& schedules)
      : schedules_(schedules), texts_(schedules.size()) {
    Places all(schedules.size());
    std::iota(all.begin(), all.end(), 0);
    follow(std::move(all));
  }

  const std::shared_ptr<orders::LiveSchedule>& live() const { return live_; }

  // The largest part stays in this process, so that few processes wait at any time.
  void before_event(const traces::LiveRun& run) {
    if (own_.size() == 1 || live_->taken != parting_turn_) {
      return;
    }
    std::vector<Places> parts = parts_of_own();
    std::ranges::stable_sort(parts, {}, &Places::size);
    std::size_t next = 0;
    while (next + 1 < parts.size() && !fork_and_wait(run)) {
      ++next;
    }
    follow(std::move(parts[next]));
  }

  // A fork ends here.
  std::vector<std::string> finish(std::string text) {
    if (own_.size() == 1) {
      texts_[own_.front()] = std::move(text);
    }
    if (parent_) {
      parent_->send(traces::dumped(texts_));
      _exit(EXIT_SUCCESS);
    }
    return std::move(texts_);
  }

 private:
  using Places = std::vector<std::size_t>;  // in `schedules_`

  // The last turn of a schedule is its own, because its sleep set begins there.
  void follow(Places places) {
    own_ = std::move(places);
    const exhaustive::Schedule& first = live_->schedule = schedules_[own_.front()];
    parting_turn_ = first.turns.size() - 1;
    for (const std::size_t place : own_) {
      const std::vector<std::size_t>& turns = schedules_[place].turns;
      const auto common = std::ranges::mismatch(turns, first.turns).in1 - turns.begin();
      parting_turn_ = std::min({parting_turn_, turns.size() - 1, static_cast<std::size_t>(common)});
    }
  }

  std::vector<Places> parts_of_own() const {
    std::vector<Places> parts;
    std::map<std::size_t, Places> by_process;
    for (const std::size_t place : own_) {
      const std::vector<std::size_t>& turns = schedules_[place].turns;
      if (turns.size() == parting_turn_ + 1) {
        parts.push_back({place});
      } else {
        by_process[turns[parting_turn_]].push_back(place);
      }
    }
    for (auto& [process, places] : by_process) {
      parts.push_back(std::move(places));
    }
    return parts;
  }

  // Returns true in the fork.
  bool fork_and_wait(const traces::LiveRun& run) {
    auto [ours, theirs] = traces::Channel::make();
    traces::make_snapshot(run.world);
    const pid_t child = fork();
    if (child == 0) {
      prctl(PR_SET_PDEATHSIG, SIGKILL);
      if (!traces::resume_snapshot(run.world)) {
        _exit(EXIT_FAILURE);
      }
      parent_ = std::move(theirs);
      texts_.assign(texts_.size(), "");
      return true;
    }
    theirs = {};
    const faults::Json texts = faults::Json::parse(ours.receive().value_or("[]"));
    while (child > 0 && waitpid(child, nullptr, 0) < 0 && errno == EINTR) {
    }
    for (std::size_t i = 0; i < texts.size(); ++i) {
      texts_[i] += texts[i].get<std::string>();
    }
    return false;
  }

  const std::vector<exhaustive::Schedule>& schedules_;
  const std::shared_ptr<orders::LiveSchedule> live_ = std::make_shared<orders::LiveSchedule>();
  Places own_;
  std::size_t parting_turn_ = 0;  // the first that those do not share
  std::vector<std::string> texts_;
  std::optional<traces::Channel> parent_;  // only in a fork
};

}  // namespace

// A redundant run is ended early, but what has failed until then counts.
bool has_failed(traces::Outcome outcome, const orders::Record& record) {
  const bool is_ended_early = record.is_redundant && outcome == traces::Outcome::interrupted;
  return !is_ended_early && !record.has_held_too_long && record.changed_operations.empty() &&
         outcome != traces::Outcome::holds;
}

std::vector<std::string> play_together(const runs::System& system, runs::Replay replay,
                                       const std::vector<exhaustive::Schedule>& schedules) {
  ScheduleForks forks(schedules);
  replay.steering.value().live = forks.live();
  replay.how.between = [&forks](const traces::LiveRun& run, simnet::Time next) {
    if (next != simnet::Time::max()) {
      forks.before_event(run);
    }
  };
  std::string text;
  try {
    const runs::Played played = system.play(replay);
    if (!has_failed(played.trace.verdict.outcome, played.order.value())) {
      text = traces::dumped(json_of(played.blind_spots)) + "\n" + to_text(*played.order);
    }
  } catch (const std::exception&) {
    text.clear();  // the run by itself reports it; a fork must not answer for the worker
  }
  return forks.finish(std::move(text));
}

std::optional<PassedRun> passed_run_in(const std::string& text) {
  if (text.empty()) {
    return std::nullopt;
  }
  const std::size_t end = text.find('\n');
  return PassedRun{
      .record = orders::record_from_text(text.substr(end + 1)),
      .blind_spots = traces::blind_spots_from(faults::Json::parse(text.substr(0, end)))};
}

}  // namespace search
