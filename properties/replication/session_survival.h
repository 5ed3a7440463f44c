// S26: a session's version grows by one with each accepted write, and a user always finds the
// session that he was told is stored, or a newer one, whichever servers answer. Two browsers
// are never told different things about one version.
//
// Oracle: the ledger's replies, the carts that clients were told are stored, their later reads, and
// the final table. Blind: writes whose reply was lost; replies that no replica reported, because
// the power was cut between the commit of the books and the event. S26 and S14 then use the replies
// of the reference instead.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "properties/evidence/property.h"

namespace properties {

class SessionSurvival final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  struct Stored {
    std::int64_t version = 0;
    std::string body;
  };

  void applied(simnet::Time at, const Folded& folded,
               const std::vector<lottery::CommandReply>& replies);
  // A browser was told that this is stored.
  void told(simnet::Time at, const std::string& body);
  void saw(simnet::Time at, const lottery::ClientSaw& event);

  std::map<std::string, std::int64_t> versions_;  // session -> version in the ledger's latest reply
  std::map<std::string, Stored> acknowledged_;    // target -> latest acknowledged
  std::map<std::pair<std::string, std::int64_t>, std::string> data_;  // by session and version
  std::map<std::pair<std::string, std::int64_t>, std::pair<std::string, Stored>> looks_;
};

}  // namespace properties
