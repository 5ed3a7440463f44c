// What a replica of the ledger left on its disk, read in the same way as the replica reads it.
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/rules/ledger_state.h"
#include "system/replica/log.h"
#include "system/store/database.h"

namespace properties {

class FinalDisk {
 public:
  // `folder`: that of the replica. `vfs`: SQLite's name for who reads the files. Errors:
  // store::Error.
  FinalDisk(std::int64_t node, const std::string& folder, const std::string& vfs);

  // The result points into this object. What its books lack up to entry `applied`, the log has: it
  // is applied as the next start of the replica would do it, but not committed.
  FinalReplica state(std::int64_t applied);
  // The same up to the last entry that this log shares with `other`.
  FinalReplica state_shared_with(const FinalDisk& other);
  // The books as the latest of those calls has left them, with the rows of their archive.
  store::Database* all_rows();
  // The end of the log. Raft elects a replica with the greatest one.
  std::pair<raft::Term, raft::Index> last() const;

 private:
  // The entry of the log with this index; null when it has none.
  const raft::Entry* entry(std::int64_t index) const;
  bool was_voter() const;

  const std::int64_t node_;
  replica::StoredLog log_;            // without its entries
  std::vector<raft::Entry> entries_;  // also those that the log has dropped
  store::Database books_;
  lottery::LedgerState ledger_;
  std::unique_ptr<store::Database> all_rows_;
};

}  // namespace properties
