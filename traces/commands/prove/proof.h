// The reports of `prove`.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "faults/input.h"
#include "properties/engine/runs/exit_code.h"
#include "properties/engine/search/proving.h"
#include "properties/engine/trace/conclusion.h"
#include "traces/terminal/words.h"

namespace commands {

struct Proofs {
  std::vector<search::Proof> all;
  std::string shard = {};                         // "i/n" if the work is divided; else empty
  std::optional<traces::GapKinds> accepted = {};  // as for traces::decide()

  traces::Conclusion conclusion() const;
  int exit_code() const { return conclusion().exit_code; }
  traces::BlindSpots blind_spots() const;  // of all
};

// As soon as the search has ended. `is_first`: of its title.
std::string line_of(const search::Proof& proof, bool is_first);
// After those lines: the scopes, the failures and the verdict.
std::string conclusion_of(const Proofs& proofs);
faults::Json to_json(const Proofs& proofs);
// A test case for each search. One that is incomplete is an error.
std::string junit_of(const Proofs& proofs, const std::string& program);

}  // namespace commands
