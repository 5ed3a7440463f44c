#include "simnet/calls/narrowing.h"

#include <utility>

namespace calls {

Narrowing::Narrowing(const std::vector<Call>& calls, Footprints& footprints,
                     std::shared_ptr<const Schema> schema, Start start)
    : calls_(calls),
      footprints_(footprints),
      schema_(std::move(schema)),
      rows_(std::move(start.rows)),
      servers_(std::move(start.servers)),
      next_call_(start.first_call) {
  add_uncommitted(start.at_us);
}

// What these calls have written is not among the rows that were read.
void Narrowing::add_uncommitted(std::int64_t at_us) {
  std::map<std::uint64_t, std::uint64_t> last_transactions;  // by connection
  for (std::size_t i = 0; i < next_call_; ++i) {
    if (calls_[i].answer) {
      last_transactions[calls_[i].connection] = calls_[i].transaction;
    }
  }
  for (std::size_t i = 0; i < next_call_; ++i) {
    const Call& call = calls_[i];
    const bool may_commit =
        !call.answer ||
        (!call.answer->has_failed && last_transactions.at(call.connection) == call.transaction);
    const bool is_uncommitted =
        call.committed_us == kNever ? may_commit : call.committed_us >= at_us;
    if (is_uncommitted && evaluate(add(i))) {
      open_.pop_back();
    }
  }
}

Narrowing::Open& Narrowing::add(std::size_t index) {
  const Call& call = calls_[index];
  Open& open = open_.emplace_back(Open{.call = index});
  const std::vector<StatementFootprint>& statements = footprints_.statements_of(index);
  if (statements.empty()) {
    return open;
  }
  const std::vector<std::vector<SqlTerm>> terms = terms_of_statements(
      call.request, call.protocol == Protocol::mysql ? Dialect::mysql : Dialect::postgres);
  // A server that was not read may have other rows in tables of the same names.
  const bool is_read = servers_.contains(call.callee);
  for (std::size_t i = 0; i < statements.size(); ++i) {
    // Going back to a savepoint gives no row a value that it has not had.
    if (!terms.at(i).front().is("ROLLBACK")) {
      open.statements.emplace_back(*schema_, rows_, call.protocol, statements[i],
                                   is_read ? SqlTerms(terms[i]) : SqlTerms());
    }
  }
  return open;
}

// In a pipeline, the footprint of a COMMIT is worked out before the earlier statements have run.
void Narrowing::widen_predecessor(std::size_t index) {
  const Call& call = calls_[index];
  const auto latest = latest_.extract(call.connection);
  if (latest.empty()) {
    return;
  }
  const auto& [earlier, wide] = latest.mapped();
  const std::int64_t answered_us = calls_[earlier].answer_transfer.sent_us;
  if (answered_us == kNever || answered_us > call.request_transfer.sent_us) {
    footprints_.replace(earlier, wide);
    for (Open& open : open_) {
      open.is_narrowed = open.is_narrowed && open.call != earlier;
    }
  }
}

bool Narrowing::evaluate(Open& open) {
  const std::optional<Answer>& answer = calls_[open.call].answer;
  for (RowTouches& statement : open.statements) {
    const bool is_alone = footprints_.statements_of(open.call).size() == 1;
    const Footprint footprint = statement.evaluate(answer && is_alone ? &*answer : nullptr);
    if (open.is_narrowed) {
      footprints_.replace(open.call, footprint);
    }
  }
  return answer.has_value() || open.statements.empty();
}

void Narrowing::update() {
  std::erase_if(open_, [this](Open& it) { return evaluate(it); });
  for (; next_call_ < calls_.size(); ++next_call_) {
    widen_predecessor(next_call_);
    Open& open = add(next_call_);
    open.is_narrowed =
        footprints_.statements_of(next_call_).size() == 1 &&
        footprints_.statements_of(next_call_).front().effect.kind >= SqlEffect::Kind::read;
    if (open.is_narrowed) {
      latest_[calls_[next_call_].connection] = {next_call_, footprints_.of(next_call_)};
    }
    if (evaluate(open)) {
      open_.pop_back();
    }
  }
}

}  // namespace calls
