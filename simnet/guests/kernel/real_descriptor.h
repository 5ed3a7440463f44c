// A descriptor of the simulator's own process.
#pragma once

#include <string>
#include <string_view>
#include <utility>

namespace guests::kernel {

class RealDescriptor {
 public:
  // `result`: of the real call that has made it. Errors: the Failure of that call, or a Refusal.
  explicit RealDescriptor(int result);
  RealDescriptor(RealDescriptor&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
  RealDescriptor& operator=(RealDescriptor&& other) noexcept {
    std::swap(number_, other.number_);
    return *this;
  }
  ~RealDescriptor();

  int number() const { return number_; }  // above kLastReservedDescriptor
  std::string path() const { return "/proc/self/fd/" + std::to_string(number_); }

 private:
  int number_;
};

// memfd_create(2).
RealDescriptor memory_file(std::size_t bytes);
RealDescriptor sealed_file(std::string_view content);

}  // namespace guests::kernel
