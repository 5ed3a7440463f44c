// The standard input, output and error that the first process of a guest starts with.
#pragma once

#include "simnet/guests/kernel/files/files.h"

namespace guests {
struct Program;
}

namespace guests::kernel {

class Console {
 public:
  // REQUIRES: `program` outlives it.
  Console(Machine machine, const Program& program);

  // `number`: of the descriptor, 0 to 2.
  static std::string path_of(int number) { return "/dev/pts/" + std::to_string(number); }
  Device::Behaviour device(int number);
  // The C and C++ libraries print why they call abort().
  std::string reason_for_abort() const;

 private:
  long read(std::span<char> into);
  void write(int number, std::string_view text);

  const Machine machine_;
  const Program& program_;
  std::string_view unread_;
  std::string last_error_;  // what was written to the standard error at last_error_at_
  Time last_error_at_{};
};

}  // namespace guests::kernel
