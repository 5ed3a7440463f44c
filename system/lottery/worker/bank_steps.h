// What a worker decides about a call of the built-in bank and about a settlement file. These are
// pure functions, so that `drawproof prove` runs the same code as the worker.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "system/lottery/protocol/ledger_call.h"
#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/http.h"

namespace lottery {

struct BankStep {
  enum class Do : std::uint8_t { look_up, send, end };
  Do what = Do::end;
  std::string outcome = {};  // at the end; empty: unknown, and the ledger hands the call out again
};

struct BankReply {
  bool was_asked = false;  // false: the breaker is open
  int status = 0;          // 0: no answer
  std::string body = {};
};

// `bank_time_us`: the latest as_of_us of a settlement file.
LeaseBankCalls lease_of(std::string worker, std::int64_t calls, const BankTerms& terms,
                        std::int64_t bank_time_us);

BankStep first_step(const BankCall& call);
// `settled`: for kSettledHeader. REQUIRES, for both: the step is not the end.
rpc::HttpRequest request_of(const BankCall& call, const BankStep& step, std::int64_t settled);
BankStep next_step(const BankCall& call, const BankStep& step, const BankReply& reply);
// What the ledger is told at the end. Null: nothing.
std::optional<Command> fact_of(const BankCall& call, const std::string& outcome);

// `due`: what the ledger had when the file was asked for. The facts must be applied in this order.
Proposals facts_of(SettlementFile file, const DueView& due);
// What staff are told about a row that fits nothing.
RecordStray stray_of(const RecordSettlement& row);

}  // namespace lottery
