// The shared memory of System V on one host. Each start of the guest finds none.
#pragma once

#include <sys/shm.h>

#include "simnet/guests/kernel/memory/shared_file.h"

namespace guests::kernel {

struct Segment : SharedFile {
  using SharedFile::SharedFile;
  shmid_ds status{};  // without shm_nattch
};

// Errors everywhere: Failure.
class SharedSegments {
 public:
  // As shmget(2). `wanted`: what a new one would be.
  int get(const shmid_ds& wanted, int flags, int new_id, std::shared_ptr<StubGroup> group);
  std::shared_ptr<Segment> at(int id) const;
  // It lives on while it is attached.
  void remove(int id);

 private:
  std::map<int, std::weak_ptr<Segment>> all_;
  std::map<int, std::shared_ptr<Segment>> kept_;
};

}  // namespace guests::kernel
