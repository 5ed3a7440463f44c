#include "simnet/guests/kernel/memory/loader.h"

#include <sys/auxv.h>

#include <algorithm>
#include <cstring>
#include <stdexcept>

#include "simnet/guests/elf_file.h"

namespace guests::kernel {
namespace {

// Texts have room of their own, so that the addresses on the stack do not depend on them.
constexpr std::size_t kTexts_bytes = 1 << 20;
constexpr std::size_t kWords_bytes = 64 << 10;

void map_part(Memory& memory, const ElfFile& file, const Elf64_Phdr& part, char* base) {
  const int protection = ((part.p_flags & PF_R) != 0 ? PROT_READ : 0) |
                         ((part.p_flags & PF_W) != 0 ? PROT_WRITE : 0) |
                         ((part.p_flags & PF_X) != 0 ? PROT_EXEC : 0);
  const std::size_t before = part.p_vaddr % kPage;
  char* const first = base + part.p_vaddr - before;
  const std::size_t stored = before + part.p_filesz;
  const bool has_zeros = part.p_memsz > part.p_filesz;
  if (has_zeros) {
    memory.map(first, before + part.p_memsz, protection);
  }
  if (part.p_filesz > 0) {
    memory.map(first, stored, protection, file.descriptor(),
               static_cast<off_t>(part.p_offset - before));
  }
  if (has_zeros && (protection & PROT_WRITE) != 0) {
    std::fill(first + stored, first + whole_pages(stored), 0);
  }
}

std::uintptr_t map_image(Memory& memory, const ElfFile& file, const std::string& path) {
  if (file.header() == nullptr || file.header()->e_machine != EM_X86_64) {
    throw std::runtime_error(path + " is no program for x86-64");
  }
  if (file.header()->e_type != ET_DYN) {
    throw std::runtime_error(
        "it needs fixed addresses. Compile it and its static libraries with -fPIE or -fPIC, and "
        "link it with -pie");
  }
  std::size_t end = 0;
  for (const Elf64_Phdr& part : file.parts(PT_LOAD)) {
    if (file.bytes(part.p_offset, part.p_filesz).size() != part.p_filesz) {
      throw std::runtime_error(path + " is cut short");
    }
    end = std::max(end, part.p_vaddr + part.p_memsz);
  }
  char* const base = memory.map(nullptr, end, PROT_NONE);
  for (const Elf64_Phdr& part : file.parts(PT_LOAD)) {
    map_part(memory, file, part, base);
  }
  memory.images[base] = path;
  return reinterpret_cast<std::uintptr_t>(base);
}

void adapt(std::vector<std::string>& environment) {
  const auto preloads = std::ranges::find_if(
      environment, [](const std::string& each) { return each.starts_with("LD_PRELOAD="); });
  (preloads == environment.end() ? environment.emplace_back("LD_PRELOAD=") : preloads->append(":"))
      .append(kPreloadPath);
  // OpenSSL must do without RDTSC, RDRAND and RDSEED.
  environment.emplace(environment.begin(), "OPENSSL_ia32cap=~0x4000000000000010:~0x40000");
}

}  // namespace

Loaded load(const Machine& machine, Memory& memory, const std::string& file,
            const std::vector<std::string>& arguments, std::vector<std::string> environment) {
  Loaded loaded;
  loaded.stack = memory.map(nullptr, kMainStack_bytes + kTexts_bytes, PROT_READ | PROT_WRITE);
  memory.map(nullptr, 256 * kPage, PROT_NONE);  // below the stack
  loaded.page = new (memory.map(nullptr, kPage, PROT_READ | PROT_WRITE)) SharedPage{};
  const ElfFile program(file);
  const std::uintptr_t base = map_image(memory, program, file);
  const Elf64_Ehdr& header = *program.header();
  std::uintptr_t linker_base = 0;
  std::uintptr_t entry = base + header.e_entry;
  for (const Elf64_Phdr& part : program.parts(PT_INTERP)) {
    const std::string path(program.bytes(part.p_offset, part.p_filesz - 1));
    const ElfFile linker(path);
    linker_base = map_image(memory, linker, path);
    entry = linker_base + linker.header()->e_entry;
  }

  char* const top = loaded.stack + kMainStack_bytes;
  std::string texts(16, '\0');  // AT_RANDOM
  machine.fill_random(texts);
  std::vector<std::uintptr_t> words{arguments.size()};
  const auto address = [](const void* place) { return reinterpret_cast<std::uintptr_t>(place); };
  adapt(environment);
  for (const auto& list : {arguments, environment}) {
    for (const std::string& text : list) {
      words.push_back(address(top) + texts.size());
      texts.append(text).push_back('\0');
    }
    words.push_back(0);
  }
  const std::map<std::uintptr_t, std::uintptr_t> auxiliary{
      {AT_PHDR, base + header.e_phoff},
      {AT_PHENT, header.e_phentsize},
      {AT_PHNUM, header.e_phnum},
      {AT_PAGESZ, kPage},
      {AT_BASE, linker_base},
      {AT_ENTRY, base + header.e_entry},
      {AT_UID, kUser},
      {AT_EUID, kUser},
      {AT_GID, kUser},
      {AT_EGID, kUser},
      {AT_SECURE, 0},
      {AT_CLKTCK, 100},
      {AT_RANDOM, address(top)},
      {AT_EXECFN, words[1]},
      {AT_MINSIGSTKSZ, kPage},
      {kSharedPageEntry, address(loaded.page)}};
  for (const auto& [name, value] : auxiliary) {
    words.insert(words.end(), {name, value});
  }
  words.insert(words.end(), {AT_NULL, 0});
  if (texts.size() > kTexts_bytes || words.size() * sizeof words[0] > kWords_bytes) {
    throw std::runtime_error("its arguments and environment have more than 1 MiB or 8,000 entries");
  }
  std::ranges::copy(texts, top);
  std::memcpy(top - kWords_bytes, words.data(), words.size() * sizeof words[0]);
  loaded.registers[REG_RSP] = static_cast<greg_t>(address(top - kWords_bytes));
  loaded.registers[REG_RIP] = static_cast<greg_t>(entry);
  // Until the linker sets it: a handler of the real process may read there.
  loaded.registers.thread_pointer = address(loaded.page) + kPage / 2;
  return loaded;
}

}  // namespace guests::kernel
