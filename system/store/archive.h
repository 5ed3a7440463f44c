// Rows that have left a database, in files beside it that are called `archive-<period>`. The rows
// lie on shelves, and are found there by their place (archive_block.h).
//
// The files only grow, block by block. The database lists the blocks with their checksums, in the
// transaction that deletes their rows. So a row is always in one of the two, provided that sync()
// comes before the commit. What a crash leaves behind the last listed block is overwritten.
//
// Errors everywhere: store::Error. After a transaction was rolled back, this object is out of date.
// Limits: columns are stored by position, as text; none may be NULL.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "system/store/archive_block.h"
#include "system/store/plain_file.h"

namespace store {

class Archive {
 public:
  // Creates the tables that the database needs.
  static const char* const kTables;

  // Ownership: the database outlives this.
  explicit Archive(Database& database) : database_(database) {}

  // Stores the rows as one block. REQUIRES: their places are at most `last`, and greater than every
  // `last` of this shelf so far. `period` has digits and hyphens only.
  void add(std::string_view shelf, std::int64_t last, const PackedRows& rows,
           std::string_view period);
  void sync();

  // The block in which rows of this place would be; it is empty if there is none. Valid until the
  // next call.
  const PackedRows& block_of(std::string_view shelf, std::int64_t place);
  std::vector<ArchivedRow> at(std::string_view shelf, std::int64_t place) {
    return block_of(shelf, place).between(place, place);
  }

  bool empty();
  // What belongs to the database as it is now. These bytes never change.
  std::vector<FilePart> files();
  // Errors: a file is missing, or does not end with the block that the database lists.
  void verify();
  // The same for every block.
  void verify_all();
  // Inserts the rows of all blocks into a database with the same tables.
  void copy_to(Database& other);
  // `copy` holds a database and behind it the files() of its archive. Whether all of its pages and
  // blocks match their checksums.
  static bool is_sound(const env::DatabaseFile& copy);
  // Stores the files of such a copy durably beside
  // this database, and cuts them off, so that Database::replace_with() can follow.
  void take_files_from(const env::DatabaseFile& copy);

 private:
  struct Opened {
    std::int64_t last = -1;
    PackedRows rows;
  };

  env::DatabaseFile beside(std::string_view name) const;
  PlainFile& writing(const std::string& name);
  bool has(const ArchiveBlock& block);
  // `listed` stands at a row that begins with the block's file, offset and checksum.
  ArchiveBlock read(const Query& listed) const;

  Database& database_;
  std::map<std::string, PlainFile> unsynced_;
  std::map<std::string, Opened, std::less<>> opened_;  // the latest block that was read, by shelf
};

}  // namespace store
