// Compares the journal of the bank or the provider with what players and staff know. It reads no
// file of the ledger, so it also judges what a restore has lost.
//
// Blind spot: a prize counts as the player's history shows it. The audit checks the prizes.
#pragma once

#include <string>
#include <vector>

#include "tests/e2e/release/mishaps/players.h"

namespace mishaps {

// `database`: the bytes of bank.db or payments.db.
// REQUIRES: the bank has made none of the payouts that a purse shows as under way, nor a later one.
void judge_statement(trial::Run& run, std::string database, const std::vector<Purse>& purses,
                     const StaffCredits& staff);

}  // namespace mishaps
