// Makes the data folder of a lottery in one process from a backup.
//
// It is another lottery as far as servers and browsers can tell: its ledger is its own only member,
// and it has new secrets for cookies and watermarks. So no ledger of the old one is counted or
// obeyed, and no cookie is valid for an account that was lost, and that somebody else now makes.
#pragma once

#include <string>
#include <vector>

namespace serve {

// `data` must be new or empty, and is so again after an error. `bank`: the folder of a bank that
// has gone on since the backup; empty: the bank goes back, too. `remains`: other folders of the
// lost lottery (remains.h). Both are only read. Returns the report. Errors: StartError.
std::string restore(const std::string& backup, const std::string& data, const std::string& bank,
                    const std::vector<std::string>& remains = {});

// What that has said of losses for this data folder; empty: it was not restored.
std::string restore_report(const std::string& data);

}  // namespace serve
