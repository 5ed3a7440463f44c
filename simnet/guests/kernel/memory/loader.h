// Does what execve(2) does to memory: maps a program, its dynamic linker and the vDSO, and prepares
// the first stack. The linker then loads the C library and all others.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "simnet/guests/kernel/files/files.h"
#include "simnet/guests/kernel/memory/memory.h"

namespace guests::kernel {

inline constexpr std::size_t kMainStack_bytes = 8 << 20;
// Texts have room of their own, so that the addresses on the stack do not depend on them.
inline constexpr std::size_t kTexts_bytes = 2 << 20;  // ARG_MAX; each text counts with its pointer

struct BadProgram : Failure {
  std::string why;
};

using Texts = std::vector<std::string>;

// All that can fail for a reason of the program happens in the constructor, before any memory is
// touched.
class Executable {
 public:
  using Open = std::function<std::shared_ptr<OpenFile>(const std::string& path)>;

  // Follows `#!`. `arguments`: with the program's name. Errors: BadProgram, and those of `open`.
  Executable(const Open& open, const std::string& path, Texts arguments, Texts environment);

  // REQUIRES: `memory` is empty.
  Registers load(Memory& memory, const Machine& machine, Owner owner,
                 std::size_t stack_bytes) const;

  const std::string& path() const { return program_.backing.object->name; }
  std::string name() const { return called_.substr(called_.rfind('/') + 1); }
  const Texts& arguments() const { return arguments_; }
  const Texts& environment() const { return environment_; }
  bool is_go() const { return is_go_; }

 private:
  struct Source {
    std::shared_ptr<OpenFile> file;  // which keeps the real descriptor open
    Backing backing;
  };
  static Source source_of(const Open& open, const std::string& path);
  void follow_interpreters(const Open& open);

  const std::string called_;
  Texts arguments_;
  Texts environment_;
  Source program_;
  std::optional<Source> linker_;
  bool is_go_ = false;
};

}  // namespace guests::kernel
