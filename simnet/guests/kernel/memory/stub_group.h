// All stubs of one world, and what they have in common.
//
// A fork of the simulator adopts them: it orders each stub to fork, copies the memory that stubs
// share, and maps those copies in the new stubs. The original stays as it was, so any number of
// forks can adopt it, one after the other. A fork that runs only some hosts, as for a query, needs
// few even of their processes. So it copies each stub at its first use, and keeps the originals
// locked until it ends.
//
// Linux cannot make a process the child of another one, so a new stub has the parent of the old
// one. It is *foreign* to the simulator that uses it, as are its own forks:
// - That simulator watches and kills it through a pidfd.
// - It holds the reading end of a pipe, the lifeline, whose only writer is that simulator. Linux
//   sends it SIGKILL when the writer has gone (F_SETSIG), so it does not outlive its simulator.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "simnet/guests/kernel/memory/processor_claim.h"
#include "simnet/guests/kernel/real_descriptor.h"
#include "simnet/guests/real_state.h"

namespace guests::kernel {

class Memory;
class SharedFile;

class StubGroup final : public RealState, public std::enable_shared_from_this<StubGroup> {
 public:
  // What connects a simulator with its stubs. Only one stub runs at a time, so one socket is
  // enough.
  struct Links {
    RealDescriptor own_end;
    RealDescriptor end_of_stubs;
    RealDescriptor lifeline;
    RealDescriptor writer_of_lifeline;
    RealDescriptor lock;  // a file that a fork locks while it gives orders to the frozen stubs
  };

  // Errors: Failure, Refusal.
  static std::shared_ptr<StubGroup> of(const simnet::World& world);
  explicit StubGroup(const simnet::World& world);

  void freeze() override;
  bool adopt(pid_t process_group, const std::set<std::uint32_t>& only) override;
  void discard() override;
  std::vector<pid_t> processes() const override;
  std::uint64_t shared_bytes() const override;

  // The stubs belong to a process of which this one is a fork.
  bool is_inherited() const;
  std::uint32_t running_host() const;  // 0: none
  const Links& links() const { return links_; }
  pid_t process_group() const { return process_group_; }  // of the foreign stubs
  // Keeps the simulator and all stubs on one processor, until freeze().
  void claim_processor();
  // See ProcessorClaim.
  bool may_yield() { return processor_ && processor_->may_yield(); }
  // Drops the descriptors that were sent to a stub which will not take them.
  void empty_socket() const;

  // Both add and remove themselves.
  std::vector<Memory*> memories;
  std::vector<SharedFile*> files;

 private:
  void copy_stubs();
  void copy_stubs_at_first_use();
  void copy_stub_of(Memory& memory);

  const simnet::World& world_;
  unsigned forks_;  // the count of forks in the process that owns the stubs; each fork adds one
  Links links_;
  std::optional<Links>
      frozen_links_;  // of the originals, if some are only copied at their first use
  pid_t process_group_ = 0;
  std::optional<ProcessorClaim> processor_;
};

}  // namespace guests::kernel
