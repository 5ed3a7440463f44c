// The ledger as a replicated state machine: applies committed entries to the books, keeps their
// replies for the proposer, and emits events.
//
// The books are a cache of the log, so an entry costs a replica the syncs of its log only. They are
// committed after each of the first 31 entries, and then after every 32nd; what a crash takes from
// them is applied again. The numbers of the entries decide, not time or load: replicas with the
// same history then write the same pages, which S10 compares. The first entries are committed one
// by one because only the books show that a replica whose log is gone may have voted. A leader that
// sends a snapshot and a service that ends in order commit as well.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/ledger/outcome_waits.h"
#include "system/lottery/rules/ledger_state.h"
#include "system/replica/state_machine.h"
#include "system/store/gradual_copy.h"

namespace lottery {

class LedgerMachine final : public replica::StateMachine {
 public:
  // Opens books.db. `checkpoint_pages`: how many pages each call of write_checkpoint() copies.
  // `kept_us`: see LedgerState. Errors: store::Error, here and everywhere.
  LedgerMachine(env::Env& env, std::int64_t node, int checkpoint_pages, std::int64_t kept_us);

  std::uint64_t applied_index() const override;
  std::uint64_t durable_index() const override;
  void make_durable() override;
  void apply(std::uint64_t index, std::uint64_t term, std::string_view payload) override;
  bool write_checkpoint(const env::DatabaseFile& file) override;
  std::vector<store::FilePart> unchanging_parts() override;
  bool is_sound(const env::DatabaseFile& checkpoint) override {
    return store::Archive::is_sound(checkpoint);
  }
  void restore(const env::DatabaseFile& checkpoint) override;

  store::Database& books() { return books_; }
  LedgerState& state() { return *state_; }
  OutcomeWaits& outcomes() { return outcomes_; }

  // One reply per command of entry `index`. REQUIRES: it was applied here, and at most
  // kRepliesKept entries were since.
  std::vector<Reply> take_replies(std::uint64_t index);

 private:
  static constexpr std::size_t kRepliesKept = 128;
  struct Kept {
    std::uint64_t index = 0;
    std::vector<Reply> replies;
  };

  void open_state();

  env::Env& env_;
  const std::int64_t node_;
  const int checkpoint_pages_;
  const std::int64_t kept_us_;
  store::Database books_;
  std::optional<LedgerState> state_;  // created again when the books are replaced
  std::optional<store::GradualCopy> checkpoint_;  // that is being written
  std::deque<Kept> kept_;             // ascending
  OutcomeWaits outcomes_;
};

}  // namespace lottery
