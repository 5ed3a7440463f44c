#include "properties/engine/search/orders/splits.h"

#include <algorithm>
#include <utility>

namespace orders {
namespace {

bool is_sql(const calls::Call& call) {
  return call.protocol == calls::Protocol::postgres || call.protocol == calls::Protocol::mysql;
}

}  // namespace

void Splits::on_call(std::size_t index) {
  const calls::Call& call = calls_[index];
  const std::vector<calls::StatementFootprint>& statements = footprints_.statements_of(index);
  if (statements.empty()) {
    return;
  }
  const std::size_t previous =
      std::exchange(latest_calls_.try_emplace(call.connection, calls::kNone).first->second, index);
  if (is_split(previous) && statements.front().effect.reads_last_result) {
    changed_operations_.insert(watch_.operation_of(previous));
  }
  proxies_.insert(call.caller);
}

// A call that touches nothing is not held, but stays behind with one that is sent at the same time.
std::vector<std::size_t> Splits::sent_with(const Request& member, const HeldCalls& held) const {
  const calls::Call& first = calls_[held.calls.front()];
  std::vector<std::size_t> together;
  std::ranges::copy_if(member.open, std::back_inserter(together), [&](std::size_t it) {
    return calls_[it].connection == first.connection &&
           calls_[it].request_transfer.sent_us == first.request_transfer.sent_us;
  });
  together.insert(together.end(), held.calls.begin(), held.calls.end());
  return together;
}

// A pooler such as PgBouncer may refuse a transaction, or pass its pieces to different connections.
void Splits::prepare(Request& member) {
  HeldCalls& held = member.held.front();
  const calls::Call& first = calls_[held.calls.front()];
  if (!order_.splits || !is_sql(first) || (held.split && held.split->has_begun())) {
    return;
  }
  const std::vector<std::size_t> together = sent_with(member, held);
  const simnet::TcpEndPtr server = world_.network().ends().find(held.callee_end);
  const bool stays_whole = !server || proxies_.contains(first.callee) ||
                           std::ranges::any_of(together, [this](std::size_t it) {
                             return std::ranges::count(order_.whole, watch_.operation_of(it)) > 0;
                           });
  const std::optional<calls::Unanswered> state =
      stays_whole ? std::nullopt : watch_.live().unanswered(first.connection);
  calls::SplitSteps split =
      split_into_steps(together, state, calls_, footprints_, informed_footprints_);
  held.hidden_steps = split.hides_steps && server ? watch_.operation_of(held.calls.front()) : "";
  held.split = nullptr;
  if (state && !split.steps.empty()) {
    held.split = std::make_shared<SplitCalls>(world_, server,
                                              first.protocol == calls::Protocol::postgres
                                                  ? postgres_splitter(*state)
                                                  : mysql_splitter(*state),
                                              std::move(split.steps));
  }
}

void Splits::note_begin(const HeldCalls& held) {
  for (const std::size_t call : held.calls) {
    split_calls_[call] = held.split;
  }
}

std::set<std::string> Splits::changed_operations() {
  std::set<std::string> all = changed_operations_;
  for (const auto& [call, split] : split_calls_) {
    if (split->has_changed_behaviour()) {
      all.insert(watch_.operation_of(call));
    }
  }
  return all;
}

}  // namespace orders
