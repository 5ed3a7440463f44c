// What the folders of a lost lottery still know of the time after its backup. A restore takes from
// them what cannot be wrong in older books: accounts, breaks and limits, and whose a payout was.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "system/lottery/protocol/session_messages.h"
#include "system/serve/secrets.h"

namespace serve {

struct Remains {
  std::string ledger =
      {};                  // the folder with the latest books; empty: none is later than the backup
  std::int64_t at_us = 0;  // of their last entry
  std::vector<lottery::SessionView> sessions = {};  // of accounts, and of who may play
  // By the id of a payout and its amount. Empty: staff have booked it to the operator.
  std::map<std::pair<std::string, std::int64_t>, std::string> payees = {};
  std::string currency = {};
  std::vector<std::string> problems = {};  // files that cannot be read
};

// Looks through `folders` and those below them, and changes nothing there. It leaves out folders of
// another lottery, and those whose Secrets::restored is not among `restores`. `entry`: the last one
// of the backup. Errors: StartError when a folder is missing, or a server runs in it.
Remains read_remains(const std::vector<std::string>& folders, const Secrets& secrets,
                     const std::vector<std::string>& restores, std::int64_t entry);

}  // namespace serve
