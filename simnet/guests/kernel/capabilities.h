// The capabilities of a process, and how they change, as capabilities(7) describes it. Files have
// none. Errors everywhere: Failure.
#pragma once

#include <linux/capability.h>

#include <cstdint>
#include <optional>

namespace guests::kernel {

// Of a user or of a group, as credentials(7) describes them.
struct Ids {
  bool has(unsigned id) const { return id == real || id == effective || id == saved; }
  unsigned real;
  unsigned effective;
  unsigned saved;
};

struct Capabilities {
  using Set = std::uint64_t;
  static constexpr unsigned kLast = 40;  // of Linux 6.1

  bool has(unsigned capability) const { return (effective >> capability & 1) != 0; }
  void on_exec(const Ids& user);
  void on_user_change(const Ids& before, const Ids& after);
  // As capset(2).
  void set(Set new_effective, Set new_permitted, Set new_inheritable);
  // The result of prctl(2). Null: that operation is not about capabilities.
  std::optional<long> control(int operation, std::uint64_t first, std::uint64_t second);

  Set bounding = 0;
  Set effective = 0;
  Set permitted = 0;
  Set inheritable = 0;
  Set ambient = 0;
  unsigned secure_bits = 0;
  bool gains_no_privileges = false;
};

}  // namespace guests::kernel
