#include "simnet/guests/kernel/files/shared_mappings.h"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>

#include "simnet/guests/disk_names.h"
#include "simnet/guests/kernel/files/shared_folders.h"

namespace guests::kernel {

MappedFile::MappedFile(const std::shared_ptr<DiskFile>& of, std::shared_ptr<StubGroup> group)
    : MappedFile(of, of->disk(), {of, &of->handle}, std::move(group)) {}

MappedFile::MappedFile(simnet::Disk& disk, const simnet::DiskHandle& of,
                       std::shared_ptr<StubGroup> group)
    : MappedFile(nullptr, disk, std::make_shared<simnet::DiskHandle>(disk.handle_like(of)),
                 std::move(group)) {}

MappedFile::MappedFile(std::shared_ptr<DiskFile> file, simnet::Disk& disk,
                       std::shared_ptr<simnet::DiskHandle> handle, std::shared_ptr<StubGroup> group)
    : SharedFile(std::move(group), handle->name(), 0),
      file_(std::move(file)),
      disk_(disk),
      handle_(std::move(handle)),
      bytes_(static_cast<std::byte*>(::mmap(nullptr, kLargestFile, PROT_READ | PROT_WRITE,
                                            MAP_SHARED, descriptor.number(), 0))) {
  require(bytes_ != MAP_FAILED, ENOMEM);
}

// A store has reached the page cache, so no fault can strike it any more.
MappedFile::~MappedFile() {
  const Observed in_the_cache(disk_);
  store(0, kLargestFile);
  ::munmap(bytes_, kLargestFile);
}

void MappedFile::switch_to(const RealDescriptor& other) {
  SharedFile::switch_to(other);
  require(::mmap(bytes_, kLargestFile, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED,
                 descriptor.number(), 0) != MAP_FAILED,
          ENOMEM);
}

simnet::DiskStatus MappedFile::store(std::size_t from, std::size_t bytes) const {
  const simnet::FileImage& image = handle_->image();
  const std::size_t end = handle_->stale() ? 0 : std::min(from + bytes, image.size());
  simnet::DiskStatus status = simnet::DiskStatus::ok;
  for (std::size_t at = from; status == simnet::DiskStatus::ok && at < end;
       at += image.sector_bytes()) {
    const std::span piece(bytes_ + at, std::min(image.sector_bytes(), end - at));
    if (std::memcmp(piece.data(), &image.live()[at], piece.size()) != 0) {
      status = handle_->write(at, piece);
    }
  }
  return status;
}

void MappedFile::load(std::size_t from, std::size_t bytes) const {
  const simnet::FileImage& image = handle_->image();
  if (::ftruncate(descriptor.number(), static_cast<off_t>(image.size())) != 0) {
    throw std::bad_alloc();
  }
  image.read(from, {bytes_ + from, bytes});
}

long MappedFile::sync() const {
  if (file_) {
    return file_->sync();
  }
  succeed(store(0, kLargestFile));
  succeed(handle_->sync());
  return 0;
}

std::shared_ptr<MappedFile> SharedMappings::find(const simnet::FileImage* image) const {
  for (const std::weak_ptr<MappedFile>& each : all_) {
    if (auto mapped = each.lock(); mapped && &mapped->image() == image) {
      return mapped;
    }
  }
  return shared == nullptr ? nullptr : shared->mappings.find(image);
}

void SharedMappings::store_all() const {
  for (const std::weak_ptr<MappedFile>& each : all_) {
    if (const auto mapped = each.lock()) {
      const Observed in_the_cache(mapped->disk());
      mapped->store(0, kLargestFile);
    }
  }
  if (shared != nullptr) {
    shared->mappings.store_all();
  }
}

std::shared_ptr<MappedFile> SharedMappings::add(const std::shared_ptr<DiskFile>& file,
                                                const simnet::World& world) {
  std::shared_ptr<MappedFile> mapped = find(&file->handle.image());
  if (mapped) {
    return mapped;
  }
  const bool is_shared = shared != nullptr && file->handle.is_shared();
  if (is_shared) {
    mapped = std::make_shared<MappedFile>(shared->disk, file->handle, StubGroup::of(world));
  } else {
    // Others may map it longer than the first one, whose locks must not live on with that.
    const auto own = std::static_pointer_cast<DiskFile>(file->reopen(O_RDWR));
    mapped = std::make_shared<MappedFile>(own, StubGroup::of(world));
  }
  std::vector<std::weak_ptr<MappedFile>>& all = is_shared ? shared->mappings.all_ : all_;
  std::erase_if(all, [](const auto& each) { return each.expired(); });
  all.push_back(mapped);
  mapped->load(0, kLargestFile);
  return mapped;
}

}  // namespace guests::kernel
