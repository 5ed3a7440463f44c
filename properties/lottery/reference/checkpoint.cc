// The reference begins from the rows of a checkpoint instead of the first entry of the log. That
// takes the ledger's word for everything up to there, so only audits do it.
#include "properties/lottery/reference/reference.h"

namespace properties {
namespace {

template <class Take>
void each_row(store::Database& books, std::string_view sql, Take take) {
  for (store::Query row = books.query(sql); row.step();) {
    take(row);
  }
}

// Of a purchase or a payout.
std::optional<PurchaseId> place_of_id(std::string_view id) {
  return id.empty() ? std::nullopt : PurchaseId::parse("p" + std::string(id.substr(1)));
}

Purchase purchase_in(const store::Query& row) {
  Purchase purchase;
  purchase.text = row.text(0);
  purchase.id = PurchaseId::parse(purchase.text).value();
  purchase.user = purchase.pay_user = row.text(1);
  purchase.draw = row.text(2);
  purchase.sku = row.text(3);
  purchase.count = row.integer(4);
  purchase.price = row.integer(5);
  purchase.draw_version = row.integer(6);
  purchase.state = state_named(row.view(7)).value();
  purchase.attempt = row.integer(8);
  purchase.expires_at_us = purchase.state == PurchaseState::held ? row.integer(9) : 0;
  purchase.hold_left_us = row.integer(9) - row.integer(10);
  purchase.call_due_us = row.integer(11);
  purchase.sends = row.integer(12);
  purchase.not_after_us = row.integer(13);
  purchase.bank_key = row.text(14);
  purchase.refund_key = row.text(15);
  purchase.card = row.text(16);
  purchase.pay_key = row.text(17);
  return purchase;
}

}  // namespace

void ReferenceBooks::begin_from(store::Database& books) {
  each_row(books, "SELECT * FROM accounts", [&](const store::Query& row) {
    accounts_[row.text(0)] = {row.text(1), row.integer(2), row.integer(3), row.integer(4),
                              row.integer(5)};
  });
  each_row(books, "SELECT * FROM transfers", [&](const store::Query& row) {
    transfers_[row.text(0)] = {row.text(1), row.text(2), row.integer(3), row.text(4)};
  });
}

void ReferenceSessions::begin_from(store::Database& books) {
  each_row(books, "SELECT * FROM sessions", [&](const store::Query& row) {
    sessions_[row.text(0)] = {row.text(1), row.integer(2), row.text(3)};
  });
}

void ReferenceLocks::begin_from(store::Database& books) {
  each_row(books, "SELECT * FROM locks", [&](const store::Query& row) {
    leases_[row.text(0)] = {row.text(1), row.integer(2), row.integer(3), row.integer(4)};
  });
  each_row(books, "SELECT * FROM plans", [&](const store::Query& row) {
    plans_[row.text(0)] = {row.integer(1), row.integer(2), row.text(3)};
  });
}

void ReferenceOutbox::begin_from(store::Database& books) {
  each_row(books, "SELECT topic, kind, payload FROM outbox ORDER BY sequence",
           [&](const store::Query& row) { tell(row.text(0), row.text(1), row.text(2)); });
  each_row(books, "SELECT * FROM outbox_consumers",
           [&](const store::Query& row) { consumers_[row.text(0)] = row.integer(1); });
}

void ReferenceJobs::begin_from(store::Database& books) {
  each_row(books, "SELECT * FROM jobs", [&](const store::Query& row) {
    const JobPlace place{row.integer(1), row.integer(2)};
    add(place, {row.text(0), row.text(3), row.text(4), row.text(5), JobState::open, row.integer(7),
                row.integer(8), row.integer(9), row.text(10)});
    if (row.view(6) != "OPEN") {
      end(place, row.view(6) == "DONE" ? JobState::done : JobState::poisoned);
    }
  });
  each_row(books, "SELECT * FROM receipts",
           [&](const store::Query& row) { receipts_[row.text(0)] = row.text(1); });
}

void ReferenceLedger::read_draws(store::Database& books) {
  each_row(books, "SELECT * FROM draws", [&](const store::Query& row) {
    Draw& draw = draws_[row.text(0)];
    draw.sku = row.text(1);
    draw.state = draw_state_named(row.view(2));
    draw.capacity = row.integer(3);
    draw.price = row.integer(4);
    draw.closes_at_us = row.integer(5);
    draw.hold_ttl_us = row.integer(6);
    draw.next_ticket = row.integer(7);
    draw.version = row.integer(8);
    draw.commitment = row.text(9);
  });
  each_row(books, "SELECT * FROM games", [&](const store::Query& row) {
    Draw& draw = draws_.at(row.text(0));
    draw.game = rpc::decode<lottery::Game>(row.text(1));
    draw.beacon = rpc::decode<lottery::BeaconRound>(row.text(2));
    draw.series = row.text(3);
  });
  each_row(books, "SELECT * FROM draw_results", [&](const store::Query& row) {
    Draw& draw = draws_.at(row.text(0));
    draw.sealed = {row.integer(1), row.integer(2), row.text(3)};
    draw.seed = row.text(4);
    draw.beacon_value = row.text(5);
    draw.numbers = rpc::decode<std::vector<std::int64_t>>("[" + row.text(6) + "]");
    draw.offset = row.integer(7);
    draw.checked = row.integer(8);
    draw.credited = row.integer(10);
    draw.notice = row.text(11);
  });
  each_row(books, "SELECT * FROM prizes ORDER BY draw, tier", [&](const store::Query& row) {
    draws_.at(row.text(0)).tiers.push_back({row.integer(2), row.integer(3)});
  });
  each_row(books, "SELECT * FROM wins ORDER BY draw, number", [&](const store::Query& row) {
    draws_.at(row.text(0)).wins.push_back({row.integer(2), row.integer(3)});
  });
}

void ReferenceLedger::read_payments(store::Database& books) {
  each_row(books, "SELECT * FROM provider", [&](const store::Query& row) {
    provider_ = {row.integer(0), row.integer(1), row.integer(2), row.text(3)};
  });
  each_row(books, "SELECT * FROM payments", [&](const store::Query& row) {
    const std::string key = row.text(0);
    const Payment& payment = payments_[key] = {key.substr(0, key.find('-')),
                                               place_of_id(row.view(2)).value(),
                                               row.integer(1),
                                               row.integer(7),
                                               row.integer(8),
                                               row.integer(9),
                                               row.text(3),
                                               row.text(4),
                                               row.text(5),
                                               row.text(6)};
    if (!payment.is_over()) {
      open_payments_.insert(key);
    }
  });
  each_row(books, "SELECT * FROM disputes", [&](const store::Query& row) {
    disputes_[row.text(0)] = {row.text(0),    row.text(1), row.text(2),
                              row.integer(3), row.text(4), row.text(5)};
  });
  each_row(books, "SELECT * FROM strays",
           [&](const store::Query& row) { strays_[row.text(0)] = row.texts(); });
}

void ReferenceLedger::begin_from(store::Database& books, RequestHash hash) {
  request_hash_ = hash;
  each_row(books, "SELECT last_now_us, settled_sequence FROM meta", [&](const store::Query& row) {
    now_us_ = row.integer(0);
    settled_sequence_ = row.integer(1);
  });
  books_.begin_from(books);
  sessions_.begin_from(books);
  locks_.begin_from(books);
  outbox_.begin_from(books);
  jobs_.begin_from(books);
  read_draws(books);
  read_payments(books);
  each_row(books,
           "SELECT id, user, draw, sku, count, price, draw_version, state, attempt, "
           "hold_deadline_us, charging_since_us, call_due_us, sends, not_after_us, bank_key, "
           "refund_key, card, pay_key FROM purchases",
           [&](const store::Query& row) {
             Purchase purchase = purchase_in(row);
             if (const Transfer* const payment = books_.transfer("balance:" + purchase.text)) {
               purchase.paid_from = payment->debit;
             }
             purchases_[purchase.id] = purchase;
             if (!terminal(purchase.state)) {
               open_.insert(purchase.id);
             }
           });
  each_row(books, "SELECT * FROM tickets ORDER BY draw, number", [&](const store::Query& row) {
    tickets_[{row.text(0), row.integer(1)}] = row.text(2);
    purchases_.at(place_of_id(row.view(2)).value()).tickets.push_back(row.integer(1));
  });
  each_row(books, "SELECT * FROM payouts", [&](const store::Query& row) {
    const PurchaseId place{row.integer(1), row.integer(2)};
    payouts_[place] = {row.text(0), row.text(3),    row.text(5),    row.text(7),    row.integer(4),
                       row.text(6), row.integer(8), row.integer(9), row.integer(10)};
    if (row.view(6) == "PAYING") {
      paying_.insert(place);
    }
  });
  each_row(books, "SELECT * FROM idempotency", [&](const store::Query& row) {
    const lottery::Reply reply{static_cast<int>(row.integer(4)), row.text(5)};
    keys_.emplace({row.text(1), row.text(2)},
                  KeyRow{row.text(3), reply, place_of_id(row.view(6)), true});
  });
}

void Reference::begin_from(store::Database& books, RequestHash hash) {
  state_.begin_from(books, hash);
  each_row(books, "SELECT applied_index FROM meta",
           [&](const store::Query& row) { committed_index_ = applied_index_ = row.integer(0); });
  each_row(books, "SELECT key, purchase FROM idempotency WHERE status = 201",
           [&](const store::Query& row) {
             const Purchase& held = state_.purchases().at(place_of_id(row.view(1)).value());
             holds_[held.id] = {held.user, row.text(0), held.draw, held.sku, held.count, 0, 0};
           });
  for (const auto& [place, payout] : state_.payouts()) {
    withdrawals_[place] = {payout.user, payout.pay_key, payout.amount, payout.account};
  }
}

}  // namespace properties
