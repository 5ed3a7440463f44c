// Asks a server of SQL for its views, routines, triggers, keys and partitions.
#pragma once

#include "properties/rows/database.h"
#include "simnet/calls/schema.h"

namespace rows {

// The facts as rows, which can go through a pipe. REQUIRES: it is PostgreSQL or MySQL.
// Errors: QueryError, Unreadable.
Table read_schema_facts(Database& database);

// `facts`: of any number of servers.
calls::Schema schema_from(const Tables& facts);

}  // namespace rows
