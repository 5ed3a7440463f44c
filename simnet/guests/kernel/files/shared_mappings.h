// Files of the disk that are mapped. Each has a copy in real shared memory, which the stubs map.
// What they have changed there goes to the file when that is read, written or synced, before each
// pass of write-back, and when its last mapping ends.
#pragma once

#include "simnet/guests/kernel/files/files.h"
#include "simnet/guests/kernel/memory/shared_file.h"

namespace guests {
class SharedFolders;
}

namespace guests::kernel {

class MappedFile final : public SharedFile {
 public:
  MappedFile(const std::shared_ptr<DiskFile>& of, std::shared_ptr<StubGroup> group);
  // Of a file in a shared folder, which may stay mapped longer than its first host runs.
  MappedFile(simnet::Disk& disk, const simnet::DiskHandle& of, std::shared_ptr<StubGroup> group);
  ~MappedFile() override;

  void switch_to(const RealDescriptor& other) override;

  // From the copy to the file, and back.
  simnet::DiskStatus store(std::size_t from, std::size_t bytes) const;
  void load(std::size_t from, std::size_t bytes) const;
  long sync() const;
  const simnet::FileImage& image() const { return handle_->image(); }
  simnet::Disk& disk() const { return disk_; }

 private:
  MappedFile(std::shared_ptr<DiskFile> file, simnet::Disk& disk,
             std::shared_ptr<simnet::DiskHandle> handle, std::shared_ptr<StubGroup> group);

  const std::shared_ptr<DiskFile> file_;  // null for one in a shared folder
  simnet::Disk& disk_;
  const std::shared_ptr<simnet::DiskHandle> handle_;
  std::byte* const bytes_;
};

class SharedMappings {
 public:
  std::shared_ptr<MappedFile> add(const std::shared_ptr<DiskFile>& file,
                                  const simnet::World& world);
  // Null: it is not mapped.
  std::shared_ptr<MappedFile> find(const simnet::FileImage* image) const;
  void store_all() const;

  // Has the mappings of shared files, for all hosts. May be null.
  SharedFolders* shared = nullptr;

 private:
  std::vector<std::weak_ptr<MappedFile>> all_;
};

}  // namespace guests::kernel
