// The values in MySQL's packets, as text. Source: MySQL's "Client/Server Protocol".
#pragma once

#include <span>

#include "simnet/calls/bytes.h"

namespace calls::mysql {

struct Type {
  std::uint8_t code = 0;
  bool is_unsigned = false;
};

// A length-encoded integer.
std::uint64_t take_length(Fields& fields);
Type type_of_column(std::string_view definition);

Row text_row(Fields packet);
Row binary_row(Fields packet, std::span<const Type> columns);

// The values of COM_STMT_EXECUTE, or the attributes of COM_QUERY. A packet may leave the types out,
// so `types` has those of the previous one.
Row take_parameters(Fields& fields, std::uint64_t count, bool has_names, std::vector<Type>& types);

}  // namespace calls::mysql
