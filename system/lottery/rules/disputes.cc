#include "system/lottery/rules/disputes.h"

#include <algorithm>
#include <utility>

#include "system/lottery/protocol/refusals.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

std::vector<DisputeView> disputes_in(store::Query query) {
  return query.all([](const store::Query& row) {
    return DisputeView{row.text(0),    row.text(1), row.text(2),
                       row.integer(3), row.text(4), row.text(5)};
  });
}

}  // namespace

DisputeView Disputes::note(const RecordDispute& told, const Purchase& purchase) {
  std::optional<DisputeView> dispute = find(told.dispute);
  probe::hit_if<"disputes.told_again">(dispute.has_value());
  if (!dispute) {
    dispute = {told.dispute, purchase.id, purchase.user, told.amount, "open", ""};
    outbox_.append("user:" + purchase.user, "disputed", rpc::encode(view_of(purchase)));
  }
  if (dispute->state == "open") {
    dispute->state = told.state;
    save(*dispute);
  }
  return *dispute;
}

Reply Disputes::run(const DecideDispute& command) {
  if (!is_signed(command.staff, command.reason) || command.take_back < 0) {
    return refuse(Refusal::bad_request);
  }
  std::optional<DisputeView> dispute = find(command.dispute);
  if (!dispute) {
    return refuse(Refusal::not_found);
  }
  if (dispute->decision.empty()) {
    const std::int64_t free = std::max<std::int64_t>(0, books_.balance_of(dispute->user));
    const std::int64_t amount = std::min({command.take_back, dispute->amount, free});
    probe::hit_if<"disputes.taken_from_the_balance">(amount > 0);
    invariant(amount >= 0, "a decision on a dispute gives the buyer nothing");
    invariant(amount <= dispute->amount, "no more is taken back than was disputed");
    books_.post(Ledger::money, {"recover:" + dispute->dispute, wallet_account(dispute->user),
                                std::string(kDisputesAccount), amount});
    dispute->decision = command.staff + ": " + command.reason;
    save(*dispute);
  }
  return reply_with(200, *dispute);
}

bool Disputes::blocks(std::string_view user) {
  return database_.query("SELECT 1 FROM disputes WHERE user = ?1 AND decision = ''", user).step();
}

std::vector<DisputeView> Disputes::undecided(std::int64_t limit, std::int64_t skip) {
  return disputes_in(database_.query(
      "SELECT * FROM disputes WHERE decision = '' ORDER BY user, id LIMIT ?1 OFFSET ?2", limit,
      skip));
}

std::vector<DisputeView> Disputes::of(std::string_view purchase) {
  return disputes_in(
      database_.query("SELECT * FROM disputes WHERE purchase = ?1 ORDER BY id", purchase));
}

std::vector<DisputeView> Disputes::decided_of(std::string_view user) {
  return disputes_in(database_.query(
      "SELECT * FROM disputes WHERE user = ?1 AND decision <> '' ORDER BY id", user));
}

std::optional<DisputeView> Disputes::find(std::string_view id) {
  std::vector<DisputeView> found =
      disputes_in(database_.query("SELECT * FROM disputes WHERE id = ?1", id));
  return found.empty() ? std::nullopt : std::optional(std::move(found.front()));
}

void Disputes::save(const DisputeView& dispute) {
  database_.run("INSERT OR REPLACE INTO disputes VALUES (?1, ?2, ?3, ?4, ?5, ?6)", dispute.dispute,
                dispute.purchase, dispute.user, dispute.amount, dispute.state, dispute.decision);
}

}  // namespace lottery
