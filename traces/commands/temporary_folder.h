// A new folder, which the destructor removes with all that is in it.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <stdexcept>
#include <string>

namespace commands {

// `Error` is thrown if the folder cannot be made, and so decides the exit code.
template <class Error = std::runtime_error>
class TemporaryFolder {
 public:
  explicit TemporaryFolder(const std::filesystem::path& in = std::filesystem::temp_directory_path())
      : path_(in / "drawproof-XXXXXX") {
    if (::mkdtemp(path_.data()) == nullptr) {
      throw Error(path_ + ": the folder cannot be made");
    }
  }
  ~TemporaryFolder() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }
  TemporaryFolder(const TemporaryFolder&) = delete;
  TemporaryFolder& operator=(const TemporaryFolder&) = delete;

  const std::string& path() const { return path_; }

 private:
  std::string path_;
};

}  // namespace commands
