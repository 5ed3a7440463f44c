// Checks transactions against an isolation level, by the method of Kingsbury and Alvaro ("Elle:
// Inferring Isolation Anomalies from Experimental Observations", VLDB 2020): reads say which
// transactions must come before which others, and each level forbids some kinds of cycles. The
// names are Elle's, most of them from Adya's "Weak Consistency" (1999).
//
// What it reports has happened. It misses what the reads do not reveal (dependencies.h).
#pragma once

#include "properties/linearizability/level.h"
#include "properties/linearizability/transactions/transactions.h"
#include "properties/linearizability/witness.h"

namespace linearizability {

// An example of each kind that the level forbids, the gravest first. Errors: InputError.
std::vector<Witness> find_anomalies(const Transactions& transactions, Level level);

}  // namespace linearizability
