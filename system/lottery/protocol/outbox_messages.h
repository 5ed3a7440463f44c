// The outbox: notifications that the ledger owes to others, in the order of the events.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "system/probe/threshold.h"

namespace lottery {

// `consumer` has delivered everything up to `sequence`. The stored sequence never decreases.
struct AckOutbox {
  static constexpr std::string_view kType = "ack_outbox";
  std::string consumer;
  std::int64_t sequence = 0;
};
BOOST_DESCRIBE_STRUCT(AckOutbox, (), (consumer, sequence))

// `topic` says whom it concerns: "user:<user>" or "draw:<draw>". `payload` is the view of the
// purchase, payout or prize at that moment; for draws see announcements.h.
struct OutboxRow {
  std::int64_t sequence = 0;  // from 1, without gaps
  std::string topic;
  // Of users: confirmed, failed, refunded, won, paid_out, returned, adjusted. Of draws: closed,
  // drawn, published, counted, settled, corrected.
  std::string kind;
  std::string payload;
  std::int64_t place = 0;  // among the rows of its topic: from 1, without gaps
};
BOOST_DESCRIBE_STRUCT(OutboxRow, (), (sequence, topic, kind, payload, place))

// That one read returns.
inline const probe::Threshold<std::int64_t> kOutboxRowsMax{"ledger.notices_per_read", 100, {2, 8}};
// The same for one topic, and for a page of a user's history.
inline const probe::Threshold<std::int64_t> kTopicRowsMax{
    "ledger.topic_rows_per_read", 100, {1, 4}};
inline constexpr std::int64_t kOutboxReach = 10'000;  // how far a reader of one topic may be behind

struct OutboxRows {
  std::vector<OutboxRow> rows;
  // What was asked about: the sequence of the newest row of all, or the place of the topic's newest
  // row. 0: there is none.
  std::int64_t last = 0;
};
BOOST_DESCRIBE_STRUCT(OutboxRows, (), (rows, last))

// An OutboxRow of a user, with what its payload does not say.
struct HistoryRow {
  static constexpr std::size_t kFirstMembers = 5;
  std::int64_t sequence = 0;
  std::string topic;
  std::string kind;
  std::string payload;
  std::int64_t place = 0;
  std::int64_t at_us = 0;    // when a ticket was paid, or a payout sent
  std::string number = {};   // of a ticket that has won
  std::string account = {};  // to which a payout went
  bool was_unfunded = false;  // a payout was returned because the operator's balance was too low
  // What the transfers of this event have moved; below 0: from there. All rows of a user, with
  // HistoryView::others, add up to the balance.
  std::int64_t to_balance = 0;
  std::int64_t to_card = 0;

  bool operator==(const HistoryRow&) const = default;
};
BOOST_DESCRIBE_STRUCT(HistoryRow, (),
                      (sequence, topic, kind, payload, place, at_us, number, account, was_unfunded,
                       to_balance, to_card))

// GET /v1/history, and GET /v1/history/{earlier} for the page before it.
struct HistoryView {
  static constexpr std::size_t kFirstMembers = 2;
  std::vector<HistoryRow> rows;  // the oldest first
  std::int64_t last = 0;         // the place of the user's newest row
  std::int64_t earlier = 0;      // the sequence of the row before these; 0: there is none
  // On the first page, the transfers that have no notification: `paying`, with a PayoutView, and
  // `taken_back` after a dispute, with a PurchaseView.
  std::vector<HistoryRow> others = {};
};
BOOST_DESCRIBE_STRUCT(HistoryView, (), (rows, last, earlier, others))

}  // namespace lottery
