// The ledger moves old rows from its books to an archive. What it must hold is the two together.
#pragma once

#include <memory>

#include "system/store/database.h"

namespace properties {

// A database in memory with the rows of the books and of their archive. The tables that only say
// where a row is are empty in it, because replicas may differ there. Errors: store::Error.
std::unique_ptr<store::Database> all_rows_of(store::Database& books);

}  // namespace properties
