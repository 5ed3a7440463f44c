// Reads tar archives and compressed streams with libarchive. It knows gzip and zstd.
// Errors everywhere: input::InputError, which begins with `where`.
#pragma once

#include <cstdint>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

struct archive;

namespace images {

// Fills a part of the buffer, and returns how much. 0: the end.
using ByteSource = std::function<std::size_t(std::span<char> into)>;

ByteSource bytes_of_file(const std::string& path);

struct TarEntry {
  enum class Kind : std::uint8_t { file, folder, symbolic_link, hard_link, other };

  std::string path;
  Kind kind = Kind::other;
  std::string target;  // of a link
  std::uint64_t size = 0;
  unsigned permissions = 0;
  unsigned user = 0;
  unsigned group = 0;
  std::int64_t changed_s = 0;
};

class TarReader {
 public:
  // It seeks over what is not read, unless the file is compressed.
  static std::unique_ptr<TarReader> of_file(const std::string& path);
  // REQUIRES: the bytes are not compressed.
  static std::unique_ptr<TarReader> of_bytes(ByteSource source, std::string where);
  // The bytes after decompression, whatever they are.
  static ByteSource decompressed(ByteSource source, std::string where);

  explicit TarReader(std::string where);
  ~TarReader();
  TarReader(const TarReader&) = delete;
  TarReader& operator=(const TarReader&) = delete;

  // Null at the end.
  std::optional<TarEntry> next();
  // The content of that entry, as a ByteSource.
  std::size_t read(std::span<char> into);
  bool is_compressed() const;

 private:
  void open(ByteSource source);
  [[noreturn]] void fail() const;

  const std::string where_;
  archive* const archive_;
  ByteSource source_;
  std::vector<char> buffer_;
  std::exception_ptr error_of_source_;  // which must not pass through the library
};

inline constexpr std::size_t kBuffer_bytes = 1 << 16;

}  // namespace images
