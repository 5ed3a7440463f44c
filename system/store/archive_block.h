// Rows of a database as bytes, and the blocks in which the files of an archive (archive.h) hold
// them.
//
// Everything is made of fields: a length in decimal digits, a colon, and so many bytes. A row is
// its place, its table, and one field that holds its columns. A block is the XXH3-64 of its body,
// and the body: the name of its file, its offset there, the length of its rows, and the rows
// compressed by zlib. Zeros fill it up to a multiple of 4096 bytes, so that a write that is torn
// cannot damage the block before it.
//
// Errors everywhere: store::Error, SQLITE_IOERR_DATA for bytes that are damaged.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "system/store/database.h"

namespace store {

// Numbers are in decimal digits: a column of the type INTEGER makes numbers of them again.
struct ArchivedRow {
  std::string table;
  std::vector<std::string> columns;

  const std::string& text(std::size_t column) const { return columns.at(column); }
  std::int64_t integer(std::size_t column) const;
  // Does nothing if the table has a row with this key.
  void insert_into(Database& database) const;
};

// Rows, each with a number by which it is found: its place. Several may have the same one.
class PackedRows {
 public:
  PackedRows() = default;
  explicit PackedRows(std::string bytes) : bytes_(std::move(bytes)) {}

  // Adds the row at which `row` stands.
  void add(std::int64_t place, std::string_view table, const Query& row);
  // Those with a place from `first` to `last`.
  std::vector<ArchivedRow> between(std::int64_t first, std::int64_t last) const;
  const std::string& bytes() const { return bytes_; }

 private:
  std::string bytes_;
};

struct ArchiveBlock {
  std::string file;  // without a folder
  std::int64_t offset = 0;
  std::int64_t checksum = 0;
  std::string bytes;  // all that the file has of it

  static ArchiveBlock of(const PackedRows& rows, std::string file, std::int64_t offset);
  // Reads and verifies the block that begins at `at`.
  static ArchiveBlock read(const env::DatabaseFile& from, std::int64_t at);
  PackedRows rows() const;
};

}  // namespace store
