// The rules of sessions: a write is accepted only if its version follows the stored one.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "properties/table_rows.h"
#include "system/lottery/protocol/messages.h"

namespace properties {

struct Session {
  std::string user;
  std::int64_t version = 0;
  std::string data;
};

class ReferenceSessions {
 public:
  lottery::Reply run(const lottery::SessionPut& command);

  const std::map<std::string, Session>& all() const { return sessions_; }
  TableRows rows() const;

  void begin_from(store::Database& books);  // checkpoint.cc

 private:
  std::map<std::string, Session> sessions_;
};

}  // namespace properties
