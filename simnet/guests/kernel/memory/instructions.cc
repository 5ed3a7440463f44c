#include "simnet/guests/kernel/memory/instructions.h"

#include <cpuid.h>

#include "simnet/guests/kernel/memory/counter_ban.h"

namespace guests::kernel {
namespace {

using namespace std::string_view_literals;

constexpr std::array kEncodings{"\x0f\x31"sv, "\x0f\x01\xf9"sv, "\x0f\xa2"sv};  // by Instruction

struct Leaf {
  unsigned eax, ebx, ecx, edx;
};

Leaf masked_leaf(unsigned number, unsigned part) {
  Leaf leaf{};
  lift_all_bans();
  __cpuid_count(number, part, leaf.eax, leaf.ebx, leaf.ecx, leaf.edx);
  if (number == 1) {
    leaf.ebx &= 0xff'ffff;  // without the id of the processor
    leaf.ecx &= ~bit_RDRND;
  } else if (number == 7 && part == 0) {
    leaf.ebx &= ~(bit_RDSEED | bit_RTM | bit_HLE);
    leaf.ecx &= ~(bit_RDPID | bit_WAITPKG);
  } else if (number == 0xb || number == 0x1f || number == 0x8000'0026) {
    leaf.edx = 0;  // the id again
  } else if (number == 0x1a || number == 0x8000'001e) {
    leaf = {};  // the kind of this core, and its id
  }
  return leaf;
}

// A virtual machine takes long for CPUID, and each start of a program asks hundreds of times.
const Leaf& known_leaf(unsigned number, unsigned part) {
  thread_local std::map<std::pair<unsigned, unsigned>, Leaf> known;
  const auto [found, is_new] = known.try_emplace({number, part});
  return is_new ? found->second = masked_leaf(number, part) : found->second;
}

}  // namespace

std::optional<Instruction> instruction_of(const siginfo_t& fault, Memory& memory,
                                          const Registers& registers) {
  const auto place = static_cast<Address>(registers[REG_RIP]);
  for (std::size_t i = 0; i < kEncodings.size(); ++i) {
    std::string code(kEncodings[i].size(), '\0');
    if (fault.si_signo == SIGSEGV && fault.si_code == SI_KERNEL && memory.has(place, code.size()) &&
        memory.stub().read(place, code) && code == kEncodings[i]) {
      return static_cast<Instruction>(i);
    }
  }
  return std::nullopt;
}

void emulate(Instruction instruction, Registers& registers, std::uint64_t ticks) {
  registers[REG_RIP] += std::ssize(kEncodings.at(static_cast<std::size_t>(instruction)));
  if (instruction == Instruction::cpuid) {
    const Leaf& leaf = known_leaf(static_cast<unsigned>(registers[REG_RAX]),
                                  static_cast<unsigned>(registers[REG_RCX]));
    registers[REG_RAX] = leaf.eax;
    registers[REG_RBX] = leaf.ebx;
    registers[REG_RCX] = leaf.ecx;
    registers[REG_RDX] = leaf.edx;
    return;
  }
  registers[REG_RAX] = static_cast<std::uint32_t>(ticks);
  registers[REG_RDX] = static_cast<std::uint32_t>(ticks >> 32);
  if (instruction == Instruction::rdtscp) {
    registers[REG_RCX] = 0;  // the processor
  }
}

}  // namespace guests::kernel
