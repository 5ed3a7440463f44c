// The table of system calls. What it does not have is refused by its name.
#pragma once

#include <sys/socket.h>
#include <sys/syscall.h>

#include <algorithm>
#include <utility>

#include "simnet/guests/kernel/kernel.h"

namespace guests::kernel {

// Arguments that a handler reads itself. Their types tell the stub what to copy in advance.
template <class Thing>
struct Pointer {
  static constexpr Hint kHint{Hint::object, sizeof(Thing)};
  Address at;
};
template <class Thing>
struct Array {  // the next argument is its length
  static constexpr Hint kHint{Hint::array, sizeof(Thing)};
  Address at;
};
struct Gathered {  // an Array<iovec> whose content is read too
  static constexpr Hint kHint{Hint::gathered, sizeof(iovec)};
  Address at;
};

using Path = std::string_view;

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
  const Hints& hints() const { return hints_; }
  long carry_out(Thread& thread) const;

  // `handler` takes the Thread or the Process, and the arguments of the call. A reference, a
  // pointer, or a Path is to a copy of what the guest has there; the call fails with EFAULT if it
  // has nothing, unless a pointer is null. What the handler has changed in a copy is written back
  // when it returns. Without a result, the call returns 0.
  template <class Handler>
  void add(long number, Handler handler) {
    add_function(number, +handler);
  }
  void add_constant(long result, std::initializer_list<long> numbers);

 private:
  static constexpr std::size_t kLargestObject_bytes = 400;

  struct Parameter {
    enum Copied : std::uint8_t { no, text, object } copied = no;
    bool may_be_null = false;
    bool is_written = false;
    Hint hint = {};
  };
  using AnyFunction = void (*)();
  using Values = std::array<std::uintptr_t, kArgumentRegisters.size()>;  // copies by their address
  struct Row {
    Kind kind = Kind::refused;
    long result = 0;
    bool refuses_path_descriptor = false;  // as its first argument; see O_PATH in open(2)
    AnyFunction handler = nullptr;
    long (*call)(AnyFunction, Thread&, const Values&) = nullptr;
    std::array<Parameter, kArgumentRegisters.size()> parameters{};
  };

  template <class Type>
  static constexpr Parameter parameter() {
    using Thing = std::remove_pointer_t<std::remove_reference_t<Type>>;
    if constexpr (std::is_same_v<Type, Path> || std::is_same_v<Type, const char*>) {
      return {
          Parameter::text, std::is_pointer_v<Type>, false, {Hint::object, Memory::kTextPart_bytes}};
    } else if constexpr (std::is_reference_v<Type> || std::is_pointer_v<Type>) {
      static_assert(sizeof(Thing) > 1 && sizeof(Thing) <= kLargestObject_bytes);
      const Hint::Kind kind = std::is_same_v<Thing, msghdr>         ? Hint::received_message
                              : std::is_same_v<Thing, const msghdr> ? Hint::sent_message
                                                                    : Hint::object;
      return {Parameter::object,
              std::is_pointer_v<Type>,
              !std::is_const_v<Thing>,
              {kind, sizeof(Thing)}};
    } else if constexpr (std::is_class_v<Type>) {
      return {.hint = Type::kHint};
    } else {
      return {};
    }
  }

  template <class Type>
  static Type argument(std::uintptr_t value) {
    if constexpr (std::is_same_v<Type, Path>) {
      return reinterpret_cast<const char*>(value);
    } else if constexpr (std::is_reference_v<Type>) {
      return *reinterpret_cast<std::remove_reference_t<Type>*>(value);
    } else if constexpr (std::is_pointer_v<Type>) {
      return reinterpret_cast<Type>(value);
    } else if constexpr (std::is_class_v<Type>) {
      return {value};
    } else {
      return static_cast<Type>(value);
    }
  }

  template <class Result, class Caller, class... Types>
  void add_function(long number, Result (*handler)(Caller&, Types...)) {
    const auto call = [](AnyFunction any, Thread& thread, const Values& values) {
      const auto typed = [&]<std::size_t... position>(std::index_sequence<position...>) {
        return reinterpret_cast<Result (*)(Caller&, Types...)>(any)(
            std::get<Caller&>(std::tie(thread, thread.process)),
            argument<Types>(values[position])...);
      };
      if constexpr (std::is_void_v<Result>) {
        typed(std::index_sequence_for<Types...>());
        return 0L;
      } else {
        return long(typed(std::index_sequence_for<Types...>()));
      }
    };
    add_row(number, {Kind::simulated,
                     0,
                     false,
                     reinterpret_cast<AnyFunction>(handler),
                     call,
                     {parameter<Types>()...}});
  }
  void add_row(long number, const Row& row);

  std::array<Row, kCallNumbers> rows_;
  Hints hints_{};
};

// For a result that the caller need not ask for.
template <class Thing>
void tell(Thing* place, const std::type_identity_t<Thing>& value) {
  if (place != nullptr) {
    *place = value;
  }
}

// `id`: 0 for the caller. Errors: ESRCH.
Process& process_at(Process& caller, int id);
// As FileSystem::resolve(), from the folder `at`.
std::string resolve(Process& process, Path path, int at = AT_FDCWD,
                    LastLink last = LastLink::followed);
// The commands of fcntl(2) for locks.
long lock_records(Thread& thread, int number, int command, Address at);
void note_granted_locks(Process& process, std::span<const struct flock> granted);
// As kill(2). `sender`: null for the kernel.
void send_signal(Kernel& kernel, const Process* sender, int target, const siginfo_t& signal);

// Each stands in the file of its name: calls_memory.cc, and so on.
void add_memory(Calls& calls);
void add_segments(Calls& calls);
void add_processes(Calls& calls);
void add_threads(Calls& calls);
void add_users(Calls& calls);
void add_signals(Calls& calls);
void add_time(Calls& calls);
void add_system(Calls& calls);
void add_descriptors(Calls& calls);
void add_transfers(Calls& calls);
void add_waits(Calls& calls);
void add_paths(Calls& calls);
void add_attributes(Calls& calls);
void add_locks(Calls& calls);
void add_sockets(Calls& calls);

}  // namespace guests::kernel
