// Reads all tables of a run when its clients begin, and again after each commit.
#pragma once

#include <map>
#include <set>
#include <string>

#include "properties/rows/commits.h"
#include "properties/rows/history.h"
#include "traces/compose/checks/reader.h"

namespace compose {

// REQUIRES everywhere: no event is under way.
class HistoryRecorder {
 public:
  // Ownership: all outlive it.
  HistoryRecorder(simnet::World& world, const std::vector<calls::Call>& calls, Reader& reader);

  // Call it before each event. It reads each database that a program is about to use for the first
  // time, or for the first time since a restart that may have lost something.
  void update();
  void on_commit(const rows::Commit& commit);
  // Reads all once more.
  void finish();
  const rows::History& history() const { return history_; }

 private:
  void read_new_stores();
  void read(const std::vector<rows::Store>& stores, const std::set<std::string>& written,
            std::uint64_t connection);

  simnet::World& world_;
  const std::vector<calls::Call>& calls_;
  Reader& reader_;
  rows::History history_;
  std::size_t next_call_;
  std::vector<std::size_t> logins_;  // without an answer so far
  std::set<std::uint64_t> redis_connections_;
  std::map<std::string, int> failures_;         // of the first reading, by the name of the store
  std::map<std::string, std::uint32_t> known_;  // those that it has read, and in which start
  std::size_t readings_ = 0;
};

}  // namespace compose
