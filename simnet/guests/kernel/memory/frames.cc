// The unwinder of elfutils does the work, with the guest's registers, memory and mapped files.
#include "simnet/guests/kernel/memory/frames.h"

#include <cxxabi.h>
#include <elfutils/libdwfl.h>

#include <algorithm>
#include <set>

#include "simnet/guests/kernel/memory/images.h"

namespace guests::kernel {
namespace {

constexpr std::size_t kShown = 5;
constexpr std::size_t kName_bytes = 80;

// "serve" for "_Z5servei.constprop.0": without arguments and template arguments.
std::string readable(const std::string& symbol) {
  const std::string mangled = symbol.substr(0, symbol.find('.'));
  int status = 0;
  char* plain = abi::__cxa_demangle(mangled.c_str(), nullptr, nullptr, &status);
  std::string name = status == 0 ? plain : mangled;
  std::free(plain);
  constexpr std::string_view kUnnamed = "(anonymous namespace)::";
  for (std::size_t at = 0; (at = name.find(kUnnamed)) != name.npos;) {
    name.erase(at, kUnnamed.size());
  }
  name = name.substr(0, name.find_first_of("(<", 1));
  return name.substr(name.rfind(' ') + 1).substr(0, kName_bytes);
}

bool foreign(const std::string& name) {
  constexpr std::string_view kBeginnings[] = {"boost::", "boost_", "std::", "_", "operator"};
  return std::ranges::any_of(kBeginnings,
                             [&](std::string_view begin) { return name.starts_with(begin); });
}

// Such as "parse < serve < main" for the symbols of a stack, the innermost first. Those of Boost
// and of the C++ library are left out, unless there are no others.
std::string chain_of(const std::vector<std::string>& symbols) {
  std::vector<std::string> own, all;
  for (const std::string& symbol : symbols) {
    const std::string name = readable(symbol);
    if (name.empty() || (!all.empty() && all.back() == name)) {
      continue;
    }
    all.push_back(name);
    if (!foreign(name)) {
      own.push_back(name);
    }
  }
  std::string text;
  const std::vector<std::string>& chosen = own.empty() ? all : own;
  for (std::size_t i = 0; i < std::min(kShown, chosen.size()); ++i) {
    text += (i == 0 ? "" : " < ") + chosen[i];
  }
  return text;
}

constexpr pid_t kUnwoundThread = 1;

struct Unwinding {
  Memory& memory;
  const Registers& registers;
  Dwfl* session;
  std::vector<std::string> symbols = {};
};

bool is_plumbing(std::string_view name) {
  return name == kPreloadPath || name == "[vdso]" || name.ends_with("/libc.so.6");
}

bool read_word(Dwfl*, Dwarf_Addr at, Dwarf_Word* into, void* unwinding) {
  Memory& memory = static_cast<Unwinding*>(unwinding)->memory;
  return memory.has(at, sizeof *into) &&
         memory.stub().read(at, {reinterpret_cast<char*>(into), sizeof *into});
}

bool set_registers(Dwfl_Thread* thread, void* unwinding) {
  std::vector<Dwarf_Word> values;
  for (const int which :
       {REG_RAX, REG_RDX, REG_RCX, REG_RBX, REG_RSI, REG_RDI, REG_RBP, REG_RSP, REG_R8, REG_R9,
        REG_R10, REG_R11, REG_R12, REG_R13, REG_R14, REG_R15, REG_RIP}) {  // as DWARF numbers them
    values.push_back(static_cast<Dwarf_Word>(static_cast<Unwinding*>(unwinding)->registers[which]));
  }
  return dwfl_thread_state_registers(thread, 0, static_cast<unsigned>(values.size()),
                                     values.data());
}

std::string symbol_at(const Unwinding& unwinding, Address place) {
  const Memory::Area* const area = unwinding.memory.area_at(place);
  if (area == nullptr || !area->object || is_plumbing(area->object->name)) {
    return {};
  }
  GElf_Off offset = 0;
  GElf_Sym symbol{};
  const char* const name = dwfl_module_addrinfo(dwfl_addrmodule(unwinding.session, place), place,
                                                &offset, &symbol, nullptr, nullptr, nullptr);
  return name != nullptr && offset < symbol.st_size ? name : "";
}

int note_frame(Dwfl_Frame* frame, void* data) {
  constexpr std::size_t kDeepest = 64;
  auto& unwinding = *static_cast<Unwinding*>(data);
  Dwarf_Addr place = 0;
  bool is_exact = false;
  if (unwinding.symbols.size() == kDeepest || !dwfl_frame_pc(frame, &place, &is_exact)) {
    return DWARF_CB_ABORT;
  }
  unwinding.symbols.push_back(symbol_at(unwinding, place - (is_exact ? 0 : 1)));
  return DWARF_CB_OK;
}

void report_files(Dwfl* session, const Memory& memory) {
  std::set<std::string> reported;
  for (const auto& [at, area] : memory.areas()) {
    if (area.object && area.origin == at && !area.is_shared &&
        reported.insert(area.object->real_path).second) {
      dwfl_report_elf(session, area.object->name.c_str(), area.object->real_path.c_str(), -1, at,
                      false);
    }
  }
  dwfl_report_end(session, nullptr, nullptr);
}

}  // namespace

std::string frames_of(Memory& memory, const Registers& registers) {
  // Separate debug files are not looked for: that might ask a server, and differs between machines.
  static constexpr Dwfl_Callbacks kFiles{nullptr, [](auto...) { return -1; }, nullptr, nullptr};
  static constexpr Dwfl_Thread_Callbacks kThreads{[](Dwfl*, void* unwinding, void** of_thread) {
                                                    *of_thread = unwinding;
                                                    return kUnwoundThread;
                                                  },
                                                  nullptr,
                                                  read_word,
                                                  set_registers,
                                                  nullptr,
                                                  nullptr};
  const std::unique_ptr<Dwfl, void (*)(Dwfl*)> session(dwfl_begin(&kFiles), dwfl_end);
  Unwinding unwinding{memory, registers, session.get()};
  report_files(session.get(), memory);
  if (dwfl_attach_state(session.get(), nullptr, kUnwoundThread, &kThreads, &unwinding)) {
    dwfl_getthread_frames(session.get(), kUnwoundThread, note_frame, &unwinding);
  }
  return chain_of(unwinding.symbols);
}

}  // namespace guests::kernel
