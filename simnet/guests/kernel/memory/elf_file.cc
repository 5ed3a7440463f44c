#include "simnet/guests/kernel/memory/elf_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>

namespace guests {

ElfFile::ElfFile(const std::string& path)
    : descriptor_(::open(path.c_str(), O_RDONLY | O_CLOEXEC)) {
  elf_version(EV_CURRENT);
  elf_ = elf_begin(descriptor_, ELF_C_READ_MMAP, nullptr);
}

ElfFile::~ElfFile() {
  elf_end(elf_);
  if (descriptor_ >= 0) {
    ::close(descriptor_);
  }
}

std::string_view ElfFile::bytes(std::uint64_t offset, std::uint64_t size) const {
  std::size_t all = 0;
  const char* const file = elf_rawfile(elf_, &all);
  return std::string_view(file, all).substr(std::min(offset, all), size);
}

bool ElfFile::has_section(std::string_view name) const {
  std::size_t names = 0;
  if (elf_getshdrstrndx(elf_, &names) != 0) {
    return false;
  }
  for (Elf_Scn* it = elf_nextscn(elf_, nullptr); it != nullptr; it = elf_nextscn(elf_, it)) {
    const Elf64_Shdr* const section = elf64_getshdr(it);
    const char* const own =
        section == nullptr ? nullptr : elf_strptr(elf_, names, section->sh_name);
    if (own != nullptr && name == own) {
      return true;
    }
  }
  return false;
}

std::vector<Elf64_Phdr> ElfFile::parts(std::uint32_t type) const {
  std::vector<Elf64_Phdr> found;
  std::size_t count = 0;
  const Elf64_Phdr* const all = elf64_getphdr(elf_);
  if (all != nullptr && elf_getphdrnum(elf_, &count) == 0) {
    std::copy_if(all, all + count, std::back_inserter(found),
                 [type](const Elf64_Phdr& part) { return part.p_type == type; });
  }
  return found;
}

}  // namespace guests
