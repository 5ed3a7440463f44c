#include "system/lottery/worker/bank_steps.h"

#include <utility>

#include "system/lottery/protocol/bank_facts.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

// Empty when it is unknown.
std::string definite_outcome(const BankReply& reply) {
  if (reply.status != 200 && reply.status != 402) {
    return {};
  }
  return rpc::try_decode_known<BankAnswer>(reply.body).value_or(BankAnswer()).outcome;
}

}  // namespace

LeaseBankCalls lease_of(std::string worker, std::int64_t calls, const BankTerms& terms,
                        std::int64_t bank_time_us) {
  return {std::move(worker), calls, terms.repeat_for_us(), bank_time_us};
}

// A call that is repeated may have been executed, so the worker first asks what became of its key.
// Free tickets move no money, so the bank is not asked.
BankStep first_step(const BankCall& call) {
  if (call.amount == 0) {
    return {BankStep::Do::end, call.kind == "refund" ? "refunded" : "captured"};
  }
  return {call.send > 1 ? BankStep::Do::look_up : BankStep::Do::send};
}

rpc::HttpRequest request_of(const BankCall& call, const BankStep& step, std::int64_t settled) {
  if (step.what == BankStep::Do::look_up) {
    return {"GET", "/v1/outcomes/" + call.key};
  }
  rpc::HttpRequest request{"POST", "/v1/" + call.kind + "s"};
  request.headers.emplace(kKeyHeader, call.key);
  request.headers.emplace(kSettledHeader, std::to_string(settled));
  request.body = rpc::encode(BankRequest{call.purchase, call.amount, call.card, call.not_after_us});
  return request;
}

// When the bank does not know a key, that says nothing: the outcome may be on its way. Neither does
// a call that was not made.
BankStep next_step([[maybe_unused]] const BankCall& call, const BankStep& step,
                   const BankReply& reply) {
  std::string outcome = definite_outcome(reply);
  if (outcome.empty() && step.what == BankStep::Do::look_up) {
    return {BankStep::Do::send};
  }
  return {BankStep::Do::end, std::move(outcome)};
}

std::optional<Command> fact_of(const BankCall& call, const std::string& outcome) {
  const bool fits = (call.kind == "charge" && (outcome == "captured" || outcome == "declined")) ||
                    (call.kind == "refund" && outcome == "refunded") ||
                    (call.kind == "payout" && (outcome == "paid" || outcome == "rejected"));
  if (!fits) {
    return std::nullopt;
  }
  return fact_of(BankEvent{call.kind, call.key, call.purchase, outcome});
}

// A row that was taken before does nothing.
Proposals facts_of(SettlementFile file, const DueView& due) {
  Proposals facts;
  for (SettlementRow& row : file.rows) {
    facts.emplace_back(RecordSettlement{row.sequence, std::move(row.kind), std::move(row.key),
                                        std::move(row.reference), row.amount});
  }
  if (due.first_not_after_us != 0 && file.as_of_us >= due.first_not_after_us) {
    const std::int64_t last = file.rows.empty() ? due.settled_sequence : file.rows.back().sequence;
    facts.emplace_back(EndBankCalls{last, file.as_of_us});
  }
  return facts;
}

// A restore has recorded each payout that it has lost under the payout's id. With another id it
// would be taken from a balance twice.
RecordStray stray_of(const RecordSettlement& row) {
  std::string movement = row.kind == "payout"
                             ? row.purchase
                             : std::string(kBankRowPrefix) + std::to_string(row.sequence);
  return {std::move(movement), row.kind, row.key, "", row.amount};
}

}  // namespace lottery
