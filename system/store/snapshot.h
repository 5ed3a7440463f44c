// Replaces the whole content of a database, by that of a file or by bytes that this process has
// made. A file may come from anywhere: gradual_copy.h makes such files.
//
// Other folders use Database::replace_with, Database::prepare_content and Database::begin_with.
//
// - `replace_with` first verifies every checksum and runs `PRAGMA integrity_check`, so a file of
//   unknown origin is either refused or a valid database.
// - `replace_with` journals what it replaces, so it reads it: a database with a damaged page cannot
//   be replaced in place. Remove the file and start from an empty one.
// - Snapshots by `sqlite3_backup`, not `sqlite3_serialize` on the database itself: the latter puts
//   zeros in the place of pages that it cannot read.
#pragma once

#include <sqlite3.h>

#include <string>
#include <string_view>

#include "system/env/env.h"

namespace store {

// One transaction: a crash at any moment leaves the old or the new content. It needs no memory, but
// reads the file twice: the first time, SQLite checks the structure.
// REQUIRES: no transaction and no statement in use.
// Errors: store::Error; SQLITE_NOTADB, SQLITE_CORRUPT or SQLITE_IOERR_DATA for a file that is no
// sound database. After an error the database is unchanged, except after a failed sync: then the
// next open finds either the old or the new content.
void replace_content(sqlite3* handle, const env::DatabaseFile& file);

// The snapshot of a new database in which only these statements ran. The call uses none of SQLite's
// random numbers, so in a simulation it may be the first or a later one of its process.
// Errors: store::Error.
std::string snapshot_of(const std::string& sql);

// Replaces the content as well, by bytes that this process has made itself: they are not checked.
void copy_snapshot(sqlite3* handle, std::string_view bytes);

// Gives the header its fixed values and each page its checksum.
// REQUIRES: whole pages, at least one.
void seal_snapshot(std::string& bytes);

}  // namespace store
