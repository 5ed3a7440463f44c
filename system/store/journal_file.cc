#include "system/store/journal_file.h"

#include <xxhash.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>
#include <utility>

#include "system/store/header.h"
#include "system/store/layer.h"
#include "system/store/page_checksum.h"

namespace store {
namespace {

constexpr int kImage = static_cast<int>(kPageBytes);
constexpr int kWord = 4;
constexpr sqlite3_int64 kNowhere = -1;

// A segment's header: magic, number of records, nonce, size of the database in pages, sector size,
// page size.
constexpr std::string_view kMagic = "\xd9\xd5\x05\xf9\x20\xa1\x63\xd7";
constexpr int kMagicBytes = 8;
constexpr std::size_t kRecords = 8;
constexpr int kCounted = 12;  // magic and number of records, written once the records are synced
constexpr std::size_t kNonce = 12;
constexpr std::size_t kSector = 20;
constexpr int kHeader = 28;
// Our own fields behind it: a copy of the number of records, and the checksum of the header as it
// will be with magic and number.
constexpr std::size_t kCopy = 28;
constexpr std::size_t kSeal = 32;
constexpr int kSealed = 40;
constexpr sqlite3_int64 kRecord = kWord + kImage + kWord;  // page number, image, checksum
constexpr std::uint32_t kSectorMax = 65536;

using Header = std::array<char, kSealed>;

struct JournalFile {
  sqlite3_file base;
  // The header that was written or read last, and its place.
  sqlite3_int64 at = kNowhere;
  Header header{};
  std::uint32_t records = 0;  // written behind the header
  bool is_sealed = false;     // the checksum on the medium covers `records`
  bool was_read = false;      // the header was read, and nothing was written since
  // Where the latest page number was written or read; the image of that page comes next.
  sqlite3_int64 number_at = kNowhere;
  // Where SQLite's checksum of that image stands, and the sum of the bytes that it samples.
  sqlite3_int64 checksum_at = kNowhere;
  std::uint32_t sampled = 0;
  std::uint32_t number = 0;
  // SQLite writes a record in three parts. They are kept here until the last one, and go to the
  // file below in one write.
  int kept = 0;  // bytes, from `number_at` on
  std::array<char, kRecord> record;
};

using BelowJournal = Layer<JournalFile>;

JournalFile& journal_of(sqlite3_file* file) { return BelowJournal::self(file); }

int read_below(sqlite3_file* file, void* into, int count, sqlite3_int64 offset) {
  return BelowJournal::methods(file).xRead(BelowJournal::below(file), into, count, offset);
}
int write_below(sqlite3_file* file, const void* from, int count, sqlite3_int64 offset) {
  return BelowJournal::methods(file).xWrite(BelowJournal::below(file), from, count, offset);
}

int write_kept(sqlite3_file* file) {
  JournalFile& journal = journal_of(file);
  const int kept = std::exchange(journal.kept, 0);
  return kept == 0 ? SQLITE_OK : write_below(file, journal.record.data(), kept, journal.number_at);
}

std::uint32_t number_in(const char* bytes, std::size_t at = 0) {
  return header::get({bytes, at + kWord}, at, kWord);
}

bool has_magic(const Header& header) {
  return std::string_view(header.data(), kMagicBytes) == kMagic;
}

// The header as it is when its segment can be played back: with magic and number of records.
Header counted(const Header& header, std::uint32_t records) {
  Header made = header;
  kMagic.copy(made.data(), kMagicBytes);
  header::put(made.data(), kRecords, records);
  header::put(made.data(), kCopy, records);
  return made;
}

XXH64_canonical_t seal_of(const Header& header, sqlite3_int64 at) {
  XXH64_canonical_t bytes;
  XXH64_canonicalFromHash(
      &bytes, XXH3_64bits_withSeed(header.data(), kSeal, static_cast<std::uint64_t>(at)));
  return bytes;
}

// Repairs the header that was read at `at`. False when it is damaged beyond repair.
//
// A header without magic belongs to a segment that was not synced, so the database has not changed.
// SQLite writes the magic, its first byte first, after the records and our checksum have reached
// the medium. So a header with magic must have a valid checksum. Magic and number of records
// themselves may be torn or damaged; they are restored from the copy. The records that the copy
// counts are on the medium, and playing them back into a database that has not changed yet does no
// harm.
//
// Behind the last segment there may be old data: a crash leaves a journal without magic at its full
// length, and the next transaction overwrites only its beginning. Such data has neither magic nor a
// valid checksum.
bool mend(Header& header, sqlite3_int64 at) {
  if (header.front() == 0) {
    return true;
  }
  const Header expected = counted(header, number_in(header.data(), kCopy));
  const XXH64_canonical_t bytes = seal_of(expected, at);
  if (std::memcmp(expected.data() + kSeal, &bytes, kChecksumBytes) != 0) {
    return at != 0 && !has_magic(header);
  }
  header = expected;
  return true;
}

// The bytes that SQLite's checksum covers (section 3): every 200th, from the end.
std::uint32_t sample(const char* page) {
  std::uint32_t sum = 0;
  for (int at = kImage - 200; at > 0; at -= 200) {
    sum += static_cast<std::uint8_t>(page[at]);
  }
  return sum;
}

// Where the next segment begins: behind the records, at a multiple of the sector size. No valid
// segment follows one that has no number of records yet.
sqlite3_int64 next_segment(const JournalFile& journal) {
  const std::uint32_t sector = number_in(journal.header.data(), kSector);
  if (journal.at == kNowhere || sector == 0 || sector > kSectorMax) {
    return kNowhere;
  }
  const sqlite3_int64 end =
      journal.at + sector + number_in(journal.header.data(), kRecords) * kRecord;
  return (end + sector - 1) / sector * sector;
}

// Whether the record belongs to the header at hand, whose nonce is known. A header has no number of
// records until they are on the medium.
bool in_segment(const JournalFile& journal, sqlite3_int64 offset) {
  return journal.was_read && journal.at != kNowhere && offset > journal.at &&
         (number_in(journal.header.data(), kRecords) == 0 || offset < next_segment(journal));
}

bool in_header(const JournalFile& journal, int count, sqlite3_int64 offset) {
  return journal.at != kNowhere && offset >= journal.at && offset + count <= journal.at + kHeader;
}

// A short read is no damage: a file that ends within a header was never synced.
int read_header(sqlite3_file* file, sqlite3_int64 at) {
  JournalFile& journal = journal_of(file);
  Header found;
  const int code = read_below(file, found.data(), kSealed, at);
  if (code == SQLITE_OK && !mend(found, at)) {
    return SQLITE_IOERR_DATA;
  }
  if (code == SQLITE_OK) {
    journal.at = at;
    journal.header = found;
    journal.was_read = true;
  }
  return code;
}

int read_image(sqlite3_file* file, char* into, sqlite3_int64 offset) {
  JournalFile& journal = journal_of(file);
  const int code = read_below(file, into, kImage, offset);
  if (code != SQLITE_OK) {
    return code;
  }
  if (journal.number_at != offset - kWord || !is_sealed({into, kPageBytes}, journal.number)) {
    return SQLITE_IOERR_DATA;
  }
  journal.sampled = sample(into);
  journal.checksum_at = offset + kImage;
  return SQLITE_OK;
}

int read_word(sqlite3_file* file, void* into, sqlite3_int64 offset) {
  JournalFile& journal = journal_of(file);
  const int code = read_below(file, into, kWord, offset);
  if (code != SQLITE_OK) {
    return code;
  }
  const std::uint32_t word = number_in(static_cast<const char*>(into));
  if (offset == journal.checksum_at) {
    // SQLite would end the playback at a wrong checksum, as if the journal were torn here.
    const std::uint32_t nonce = number_in(journal.header.data(), kNonce);
    return in_segment(journal, offset) && word != nonce + journal.sampled ? SQLITE_IOERR_DATA
                                                                          : SQLITE_OK;
  }
  journal.number_at = offset;
  journal.number = word;
  return SQLITE_OK;
}

int journal_read(sqlite3_file* file, void* into, int count, sqlite3_int64 offset) noexcept {
  JournalFile& journal = journal_of(file);
  if (const int code = write_kept(file); code != SQLITE_OK) {
    return code;
  }
  if (offset == 0 ||
      (count == kMagicBytes && has_magic(journal.header) && offset == next_segment(journal))) {
    if (const int code = read_header(file, offset);
        code != SQLITE_OK && code != SQLITE_IOERR_SHORT_READ) {
      return code;
    }
  }
  if (in_header(journal, count, offset)) {
    std::memcpy(into, journal.header.data() + (offset - journal.at),
                static_cast<std::size_t>(count));
    return SQLITE_OK;
  }
  switch (count) {
    case kImage:
      return read_image(file, static_cast<char*>(into), offset);
    case kWord:
      return read_word(file, into, offset);
    default:
      return read_below(file, into, count, offset);
  }
}

// SQLite repeats the header in each page of a sector that holds several pages. Only the first copy
// counts.
int write_header(sqlite3_file* file, const char* from, int count, sqlite3_int64 offset) {
  JournalFile& journal = journal_of(file);
  const int code = write_below(file, from, count, offset);
  const bool again = journal.at < offset && offset < next_segment(journal);
  if (code == SQLITE_OK && !again) {
    journal.at = offset;
    std::memcpy(journal.header.data(), from, kSealed);
    journal.records = 0;
    journal.is_sealed = false;
  }
  return code;
}

// SQLite writes magic and number of records when the records are on the medium. From then on the
// segment can be played back.
int write_count(sqlite3_file* file, const char* from, sqlite3_int64 offset) {
  JournalFile& journal = journal_of(file);
  if (offset != journal.at || !journal.is_sealed || number_in(from, kRecords) != journal.records) {
    return SQLITE_IOERR_WRITE;
  }
  std::memcpy(journal.header.data(), from, kCounted);
  return write_below(file, from, kCounted, offset);
}

int write_seal(sqlite3_file* file) {
  JournalFile& journal = journal_of(file);
  Header sealed = counted(journal.header, journal.records);
  const XXH64_canonical_t bytes = seal_of(sealed, journal.at);
  std::memcpy(sealed.data() + kSeal, &bytes, kChecksumBytes);
  const int code = write_below(file, sealed.data() + kCopy, kSealed - static_cast<int>(kCopy),
                               journal.at + static_cast<sqlite3_int64>(kCopy));
  journal.is_sealed = code == SQLITE_OK;
  return code;
}

int journal_sync(sqlite3_file* file, int flags) noexcept {
  const JournalFile& journal = journal_of(file);
  if (const int code = write_kept(file); code != SQLITE_OK) {
    return code;
  }
  if (journal.at != kNowhere && !journal.is_sealed && !has_magic(journal.header)) {
    if (const int code = write_seal(file); code != SQLITE_OK) {
      return code;
    }
  }
  return BelowJournal::methods(file).xSync(BelowJournal::below(file), flags);
}

void keep_image(JournalFile& journal, const char* from, sqlite3_int64 offset) {
  char* image = journal.record.data() + kWord;
  std::memcpy(image, from, kPageBytes);
  seal_page({image, kPageBytes}, journal.number);
  journal.kept = kWord + kImage;
  journal.checksum_at = offset + kImage;
  ++journal.records;
  journal.is_sealed = false;
}

// The number of a page, or the checksum of its image.
int write_word(sqlite3_file* file, const char* from, sqlite3_int64 offset) {
  JournalFile& journal = journal_of(file);
  if (journal.kept == kWord + kImage && offset == journal.checksum_at) {
    std::memcpy(journal.record.data() + journal.kept, from, kWord);
    journal.kept += kWord;
    return write_kept(file);
  }
  if (const int code = write_kept(file); code != SQLITE_OK) {
    return code;
  }
  journal.number_at = offset;
  journal.number = number_in(from);
  std::memcpy(journal.record.data(), from, kWord);
  journal.kept = kWord;
  return SQLITE_OK;
}

int journal_write(sqlite3_file* file, const void* from, int count, sqlite3_int64 offset) noexcept {
  JournalFile& journal = journal_of(file);
  const char* bytes = static_cast<const char*>(from);
  journal.was_read = false;
  if (count == kWord) {
    return write_word(file, bytes, offset);
  }
  if (count == kImage && journal.kept == kWord && offset == journal.number_at + kWord) {
    keep_image(journal, bytes, offset);
    return SQLITE_OK;
  }
  if (const int code = write_kept(file); code != SQLITE_OK) {
    return code;
  }
  if (count == kCounted) {
    return write_count(file, bytes, offset);
  }
  if (count >= kSealed && count <= kImage) {
    return write_header(file, bytes, count, offset);
  }
  return count == 1 ? write_below(file, from, count, offset) : SQLITE_IOERR_WRITE;
}

int journal_truncate(sqlite3_file* file, sqlite3_int64 size) noexcept {
  JournalFile& journal = journal_of(file);
  journal.at = journal.number_at = journal.checksum_at = kNowhere;
  journal.kept = 0;
  return BelowJournal::methods(file).xTruncate(BelowJournal::below(file), size);
}

constexpr sqlite3_io_methods journal_methods(int version) {
  sqlite3_io_methods made = BelowJournal::hand_down(version);
  made.xRead = journal_read;
  made.xWrite = journal_write;
  made.xTruncate = journal_truncate;
  made.xSync = journal_sync;
  return made;
}

constexpr sqlite3_io_methods kJournalMethods[] = {journal_methods(1), journal_methods(2)};

}  // namespace

int journal_file_bytes(const sqlite3_vfs& base) {
  return static_cast<int>(sizeof(JournalFile)) + base.szOsFile;
}

int open_journal_file(sqlite3_vfs& base, const char* path, sqlite3_file* into, int flags,
                      int* out_flags) {
  return open_layer<JournalFile>(base, path, into, flags, out_flags, kJournalMethods);
}

}  // namespace store
