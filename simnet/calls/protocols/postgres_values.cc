#include "simnet/calls/protocols/postgres_values.h"

#include <bit>

#include "system/input/format.h"

namespace calls::postgres {
namespace {

enum Oid : std::uint16_t {
  kBool = 16,
  kInt8 = 20,
  kInt2 = 21,
  kInt4 = 23,
  kFloat4 = 700,
  kFloat8 = 701
};

// A count of two bytes, and that many elements. `take_one` is given the index of each.
template <class List, class TakeOne>
List take_list(Fields& body, TakeOne take_one) {
  List list;
  for (std::uint64_t left = body.big_endian(2); left > 0 && !body.rest().empty(); --left) {
    auto element = take_one(list.size());
    if (list.size() < kValuesLimit) {
      list.push_back(std::move(element));
    }
  }
  return list;
}

std::string text_of_binary(std::string_view bytes, std::uint32_t type) {
  const std::uint64_t bits = Fields(bytes).big_endian(8);
  switch (type) {
    case kBool:
      return bits == 0 ? "f" : "t";
    case kInt2:
      return std::to_string(static_cast<std::int16_t>(bits));
    case kInt4:
      return std::to_string(static_cast<std::int32_t>(bits));
    case kInt8:
      return std::to_string(static_cast<std::int64_t>(bits));
    case kFloat4:
      return fmt::format("{}", std::bit_cast<float>(static_cast<std::uint32_t>(bits)));
    case kFloat8:
      return fmt::format("{}", std::bit_cast<double>(bits));
    default:
      return kept_value(bytes);
  }
}

}  // namespace

Types take_parameter_types(Fields& body) {
  return take_list<Types>(
      body, [&](std::size_t) { return static_cast<std::uint32_t>(body.big_endian(4)); });
}

Types take_column_types(Fields& body) {
  return take_list<Types>(body, [&](std::size_t) {
    body.until_zero();  // the name
    body.take(6);       // the table, and the number of the column
    const auto type = static_cast<std::uint32_t>(body.big_endian(4));
    body.take(8);  // size, modifier and format
    return type;
  });
}

Formats take_formats(Fields& body) {
  return take_list<Formats>(
      body, [&](std::size_t) { return static_cast<std::uint16_t>(body.big_endian(2)); });
}

Row take_values(Fields& body, const Formats& formats, const Types& types) {
  return take_list<Row>(body, [&](std::size_t index) -> Value {
    const std::uint64_t length = body.big_endian(4);
    if (length == UINT32_MAX) {
      return std::nullopt;
    }
    const std::size_t format = formats.size() == 1 ? 0 : index;
    const bool is_binary = format < formats.size() && formats[format] == 1;
    const std::string_view bytes = body.take(length);
    return is_binary && index < types.size() ? text_of_binary(bytes, types[index])
                                             : kept_value(bytes);
  });
}

}  // namespace calls::postgres
