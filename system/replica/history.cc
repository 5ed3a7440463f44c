#include "system/replica/history.h"

#include <string>

namespace replica {

env::DatabaseFile History::part(std::uint64_t number, int copy) const {
  std::string path = log_.path + "-past-" + std::to_string(number);
  return {copy == 1 ? path : path + "-" + std::to_string(copy), log_.vfs};
}

// A crash tears the end of a copy, which is then made again. More than that is damage, and sound
// records may follow it. A file that has a successor is never written again, even if it looks sound
// now: its new records would be read before the older ones of the successor.
void History::open(std::uint64_t number, const LogFile& dropped) {
  number_ = number;
  int copy = 1;
  while (store::PlainFile::exists(part(number, copy + 1))) {
    ++copy;
  }
  for (;; ++copy) {
    newest_.emplace(part(number, copy), Copies::one);
    newest_->read([](const Record&) {});
    const bool is_there_again = newest_->last_sequence() + 1 >= dropped.first_sequence();
    if (newest_->rest_bytes() == 0 ||
        (is_there_again && newest_->rest_bytes() <= dropped.record_bytes())) {
      newest_->cut_rest();
      // After a sync that failed, what was copied last is in the system's memory only, and the next
      // sync would pass it over. After a gap nobody knows where that copy began.
      newest_->write_again_from(is_there_again ? dropped.first_sequence() : 0);
      return;
    }
  }
}

void History::keep(const LogFile& dropped) {
  const std::uint64_t first = dropped.first_sequence();
  if (first == 0) {
    return;  // the file was never used
  }
  if (!newest_ || number_ != first / kRecordsPerFile) {
    open(first / kRecordsPerFile, dropped);
  }
  newest_->add_from(dropped);
  newest_->sync();
}

void History::read(std::uint64_t before, const std::function<void(Record)>& take) const {
  for (const env::DatabaseFile& file : files(before)) {
    LogFile(file, Copies::one).read(take);
  }
}

std::vector<env::DatabaseFile> History::files(std::uint64_t before) const {
  std::vector<env::DatabaseFile> files;
  for (std::uint64_t number = 0; number <= before / kRecordsPerFile; ++number) {
    for (int copy = 1; store::PlainFile::exists(part(number, copy)); ++copy) {
      files.push_back(part(number, copy));
    }
  }
  return files;
}

}  // namespace replica
