#include "traces/commands/disks.h"

#include <filesystem>
#include <fstream>

#include "faults/input.h"
#include "simnet/disk.h"

namespace commands {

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

std::string path_below(const std::string& folder, const std::string& file) {
  return folder / ("/" / std::filesystem::path(file)).lexically_normal().relative_path();
}

void write_files(const simnet::Disk& disk, const std::string& prefix, const std::string& folder) {
  for (const std::string& file : disk.files()) {
    const std::filesystem::path path = path_below(folder, file);
    if (!file.starts_with(prefix) || !path.has_filename()) {
      continue;
    }
    std::error_code error;
    std::filesystem::create_directories(path.parent_path(), error);
    const auto bytes = disk.image(file)->live();
    std::ofstream out(path, std::ios::binary);
    out.write(reinterpret_cast<const char*>(bytes.data()), std::ssize(bytes));
    if (!out.flush()) {
      throw faults::InputError(path.string() + " cannot be written");
    }
  }
}

std::size_t write_disks(const std::vector<std::unique_ptr<simnet::Host>>& hosts,
                        const std::string& folder) {
  std::size_t written = 0;
  for (const auto& host : hosts) {
    const simnet::Disk* const disk = host->used_disk();
    if (disk != nullptr && !disk->files().empty()) {
      ++written;
      write_files(*disk, "", std::filesystem::path(folder) / host->name());
    }
  }
  return written;
}

}  // namespace commands
