#include "properties/engine/processes/replays.h"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cmath>

#include "properties/engine/processes/apart.h"
#include "properties/engine/processes/paused_run.h"

namespace traces {
namespace {

constexpr std::size_t kPausedMax = 24;  // processes
constexpr double kNear_s = 0.1;  // processes within so much work of the present are equally near

bool has_reached(const Position& position, const Stop& stop) {
  return position.events >= stop.events || position.next >= stop.before;
}

bool may_have_passed(const Position& position, const Stop& stop) {
  return position.events > stop.events || (position.events > 0 && position.now >= stop.before);
}

}  // namespace

Replays::~Replays() {
  while (!paused_.empty()) {
    drop(paused_.begin());
  }
  for (const pid_t child : children_) {
    while (waitpid(child, nullptr, 0) < 0 && errno == EINTR) {
    }
  }
}

void Replays::drop(std::list<Process>::iterator process) {
  process->channel.hang_up();
  paused_.erase(process);
}

void Replays::start(const Options& options) {
  std::pair<Channel, Channel> ends = Channel::make();
  const Child child = start_child([&](int) { serve_paused_run(options, std::move(ends.second)); });
  close(child.answer);
  children_.push_back(child.pid);
  paused_.push_front({std::move(ends.first), {}, true});
}

// A run may begin at a snapshot of its start-up, which is too late for some stops.
bool Replays::start(const Stop& stop) {
  start(options_);
  if (!order({})) {
    return false;
  }
  if (!may_have_passed(position(), stop)) {
    return true;
  }
  if (!options_.forks) {
    drop(paused_.begin());
  }
  Options whole = options_;
  whole.how.from_second_0 = true;
  start(whole);
  return order({}).has_value();
}

void Replays::leave_kept() {
  if (!options_.forks || !paused_.front().is_kept) {
    return;
  }
  std::pair<Channel, Channel> ends = Channel::make();
  paused_.front().channel.send(Json{{"fork", true}}.dump(), &ends.second);
  paused_.push_front({std::move(ends.first), position()});
}

// The next process in the run takes over the work and the pages of the one that goes, which it may
// still share.
void Replays::drop_least_useful() {
  std::vector<std::list<Process>::iterator> in_order;
  for (auto process = paused_.begin(); process != paused_.end(); ++process) {
    in_order.push_back(process);
  }
  std::ranges::sort(in_order, {}, [](const auto& process) { return process->position.events; });
  std::vector<double> at_s;
  double present_s = 0;
  for (const auto& process : in_order) {
    at_s.push_back((at_s.empty() ? 0 : at_s.back()) + process->work_s);
    present_s = process == paused_.begin() ? at_s.back() : present_s;
  }
  std::size_t least = 0;
  double least_use = INFINITY;
  for (std::size_t i = 1; i < in_order.size(); ++i) {
    const double use = in_order[i]->work_s / (std::abs(at_s[i] - present_s) + kNear_s);
    if (in_order[i] != paused_.begin() && use < least_use) {
      least = i;
      least_use = use;
    }
  }
  if (least + 1 < in_order.size()) {
    Process& next = *in_order[least + 1];
    next.work_s += in_order[least]->work_s;
    next.bytes = std::max(next.bytes, in_order[least]->bytes);
  }
  drop(in_order[least]);
}

double Replays::clock_s() const {
  return options_.clock_us ? static_cast<double>(options_.clock_us()) / 1e6 : spent_s_;
}

bool Replays::keep() {
  Process& process = paused_.front();
  if (!std::exchange(process.is_kept, true) && options_.forks && paused_.size() > 1) {
    const std::optional<std::string> bytes = order({{"measure", true}});
    if (!bytes) {
      return false;
    }
    process.bytes = std::stoull(*bytes);
  }
  const auto bytes = [this] {
    std::uint64_t sum = 0;
    for (const Process& each : paused_) {
      sum += each.bytes;
    }
    return sum;
  };
  while (paused_.size() > 2 && bytes() > options_.memory_bytes) {
    drop_least_useful();
  }
  return true;
}

// A null order is not sent: a new process replies unasked.
std::optional<std::string> Replays::order(const Json& what) {
  Process& process = paused_.front();
  if (!what.is_null()) {
    process.channel.send(what.dump(-1, ' ', false, Json::error_handler_t::replace));
  }
  const std::optional<std::string> reply = process.channel.receive();
  if (!reply) {
    drop(paused_.begin());
    return std::nullopt;
  }
  const std::size_t end = reply->find('\n');
  const Json head = Json::parse(reply->substr(0, end));
  process.position = {head.at(0), simnet::Time(simnet::Duration(head.at(1))),
                      simnet::Time(simnet::Duration(head.at(2)))};
  spent_s_ += head.at(3).get<double>();
  return reply->substr(end + 1);
}

// A process cannot end before its copies, so only those that are kept are copied.
bool Replays::go(const Stop& stop, bool keeps) {
  const auto best = std::ranges::max_element(paused_, {}, [&](const Process& process) {
    return std::pair(!may_have_passed(process.position, stop), process.position.events);
  });
  if (best != paused_.end() && !may_have_passed(best->position, stop)) {
    paused_.splice(paused_.begin(), paused_, best);
  } else {
    if (!options_.forks && !paused_.empty()) {
      drop(paused_.begin());
    }
    if (!start(stop)) {
      return false;
    }
  }
  while (!has_reached(position(), stop)) {
    if (options_.clock_us && paused_.front().work_s > 2 * kNear_s && !keep()) {
      return false;
    }
    leave_kept();
    const double began_s = clock_s();
    if (!order({{"go", stop.events},
                {"before", stop.before.time_since_epoch().count()},
                {"briefly", options_.forks && options_.clock_us}})) {
      return false;
    }
    paused_.front().work_s += clock_s() - began_s;
    if (!has_reached(position(), stop) && !keep()) {
      return false;
    }
    while (paused_.size() > kPausedMax) {
      drop_least_useful();
    }
  }
  return !keeps || keep();
}

bool Replays::go_to_change(const std::string& host, const std::string& prefix) {
  leave_kept();
  return order({{"change", host}, {"prefix", prefix}}).has_value();
}

std::optional<std::string> Replays::ask(const Json& question) { return order({{"ask", question}}); }

bool Replays::begin_branch() {
  if (!keep()) {
    return false;
  }
  leave_kept();
  with_branch_ = paused_.size();
  return order({{"branch", true}}).has_value();
}

// A branch that has died is gone already.
void Replays::end_branch() {
  if (std::exchange(with_branch_, 0) == paused_.size() && !paused_.empty()) {
    drop(paused_.begin());
  }
}

std::optional<std::string> Replays::finish(const Json& question) {
  leave_kept();
  std::optional<std::string> text = order({{"finish", question}});
  if (text) {
    drop(paused_.begin());
  }
  return text;
}

}  // namespace traces
