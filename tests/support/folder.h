// A folder for one test, removed with the object.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

namespace support {

class Folder {
 public:
  Folder() : Folder(testing::TempDir()) {}
  // `parent` ends with a slash.
  explicit Folder(const std::string& parent) : path_(parent + "drawproof-XXXXXX") {
    EXPECT_NE(mkdtemp(path_.data()), nullptr);
  }
  ~Folder() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;

  const std::string& path() const { return path_; }
  std::string file(const std::string& name) const { return path_ + "/" + name; }
  // Writes a file and returns its path.
  std::string write(const std::string& name, const std::string& text) const {
    std::ofstream(file(name), std::ios::binary) << text;
    return file(name);
  }
  // Names of what is in it.
  std::vector<std::string> list() const {
    std::vector<std::string> names;
    for (const auto& entry : std::filesystem::directory_iterator(path_)) {
      names.push_back(entry.path().filename().string());
    }
    std::sort(names.begin(), names.end());
    return names;
  }

 private:
  std::string path_;
};

// The one file in a directory of findings whose name ends in this way, such as "-seed-1.json".
inline std::string trace_in(const std::string& directory, const std::string& ending) {
  std::vector<std::string> found;
  for (const auto& entry : std::filesystem::directory_iterator(directory)) {
    if (entry.path().string().ends_with(ending)) {
      found.push_back(entry.path());
    }
  }
  EXPECT_EQ(found.size(), 1U) << directory << "/*" << ending;
  return found.empty() ? "" : found.front();
}

}  // namespace support
