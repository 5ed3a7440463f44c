// What the name of a table, a column or a state usually stands for.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace suggest {

enum class Meaning : std::uint8_t {
  // Of tables.
  record,     // of attempts or messages, which differ between correct runs
  temporary,  // its rows may expire
  order,
  visitor,
  // Of columns.
  stock,
  money,
  limit,
  bookkeeping,  // such as a count of attempts, or a version
  state,
  undoing,  // such as cancelled_at
  expiry,
  beginning,  // of a period
  ending,
  serial_number,
  place,  // of which there is only one, such as a seat
  reference,
  owner,
  // Of states.
  provisional,
  refusal,
};

// In lower case: "seatsLeft" and "seats_left" both have "seats" and "left".
std::vector<std::string> words_of(std::string_view name);

// Whether one of its words has that meaning.
bool means(std::string_view name, Meaning meaning);

// As `order_id` or `order` does the table `orders`.
bool names_table(std::string_view column, std::string_view table);

}  // namespace suggest
