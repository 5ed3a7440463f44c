#include "traces/cli/waits.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "traces/text.h"

namespace cli {
namespace {

struct Place {
  bool for_time = false;  // or for news of its own host
  std::string host;
  std::string where;
  std::string what;
  bool operator<(const Place& other) const {
    return std::tie(for_time, host, where, what) <
           std::tie(other.for_time, other.host, other.where, other.what);
  }
};

struct Together {
  std::size_t count = 0;
  simnet::Time since = simnet::Time::max();
};

}  // namespace

std::string waits_text(const std::vector<properties::PendingWait>& waits,
                       const std::set<std::string>& hosts, std::size_t most) {
  std::map<Place, Together> places;
  for (const properties::PendingWait& wait : waits) {
    if (hosts.empty() || hosts.contains(wait.host)) {
      const bool for_other = wait.what.starts_with("an answer from");
      Together& together = places[{!for_other, wait.host, wait.where, wait.what}];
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
    const std::string since = fmt::format(
        "{:.1f} s", std::chrono::duration<double>(together.since.time_since_epoch()).count());
    const std::string times =
        together.count == 1 ? "" : ", " + std::to_string(together.count) + " times";
    text += "  " + place.host +
            std::string(place.host.size() < 11 ? 11 - place.host.size() : 1, ' ') + place.where +
            " waits for " + place.what + " since " + since + times + "\n";
  }
  return text;
}

}  // namespace cli
