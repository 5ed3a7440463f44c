// Files of the disk that are mapped. Each has a copy in real shared memory, which the stubs map.
// What they have changed there goes to the file when that is read, written or synced, before each
// pass of write-back, and when its last mapping ends.
#pragma once

#include "simnet/guests/kernel/files/files.h"
#include "simnet/guests/kernel/memory/shared_file.h"

namespace guests::kernel {

class MappedFile final : public SharedFile {
 public:
  MappedFile(std::shared_ptr<DiskFile> of, std::shared_ptr<StubGroup> group);
  ~MappedFile() override;

  void switch_to(const RealDescriptor& other) override;

  // From the copy to the file, and back.
  simnet::DiskStatus store(std::size_t from, std::size_t bytes) const;
  void load(std::size_t from, std::size_t bytes) const;

  const std::shared_ptr<DiskFile> file;

 private:
  std::byte* const bytes_;
};

class SharedMappings {
 public:
  std::shared_ptr<MappedFile> add(const std::shared_ptr<DiskFile>& file,
                                  const simnet::World& world);
  // Null: it is not mapped.
  std::shared_ptr<MappedFile> find(const simnet::FileImage* image) const;
  void store_all() const;

 private:
  std::vector<std::weak_ptr<MappedFile>> all_;
};

}  // namespace guests::kernel
