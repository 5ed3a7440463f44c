// What an app server remembers of its users' sessions, so that a user who stays with it need not
// wait for the ledger. A remembered session is what the ledger had at some index; it may be shown
// to a reader who has seen nothing newer than that index. A reader who used another server in
// between brings a higher watermark, so the cached session is not shown.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "system/lottery/protocol/messages.h"
#include "system/probe/threshold.h"

namespace lottery {

class SessionCache {
 public:
  struct Entry {
    SessionView view;
    std::int64_t index = 0;  // of the log, that the view reflects
  };

  // Null when there is nothing that may be shown to a reader with this watermark.
  const Entry* find(std::string_view session, std::int64_t watermark) const;
  // Stores the view unless a newer one is known. REQUIRES: the view comes from a read, so that it
  // reflects everything up to `index`.
  void keep(SessionView view, std::int64_t index);

 private:
  // When it is reached, all are forgotten.
  static inline const probe::Threshold<std::size_t> kSessionsMax{
      "app.cached_sessions", 10'000, {1, 4}};
  std::map<std::string, Entry, std::less<>> entries_;
};

}  // namespace lottery
