#include "properties/engine/search/orders/first_rows.h"

#include <algorithm>

#include "properties/rows/table.h"
#include "simnet/calls/bytes.h"

namespace orders {

void FirstRows::ask(std::size_t first_call, std::int64_t now_us) {
  if (!first_call_) {
    first_call_ = first_call;
    at_us_ = now_us;
    report_.are_first_rows_due = true;
  }
}

std::unique_ptr<calls::Narrowing> FirstRows::narrow(
    calls::Footprints& footprints, std::shared_ptr<const calls::Schema> schema) const {
  if (!first_call_ || !schema || report_.read_servers.empty()) {
    return nullptr;
  }
  calls::Narrowing::Start start{
      .rows = {}, .servers = report_.read_servers, .first_call = *first_call_, .at_us = at_us_};
  for (const rows::Table& table : rows::tables_from(report_.first_rows)) {
    const std::string name = calls::lower_case(table.name.substr(table.name.rfind('.') + 1));
    std::vector<std::string> columns;
    std::ranges::transform(table.columns, std::back_inserter(columns),
                           [](const rows::Column& it) { return calls::lower_case(it.name); });
    if (table.is_incomplete) {
      start.rows.forget(name);
    } else {
      start.rows.add_table(name, columns, table.rows);
    }
  }
  return std::make_unique<calls::Narrowing>(calls_, footprints, std::move(schema),
                                            std::move(start));
}

}  // namespace orders
