#include "simnet/guests/kernel/memory/loader.h"

#include <sys/auxv.h>

#include <algorithm>
#include <cstring>
#include <utility>

#include "simnet/guests/kernel/memory/elf_file.h"
#include "simnet/guests/kernel/memory/images.h"

namespace guests::kernel {
namespace {

// Where Linux puts a position-independent program when it does not randomise.
constexpr Address kProgramAddress = 0x5555'5555'4000;

struct Placed {
  Address bias = 0;  // is added to the addresses in the file
  Address headers = 0;
  Address entry = 0;
  Address end = 0;
};

void require_program(bool condition, const std::string& why, int error = ENOEXEC) {
  if (!condition) {
    throw BadProgram{{error}, why};
  }
}

void check_image(const ElfFile& file, const std::string& path) {
  const Elf64_Ehdr* const header = file.header();
  require_program(header != nullptr && header->e_machine == EM_X86_64 &&
                      (header->e_type == ET_DYN || header->e_type == ET_EXEC) &&
                      !file.parts(PT_LOAD).empty(),
                  path + " is no program for x86-64, and no script that begins with #!");
  const Address lowest = header->e_type == ET_EXEC ? Memory::kLowest : 0;
  for (const Elf64_Phdr& part : file.parts(PT_LOAD)) {
    require_program(file.bytes(part.p_offset, part.p_filesz).size() == part.p_filesz,
                    path + " is cut short");
    require_program(part.p_vaddr % kPage == part.p_offset % kPage && part.p_vaddr >= lowest &&
                        part.p_filesz <= part.p_memsz &&
                        (part.p_vaddr | part.p_memsz) < Address{1} << 43,
                    path + " has a segment that cannot be mapped");
  }
}

void map_part(Memory& memory, Backing file, const Elf64_Phdr& part, Address bias) {
  const int protection = ((part.p_flags & PF_R) != 0 ? PROT_READ : 0) |
                         ((part.p_flags & PF_W) != 0 ? PROT_WRITE : 0) |
                         ((part.p_flags & PF_X) != 0 ? PROT_EXEC : 0);
  const std::size_t before = part.p_vaddr % kPage;
  const Address first = bias + part.p_vaddr - before;
  const std::size_t stored = before + part.p_filesz;
  const bool has_zeros = part.p_memsz > part.p_filesz;
  if (has_zeros) {
    memory.map(first, before + part.p_memsz, protection);
  }
  if (part.p_filesz > 0) {
    file.offset = static_cast<off_t>(part.p_offset - before);
    memory.map(first, stored, protection, std::move(file));
  }
  if (has_zeros && (protection & PROT_WRITE) != 0) {
    memory.write(first + stored, std::string(whole_pages(stored) - stored, '\0'));
  }
}

// `at`: for a file that is position-independent; 0: any place.
Placed map_image(Memory& memory, const Backing& backing, Address at) {
  const ElfFile file(backing.object->real_path);
  const Elf64_Ehdr& header = *file.header();
  Address begin = Memory::kEnd;
  Placed placed;
  for (const Elf64_Phdr& part : file.parts(PT_LOAD)) {
    begin = std::min(begin, part.p_vaddr / kPage * kPage);
    placed.end = std::max(placed.end, whole_pages(part.p_vaddr + part.p_memsz));
  }
  if (header.e_type == ET_DYN) {
    placed.bias = (at != 0 ? at : memory.map(0, placed.end - begin, PROT_NONE)) - begin;
  }
  for (const Elf64_Phdr& part : file.parts(PT_LOAD)) {
    map_part(memory, backing, part, placed.bias);
    if (header.e_phoff - part.p_offset < part.p_filesz) {
      placed.headers = placed.bias + part.p_vaddr + header.e_phoff - part.p_offset;
    }
  }
  placed.entry = placed.bias + header.e_entry;
  placed.end += placed.bias;
  return placed;
}

Address map_vdso(Memory& memory) {
  const std::string_view image = content_of(Image::vdso);
  const auto file = std::make_shared<MemoryFile>("[vdso]", sealed_file(image));
  return memory.map(0, image.size(), PROT_READ | PROT_EXEC, {file, file->descriptor.number()});
}

// The interpreter, and the rest of the line as one argument. Empty: it is no script.
Texts interpreter_in(std::string_view head) {
  Texts words;
  head = head.starts_with("#!") ? head.substr(2, head.find('\n') - 2) : "";
  head = head.substr(0, head.find_last_not_of(" \t") + 1);
  for (const char* const ends : {" \t", ""}) {
    head.remove_prefix(std::min(head.find_first_not_of(" \t"), head.size()));
    if (!head.empty()) {
      head.remove_prefix(words.emplace_back(head.substr(0, head.find_first_of(ends))).size());
    }
  }
  return words;
}

}  // namespace

Executable::Executable(const Open& open, const std::string& path, Texts arguments,
                       Texts environment)
    : called_(path),
      arguments_(std::move(arguments)),
      environment_(std::move(environment)),
      program_(source_of(open, path)) {
  follow_interpreters(open);
  const ElfFile program(program_.backing.object->real_path);
  check_image(program, this->path());
  is_go_ = program.has_section(".go.buildinfo") || program.has_section(".gopclntab");
  for (const Elf64_Phdr& part : program.parts(PT_INTERP)) {
    const std::string linker(program.bytes(part.p_offset, part.p_filesz - 1));
    linker_ = source_of(open, linker);
    check_image(ElfFile(linker_->backing.object->real_path), linker);
  }
  // OpenSSL must do without RDTSC, RDRAND and RDSEED, also where CPUID cannot deny them.
  const std::string masked = "OPENSSL_ia32cap=~0x4000000000000010:~0x40000";
  std::erase(environment_, masked);
  environment_.insert(environment_.begin(), masked);
  std::size_t bytes = kPage + called_.size();
  for (const Texts* list : {&arguments_, &environment_}) {
    for (const std::string& text : *list) {
      bytes += text.size() + 1 + sizeof(Address);
    }
  }
  require_program(bytes <= kTexts_bytes, "its arguments and environment have more than 2 MiB",
                  E2BIG);
}

Executable::Source Executable::source_of(const Open& open, const std::string& path) {
  try {
    const std::shared_ptr<OpenFile> file = open(path);
    require(S_ISREG(file->status().st_mode), EACCES);
    return {file, file->backing()};
  } catch (const Failure& failure) {
    const bool has_return = path.ends_with('\r');
    throw BadProgram{failure, has_return ? "its first line ends with CR LF, expected LF"
                                         : path + ": " + ::strerror(failure.error)};
  }
}

void Executable::follow_interpreters(const Open& open) {
  constexpr int kDeepest = 4;
  constexpr std::size_t kFirstLine_bytes = 256;
  std::string script = called_;
  for (int depth = 0;; ++depth) {
    Texts words =
        interpreter_in(ElfFile(program_.backing.object->real_path).bytes(0, kFirstLine_bytes));
    if (words.empty()) {
      return;
    }
    require_program(depth < kDeepest, "its interpreter is a script, five times over", ELOOP);
    program_ = source_of(open, words.front());
    words.push_back(std::exchange(script, words.front()));
    words.insert(words.end(), arguments_.begin() + (arguments_.empty() ? 0 : 1), arguments_.end());
    arguments_ = std::move(words);
  }
}

Registers Executable::load(Memory& memory, const Machine& machine, Owner owner,
                           std::size_t stack_bytes) const {
  const Address top = memory.map(0, stack_bytes + kTexts_bytes, PROT_READ | PROT_WRITE,
                                 {std::make_shared<MemoryObject>("[stack]")}) +
                      stack_bytes;
  memory.map(0, 256 * kPage, PROT_NONE);  // below the stack
  const Address vdso = map_vdso(memory);
  const Placed program = map_image(memory, program_.backing, kProgramAddress);
  const Placed linker = linker_ ? map_image(memory, linker_->backing, 0) : Placed();
  memory.start_heap(program.end);

  std::string texts(16, '\0');  // AT_RANDOM
  machine.fill_random(texts);
  const auto add = [&](const std::string& text) {
    return top + texts.append(text.c_str(), text.size() + 1).size() - text.size() - 1;
  };
  std::vector<Address> words{arguments_.size()};
  for (const Texts* list : {&arguments_, &environment_}) {
    std::ranges::transform(*list, std::back_inserter(words), add);
    words.push_back(0);
  }
  const std::map<Address, Address> auxiliary{
      {AT_PHDR, program.headers},
      {AT_PHENT, sizeof(Elf64_Phdr)},
      {AT_PHNUM, ElfFile(program_.backing.object->real_path).header()->e_phnum},
      {AT_PAGESZ, kPage},
      {AT_BASE, linker.bias},
      {AT_ENTRY, program.entry},
      {AT_UID, owner.user},
      {AT_EUID, owner.user},
      {AT_GID, owner.group},
      {AT_EGID, owner.group},
      {AT_SECURE, 0},
      {AT_CLKTCK, 100},
      {AT_RANDOM, top},
      {AT_EXECFN, add(called_)},
      {AT_PLATFORM, add("x86_64")},
      {AT_MINSIGSTKSZ, kPage},
      {AT_SYSINFO_EHDR, vdso}};
  for (const auto& [name, value] : auxiliary) {
    words.insert(words.end(), {name, value});
  }
  words.insert(words.end(), {AT_NULL, 0});
  memory.write(top, texts);
  constexpr std::size_t kStep_bytes = 64 << 10;
  const Address first = top - (words.size() * sizeof(Address) / kStep_bytes + 1) * kStep_bytes;
  memory.write_array(first, std::span(words));
  Registers registers;
  registers[REG_RSP] = static_cast<greg_t>(first);
  registers[REG_RIP] = static_cast<greg_t>(linker_ ? linker.entry : program.entry);
  return registers;
}

}  // namespace guests::kernel
