#include "traces/lottery/disks.h"

#include <filesystem>
#include <fstream>

#include "faults/input.h"
#include "simnet/disk.h"

namespace cli {

void check_folder_for_disks(const std::string& folder) {
  std::error_code error;
  if (std::filesystem::exists(folder, error) && !std::filesystem::is_empty(folder, error)) {
    throw faults::InputError("--disks: expected a new or empty folder, and " + folder +
                             " holds something");
  }
  std::filesystem::create_directories(folder, error);
  if (error) {
    throw faults::InputError("--disks: " + folder + ": " + error.message());
  }
}

std::size_t write_disks(const std::vector<std::unique_ptr<simnet::Host>>& hosts,
                        const std::string& folder) {
  std::size_t written = 0;
  for (const auto& host : hosts) {
    const std::vector<std::string> files = host->disk().files();
    if (files.empty()) {
      continue;
    }
    ++written;
    const std::filesystem::path place = std::filesystem::path(folder) / host->name();
    std::filesystem::create_directories(place);
    for (const std::string& file : files) {
      const simnet::FileImage* const image = host->disk().image(file);
      if (image != nullptr) {
        std::ofstream out(place / std::filesystem::path(file).filename(), std::ios::binary);
        out.write(reinterpret_cast<const char*>(image->live().data()),
                  static_cast<std::streamsize>(image->live().size()));
      }
    }
  }
  return written;
}

}  // namespace cli
