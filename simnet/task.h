// One future event. The event queue refers to a task by entries. The task runs at its first entry;
// at later ones it is spent. A cancelled wait can therefore end at once, without a search for its
// old entry in the queue.
//
// The context of a host lists the host's tasks, so that a crash can destroy what they hold
// (handlers, and with them coroutine frames) while the queue still refers to the emptied task. A
// pending operation is also linked into the ring of its socket or timer.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "simnet/digest.h"
#include "simnet/pool.h"
#include "simnet/time.h"

namespace simnet {

class HostContext;

// A member of a ring of tasks in the order of their arrival, or the head of the ring.
struct RingNode {
  RingNode* ring_next = this;
  RingNode* ring_previous = this;

  RingNode() = default;
  RingNode(const RingNode&) = delete;
  RingNode& operator=(const RingNode&) = delete;
  ~RingNode() { leave_ring(); }

  bool alone() const { return ring_next == this; }
  void leave_ring() {
    ring_next->ring_previous = ring_previous;
    ring_previous->ring_next = ring_next;
    ring_next = ring_previous = this;
  }
  // Joins the ring of `head` behind all other members.
  void join_ring(RingNode& head) {
    leave_ring();
    ring_next = &head;
    ring_previous = head.ring_previous;
    ring_previous->ring_next = this;
    head.ring_previous = this;
  }
};

class Task : public RingNode {
 public:
  virtual ~Task() { unlink(); }
  Task(const Task&) = delete;
  Task& operator=(const Task&) = delete;

  static void* operator new(std::size_t size) { return pool::allocate(size); }
  static void operator delete(void* memory, std::size_t size) { pool::deallocate(memory, size); }

  // Runs once. May destroy any other task and the host's sockets, but not this task.
  virtual void run() = 0;
  // Destroys what the task would run. run() is then never called.
  virtual void disarm() = 0;
  // Prefetches what run() touches, shortly before the task is due. The steps 0 to kWarmSteps - 1
  // are called one event apart, so that each can read what the one before has fetched. Only the
  // steps that the constructor was given are called. This must not change anything; the task may be
  // spent.
  static constexpr unsigned kWarmSteps = 4;
  static constexpr std::uint8_t kEveryStep = (1U << kWarmSteps) - 1;
  static constexpr std::uint8_t kFrameStep = 1U << (kWarmSteps - 2);  // if one step is enough
  virtual void warm(unsigned /*step*/) const {}
  void warm_if_worth_it(unsigned step) const {
    if ((warm_steps_ >> step & 1U) != 0) {
      warm(step);
    }
  }

  // `living` has the tasks of the context, in no particular order. It outlives the link.
  void link(HostContext* context, std::vector<Task*>& living) {
    unlink();
    context_ = context;
    living_ = &living;
    place_ = static_cast<std::uint32_t>(living.size());
    living.push_back(this);
  }

  void unlink() {
    if (living_ != nullptr) {
      Task* last = living_->back();
      (*living_)[place_] = last;
      last->place_ = place_;
      living_->pop_back();
      living_ = nullptr;
    }
  }

  // Null for a task of the world, and for a spent one.
  HostContext* context() const { return spent_ ? nullptr : context_; }
  // It ran, or its host ended: there is nothing left to run.
  bool spent() const { return spent_; }
  void spend() { spent_ = true; }

  // Whether entries refer to the task, in the event queue or among the waiting tasks of a host.
  bool queued() const { return entries_ != 0; }
  // The same, not counting the entry that was just popped.
  bool queued_again() const { return entries_ > 1; }
  void add_entry() { ++entries_; }
  // Removes one entry. Destroys the task if it was the last one.
  static void drop_entry(Task* task) {
    if (--task->entries_ == 0) {
      delete task;
    }
  }

  std::uint64_t payload = 0;  // for the digest: the content
  std::uint32_t host = 0;     // for the digest: the host concerned, 0 for the world
  EventKind kind = EventKind::world;

 protected:
  // `warm_steps` has a bit for each step of warm() that does something.
  explicit Task(std::uint8_t warm_steps = 0) : warm_steps_(warm_steps) {}

 private:
  bool spent_ = false;
  std::uint16_t entries_ = 0;
  HostContext* context_ = nullptr;  // null: a task of the world
  std::vector<Task*>* living_ = nullptr;
  std::uint32_t place_ = 0;  // in living_
  const std::uint8_t warm_steps_;
};

// A task that calls a function object.
template <class Function>
class FunctionTask final : public Task {
 public:
  explicit FunctionTask(Function function) : function_(std::move(function)) {}
  void run() override {
    Function function = std::move(*function_);
    function_.reset();
    std::move(function)();
  }
  // The function may own the object that owns this task: destroy it last.
  void disarm() override {
    [[maybe_unused]] std::optional<Function> function = std::move(function_);
    function_.reset();
  }

 private:
  std::optional<Function> function_;
};

}  // namespace simnet
