#include "properties/pages/live_pages.h"

#include <iterator>

#include "system/lottery/protocol/push.h"

namespace properties {
namespace {

constexpr auto kToFill = std::chrono::seconds(2);
constexpr auto kToCount = std::chrono::seconds(25);  // also when staff take the planners' lock away
const char* const kCount = "show on every page how many are connected";

std::string to_fill(const std::string& user) { return "show a draw on the page of " + user; }

}  // namespace

void LivePages::judge(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  if (const auto* connected = event.as<lottery::PageConnected>()) {
    counts_[connected->user];
    if (!evidence.reference.state().draws().empty()) {  // else the ledger has no leader yet
      owe(to_fill(connected->user), at, kToFill);
    }
    done(kCount);
    owe(kCount, at, kToCount);
  } else if (const auto* lost = event.as<lottery::PageDisconnected>()) {
    violated(at, lost->user + "'s page loses its connection, although no fault has struck");
  } else if (const auto* showed = event.as<lottery::PageShowed>()) {
    if (showed->topic == lottery::kHereTopic) {
      on_count(*showed);
    } else if (showed->topic.starts_with("draw:")) {
      done(to_fill(showed->user));
    }
  }
}

void LivePages::on_count(const lottery::PageShowed& showed) {
  std::string& count = counts_[showed.user];
  --showing_[count];
  count = showed.body;
  ++showing_[count];
  if (showing_[std::to_string(counts_.size())] == std::ssize(counts_)) {
    done(kCount);
  }
}

}  // namespace properties
