// What the guests of a world have outside the simulator's process: their stubs, and the memory that
// these share. fork() copies neither, so a fork of the simulator asks for copies before it goes on.
// properties/engine/processes/snapshot.h is the way to use this.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <list>
#include <memory>
#include <set>
#include <utility>
#include <vector>

namespace simnet {
class World;
}

namespace guests {

class RealState {
 public:
  RealState(const RealState&) = delete;
  RealState& operator=(const RealState&) = delete;
  virtual ~RealState() { all().remove(this); }

  // Null: no guest of this world runs.
  static RealState* of(const simnet::World& world) {
    for (RealState* const state : all()) {
      if (state->world_ == &world) {
        return state;
      }
    }
    return nullptr;
  }

  // Lets forks of this process call adopt(), until a guest runs here again. REQUIRES: no event of
  // the world is under way.
  virtual void freeze() = 0;
  // Gives this fork its own copies. They join `process_group`. Their parent is an ancestor of this
  // process, which must reap them. False: it has failed, and the world must neither go on nor be
  // destroyed here.
  // `only`: unless it is empty, the guests of all other hosts must not run in this fork, and the
  // original must stand still until the fork has ended. It exits if a later copy fails.
  virtual bool adopt(pid_t process_group, const std::set<std::uint32_t>& only) = 0;
  // Kills the stubs. The world must not go on afterwards.
  virtual void discard() = 0;

  virtual std::vector<pid_t> processes() const = 0;
  virtual std::uint64_t shared_bytes() const = 0;

 protected:
  explicit RealState(const simnet::World& world) : world_(&world) { all().push_front(this); }

 private:
  static std::list<RealState*>& all() {
    static auto* const states = new std::list<RealState*>;  // a world may be a static variable
    return *states;
  }

  const simnet::World* world_;
};

// The descriptors that the guests of this process need, all above kLastReservedDescriptor. A fork
// that closes one of them cannot adopt any more.
inline std::set<int>& real_descriptors() {
  static auto* const numbers = new std::set<int>;
  return *numbers;
}
inline constexpr int kLastReservedDescriptor = 3;

}  // namespace guests
