// Real memory that several stubs, and the simulator, can map and change: anonymous shared memory, a
// segment of System V, or a mapped file of the simulated disk.
#pragma once

#include "simnet/guests/kernel/memory/memory.h"

namespace guests::kernel {

// Errors everywhere: Failure, Refusal.
class SharedFile : public MemoryFile {
 public:
  SharedFile(std::shared_ptr<StubGroup> group, std::string shown, std::size_t bytes);
  ~SharedFile() override;
  SharedFile(const SharedFile&) = delete;
  SharedFile& operator=(const SharedFile&) = delete;

  // Puts another file under the number of `descriptor`. The mappings of stubs keep showing the
  // original.
  virtual void switch_to(const RealDescriptor& other);
  void switch_to_copy();

  std::size_t size() const;
  std::size_t used_bytes() const;  // without the pages that nobody has touched

  const std::uint32_t host;  // that has made it

 private:
  const std::shared_ptr<StubGroup> group_;
};

}  // namespace guests::kernel
