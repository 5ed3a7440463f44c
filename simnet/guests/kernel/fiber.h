// A stack of its own, on which the kernel works for one thread of a guest. So a system call can
// wait like an ordinary function, and the real process needs no threads.
#pragma once

#include <exception>
#include <functional>

// Saves the registers that a function must keep, and goes on where `to` was saved.
extern "C" void guests_switch_stack(void** from, void* to);

namespace guests::kernel {

class Fiber {
 public:
  explicit Fiber(std::function<void()> body);
  ~Fiber();  // runs the destructors on its stack
  Fiber(const Fiber&) = delete;
  Fiber& operator=(const Fiber&) = delete;

  // Runs it until it suspends or ends. Errors: what the body throws.
  void resume();
  // Called by the body, but not while it handles an exception.
  void suspend();
  bool has_ended() const { return ended_; }

 private:
  struct Unwinding {};
  static void begin(Fiber* fiber);

  std::function<void()> body_;
  void* stack_;
  void* inside_ = nullptr;
  void* outside_ = nullptr;
  bool ended_ = false;
  bool unwinds_ = false;
  std::exception_ptr thrown_;
};

}  // namespace guests::kernel
