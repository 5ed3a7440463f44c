#include "system/serve/new_folder.h"

#include <sys/stat.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <utility>

#include "system/serve/data_folder.h"

namespace serve {

namespace fs = std::filesystem;

NewFolder::NewFolder(std::string path) : path_(std::move(path)) {
  std::error_code error;
  existed_ = fs::exists(path_, error);
  if (existed_ && !(fs::is_directory(path_, error) && fs::is_empty(path_, error))) {
    throw StartError(path_ + ": expected a new or empty folder; nothing was changed");
  }
  make_private_folder(path_);
  if (existed_ && ::chmod(path_.c_str(), 0700) != 0) {
    throw StartError(path_ + ": others cannot be kept from reading it: " + std::strerror(errno));
  }
}

NewFolder::~NewFolder() {
  if (kept_) {
    return;
  }
  std::error_code error;
  for (auto it = fs::directory_iterator(path_, error); !error && it != fs::end(it);
       it.increment(error)) {
    fs::remove_all(it->path(), error);
  }
  if (!existed_) {
    fs::remove(path_, error);
  }
}

void NewFolder::keep() {
  if (!sync_folder(path_)) {
    throw StartError(path_ + ": the folder cannot be written: " + std::strerror(errno));
  }
  kept_ = true;
}

}  // namespace serve
