// Each function adds the checks of one shape that the run bears out.
//
// A check must also hold in the runs of a correct system with faults. Those have rows in states
// that this run has not seen, so a check names the states that count, and never those that do not.
// Their clients may give up, so no check expects what a later request of a client has done.
#pragma once

#include <set>

#include "properties/rows/suggest/facts.h"

namespace suggest {

// bounds.cc
void add_never_negative(const Facts& facts, Suggestions& to);
// Returns the tables whose rows it has limited.
std::set<const TableFacts*> add_limits(const Facts& facts, Suggestions& to);
// uniqueness.cc
void add_uniqueness(const Facts& facts, const std::set<const TableFacts*>& limited,
                    Suggestions& to);
// totals.cc
void add_totals(const Facts& facts, Suggestions& to);
// relations.cc
void add_relations(const Facts& facts, Suggestions& to);
void add_passing_states(const Facts& facts, Suggestions& to);
// confirmations.cc
void add_confirmations(const Facts& facts, Suggestions& to);

}  // namespace suggest
