#include "traces/compose/checks/sampling.h"

#include <algorithm>

#include "properties/engine/trace/trace.h"
#include "properties/rows/schema.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/compose/checks/deliveries.h"

namespace compose {
namespace {

std::vector<suggest::Request> sampled_requests(const SampledRun& sampled) {
  const auto shown = [&](const std::string& text) {
    return traces::legible(sampled.run.redactor().redacted(text));
  };
  std::vector<suggest::Request> requests;
  for (const auto& [index, began_us] : sampled.gate.beginnings()) {
    const calls::Call& call = sampled.calls[index];
    if (sampled.clients.contains(call.caller) && call.answer) {
      requests.push_back({.operation = shown(call.request.operation),
                          .path = shown(target_of(call)),
                          .body = shown(call.request.body),
                          .idempotency_key = shown(call.request.idempotency_key),
                          .status = status_of(call),
                          .location = shown(call.answer->location),
                          .response = shown(call.answer->body),
                          .began_us = began_us,
                          .answered_us = call.answer_transfer.sent_us,
                          .is_to_bank = sampled.reader.banks().contains(call.callee)});
    }
  }
  std::ranges::stable_sort(requests, {}, &suggest::Request::began_us);
  return requests;
}

std::vector<suggest::Payment> sampled_payments(const BankRecords& records) {
  std::vector<suggest::Payment> payments;
  std::map<std::string, std::int64_t> left;  // by payment intent
  for (const Movement& it : records.movements()) {
    const std::int64_t amount = it.is_refund ? -it.amount : it.amount;
    std::int64_t& rest = left[it.is_refund ? it.payment_intent : it.id];
    const bool was_charged = rest > 0;
    rest += amount;
    payments.push_back({.at_us = it.at_us,
                        .amount = amount,
                        .charges = (rest > 0 ? 1 : 0) - (was_charged ? 1 : 0)});
  }
  return payments;
}

auto members_of_check(auto& it) {
  return std::tie(it.name, it.reason, it.query, it.database, it.witness, it.is_obvious, it.total);
}

}  // namespace

suggest::Suggestions suggestions_of(const SampledRun& sampled, const rows::History& history) {
  suggest::Sample sample{.history = history,
                         .schema = rows::schema_from(sampled.reader.read_schema_facts()),
                         .requests = sampled_requests(sampled),
                         .payments = sampled_payments(sampled.records)};
  for (const calls::Call& call : sampled.calls) {
    const bool is_mysql = call.protocol == calls::Protocol::mysql;
    if (is_mysql || call.protocol == calls::Protocol::postgres) {
      sample.engines[sampled.run.world().host(call.callee).name()] =
          is_mysql ? rows::Engine::mysql : rows::Engine::postgres;
      if (call.request.only_reads()) {
        sample.statements.push_back(call);
      }
    }
  }
  return suggest::suggest_checks(sample);
}

std::vector<CheckResult> results_of(const suggest::Suggestions& suggestions, Reader& reader) {
  std::vector<RowQuery> queries;
  for (const suggest::Check& check : suggestions.checks) {
    for (const std::string& sql : {check.query, check.witness}) {
      if (!sql.empty()) {
        queries.push_back({.name = sql, .place = {}, .sql = sql, .database = check.database});
      }
    }
  }
  const std::vector<QueryReply> replies = reader.ask(queries);
  std::vector<CheckResult> results;
  auto next = replies.begin();
  for (const suggest::Check& check : suggestions.checks) {
    const QueryReply& reply = *next++;
    const bool is_vacuous = !check.witness.empty() && next++->table.rows.empty();
    const bool can_run = reply.status == QueryReply::Status::answered && reply.other_store.empty();
    results.push_back(!can_run || is_vacuous     ? CheckResult::is_useless
                      : reply.table.rows.empty() ? CheckResult::holds
                                                 : CheckResult::fails);
  }
  return results;
}

faults::Json to_json(const suggest::Suggestions& suggestions) {
  const auto json_of = [](const suggest::Check& it) { return faults::Json(members_of_check(it)); };
  return faults::Json::array({traces::json_list(suggestions.checks, json_of), suggestions.totals});
}

suggest::Suggestions suggestions_from(const faults::Json& json) {
  suggest::Suggestions suggestions{.totals = json.at(1)};
  for (const faults::Json& members : json.at(0)) {
    std::size_t next = 0;
    std::apply([&](auto&... each) { (members.at(next++).get_to(each), ...); },
               members_of_check(suggestions.checks.emplace_back()));
  }
  return suggestions;
}

}  // namespace compose
