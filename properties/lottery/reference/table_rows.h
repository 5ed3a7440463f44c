// Tables of the books that are compared column by column as text. book_rows.h reads accounts,
// transfers, purchases and tickets into structs of their own.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "system/store/database.h"

namespace properties {

using TableRow = std::vector<std::string>;
using TableRows = std::vector<TableRow>;  // sorted

struct PlainTable {
  std::string_view name;
  std::string_view columns;  // separated by commas
};

// All tables that ReferenceLedger::rows() accepts.
std::span<const PlainTable> plain_tables();

TableRows read_rows(store::Database& books, const PlainTable& table);

// A hash of rows in any order. Comparing two is much cheaper than comparing the rows themselves.
class Fingerprint {
 public:
  void add(std::string_view column);
  void end_row();
  bool operator==(const Fingerprint&) const = default;

 private:
  std::string row_;  // its columns so far
  std::size_t rows_ = 0;
  std::uint64_t sum_ = 0;
};

Fingerprint fingerprint_of(store::Database& books, const PlainTable& table);
Fingerprint fingerprint_of(const TableRows& rows);

}  // namespace properties
