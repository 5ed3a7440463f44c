#include "properties/rows/sqlite.h"

#include <sqlite3.h>
#include <map>
#include <span>

#include <bit>
#include <cstdlib>
#include <utility>

#include "simnet/digest.h"
#include "simnet/vfs.h"
#include "system/sqlite/connection.h"
#include "system/text/text.h"

namespace rows {
namespace {

// Source: SQLite's "Database File Format".
constexpr std::string_view kSqliteMagic("SQLite format 3\0", 16);
constexpr std::size_t kSqliteFileLimit_bytes = std::size_t{256} << 20;

std::string_view content_of(const simnet::Disk& disk, const std::string& file) {
  const simnet::FileImage* const image = disk.image(file);
  return image == nullptr
             ? std::string_view()
             : std::string_view(std::bit_cast<const char*>(image->live().data()), image->size());
}

std::int64_t& unix_time_ms() {
  static std::int64_t now_ms = 0;
  return now_ms;
}

// A VFS is the default one while it lives, so the sessions share one that ends with the last.
std::shared_ptr<simnet::Vfs> vfs_for_copies() {
  static std::weak_ptr<simnet::Vfs> shared;
  std::shared_ptr<simnet::Vfs> vfs = shared.lock();
  if (!vfs) {
    shared = vfs = std::make_shared<simnet::Vfs>("drawproof-rows");
    vfs->set_clock([] { return unix_time_ms(); });
  }
  return vfs;
}

// Its files are on a simulated disk of its own, so it needs no space on the real one.
class SqliteSession final : public Database {
 public:
  // `files`: the content of the database and its logs, by the suffix of their names.
  explicit SqliteSession(const std::map<std::string, std::string_view>& files) {
    constexpr int kStepsOfQuery = 1'000'000'000;
    for (const auto& [suffix, content] : files) {
      simnet::DiskHandle copy;
      disk_.open("copy" + suffix, {.create = true}, copy);
      copy.write(0, std::as_bytes(std::span(content)));
    }
    vfs_->add_disk(name_, disk_);
    const std::string file = files.empty() ? ":memory:" : "/" + name_ + "/copy";
    connection_.open(file, SQLITE_OPEN_READWRITE, vfs_->name().c_str());
    sqlite3_progress_handler(
        connection_.native_handle(), kStepsOfQuery, [](void*) { return 1; }, nullptr);
    // A damaged file is reported by the first query.
    sqlite3_exec(connection_.native_handle(), "PRAGMA synchronous = OFF", nullptr, nullptr,
                 nullptr);
  }
  SqliteSession(const SqliteSession&) = delete;
  SqliteSession& operator=(const SqliteSession&) = delete;
  ~SqliteSession() override {
    connection_.close();
    vfs_->remove_disk(name_);
  }

  Engine engine() const override { return Engine::sqlite; }

  Table query(const std::string& sql) override {
    sqlite::Query statement = connection_.query_once(sql);
    if (!statement.only_reads()) {
      throw QueryError("attempt to write a readonly database", false);
    }
    Table result;
    const int count = statement.columns();
    for (int i = 0; i < count; ++i) {
      result.columns.push_back({.name = statement.name(i)});
    }
    for (TableFiller filler(result); !result.is_incomplete && statement.step();) {
      Row row;
      for (int i = 0; i < count; ++i) {
        row.push_back(statement.is_null(i) ? Value() : statement.text(i));
      }
      filler.add(std::move(row));
    }
    return result;
  }

  void write(const std::string& sql, const std::vector<Row>& for_each) {
    sqlite::Query statement = connection_.query_once(sql);
    for (const Row& row : for_each) {
      statement.restart_with(row);
      statement.step();
    }
  }

 private:
  [[noreturn]] static void fail(sqlite3* handle, std::string_view /*sql*/) {
    const std::string message = sqlite3_errmsg(handle);
    const int code = sqlite3_errcode(handle);
    if (code == SQLITE_CORRUPT || code == SQLITE_NOTADB) {
      throw Unavailable(message);
    }
    if (code == SQLITE_INTERRUPT) {
      throw TooSlow("the query takes more than a billion steps");
    }
    if (code != SQLITE_ERROR) {  // it is not the fault of the query
      throw Unreadable(message);
    }
    throw QueryError(message, message.starts_with("no such table"));
  }

  const std::shared_ptr<simnet::Vfs> vfs_ = vfs_for_copies();
  const std::string name_ = fmt::format("{}", fmt::ptr(this));
  simnet::Disk disk_;
  sqlite::Connection connection_{fail};
};

}  // namespace

std::vector<std::string> sqlite_files(const simnet::Disk& disk) {
  std::vector<std::string> files = disk.files();
  std::erase_if(files, [&](const std::string& file) {
    return !content_of(disk, file).starts_with(kSqliteMagic);
  });
  return files;
}

// The file's header counts commits. A write-ahead log is reused from its beginning, so there its
// latest frame that ends a transaction counts.
std::uint64_t sqlite_version(const simnet::Disk& disk, const std::string& file) {
  constexpr std::size_t kHeader_bytes = 100;
  constexpr std::size_t kLogHeader_bytes = 32;
  constexpr std::size_t kFrameHeader_bytes = 24;
  constexpr std::size_t kPageSizeAt = 9;
  constexpr std::size_t kSaltAt = 16;
  std::string marks(content_of(disk, file).substr(0, kHeader_bytes));
  marks += content_of(disk, file + "-journal").substr(0, 1);
  const std::string_view log = content_of(disk, file + "-wal");
  if (log.size() >= kLogHeader_bytes) {
    const auto byte = [&](std::size_t at) -> std::size_t {
      return static_cast<unsigned char>(log[at]);
    };
    const std::size_t frame_bytes =
        kFrameHeader_bytes + (byte(kPageSizeAt) << 16U) + (byte(kPageSizeAt + 1) << 8U);
    std::string_view latest;
    for (std::size_t at = kLogHeader_bytes;
         at + frame_bytes <= log.size() && log.substr(at + 8, 8) == log.substr(kSaltAt, 8);
         at += frame_bytes) {
      if (log.substr(at + 4, 4).find_first_not_of('\0') != std::string_view::npos) {
        latest = log.substr(at, frame_bytes);
      }
    }
    marks += latest;
  }
  return simnet::hash_bytes(marks);
}

void set_sqlite_time(std::chrono::nanoseconds now) {
  unix_time_ms() = now / std::chrono::milliseconds(1);
}

std::unique_ptr<Database> open_sqlite(const simnet::Disk& disk, const std::string& file) {
  if (content_of(disk, file).size() > kSqliteFileLimit_bytes) {
    throw Unreadable(fmt::format("it is larger than {} MiB", kSqliteFileLimit_bytes >> 20U));
  }
  std::map<std::string, std::string_view> files;
  for (const char* const suffix : {"", "-wal", "-journal"}) {
    if (const std::string_view bytes = content_of(disk, file + suffix); !bytes.empty()) {
      files[suffix] = bytes;
    }
  }
  return std::make_unique<SqliteSession>(files);
}

std::unique_ptr<Database> sqlite_of(const Table& table, const std::string& definition) {
  auto session = std::make_unique<SqliteSession>(std::map<std::string, std::string_view>());
  session->write(fmt::format("CREATE TABLE {} ({})", table.name, definition), {{}});
  session->write(fmt::format("INSERT OR REPLACE INTO {} VALUES ({})", table.name,
                             fmt::join(std::vector(table.columns.size(), '?'), ", ")),
                 table.rows);
  return session;
}

}  // namespace rows
