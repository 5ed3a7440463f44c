// L16: until a fault strikes, the edges keep from the app servers what is the same for everybody.
// An edge asks once for the page's script. It asks for a result at most once a second, and no more
// once the result has reached it, unless a reader has seen a newer state of the ledger.
//
// Oracle: the requests that the edges pass on, and the announcements of the reference. Blind: what
// the edges read from the ledger.
#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "properties/lottery/evidence/before_faults.h"
#include "system/lottery/protocol/duty_events.h"

namespace properties {
namespace {

constexpr std::string_view kScripts = "/assets/";
constexpr std::string_view kResultsPath = "/v1/results/";
constexpr auto kKeptFor = std::chrono::milliseconds(900);
constexpr auto kToArrive = std::chrono::seconds(2);  // of news at an edge

}  // namespace

class Shielding final : public BeforeFaults {
 private:
  struct Asked {
    simnet::Time first;
    simnet::Time last;
    std::int64_t watermark = 0;  // of the last
  };
  struct News {
    std::size_t count = 0;  // of the draw's announcements
    simnet::Time at;        // of the latest
    std::int64_t index = 0;
    bool is_published = false;
  };

  void judge(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (!evidence.reference.folded().empty()) {
      for (const auto& [id, draw] : evidence.reference.state().draws()) {
        if (News& news = news_[id]; news.count != draw.announced.size()) {
          news = {draw.announced.size(), at, evidence.reference.applied_index(),
                  draw.state >= DrawState::published};
        }
      }
    }
    const auto* passed = event.as<lottery::RequestPassedOn>();
    const bool is_script = passed != nullptr && passed->target.starts_with(kScripts);
    if (!is_script && (passed == nullptr || !passed->target.starts_with(kResultsPath))) {
      return;
    }
    const auto [asked, is_first] =
        asked_.try_emplace({passed->edge, passed->target}, Asked{at, at, passed->watermark});
    if (is_script) {
      expect(is_first, at, [&] { return passed->edge + " asks again for " + passed->target; });
    } else if (!is_first) {
      on_result(at, *passed, asked->second);
      asked->second = {asked->second.first, at, passed->watermark};
    }
  }

  void on_result(simnet::Time at, const lottery::RequestPassedOn& passed, const Asked& before) {
    const News& news = news_[passed.target.substr(kResultsPath.size())];
    // Readers for whom one answer was too old ask again at the same moment.
    const bool is_one_of_them = at == before.last && passed.watermark > 0;
    const bool is_kept = !is_one_of_them && at - before.last < kKeptFor &&
                         passed.watermark <= before.watermark &&
                         before.last - std::max(news.at, before.first) > kToArrive;
    const bool has_arrived = news.is_published && passed.watermark <= news.index &&
                             at - std::max(news.at, before.first) > kToArrive;
    expect(!is_kept && !has_arrived, at, [&] {
      return passed.edge + " asks an app server for " + passed.target + ", which it " +
             (is_kept ? "has asked for " + in_ms(at - before.last) + " ago" : "has been told");
    });
  }

  std::map<std::pair<std::string, std::string>, Asked> asked_;  // by edge and target
  std::map<std::string, News> news_;                            // by draw
};

template Checker make_property<Shielding>(const SharedEvidence&);

}  // namespace properties
