// The tables that the simulator provides to a query, whatever its database is. They are defined in
// front of the query, so nothing is written to the database.
#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "properties/rows/database.h"

namespace rows {

inline constexpr const char* kChargesTable = "bank_charges";
inline constexpr const char* kRefundsTable = "bank_refunds";
inline constexpr const char* kRequestsTable = "drawproof_requests";

struct ProvidedTable {
  enum class Type : std::uint8_t { text, number, json };
  struct Column {
    std::string name;
    Type type = Type::text;
  };

  std::vector<Column> columns;
  std::vector<Row> rows = {};
};

// Those of the three that the query names.
std::set<std::string> provided_tables_in(const std::string& sql, Engine engine);

// The query, with those tables defined in front of it.
std::string with_provided_tables(const std::string& sql, Engine engine,
                                 const std::function<ProvidedTable(const std::string&)>& table_of);

// For any bytes.
std::string text_literal(const std::string& text, Engine engine);

}  // namespace rows
