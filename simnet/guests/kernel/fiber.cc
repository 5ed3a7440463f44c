#include "simnet/guests/kernel/fiber.h"

#include <sys/mman.h>

#include <utility>

asm(R"(
  .pushsection .text
  .globl guests_switch_stack, guests_fiber_entry
guests_switch_stack:
  push %rbp; push %rbx; push %r12; push %r13; push %r14; push %r15
  mov %rsp, (%rdi)
  mov %rsi, %rsp
  pop %r15; pop %r14; pop %r13; pop %r12; pop %rbx; pop %rbp
  ret
guests_fiber_entry:
  .cfi_startproc
  .cfi_undefined rip
  mov %r15, %rdi
  call *%r14
  ud2
  .cfi_endproc
  .popsection
)");
extern "C" void guests_fiber_entry();

namespace guests::kernel {

// The callbacks of a scene run on it, too.
constexpr std::size_t kFiber_bytes = 1 << 20;

Fiber::Fiber(std::function<void()> body)
    : body_(std::move(body)),
      stack_(::mmap(nullptr, kFiber_bytes, PROT_READ | PROT_WRITE,
                    MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE | MAP_STACK, -1, 0)) {
  if (stack_ == MAP_FAILED) {
    throw std::bad_alloc();
  }
  ::mprotect(stack_, 1, PROT_NONE);
  // Six registers and where to return, as guests_switch_stack() leaves them.
  void** const saved = static_cast<void**>(stack_) + kFiber_bytes / sizeof(void*) - 7;
  saved[0] = this;
  saved[1] = reinterpret_cast<void*>(&begin);
  saved[6] = reinterpret_cast<void*>(&guests_fiber_entry);
  inside_ = saved;
}

Fiber::~Fiber() {
  if (outside_ != nullptr && !ended_) {
    unwinds_ = true;
    guests_switch_stack(&outside_, inside_);
  }
  ::munmap(stack_, kFiber_bytes);
}

void Fiber::begin(Fiber* fiber) {
  try {
    fiber->body_();
  } catch (...) {
    fiber->thrown_ = std::current_exception();
  }
  fiber->ended_ = true;
  guests_switch_stack(&fiber->inside_, fiber->outside_);
}

void Fiber::resume() {
  guests_switch_stack(&outside_, inside_);
  if (thrown_) {
    std::rethrow_exception(std::exchange(thrown_, nullptr));
  }
}

void Fiber::suspend() {
  guests_switch_stack(&inside_, outside_);
  if (unwinds_) {
    throw Unwinding();
  }
}

}  // namespace guests::kernel
