#include "system/store/archive_block.h"

#include <xxhash.h>
#include <zlib.h>

#include <charconv>
#include <utility>

#include "system/store/plain_file.h"

namespace store {
namespace {

constexpr std::size_t kBlockUnit_bytes = 4096;
constexpr std::int64_t kLongestField_bytes = 1 << 28;

[[noreturn]] void no_block() { throw Error(SQLITE_IOERR_DATA, "a block is damaged"); }

std::int64_t number_in(std::string_view text) {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), number);
  if (error != std::errc() || end != text.end()) {
    no_block();
  }
  return number;
}

std::size_t length_in(std::string_view text) {
  const std::int64_t length = number_in(text);
  if (length < 0 || length > kLongestField_bytes) {
    no_block();
  }
  return static_cast<std::size_t>(length);
}

void put_field(std::string& bytes, std::string_view field) {
  bytes.append(std::to_string(field.size())).append(1, ':').append(field);
}

std::size_t take_length(std::string_view& bytes) {
  const std::size_t colon = bytes.find(':');
  if (colon == std::string_view::npos) {
    no_block();
  }
  const std::size_t length = length_in(bytes.substr(0, colon));
  bytes.remove_prefix(colon + 1);
  return length;
}

std::string_view take_field(std::string_view& bytes) {
  const std::size_t length = take_length(bytes);
  if (length > bytes.size()) {
    no_block();
  }
  return std::exchange(bytes, bytes.substr(length)).substr(0, length);
}

std::size_t filled_up(std::size_t bytes) {
  return (bytes + kBlockUnit_bytes - 1) / kBlockUnit_bytes * kBlockUnit_bytes;
}

std::int64_t checksum_of_body(std::string_view body) {
  return static_cast<std::int64_t>(XXH3_64bits(body.data(), body.size()));
}

std::string_view body_of(std::string_view block) {
  take_field(block);
  return take_field(block);
}

ArchiveBlock read_block(const PlainFile& file, std::uint64_t at) {
  ArchiveBlock block;
  block.bytes = file.read(at, kBlockUnit_bytes);
  std::string_view head = block.bytes;
  block.checksum = number_in(take_field(head));
  const std::size_t body_bytes = take_length(head);
  const std::size_t size = filled_up(block.bytes.size() - head.size() + body_bytes);
  block.bytes += file.read(at + block.bytes.size(), size - block.bytes.size());
  std::string_view body = body_of(block.bytes);
  if (block.bytes.size() != size || checksum_of_body(body) != block.checksum) {
    no_block();
  }
  block.file = take_field(body);
  block.offset = number_in(take_field(body));
  return block;
}

}  // namespace

std::int64_t ArchivedRow::integer(std::size_t column) const {
  return number_in(columns.at(column));
}

void ArchivedRow::insert_into(Database& database) const {
  if (table.find_first_not_of("abcdefghijklmnopqrstuvwxyz_") != std::string::npos) {
    no_block();
  }
  std::string sql = "INSERT OR IGNORE INTO " + table + " VALUES (?";
  for (std::size_t column = 1; column < columns.size(); ++column) {
    sql += ",?";
  }
  database.run_with(sql + ")", columns);
}

void PackedRows::add(std::int64_t place, std::string_view table, const Query& row) {
  std::string columns;
  for (int column = 0, count = row.columns(); column < count; ++column) {
    put_field(columns, row.view(column));
  }
  put_field(bytes_, std::to_string(place));
  put_field(bytes_, table);
  put_field(bytes_, columns);
}

std::vector<ArchivedRow> PackedRows::between(std::int64_t first, std::int64_t last) const {
  std::vector<ArchivedRow> rows;
  for (std::string_view rest = bytes_; !rest.empty();) {
    const std::int64_t place = number_in(take_field(rest));
    const std::string_view table = take_field(rest);
    std::string_view columns = take_field(rest);
    if (place >= first && place <= last) {
      rows.push_back({std::string(table), {}});
      while (!columns.empty()) {
        rows.back().columns.emplace_back(take_field(columns));
      }
    }
  }
  return rows;
}

ArchiveBlock ArchiveBlock::of(const PackedRows& rows, std::string file, std::int64_t offset) {
  const std::string& plain = rows.bytes();
  uLongf size = compressBound(plain.size());
  std::string compressed(size, '\0');
  if (compress2(reinterpret_cast<Bytef*>(compressed.data()), &size,
                reinterpret_cast<const Bytef*>(plain.data()), plain.size(), Z_BEST_SPEED) != Z_OK) {
    throw Error(SQLITE_NOMEM, "there is no memory to compress a block of " + file);
  }
  compressed.resize(size);
  std::string body;
  put_field(body, file);
  put_field(body, std::to_string(offset));
  put_field(body, std::to_string(plain.size()));
  put_field(body, compressed);
  ArchiveBlock block{std::move(file), offset, checksum_of_body(body), {}};
  put_field(block.bytes, std::to_string(block.checksum));
  put_field(block.bytes, body);
  block.bytes.resize(filled_up(block.bytes.size()));
  return block;
}

ArchiveBlock ArchiveBlock::read(const env::DatabaseFile& from, std::int64_t at) {
  if (!PlainFile::exists(from)) {
    throw Error(SQLITE_IOERR_DATA, from.path + " is missing");
  }
  try {
    return read_block(PlainFile(from), static_cast<std::uint64_t>(at));
  } catch (const Error& error) {
    if (error.code() != SQLITE_IOERR_DATA) {
      throw;
    }
    throw Error(error.code(), from.path + " is damaged or too short at byte " + std::to_string(at));
  }
}

PackedRows ArchiveBlock::rows() const {
  std::string_view body = body_of(bytes);
  take_field(body);  // the file
  take_field(body);  // the offset
  std::string plain(length_in(take_field(body)), '\0');
  const std::string_view compressed = take_field(body);
  uLongf size = plain.size();
  if (uncompress(reinterpret_cast<Bytef*>(plain.data()), &size,
                 reinterpret_cast<const Bytef*>(compressed.data()), compressed.size()) != Z_OK) {
    no_block();
  }
  return PackedRows(std::move(plain));
}

}  // namespace store
