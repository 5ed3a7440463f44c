// The Ready loop, in the order that system/raft/core.h asks for.
#include <xxhash.h>

#include <algorithm>
#include <boost/asio/post.hpp>
#include <utility>

#include "system/probe/invariant.h"
#include "system/probe/probe.h"
#include "system/replica/events.h"
#include "system/replica/impl.h"
#include "system/replica/tracepoints.h"

namespace replica {

void Replica::Impl::wake() {
  if (!awake_) {
    awake_ = true;
    env::asio::post(env_.executor(), [this] { drive(); });
  }
}

void Replica::Impl::receive(std::vector<raft::Message> messages) {
  if (!takes_part()) {
    return;
  }
  for (raft::Message& message : messages) {
    if (message.kind != raft::MessageKind::snapshot) {  // see receive_snapshot()
      core_.step(std::move(message));
    }
  }
  wake();
}

void Replica::Impl::drive() {
  awake_ = false;
  if (!takes_part()) {
    return;
  }
  try {
    reads_.ask(core_);
    while (core_.has_ready()) {
      handle(core_.ready());
    }
    compact_if_due();
    if (log_.head().distrusted_up_to != 0 && core_.may_vote()) {
      log_.trust();
      const LogTrusted trusted{options_.id};
      env_.emit(trusted);
      if (founders_.has_forgotten()) {
        founders_.regained();
      }
    }
    const Settled settled{core_,
                          options_,
                          log_.head(),
                          machine_.durable_index(),
                          log_hold_.use_count() != 1,
                          checkpoint_.get()};
    probe::tracepoint(settled);
  } catch (const store::Error& error) {
    probe::hit<"replica.stopped_by_its_disk">();
    stopped_ = true;
    env_.fail_stop(error.what());
  }
}

void Replica::Impl::handle(raft::Ready ready) {
  persist(ready);
  invariant(log_.head().hard_state.term == core_.term(),
            "the term is durable before anything is sent");
  invariant(log_.head().last_index == core_.last_index(),
            "entries are durable before anything is sent");
  tell_role();
  tell_commit();
  transport_.send(std::move(ready.messages));
  apply(ready.committed);
  reads_.answer(ready.reads);
  core_.advance();
  send_snapshots(ready.snapshots_to_send);
}

void Replica::Impl::persist(const raft::Ready& ready) {
  if (ready.snapshot_to_install) {
    install(ready);
  }
  if (ready.hard_state || !ready.entries.empty()) {
    log_.save(ready.hard_state, ready.entries);
  }
  if (ready.hard_state) {
    const HardStateSaved saved{options_.id, ready.hard_state->term, ready.hard_state->vote};
    env_.emit(saved);
  }
  tell_entries(ready.entries);
}

void Replica::Impl::tell_entries(const std::vector<raft::Entry>& entries) {
  if (entries.empty()) {
    return;
  }
  LogAppended event;
  event.node = options_.id;
  event.first_index = entries.front().index;
  for (const raft::Entry& entry : entries) {
    event.terms.push_back(entry.term);
    event.hashes.push_back(XXH3_64bits_withSeed(entry.data.data(), entry.data.size(),
                                                static_cast<std::uint64_t>(entry.kind)));
    if (entry.kind == raft::EntryKind::configuration) {
      event.configurations.emplace(entry.index, entry.data);
    }
  }
  env_.emit(event);
}

void Replica::Impl::tell_role() {
  const bool leads = core_.role() == raft::Role::leader;
  if (leading_ != 0 && !(leads && leading_ == core_.term())) {
    probe::hit_if<"replica.led_again_at_once">(leads);
    if (handing_over_ && !leads) {
      env::spawn(env_, give_up_later());
    } else {
      proposals_.give_up();
    }
    handing_over_ = false;
    leading_ = 0;
  }
  if (leads && leading_ == 0) {
    proposals_.give_up();
    invariant(log_.head().hard_state.vote == options_.id, "a leader's own vote is durable");
    leading_ = core_.term();
    const Elected elected{options_.id, leading_, core_.last_index()};
    env_.emit(elected);
  }
}

void Replica::Impl::tell_commit() {
  if (core_.commit() > told_commit_) {
    told_commit_ = core_.commit();
    const CommitAdvanced advanced{options_.id, core_.term(), told_commit_};
    env_.emit(advanced);
  }
}

// Whoever takes over has all entries of this leader, and commits them within moments: then they are
// applied here, and their proposers learn it.
env::awaitable<void> Replica::Impl::give_up_later() {
  co_await env::sleep_for(env_, options_.election_ticks * options_.tick);
  if (leading_ == 0) {
    proposals_.give_up();
  }
}

void Replica::Impl::apply(const std::vector<raft::Entry>& committed) {
  for (const raft::Entry& entry : committed) {
    invariant(entry.index <= core_.commit(), "only committed entries are applied");
    invariant(entry.index <= log_.head().last_index, "only durable entries are applied");
    const bool command = entry.kind == raft::EntryKind::command;
    machine_.apply(entry.index, entry.term, command ? entry.data : std::string_view());
    invariant(machine_.applied_index() == entry.index,
              "the state machine stands at the entry that it has applied");
    proposals_.applied(entry.index, entry.term);
  }
  applied_waits_.applied(machine_.applied_index());
}

void Replica::Impl::compact_if_due() {
  if (log_hold_.use_count() > 1) {
    return;
  }
  const raft::Index applied = core_.applied();
  const raft::Index needed_after = std::min(machine_.durable_index(), this->needed_after());
  const raft::Index kept =
      std::max<raft::Index>(options_.keep_entries, applied - std::min(applied, needed_after));
  if (applied + 1 > core_.first_index() + kept + options_.compact_every) {
    core_.compact(applied - kept);
    if (core_.snapshot().index > log_.head().mark.index) {  // not when the log was lost
      invariant(core_.snapshot().index <= machine_.durable_index(),
                "the log drops only what the state has durably");
      log_.compact(core_.snapshot());
      transport_.forget_snapshot();  // with so many entries, this member needs none
    }
  }
}

}  // namespace replica
