// Reads a program or a shared library (elf(5)). A file that is missing or damaged has no parts.
#pragma once

#include <elf.h>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace guests {

class ElfFile {
 public:
  explicit ElfFile(const std::string& path);
  ElfFile(std::in_place_t, std::string_view content) : descriptor_(-1), bytes_(content) {}
  ~ElfFile();
  ElfFile(const ElfFile&) = delete;
  ElfFile& operator=(const ElfFile&) = delete;

  int descriptor() const { return descriptor_; }  // negative: it cannot be read
  // Null: there is none.
  const Elf64_Ehdr* header() const;
  const Elf64_Shdr* section(std::string_view name) const;
  std::vector<Elf64_Phdr> parts(std::uint32_t type) const;
  // Fewer where the file ends.
  std::string_view bytes(std::uint64_t offset, std::uint64_t size) const;
  // Also those that are hidden from the loader. Empty: there is none at this place.
  std::string function_at(std::uint64_t offset) const;

 private:
  template <class Thing>
  const Thing* at(std::uint64_t offset, std::size_t index = 0) const;
  std::string_view text(std::size_t section, std::uint64_t offset) const;

  int descriptor_;
  std::string_view bytes_;
};

// Such as "parse < serve < main" for the symbols of a stack, the innermost first. Those of Boost
// and of the C++ library are left out, unless there are no others.
std::string chain_of(const std::vector<std::string>& symbols);

}  // namespace guests
