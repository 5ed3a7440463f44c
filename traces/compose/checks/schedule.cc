#include "traces/compose/checks/schedule.h"

#include <algorithm>
#include <array>
#include <map>
#include <numeric>
#include <optional>
#include <tuple>
#include <utility>

#include "system/text/json_text.h"
#include "system/text/text.h"

namespace compose {
namespace {

using calls::kNever;
using calls::kNone;

auto sent_members(auto& it) {
  return std::tie(it.name.caller, it.name.operation, it.name.exact, it.name.renamed,
                  it.name.sources, it.name.without_numbers, it.name.pages, it.writes_after_answer,
                  it.sent_us, it.ended_us, it.has_failed, it.status, it.body, it.original,
                  it.has_written, it.takes_effect, it.effect_us);
}

void note_write(Scheduled& request, std::int64_t at_us) {
  request.first_write_us = request.has_written ? std::min(request.first_write_us, at_us) : at_us;
  request.last_write_us = request.has_written ? std::max(request.last_write_us, at_us) : at_us;
  request.has_written = true;
}

// kNever: the call has changed nothing that is known.
std::int64_t time_of_write(const calls::Call& call, const std::set<simnet::HostId>& senders) {
  if (call.request.writes.empty() || !call.answer || call.answer->has_failed) {
    return kNever;
  }
  if (call.is_to_database()) {
    const bool is_idle =  // as a SET with NX that finds the key
        call.protocol == calls::Protocol::redis &&
        call.answer->rows == std::vector<calls::Row>(1, calls::Row(1));
    return call.answer->changed_rows == 0 || is_idle ? kNever : call.committed_us;
  }
  return senders.contains(call.callee) ? call.answer_transfer.sent_us : kNever;
}

void note_job(Schedule& schedule, std::int64_t at_us) {
  for (Scheduled& request : schedule) {
    request.precedes_job = request.precedes_job || request.sent_us <= at_us;
  }
}

// It belongs to the request that its machine has answered just before, if there is one.
void note_late_write(const std::vector<calls::Call>& calls,
                     const std::map<std::size_t, std::size_t>& places, std::size_t write,
                     Schedule& schedule) {
  const std::int64_t sent_us = calls[write].request_transfer.sent_us;
  note_job(schedule, sent_us);
  for (const auto& [index, place] : places) {
    const calls::Call& served = calls[index];
    const std::int64_t after_us = sent_us - served.answer_transfer.sent_us;
    if (served.callee == calls[write].caller && served.answer && after_us >= 0 &&
        after_us < kAfterAnswer_us) {
      schedule[place].writes_after_answer = true;
    }
  }
}

// Not if it would wait long, because its client would then do something else.
void put_after_seen_writes(const Schedule& schedule, Scheduled& refused) {
  const std::int64_t answered_us = refused.effect_us;
  for (const Scheduled& other : schedule) {
    if (other.has_written && other.first_write_us <= answered_us &&
        other.effect_us < answered_us + kSlowRequest_us) {
      refused.effect_us = std::max(refused.effect_us, other.effect_us + 1);
    }
  }
}

std::int64_t end_of(const Scheduled& it) { return std::max(it.ended_us, it.last_write_us); }

// A server may refuse a request because a copy or an earlier try of it is under way. No serial run
// would, and the client would then go on where it has given up. Behind a proxy it is not known
// which of the two has written.
bool is_refused_for_its_twin(const Schedule& schedule, std::size_t place) {
  const Scheduled& own = schedule[place];
  const auto is_twin_under_way = [&](const Scheduled& other) {
    const bool is_twin = other.original == place || (other.name.caller == own.name.caller &&
                                                     other.name.exact == own.name.exact);
    return is_twin && other.has_failed && other.sent_us <= own.ended_us &&
           own.sent_us <= end_of(other);
  };
  return own.is_refused && std::ranges::any_of(schedule, is_twin_under_way);
}

// The requests that may write, in groups that do not overlap each other.
std::vector<std::vector<std::size_t>> groups_of_writers(const Schedule& schedule) {
  std::vector<std::vector<std::size_t>> groups;
  std::int64_t until_us = 0;
  for (std::size_t i = 0; i < schedule.size(); ++i) {
    if (schedule[i].has_written || schedule[i].asks_for_write) {
      if (groups.empty() || schedule[i].sent_us >= until_us) {
        groups.emplace_back();
      }
      groups.back().push_back(i);
      until_us = std::max(until_us, end_of(schedule[i]));
    }
  }
  return groups;
}

// Null: a request would come before one that had ended when it was sent.
std::optional<Schedule> in_order(Schedule schedule, const std::vector<std::size_t>& order) {
  std::int64_t at_us = 0;
  for (const std::size_t index : order) {
    Scheduled& request = schedule[index];
    if (at_us > end_of(request)) {
      return std::nullopt;
    }
    request.effect_us = at_us = std::max(at_us + 1, request.sent_us);
  }
  return schedule;
}

// The requests for which it is worth trying other moments, the longest first.
std::vector<std::size_t> doubtful_in(const Schedule& schedule) {
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < schedule.size(); ++i) {
    const Scheduled& own = schedule[i];
    const bool overlaps = std::ranges::any_of(schedule, [&](const Scheduled& other) {
      const bool may_conflict = other.has_written || (own.has_written && other.asks_for_write);
      return &other != &own && may_conflict && other.sent_us < end_of(own) &&
             own.sent_us < end_of(other);
    });
    if (own.has_failed || overlaps || end_of(own) - own.sent_us > kSlowRequest_us) {
      found.push_back(i);
    }
  }
  std::ranges::stable_sort(found, std::greater(), [&](std::size_t i) {
    return std::pair(schedule[i].has_written, end_of(schedule[i]) - schedule[i].sent_us);
  });
  return found;
}

using Variation = void (*)(Scheduled&);

// By how often they explain a run.
constexpr std::array<Variation, 5> kVariations{
    [](Scheduled& it) { it.effect_us = it.sent_us; },
    [](Scheduled& it) { it.takes_effect = !it.has_failed; },
    [](Scheduled& it) { it.takes_effect = true; },
    [](Scheduled& it) { it.effect_us = it.has_written ? it.first_write_us : it.effect_us; },
    [](Scheduled& it) { it.effect_us = std::max(it.ended_us, it.last_write_us); },
};

}  // namespace

Schedule schedule_of(const std::vector<calls::Call>& calls, const Deliveries& deliveries,
                     const std::set<simnet::HostId>& senders,
                     const std::vector<std::int64_t>& unattributed_us) {
  Schedule schedule;
  RequestNamer namer(calls);
  std::map<std::size_t, std::size_t> places;  // in the schedule, of the request of each call
  for (std::size_t i = 0; i < calls.size(); ++i) {
    const calls::Call& call = calls[i];
    const auto delivery = deliveries.all().find(i);
    const bool is_http = delivery != deliveries.all().end();
    const auto original = places.find(is_http ? delivery->second.original : kNone);
    const std::int64_t sent_us = call.request_transfer.sent_us;
    if (is_http && (senders.contains(call.caller) ||
                    (original != places.end() && !senders.contains(call.callee)))) {
      const bool is_copy = original != places.end();
      const Delivery& seen = delivery->second;
      const std::int64_t answered_us = std::max(call.answer_transfer.sent_us, sent_us);
      places[i] = schedule.size();
      schedule.push_back({.name = is_copy ? RequestName() : namer.name_of(i),
                          .sent_us = sent_us,
                          .ended_us = is_copy ? answered_us : std::max(seen.ended_us, sent_us),
                          .has_failed = is_copy || has_failed(call, seen),
                          .status = seen.is_heard ? status_of(call) : 0,
                          .original = is_copy ? original->second : kNone,
                          .effect_us = answered_us,
                          .asks_for_write = !call.request.only_reads(),
                          .is_refused = seen.is_heard && is_refused(call)});
      if (schedule.back().has_failed || schedule.back().is_refused) {
        schedule.back().body = traces::dumped(object_in_answer(call));
      }
      if (call.answer && schedule.back().asks_for_write) {
        schedule.back().answer = call.answer->body;
      }
      namer.follow(i, places[i]);
    } else if (const auto parent = places.find(call.parent); parent != places.end()) {
      places[i] = parent->second;
    }
    const std::int64_t written_us = time_of_write(call, senders);
    if (written_us != kNever && places.contains(i)) {
      note_write(schedule[places[i]], written_us);
    } else if (written_us != kNever) {
      note_late_write(calls, places, i, schedule);
    }
  }
  for (const std::int64_t at_us : unattributed_us) {
    bool is_of_request = false;
    for (Scheduled& request : schedule) {
      if (request.sent_us <= at_us && at_us <= std::max(request.effect_us, request.ended_us)) {
        note_write(request, at_us);
        is_of_request = true;
      }
    }
    if (!is_of_request) {
      note_job(schedule, at_us);
    }
  }
  for (std::size_t place = 0; place < schedule.size(); ++place) {
    Scheduled& request = schedule[place];
    request.has_failed = request.has_failed || is_refused_for_its_twin(schedule, place);
    request.effect_us = request.has_written ? request.last_write_us : request.effect_us;
    request.takes_effect = !request.has_failed || request.has_written;
  }
  for (Scheduled& request : schedule) {
    if (request.asks_for_write && !request.has_written) {
      put_after_seen_writes(schedule, request);
    }
  }
  return schedule;
}

std::vector<Schedule> general_variations(const Schedule& schedule) {
  constexpr std::int64_t kAtOnce_us = 2000;
  std::vector<Schedule> all;
  for (const Variation vary : kVariations) {
    Schedule& varied = all.emplace_back(schedule);
    for (const std::size_t index : doubtful_in(schedule)) {
      vary(varied[index]);
    }
  }
  // A request that came while a slow one was running may have read the data before that one wrote.
  Schedule overtaking = schedule;
  for (const std::size_t index : doubtful_in(schedule)) {
    Scheduled& own = overtaking[index];
    const bool is_later = std::ranges::any_of(schedule, [&](const Scheduled& other) {
      return other.has_written && other.sent_us + kAtOnce_us < own.sent_us &&
             own.sent_us < other.last_write_us;
    });
    own.effect_us = is_later ? own.sent_us : std::max(own.ended_us, own.last_write_us);
  }
  all.insert(all.begin(), std::move(overtaking));
  // Each once more without the requests that have failed.
  for (std::size_t i = 0, count = all.size(); i < count; ++i) {
    Schedule varied = all[i];
    for (Scheduled& request : varied) {
      request.takes_effect = !request.has_failed;
    }
    all.push_back(std::move(varied));
  }
  return all;
}

std::vector<Schedule> single_variations(const Schedule& schedule) {
  constexpr std::size_t kMostRequests = 16;
  std::vector<std::size_t> doubtful = doubtful_in(schedule);
  doubtful.resize(std::min(doubtful.size(), kMostRequests));
  std::vector<Schedule> all;
  for (const std::size_t index : doubtful) {
    for (const Variation vary : kVariations) {
      vary(all.emplace_back(schedule)[index]);
    }
    Scheduled& own = all.emplace_back(schedule)[index];
    own.effect_us = own.has_written ? own.last_write_us : own.effect_us;
  }
  return all;
}

Schedule with_writers_reversed(const Schedule& schedule) {
  Schedule reversed = schedule;
  std::vector<Scheduled*> writers;
  for (Scheduled& request : reversed) {
    if (request.has_written) {
      writers.push_back(&request);
    }
  }
  std::ranges::stable_sort(writers, {}, &Scheduled::last_write_us);
  for (auto own = writers.begin(); own != writers.end(); ++own) {
    for (const Scheduled* const earlier : std::ranges::subrange(writers.begin(), own)) {
      if ((*own)->sent_us < earlier->effect_us) {
        (*own)->effect_us = std::min((*own)->effect_us, earlier->effect_us - 1);
      }
    }
  }
  return reversed;
}

std::vector<Schedule> without_refused(const Schedule& schedule) {
  const auto fail = [](Scheduled& it) {
    it.has_failed = true;
    it.takes_effect = false;
  };
  std::vector<Schedule> all{schedule};
  for (std::size_t index = 0; index < schedule.size(); ++index) {
    const Scheduled& it = schedule[index];
    if (it.is_refused && it.asks_for_write && !it.has_failed) {
      fail(all.front()[index]);
      fail(all.emplace_back(schedule)[index]);
    }
  }
  if (all.size() <= 2) {  // the first is then the given one, or equal to the second
    all.erase(all.begin());
  }
  return all;
}

std::vector<Schedule> all_orders(const Schedule& schedule, std::size_t most) {
  if (std::ranges::any_of(schedule, &Scheduled::has_failed) ||
      std::ranges::any_of(schedule, &Scheduled::precedes_job)) {
    return {};
  }
  std::vector<Schedule> all{schedule};
  for (std::vector<std::size_t>& group : groups_of_writers(schedule)) {
    if (group.size() > most) {
      return {};
    }
    const std::vector<Schedule> before = std::exchange(all, {});
    for (bool has_next = true; has_next; has_next = std::ranges::next_permutation(group).found) {
      for (const Schedule& known : before) {
        if (std::optional<Schedule> ordered = group.size() == 1 ? known : in_order(known, group)) {
          all.push_back(std::move(*ordered));
        }
      }
      if (all.size() > most) {
        return {};
      }
    }
  }
  return all;
}

// The order of two requests that only read does not count, and their time hardly does.
std::string outline_of(const Schedule& schedule) {
  constexpr std::int64_t kStep_us = 1'000'000;
  std::vector<std::size_t> order(schedule.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::stable_sort(order, {}, [&](std::size_t i) { return schedule[i].effect_us; });
  std::string outline;
  std::set<std::size_t> reads;
  for (const std::size_t i : order) {
    const Scheduled& it = schedule[i];
    if (it.takes_effect && (it.has_written || it.has_failed)) {
      outline += fmt::format("{} {}@{};", fmt::join(std::exchange(reads, {}), ","), i,
                             (it.effect_us - it.sent_us) / kStep_us);
    } else if (it.takes_effect) {
      reads.insert(i);
    }
  }
  return outline;
}

faults::Json to_json(const Schedule& schedule) {
  return traces::json_list(schedule,
                           [](const Scheduled& it) { return faults::Json(sent_members(it)); });
}

Schedule schedule_from(const faults::Json& json) {
  Schedule schedule;
  for (const faults::Json& members : json) {
    std::size_t next = 0;
    std::apply([&](auto&... each) { (members.at(next++).get_to(each), ...); },
               sent_members(schedule.emplace_back()));
  }
  return schedule;
}

}  // namespace compose
