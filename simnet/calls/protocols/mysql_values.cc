#include "simnet/calls/protocols/mysql_values.h"

#include <bit>

#include "system/input/format.h"

namespace calls::mysql {
namespace {

enum TypeCode : std::uint8_t {
  kTiny = 1,
  kShort = 2,
  kLong = 3,
  kFloat = 4,
  kDouble = 5,
  kNull = 6,
  kTimestamp = 7,
  kLongLong = 8,
  kInt24 = 9,
  kDate = 10,
  kTime = 11,
  kDateTime = 12,
  kYear = 13,
};

std::string take_integer(Fields& fields, std::size_t bytes, bool is_unsigned) {
  const std::uint64_t value = fields.little_endian(bytes);
  const std::size_t unused_bits = 64 - 8 * bytes;
  return is_unsigned
             ? std::to_string(value)
             : std::to_string(static_cast<std::int64_t>(value << unused_bits) >> unused_bits);
}

std::string take_time_of_day(Fields& fields, std::uint64_t days) {
  const std::uint64_t hours = 24 * days + fields.little_endian(1);
  const std::uint64_t minutes = fields.little_endian(1);
  const std::uint64_t seconds = fields.little_endian(1);
  const std::uint64_t microseconds = fields.little_endian(4);
  return fmt::format("{:02}:{:02}:{:02}{}", hours, minutes, seconds,
                     microseconds == 0 ? "" : fmt::format(".{:06}", microseconds));
}

// Parts that are zero may be missing at the end, also in duration_in().
std::string date_in(Fields fields, bool has_time) {
  const std::uint64_t year = fields.little_endian(2);
  const std::uint64_t month = fields.little_endian(1);
  const std::uint64_t day = fields.little_endian(1);
  return fmt::format("{:04}-{:02}-{:02}{}", year, month, day,
                     has_time ? " " + take_time_of_day(fields, 0) : "");
}

std::string duration_in(Fields fields) {
  const bool is_negative = fields.little_endian(1) != 0;
  const std::uint64_t days = fields.little_endian(4);
  return (is_negative ? "-" : "") + take_time_of_day(fields, days);
}

Value take_binary(Fields& fields, Type type) {
  switch (type.code) {
    case kNull:
      return std::nullopt;
    case kTiny:
      return take_integer(fields, 1, type.is_unsigned);
    case kShort:
    case kYear:
      return take_integer(fields, 2, type.is_unsigned);
    case kLong:
    case kInt24:
      return take_integer(fields, 4, type.is_unsigned);
    case kLongLong:
      return take_integer(fields, 8, type.is_unsigned);
    case kFloat:
      return fmt::format("{}",
                         std::bit_cast<float>(static_cast<std::uint32_t>(fields.little_endian(4))));
    case kDouble:
      return fmt::format("{}", std::bit_cast<double>(fields.little_endian(8)));
    case kDate:
    case kDateTime:
    case kTimestamp:
      return date_in(Fields(fields.take(take_length(fields))), type.code != kDate);
    case kTime:
      return duration_in(Fields(fields.take(take_length(fields))));
    default:
      return kept_value(fields.take(take_length(fields)));
  }
}

// `first_bit`: that of the first value in the bitmap of NULLs.
Row take_binaries(Fields& fields, std::span<const Type> types, std::string_view nulls,
                  std::size_t first_bit) {
  Row row;
  for (std::size_t bit = first_bit; const Type type : types) {
    const bool is_null = bit / 8 >= nulls.size() || (nulls[bit / 8] >> (bit % 8) & 1) != 0;
    Value value = is_null ? Value() : take_binary(fields, type);
    if (row.size() < kValuesLimit) {
      row.push_back(std::move(value));
    }
    ++bit;
  }
  return row;
}

}  // namespace

std::uint64_t take_length(Fields& fields) {
  const std::uint64_t first = fields.little_endian(1);
  switch (first) {
    case 0xFC:
      return fields.little_endian(2);
    case 0xFD:
      return fields.little_endian(3);
    case 0xFE:
      return fields.little_endian(8);
    default:
      return first;
  }
}

// It is read from the end, because MariaDB may add a field before.
Type type_of_column(std::string_view definition) {
  constexpr std::size_t kTail_bytes = 6;  // type, flags, decimals, filler
  constexpr std::uint64_t kUnsignedFlag = 0x20;
  if (definition.size() < kTail_bytes) {
    throw Undecodable();
  }
  Fields tail(definition.substr(definition.size() - kTail_bytes));
  const auto code = static_cast<std::uint8_t>(tail.little_endian(1));
  return {code, (tail.little_endian(2) & kUnsignedFlag) != 0};
}

Row text_row(Fields packet) {
  Row row;
  while (!packet.rest().empty() && row.size() < kValuesLimit) {
    if (packet.rest().starts_with('\xFB')) {
      packet.take(1);
      row.emplace_back();
    } else {
      row.emplace_back(kept_value(packet.take(take_length(packet))));
    }
  }
  return row;
}

Row binary_row(Fields packet, std::span<const Type> columns) {
  constexpr std::size_t kReservedBits = 2;
  packet.take(1);
  const std::string_view nulls = packet.take((columns.size() + kReservedBits + 7) / 8);
  return take_binaries(packet, columns, nulls, kReservedBits);
}

Row take_parameters(Fields& fields, std::uint64_t count, bool has_names, std::vector<Type>& types) {
  constexpr std::uint64_t kUnsignedFlag = 0x80;
  if (count == 0) {
    return {};
  }
  if (count > UINT16_MAX) {
    throw Undecodable();
  }
  const std::string_view nulls = fields.take((count + 7) / 8);
  if (fields.little_endian(1) == 1) {
    types.clear();
    while (types.size() < count && !fields.rest().empty()) {
      const auto code = static_cast<std::uint8_t>(fields.little_endian(1));
      types.push_back({code, (fields.little_endian(1) & kUnsignedFlag) != 0});
      fields.take(has_names ? take_length(fields) : 0);
    }
  }
  return take_binaries(fields, types, nulls, 0);
}

}  // namespace calls::mysql
