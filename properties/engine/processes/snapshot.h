// A snapshot is a process whose run stands still between two events. A fork of that process goes on
// from there, with its own copy of the run's guests. Running from second 0 defines the result; a
// snapshot only saves time.
//
// Linux gives the copied guests the parent of their originals. So a snapshot must outlive its
// forks, and it reaps those processes, in a handler of SIGCHLD.
#pragma once

#include <cstdint>
#include <set>

namespace simnet {
class World;
}

namespace traces {

// False: this machine denies pidfd_open(2), as Docker did before version 20.10.
bool can_snapshot_guests();

// Call it before fork(). REQUIRES: no event is under way, and none runs until the forks have
// returned from resume_snapshot().
void make_snapshot(simnet::World& world);
// Call it before the world goes on in a fork. False: its guests could not be copied, and the world
// must neither go on nor be destroyed in this process.
// `only`: unless it is empty, only the guests of these hosts may run. Each is copied when it first
// does, so the snapshot must stand still until this fork has ended.
bool resume_snapshot(simnet::World& world, const std::set<std::uint32_t>& only = {});
// Kills the guests and frees their shared memory. A fork that has not copied them yet then fails
// to.
void discard_snapshot(simnet::World& world);

// The memory that only this process and the world's guests have: what they have written since they
// were forked, if they have not been forked since.
std::uint64_t private_bytes(const simnet::World& world);

// The processor time of this process, of the children that it has waited for, and of the world's
// guests that still run.
double processor_spent_s(const simnet::World& world);

// The processor time of copied guests that have ended, which getrusage(2) does not count for this
// process. It includes those of its relatives, so only differences mean something.
double copied_guests_spent_s();

}  // namespace traces
