#include "properties/lottery/universe/folder_mishaps.h"

#include "simnet/disk.h"
#include "system/lottery/protocol/player_events.h"
#include "system/replica/log.h"
#include "system/store/error.h"

namespace properties {

void delete_files_by_mishap(simnet::Host& host, env::Env& env) {
  // Only the second copy of the head shows that the newest records are gone. If that is lost as
  // well, it is a lost write, which no replica need survive (faults/atlas.h).
  if (host.setting(kLogFileDeleted, 0) != 0) {
    try {
      const replica::StoredLog stored = replica::Log(env.database_file("log"), {}).read();
      if (stored.has_head) {
        store::SavedText(env.database_file("log-head")).save(encode(stored.head));
      }
    } catch (const store::Error&) {
      return;
    }
  }
  constexpr std::pair<std::string_view, std::string_view> kFiles[]{
      {kDatabaseDeleted, "books.db"},
      {kDatabaseDeleted, "books.db-journal"},
      {kLogDeleted, "log-1"},
      {kLogDeleted, "log-2"},
      {kLogDeleted, "log-head"},
      {kLogFileDeleted, "log-1"},
      {kHistoryDeleted, "log-past-0"},
      {kHeadDeleted, "log-head"},
      {kFoundersDeleted, "log-founders"}};
  for (const auto& [setting, file] : kFiles) {
    if (host.setting(setting, 0) != 0) {
      host.disk().lose_file(file);
    }
  }
}

void downgrade_log(simnet::Host& host, env::Env& env) {
  const auto log = [&env] { return replica::Log(env.database_file("log"), {}); };
  const auto range = [&] {
    const raft::Index first = log().first_kept();
    return "entries " + std::to_string(first) + " to " +
           std::to_string(log().read().head.last_index) + ".";
  };
  try {
    if (!log().read().has_head) {
      return;
    }
    const std::string before = range();
    const std::string head = log().write_as_first_release(env.database_file("log-1.part"));
    if (host.disk().rename("log-1.part", "log-1") != simnet::DiskStatus::ok ||
        host.disk().sync_names() != simnet::DiskStatus::ok) {
      return;
    }
    store::SavedText(env.database_file("log-head")).save(head);
    {
      store::PlainFile other(env.database_file("log-2"));
      other.truncate(0);
      other.sync();
    }
    env.emit(lottery::TesterGot{"operator", "a look at the downgraded log", 200, before, 200,
                                range(), INT64_MAX});
  } catch (const store::Error&) {
    return;
  }
}

}  // namespace properties
