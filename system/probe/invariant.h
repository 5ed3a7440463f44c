// Checks a contract where it stands, in every build:
//
//   invariant(commit <= last_index, "what is committed is in the log");
//
// A broken one throws. In a simulation that ends the process, and the run fails with the text and
// the place. A real server stops at once instead (system/serve/commands/stop.h).
//
// An invariant is for what only a bug can make false: never for what a user, a peer or a disk can.
// One in the ledger's rules would stop every replica at the same entry. Its condition changes
// nothing and reads no file, so that it has no part in a digest.
#pragma once

#include <source_location>
#include <stdexcept>
#include <string>
#include <string_view>

namespace probe {

class BrokenInvariant : public std::logic_error {
 public:
  using std::logic_error::logic_error;
};

using InvariantHandler = void (*)(const std::string& message);

namespace detail {

inline constinit InvariantHandler invariant_handler = nullptr;

[[gnu::cold, gnu::noinline]] inline void invariant_is_broken(const char* text,
                                                             std::source_location place) {
  std::string_view root = __FILE__;
  root.remove_suffix(std::string_view("system/probe/invariant.h").size());
  std::string_view file = place.file_name();
  file.remove_prefix(file.starts_with(root) ? root.size() : 0);
  const std::string message =
      "invariant broken at " + std::string(file) + ":" + std::to_string(place.line()) + ": " + text;
  if (invariant_handler == nullptr) {
    throw BrokenInvariant(message);
  }
  invariant_handler(message);
}

}  // namespace detail

// From now on `handler` is called in place of the exception. Only the first call counts.
// REQUIRES: no other thread runs yet.
inline void on_broken_invariant(InvariantHandler handler) {
  if (detail::invariant_handler == nullptr) {
    detail::invariant_handler = handler;
  }
}

// `text` says what must be true.
[[gnu::always_inline]] inline void invariant(
    bool holds, const char* text, std::source_location place = std::source_location::current()) {
  if (!holds) [[unlikely]] {
    detail::invariant_is_broken(text, place);
  }
}

// Both are evaluated. So it adds no branch that coverage could never reach.
constexpr bool implies(bool premise, bool conclusion) { return !premise || conclusion; }

}  // namespace probe

using probe::implies;
using probe::invariant;
