// What operators do with a log while no member uses it.
#include "system/replica/log.h"

namespace replica {

raft::Index Log::first_kept() {
  std::uint64_t sequence = 0;
  raft::Index first = 1;
  raft::Index last = 0;
  const auto take = [&](const Record& record) {
    if (record.head.sequence <= sequence) {
      return;  // a crash may leave one in two files
    }
    if (record.head.sequence != sequence + 1 || record.kept > last) {
      first = record.kept + 1;
    }
    sequence = record.head.sequence;
    last = record.kept + record.entries.size();
  };
  History(path_).read(read().head.sequence, take);
  older().read(take);
  newer().read(take);
  return first;
}

std::string Log::write_as_first_release(const env::DatabaseFile& to) {
  StoredLog stored = read();
  History history(path_);
  history.keep(older());
  history.keep(newer());
  ++stored.head.sequence;
  stored.head.written_twice = false;
  LogFile file(to, Copies::one);
  file.clear();
  file.append(last_checksum_, encode(stored.head), stored.head.mark.index, stored.entries);
  return encode(stored.head);
}

}  // namespace replica
