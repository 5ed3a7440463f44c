// The few parts of each database's protocol that reading needs. The libraries of the databases
// cannot speak over a simulated connection, nor go on with one that another program has opened.
//
// `login`: null for a connection that is logged in already, and has no request under way.
// Errors everywhere: Unreadable.
#pragma once

#include <memory>
#include <optional>

#include "properties/rows/database.h"
#include "properties/rows/wire.h"

namespace rows {

std::unique_ptr<Database> open_postgres(Wire wire, const std::optional<Login>& login);
std::unique_ptr<Database> open_mysql(Wire wire, const std::optional<Login>& login);

// Its only table. A string has one row, a hash one for each field, a set or sorted set one for each
// member (in `field`), and a list or stream one for each entry.
inline constexpr const char* kRedisTable = "redis_keys";  // (db, key, field, value)
std::unique_ptr<Database> open_redis(Wire wire, const std::optional<Login>& login);

}  // namespace rows
