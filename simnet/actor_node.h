// The world's record of a spawned actor (actor.h): a single task, which wakes the actor whatever it
// waits for. It lies in front of the frame of the actor's outermost coroutine:
//
//   | ActorNode | FrameInfo | frame |
//
// Every frame of an actor has this space in front of it. It stays unused in actors that another
// actor waits for. The node stays in the list of its context while the actor lives, and is armed
// again for each wait. The frame is destroyed when the actor ends or the host crashes. The memory
// is freed when, in addition, no entry of the event queue refers to the node.
//
// A cancelled wait may leave an entry in the queue, which would end a later wait too early. While
// there is such an entry, each wait gets a task of its own (LateWake).
//
// A loop resumes actors instead of symmetric transfer. g++ 12 makes that a tail call only when it
// optimises, so a million calls that never wait would overflow the stack of a debug build.
#pragma once

#include <boost/asio/cancellation_signal.hpp>
#include <coroutine>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <memory>
#include <new>

#include "simnet/io_task.h"

namespace simnet {

class ActorEnd;
class ActorNode;

// What every coroutine of an actor has in its promise.
struct ActorState {
  ActorNode* node = nullptr;         // of the spawned actor that the coroutine belongs to
  std::coroutine_handle<> caller{};  // waits for this coroutine; null if it was spawned
  std::exception_ptr error;          // the exception that left the coroutine
};

class ActorNode final : public IoTask {
 public:
  // Memory for the frame of a coroutine.
  static void* allocate_frame(std::size_t size);
  // REQUIRES: the coroutine was destroyed.
  static void free_frame(void* frame) noexcept;

  // Starts the actor whose outermost coroutine is `root`: at once inside a task of the host,
  // otherwise as the host's next event. If the incarnation is over, the actor is destroyed. `end`
  // is told when the actor ends. Without `end`, an exception that leaves the actor ends the
  // process. A signal on `slot` cancels the actor. REQUIRES: `root` is suspended at its beginning;
  // `state` is in its promise; a connected slot comes with an `end`.
  static void spawn(HostContext& context, std::coroutine_handle<> root, ActorState& state,
                    std::unique_ptr<ActorEnd> end, asio::cancellation_slot slot = {});

  // Called by the running coroutine of the actor: the wait that begins now will resume `leaf`.
  void wait_in(std::coroutine_handle<> leaf) { leaf_ = leaf; }
  // The actor continues in `leaf` as soon as the current coroutine suspends.
  void go_on_in(std::coroutine_handle<> leaf) {
    leaf_ = leaf;
    going_on_ = true;
  }
  void set_done() { done_ = true; }

  HostContext& context() const { return home(); }
  // Begins a wait and returns its task. `details` is what IoTask::details() will return.
  IoTaskPtr begin(EventKind kind, void* details);
  void begin_sleep_for(Duration duration);
  // Sleeps until the host's steady clock shows `reading`.
  void begin_sleep_until(Duration reading);
  error_code error() const { return error_; }
  std::size_t bytes() const { return bytes_; }
  // Call when a wait is over whose task is not from begin().
  void resume_from_outside();

  // Ends the current wait, and at once every later one, with operation_aborted.
  void cancel();
  // Throws system_error with operation_aborted if the actor was cancelled.
  void check_cancelled() const {
    if (cancelled_) {
      throw_cancelled();
    }
  }
  // The cancellation slot of a wait whose task is not from begin(). It is not connected if the
  // actor cannot be cancelled.
  asio::cancellation_slot operation_slot() const;

  void* details() override { return details_; }
  void run() override;
  void disarm() override;
  void warm(unsigned step) const override;
  void warm_waiting() const override;

  // The owner of a task deletes it, but a node owns itself: this frees only a node that has no
  // frame and no entry left.
  static void operator delete(ActorNode* node, std::destroying_delete_t);

 private:
  class LateWake;
  struct alignas(16) FrameInfo {
    std::uint32_t block_bytes;
    bool spawned;
  };
  class Hold;

  ActorNode(std::coroutine_handle<> root, ActorState& state, std::unique_ptr<ActorEnd> end);
  ~ActorNode() override;
  static std::size_t frame_offset();
  static FrameInfo& info_of(void* frame) { return *(static_cast<FrameInfo*>(frame) - 1); }
  std::coroutine_handle<> root();
  [[noreturn]] static void throw_cancelled();
  void start();
  void post();
  void go();
  void finish();
  void free_block();

  std::coroutine_handle<> leaf_;  // the innermost coroutine
  void* details_ = nullptr;
  IoTask* pending_ = nullptr;  // the task from begin() while the actor waits: this or a LateWake
  ActorState* state_;          // of the outermost coroutine
  std::unique_ptr<ActorEnd> end_;
  bool unused_ = true;  // the actor runs, and begin() can use this task
  bool going_on_ = false;
  bool done_ = false;
  bool waited_ = false;
  bool cancelled_ = false;
  bool frame_gone_ = false;
};

}  // namespace simnet
