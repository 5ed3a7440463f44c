// Files of the disk that are mapped. Each has a copy in real shared memory, which
// the guest maps. What it has changed there goes to the file when that is read, written, synced or
// unmapped, and when the process dies.
#pragma once

#include <list>

#include "simnet/guests/kernel/files/files.h"

namespace guests::kernel {

class SharedMappings {
 public:
  // `map` gets the real descriptor of the copy, and returns where it has mapped that.
  char* add(const std::shared_ptr<DiskFile>& file, const std::function<std::span<char>(int)>& map);
  // From the copy to the file, and back. They do nothing for a file that is not mapped.
  void store(const DiskFile& file, std::size_t from, std::size_t bytes);
  void load(const DiskFile& file, std::size_t from, std::size_t bytes);
  // Null: none is mapped there.
  DiskFile* file_at(const char* place) const;
  void forget(std::span<char> memory);
  void forget_all();

 private:
  struct Copy {
    explicit Copy(std::shared_ptr<DiskFile> of);
    ~Copy();

    const std::shared_ptr<DiskFile> file;
    const int descriptor;
    std::byte* const bytes;
    std::vector<std::span<char>> places;
  };
  Copy* copy_of(const DiskFile& file);

  std::list<Copy> copies_;
};

}  // namespace guests::kernel
