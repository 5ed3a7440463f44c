#include "system/lottery/ledger/ledger_machine.h"

#include <algorithm>
#include <utility>

#include "system/lottery/protocol/entry_codec.h"
#include "system/lottery/protocol/events.h"
#include "system/probe/invariant.h"

namespace lottery {
namespace {

std::vector<CommandReply> to_event(const std::vector<Reply>& replies) {
  std::vector<CommandReply> result;
  for (const Reply& reply : replies) {
    result.push_back({reply.status, reply.body});
  }
  return result;
}

// Raft's own entries carry no commands and no time.
Entry to_entry(std::uint64_t index, std::string_view payload) {
  Entry entry;
  if (!payload.empty()) {
    try {
      entry = decode_entry(payload);
    } catch (const rpc::CodecError& error) {
      throw store::Error(SQLITE_CORRUPT,
                         "entry " + std::to_string(index) + " does not decode: " + error.what());
    }
  }
  entry.index = static_cast<std::int64_t>(index);
  return entry;
}

}  // namespace

LedgerMachine::LedgerMachine(env::Env& env, std::int64_t node, int checkpoint_pages,
                             std::int64_t kept_us)
    : env_(env),
      node_(node),
      checkpoint_pages_(checkpoint_pages),
      kept_us_(kept_us),
      books_(env.database_file("books.db")) {
  open_state();
  LedgerRecovered recovered{state_->applied_index(), &books_, node_};
  env_.emit(recovered);
}

void LedgerMachine::open_state() {
  state_.emplace(books_, kept_us_);
  try {
    store::Archive(books_).verify();
  } catch (const store::Error& error) {
    throw store::Error(error.code(),
                       std::string(error.what()) +
                           ". Old purchases are read from the files archive-*: put it back from a "
                           "copy. In a cluster you can empty the ledger's folder instead");
  }
}

std::uint64_t LedgerMachine::applied_index() const {
  return static_cast<std::uint64_t>(state_->applied_index());
}

std::uint64_t LedgerMachine::durable_index() const {
  return static_cast<std::uint64_t>(state_->durable_index());
}

void LedgerMachine::make_durable() { state_->commit(); }

void LedgerMachine::apply(std::uint64_t index, std::uint64_t, std::string_view payload) {
  EntryCommitted committed{static_cast<std::int64_t>(index), std::string(payload), node_};
  env_.emit(committed);
  std::vector<Reply> replies = state_->apply(to_entry(index, payload));
  invariant(state_->applied_index() == committed.index,
            "the database stands at the entry that was applied");
  invariant(state_->durable_index() <= committed.index, "nothing is durable that was not applied");
  for (const RequestKey& request : state_->decided()) {
    outcomes_.decided(request);
  }
  EntryApplied applied{committed.index, to_event(replies), &books_, node_};
  env_.emit(applied);
  kept_.push_back({index, std::move(replies)});
  if (kept_.size() > kRepliesKept) {
    kept_.pop_front();
  }
}

bool LedgerMachine::write_checkpoint(const env::DatabaseFile& file) {
  if (!checkpoint_ || checkpoint_->is_done()) {
    checkpoint_.emplace(books_, file);
  }
  state_->commit();
  invariant(state_->durable_index() == state_->applied_index(),
            "a checkpoint copies a committed database");
  if (!checkpoint_->go_on(checkpoint_pages_)) {
    return false;
  }
  checkpoint_.reset();
  return true;
}

std::vector<store::FilePart> LedgerMachine::unchanging_parts() {
  return store::Archive(books_).files();
}

void LedgerMachine::restore(const env::DatabaseFile& checkpoint) {
  checkpoint_.reset();
  state_.reset();
  store::Archive(books_).take_files_from(checkpoint);
  books_.replace_with(checkpoint);
  open_state();
  kept_.clear();
  outcomes_.wake_all();
  LedgerRestored restored{state_->applied_index(), &books_, node_};
  env_.emit(restored);
}

std::vector<Reply> LedgerMachine::take_replies(std::uint64_t index) {
  const auto found = std::ranges::lower_bound(kept_, index, {}, &Kept::index);
  if (found == kept_.end() || found->index != index) {
    throw std::logic_error("the replies of entry " + std::to_string(index) + " are gone");
  }
  return std::exchange(found->replies, {});
}

}  // namespace lottery
