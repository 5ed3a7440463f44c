// The functions of the C library that guests see changed. When a guest calls one, it acts on the
// simulated world. When anybody else does, it does what it always did.
//
// The linker takes these functions instead of the library's, because the program defines them.
#pragma once

#include <cerrno>
#include <memory>

#include "simnet/guests/modules/process.h"

namespace guests {

// Makes sure that all of them are linked.
void replace_calls();
// A guest that a signal kills dies alone. Call this when somebody else may have set the handlers.
void watch_signals();

void replace_sockets();  // calls_sockets.cc
void replace_waits();    // calls_waits.cc
void replace_clocks();   // calls_clocks.cc
void replace_threads();  // calls_threads.cc
void replace_names();    // calls_names.cc
void replace_console();  // calls_console.cc
void replace_streams();  // calls_streams.cc
void replace_files();    // calls_files.cc
void replace_paths();    // calls_paths.cc
void replace_ends();     // calls_ends.cc

// The result of a function that returns -errno, as the C library returns it.
template <class Number>
Number told(Number result) {
  if (result >= 0) {
    return result;
  }
  errno = static_cast<int>(-result);
  return -1;
}

// The guest that calls, if it means a descriptor of its own.
inline std::shared_ptr<Descriptor> descriptor_of(int number) {
  if (number < kFirstDescriptor && number > 2) {
    return nullptr;
  }
  Process* process = Process::current();
  if (process == nullptr) {
    return nullptr;
  }
  return process->find(number);
}
template <class Kind>
std::shared_ptr<Kind> kind_of(int number) {
  return std::dynamic_pointer_cast<Kind>(descriptor_of(number));
}

// Lets OpenSSL, if the program `module` uses it, take its random numbers from the seed. It would
// mix addresses of memory into its own.
void seed_openssl(void* module);

// Writes what the guest's streams still hold, as at the end of a program.
void flush_streams(const Process& process);

// What the guest writes to its standard output or its standard error.
void print(Process& process, std::string_view text);

// When that clock of the guest shows `time`, or now if that has passed.
simnet::Time when(Process& process, clockid_t clock, const timespec& time);

// What cannot be simulated must not happen for real without anybody noticing.
[[noreturn]] inline void refuse(Process& process, const std::string& call) {
  process.die("it calls " + call + ", which is not simulated", &simnet::Host::unsupported);
}

}  // namespace guests

// Replaces a function that a guest must not call. `specifier`: noexcept, as the C library declares
// it, or nothing.
#define GUESTS_REFUSE(Result, name, parameters, arguments, specifier) \
  Result name parameters specifier {                                  \
    if (guests::Process* process = guests::Process::current()) {      \
      guests::refuse(*process, #name "()");                           \
    }                                                                 \
    return REAL(name) arguments;                                      \
  }
