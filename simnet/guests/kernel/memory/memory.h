// The addresses of one guest: a part of the real process, at the same place in every run, which is
// given back as a whole. Errors everywhere: Failure.
#pragma once

#include <sys/mman.h>

#include <boost/icl/interval_set.hpp>
#include <cstdint>
#include <map>
#include <span>
#include <string>

#include "simnet/guests/kernel/failure.h"

namespace guests::kernel {

inline constexpr std::size_t kPage = 4096;
constexpr std::size_t whole_pages(std::size_t bytes) { return (bytes + kPage - 1) & ~(kPage - 1); }

class Memory {
 public:
  explicit Memory(std::uint32_t host);
  ~Memory();
  Memory(const Memory&) = delete;
  Memory& operator=(const Memory&) = delete;

  // `at`: null for any place. `real_file`: a descriptor of the real process.
  char* map(char* at, std::size_t bytes, int protection, int real_file = -1, off_t offset = 0,
            int sharing = MAP_PRIVATE);
  void protect(char* at, std::size_t bytes, int protection);
  void unmap(char* at, std::size_t bytes);
  char* resize(char* at, std::size_t bytes, std::size_t new_bytes, bool may_move);

  bool has(const void* at, std::size_t bytes) const;
  bool is_free(const void* at, std::size_t bytes) const;
  bool allows(const void* at, std::size_t bytes, bool writing) const;
  // Errors: EFAULT.
  template <class Thing>
  std::span<Thing> checked(Thing* first, std::size_t count,
                           bool writing = !std::is_const_v<Thing>) const {
    require(count == 0 || (count <= kSize && allows(first, count * sizeof(Thing), writing)),
            EFAULT);
    return {first, count};
  }

  // The real files that were mapped from their first byte, by address: programs and libraries.
  std::map<const char*, std::string> images;

 private:
  static constexpr std::size_t kSize = std::size_t{32} << 30;
  using Ranges = boost::icl::interval_set<std::size_t, std::less,
                                          boost::icl::right_open_interval<std::size_t>>;

  void note(const char* at, std::size_t bytes, int protection);
  bool is_inside(const void* at, std::size_t bytes) const;
  Ranges::interval_type range(const void* at, std::size_t bytes) const;

  char* begin_ = nullptr;
  Ranges free_;  // counted from begin_, like the following
  Ranges readable_;
  Ranges writable_;
};

}  // namespace guests::kernel
