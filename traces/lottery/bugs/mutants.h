// Makes mutants: copies of a source with one small mistake each, found by textual rules. A property
// test that no mutant fails cannot see that kind of mistake.
//
// The rules know the layout that clang-format gives to the sources of this project, not the
// language. So some mutants do not compile, and some behave like the original.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace traces {

struct Mutant {
  std::string file;
  std::size_t line = 0;  // from 1
  std::string rule;      // such as "negated condition"
  // A text that occurs once in the source, and what takes its place.
  std::string search;
  std::string replace;
  bool operator==(const Mutant&) const = default;
};

// All mutants of one source, in the order of its lines.
std::vector<Mutant> mutants_of(const std::string& file, const std::string& text);

// `count` of them, or all if there are fewer, as the seed decides. The same seed chooses the same
// mutants as long as the sources stay the same.
std::vector<Mutant> choose(const std::vector<Mutant>& all, std::size_t count, std::uint64_t seed);

}  // namespace traces
