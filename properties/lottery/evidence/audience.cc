#include "properties/lottery/evidence/audience.h"

#include <algorithm>

#include "system/lottery/protocol/announcements.h"
#include "system/lottery/protocol/page_events.h"

namespace properties {
namespace {

constexpr std::string_view kDraw = "draw:";

}  // namespace

void Audience::observe(simnet::Time at, const env::EventRef& event, const Reference& reference) {
  if (!reference.folded().empty()) {
    note_announcements(at, reference.state());
  }
  if (const auto* opened = event.as<lottery::PageOpened>()) {
    shown_[opened->user].clear();
  }
  const auto* showed = event.as<lottery::PageShowed>();
  if (showed == nullptr) {
    return;
  }
  shown_[showed->user][showed->topic] = showed->offset;
  if (showed->anew == 0 && showed->topic.starts_with(kDraw)) {
    const std::string draw = showed->topic.substr(kDraw.size());
    const std::vector<simnet::Time>& made = made_[draw];
    const auto place = static_cast<std::size_t>(showed->offset);
    const simnet::Time made_at = place >= 1 && place <= made.size() ? made[place - 1] : at;
    const auto [spread, first] = spreads_.try_emplace(
        std::pair(draw, showed->offset), Spread{draw, showed->offset, made_at, at, at, 0});
    spread->second.last = at;
    ++spread->second.phones;
  }
}

void Audience::note_announcements(simnet::Time at, const ReferenceLedger& ledger) {
  for (const auto& [id, draw] : ledger.draws()) {
    if (!draw.announced.empty()) {
      made_[id].resize(draw.announced.size(), at);
    }
  }
}

std::size_t Audience::behind(const ReferenceLedger& ledger) const {
  const auto lacks = [](const auto& shown, const std::string& topic, std::int64_t last) {
    const auto known = shown.find(topic);
    return last > 0 && (known == shown.end() || known->second < last);
  };
  const auto is_behind = [&](const auto& phone) {
    const auto& [user, shown] = phone;
    const std::string own = lottery::user_topic(user);
    return lacks(shown, own, ledger.outbox().last_of(own)) ||
           std::ranges::any_of(ledger.draws(), [&, &shown = shown](const auto& draw) {
             const auto last = static_cast<std::int64_t>(draw.second.announced.size());
             return lacks(shown, lottery::draw_topic(draw.first), last);
           });
  };
  return static_cast<std::size_t>(std::ranges::count_if(shown_, is_behind));
}

std::vector<Audience::Spread> Audience::spreads() const {
  std::vector<Spread> spreads;
  for (const auto& [announcement, spread] : spreads_) {
    spreads.push_back(spread);
  }
  return spreads;
}

simnet::Duration Audience::longest_spread() const {
  simnet::Duration longest{};
  for (const auto& [announcement, spread] : spreads_) {
    longest = std::max(longest, spread.last - spread.first);
  }
  return longest;
}

}  // namespace properties
