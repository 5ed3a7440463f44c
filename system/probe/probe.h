// Counts rare situations by name. A line such as
//
//   probe::hit<"raft.figure8_held_back">();
//
// records that an important branch was taken. A program knows the names of all probes that are
// linked into it, also of those that were never hit, so a campaign can report what it has not
// reached yet. By default probes do nothing: outside of a Recording, a hit only reads one pointer.
// A hit never changes what the program does.
//
// Concurrency: a Recording and all hits must be on the same thread.
//
// A name occurs in one place of the sources only, so that its count belongs to one branch.
// `tests/tidy` checks that, and the form of the name.
//
// Limits:
// - In real mode nothing records hits.
// - A probe counts how often all hosts together took a branch. It does not say which host or when;
//   events do.
// - In a coroutine, a hit is an ordinary call and keeps nothing alive.
//
// Decisions:
// - Probes are a library of their own that uses only the standard library. Raft may use nothing
//   else, and every other part of the system has probes too, so they cannot be a part of `env`.
// - The name is a template argument, not a string at run time. Translation units that use the same
//   name share one object, a malformed name does not compile, and a hit is a load, a test and an
//   increment.
// - simnet and faults have no probes. They link nothing of `system/probe`, and simnet is a
//   package of its own. They have counters instead, which `properties/lottery/universe/probes.cc` turns
//   into probes.
// - Counts are separate from the probes, with one array per universe, so that universes in the same
//   process do not affect each other's counts.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace probe {

// A string literal as a template argument.
template <std::size_t size>
struct Name {
  consteval Name(const char (&literal)[size]) { std::copy_n(literal, size, text); }
  constexpr std::string_view view() const { return {text, size - 1}; }
  char text[size];
};

// Whether a name has the form "area.what_happened": two words of lower-case letters, digits and
// underscores, each of which begins with a letter. The loop uses an index because g++ 12 with UBSan
// does not accept string_view::find in a constant expression.
constexpr bool is_well_formed(std::string_view name) {
  std::size_t words = 0;
  bool begins = true;
  for (std::size_t i = 0; i < name.size(); ++i) {
    const char c = name[i];
    const bool is_letter = c >= 'a' && c <= 'z';
    if (begins ? !is_letter : !is_letter && !(c >= '0' && c <= '9') && c != '_' && c != '.') {
      return false;
    }
    words += begins ? 1 : 0;
    begins = c == '.';
  }
  return words == 2 && !begins;
}

// The names of all probes of the program, in alphabetical order.
std::vector<std::string_view> names();

// How often each probe was hit. REQUIRES: made in main() or later.
class Counts {
 public:
  Counts();
  // Has every probe of the program, also those that were never hit.
  std::map<std::string, std::uint64_t> by_name() const;
  // Calls `on_hit` at each hit of the probe from now on, from within the code that hits it. There
  // is one `on_hit` per probe. Does nothing if the program has no such probe.
  void watch(std::string_view name, std::function<void()> on_hit);
  // The same for all probes, with the name of the one that was hit.
  void watch_all(std::function<void(std::string_view)> on_hit) { on_any_ = std::move(on_hit); }
  void hit(std::size_t number) {
    ++counts_[number];
    if (!watched_.empty() || on_any_) {
      tell(number);
    }
  }

 private:
  void tell(std::size_t number);

  std::vector<std::uint64_t> counts_;
  std::map<std::size_t, std::function<void()>> watched_;  // by the number of the probe
  std::function<void(std::string_view)> on_any_;
};

// Counts hits in `counts` while it lives. `counts` must outlive it. Recordings nest: only the
// innermost one counts.
class Recording {
 public:
  explicit Recording(Counts& counts);
  ~Recording();
  Recording(const Recording&) = delete;
  Recording& operator=(const Recording&) = delete;

 private:
  Counts* const before_;
};

namespace detail {

// The counts of the innermost Recording; null if there is none.
extern constinit Counts* counts;

// One probe. It registers itself before main().
class Site {
 public:
  explicit Site(std::string_view name);
  void hit() const {
    if (counts != nullptr) {
      counts->hit(number_);
    }
  }

 private:
  const std::size_t number_;
};

// There is one object per name, however many translation units use it. A program into which none of
// them is linked does not have it.
template <Name name>
inline const Site site{name.view()};

}  // namespace detail

template <Name name>
void hit() {
  static_assert(is_well_formed(name.view()));
  detail::site<name>.hit();
}

// For a situation that has no branch of its own. `happened` is always evaluated.
template <Name name>
void hit_if(bool happened) {
  static_assert(is_well_formed(name.view()));
  if (happened) {
    detail::site<name>.hit();
  }
}

}  // namespace probe
