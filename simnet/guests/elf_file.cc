#include "simnet/guests/elf_file.h"

#include <cxxabi.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>

namespace guests {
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

}  // namespace

ElfFile::ElfFile(const std::string& path)
    : descriptor_(::open(path.c_str(), O_RDONLY | O_CLOEXEC)) {
  const auto size = static_cast<std::size_t>(::lseek(descriptor_, 0, SEEK_END));
  if (void* place = ::mmap(nullptr, size, PROT_READ, MAP_PRIVATE, descriptor_, 0);
      place != MAP_FAILED) {
    bytes_ = {static_cast<const char*>(place), size};
  }
}

ElfFile::~ElfFile() {
  if (descriptor_ >= 0) {
    ::munmap(const_cast<char*>(bytes_.data()), bytes_.size());
    ::close(descriptor_);
  }
}

std::string_view ElfFile::bytes(std::uint64_t offset, std::uint64_t size) const {
  return bytes_.substr(std::min(offset, bytes_.size()), size);
}

template <class Thing>
const Thing* ElfFile::at(std::uint64_t offset, std::size_t index) const {
  const std::string_view found = bytes(offset + index * sizeof(Thing), sizeof(Thing));
  return found.size() == sizeof(Thing) ? reinterpret_cast<const Thing*>(&found[0]) : nullptr;
}

const Elf64_Ehdr* ElfFile::header() const {
  return bytes_.starts_with(ELFMAG "\2") ? at<Elf64_Ehdr>(0) : nullptr;
}

std::string_view ElfFile::text(std::size_t section, std::uint64_t offset) const {
  const auto* texts = at<Elf64_Shdr>(header()->e_shoff, section);
  const std::string_view rest =
      texts == nullptr ? "" : bytes(texts->sh_offset + offset, texts->sh_size);
  return rest.substr(0, rest.find('\0'));
}

const Elf64_Shdr* ElfFile::section(std::string_view name) const {
  for (std::size_t i = 0; header() != nullptr && i < header()->e_shnum; ++i) {
    const auto* found = at<Elf64_Shdr>(header()->e_shoff, i);
    if (found != nullptr && text(header()->e_shstrndx, found->sh_name) == name) {
      return found;
    }
  }
  return nullptr;
}

std::vector<Elf64_Phdr> ElfFile::parts(std::uint32_t type) const {
  std::vector<Elf64_Phdr> found;
  for (std::size_t i = 0; header() != nullptr && i < header()->e_phnum; ++i) {
    if (const auto* part = at<Elf64_Phdr>(header()->e_phoff, i);
        part != nullptr && part->p_type == type) {
      found.push_back(*part);
    }
  }
  return found;
}

std::string ElfFile::function_at(std::uint64_t offset) const {
  const Elf64_Shdr* symbols = section(".symtab");
  symbols = symbols != nullptr ? symbols : section(".dynsym");
  for (std::size_t i = 0; symbols != nullptr && i < symbols->sh_size / sizeof(Elf64_Sym); ++i) {
    const auto* symbol = at<Elf64_Sym>(symbols->sh_offset, i);
    if (symbol != nullptr && ELF64_ST_TYPE(symbol->st_info) == STT_FUNC &&
        symbol->st_value <= offset && offset < symbol->st_value + symbol->st_size) {
      return std::string(text(symbols->sh_link, symbol->st_name));
    }
  }
  return {};
}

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

}  // namespace guests
