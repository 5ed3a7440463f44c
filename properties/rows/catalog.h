// Asks a database for its tables, with their columns, keys and triggers. Views are left out.
// Errors: QueryError, Unreadable.
#pragma once

#include <set>
#include <string>

#include "properties/rows/database.h"

namespace rows {

// Without rows.
Tables read_catalog(Database& database);
// `table`: of that catalog.
void read_rows(Database& database, Table& table);

// Whether writing the tables `written` can change what a query of the tables `read` returns: also
// through foreign keys, triggers and views. A name that the catalog lacks may be anything.
bool may_change(const Tables& catalog, const std::set<std::string>& written,
                const std::set<std::string>& read);

}  // namespace rows
