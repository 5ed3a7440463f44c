#include "system/lottery/rules/saga.h"

#include "system/lottery/protocol/refusals.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

Outcome refused(Refusal refusal) { return Outcome{refuse(refusal), "", 0}; }

Outcome done(int status, const Purchase& purchase) {
  return Outcome{reply_with(status, view_of(purchase)), purchase.id, purchase.attempt};
}

}  // namespace

Outcome Saga::execute(const Hold& command, const LogPoint& at) {
  const std::optional<Draw> draw = draws_.find(command.draw);
  const std::optional<Stock::Offer> offer =
      draw.has_value() ? stock_.offer(*draw, command.sku, command.count, at) : std::nullopt;
  if (!offer.has_value()) {
    return refused(Refusal::not_found);
  }
  if (command.count < 1 || command.count > kMaxTicketsPerPurchase) {
    return refused(Refusal::bad_request);
  }
  if (!draw->sells_at(at.now_us)) {
    probe::hit<"saga.hold_after_close">();
    return refused(Refusal::closed);
  }
  if (const std::optional<Refusal> refusal = conduct_.refusal_to_hold(command.user, at)) {
    return refused(*refusal);
  }
  if (command.seen_version != 0 && command.seen_version != draw->version) {
    probe::hit<"saga.draw_changed_under_the_hold">();
    return Outcome{refuse_with(Refusal::changed, view_of(*draw, stock_.available(*draw))), "", 0};
  }
  const Account stock = offer->stock;
  if (stock.spare() < command.count) {
    probe::hit_if<"saga.fewer_left_than_asked">(stock.spare() > 0);
    probe::hit_if<"saga.sold_out">(stock.spare() == 0);
    return refused(Refusal::sold_out);
  }
  Purchase purchase;
  purchase.id = "p" + std::to_string(at.index) + "." + std::to_string(at.position);
  purchase.entry = at.index;
  purchase.position = at.position;
  purchase.user = command.user;
  purchase.draw = command.draw;
  purchase.sku = offer->sku;
  purchase.count = command.count;
  purchase.price = command.count * draw->price;
  purchase.draw_version = draw->version;
  purchase.hold_deadline_us = at.now_us + draw->hold_ttl_us;
  invariant(purchase.count <= kMaxTicketsPerPurchase,
            "a hold is for no more tickets than one may buy");
  invariant(purchase.hold_deadline_us > at.now_us, "a new hold has time left");
  stock_.hold(*draw, purchase, stock);
  purchases_.insert(purchase);
  return done(201, purchase);
}

// Another user's purchase does not exist for this one.
std::optional<Purchase> Saga::find_own(std::string_view user, std::string_view id) {
  std::optional<Purchase> purchase = purchases_.find(id);
  if (purchase.has_value() && purchase->user != user) {
    purchase.reset();
  }
  return purchase;
}

Outcome Saga::execute(const Pay& command, const LogPoint& at) {
  std::optional<Purchase> purchase = find_own(command.user, command.purchase);
  if (!purchase.has_value()) {
    return refused(Refusal::not_found);
  }
  if (command.card.empty()) {
    return refused(Refusal::bad_request);
  }
  if (const std::optional<Refusal> refusal = refusal_to_pay(*purchase, true, at)) {
    return refused(*refusal);
  }
  return start_payment(*purchase, command, at);
}

std::optional<Refusal> Saga::refusal_to_pay(Purchase& purchase, bool by_card, const LogPoint& at) {
  if (purchase.state == PurchaseState::charging) {
    probe::hit<"saga.second_payment_while_charging">();
    return Refusal::payment_in_progress;
  }
  if (purchase.state != PurchaseState::held) {
    probe::hit<"saga.payment_after_the_end">();
    return Refusal::not_payable;
  }
  const std::optional<Draw> draw = draws_.find(purchase.draw);
  if (!draw.has_value() || !draw->sells_at(at.now_us)) {
    probe::hit<"saga.payment_after_close">();
    return Refusal::closed;
  }
  if (at.now_us >= purchase.hold_deadline_us) {
    probe::hit<"saga.payment_met_the_end_of_the_hold">();
    end_hold(purchase, Resolution::expired);
    return Refusal::expired;
  }
  return conduct_.refusal_to_pay(purchase, by_card, at);
}

Outcome Saga::execute(const Spend& command, const LogPoint& at) {
  std::optional<Purchase> purchase = find_own(command.user, command.purchase);
  if (!purchase.has_value()) {
    return refused(Refusal::not_found);
  }
  if (const std::optional<Refusal> refusal = refusal_to_pay(*purchase, false, at)) {
    return refused(*refusal);
  }
  const std::string wallet = wallet_account(command.user);
  if (books_.balance_of(command.user) < purchase->price) {
    return refused(Refusal::no_funds);
  }
  invariant(purchase->state == PurchaseState::held, "the balance pays only for what is held");
  invariant(purchase->user == command.user, "a balance pays only for its owner");
  sale_.pay_from(wallet, *purchase, at);
  return done(200, *purchase);
}

Outcome Saga::start_payment(Purchase& purchase, const Pay& command, const LogPoint& at) {
  invariant(purchase.state == PurchaseState::held, "a payment begins only for a hold");
  invariant(purchase.user == command.user, "a purchase is paid by its own user");
  invariant(at.now_us < purchase.hold_deadline_us, "a payment begins only while the hold lasts");
  invariant(purchase.attempt < kMaxPayAttempts, "a hold has an attempt left");
  purchase.state = PurchaseState::charging;
  purchase.attempt += 1;
  purchase.bank_key = "charge-" + purchase.id + "-" + std::to_string(purchase.attempt);
  purchase.card = command.card;
  purchase.pay_key = command.key;
  purchase.charging_since_us = at.now_us;
  purchase.call_due_us =
      payments_.begin(purchase.bank_key, purchase.id, at.now_us) ? kNeverDue_us : at.now_us;
  purchase.sends = 0;
  purchase.not_after_us = 0;
  purchases_.save(purchase);
  return done(202, purchase);
}

Outcome Saga::execute(const Cancel& command, const LogPoint&) {
  std::optional<Purchase> purchase = find_own(command.user, command.purchase);
  if (!purchase.has_value()) {
    return refused(Refusal::not_found);
  }
  switch (purchase->state) {
    case PurchaseState::held:
      probe::hit<"saga.hold_given_back">();
      end_hold(*purchase, Resolution::voided);
      return done(200, *purchase);
    case PurchaseState::charging:
      probe::hit<"saga.cancelled_while_charging">();
      abandon(*purchase);
      return done(200, *purchase);
    default:
      probe::hit<"saga.cancelled_too_late">();
      return refused(Refusal::not_cancellable);
  }
}

Reply Saga::run(const EndPayments& command, const LogPoint& at) {
  const StandingView own = conduct_.standing(command.customer);
  std::int64_t ended = 0;
  if (at.now_us < own.break_until_us || !own.blocked.empty()) {
    for (Purchase& purchase : purchases_.under_way_of(command.customer)) {
      if (purchase.state == PurchaseState::charging) {
        probe::hit<"saga.payment_ended_by_a_break_or_block">();
        abandon(purchase);
        ++ended;
      }
    }
  }
  return reply_count("ended", ended);
}

void Saga::end_hold(Purchase& purchase, Resolution resolution) {
  invariant(purchase.state == PurchaseState::held, "a hold does not end while it is being paid");
  invariant(resolution != Resolution::posted, "a hold that ends unpaid sells nothing");
  books_.resolve(hold_transfer(purchase.id), resolution);
  purchase.state = PurchaseState::expired;
  purchases_.save(purchase);
}

void Saga::abandon(Purchase& purchase) {
  invariant(purchase.state == PurchaseState::charging, "only a payment under way is given up");
  books_.resolve(hold_transfer(purchase.id), Resolution::voided);
  purchase.state = PurchaseState::abandoning;
  purchases_.save(purchase);
  if (purchase.call_due_us == kNeverDue_us) {
    payments_.hurry(purchase.bank_key);  // before the customer confirms
  }
}

Reply Saga::run(const ExpireHolds&, const LogPoint& at) {
  std::vector<Purchase> due = purchases_.due_holds(at.now_us, -1);
  for (Purchase& purchase : due) {
    probe::hit<"saga.hold_ran_out">();
    invariant(purchase.hold_deadline_us <= at.now_us, "no hold expires before its time");
    end_hold(purchase, Resolution::expired);
  }
  return reply_count("expired", static_cast<std::int64_t>(due.size()));
}

Reply Saga::run(const CloseDraws&, const LogPoint& at) {
  const std::vector<std::string> due = draws_.due(at.now_us, -1);
  for (const std::string& id : due) {
    close(id);
  }
  return reply_count("closed", static_cast<std::int64_t>(due.size()));
}

Reply Saga::run(const CloseDraw& command) {
  std::optional<Draw> draw = draws_.find(command.draw);
  if (!draw) {
    return refuse(Refusal::not_found);
  }
  if (draw->state == DrawState::open) {
    probe::hit<"saga.sale_ended_early">();
    close(command.draw);
    draw = draws_.find(command.draw);
  } else if (draw->state != DrawState::closed) {
    return refuse(Refusal::irreversible);
  }
  return reply_with(200, view_of(*draw, stock_.available(*draw)));
}

void Saga::close(const std::string& draw) {
  Draw closing = draws_.find(draw).value();
  invariant(closing.state == DrawState::open, "a sale ends once");
  draws_.move_to(closing, DrawState::closed);
  for (Purchase& purchase : purchases_.live_of(draw)) {
    if (purchase.state == PurchaseState::held) {
      probe::hit<"saga.hold_ended_by_close">();
      end_hold(purchase, Resolution::expired);
    } else {
      probe::hit<"saga.payment_abandoned_by_close">();
      abandon(purchase);
    }
  }
  outbox_.append("draw:" + draw, "closed",
                 rpc::encode(view_of(closing, stock_.available(closing))));
}

}  // namespace lottery
