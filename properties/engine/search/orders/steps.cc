#include "properties/engine/search/orders/steps.h"

#include <algorithm>
#include <ranges>

#include "properties/engine/search/orders/split_calls.h"
#include "properties/engine/search/orders/times.h"
#include "simnet/calls/protocols/redis_commands.h"
#include "simnet/calls/words.h"
#include "system/probe/invariant.h"

namespace orders {
namespace {

// Such a step conflicts only with one that may touch anything, or one that meets a mutex.
calls::Footprint touches_of_nothing() {
  return {{calls::Protocol::http, "arrival", calls::Mode::read}};
}

// MySQL chooses its victim at once, so there time changes nothing.
bool is_victim_of_deadlock(const calls::Call& call) {
  return call.protocol == calls::Protocol::postgres && call.answer && call.answer->has_failed &&
         call.answer->status.find("deadlock detected") != std::string::npos;
}

// A statement that has waited for a lock may have met other rows than were foreseen.
calls::Footprint commit_of(calls::Footprint statement) {
  std::erase_if(statement, [](const calls::Touch& it) {
    return it.mode != calls::Mode::write || !it.row.contains(calls::kRowIdentity);
  });
  for (calls::Touch& touch : statement) {
    touch.mode = calls::Mode::commit;
  }
  return statement;
}

}  // namespace

bool Steps::has_settled() const {
  const std::vector<Request*> present = requests_.present_members();
  const bool is_anyone_blocked = std::ranges::any_of(present, [this](const Request* it) {
    return it != requests_.moving() && it->state == Request::State::running && it->held.empty();
  });
  // A member may be the event that the latest step has caused at the provider.
  const bool expects_event = present.size() < requests_.members().size() && !step_.calls.empty() &&
                             requests_.providers().contains(calls_[step_.calls.front()].callee);
  const bool expects_job = present.size() < requests_.members().size() && !order_.jobs.empty();
  return std::ranges::all_of(present, [&](const Request* it) {
    const std::int64_t quiet_us = requests_.now_us() - it->active_us;
    if (it->waits_for_database(calls_)) {
      return quiet_us >= kBlockedInDatabase_us;
    }
    const bool is_ready = it->state != Request::State::running || !it->held_answers.empty() ||
                          !std::ranges::all_of(it->held, &HeldCalls::is_slow);
    return quiet_us >= (!is_ready || expects_event         ? kBlockedInProcess_us
                        : is_anyone_blocked || expects_job ? kUnblocking_us
                                                           : kTick_us);
  });
}

// A blocked call takes effect in the step that frees it. A failure, or a wait that no known
// conflict explains, shows that the footprint was too small. A refused write of Redis shows that it
// was too large.
void Steps::note_outcome_of_step() {
  if (order_.splits && step_.calls.size() == 1 && answered_ == step_.calls &&
      is_refused_redis_write(calls_[answered_.front()])) {
    answered_.clear();
    turns_.narrow_latest_to_reads();
  }
  for (const std::size_t call : std::exchange(answered_, {})) {
    turns_.widen_latest(footprints_.of(call));
    if (calls_[call].answer && calls_[call].answer->has_failed) {
      turns_.widen_latest({{calls_[call].protocol}});
    }
  }
  if (step_.lock && step_.lock->was_refused) {
    turns_.mark_latest_as_refused();
    released_.back().was_refused = true;
  }
  if (turns_.latest_member() == order_.clock()) {
    return;
  }
  const Request& member = *requests_.members()[turns_.latest_member().value()];
  const bool is_blocked = member.state == Request::State::running && member.held.empty();
  // After a timeout of the call, nobody reads its answer, so that cannot have led to a mutex.
  const std::int64_t closed_us = watch_.live().closed_us(step_.calls.back());
  const bool was_given_up =
      order_.splits && closed_us != calls::kNever && closed_us < released_.back().at_us;
  if (is_blocked && member.waits_for_database(calls_)) {
    if (!turns_.has_latest_a_conflict()) {
      turns_.widen_latest({calls::Touch()});
    }
  } else if (is_blocked && !was_given_up) {
    turns_.mark_latest_as_meeting_in_memory();
  }
}

Offer Steps::offer_of(const Request& member) {
  const HeldCalls& held = member.held.front();
  Offer offer{.member = member.member.value(),
              .footprint = {},
              .follows_pause = held.follows_pause,
              .enabled_by = held.enabled_by,
              .hidden_steps = held.hidden_steps};
  if (held.split) {
    const calls::SplitStep& step = *held.split->next();
    offer.footprint = step.footprint;
    offer.text = request_words(calls_[step.call], {}) + step.piece().sql;
    offer.is_commit = step.is_commit();
    if (step.is_commit() && !step.is_part_of_query) {
      add_touches(offer.footprint, commit_of(footprints_.of(step.call)));
    }
    return offer;
  }
  for (const std::size_t index : held.calls) {
    const calls::Call& call = calls_[index];
    add_touches(offer.footprint,
                requests_.is_arrival(member, index) ? touches_of_nothing() : footprints_.of(index));
    offer.text += held.lock ? "" : request_words(call, {}) + call.request.body;
  }
  // With a write-ahead log, no lock marks the commit. It may follow any call of the transaction.
  for (const std::size_t index : member.calls | std::views::reverse) {
    if (calls_[index].protocol == calls::Protocol::sqlite && index < held.calls.front()) {
      if (!held.lock && calls_[index].request.operation.starts_with("write")) {
        add_touches(offer.footprint, footprints_.of(index));
      }
      break;
    }
  }
  return offer;
}

void Steps::note_release(const Request& member, std::size_t call) {
  released_.push_back({.call = call,
                       .column = member.member.value(),
                       .at_us = requests_.now_us(),
                       .is_request = requests_.is_arrival(member, call)});
}

void Steps::note_release(const Request& member, const calls::SplitStep& step) {
  const bool is_part = step.is_part_of_query && !step.is_commit();
  released_.push_back({.call = step.call,
                       .column = member.member.value(),
                       .at_us = requests_.now_us(),
                       .part = story::RacingCall::Part{.sql = is_part ? step.piece().sql : "",
                                                       .is_commit = step.is_commit()}});
}

void Steps::note_answer(const calls::SplitStep& step, const calls::Answer& answer) {
  turns_.widen_latest(step.footprint);
  if (answer.has_failed) {
    turns_.widen_latest({{calls_[step.call].protocol}});
  }
  story::RacingCall& released =
      *std::ranges::find(released_.rbegin(), released_.rend(), step.call, &story::RacingCall::call);
  if (released.part) {
    released.part->answer = answer;
    released.part->answered_us = requests_.now_us();
  }
}

void Steps::add_to(Record& record) {
  record.turns = turns_.all();
  record.operations = operations_;
  record.parallel_turns = parallel_turns_;
  for (const std::string& operation : turns_.contested_hidden_steps()) {
    record.gaps.insert("the statements and commits of this call could not be interleaved: " +
                       operation);
  }
  for (const story::RacingCall& it : released_) {
    const auto runs_code = [this](const calls::StatementFootprint& statement) {
      return steering_.schema && runs_stored_code(*steering_.schema, statement.effect);
    };
    const std::vector<calls::StatementFootprint>& statements = footprints_.statements_of(it.call);
    record.lacks_catalog |=
        !statements.empty() && steering_.schema && steering_.schema->tables.empty();
    if (std::ranges::any_of(statements, runs_code)) {
      record.with_stored_code.insert(watch_.operation_of(it.call));
    }
    if (is_victim_of_deadlock(calls_[it.call])) {
      add_touches(record.deadlocked_data, whole_data_of(footprints_.of(it.call)));
    }
  }
}

std::string Steps::operation_of(const HeldCalls& held) {
  if (!held.split) {
    return watch_.operation_of(held.calls.front());
  }
  const calls::SplitStep& step = *held.split->next();
  return (step.is_commit() ? "the commit of " : "") + watch_.operation_of(step.call);
}

void Steps::delay_slow_call(Request& member) {
  std::deque<HeldCalls>& held = member.held;
  const std::size_t turn = turns_.size();
  held.front().is_slow |=
      order_.slow_turn == turn && turn < order_.turns.size() && member.member == order_.turns[turn];
  if (held.front().is_slow) {
    std::ranges::rotate(held, std::next(held.begin()));
  }
}

std::vector<Offer> Steps::offers() {
  if (turns_.size() > 0) {
    note_outcome_of_step();
  }
  std::vector<Offer> all;
  for (const Request* const member : requests_.present_members()) {
    if (!member->held.empty()) {
      Offer& offer = all.emplace_back(offer_of(*member));
      if (steering_.conflicting_operations.contains(operation_of(member->held.front()))) {
        offer.footprint.emplace_back();
      } else if (offer.footprint.empty()) {
        offer.footprint = touches_of_nothing();
      }
    }
  }
  return all;
}

std::optional<Offer> Steps::offer_of_clock() const {
  if (order_.pause_ms == 0 || has_paused_) {
    return std::nullopt;
  }
  return Offer{.member = order_.clock(), .footprint = steering_.leased_data};
}

std::optional<std::size_t> Steps::choose(std::vector<Offer> offers) {
  const std::optional<std::size_t> chosen = turns_.take(std::move(offers));
  if (chosen == order_.clock()) {
    has_paused_ = true;
    step_ = {};
    operations_.emplace_back("time passes");
  } else if (chosen) {
    const Request* const member = requests_.members().at(*chosen);
    invariant(member != nullptr && !member->held.empty(), "the chosen member waits for its turn");
    step_ = member->held.front();
    if (member->held.size() > 1) {
      parallel_turns_.insert(turns_.size() - 1);
    }
    operations_.push_back(operation_of(step_));
  }
  return chosen;
}

}  // namespace orders
