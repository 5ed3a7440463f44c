#include "properties/engine/search/aimed/pack.h"

#include <algorithm>

namespace aim {
namespace {

constexpr std::size_t kMostFaults = 8;
constexpr std::size_t kMostNarrowFaults = 24;
constexpr std::int64_t kMoment_ms = 1000;
// A fault may end a request before it reaches the call of another, or cause a retry that repairs
// the damage. So the most promising aims have their requests to themselves.
constexpr int kLastRankWithOwnRequests = 1;
// An aim that is far less promising is not worth the risk that it hides the first one.
constexpr int kWidestRangeOfRanks = 3;

faults::AtCall first_call_of(const Aim& aim) {
  return aim.faults.front().at_call.value_or(faults::AtCall());
}

// Null: it is not known.
std::optional<std::int64_t> first_strike_us(const Aim& aim) {
  if (aim.is_race) {
    return aim.from_us;
  }
  return aim.choices.empty() ? std::nullopt : std::optional(aim.choices.front().front().at_us);
}

// The chosen call becomes the first choice.
void move_to(std::size_t index, std::vector<Choice>& choices, faults::Fault& fault) {
  std::ranges::rotate(choices, choices.begin() + static_cast<std::ptrdiff_t>(index));
  if (index > 0 && fault.at_call) {
    fault.at_call->request = choices.front().request;
    fault.at_call->number = choices.front().number;
  }
}

}  // namespace

bool is_narrow(const Aim& aim) {
  return !aim.choices.empty() && std::ranges::all_of(aim.faults, [](const faults::Fault& it) {
    return strikes_one_call(it) && (repeats(it) || it.for_ms <= kMoment_ms);
  });
}

bool move_back(Aim& aim) {
  bool had_moved = false;
  for (std::size_t i = 0; i < aim.choices.size(); ++i) {
    const auto planned = std::ranges::find_if(aim.choices[i], &Choice::is_planned);
    const auto index = static_cast<std::size_t>(planned - aim.choices[i].begin());
    had_moved = had_moved || index > 0;
    move_to(index, aim.choices[i], aim.faults[i]);
  }
  return had_moved;
}

bool steps_a_clock(const std::vector<faults::Fault>& faults) {
  return std::ranges::count(faults, faults::Kind::clock_jump, &faults::Fault::kind) != 0;
}

Pack::Pack(const Aim& first, const Targets& targets, bool spares_first)
    : targets_(targets),
      free_from_us_(spares_first ? first_strike_us(first).value_or(INT64_MAX) : 0) {
  note(first);
}

bool Pack::may_share(const Aim& aim, const Aim& other) const {
  // One delay would move the calls from whose times the other was planned.
  const bool overlap = other.from_us < aim.until_us && aim.from_us < other.until_us;
  // An earlier one may change the order, and so the numbers, of the later requests of its kind.
  const bool upsets_order = targets_.aims_at_effects && aim.from_us < other.from_us &&
                            (aim.site.serving == other.site.serving || aim.rank > other.rank + 1);
  // A retry renumbers the later calls of its site, unless they are named by their requests.
  const bool are_told_apart = targets_.is_small
                                  ? first_call_of(aim).number != first_call_of(other).number
                                  : !aim.choices.empty() && first_call_of(aim).request != 0;
  return aim.is_race == other.is_race && is_narrow(aim) == is_narrow(other) && !overlap &&
         !upsets_order && (aim.site != other.site || are_told_apart) &&
         !(steps_a_clock(aim.faults) && steps_a_clock(other.faults));
}

std::optional<std::vector<std::size_t>> Pack::choose_calls(const Aim& aim) const {
  std::set<std::int64_t>
      struck_at_site;  // several requests have one number if their bytes are equal
  for (const Aim* const other : aims_) {
    for (std::size_t i = 0; other->site == aim.site && i < other->choices.size(); ++i) {
      struck_at_site.insert(other->choices[i].front().request);
    }
  }
  std::vector<std::size_t> chosen;
  std::set<std::pair<std::int64_t, std::int64_t>> own;  // work and time
  for (const std::vector<Choice>& choices : aim.choices) {
    const auto first_outside = [&](const std::set<std::int64_t>& works) {
      return std::ranges::find_if(choices, [&](const Choice& it) {
        return !works.contains(it.work) && it.at_us >= free_from_us_ &&
               !struck_at_site.contains(it.request) && !own.contains({it.work, it.at_us});
      });
    };
    auto choice = first_outside(struck_works_);
    if (choice == choices.end() && aim.rank > kLastRankWithOwnRequests) {
      choice = first_outside(reserved_works_);
    }
    if (choice == choices.end()) {
      return std::nullopt;
    }
    own.emplace(choice->work, choice->at_us);
    chosen.push_back(static_cast<std::size_t>(choice - choices.begin()));
  }
  return chosen;
}

bool Pack::add(Aim& aim) {
  const bool is_far_behind = targets_.aims_at_effects && !aim.is_race &&
                             aim.rank > aims_.front()->rank + kWidestRangeOfRanks;
  const bool is_early = aim.choices.empty() && first_strike_us(aim).value_or(0) < free_from_us_;
  const std::size_t room = is_narrow(aim) ? kMostNarrowFaults : kMostFaults;
  if (faults_ + aim.faults.size() > room || is_far_behind || is_early ||
      !std::ranges::all_of(aims_, [&](const Aim* other) { return may_share(aim, *other); })) {
    return false;
  }
  const std::optional<std::vector<std::size_t>> chosen = choose_calls(aim);
  if (!chosen) {
    return false;
  }
  for (std::size_t i = 0; i < chosen->size(); ++i) {
    move_to((*chosen)[i], aim.choices[i], aim.faults[i]);
  }
  note(aim);
  return true;
}

void Pack::note(const Aim& aim) {
  aims_.push_back(&aim);
  faults_ += aim.faults.size();
  for (const std::vector<Choice>& choices : aim.choices) {
    struck_works_.insert(choices.front().work);
    if (aim.rank <= kLastRankWithOwnRequests) {
      reserved_works_.insert(choices.front().work);
    }
  }
}

}  // namespace aim
