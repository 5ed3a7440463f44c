#include "system/store/archive.h"

#include <algorithm>

#include "system/probe/probe.h"
#include "system/probe/threshold.h"
#include "system/store/header.h"
#include "system/store/page_checksum.h"

namespace store {
namespace {

constexpr std::string_view kArchivePrefix = "archive-";
// Of blocks that arrive, so much is synced at a time: others who use the disk wait for it.
const probe::Threshold<std::uint64_t> kPagesAtOnce{"archive.pages_at_once", 4096, {4, 16}};

// Of the database with which the file begins.
std::uint64_t database_bytes(const PlainFile& file) {
  const std::string head = file.read(0, header::kBytes);
  const std::uint64_t pages =
      head.size() < header::kBytes ? 0 : header::get(head, header::kPages, 4);
  return std::max<std::uint64_t>(pages, 1) * kPageBytes;
}

bool has_sound_pages(const PlainFile& file, std::uint64_t end) {
  constexpr std::uint64_t kLockPage = (1 << 30) / kPageBytes + 1;  // which SQLite never writes
  std::uint32_t number = 0;
  for (std::uint64_t at = 0; at < end; at += kPagesAtOnce * kPageBytes) {
    const std::string pages = file.read(at, std::min(kPagesAtOnce * kPageBytes, end - at));
    for (std::span<const char> rest(pages); !rest.empty(); rest = rest.subspan(kPageBytes)) {
      if (++number != kLockPage && !is_sealed(rest.first(kPageBytes), number)) {
        return false;
      }
    }
  }
  return true;
}

}  // namespace

// A row of archive_files repeats the last block of its file.
const char* const Archive::kTables = R"sql(
CREATE TABLE archive_blocks(
  shelf TEXT NOT NULL,
  last INTEGER NOT NULL,
  file TEXT NOT NULL,
  at INTEGER NOT NULL,
  checksum INTEGER NOT NULL,
  PRIMARY KEY(shelf, last)) WITHOUT ROWID;
CREATE TABLE archive_files(
  file TEXT PRIMARY KEY,
  at INTEGER NOT NULL,
  checksum INTEGER NOT NULL,
  bytes INTEGER NOT NULL) WITHOUT ROWID;
)sql";

// The name may come from another machine.
env::DatabaseFile Archive::beside(std::string_view name) const {
  if (!name.starts_with(kArchivePrefix) ||
      name.find_first_not_of("0123456789-", kArchivePrefix.size()) != std::string_view::npos) {
    throw Error(SQLITE_CORRUPT, "no file of an archive is called " + std::string(name));
  }
  const env::DatabaseFile& own = database_.file();
  return {own.path.substr(0, own.path.rfind('/') + 1).append(name), own.vfs};
}

PlainFile& Archive::writing(const std::string& name) {
  return unsynced_.try_emplace(name, beside(name)).first->second;
}

void Archive::add(std::string_view shelf, std::int64_t last, const PackedRows& rows,
                  std::string_view period) {
  const std::string name = std::string(kArchivePrefix).append(period);
  std::int64_t end = 0;
  if (Query file = database_.query("SELECT bytes FROM archive_files WHERE file = ?1", name);
      file.step()) {
    end = file.integer(0);
  }
  const ArchiveBlock block = ArchiveBlock::of(rows, name, end);
  writing(name).write(static_cast<std::uint64_t>(end), block.bytes);
  database_.run("INSERT INTO archive_blocks VALUES (?1, ?2, ?3, ?4, ?5)", shelf, last, name, end,
                block.checksum);
  database_.run("REPLACE INTO archive_files VALUES (?1, ?2, ?3, ?4)", name, end, block.checksum,
                end + std::ssize(block.bytes));
}

void Archive::sync() {
  for (auto& [name, file] : unsynced_) {
    file.sync();
  }
  unsynced_.clear();
}

ArchiveBlock Archive::read(const Query& listed) const {
  const env::DatabaseFile file = beside(listed.view(0));
  ArchiveBlock block = ArchiveBlock::read(file, listed.integer(1));
  if (block.checksum != listed.integer(2)) {
    throw Error(SQLITE_IOERR_DATA, file.path + " has another block at byte " + listed.text(1) +
                                       " than " + database_.file().path + " lists");
  }
  return block;
}

const PackedRows& Archive::block_of(std::string_view shelf, std::int64_t place) {
  static const PackedRows kNone;
  Query listed = database_.query(
      "SELECT file, at, checksum, last FROM archive_blocks WHERE shelf = ?1 AND last >= ?2 "
      "ORDER BY last LIMIT 1",
      shelf, place);
  if (!listed.step()) {
    return kNone;
  }
  Opened& opened = opened_[std::string(shelf)];
  if (opened.last != listed.integer(3)) {
    probe::hit<"store.archive_read">();
    opened = {listed.integer(3), read(listed).rows()};
  }
  return opened.rows;
}

bool Archive::empty() { return !database_.query("SELECT 1 FROM archive_files").step(); }

std::vector<FilePart> Archive::files() {
  std::vector<FilePart> parts;
  Query listed = database_.query("SELECT file, bytes FROM archive_files ORDER BY file");
  while (listed.step()) {
    parts.push_back({beside(listed.view(0)), static_cast<std::uint64_t>(listed.integer(1))});
  }
  return parts;
}

void Archive::verify() {
  Query listed = database_.query("SELECT file, at, checksum FROM archive_files");
  while (listed.step()) {
    read(listed);
  }
}

void Archive::verify_all() {
  Query listed = database_.query("SELECT file, at, checksum FROM archive_blocks");
  while (listed.step()) {
    read(listed);
  }
}

void Archive::copy_to(Database& other) {
  Query listed = database_.query("SELECT file, at, checksum FROM archive_blocks");
  while (listed.step()) {
    for (const ArchivedRow& row : read(listed).rows().between(0, INT64_MAX)) {
      row.insert_into(other);
    }
  }
}

bool Archive::is_sound(const env::DatabaseFile& copy) {
  const PlainFile whole(copy);
  std::uint64_t at = database_bytes(whole);
  if (at > whole.size() || !has_sound_pages(whole, at)) {
    return false;
  }
  try {
    while (at < whole.size()) {
      at += ArchiveBlock::read(copy, static_cast<std::int64_t>(at)).bytes.size();
    }
  } catch (const Error& error) {
    if (error.code() != SQLITE_IOERR_DATA) {
      throw;
    }
    return false;
  }
  return true;
}

// Blocks that the present database lists are usually equal to those that arrive. They are not
// written again, because a power loss could tear them.
void Archive::take_files_from(const env::DatabaseFile& copy) {
  PlainFile whole(copy);
  const std::uint64_t begin = database_bytes(whole);
  const std::uint64_t end = whole.size();
  if (end <= begin) {
    return;
  }
  probe::hit<"store.archive_arrived">();
  for (std::uint64_t at = begin, synced = begin; at < end;) {
    const ArchiveBlock block = ArchiveBlock::read(copy, static_cast<std::int64_t>(at));
    const auto offset = static_cast<std::uint64_t>(block.offset);
    if (!has(block)) {
      writing(block.file).write(offset, block.bytes);
    }
    at += block.bytes.size();
    if (at - synced >= kPagesAtOnce * kPageBytes) {
      sync();
      synced = at;
    }
  }
  sync();
  whole.truncate(begin);
}

// What the database does not list may be in the system's memory only, after a sync that failed.
bool Archive::has(const ArchiveBlock& block) {
  return database_
             .query("SELECT 1 FROM archive_files WHERE file = ?1 AND bytes > ?2", block.file,
                    block.offset)
             .step() &&
         writing(block.file).read(static_cast<std::uint64_t>(block.offset), block.bytes.size()) ==
             block.bytes;
}

}  // namespace store
