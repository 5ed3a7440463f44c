// The table of system calls. What it does not have is refused by its name.
#pragma once

#include <sys/syscall.h>

#include <utility>

#include "simnet/guests/kernel/process.h"

namespace guests::kernel {

class Calls {
 public:
  enum class Kind {
    refused,
    simulated,
    harmless,  // it has no effect, and always the same result
    absent,    // ENOSYS as on an older Linux, so programs take another way
  };

  static const Calls& all();
  static std::string name_of(long number);
  std::vector<std::string> names(Kind kind) const;
  long carry_out(Thread& thread) const;

  // `handler` takes the Thread or the Process, and the arguments of the call. A reference must
  // point into the guest's memory, and so must a pointer that is not null, or the call fails with
  // EFAULT. The handler checks a char* itself. Without a result, the call returns 0.
  template <class Handler>
  void add(long number, Handler handler) {
    add_function(number, +handler);
  }
  void add_constant(long result, std::initializer_list<long> numbers);

 private:
  using AnyFunction = void (*)();
  struct Row {
    Kind kind = Kind::refused;
    long result = 0;
    AnyFunction handler = nullptr;
    long (*call)(AnyFunction, Thread&) = nullptr;
  };

  template <class Type>
  static Type argument(Thread& thread, std::size_t position) {
    constexpr int kPlaces[] = {0, REG_RDI, REG_RSI, REG_RDX, REG_R10, REG_R8, REG_R9};
    [[maybe_unused]] const greg_t raw = thread.registers[kPlaces[position]];
    if constexpr (std::is_same_v<Type, Thread&>) {
      return thread;
    } else if constexpr (std::is_same_v<Type, Process&>) {
      return thread.process;
    } else if constexpr (std::is_same_v<Type, std::string_view>) {
      return thread.process.memory.checked(reinterpret_cast<const char*>(raw), 1).data();
    } else if constexpr (std::is_reference_v<Type>) {
      return thread.process.memory.checked(reinterpret_cast<std::remove_reference_t<Type>*>(raw),
                                           1)[0];
    } else if constexpr (std::is_pointer_v<Type>) {
      return thread.process.memory
          .checked(reinterpret_cast<Type>(raw), raw == 0 || std::is_same_v<Type, char*> ? 0 : 1)
          .data();
    } else {
      return static_cast<Type>(raw);
    }
  }

  template <class Result, class... Types>
  void add_function(long number, Result (*handler)(Types...)) {
    const auto call = [](AnyFunction any, Thread& thread) {
      const auto typed = [&]<std::size_t... position>(std::index_sequence<position...>) {
        return reinterpret_cast<Result (*)(Types...)>(any)(argument<Types>(thread, position)...);
      };
      if constexpr (std::is_void_v<Result>) {
        typed(std::index_sequence_for<Types...>());
        return 0L;
      } else {
        return long(typed(std::index_sequence_for<Types...>()));
      }
    };
    rows_.at(static_cast<std::size_t>(number)) = {Kind::simulated, 0,
                                                  reinterpret_cast<AnyFunction>(handler), call};
  }

  std::array<Row, 512> rows_;
};

// For a result that the caller need not ask for.
template <class Thing>
void tell(Thing* place, const std::type_identity_t<Thing>& value) {
  if (place != nullptr) {
    *place = value;
  }
}

// Each stands in the file of its name: calls_memory.cc, and so on.
void add_memory(Calls& calls);
void add_threads(Calls& calls);
void add_signals(Calls& calls);
void add_time(Calls& calls);
void add_system(Calls& calls);
void add_descriptors(Calls& calls);
void add_transfers(Calls& calls);
void add_waits(Calls& calls);
void add_paths(Calls& calls);
void add_sockets(Calls& calls);

}  // namespace guests::kernel
