// L17: until a fault strikes, a page that is open on a phone keeps its connection. Soon after it
// has connected it shows the state of a draw, and a little later how many pages are connected.
//
// Oracle: the connections of the phones, and what they show. Blind: how soon a result is shown,
// which L4 judges.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "properties/evidence/before_faults.h"
#include "system/lottery/protocol/page_events.h"

namespace properties {

class LivePages final : public BeforeFaults {
 private:
  void judge(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void on_count(const lottery::PageShowed& showed);

  std::map<std::string, std::string> counts_;    // that the connected pages show, by user
  std::map<std::string, std::int64_t> showing_;  // how many pages show each count
};

}  // namespace properties
