#include "system/lottery/rules/sessions.h"

#include "system/lottery/protocol/refusals.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"

namespace lottery {

Reply Sessions::run(const SessionPut& command) {
  if (command.user.empty() || command.session.empty() || command.version < 1 ||
      command.data.size() > kMaxSessionBytes) {
    return refuse(Refusal::bad_request);
  }
  const SessionView current =
      find(command.session).value_or(SessionView{command.session, command.user, 0, ""});
  if (current.user != command.user) {
    return refuse(Refusal::not_found);
  }
  // The writer repeats the command because its reply was lost.
  if (command.version == current.version && command.data == current.data) {
    probe::hit<"sessions.written_twice">();
    return reply_with(200, current);
  }
  if (command.version != current.version + 1) {
    probe::hit<"sessions.versions_conflict">();
    return refuse_with(Refusal::conflict, current);
  }
  const SessionView next{command.session, command.user, command.version, command.data};
  save(next);
  return reply_with(200, next);
}

std::optional<SessionView> Sessions::find(std::string_view session) {
  return database_.query("SELECT user, version, data FROM sessions WHERE id = ?1", session)
      .first([&](const store::Query& row) {
        return SessionView{std::string(session), row.text(0), row.integer(1), row.text(2)};
      });
}

store::Query Sessions::data_from(const std::string& prefix) {
  return database_.query("SELECT data FROM sessions WHERE id GLOB '" + prefix + "*'");
}

void Sessions::note(std::string session, std::string data) {
  const std::int64_t version = find(session).value_or(SessionView()).version + 1;
  save({std::move(session), std::string(kLedgerItself), version, std::move(data)});
}

void Sessions::save(const SessionView& session) {
  invariant(session.version >= 1, "a stored session has a version");
  invariant(!session.user.empty(), "a stored session has an owner");
  database_.run(
      "INSERT INTO sessions(id, user, version, data) VALUES (?1, ?2, ?3, ?4) "
      "ON CONFLICT(id) DO UPDATE SET version = excluded.version, data = excluded.data",
      session.session, session.user, session.version, session.data);
}

}  // namespace lottery
