// Reads a guest's SQLite database with our own SQLite, from a copy of its files. The copy recovers
// as after a crash, so it has the committed rows. No guest has to run for that.
//
// Errors everywhere: Unreadable.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "properties/rows/database.h"
#include "simnet/disk.h"

namespace rows {

// The paths of the databases that a guest has opened for writing.
std::vector<std::string> sqlite_files(const simnet::Disk& disk);
// Changes with each commit, and at some other writes.
std::uint64_t sqlite_version(const simnet::Disk& disk, const std::string& file);

// What queries get as the present time, since 1970. It must not be that of the real machine.
void set_sqlite_time(std::chrono::nanoseconds now);

std::unique_ptr<Database> open_sqlite(const simnet::Disk& disk, const std::string& file);
// In memory, with only this table. `definition`: of its columns, as in CREATE TABLE.
std::unique_ptr<Database> sqlite_of(const Table& table, const std::string& definition);

}  // namespace rows
