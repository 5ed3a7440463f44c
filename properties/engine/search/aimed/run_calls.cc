#include "properties/engine/search/aimed/run_calls.h"

#include <algorithm>
#include <utility>

#include "simnet/calls/changes.h"
#include "simnet/calls/protocols/redis_commands.h"

namespace aim {
namespace {

// A job that is silent for so long after an answer has slept.
constexpr std::int64_t kPauseOfJob_us = 50'000;

}  // namespace

RunCalls::RunCalls(const std::vector<calls::Call>& calls, std::vector<PlacedCall> placed,
                   const std::vector<SeenSite>& sites, const Targets& targets)
    : calls_(calls),
      placed_(std::move(placed)),
      sites_(sites),
      targets_(targets),
      footprints_(calls),
      flows_(calls) {
  std::map<std::uint32_t, std::size_t> latest_of_job;  // by machine
  for (const PlacedCall& it : placed_) {
    const calls::Call& call = call_of(it);
    in_time_ += sites[it.site].calls[it.number].is_late ? 0 : 1;
    std::size_t work = caller_of(it).is_provider ? calls::kNone : call.parent;
    if (work == calls::kNone) {
      const auto [latest, is_first] = latest_of_job.try_emplace(call.caller, it.call);
      const calls::Call& before = calls[latest->second];
      const std::int64_t pause_us =
          call.request_transfer.sent_us -
          std::max(before.answer_transfer.sent_us, before.request_transfer.sent_us);
      const bool goes_on = !is_first && !caller_of(it).is_provider && pause_us < kPauseOfJob_us;
      work = goes_on ? work_of_.at(latest->second) : ~it.call;
      latest->second = it.call;
    }
    work_of_[it.call] = work;
    works_[work].push_back(it);
    if (call.transaction != 0) {
      transactions_[call.transaction].push_back(it);
    }
  }
}

const Service& RunCalls::caller_of(const PlacedCall& it) const {
  return targets_.services[site_of(it).caller];
}

const Service& RunCalls::callee_of(const PlacedCall& it) const {
  return targets_.services[site_of(it).callee];
}

std::int64_t RunCalls::between_us(const PlacedCall& earlier, const PlacedCall& later) const {
  return call_of(later).request_transfer.sent_us - call_of(earlier).request_transfer.sent_us;
}

const PlacedCall* RunCalls::parent_of(const PlacedCall& it) const {
  const std::size_t parent = work_of_.at(it.call);
  const auto found = std::ranges::lower_bound(placed_, parent, {}, &PlacedCall::call);
  return found != placed_.end() && found->call == parent ? &*found : nullptr;
}

const PlacedCall& RunCalls::root_of(const PlacedCall& it) const {
  const PlacedCall* root = &*std::ranges::lower_bound(placed_, it.call, {}, &PlacedCall::call);
  while (const PlacedCall* const parent = parent_of(*root)) {
    root = parent;
  }
  return *root;
}

const std::vector<PlacedCall>& RunCalls::work_of(const PlacedCall& it) const {
  return works_.at(work_of_.at(it.call));
}

std::span<const PlacedCall> RunCalls::children_of(const PlacedCall& request) const {
  const auto found = works_.find(request.call);
  return found == works_.end() ? std::span<const PlacedCall>() : found->second;
}

bool RunCalls::has_changed(const PlacedCall& it) {
  const calls::Call& call = call_of(it);
  return call.is_at_store() && change_by(call, statements_of(it)) != calls::Change::none &&
         !is_refused_redis_write(call) && !fills_a_cache(it);
}

bool RunCalls::fills_a_cache(const PlacedCall& it) {
  const auto is_at_redis = [this](const PlacedCall& each) {
    return call_of(each).protocol == calls::Protocol::redis;
  };
  if (!is_at_redis(it) || call_of(it).request.writes.empty() || parent_of(it) == nullptr) {
    return false;
  }
  bool has_read = false;
  for (const PlacedCall& other : work_of(it)) {
    const calls::Request& request = call_of(other).request;
    if (!is_at_redis(other) && !request.writes.empty()) {
      return false;
    }
    has_read |= !is_at_redis(other) && call_of(other).is_at_store() && !request.reads.empty();
  }
  return has_read;
}

// A command of Redis between MULTI and EXEC has no footprint. Without autocommit, a session is in
// its next transaction as soon as one has ended.
bool RunCalls::leaves_transaction_open(const PlacedCall& it) {
  if (statements_of(it).empty()) {
    return footprint_of(it).empty();
  }
  const calls::StatementFootprint& last = statements_of(it).back();
  return last.is_in_transaction && last.effect.kind != calls::SqlEffect::Kind::end;
}

const std::vector<PlacedCall>& RunCalls::changes_of(const PlacedCall& it) {
  const auto [known, is_new] = changes_.try_emplace(it.call);
  std::vector<PlacedCall>& changes = known->second;
  if (!is_new) {
    return changes;
  }
  const std::uint64_t transaction = call_of(it).transaction;
  changes = transaction == 0 || leaves_transaction_open(it) ? std::vector{it}
                                                            : transactions_[transaction];
  std::erase_if(changes, [this](const PlacedCall& each) { return !has_changed(each); });
  return changes;
}

bool RunCalls::is_effect(const PlacedCall& it) {
  const calls::Call& call = call_of(it);
  if (!call.is_at_store()) {
    return !call.request.only_reads();
  }
  const bool is_undone = call.transaction != 0 && call.committed_us == calls::kNever;
  return !leaves_transaction_open(it) && !is_undone && !changes_of(it).empty();
}

}  // namespace aim
