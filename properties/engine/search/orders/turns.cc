#include "properties/engine/search/orders/turns.h"

#include <algorithm>

namespace orders {
namespace {

constexpr std::size_t kLongestPollingLoop = 3;  // steps

bool is_read_without_lock(const calls::Touch& touch) {
  return touch.mode == calls::Mode::read && !touch.locks_shared &&
         touch.store != calls::Protocol::sqlite;
}

}  // namespace

std::optional<std::size_t> Turns::latest_member() const {
  return steps_.empty() ? std::nullopt : std::optional(steps_.back().turn.process);
}

// A touch without a name has been added for another reason, and stays.
void Turns::narrow_latest_to_reads() {
  for (calls::Touch& touch : steps_.back().footprint) {
    if (!touch.name.empty()) {
      touch.mode = calls::Mode::read;
    }
  }
}

bool Turns::may_conflict(const Step& a, const Step& b, calls::Grain grain) {
  return a.turn.process != b.turn.process &&
         (a.meets_in_memory || b.meets_in_memory || conflict(a.footprint, b.footprint, grain));
}

std::vector<std::size_t> Turns::conflicts_of(std::size_t step) const {
  std::vector<std::size_t> earlier;
  for (std::size_t i = 0; i < step; ++i) {
    if (may_conflict(steps_[i], steps_[step], grain_)) {
      earlier.push_back(i);
    }
  }
  return earlier;
}

// It conflicts with no step of another member, and asks for nothing that one of those asks for.
bool Turns::is_private(const Step& step) const {
  return std::ranges::none_of(steps_, [&](const Step& other) {
    return other.turn.process != step.turn.process &&
           (std::ranges::find_first_of(step.footprint, other.footprint) != step.footprint.end() ||
            may_conflict(step, other, grain_));
  });
}

std::vector<exhaustive::Turn> Turns::all() const {
  std::vector<exhaustive::Turn> turns;
  for (std::size_t i = 0; i < steps_.size(); ++i) {
    exhaustive::Turn& turn = turns.emplace_back(steps_[i].turn);
    turn.conflicts = conflicts_of(i);
    turn.is_private = is_private(steps_[i]);
    std::ranges::copy_if(turn.conflicts, std::back_inserter(turn.surprises), [&](std::size_t it) {
      return !conflict(steps_[it].offered, steps_[i].offered, grain_);
    });
    std::ranges::copy_if(turn.surprises, std::back_inserter(turn.suspected), [&](std::size_t it) {
      return !conflict(steps_[it].footprint, steps_[i].footprint, grain_);
    });
  }
  return turns;
}

calls::Footprint Turns::all_touches() const {
  calls::Footprint touches;
  for (const Step& step : steps_) {
    add_touches(touches, step.footprint);
  }
  return touches;
}

std::set<std::string> Turns::contested_hidden_steps() const {
  std::set<std::string> operations;
  for (std::size_t later = 0; later < steps_.size(); ++later) {
    for (const std::size_t earlier : conflicts_of(later)) {
      operations.insert({steps_[earlier].hidden_steps, steps_[later].hidden_steps});
    }
  }
  operations.erase("");
  return operations;
}

// The latest round of a member that polls: a lock that was refused, or the same steps for the
// second time. Empty: it does not poll.
std::vector<std::size_t> Turns::futile_steps_before(const Offer& offer) const {
  std::vector<std::size_t> own;
  for (std::size_t i = 0; i < steps_.size() && offer.follows_pause; ++i) {
    if (steps_[i].turn.process == offer.member && !steps_[i].is_commit) {
      own.push_back(i);
    }
  }
  if (!own.empty() && steps_[own.back()].was_refused) {
    return {own.back()};
  }
  const auto text_of = [this](std::size_t step) -> const std::string& { return steps_[step].text; };
  for (std::size_t length = 1; length <= kLongestPollingLoop && 2 * length <= own.size();
       ++length) {
    const auto latest = std::span(own).last(length);
    const auto before = std::span(own).last(2 * length).first(length);
    if (!offer.text.empty() && text_of(latest.front()) == offer.text &&
        std::ranges::equal(latest, before, {}, text_of, text_of)) {
      return {latest.begin(), latest.end()};
    }
  }
  return {};
}

// The first step of another member that may give these steps another result. Two members that poll
// do not count for each other, or they would go on for ever. Nor does a read, unless it is a lock.
std::optional<std::size_t> Turns::change_since(std::span<const std::size_t> futile) const {
  for (std::size_t i = futile.front() + 1; i < steps_.size(); ++i) {
    const Step& step = steps_[i];
    const auto is_concerned = [&](std::size_t own) {
      return may_conflict(step, steps_[own], calls::Grain::tables);
    };
    const bool is_harmless = lets_polls_go_on_ && !step.meets_in_memory &&
                             std::ranges::all_of(step.footprint, is_read_without_lock);
    if (!is_harmless && !step.is_retry && !step.was_refused &&
        std::ranges::any_of(futile, is_concerned)) {
      return i;
    }
  }
  return std::nullopt;
}

// A member that polls counts as blocked until something changes, so that the orders are finite. It
// goes on anyway when nobody else can, since a lock may also expire.
std::optional<std::size_t> Turns::take(std::vector<Offer> offers) {
  exhaustive::Processes enabled;
  exhaustive::Processes polling;
  for (Offer& offer : offers) {
    if (!steps_.empty() && (steps_.back().meets_in_memory ||
                            conflict(offer.footprint, steps_.back().footprint, grain_))) {
      asleep_.reset(offer.member);
    }
    const std::vector<std::size_t> futile = futile_steps_before(offer);
    const std::optional<std::size_t> change = futile.empty() ? std::nullopt : change_since(futile);
    polling[offer.member] = !futile.empty();
    enabled[offer.member] = futile.empty() || change.has_value();
    if (!futile.empty()) {
      offer.enabled_by = std::max(offer.enabled_by, std::optional(change.value_or(size() - 1)));
    }
  }
  if (enabled.none()) {
    enabled = polling;
    if (enabled.count() > 1) {  // they take turns
      enabled.reset(steps_.back().turn.process);
    }
  }
  const std::vector<std::size_t>& prescribed = live_->schedule.turns;
  if (size() + 1 == prescribed.size()) {
    asleep_ = live_->schedule.asleep;
  }
  if (size() < prescribed.size() && lets_polls_go_on_ && polling[prescribed[size()]]) {
    enabled.set(prescribed[size()]);
  }
  const bool is_prescribed = size() < prescribed.size() && enabled[prescribed[size()]];
  const std::optional<std::size_t> chosen =
      is_prescribed ? prescribed[size()]
                    : exhaustive::choose_process(enabled, asleep_, latest_member());
  if (chosen) {
    Offer& offer = *std::ranges::find(offers, *chosen, &Offer::member);
    const auto previous = std::ranges::find(steps_.rbegin(), steps_.rend(), *chosen,
                                            [](const Step& it) { return it.turn.process; });
    const bool is_retry =
        offer.is_commit && previous != steps_.rend() ? previous->is_retry : polling[*chosen];
    steps_.push_back({.turn = {.process = *chosen,
                               .enabled = enabled,
                               .asleep = asleep_,
                               .enabled_by = offer.enabled_by},
                      .offered = offer.footprint,
                      .footprint = std::move(offer.footprint),
                      .text = std::move(offer.text),
                      .is_retry = is_retry,
                      .is_commit = offer.is_commit,
                      .hidden_steps = std::move(offer.hidden_steps)});
    live_->taken = size();
  }
  return chosen;
}

}  // namespace orders
