// What the log has dropped: the records that are no longer needed to start, in files beside the
// log. Audits read them. Whoever needs the room may move the older files away.
//
// `log-past-N` holds the records from number N * kRecordsPerFile on; a file begins with the first
// record of the log file that it was copied from, so it may hold more than that many. When such a
// file is damaged, it stays as it is, and what follows goes to `log-past-N-2`.
//
// Errors everywhere: store::Error.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "system/probe/threshold.h"
#include "system/replica/log_file.h"

namespace replica {

class History {
 public:
  // `log`: the files' names begin with this path.
  explicit History(env::DatabaseFile log) : log_(std::move(log)) {}

  // Durable when the call returns. After a crash in between, the same records may come again.
  void keep(const LogFile& dropped);
  // Calls `take` for each record in order, up to about number `before`.
  void read(std::uint64_t before, const std::function<void(Record)>& take) const;
  // The files that hold those records.
  std::vector<env::DatabaseFile> files(std::uint64_t before) const;

 private:
  static inline const probe::Threshold<std::uint64_t> kRecordsPerFile{
      "replica.records_per_history_file", 10'000, {20, 200}};

  // `copy`: from 1.
  env::DatabaseFile part(std::uint64_t number, int copy) const;
  void open(std::uint64_t number, const LogFile& dropped);

  const env::DatabaseFile log_;
  std::optional<LogFile> newest_;
  std::uint64_t number_ = 0;  // of newest_
};

}  // namespace replica
