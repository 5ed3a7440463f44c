// The interface between a replica and its service: a state that is determined by the log.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "system/env/env.h"
#include "system/store/plain_file.h"

namespace replica {

// Errors everywhere: store::Error; the replica then stops the process.
class StateMachine {
 public:
  virtual ~StateMachine() = default;

  // The index of the last entry that was applied here; 0: none.
  virtual std::uint64_t applied_index() const = 0;
  // The same after a crash: everything up to it is durable, and nothing behind it. The replica
  // keeps the entries after it, and applies them again.
  virtual std::uint64_t durable_index() const { return applied_index(); }
  // Makes everything durable that was applied.
  virtual void make_durable() {}
  // Applies one committed entry, and records its index in the same transaction. `payload` is empty
  // for Raft's own entries (no-op, configuration). `term` is the entry's term.
  // REQUIRES: index == applied_index() + 1.
  virtual void apply(std::uint64_t index, std::uint64_t term, std::string_view payload) = 0;

  // Writes the whole state into a file, a little with each call, while entries are applied in
  // between. True: the file is complete and shows the state at applied_index(). A call with another
  // file, or after restore() or an error, begins anew. Errors: also store::NoRoomForCopy.
  virtual bool write_checkpoint(const env::DatabaseFile& file) = 0;
  // What else belongs to the checkpoint that has just become complete: files that only grow, and so
  // need no copy. restore() finds them behind the end of the checkpoint's file.
  virtual std::vector<store::FilePart> unchanging_parts() { return {}; }
  // False: the sender's disk has damaged it. That is no reason for this replica to stop.
  virtual bool is_sound(const env::DatabaseFile& /*checkpoint*/) { return true; }
  // Replaces the whole state durably and atomically by what such a file holds. Afterwards
  // applied_index() is that of the file. Errors: store::Error also for a file that is no
  // checkpoint.
  virtual void restore(const env::DatabaseFile& checkpoint) = 0;
};

}  // namespace replica
