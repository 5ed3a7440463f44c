// The result of one exhaustive search, and the reports of `prove`.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "faults/input.h"
#include "traces/conclusion.h"
#include "traces/terminal/exit_code.h"

namespace commands {

// What a result rests on. No report has a result without it.
struct Scope {
  std::vector<std::string> checked;
  std::vector<std::string> real;
  std::vector<std::string> modelled;
  std::vector<std::string> assumed;
  std::vector<std::string> left_out;  // names or phrases; the others are sentences
};

struct Proof {
  std::string title;  // such as "every single fault"; the text joins the scopes of one title
  std::string bounds;
  faults::Json bounds_json = {};
  Scope scope = {};
  std::vector<std::pair<std::string, std::uint64_t>> counts = {};
  // kHolds, that of a failure, kInterrupted, or kInconclusive if it is incomplete.
  int code = terminal::kHolds;
  std::string property = {};     // that is violated
  std::string message = {};      // of the failure, or why it is incomplete
  std::string explanation = {};  // of the failure, with line breaks
  std::string file = {};         // that `replay` opens
  double wall_s = 0;
  std::uint64_t memory_bytes = 0;              // 0: not measured
  bool is_skipped = false;                     // there was nothing to search, as `message` says
  std::vector<std::string> final_states = {};  // that the runs have reached, if it tells them apart
  traces::BlindSpots blind_spots = {};
};

struct Proofs {
  std::vector<Proof> all;
  std::string shard = {};                         // "i/n" if the work is divided; else empty
  std::optional<traces::GapKinds> accepted = {};  // as for traces::decide()

  traces::Conclusion conclusion() const;
  int exit_code() const { return conclusion().exit_code; }
  traces::BlindSpots blind_spots() const;  // of all
};

// As soon as the search has ended. `is_first`: of its title.
std::string line_of(const Proof& proof, bool is_first);
// After those lines: the scopes, the failures and the verdict.
std::string conclusion_of(const Proofs& proofs);
faults::Json to_json(const Proofs& proofs);
// A test case for each search. One that is incomplete is an error.
std::string junit_of(const Proofs& proofs, const std::string& program);

}  // namespace commands
