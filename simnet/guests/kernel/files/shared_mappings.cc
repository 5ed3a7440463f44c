#include "simnet/guests/kernel/files/shared_mappings.h"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>

namespace guests::kernel {

SharedMappings::Copy::Copy(std::shared_ptr<DiskFile> of)
    : file(std::move(of)),
      descriptor(opened(::memfd_create("guest", MFD_CLOEXEC))),
      bytes(static_cast<std::byte*>(
          ::mmap(nullptr, kLargestFile, PROT_READ | PROT_WRITE, MAP_SHARED, descriptor, 0))) {
  if (bytes == MAP_FAILED) {
    throw std::bad_alloc();
  }
}

SharedMappings::Copy::~Copy() {
  ::munmap(bytes, kLargestFile);
  ::close(descriptor);
}

SharedMappings::Copy* SharedMappings::copy_of(const DiskFile& file) {
  const auto found = std::ranges::find(copies_, &file.handle.image(),
                                       [](const Copy& copy) { return &copy.file->handle.image(); });
  return found == copies_.end() ? nullptr : &*found;
}

char* SharedMappings::add(const std::shared_ptr<DiskFile>& file,
                          const std::function<std::span<char>(int)>& map) {
  if (copy_of(*file) == nullptr) {
    copies_.emplace_back(file);
    load(*file, 0, kLargestFile);
  }
  Copy& copy = *copy_of(*file);
  return copy.places.emplace_back(map(copy.descriptor)).data();
}

void SharedMappings::store(const DiskFile& file, std::size_t from, std::size_t bytes) {
  const Copy* const copy = copy_of(file);
  const simnet::FileImage& image = file.handle.image();
  const std::size_t end = std::min(from + bytes, image.size());
  for (std::size_t at = from; copy != nullptr && at < end; at += image.sector_bytes()) {
    const std::span piece(copy->bytes + at, std::min(image.sector_bytes(), end - at));
    if (std::memcmp(piece.data(), &image.live()[at], piece.size()) != 0) {
      succeed(copy->file->handle.write(at, piece));
    }
  }
}

void SharedMappings::load(const DiskFile& file, std::size_t from, std::size_t bytes) {
  if (const Copy* const copy = copy_of(file)) {
    require(::ftruncate(copy->descriptor, static_cast<off_t>(file.handle.image().size())) == 0,
            ENOMEM);
    file.handle.image().read(from, {copy->bytes + from, bytes});
  }
}

DiskFile* SharedMappings::file_at(const char* place) const {
  for (const Copy& copy : copies_) {
    if (std::ranges::any_of(copy.places, [place](std::span<char> each) {
          return each.data() <= place && place <= &each.back();
        })) {
      return copy.file.get();
    }
  }
  return nullptr;
}

// A copy that is unmapped in parts stays until the end.
void SharedMappings::forget(std::span<char> memory) {
  copies_.remove_if([&](Copy& copy) {
    std::erase_if(copy.places, [&](std::span<char> each) {
      return memory.data() <= each.data() && &each.back() < memory.data() + memory.size();
    });
    try {
      store(*copy.file, 0, copy.places.empty() ? kLargestFile : 0);
    } catch (const Failure&) {
      return false;  // the next call on the file tries again
    }
    return copy.places.empty();
  });
}

void SharedMappings::forget_all() {
  for (Copy& copy : copies_) {
    copy.places.clear();
  }
  forget({});
}

}  // namespace guests::kernel
