#include "simnet/calls/sqlite_locks.h"

namespace calls {
namespace {

// Of the database file.
constexpr std::int64_t kPendingByte = 0x4000'0000;
constexpr std::int64_t kReservedByte = kPendingByte + 1;
constexpr std::int64_t kFirstSharedByte = kPendingByte + 2;
// Of the index of a write-ahead log.
constexpr std::string_view kIndexSuffix = "-shm";
constexpr std::int64_t kWriterByte = 120;
constexpr std::int64_t kFirstReaderByte = 123;
constexpr std::int64_t kLastReaderByte = 127;

}  // namespace

// A server is often alone while it starts, and forks its workers later.
std::optional<Request> SqliteLocks::request_for(const guests::LockAttempt& attempt) {
  std::optional<Request> request = meaning_of(attempt);
  are_unseen_ = request ? attempt.is_alone : are_unseen_;
  return attempt.is_alone ? std::nullopt : std::move(request);
}

std::optional<Request> SqliteLocks::meaning_of(const guests::LockAttempt& attempt) {
  const bool is_of_index = attempt.file.ends_with(kIndexSuffix);
  const std::string file =
      attempt.file.substr(0, attempt.file.size() - (is_of_index ? kIndexSuffix.size() : 0));
  if (is_of_index) {
    with_log_.insert(file);
  } else if (with_log_.contains(file)) {  // its own locks then only mark who has it open
    return std::nullopt;
  }
  const std::int64_t byte = attempt.first_byte;
  const bool is_reader_byte =
      is_of_index ? byte >= kFirstReaderByte && byte <= kLastReaderByte : byte == kPendingByte;
  if (!attempt.is_exclusive && is_reader_byte) {
    return Request{.operation = "read " + file, .reads = {file}, .awaits_answer = false};
  }
  if (attempt.is_exclusive && byte == (is_of_index ? kWriterByte : kReservedByte)) {
    return Request{.operation = "write " + file, .writes = {file}, .awaits_answer = false};
  }
  if (attempt.is_exclusive && byte == kFirstSharedByte) {
    return Request{.operation = "commit " + file, .writes = {file}, .awaits_answer = false};
  }
  return std::nullopt;
}

}  // namespace calls
