// What an exhaustive search returns. The command saves and explains its counterexample.
#pragma once

#include <optional>
#include <string>

#include "properties/engine/search/proving.h"
#include "properties/engine/trace/trace.h"

namespace search {

struct Counterexample {
  traces::Trace recipe;
  std::string when;    // such as "without any fault"
  std::string kind;    // with which the name of its file begins
  std::string bounds;  // of the search that has found it, which also go into that name
};

struct Searched {
  Proof proof;  // its code does not show the counterexample yet
  std::optional<Counterexample> counterexample = {};

  bool holds() const { return proof.code == input::kHolds && !counterexample; }
};

}  // namespace search
