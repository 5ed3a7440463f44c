// The unwinder of the real process does the work. It is given the guest's tables for a moment, and
// a frame that claims to have been called from where the guest stands.
#include "simnet/guests/kernel/memory/frames.h"

#include <unwind.h>

#include <algorithm>
#include <cstring>

#include "simnet/guests/elf_file.h"
#include "simnet/guests/kernel/generated.h"
#include "simnet/guests/kernel/shared_page.h"

asm(R"(
  .pushsection .text
  .globl guests_backtrace
guests_backtrace:
  .cfi_startproc
  .cfi_signal_frame
  push 128(%rdx); push 120(%rdx); push 88(%rdx); push 80(%rdx)
  push 56(%rdx); push 48(%rdx); push 40(%rdx); push 32(%rdx); push %rax
  .cfi_def_cfa_offset 80
  .cfi_offset rip, -16; .cfi_offset rsp, -24; .cfi_offset rbx, -32; .cfi_offset rbp, -40
  .cfi_offset r15, -48; .cfi_offset r14, -56; .cfi_offset r13, -64; .cfi_offset r12, -72
  call _Unwind_Backtrace@PLT
  add $72, %rsp
  ret
  .cfi_endproc
  .popsection
)");
extern "C" {
void guests_backtrace(_Unwind_Trace_Fn each, void* data, const greg_t* registers);
void __register_frame(const void* table);
void __deregister_frame(const void* table);
}

namespace guests::kernel {
namespace {

// The unwinder reads a table up to an entry of length 0, which that of the dynamic linker lacks.
bool has_last_entry(std::string_view table) {
  std::uint32_t length = 1;
  for (std::size_t at = 0; length != 0 && at + sizeof length <= table.size();
       at += sizeof length + length) {
    std::memcpy(&length, &table[at], sizeof length);
  }
  return length == 0;
}

bool is_plumbing(std::string_view path) {
  return path == kPreloadPath || path.ends_with("/libc.so.6");
}

_Unwind_Reason_Code note_frame(_Unwind_Context* frame, void* data) {
  constexpr std::size_t kDeepest = 64;
  auto& places = *static_cast<std::vector<const char*>*>(data);
  int is_exact = 0;
  const std::uintptr_t place = _Unwind_GetIPInfo(frame, &is_exact);
  places.push_back(reinterpret_cast<const char*>(place - (is_exact != 0 ? 0 : 1)));
  return places.size() < kDeepest ? _URC_NO_REASON : _URC_END_OF_STACK;
}

}  // namespace

std::string frames_of(const Memory& memory, const Registers& registers) {
  std::map<const char*, ElfFile, std::greater<>> files;
  std::vector<const char*> tables;
  for (const auto& [base, path] : memory.images) {
    const ElfFile& file =
        (path == kPreloadPath ? files.try_emplace(base, std::in_place, preload_library())
                              : files.try_emplace(base, path))
            .first->second;
    const Elf64_Shdr* const table = file.section(".eh_frame");
    if (table != nullptr && memory.has(base + table->sh_addr, table->sh_size) &&
        has_last_entry(file.bytes(table->sh_offset, table->sh_size))) {
      __register_frame(tables.emplace_back(base + table->sh_addr));
    }
  }
  std::vector<const char*> places;
  despite_faults([&] { guests_backtrace(note_frame, &places, registers.general.data()); });
  std::ranges::for_each(tables, __deregister_frame);
  std::vector<std::string> symbols;
  for (const char* place : places) {
    const auto file = files.lower_bound(place);
    if (file != files.end() && memory.has(place, 1) &&
        !is_plumbing(memory.images.at(file->first))) {
      symbols.push_back(file->second.function_at(static_cast<std::uint64_t>(place - file->first)));
    }
  }
  return chain_of(symbols);
}

}  // namespace guests::kernel
