#include "traces/replays.h"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "traces/apart.h"
#include "traces/paused_run.h"

namespace traces {
namespace {

constexpr std::size_t kPausedMax = 24;  // processes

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

void Replays::start() {
  std::pair<Channel, Channel> ends = Channel::make();
  const Child child = start_child([&](int) { serve_paused_run(options_, std::move(ends.second)); });
  close(child.answer);
  children_.push_back(child.pid);
  paused_.push_front({std::move(ends.first), {}, true});
}

void Replays::leave_kept() {
  if (!options_.forks || !paused_.front().is_kept) {
    return;
  }
  std::pair<Channel, Channel> ends = Channel::make();
  paused_.front().channel.send(Json{{"fork", true}}.dump(), &ends.second);
  paused_.push_front({std::move(ends.first), position()});
  if (paused_.size() > kPausedMax) {
    drop(std::prev(paused_.end()));
  }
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
    start();
    if (!order({})) {
      return false;
    }
  }
  if (!has_reached(position(), stop)) {
    leave_kept();
    if (!order({{"go", stop.events}, {"before", stop.before.time_since_epoch().count()}})) {
      return false;
    }
  }
  paused_.front().is_kept |= keeps;
  return true;
}

bool Replays::go_to_change(const std::string& host, const std::string& prefix) {
  leave_kept();
  return order({{"change", host}, {"prefix", prefix}}).has_value();
}

std::optional<std::string> Replays::ask(const Json& question) { return order({{"ask", question}}); }

std::optional<std::string> Replays::finish(const Json& question) {
  leave_kept();
  std::optional<std::string> text = order({{"finish", question}});
  if (text) {
    drop(paused_.begin());
  }
  return text;
}

}  // namespace traces
