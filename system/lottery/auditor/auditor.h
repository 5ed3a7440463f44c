// The auditor keeps his own journal of everything that the ledger announces in its outbox, in the
// same order and without a gap. He acknowledges a notification only after it is in his journal.
//
// GET /v1/manifests/<draw>: he reads the tickets of a closed draw from a replica and returns what
// he computes from them (ManifestView). A draw is sealed only when he and the ledger agree. 404:
// the draw is still on sale, or unknown; 503: he could not read all tickets in time, and continues
// at the next request.
//
// Limit: the auditor keeps notifications, and does not check them.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <string>

#include "system/env/task_group.h"
#include "system/lottery/auditor/manifest.h"
#include "system/lottery/ledger/ledger_client.h"
#include "system/rpc/http.h"
#include "system/store/backup_source.h"
#include "system/store/migration.h"

namespace lottery {

const store::Schema& journal_schema();

struct AuditorOptions {
  LedgerMembers ledger;
};

class Auditor {
 public:
  // Opens the journal. The returned object is the process's root; null when the journal cannot be
  // opened (Env::fail_stop says why).
  static std::shared_ptr<Auditor> start(env::Env& env, AuditorOptions options);

  // Errors: store::Error.
  Auditor(env::Env& env, AuditorOptions options);

  // Finishes the round that is under way.
  env::awaitable<void> drain(env::Instant deadline);
  store::BackupSource backup_source() { return {&journal_}; }

 private:
  env::awaitable<rpc::HttpResponse> handle(rpc::HttpRequest request);
  // False: the tickets could not be read to the end.
  env::awaitable<bool> read_tickets(std::string draw, std::int64_t index, env::Instant deadline,
                                    Manifest* manifest);
  std::shared_ptr<Manifest> manifest_of(const std::string& draw);
  env::awaitable<void> follow();
  env::awaitable<void> acknowledge();
  void keep(const std::vector<OutboxRow>& rows);
  // Tells the last rows of the journal again: the process before may have ended between writing
  // them and telling them.
  void go_on();

  env::Env& env_;
  LedgerClient ledger_;
  store::Database journal_;
  std::int64_t kept_ = 0;                      // sequence of the last row in the journal
  std::int64_t acknowledged_ = 0;              // as far as this process knows
  // Of the latest draws, as far as they were read.
  std::deque<std::pair<std::string, std::shared_ptr<Manifest>>> manifests_;
  rpc::ServerPtr server_;
  env::TaskGroup rounds_;
  env::Condition ending_;
  bool draining_ = false;
};

}  // namespace lottery
