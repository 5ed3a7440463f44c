// Compares the journal of the bank or the provider with what the players know. It uses nothing of
// the ledger, so it also judges what a restore has lost.
#pragma once

#include <string>
#include <vector>

#include "tests/e2e/release/mishaps/players.h"

namespace mishaps {

// `database`: the bytes of bank.db or payments.db.
void judge_statement(trial::Run& run, std::string database, const std::vector<Purse>& purses);

}  // namespace mishaps
