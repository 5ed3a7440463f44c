#include "properties/lottery/evidence/pulse.h"

#include <algorithm>
#include <chrono>

#include "system/lottery/protocol/events.h"

namespace properties {
namespace {

constexpr std::size_t kWindow_s = 10;
constexpr std::int64_t kEnough = 20;  // requests, for a share that says something

}  // namespace

Pulse::Second& Pulse::Second::operator+=(const Second& more) {
  wishes += more.wishes;
  admitted += more.admitted;
  reserved += more.reserved;
  paid += more.paid;
  answered += more.answered;
  failed += more.failed;
  return *this;
}

Pulse::Second& Pulse::at(simnet::Time time) {
  const auto second = static_cast<std::size_t>(
      std::chrono::floor<std::chrono::seconds>(time.time_since_epoch()).count());
  if (second >= seconds_.size()) {
    seconds_.resize(second + 1);
  }
  return seconds_[second];
}

void Pulse::note_read(simnet::Time now, const std::string& user, std::int64_t number) {
  if (const auto earlier = looking_.find(user); earlier != looking_.end()) {
    ++at(now).failed;
    overtaken_[{user, earlier->second}] = now;
  }
  looking_[user] = number;
}

// A browser has several reads under way at once.
void Pulse::note_answer(const std::string& user, std::int64_t number) {
  if (const auto latest = looking_.find(user);
      latest != looking_.end() && latest->second == number) {
    looking_.erase(latest);
  } else if (const auto earlier = overtaken_.extract({user, number})) {
    --at(earlier.mapped()).failed;
  }
}

void Pulse::observe(simnet::Time now, const env::EventRef& event) {
  if (const auto* looked = event.as<lottery::ClientLooked>()) {
    note_read(now, looked->user, looked->look);
  } else if (const auto* saw = event.as<lottery::ClientSaw>()) {
    note_answer(saw->user, saw->look);
    ++at(now).answered;
  } else if (const auto* intent = event.as<lottery::UserIntent>()) {
    at(now).wishes += wished_.insert(intent->user + " " + intent->key).second ? 1 : 0;
  } else if (const auto* repeated = event.as<lottery::UserRepeated>()) {
    at(now).failed += repeated->why == "retry" ? 1 : 0;
  } else if (const auto* replied = event.as<lottery::ClientReplied>()) {
    Second& second = at(now);
    ++second.answered;
    second.reserved += replied->operation == "hold" && replied->status == 201 ? 1 : 0;
    const bool pays = replied->operation == "pay" || replied->operation == "spend";
    second.paid += pays && replied->status == 200 ? 1 : 0;
  } else if (const auto* started = event.as<lottery::ClientStarted>()) {
    looking_.erase(started->user);
  } else if (event.as<lottery::UserAdmitted>() != nullptr) {
    ++at(now).admitted;
  } else if (const auto* runs = event.as<lottery::AppStarted>()) {
    servers_.insert(runs->server);
    at(now);
    counts_[seconds_.size() - 1] = static_cast<std::int64_t>(servers_.size());
  } else if (const auto* ended = event.as<lottery::ServerEnded>()) {
    servers_.erase(ended->server);
    at(now);
    counts_[seconds_.size() - 1] = static_cast<std::int64_t>(servers_.size());
  }
}

std::int64_t Pulse::servers_at(std::size_t second) const {
  const auto next = counts_.upper_bound(second);
  return next == counts_.begin() ? 0 : std::prev(next)->second;
}

Pulse::Second Pulse::between(std::size_t first, std::size_t last) const {
  Second sum;
  for (std::size_t i = first; i < std::min(last, seconds_.size()); ++i) {
    sum += seconds_[i];
  }
  return sum;
}

std::int64_t recovered_at(const Pulse& pulse, std::size_t from) {
  for (std::size_t first = from; first + kWindow_s <= pulse.seconds().size(); ++first) {
    const Pulse::Second sum = pulse.between(first, first + kWindow_s);
    if (sum.answered >= kEnough && sum.answered >= 9 * sum.failed) {
      return static_cast<std::int64_t>(first);
    }
  }
  return -1;
}

}  // namespace properties
