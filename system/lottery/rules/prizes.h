// From the published numbers to the winners' balances (S13, L5). Workers look for the winning
// tickets, range by range; when all tickets are checked, the prizes are fixed, and then credited
// batch by batch. Each range and each batch is a job, and the job that follows is created in the
// transaction that completes it. So a draw has one such job at a time, whose size the worker
// chooses.
//
// The ledger checks each prize that a worker reports. It does not look for those that he left out.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/protocol/announcements.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/rules/books.h"
#include "system/lottery/rules/conduct.h"
#include "system/lottery/rules/draws.h"
#include "system/lottery/rules/jobs.h"
#include "system/lottery/rules/log_point.h"
#include "system/lottery/rules/outbox.h"
#include "system/store/database.h"

namespace lottery {

class Prizes {
 public:
  Prizes(store::Database& database, Books& books, Draws& draws, Outbox& outbox, Jobs& jobs,
         Conduct& conduct)
      : database_(database),
        books_(books),
        draws_(draws),
        outbox_(outbox),
        jobs_(jobs),
        conduct_(conduct) {}

  // The draw has just been published.
  void begin(Draw& draw, const LogPoint& at);

  Reply run(const RecordWins& command, const LogPoint& at);
  Reply run(const CreditPrizes& command, const LogPoint& at);

  // Empty until the draw is published; final once it is SETTLING.
  std::vector<TierResult> tiers(std::string_view draw);
  // What workers need to check its tickets. Null until the draw is published.
  std::optional<WinsTask> wins_task(std::string_view draw);

 private:
  struct Progress {
    std::int64_t tickets = 0;
    std::int64_t checked = 0;
    std::int64_t wins = 0;
    std::int64_t credited = 0;
  };
  Progress progress(std::string_view draw);
  bool are_true(const RecordWins& command, const std::string& draw, std::int64_t checked);
  void count(const std::string& draw, const RecordWins& command, std::int64_t known);
  void fix_amounts(const std::string& draw);
  void add_job(std::string_view kind, const std::string& draw, std::int64_t from,
               const LogPoint& at);
  void settle(Draw& draw);
  void announce_prizes(const Draw& draw, std::string_view kind);

  store::Database& database_;
  Books& books_;
  Draws& draws_;
  Outbox& outbox_;
  Jobs& jobs_;
  Conduct& conduct_;
};

}  // namespace lottery
