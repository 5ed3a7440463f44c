// Divides what a client of SQL has sent together into steps: each statement, and each commit that
// the client has left to the server. Which steps there are depends on the texts alone, so a stored
// order keeps its meaning.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "simnet/calls/footprints.h"
#include "simnet/calls/splitting/splitter.h"

namespace calls {

struct SplitStep {
  std::size_t call = 0;
  Footprint footprint;
  // One of them touches data. The others, such as a BEGIN, commute with everything.
  std::vector<Piece> pieces;
  std::size_t main_piece = 0;
  bool is_part_of_query = false;  // the call has further statements

  const Piece& piece() const { return pieces.at(main_piece); }
  bool is_commit() const { return piece().kind == Piece::Kind::commit; }
};

struct SplitSteps {
  std::vector<SplitStep> steps;  // empty: the calls are one step
  bool hides_steps = false;      // some statement or commit could not be made a step
};

// `together`: all calls of one connection that have no answer. `state`: of that connection; without
// one, nothing is split. `plain`: the footprints of `calls` without a schema, which decide what a
// step is. `informed`: those that the steps get.
SplitSteps split_into_steps(std::span<const std::size_t> together,
                            const std::optional<Unanswered>& state, const std::vector<Call>& calls,
                            Footprints& plain, Footprints& informed);

}  // namespace calls
