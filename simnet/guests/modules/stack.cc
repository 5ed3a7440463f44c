#include "simnet/guests/modules/stack.h"

#include <dlfcn.h>
#include <execinfo.h>

#include <array>
#include <vector>

#include "simnet/guests/elf_file.h"
#include "simnet/guests/modules/process.h"

namespace guests {

constexpr int kFramesMax = 64;

bool in_guest(const void* address) {
  Dl_info place{};
  return ::dladdr(address, &place) != 0 &&
         std::string_view(place.dli_fname).starts_with("/proc/self/fd/");
}

std::string stack() {
  const Process* process = Process::current();
  if (process == nullptr) {
    return {};
  }
  const std::string file = process->program().file;
  const Thread::Outside outside;
  std::array<void*, kFramesMax> frames{};
  const int count = ::backtrace(frames.data(), kFramesMax);
  const ElfFile program(file);
  std::vector<std::string> symbols;
  for (int i = 0; i < count; ++i) {
    if (!in_guest(frames[static_cast<std::size_t>(i)])) {
      continue;
    }
    Dl_info place{};
    ::dladdr(frames[static_cast<std::size_t>(i)], &place);
    const auto offset =
        static_cast<std::uint64_t>(static_cast<char*>(frames[static_cast<std::size_t>(i)]) -
                                   static_cast<char*>(place.dli_fbase));
    symbols.push_back(program.function_at(offset - 1));
  }
  return chain_of(symbols);
}

}  // namespace guests
