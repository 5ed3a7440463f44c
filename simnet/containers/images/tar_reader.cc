#include "simnet/containers/images/tar_reader.h"

#include <archive.h>
#include <archive_entry.h>

#include <algorithm>
#include <cstring>
#include <fstream>

#include "system/input/input.h"

namespace images {
namespace {

std::string text_or_empty(const char* text) { return text == nullptr ? "" : text; }

TarEntry::Kind kind_of_entry(archive_entry* entry) {
  using Kind = TarEntry::Kind;
  if (archive_entry_hardlink(entry) != nullptr) {
    return Kind::hard_link;
  }
  switch (archive_entry_filetype(entry)) {
    case AE_IFREG:
      return Kind::file;
    case AE_IFDIR:
      return Kind::folder;
    case AE_IFLNK:
      return Kind::symbolic_link;
    default:
      return Kind::other;
  }
}

void support_compression(archive* reader) {
  archive_read_support_filter_gzip(reader);
  archive_read_support_filter_zstd(reader);
}

}  // namespace

ByteSource bytes_of_file(const std::string& path) {
  const auto file = std::make_shared<std::ifstream>(path, std::ios::binary);
  if (!*file) {
    throw input::InputError(path + ": " + std::strerror(errno));
  }
  return [file](std::span<char> into) {
    return static_cast<std::size_t>(file->read(into.data(), std::ssize(into)).gcount());
  };
}

TarReader::TarReader(std::string where) : where_(std::move(where)), archive_(archive_read_new()) {
  if (archive_ == nullptr) {
    throw std::bad_alloc();
  }
  archive_read_support_format_empty(archive_);
}

TarReader::~TarReader() { archive_read_free(archive_); }

std::unique_ptr<TarReader> TarReader::of_file(const std::string& path) {
  auto reader = std::make_unique<TarReader>(path);
  support_compression(reader->archive_);
  archive_read_support_format_tar(reader->archive_);
  if (archive_read_open_filename(reader->archive_, path.c_str(), kBuffer_bytes) != ARCHIVE_OK) {
    reader->fail();
  }
  return reader;
}

std::unique_ptr<TarReader> TarReader::of_bytes(ByteSource source, std::string where) {
  auto reader = std::make_unique<TarReader>(std::move(where));
  archive_read_support_format_tar(reader->archive_);
  reader->open(std::move(source));
  return reader;
}

ByteSource TarReader::decompressed(ByteSource source, std::string where) {
  const auto reader = std::make_shared<TarReader>(std::move(where));
  support_compression(reader->archive_);
  archive_read_support_format_raw(reader->archive_);
  reader->open(std::move(source));
  return [reader, has_bytes = reader->next().has_value()](std::span<char> into) {
    return has_bytes ? reader->read(into) : 0;
  };
}

void TarReader::open(ByteSource source) {
  source_ = std::move(source);
  buffer_.resize(kBuffer_bytes);
  const auto fill = [](archive* /*reader*/, void* own, const void** bytes) -> la_ssize_t {
    TarReader& self = *static_cast<TarReader*>(own);
    try {
      *bytes = self.buffer_.data();
      return static_cast<la_ssize_t>(self.source_(self.buffer_));
    } catch (...) {
      self.error_of_source_ = std::current_exception();
      return ARCHIVE_FATAL;
    }
  };
  if (archive_read_open(archive_, this, nullptr, fill, nullptr) != ARCHIVE_OK) {
    fail();
  }
}

void TarReader::fail() const {
  if (error_of_source_) {
    std::rethrow_exception(error_of_source_);
  }
  const std::string why = text_or_empty(archive_error_string(archive_));
  throw input::InputError(where_ + ": expected a whole tar archive, plain or with gzip or zstd" +
                          (why.empty() ? "" : ": " + why));
}

// A name that is not ASCII gives a warning, since the program has no locale. It keeps its bytes.
std::optional<TarEntry> TarReader::next() {
  archive_entry* entry = nullptr;
  const int status = archive_read_next_header(archive_, &entry);
  if (status == ARCHIVE_EOF) {
    return std::nullopt;
  }
  if (status != ARCHIVE_OK && status != ARCHIVE_WARN) {
    fail();
  }
  const TarEntry::Kind kind = kind_of_entry(entry);
  return TarEntry{
      .path = text_or_empty(archive_entry_pathname(entry)),
      .kind = kind,
      .target = text_or_empty(kind == TarEntry::Kind::hard_link ? archive_entry_hardlink(entry)
                                                                : archive_entry_symlink(entry)),
      .size = static_cast<std::uint64_t>(std::max<la_int64_t>(archive_entry_size(entry), 0)),
      .permissions = archive_entry_perm(entry),
      .user = static_cast<unsigned>(archive_entry_uid(entry)),
      .group = static_cast<unsigned>(archive_entry_gid(entry)),
      .changed_s = archive_entry_mtime(entry)};
}

std::size_t TarReader::read(std::span<char> into) {
  const la_ssize_t count = archive_read_data(archive_, into.data(), into.size());
  if (count < 0) {
    fail();
  }
  return static_cast<std::size_t>(count);
}

bool TarReader::is_compressed() const {
  return archive_filter_code(archive_, 0) != ARCHIVE_FILTER_NONE;
}

}  // namespace images
