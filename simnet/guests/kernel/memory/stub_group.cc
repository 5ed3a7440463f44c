#include "simnet/guests/kernel/memory/stub_group.h"

#include <fcntl.h>
#include <pthread.h>
#include <sys/socket.h>
#include <unistd.h>
#include <algorithm>

#include <array>
#include <cstdlib>

#include "simnet/guests/kernel/memory/counter_ban.h"
#include "simnet/guests/kernel/memory/memory.h"
#include "simnet/guests/kernel/memory/shared_file.h"
#include "simnet/world.h"
#include "system/probe/invariant.h"

namespace guests::kernel {
namespace {

// Unlike getpid(), it costs no system call.
unsigned& forks_of_simulator() {
  static unsigned forks = 0;
  [[maybe_unused]] static const int counts = ::pthread_atfork(nullptr, nullptr, [] { ++forks; });
  return forks;
}

StubGroup::Links make_links() {
  std::array<int, 2> ends{-1, -1};
  ::socketpair(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0, ends.data());
  RealDescriptor own_end(ends[0]);
  RealDescriptor end_of_stubs(ends[1]);
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
    ends = {-1, -1};
  }
  return {.own_end = std::move(own_end),
          .end_of_stubs = std::move(end_of_stubs),
          .lifeline = RealDescriptor(ends[0]),
          .writer_of_lifeline = RealDescriptor(ends[1]),
          .lock = memory_file(0)};
}

// The lock ends when this process closes the file, or dies.
void lock_whole(const RealDescriptor& file) {
  struct flock whole{};
  whole.l_type = F_WRLCK;
  while (::fcntl(file.number(), F_SETLKW, &whole) != 0) {
    require(errno == EINTR, errno);
  }
}

}  // namespace

std::shared_ptr<StubGroup> StubGroup::of(const simnet::World& world) {
  auto* const group = dynamic_cast<StubGroup*>(RealState::of(world));
  return group == nullptr || group->is_inherited() ? std::make_shared<StubGroup>(world)
                                                   : group->shared_from_this();
}

StubGroup::StubGroup(const simnet::World& world)
    : RealState(world), world_(world), forks_(forks_of_simulator()), links_(make_links()) {}

bool StubGroup::is_inherited() const { return forks_ != forks_of_simulator(); }

void StubGroup::claim_processor() {
  if (!processor_) {
    processor_.emplace();
    for (const pid_t process : processes()) {
      processor_->share_with(process);
    }
  }
}

void StubGroup::empty_socket() const {
  while (::recv(links_.end_of_stubs.number(), nullptr, 0, MSG_DONTWAIT) >= 0) {
  }
}

// With the claim, all forks of this process would stay on its processor.
void StubGroup::freeze() {
  lift_all_bans();
  for (Memory* const memory : memories) {
    memory->stub().flush();
    memory->stub().forget_reads();
  }
  processor_.reset();
}

// Another fork may have been killed in the middle of this, with an order under way.
void StubGroup::copy_stubs() {
  Links own = make_links();
  lock_whole(links_.lock);
  for (Memory* const memory : memories) {
    memory->stub().borrow();
  }
  empty_socket();
  for (Memory* const memory : memories) {
    memory->stub().switch_to_copy(own);
  }
  links_ = std::move(own);
}

void StubGroup::copy_stubs_at_first_use() {
  Links own = make_links();
  lock_whole(links_.lock);
  frozen_links_ = std::exchange(links_, std::move(own));
  for (Memory* const memory : memories) {
    memory->stub().copy_at_first_use([this, memory] { copy_stub_of(*memory); });
  }
}

// The guest must not see a failure of the real machine, so that ends this fork.
void StubGroup::copy_stub_of(Memory& memory) {
  invariant(frozen_links_.has_value(), "the originals stay locked while a stub has no copy");
  try {
    std::swap(links_, *frozen_links_);
    memory.stub().borrow();
    empty_socket();
    memory.stub().switch_to_copy(*frozen_links_);
    std::swap(links_, *frozen_links_);
    if (processor_ && memory.stub().process() != 0) {
      processor_->share_with(memory.stub().process());
    }
    memory.map_shared_files_again();
  } catch (const Failure&) {
    std::_Exit(EXIT_FAILURE);
  } catch (const Refusal&) {
    std::_Exit(EXIT_FAILURE);
  }
}

std::uint32_t StubGroup::running_host() const {
  return world_.running_host() == nullptr ? 0 : world_.running_host()->id();
}

bool StubGroup::adopt(pid_t process_group, const std::set<std::uint32_t>& only) {
  if (!is_inherited()) {
    return true;
  }
  const unsigned of_owner = std::exchange(forks_, forks_of_simulator());
  process_group_ = process_group;
  const auto is_wanted = [&](std::uint32_t host) {
    return only.empty() || host == 0 || only.contains(host);
  };
  try {
    if (only.empty()) {
      copy_stubs();
    } else {
      copy_stubs_at_first_use();
    }
    claim_processor();
    prepare_counter_ban();
    for (SharedFile* const file : files) {
      const auto needs_it = [&](const Memory* it) {
        return is_wanted(it->host) && it->maps(*file);
      };
      if (is_wanted(file->host) || std::ranges::any_of(memories, needs_it)) {
        file->switch_to_copy();
      } else {
        file->switch_to(memory_file(file->size()));
      }
    }
    for (Memory* const memory : memories) {
      memory->map_shared_files_again();
      // Its own pages can be told from those of the file only before anybody writes to that.
      if (!only.empty() && is_wanted(memory->host) && memory->maps_a_shared_file_privately()) {
        memory->stub().copy_now();
      }
    }
    return true;
  } catch (const Failure&) {
    forks_ = of_owner;
  } catch (const Refusal&) {
    forks_ = of_owner;
  }
  frozen_links_.reset();
  links_ = make_links();  // which unlocks the frozen stubs, and kills the copies
  processor_.reset();
  return false;
}

void StubGroup::discard() {
  for (Memory* const memory : memories) {
    memory->stub().end();
  }
  try {
    for (SharedFile* const file : files) {
      file->switch_to(memory_file(file->size()));
    }
  } catch (const Failure&) {  // NOLINT(bugprone-empty-catch): the memory is then freed later
  } catch (const Refusal&) {  // NOLINT(bugprone-empty-catch): the same
  }
}

std::vector<pid_t> StubGroup::processes() const {
  std::vector<pid_t> all;
  for (Memory* const memory : memories) {
    if (memory->stub().process() != 0) {
      all.push_back(memory->stub().process());
    }
  }
  return all;
}

std::uint64_t StubGroup::shared_bytes() const {
  std::uint64_t bytes = 0;
  for (const SharedFile* const file : files) {
    bytes += file->used_bytes();
  }
  return bytes;
}

}  // namespace guests::kernel
