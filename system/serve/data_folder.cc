#include "system/serve/data_folder.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>

namespace serve {
namespace {

namespace fs = std::filesystem;

constexpr const char* kLock = "lock";
// What the lock file holds. Another number means that the databases look different: increase it
// when a schema or the log's format changes, and say here how an older folder is brought up to
// date.
// Format 1 kept the log of the ledger in an SQLite database. Such a folder is refused.
// Format 2 has books of version 8, and its log has each record once. Both are read, and what is
// written next is of format 3, so the mark changes before anything else.
constexpr std::string_view kFormat = "drawproof data, format 3\n";
constexpr std::string_view kOlder = "drawproof data, format 2\n";

bool has_content(const fs::path& file) {
  std::error_code none;
  return fs::exists(file, none) && fs::file_size(file, none) > 0;
}

std::vector<std::string> folders_in(const std::string& path) {
  std::vector<std::string> names;
  std::error_code none;
  for (const fs::directory_entry& entry : fs::directory_iterator(path, none)) {
    if (entry.is_directory(none)) {
      names.push_back(entry.path().filename());
    }
  }
  std::ranges::sort(names);
  return names;
}

// Release 0.1.0 does not sync a new folder. So a power loss may take the lock file, and leave the
// empty folder of a server.
bool holds_no_file(const fs::path& folder) {
  std::error_code error;
  const auto is_empty_folder = [&](const fs::directory_entry& entry) {
    return entry.is_directory(error) && fs::is_empty(entry.path(), error);
  };
  return std::ranges::all_of(fs::directory_iterator(folder, error), is_empty_folder) && !error;
}

// The mark, or what a power loss leaves of it, if it struck while that was written.
bool is_mark(std::string_view found, std::string_view mark) {
  const std::size_t zeros = found.find('\0');
  const std::string_view rest = found.substr(std::min(zeros, found.size()));
  return mark.starts_with(found.substr(0, zeros)) &&
         std::ranges::all_of(rest, [](char byte) { return byte == 0; });
}

}  // namespace

void make_private_folder(const std::string& path) {
  if (::mkdir(path.c_str(), 0700) == 0) {
    sync_folder(path + "/..");
  } else if (errno != EEXIST) {
    throw StartError(path + ": the folder cannot be made: " + std::strerror(errno));
  }
  if (!fs::is_directory(path)) {
    throw StartError(path + ": this is not a folder");
  }
}

DataFolder::DataFolder(std::string path, Use use) : path_(std::move(path)) {
  const bool is_new = use == Use::serve && (!fs::exists(path_) || holds_no_file(path_));
  if (use == Use::serve) {
    make_private_folder(path_);
  }
  if (!is_new && !fs::exists(path_ + "/" + kLock)) {
    throw StartError(path_ + ": the folder holds something else; choose a new one with --data");
  }
  const bool writes = use != Use::read;
  lock_ = ::open((path_ + "/" + kLock).c_str(), (writes ? O_RDWR | O_CREAT : O_RDONLY) | O_CLOEXEC,
                 0600);
  if (lock_ < 0) {
    throw StartError(path_ + ": the folder cannot be " + (writes ? "written: " : "read: ") +
                     std::strerror(errno));
  }
  if (::flock(lock_, (writes ? LOCK_EX : LOCK_SH) | LOCK_NB) != 0) {
    ::close(lock_);
    throw StartError(path_ + ": another drawproof is running with this folder");
  }
  try {
    format_ = read_format();
    if (use == Use::serve && format_ != 3) {
      write_format();
    }
  } catch (...) {
    ::close(lock_);
    throw;
  }
}

int DataFolder::read_format() const {
  std::array<char, 100> found{};
  const ssize_t size = ::pread(lock_, found.data(), found.size(), 0);
  const std::string_view format(found.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
  if (!is_mark(format, kFormat) && !is_mark(format, kOlder)) {
    throw StartError(path_ + ": another version of drawproof has written this folder (" +
                     std::string(format.substr(0, format.find('\n'))) +
                     "). Nothing was changed; use that version");
  }
  return format == kFormat ? 3 : format == kOlder ? 2 : 0;
}

void DataFolder::write_format() {
  const std::string_view mark = kFormat;
  const auto size = static_cast<ssize_t>(mark.size());
  if (::pwrite(lock_, mark.data(), mark.size(), 0) != size || ::fsync(lock_) != 0 ||
      !sync_folder(path_)) {
    throw StartError(path_ + ": the folder cannot be written: " + std::strerror(errno));
  }
  format_ = 3;
}

void DataFolder::mark(const std::string& path) {
  replace_file(path, kLock, [](const std::string&) { return std::string(kFormat); });
}

std::vector<std::string> DataFolder::find_all(const std::string& path) {
  if (fs::exists(path + "/" + kLock)) {
    return {path};
  }
  std::vector<std::string> found;
  for (const std::string& name : folders_in(path)) {
    std::ranges::move(find_all(fs::path(path) / name), std::back_inserter(found));
  }
  return found;
}

std::vector<std::string> DataFolder::servers() const { return folders_in(path_); }

DataFolder::~DataFolder() { ::close(lock_); }

Secrets DataFolder::secrets(const Secrets& initial) const {
  const std::string file = path_ + "/" + kSecretsFile;
  if (!fs::exists(file)) {
    if (!servers().empty()) {
      throw StartError(file +
                       ": the file is missing. Open draws depend on it; restore it from a backup");
    }
    write_secrets(path_, initial);
    return initial;
  }
  return read_secrets(file);
}

std::string DataFolder::folder_of(const std::string& server) const {
  const std::string path = path_ + "/" + server;
  make_private_folder(path);
  return path;
}

// The ledger starts first, and its log is durable before another server stores anything.
void DataFolder::require_log(const std::string& ledger) const {
  const fs::path own = fs::path(path_) / ledger;
  if (has_content(own / "log-1") || has_content(own / "log-2")) {
    return;
  }
  for (const fs::directory_entry& entry : fs::directory_iterator(path_)) {
    const std::string name = entry.path().filename();
    if (entry.is_directory() && name != ledger && !fs::is_empty(entry.path())) {
      throw StartError(
          own.string() + ": the ledger's log is missing (log-1 and log-2), though " + name +
          " has stored something. Everything that was bought stands in that log. Put it "
          "back from a copy of the whole folder, make a new one with `drawproof restore`, or "
          "choose "
          "a new one with --data to begin another lottery");
    }
  }
}

}  // namespace serve
