// A bank as in Jepsen's bank workload. All accounts are one object. `transfer` {from to amount}
// moves money if the account has it. `read` -> {account balance, ...} sees all listed accounts at
// the same moment; a vector [balance ...] lists the accounts 0, 1, ...
//
// The accounts are all integers and names that occur in the history. 1 and "1" are the same
// account, because a key of a JSON object is always text.
#pragma once

#include <memory>
#include <string>

#include "properties/linearizability/model.h"
#include "properties/linearizability/witness.h"

namespace linearizability {

// Errors: InputError.
std::unique_ptr<Model> make_bank_model(const ModelOptions& options, const Operations& operations,
                                       const std::string& file);

// If a read of all accounts has another total than the start, the witness's note says so. If that
// is its failed read, it also gets the transfers that were under way.
void add_wrong_total(Witness& witness, const ModelOptions& options, const Operations& operations,
                     const std::string& file);

}  // namespace linearizability
