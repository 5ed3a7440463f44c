// What happens to a draw after it closed: CLOSED -> SEALED -> DRAWN -> PUBLISHED, each step
// one log entry, none of them with a way back (S11, S12).
//
// SealDraw carries the count, the sum and the Merkle root of the tickets as the auditor computed
// them, and the ledger computes them again. If the two computations disagree, the draw stops before
// there are numbers. Each step needs the token of the draw's lock, so that a worker that was paused
// does nothing when another one has taken over.
//
// Limits: sealing reads all tickets of the draw in one entry.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "system/lottery/protocol/announcements.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/sha256.h"
#include "system/lottery/rules/books.h"
#include "system/lottery/rules/draws.h"
#include "system/lottery/rules/locks.h"
#include "system/lottery/rules/log_point.h"
#include "system/lottery/rules/outbox.h"
#include "system/lottery/rules/prizes.h"
#include "system/store/database.h"

namespace lottery {

// The tickets of a draw with the numbers from `first` to `last`.
TicketRows tickets_in(store::Database& books, std::string_view draw, std::int64_t first,
                      std::int64_t last);

class DrawResults {
 public:
  DrawResults(store::Database& database, Books& books, Draws& draws, Outbox& outbox, Locks& locks,
              Prizes& prizes)
      : database_(database),
        books_(books),
        draws_(draws),
        outbox_(outbox),
        locks_(locks),
        prizes_(prizes) {}

  Reply run(const SealDraw& command, const LogPoint& at);
  Reply run(const DrawNumbers& command, const LogPoint& at);
  Reply run(const PublishDraw& command, const LogPoint& at);
  Reply run(const CorrectResult& command);

  // Seed, beacon and numbers only once they are PUBLISHED.
  std::optional<DrawResultView> find(std::string_view draw);

 private:
  struct Manifest {
    std::int64_t count = 0;
    std::int64_t sum = 0;  // of the tickets' prices
    Digest root;
  };
  Manifest manifest_of(std::string_view draw);
  bool may_step(const Draw& draw, std::int64_t token, const LogPoint& at);
  void add_what_the_series_has(const Draw& draw);
  DrawResultView read(const Draw& draw);
  Reply reply_about(const Draw& draw);

  store::Database& database_;
  Books& books_;
  Draws& draws_;
  Outbox& outbox_;
  Locks& locks_;
  Prizes& prizes_;
};

}  // namespace lottery
