#include "traces/compose/init/repository.h"

#include <algorithm>
#include <fstream>

namespace compose {

std::vector<std::filesystem::path> own_files_in(const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  constexpr std::size_t kMostEntries = 50'000;
  const fs::path top = folder.empty() ? "." : folder;
  std::vector<fs::path> files;
  std::error_code error;
  fs::recursive_directory_iterator entry(top, fs::directory_options::skip_permission_denied, error);
  for (std::size_t count = 0; !error && entry != fs::end(entry) && count < kMostEntries;
       entry.increment(error), ++count) {
    const std::string name = entry->path().filename();
    if (name.starts_with('.') || name == "node_modules" || name == "vendor" || name == "venv") {
      entry.disable_recursion_pending();
    } else if (std::error_code ignored; entry->is_regular_file(ignored)) {
      files.push_back(entry->path().lexically_relative(top));
    }
  }
  std::ranges::sort(files);
  return files;
}

std::string beginning_of(const std::filesystem::path& file, std::size_t most_bytes) {
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(file, error);
  std::string text(error ? 0 : std::min<std::uintmax_t>(size, most_bytes), '\0');
  std::ifstream in(file, std::ios::binary);
  text.resize(static_cast<std::size_t>(in.read(text.data(), std::ssize(text)).gcount()));
  return text.substr(text.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0);
}

}  // namespace compose
