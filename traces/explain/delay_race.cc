#include "traces/explain/delay_race.h"

#include <algorithm>
#include <set>

#include "properties/engine/observed/race_rows.h"
#include "system/text/text.h"
#include "traces/explain/rivals.h"

namespace trial {
namespace {

// Of the requests for which these calls were made.
std::string title_of_column(const std::vector<std::size_t>& made,
                            const std::vector<calls::Call>& all, simnet::World& world,
                            const traces::Redactor& redactor) {
  std::vector<std::string> names;
  for (const std::size_t index : made) {
    const calls::Call& call = all[index];
    const std::string name =
        call.parent == calls::kNone
            ? world.host(call.caller).name() + " → " + world.host(call.callee).name()
            : world.host(all[call.parent].caller).name() + ": " +
                  story::brief_request(all[call.parent], redactor);
    if (std::ranges::count(names, name) == 0) {
      names.push_back(name);
    }
  }
  return names.size() == 1 ? names.front()
                           : fmt::format("{}, and {} more", names.front(), names.size() - 1);
}

std::int64_t arrival_us(std::size_t index, const aim::Watch& watch, const calls::Call& call) {
  const auto held = std::ranges::find(watch.delayed(), index, &aim::Watch::Delayed::call);
  const bool is_held = held != watch.delayed().end() && !held->is_answer;
  return is_held ? held->until_us : call.request_transfer.sent_us;
}

}  // namespace

story::Race race_of_delays(aim::Watch& watch, simnet::World& world,
                           const traces::Redactor& redactor) {
  const std::vector<calls::Call>& all = watch.live().calls();
  calls::Footprints footprints(all);
  for (const aim::Watch::Delayed& delayed : watch.delayed()) {
    const aim::Rivals rivals = aim::rivals_of(delayed.call, delayed.until_us, all, footprints);
    // Of several delays, some may only set the timing, and a mere conflict would mislead.
    if (rivals.own.empty() || rivals.others.empty() ||
        (watch.delayed().size() > 1 && !rivals.have_read_alike)) {
      continue;
    }
    std::vector<std::string> titles;
    std::vector<story::RacingCall> racing;
    for (const std::vector<std::size_t>* const made : {&rivals.own, &rivals.others}) {
      for (const std::size_t index : *made) {
        racing.push_back({.call = index,
                          .column = titles.size(),
                          .at_us = arrival_us(index, watch, all[index])});
      }
      titles.push_back(title_of_column(*made, all, world, redactor));
    }
    return story::race_of(std::move(titles), std::move(racing), all, footprints, redactor);
  }
  return {};
}

}  // namespace trial
