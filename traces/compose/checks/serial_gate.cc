#include "traces/compose/checks/serial_gate.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "properties/engine/search/orders/request.h"
#include "properties/engine/trace/trace.h"
#include "system/text/text.h"

namespace compose {
namespace {

using calls::kNone;

constexpr std::int64_t kGateTick_us = 1000;

simnet::Time time_at(std::int64_t at_us) { return simnet::Time(std::chrono::microseconds(at_us)); }

}  // namespace

SerialGate::SerialGate(simnet::World& world, aim::Watch& watch, Schedule schedule,
                       bool waits_after_answers, std::set<simnet::HostId> clients,
                       std::set<simnet::HostId> banks)
    : world_(world),
      live_(watch.live()),
      calls_(live_.calls()),
      schedule_(std::move(schedule)),
      waits_after_answers_(waits_after_answers),
      clients_(std::move(clients)),
      banks_(std::move(banks)),
      namer_(calls_),
      has_come_(schedule_.size()) {
  watch.also_tell([this](const calls::Live::Passing& passing) {
    const calls::Call& call = calls_[passing.index];
    if (passing.is_answer || call.protocol != calls::Protocol::http) {
      return;
    }
    if (running_ && running_->copy_end && running_->copy_end->id() == passing.caller_end) {
      running_->call = passing.index;
    } else if (clients_.contains(call.caller) || banks_.contains(call.caller)) {
      on_request(passing);
    }
  });
}

std::int64_t SerialGate::now_us() const { return traces::microseconds(world_.now()); }

// A request that differs from all of the schedule in more than its ids has none.
std::size_t SerialGate::place_of(const RequestName& name) const {
  std::size_t best = kNone;
  std::tuple<bool, bool, bool, bool, std::int64_t> best_rank;
  for (std::size_t i = 0; i < schedule_.size(); ++i) {
    const RequestName& known = schedule_[i].name;
    if (has_come_[i] || known.caller != name.caller || known.operation != name.operation) {
      continue;
    }
    const bool shares_source =
        std::ranges::find_first_of(known.sources, name.sources) != known.sources.end();
    const bool is_exact = known.exact == name.exact;
    const bool is_renamed = known.renamed == name.renamed;
    const bool is_of_another = !shares_source && !known.sources.empty() && !name.sources.empty() &&
                               (name.names_an_id || !is_exact);
    const bool fits = is_exact || is_renamed || (shares_source && banks_.contains(name.caller));
    const bool has_same_latest = shares_source && known.sources.back() == name.sources.back();
    const std::tuple rank(has_same_latest, shares_source, is_exact, is_renamed,
                          -std::abs(schedule_[i].sent_us - now_us()));
    const bool is_from_same_page =
        known.without_numbers == name.without_numbers &&
        std::ranges::find_first_of(known.pages, name.pages) != known.pages.end();
    if (((fits && !is_of_another) || is_from_same_page) && (best == kNone || rank > best_rank)) {
      best = i;
      best_rank = rank;
    }
  }
  return best;
}

// The server's end is dropped a moment after the answer, so that its program does not wait for the
// request.
void SerialGate::fail_as(const Scheduled& failed, const calls::Live::Passing& passing) {
  constexpr std::int64_t kUnderWay_us = 10'000;
  const int status = failed.status;
  simnet::Network& network = world_.network();
  const simnet::EndId caller = status == 0 ? passing.caller_end : passing.callee_end;
  const simnet::EndId callee = passing.callee_end;
  const std::int64_t at_us = std::max(failed.ended_us, now_us() + kGateTick_us);
  world_.at(time_at(at_us), [&network, callee, status, body = failed.body] {
    simnet::TcpEnd* const end = network.ends().find(callee);
    if (simnet::error_code ignored; end != nullptr && status != 0) {
      const std::string answer = fmt::format(
          "HTTP/1.1 {} Failed\r\nContent-Type: application/json\r\nContent-Length: {}\r\n"
          "Connection: close\r\n\r\n{}",
          status, body.size(), body);
      end->write_now({simnet::Payload::copy_of(answer)}, ignored);
    }
  });
  world_.at(time_at(at_us + (status == 0 ? 0 : kUnderWay_us)), [&network, caller, callee] {
    simnet::TcpStack::break_connection(network, caller, callee);
  });
}

void SerialGate::on_request(const calls::Live::Passing& passing) {
  const calls::Call& call = calls_[passing.index];
  const RequestName name = namer_.name_of(passing.index);
  const std::size_t place = place_of(name);
  namer_.follow(passing.index, place == kNone ? schedule_.size() + passing.index : place);
  Waiting waiting{.call = passing.index,
                  .callee_end = passing.callee_end,
                  .place = place,
                  .effect_us = now_us()};
  orders::hold_back(world_, passing.callee_end);
  if (place == kNone) {
    const bool is_harmless =
        call.request.only_reads() && std::ranges::none_of(schedule_, [&](const Scheduled& it) {
          return it.has_written && it.name.operation == name.operation;
        });
    if (schedule_.empty() || is_harmless || banks_.contains(call.caller)) {
      waiting_.push_back(waiting);
    } else {
      unknown_operations_.insert(name.operation);
      fail_as({}, passing);
    }
  } else {
    has_come_[place] = true;
    if (schedule_[place].has_failed) {
      fail_as(schedule_[place], passing);
    }
    for (std::size_t i = place; i < schedule_.size(); ++i) {
      const Scheduled& it = schedule_[i];
      if ((i == place || it.original == place) && it.takes_effect) {
        has_come_[i] = true;
        has_stalled_ = has_stalled_ || (it.has_failed && passing.request.empty());
        waiting.place = i;
        waiting.effect_us = it.effect_us;
        waiting.from_us = it.effect_us - it.sent_us > kSlowRequest_us ? it.effect_us : it.sent_us;
        waiting.copy = it.has_failed ? passing.request : "";
        waiting_.push_back(waiting);
      }
    }
  }
  world_.at(world_.now(), [this] { tick(); });
}

void SerialGate::tick_soon() {
  if (!std::exchange(is_ticking_, true)) {
    world_.at(time_at(now_us() + kGateTick_us), [this] {
      is_ticking_ = false;
      tick();
    });
  }
}

// What a server does right after its answer still belongs to the request. A request that only
// reads and waits, as a long poll does, lets the others pass.
bool SerialGate::has_ended(Running& running) {
  constexpr std::int64_t kLongPoll_us = 2'000'000;
  constexpr std::int64_t kLongestRequest_us = 30'000'000;
  if (simnet::error_code ignored;
      running.copy_end && running.copy_end->connected() && !running.unsent.empty()) {
    running.unsent.erase(
        0, running.copy_end->write_now({simnet::Payload::copy_of(running.unsent)}, ignored));
  }
  const std::int64_t took_us = now_us() - running.began_us;
  if (running.call == kNone || !calls_[running.call].answer) {
    const bool is_poll = running.call != kNone && calls_[running.call].request.only_reads();
    const simnet::TcpEnd* const end =
        running.call == kNone ? running.copy_end.get()
                              : world_.network().ends().find(calls_[running.call].connection);
    has_stalled_ = has_stalled_ || took_us > kLongestRequest_us;
    return took_us > (is_poll ? kLongPoll_us : kLongestRequest_us) || end == nullptr ||
           end->ended();
  }
  return !running.may_write_later ||
         calls_[running.call].answer_transfer.sent_us + (2 * kAfterAnswer_us) < now_us();
}

// A client who is refused here, and was not in the first run, does not go on to pay.
bool SerialGate::is_expected(std::size_t place) const {
  std::size_t at = place;
  while (!has_come_[at] && !schedule_[at].name.sources.empty()) {
    at = schedule_[at].name.sources.back();
  }
  const auto call = passed_.find(at);
  return !has_come_[place] && (call == passed_.end() || !calls_[call->second].answer ||
                               status_of(calls_[call->second]) == schedule_[at].status);
}

// A client may draw another pause than in the first run, and a bank delays each event a little.
bool SerialGate::awaits_earlier_than(const Waiting& next) const {
  constexpr std::int64_t kForWrite_us = 3'000'000;
  constexpr std::int64_t kForRead_us = 500'000;
  for (std::size_t i = 0; i < schedule_.size(); ++i) {
    const Scheduled& it = schedule_[i];
    if (is_expected(i) && it.takes_effect &&
        std::pair(it.effect_us, i) < std::pair(next.effect_us, next.place) &&
        now_us() < it.effect_us + (it.has_written ? kForWrite_us : kForRead_us)) {
      return true;
    }
  }
  return false;
}

// The server may close the connection meanwhile, and would answer a keepalive with a reset. That
// must not overtake the answer.
void SerialGate::hold_answer(simnet::EndId caller_end, std::int64_t until_us) {
  simnet::TcpEnd* const end = world_.network().ends().find(caller_end);
  if (end == nullptr) {
    return;
  }
  end->hold_input();
  end->hold_close();
  world_.at(time_at(until_us), [this, caller_end] { orders::let_through(world_, caller_end); });
  world_.at(time_at(until_us + kGateTick_us), [this, caller_end] {
    if (simnet::TcpEnd* const held = world_.network().ends().find(caller_end)) {
      held->release_close();
    }
  });
}

void SerialGate::begin(const Waiting& next) {
  const calls::Call& call = calls_[next.call];
  Running& running = running_.emplace(
      Running{.began_us = now_us(),
              .may_write_later = next.place == kNone ? waits_after_answers_
                                                     : schedule_[next.place].writes_after_answer});
  if (next.place != kNone && schedule_[next.place].has_written) {
    has_stalled_ = has_stalled_ || next.effect_us + kSlowRequest_us < latest_write_us_;
    latest_write_us_ = std::max(latest_write_us_, next.effect_us);
    if (const auto job = jobs_us_.upper_bound(next.effect_us);
        job != jobs_us_.end() && *job <= now_us()) {
      overtaken_.insert(next.place);
    }
  }
  if (!next.copy.empty()) {
    simnet::Host& caller = world_.host(call.caller);
    running.unsent = next.copy;
    running.copy_end =
        caller.tcp().make_end(call.callee, {caller.address(), caller.tcp().ephemeral_port()},
                              {world_.host(call.callee).address(), call.port});
    running.copy_end->detach_from_process();
    running.copy_end->start_connect();
    return;
  }
  running.call = passed_[next.place] = next.call;
  began_us_[next.call] = now_us();
  if (next.place != kNone && schedule_[next.place].ended_us > now_us()) {
    hold_answer(call.connection, schedule_[next.place].ended_us);
  }
  orders::let_through(world_, next.callee_end);
  if (banks_.contains(call.callee)) {
    running_.reset();
  }
}

void SerialGate::tick() {
  if (running_ && has_ended(*running_)) {
    if (running_->copy_end) {
      running_->copy_end->close(false);
    }
    running_.reset();
  }
  // One whose caller has given up is sent again, and may then take its place.
  std::erase_if(waiting_, [this](const Waiting& it) {
    const bool is_left = it.copy.empty() && live_.closed_us(it.call) != calls::kNever;
    if (is_left) {
      simnet::TcpStack::break_connection(world_.network(), it.callee_end, it.callee_end);
      if (it.place != kNone) {
        has_come_[it.place] = false;
      }
    }
    return is_left;
  });
  const auto next = std::ranges::min_element(
      waiting_, {}, [](const Waiting& it) { return std::pair(it.effect_us, it.place); });
  if (!running_ && next != waiting_.end() && next->from_us <= now_us() &&
      !awaits_earlier_than(*next)) {
    begin(*next);
    waiting_.erase(next);
  }
  if (running_ || !waiting_.empty()) {
    tick_soon();
  }
}

Wordings SerialGate::wordings() const {
  Wordings all;
  for (const auto& [place, index] : passed_) {
    if (const calls::Call& call = calls_[index];
        place != kNone && call.answer && clients_.contains(call.caller)) {
      all[place] = wording_of(status_of(call), call.answer->body);
    }
  }
  return all;
}

std::set<std::size_t> SerialGate::accepted() const {
  std::set<std::size_t> places;
  for (const auto& [place, wording] : wordings()) {
    const calls::Call& call = calls_[passed_.at(place)];
    if (!is_refused(call) && !has_failed(call, {.is_heard = true})) {
      places.insert(place);
    }
  }
  return places;
}

std::size_t SerialGate::refusals() const {
  return static_cast<std::size_t>(std::ranges::count_if(calls_, [this](const calls::Call& it) {
    return it.protocol == calls::Protocol::http && clients_.contains(it.caller) && is_refused(it);
  }));
}

bool SerialGate::is_faithful() const {
  for (std::size_t i = 0; i < schedule_.size(); ++i) {
    if (is_expected(i) && schedule_[i].has_written &&
        unknown_operations_.contains(schedule_[i].name.operation)) {
      return false;
    }
  }
  return !has_stalled_ && waiting_.empty();
}

}  // namespace compose
