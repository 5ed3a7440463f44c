// What the rules say about the tables that are compared row by row as text.
#include <algorithm>
#include <stdexcept>

#include "properties/lottery/reference/ledger.h"

namespace properties {
namespace {

TableRows sorted(TableRows rows) {
  std::sort(rows.begin(), rows.end());
  return rows;
}

}  // namespace

TableRows ReferenceLedger::rows(std::string_view table) const {
  if (table == "sessions") {
    return sorted(sessions_.rows());
  }
  if (table == "locks") {
    return sorted(locks_.lock_rows());
  }
  if (table == "plans") {
    return sorted(locks_.plan_rows());
  }
  if (table == "draws") {
    return sorted(draw_rows());
  }
  if (table == "outbox") {
    return sorted(outbox_.rows());
  }
  if (table == "outbox_topics") {
    return sorted(outbox_.topic_rows());
  }
  if (table == "outbox_consumers") {
    return sorted(outbox_.consumer_rows());
  }
  if (table == "jobs") {
    return sorted(jobs_.rows());
  }
  if (table == "receipts") {
    return sorted(jobs_.receipt_rows());
  }
  if (table == "games") {
    return sorted(game_rows());
  }
  if (table == "draw_results") {
    return sorted(result_rows());
  }
  if (table == "prizes") {
    return sorted(prize_rows());
  }
  if (table == "wins") {
    return sorted(win_rows());
  }
  if (table == "payouts") {
    return sorted(payout_rows());
  }
  if (table == "provider" || table == "payments" || table == "disputes" || table == "strays") {
    return sorted(provider_rows(table));
  }
  throw std::invalid_argument("the rules know no table " + std::string(table));
}

}  // namespace properties
