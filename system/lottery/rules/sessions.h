// Sessions by compare-and-set on their version (S26). A session belongs to the user who
// wrote its first version; for others it does not exist.
//
// Limits: sessions are never removed.
#pragma once

#include <optional>
#include <string_view>

#include "system/lottery/protocol/messages.h"
#include "system/store/database.h"

namespace lottery {

class Sessions {
 public:
  explicit Sessions(store::Database& database) : database_(database) {}

  Reply run(const SessionPut& command);
  std::optional<SessionView> find(std::string_view session);
  // The data of each session whose id begins so. REQUIRES: `prefix` has no wildcard of GLOB.
  store::Query data_from(const std::string& prefix);
  // Stores the next version of a session of kLedgerItself.
  void note(std::string session, std::string data);

 private:
  void save(const SessionView& session);

  store::Database& database_;
};

}  // namespace lottery
