// Checks a property on a given number of inputs. Only check.cc uses RapidCheck's namespace
// `detail`.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

namespace properties {

struct Search {
  std::string name;  // finds a failure again: RC_PARAMS="reproduce=..."
  // RC_PARAMS="max_success=1000" runs ten times as many, because RapidCheck's default is 100.
  int cases = 100;
  std::optional<std::uint64_t> seed = std::nullopt;  // default: RapidCheck's, which differs per run
};

struct Searched {
  int passed = 0;                      // inputs, before a failure if there is one
  std::map<std::string, int> classes;  // how many inputs RC_CLASSIFY has put into each
  std::string failure;                 // with the shrunk input; empty: the property held
};

// How many inputs check() tries.
int cases_of(const Search& search);

// `property` draws its input and uses RapidCheck's assertions.
Searched check(const Search& search, const std::function<void()>& property);

}  // namespace properties
