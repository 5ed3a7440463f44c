#include "tests/tidy/tree.h"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <set>

#include "tests/support/directories.h"

namespace tidy {
namespace {

namespace fs = std::filesystem;

// Folders that are no part of the source, such as what the program leaves where it is run.
bool skipped_folder(const std::string& name) {
  return name.starts_with("build") || name == "findings" || name.starts_with("lottery-") ||
         (name.starts_with(".") && name != ".ci");
}

std::string read(const fs::path& path) {
  std::ifstream in(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>()};
}

std::vector<File> read_tree() {
  const fs::path root = support::source_directory();
  std::vector<File> files;
  for (auto it = fs::recursive_directory_iterator(root); it != fs::end(it); ++it) {
    const std::string name = it->path().filename().string();
    if (it->is_directory()) {
      if (skipped_folder(name)) {
        it.disable_recursion_pending();
      }
      continue;
    }
    File file{it->path().lexically_relative(root).generic_string(), read(it->path())};
    const bool editor_copy = name.ends_with(".swp") || name.ends_with("~");
    if (!editor_copy && file.text.find('\0') == std::string::npos) {
      files.push_back(std::move(file));
    }
  }
  std::ranges::sort(files, {}, &File::path);
  return files;
}

}  // namespace

const std::vector<File>& tree() {
  static const std::vector<File> files = read_tree();
  return files;
}

std::vector<Include> includes_of(const File& file) {
  std::vector<Include> found;
  int line_number = 0;
  std::size_t begin = 0;
  while (begin < file.text.size()) {
    const std::size_t end = std::min(file.text.find('\n', begin), file.text.size());
    std::string_view line = std::string_view(file.text).substr(begin, end - begin);
    begin = end + 1;
    ++line_number;
    if (!line.starts_with("#include ")) {
      continue;
    }
    line.remove_prefix(std::string_view("#include ").size());
    const char closing = line.starts_with('<') ? '>' : '"';
    const std::size_t close = line.find(closing, 1);
    if (close != std::string_view::npos) {
      found.push_back({line_number, std::string(line.substr(1, close - 1)), closing == '"'});
    }
  }
  return found;
}

int line_at(std::string_view text, std::size_t position) {
  return 1 + static_cast<int>(std::ranges::count(text.substr(0, position), '\n'));
}

std::string folder_of(std::string_view path) {
  const std::size_t slash = path.rfind('/');
  return slash == std::string_view::npos ? std::string() : std::string(path.substr(0, slash));
}

bool is_cpp(std::string_view path) { return path.ends_with(".cc") || path.ends_with(".h"); }

bool starts_with_folder(std::string_view path, std::string_view folder) {
  return path.size() > folder.size() && path.starts_with(folder) && path[folder.size()] == '/';
}

std::string join(const Findings& findings) {
  std::string all;
  for (const std::string& finding : findings) {
    all += "\n  " + finding;
  }
  return all;
}

}  // namespace tidy
