// Finds a charge or a refund that a fault has doubled, whatever its metadata says. The bank cannot
// tell that from a second order, but the simulator knows which answer was lost, and which
// request was repeated.
//
// Two equal movements are a finding if both of these hold:
// - The second one repeats the first. Either it was made for an equal request, after the first
//   one had failed, or by a fault that copies requests. Or a job has made both, a fault has met the
//   first, and the job has neither stored nor repeated that one.
// - The same run without faults has fewer of them. So two clients who pay the same are none.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "traces/compose/checks/bank_records.h"
#include "traces/compose/checks/deliveries.h"

namespace compose {

struct DoublePayment {
  std::string what;  // in words; it may contain secrets
  std::string signature;
  simnet::HostId payer = 0;
};

// What the comparison needs of the run without faults.
faults::Json counts_of(const BankRecords& records);

// `counts_without_faults` is only called for a suspicion. It returns null if that run has died.
std::optional<DoublePayment> find_double_payment(
    const BankRecords& records, const std::vector<calls::Call>& calls, const Deliveries& deliveries,
    const std::function<std::optional<faults::Json>()>& counts_without_faults);

}  // namespace compose
