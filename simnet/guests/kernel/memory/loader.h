// Does what execve(2) does: maps a program and its dynamic linker, and prepares the first stack.
// The linker then loads the guest's own copy of the C library and of all others.
#pragma once

#include <string>
#include <vector>

#include "simnet/guests/kernel/machine.h"
#include "simnet/guests/kernel/memory/memory.h"
#include "simnet/guests/kernel/processor.h"
#include "simnet/guests/kernel/shared_page.h"

namespace guests::kernel {

inline constexpr std::size_t kMainStack_bytes = 8 << 20;

struct Loaded {
  Registers registers;
  SharedPage* page = nullptr;
  char* stack = nullptr;  // its lowest address
};

// `arguments`: with the program's name. Errors: std::runtime_error with the reason.
Loaded load(const Machine& machine, Memory& memory, const std::string& file,
            const std::vector<std::string>& arguments, std::vector<std::string> environment);

}  // namespace guests::kernel
