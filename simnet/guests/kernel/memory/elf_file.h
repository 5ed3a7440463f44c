// Reads a program or a shared library (elf(5)). A file that is missing or damaged has no parts.
#pragma once

#include <libelf.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace guests {

class ElfFile {
 public:
  explicit ElfFile(const std::string& path);
  ~ElfFile();
  ElfFile(const ElfFile&) = delete;
  ElfFile& operator=(const ElfFile&) = delete;

  // Null: there is none.
  const Elf64_Ehdr* header() const { return elf64_getehdr(elf_); }
  bool has_section(std::string_view name) const;
  std::vector<Elf64_Phdr> parts(std::uint32_t type) const;
  // Fewer where the file ends. Also of a file that is no ELF file.
  std::string_view bytes(std::uint64_t offset, std::uint64_t size) const;

 private:
  int descriptor_;
  Elf* elf_ = nullptr;  // each function of libelf takes null for an earlier error
};

}  // namespace guests
