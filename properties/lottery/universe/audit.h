// Judges a lottery that ran for real: from what it has left on its disks, by the properties that
// judge a simulated run.
//
// The log of the ledger and the bank's journal are told again as the events that they were. The
// reference folds the log, and the books must be what it says. What left no trace on a disk is not
// judged: which server was asked, how long anything took, and what users were shown, unless their
// browsers have recorded it.
#pragma once

#include <map>
#include <stdexcept>
#include <string>
#include <vector>

#include "properties/lottery/draws/draw_record.h"
#include "properties/lottery/universe/corrected.h"
#include "properties/lottery/universe/universe.h"
#include "system/lottery/protocol/events.h"

namespace properties {

// The folders cannot be audited. The text names the file.
class AuditError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

struct Audit {
  Report report;  // `end` counts from the first entry of the log
  std::int64_t entries = 0;
  std::int64_t trusted = 0;  // of them: those of the checkpoint
  std::size_t replicas = 0;
  bool bank = false;     // its books were found
  bool auditor = false;  // ... and the auditor's journal
  bool provider = false;  // ... and those of `drawproof bank`
  bool uses_provider = false;
  // Transactions at the provider that fit no payment: their kind and amount, by id.
  std::map<std::string, std::string> unmatched;
  std::vector<DrawRecord> draws;
  // The log says that a restore has lost them, so nobody knows who asked for them.
  std::vector<lottery::BankMoved> lost_payouts;
  Corrected corrected;

  bool has_read_payments() const { return uses_provider ? provider : bank; }
};

// Something that a user did or saw, as his browser told it.
struct HeardEvent {
  std::int64_t at_us = 0;  // Unix time
  std::string name;        // such as "client.replied"
  std::string bytes;       // env::EventRef::encode()
};

// Files with the books at one entry; empty: none.
struct AuditCheckpoints {
  std::string
      from;  // the log up to its entry is not needed. Not together with what users have heard
  std::string save;  // is written if everything holds
};

// `folders`: of servers, or folders that hold those of servers. Nobody may use them meanwhile.
// It changes none of their files: what a crash has interrupted is finished in memory.
// `heard`: in the order of time; may be empty. Properties about users need it.
// Errors: AuditError; store::Error when a file is damaged.
Audit audit(const std::vector<std::string>& folders, std::vector<HeardEvent> heard,
            const AuditCheckpoints& checkpoints = {});

}  // namespace properties
