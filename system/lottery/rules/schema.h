// The tables of the ledger's database. Properties and tests read the tables by these names.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "system/store/migration.h"

namespace lottery {

// The step down from version 10 REQUIRES an empty archive.
const store::Schema& books_schema();

// Creates the tables of an empty database, and brings those of earlier versions to the present one.
// Errors: store::Error, also when the file holds another version.
void create_schema(store::Database& database);

// `name`: a column of the only row of meta: applied_index, last_now_us or settled_sequence.
std::int64_t read_meta(store::Database& database, std::string_view name);

std::string read_purchase_counts(store::Database& database);

// What is true after an entry. `purchases`: PurchaseTable::counts_as_text().
void record_progress(store::Database& database, std::int64_t index, std::int64_t now_us,
                     std::string_view purchases);

// settled_sequence only grows.
void record_settled(store::Database& database, std::int64_t sequence);

}  // namespace lottery
