// L17: until a fault strikes, a page that is open on a phone keeps its connection. Soon after it
// has connected it shows the state of a draw, and a little later how many pages are connected.
//
// Oracle: the connections of the phones, and what they show. Blind: how soon a result is shown,
// which L4 judges.
#include <cstdint>
#include <iterator>
#include <map>
#include <string>

#include "properties/lottery/evidence/before_faults.h"
#include "system/lottery/protocol/page_events.h"
#include "system/lottery/protocol/push.h"

namespace properties {
namespace {

constexpr auto kToFill = std::chrono::seconds(2);
constexpr auto kToCount = std::chrono::seconds(25);  // also when staff take the planners' lock away
const char* const kCount = "show on every page how many are connected";

std::string to_fill(const std::string& user) { return "show a draw on the page of " + user; }

}  // namespace

class LivePages final : public BeforeFaults {
 private:
  void judge(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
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

  void on_count(const lottery::PageShowed& showed) {
    std::string& count = counts_[showed.user];
    --showing_[count];
    count = showed.body;
    ++showing_[count];
    if (showing_[std::to_string(counts_.size())] == std::ssize(counts_)) {
      done(kCount);
    }
  }

  std::map<std::string, std::string> counts_;    // that the connected pages show, by user
  std::map<std::string, std::int64_t> showing_;  // how many pages show each count
};

template Checker make_property<LivePages>(const SharedEvidence&);

}  // namespace properties
