#include "traces/compose/checks/anomaly_words.h"

#include <algorithm>

#include "properties/rows/words.h"
#include "system/text/text.h"
#include "traces/compose/checks/bank_records.h"

namespace compose {

std::string words_of(const rows::Anomaly& anomaly, bool is_mixture, const rows::Tables& own,
                     const std::function<std::string(const std::string&)>& clean) {
  using enum rows::Anomaly::Kind;
  const rows::Table& table = own[anomaly.table];
  const std::string name =
      table.name.find_first_of(" \t\n") == std::string::npos
          ? clean(table.name)
          : fmt::format("the result of \"{}\"", rows::value_words(table.name, clean));
  const bool is_balance = table.name == kBankBalances && anomaly.kind == other_value;
  const auto words = [&](const rows::Value& value) {
    const faults::Json number = faults::Json::parse(value.value_or(""), nullptr, false);
    return is_balance && number.is_number_integer() ? amount_words(number.get<std::int64_t>())
                                                    : rows::value_words(value, clean);
  };
  std::vector<std::string> others;
  std::ranges::transform(anomaly.others, std::back_inserter(others), words);
  const std::string runs = is_mixture ? "the closest serial run" : "serial runs";
  const std::string runs_have = runs + (is_mixture ? " has" : " have");
  if (anomaly.kind == other_count) {
    return fmt::format("{} has {} row{}, and {} {}", name, table.rows.size(),
                       table.rows.size() == 1 ? "" : "s", runs_have, fmt::join(others, " or "));
  }
  if (is_balance) {
    return fmt::format("the bank's charges less refunds are {} {}, and in {} {}",
                       words(anomaly.row[anomaly.column]), anomaly.row.front().value_or(""), runs,
                       fmt::join(others, " or "));
  }
  if (anomaly.kind == other_value) {
    return fmt::format("{} has {} = {}, and {} {}", rows::name_of_row(table, anomaly.row, clean),
                       clean(table.columns[anomaly.column].name),
                       words(anomaly.row[anomaly.column]), runs_have, fmt::join(others, " or "));
  }
  std::string row = rows::row_words(table, anomaly.row, clean);
  if (!others.empty()) {  // a long row is cut, maybe before this column
    row += fmt::format(" (its {} is {}, and that of the most similar row {})",
                       clean(table.columns[anomaly.column].name),
                       words(anomaly.row[anomaly.column]), others.front());
  }
  return anomaly.kind == extra_row ? fmt::format("{} has a row that {} lack{}: {}", name, runs,
                                                 is_mixture ? "s" : "", row)
                                   : fmt::format("{} lacks a row that {}{}: {}", name,
                                                 is_mixture ? "" : "all ", runs_have, row);
}

}  // namespace compose
