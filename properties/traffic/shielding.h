// L16: until a fault strikes, the edges keep from the app servers what is the same for everybody.
// An edge asks once for the page's script. It asks for a result at most once a second, and no more
// once the result has reached it, unless a reader has seen a newer state of the ledger.
//
// Oracle: the requests that the edges pass on, and the announcements of the reference. Blind: what
// the edges read from the ledger.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "properties/evidence/before_faults.h"
#include "system/lottery/protocol/duty_events.h"

namespace properties {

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

  void judge(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void on_result(simnet::Time at, const lottery::RequestPassedOn& passed, const Asked& before);

  std::map<std::pair<std::string, std::string>, Asked> asked_;  // by edge and target
  std::map<std::string, News> news_;                            // by draw
};

}  // namespace properties
