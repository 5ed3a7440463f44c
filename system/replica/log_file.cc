#include "system/replica/log_file.h"

#include <algorithm>
#include <utility>

#include "system/probe/invariant.h"
#include "system/probe/probe.h"
#include "system/probe/threshold.h"
#include "system/replica/codec.h"

namespace replica {
namespace {

constexpr std::size_t kPrefix_bytes = 16;  // size and checksum of the body
const probe::Threshold<std::size_t> kPiece_bytes{"replica.log_read_bytes", 1 << 20, {512, 8192}};
// Second copies begin at multiples of this: at least the unit in which disks write and fail.
constexpr std::uint64_t kPlace_bytes = 4096;
constexpr std::uint64_t kLongest_bytes = 1 << 30;  // far more than one change of the log

bool has_content(std::string_view bytes) {
  return std::ranges::any_of(bytes, [](char byte) { return byte != 0; });
}

std::uint64_t next_place(std::uint64_t at) {
  return (at + kPlace_bytes - 1) / kPlace_bytes * kPlace_bytes;
}

Record decode_record(std::uint64_t checksum, std::string_view body) {
  Reader reader(body);
  Record record;
  record.checksum = checksum;
  record.previous = reader.fixed("record.previous");
  record.head = decode_head(reader.text("record.head"));
  record.kept = reader.integer("record.kept");
  const std::size_t entries = reader.count("record.entries");
  record.entries.reserve(entries);
  for (std::size_t i = 0; i < entries; ++i) {
    record.entries.push_back(read_entry(reader));
  }
  reader.finish();
  return record;
}

// Reads records one after another, and the file in large pieces.
class Scan {
 public:
  Scan(const store::PlainFile& file, Copies copies, std::uint64_t from = 0)
      : file_(file), copies_(copies), size_(file.size()), at_(from) {}

  // For a caller that wants a single record.
  Scan& in_small_pieces() {
    piece_bytes_ = std::min<std::size_t>(piece_bytes_, kPlace_bytes);
    return *this;
  }

  // The next sound copy of a record: where the last one ends, or where a second copy may begin.
  bool next(Record& record) {
    std::uint64_t at = at_;
    bool damaged = false;
    while (!read(at, record)) {
      damaged = damaged || has_content(bytes(at, kPrefix_bytes));
      at = next_place(at + 1);
      if (copies_ == Copies::one || at >= size_) {
        return false;
      }
    }
    passed_damage_ = passed_damage_ || damaged;
    return true;
  }
  bool passed_damage() const { return passed_damage_; }
  std::uint64_t at() const { return at_; }      // behind the last record
  std::uint64_t last() const { return last_; }  // where it begins
  // The last record as it stands in the file. REQUIRES: next() said true.
  std::string_view record() const {
    return std::string_view(piece_).substr(last_ - piece_at_, at_ - last_);
  }

 private:
  bool read(std::uint64_t at, Record& record) {
    try {
      Reader prefix(bytes(at, kPrefix_bytes));
      if (prefix.at_end()) {
        return false;
      }
      const std::uint64_t size = prefix.fixed("record.size");
      const std::uint64_t checksum = prefix.fixed("record.checksum");
      if (size == 0 || size > std::min(size_ - at - kPrefix_bytes, kLongest_bytes)) {
        return false;
      }
      const std::string_view body = bytes(at, kPrefix_bytes + size).substr(kPrefix_bytes);
      if (hash_of(body) != checksum) {
        return false;
      }
      record = decode_record(checksum, body);
      last_ = at;
      at_ = at + kPrefix_bytes + size;
      return true;
    } catch (const rpc::CodecError&) {
      return false;
    }
  }
  // `count` bytes; fewer where the file ends.
  std::string_view bytes(std::uint64_t at, std::size_t count) {
    if (at < piece_at_ || at + count > piece_at_ + piece_.size()) {
      piece_ = file_.read(at, std::max(count, piece_bytes_));
      piece_at_ = at;
    }
    return std::string_view(piece_).substr(at - piece_at_, count);
  }

  const store::PlainFile& file_;
  const Copies copies_;
  const std::uint64_t size_;
  std::uint64_t at_;
  std::uint64_t last_ = 0;
  bool passed_damage_ = false;
  std::string piece_;
  std::size_t piece_bytes_ = kPiece_bytes.get();
  std::uint64_t piece_at_ = 0;
};

}  // namespace

std::uint64_t LogFile::first_sequence() const {
  Record first;
  return Scan(file_, copies_).in_small_pieces().next(first) ? first.head.sequence : 0;
}

void LogFile::read(const std::function<void(Record)>& take) {
  forget();
  Scan scan(file_, copies_);
  for (Record record; scan.next(record); record = {}) {
    const std::uint64_t sequence = record.head.sequence;
    if (sequence == last_sequence_) {
      end_ = scan.at();
      has_second_ = true;
      continue;
    }
    probe::hit_if<"replica.second_copy_counts">(end_ != scan.last());
    if (!record.entries.empty()) {
      greatest_index_ = std::max(greatest_index_, record.entries.back().index);
    }
    last_sequence_ = sequence;
    record_bytes_ += scan.record().size();
    last_ = scan.last();
    end_ = scan.at();
    has_second_ = false;
    take(std::move(record));
  }
  is_damaged_ = scan.passed_damage();
}

std::uint64_t LogFile::append(std::uint64_t previous, std::string_view head, raft::Index kept,
                              const std::vector<raft::Entry>& entries) {
  Writer body;
  body.fixed(previous);
  body.text(head);
  body.integer(kept);
  body.integer(entries.size());
  for (const raft::Entry& entry : entries) {
    invariant(entry.index > kept, "a record's entries follow the one that it keeps");
    invariant(entry.index <= kept + entries.size(), "a record's entries have no gap");
    write(body, entry);
    greatest_index_ = std::max(greatest_index_, entry.index);
  }
  const std::string bytes = body.take();
  invariant(bytes.size() <= kLongest_bytes, "a record is short enough to be read again");
  const std::uint64_t checksum = hash_of(bytes);
  Writer writer;
  writer.reserve(kPrefix_bytes + bytes.size());
  writer.fixed(bytes.size());
  writer.fixed(checksum);
  writer.raw(bytes);
  const std::string record = writer.take();
  const std::uint64_t second = copies_ == Copies::two ? next_place(end_ + record.size()) : end_;
  invariant(implies(copies_ ==
                    Copies::two, second / kPlace_bytes > (end_ + record.size() - 1) / kPlace_bytes),
            "the two copies of a record share no sector");
  file_.write(end_, record);
  if (second != end_) {
    file_.write(second, record);
  }
  file_.sync();
  record_bytes_ += record.size();
  last_ = std::exchange(end_, second + record.size());
  has_second_ = true;
  return checksum;
}

bool LogFile::has_rest() const { return has_content(file_.read(end_, kPrefix_bytes)); }

void LogFile::cut_rest() {
  if (file_.size() > end_) {
    file_.truncate(end_);
  }
}

void LogFile::write_last_again() {
  if (end_ == 0) {
    return;
  }
  invariant(copies_ == Copies::two, "only the log's own files get second copies");
  invariant(last_ < end_, "the last record lies within the file");
  // A disk may return other bytes than a moment ago. They must not replace the right ones.
  Scan scan(file_, copies_, last_);
  Record last;
  if (!scan.next(last) || last.head.sequence != last_sequence_) {
    throw store::Error(SQLITE_IOERR_DATA, "the last record of the log cannot be read again");
  }
  const std::string record(scan.record());
  const std::uint64_t second = next_place(has_second_ ? last_ + record.size() : end_);
  file_.write(last_, record);
  file_.write(second, record);
  end_ = std::max(end_, second + record.size());  // an earlier start may have made a third copy
  has_second_ = true;
}

void LogFile::write_again_from(std::uint64_t sequence) {
  if (last_sequence_ < sequence) {
    return;
  }
  Scan scan(file_, copies_);
  for (Record record; scan.next(record); record = {}) {
    if (record.head.sequence >= sequence) {
      file_.write(scan.last(), scan.record());
    }
  }
  if (scan.at() < end_) {
    throw store::Error(SQLITE_IOERR_DATA, "a record of the log cannot be read again");
  }
}

void LogFile::add_from(const LogFile& other) {
  invariant(copies_ == Copies::one, "records are copied only into the history");
  Scan scan(other.file_, other.copies_);
  for (Record record; scan.next(record); record = {}) {
    if (record.head.sequence > last_sequence_) {
      last_sequence_ = record.head.sequence;
      file_.write(end_, scan.record());
      last_ = std::exchange(end_, end_ + scan.record().size());
    }
  }
}

void LogFile::clear() {
  file_.truncate(0);
  forget();
}

void LogFile::forget() {
  end_ = last_ = greatest_index_ = record_bytes_ = last_sequence_ = 0;
  is_damaged_ = has_second_ = false;
}

}  // namespace replica
