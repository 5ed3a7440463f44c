// The rules of sessions: a write is accepted only if its version follows the stored one.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "properties/lottery/reference/table_rows.h"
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
  // The next version of a session that the ledger keeps for itself.
  void note(const std::string& id, std::string data) {
    Session& session = sessions_.try_emplace(id, Session{"@ledger", 0, ""}).first->second;
    ++session.version;
    session.data = std::move(data);
  }

  const std::map<std::string, Session>& all() const { return sessions_; }
  TableRows rows() const;

  void begin_from(store::Database& books);  // checkpoint.cc

 private:
  std::map<std::string, Session> sessions_;
};

}  // namespace properties
