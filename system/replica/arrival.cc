#include "system/replica/arrival.h"

#include <utility>

#include "system/probe/invariant.h"
#include "system/probe/probe.h"
#include "system/probe/threshold.h"
#include "system/replica/tracepoints.h"

namespace replica {
namespace {

const probe::Threshold<std::size_t> kTrial_bytes{
    "replica.arrival_piece_bytes", 1 << 20, {4096, 30'000}};
// What is synced at a time, so that a power loss takes little back, and others who use the disk
// need not wait for long.
const probe::Threshold<std::uint64_t> kSynced_bytes{
    "replica.arrival_synced_bytes", 4 << 20, {10'000, 50'000}};

// Which state it is, whoever sends it.
std::string name_of(const SnapshotBegin& begin) {
  Writer writer;
  writer.integer(begin.total_bytes);
  writer.fixed(begin.hash);
  return writer.take();
}

}  // namespace

void make_room(const env::DatabaseFile& arriving, const env::DatabaseFile& empty) {
  if (!store::PlainFile::exists(arriving) || store::PlainFile(arriving).size() == 0) {
    return;
  }
  try {
    store::PlainFile trial(empty);
    trial.write(0, std::string(kTrial_bytes, '\0'));
    trial.truncate(0);
  } catch (const store::Error& error) {
    if (error.code() != SQLITE_FULL) {
      throw;
    }
    probe::hit<"replica.snapshot_gave_way_to_a_start">();
    store::PlainFile(empty).truncate(0);
    store::PlainFile(arriving).truncate(0);
  }
}

void Arrival::open() {
  if (!file_) {
    file_.emplace(path_);
    announced_.emplace(env::DatabaseFile{path_.path + "-announced", path_.vfs});
    hash_.reset(XXH3_createState());
  }
}

template <class Write>
void Arrival::write_if_it_fits(Write write) {
  try {
    write();
  } catch (const store::Error& error) {
    if (error.code() != SQLITE_FULL) {
      throw;
    }
    probe::hit<"replica.no_room_for_a_snapshot">();
    clear();
    Reader::fail("snapshot", "does not fit on this disk");
  }
}

void Arrival::count_what_is_here() {
  XXH3_64bits_reset(hash_.get());
  const std::uint64_t size = file_->size();
  for (here_ = 0; here_ < size;) {
    const std::string piece = file_->read(here_, kTrial_bytes);
    XXH3_64bits_update(hash_.get(), piece.data(), piece.size());
    here_ += piece.size();
  }
}

Arrival::Turn Arrival::begin(SnapshotBegin begin) {
  open();
  std::string name = name_of(begin);
  const bool known = announced_->text() == name && file_->size() <= begin.total_bytes;
  if (!known) {
    file_->truncate(0);
    write_if_it_fits([&] { announced_->save(std::move(name)); });
  }
  if (!known || !begin_) {
    count_what_is_here();
  }
  probe::hit_if<"replica.snapshot_goes_on">(here_ != 0);
  probe::tracepoint(ArrivalBegan{begin.hash, here_});
  begin_ = std::move(begin);
  return ++turn_;
}

bool Arrival::add(Turn turn, const SnapshotChunk& chunk) {
  if (turn == turn_ && chunk.offset == 0 && here_ != 0) {
    file_->truncate(0);
    count_what_is_here();
  }
  if (!begin_ || turn != turn_ || chunk.offset != here_ ||
      chunk.bytes.size() > begin_->total_bytes - here_) {
    probe::hit<"replica.snapshot_chunk_out_of_place">();
    Reader::fail("snapshot.chunk", "out of place");
  }
  invariant(file_.has_value(), "the file is open while a snapshot arrives");
  invariant(here_ <= begin_->total_bytes, "no more of a snapshot is here than was announced");
  write_if_it_fits([&] { file_->write(here_, chunk.bytes); });
  XXH3_64bits_update(hash_.get(), chunk.bytes.data(), chunk.bytes.size());
  if (here_ / kSynced_bytes != (here_ + chunk.bytes.size()) / kSynced_bytes) {
    file_->sync();
  }
  here_ += chunk.bytes.size();
  probe::tracepoint(ChunkStored{chunk.bytes.size()});
  if (here_ < begin_->total_bytes) {
    return false;
  }
  if (XXH3_64bits_digest(hash_.get()) != begin_->hash) {
    probe::hit<"replica.snapshot_damaged_on_its_way">();
    clear();
    Reader::fail("snapshot", "is not what was announced");
  }
  return true;
}

void Arrival::clear() {
  if (file_ || store::PlainFile::exists(path_)) {
    open();
    file_->truncate(0);
  }
  begin_.reset();
  here_ = 0;
  probe::tracepoint(ArrivalCleared{});
}

}  // namespace replica
