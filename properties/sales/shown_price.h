// S29: a buyer never pays a price other than the one that he was shown. A hold that names the
// version of the draw that the buyer saw gets the price of that version, or is refused.
//
// Oracle: the draws as the user's browser received them, and the replies to his holds. Blind:
// buyers whose read of the draw failed. S3 checks what the bank captures.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>

#include "properties/evidence/property.h"

namespace properties {

class ShownPrice final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  void judge(simnet::Time at, const env::EventRef& event);

  using Seen = std::tuple<std::string, std::string, std::int64_t>;  // user, draw, version
  std::map<UserKey, std::int64_t> agreed_;  // versions, by the key of the hold
  std::map<Seen, std::int64_t> prices_;     // per ticket
};

}  // namespace properties
