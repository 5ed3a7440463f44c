// The replies to the ledger's reads (ledger_call.h), in the reference.
#include <algorithm>

#include "properties/lottery/reference/ledger.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

template <class View>
lottery::Reply found_view(const View& view) {
  return {200, rpc::encode(view)};
}

lottery::Reply nothing_found() { return refusal(404, "not_found"); }

const Payout* payout_named(const ReferenceLedger& state, const std::string& id) {
  const std::optional<PurchaseId> place =
      id.starts_with('w') ? PurchaseId::parse("p" + id.substr(1)) : std::nullopt;
  return place && state.payouts().contains(*place) ? &state.payouts().at(*place) : nullptr;
}

lottery::DueView work_due(const ReferenceLedger& state, std::int64_t now_us) {
  lottery::DueView due;
  due.jobs = state.jobs().are_due(now_us);
  due.settled_sequence = state.settled_sequence();
  const auto add_call = [&](const auto& caller) {
    const std::int64_t end_us = caller.not_after_us;
    due.bank_calls |= caller.call_due_us <= now_us && (end_us == 0 || end_us > now_us);
    if (end_us > 0 && (due.first_not_after_us == 0 || end_us < due.first_not_after_us)) {
      due.first_not_after_us = end_us;
    }
  };
  for (const PurchaseId& id : state.open_purchases()) {
    const Purchase& purchase = state.purchases().at(id);
    if (purchase.state == PurchaseState::held) {
      due.holds |= purchase.expires_at_us <= now_us;
    } else {
      add_call(purchase);
    }
  }
  for (const auto& [place, payout] : state.payouts()) {
    if (payout.state == "PAYING") {
      add_call(payout);
    }
  }
  std::set<std::pair<std::int64_t, std::string>> waiting;  // they take turns of a second
  for (const auto& [id, draw] : state.draws()) {
    due.draws |= draw.state == DrawState::open && draw.closes_at_us <= now_us;
    if (!draw.game.kind.empty() &&
        (draw.state == DrawState::closed || draw.state == DrawState::drawn ||
         (draw.state == DrawState::sealed && draw.numbers_at_us() <= now_us))) {
      waiting.emplace(draw.closes_at_us, id);
    }
  }
  if (!waiting.empty()) {
    due.next_step = std::next(waiting.begin(), now_us / 1'000'000 % std::ssize(waiting))->second;
  }
  return due;
}

lottery::StateCounts counts_by_state(const ReferenceLedger& state) {
  std::map<std::string_view, std::int64_t> counts;
  for (const auto& [id, purchase] : state.purchases()) {
    ++counts[name(purchase.state)];
  }
  lottery::StateCounts view;
  for (const auto& [word, count] : counts) {
    view.push_back({std::string(word), count});
  }
  return view;
}

// A reader who is far behind in a topic may be given its newest rows instead.
std::optional<lottery::Reply> notifications(const ReferenceOutbox& outbox,
                                            const lottery::LedgerQuery& query) {
  const bool is_topic = query.operation == "topic";
  lottery::OutboxRows page{{}, is_topic ? outbox.last_of(query.id) : outbox.told()};
  const std::int64_t most = is_topic ? lottery::kTopicRowsMax : lottery::kOutboxRowsMax;
  const std::int64_t reach = query.id.starts_with("user:") ? most : lottery::kOutboxReach;
  if (query.after < 0 || (is_topic && page.last - query.after > reach)) {
    return std::nullopt;
  }
  for (std::int64_t at = query.after; at < page.last && std::ssize(page.rows) < most; ++at) {
    page.rows.push_back(
        outbox.view(is_topic ? std::stoll(outbox.row_of(query.id, at + 1)->front()) : at + 1));
  }
  return found_view(page);
}

lottery::Reply lock_or_plan(const ReferenceLocks& locks, const lottery::LedgerQuery& query) {
  if (query.operation == "lock" && locks.leases().contains(query.id)) {
    const Lease& lease = locks.leases().at(query.id);
    return found_view(lottery::LockView{query.id, lease.owner, lease.token, lease.ends_us});
  }
  if (query.operation == "plan" && locks.plans().contains(query.id)) {
    const Plan& plan = locks.plans().at(query.id);
    return found_view(lottery::PlanView{query.id, plan.generation, plan.token, plan.value});
  }
  return nothing_found();
}

}  // namespace

std::optional<lottery::Reply> ReferenceLedger::read(const lottery::LedgerQuery& query,
                                                    std::int64_t now_us) const {
  const std::string_view what = query.operation;
  if (what == "due") {
    lottery::DueView due = work_due(*this, now_us);
    due.is_restored = house_rules().restored_us != 0;
    for (const PurchaseId& id : open_) {
      const Purchase& each = purchases_.at(id);
      if (each.state == PurchaseState::charging &&
          (due.restrained.empty() || each.user < due.restrained)) {
        const lottery::StandingView own = standing(each.user);
        if (own.break_until_us > now_us || !own.blocked.empty()) {
          due.restrained = each.user;
        }
      }
    }
    return found_view(due);
  }
  if (what == "outbox" || what == "news" || what == "topic") {
    return notifications(outbox_, query);
  }
  if (what == "draw" || what == "result" || what == "tickets" || what == "wins_task") {
    return read_of_draw(query);
  }
  if (what == "lock" || what == "plan") {
    return lock_or_plan(locks_, query);
  }
  if (what == "provider") {
    lottery::ProviderView view = provider_;
    view.is_due = std::ranges::any_of(
        open_payments_, [&](const std::string& key) { return payments_.at(key).due_us <= now_us; });
    view.is_due = view.is_due && house_rules().restored_us == 0;
    return found_view(view);
  }
  if (what == "unbooked") {
    auto listed = rpc::try_decode_known<lottery::MovementRows>(query.id);
    if (!listed) {
      return refusal(400, "bad_request");
    }
    // The ledger may also return a booked row, if its purchase is archived. That does no harm.
    const auto is_booked = [this](const auto& row) { return has_booked(row); };
    return std::ranges::any_of(listed->rows, is_booked) ? std::nullopt
                                                        : std::optional(found_view(*listed));
  }
  if (what == "figures") {
    const auto in = [this](std::string_view id) { return books_.account(id).balance(); };
    lottery::FiguresView view{in(account::kHouse), -in(account::kSettled), -in("FEES"),
                              -in("DISPUTES")};
    const std::string notes = lottery::standing_note("");
    view.lacks_verified_users =
        !house_rules().verified_only.empty() &&
        std::ranges::none_of(sessions_.all(), [&](const auto& session) {
          return session.first.starts_with(notes) &&
                 !standing(session.first.substr(notes.size())).verified.empty();
        });
    return found_view(view);
  }
  return what == "states"        ? found_view(counts_by_state(*this))
         : what == "parked_jobs" ? found_view(jobs_.parked())
         : what == "log_time"    ? found_view(lottery::ClockView{now_us_})
         : what == "matters"     ? found_view(matters(now_us, query.after))
         : what == "money"       ? money(query.id)
                                 : read_of_user(query);
}

std::optional<lottery::Reply> ReferenceLedger::read_of_draw(
    const lottery::LedgerQuery& query) const {
  if (query.operation == "tickets") {
    lottery::TicketRows page;
    for (auto at = tickets_.upper_bound({query.id, query.after});
         at != tickets_.end() && at->first.first == query.id &&
         std::ssize(page.rows) < lottery::kTicketRowsMax;
         ++at) {
      const Purchase& sold = *purchase(at->second);
      page.rows.push_back(
          {at->first.second, sold.text, sold.user, sold.price / sold.count, sold.sku});
    }
    return found_view(page);
  }
  const Draw* const own = draw(query.id);
  if (own == nullptr || (query.operation == "wins_task" && own->state < DrawState::published)) {
    return nothing_found();
  }
  if (query.operation == "wins_task") {
    return found_view(
        lottery::WinsTask{own->game, own->numbers, own->next_ticket - 1, own->checked});
  }
  return Reply{200,
               query.operation == "draw" ? draw_text(query.id, *own) : result_text(query.id, *own)};
}

std::optional<lottery::Reply> ReferenceLedger::read_of_user(
    const lottery::LedgerQuery& query) const {
  const std::string_view what = query.operation;
  if (what == "purchase" || what == "confirmation") {
    const Purchase* const own = purchase(query.id);
    if (own == nullptr || own->user != query.user) {
      return nothing_found();
    }
    if (what == "purchase") {
      return view_reply(200, *own);
    }
    if (draw(own->draw)->state == DrawState::settled) {
      return std::nullopt;  // it may be in the archive, where this read does not look
    }
    const bool waits = payments_.contains(own->bank_key) && payment_view(own->bank_key).is_wanted &&
                       house_rules().sales_stopped.empty();
    return found_view(lottery::ConfirmationView{waits ? payments_.at(own->bank_key).url : ""});
  }
  if (what == "outcome") {
    const KeyRow* const row = key_row(query.user, query.id);
    return row == nullptr             ? nothing_found()
           : row->reply.status != 202 ? std::optional(row->reply)
                                      : std::nullopt;
  }
  if (what == "payout") {
    const Payout* const own = payout_named(*this, query.id);
    return own != nullptr && own->user == query.user ? Reply{200, payout_text(*own)}
                                                     : nothing_found();
  }
  if (what == "session") {
    const auto own = sessions_.all().find(query.id);
    return own == sessions_.all().end() || own->second.user != query.user
               ? nothing_found()
               : found_view(lottery::SessionView{query.id, query.user, own->second.version,
                                                 own->second.data});
  }
  if (what == "balance") {
    const Account& wallet = books_.account(account::wallet(query.user));
    return found_view(
        lottery::BalanceView{query.user, balance_of(query.user), wallet.debits_pending});
  }
  if (what == "under_way") {
    std::string list;
    for (const PurchaseId& id : open_) {
      const Purchase& each = purchases_.at(id);
      if (each.user == query.user && each.state <= PurchaseState::charging) {
        list += (list.empty() ? "" : ",") + view_reply(200, each).body;
      }
    }
    return Reply{200, R"({"purchases":[)" + list + "]}"};
  }
  if (what == "conduct") {
    return found_view(lottery::ConductView{standing(query.user), house_rules()});
  }
  return std::nullopt;
}

lottery::MattersView ReferenceLedger::matters(std::int64_t now_us, std::int64_t skip) const {
  lottery::MattersView view;
  view.restored_us = house_rules().restored_us;
  for (const auto& [id, dispute] : disputes_) {
    if (dispute.decision.empty()) {
      view.disputes.push_back(dispute);
    }
  }
  std::ranges::sort(view.disputes, {},
                    [](const auto& each) { return std::tie(each.user, each.dispute); });
  const std::int64_t half_us = provider_.keys_kept_us / 2;
  for (const std::string& key : open_payments_) {
    const Payment& payment = payments_.at(key);
    const bool is_unmade = payment.kind == "refund" && payment.object.empty() &&
                           payment.sends > lottery::kRefundTriesUnreported;
    if (payment.kind == "payout" ? payment.sends > 0 && payment.until_us + half_us <= now_us
                                 : payment.since_us + 2 * half_us <= now_us || is_unmade) {
      view.doubts.push_back(payment_view(key, now_us));
    }
  }
  for (const auto& [id, row] : strays_) {
    view.strays.push_back({row[0], row[1], row[2], row[3], std::stoll(row[4])});
  }
  std::ranges::sort(view.strays, {}, [this](const lottery::StrayView& each) {
    return std::pair(-std::stoll(strays_.at(each.movement).back()), each.movement);
  });
  const auto cut_to_page = [skip](auto& list) {
    list.erase(list.begin(), list.begin() + std::clamp<std::int64_t>(skip, 0, std::ssize(list)));
    list.resize(std::min<std::size_t>(list.size(), lottery::kMattersAtOnce));
  };
  cut_to_page(view.disputes);
  cut_to_page(view.doubts);
  cut_to_page(view.strays);
  return view;
}

lottery::Reply ReferenceLedger::money(const std::string& reference) const {
  lottery::MoneyView view;
  if (const Payout* const payout = payout_named(*this, reference)) {
    view = {reference, payout->user, payout->state, payout->amount, false, {}, {}};
  } else if (const Purchase* const own = purchase(reference)) {
    view = {reference,
            own->user,
            std::string(name(own->state)),
            own->price,
            books_.transfer("goodwill:" + reference) != nullptr,
            {},
            {}};
  } else {
    return nothing_found();
  }
  const PurchaseId place = *PurchaseId::parse("p" + reference.substr(1));
  for (const auto& [key, payment] : payments_) {
    if (payment.place == place) {
      view.payments.push_back(payment_view(key));
      if (payment.kind == "payout" && payment.sends > 0 && open_payments_.contains(key)) {
        view.returnable_from_us = payment.until_us + provider_.keys_kept_us / 2;
      }
    }
  }
  for (const auto& [id, dispute] : disputes_) {
    if (dispute.purchase == reference) {
      view.disputes.push_back(dispute);
    }
  }
  return found_view(view);
}

}  // namespace properties
