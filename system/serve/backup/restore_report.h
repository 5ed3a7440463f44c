// The parts of the report of a restore: what is lost, what is recovered, and what to do next.
#pragma once

#include <string>

#include "system/serve/backup/backup.h"
#include "system/serve/backup/reconcile.h"

namespace serve {

std::string losses_report(const Backup& backup);
std::string accounts_report(const Remains& remains, const Reconciled& done);
// `is_later`: the bank is the one that has gone on, not that of the backup.
std::string bank_report(const Reconciled& done, bool is_later, bool has_provider);
std::string draws_report(store::Database& books);
std::string log_report(const std::string& ledger);
std::string next_steps_report(const std::string& data);

}  // namespace serve
