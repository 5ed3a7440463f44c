#include "traces/lottery/waits.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "system/text/text.h"

namespace cli {
namespace {

struct Together {
  std::size_t count = 0;
  simnet::Time since = simnet::Time::max();
};

}  // namespace

std::string waits_text(const std::vector<properties::PendingWait>& waits,
                       const std::set<std::string>& hosts, std::size_t most) {
  // The key: false if it waits for another host, so that those come first; host, place, what for.
  std::map<std::tuple<bool, std::string, std::string, std::string>, Together> places;
  for (const properties::PendingWait& wait : waits) {
    if (hosts.empty() || hosts.contains(wait.host)) {
      Together& together = places[{!wait.is_for_another_host, wait.host, wait.where, wait.what}];
      ++together.count;
      together.since = std::min(together.since, wait.since);
    }
  }
  std::string text;
  std::size_t shown = 0;
  for (const auto& [place, together] : places) {
    if (shown++ == most) {
      text += "  and in " + std::to_string(places.size() - most) + " more places\n";
      break;
    }
    const auto& [for_time, host, where, what] = place;
    text += fmt::format("  {:10} {} waits for {} since {:.1f} s{}\n", host, where, what,
                        traces::seconds(together.since),
                        together.count == 1 ? "" : fmt::format(", {} times", together.count));
  }
  return text;
}

}  // namespace cli
