// An entry of a later format would stop a replica of an earlier release at every start. So the
// leader asks all members first, and notes their answer in the log: from then on nobody is asked
// again, and a member that is away holds up nothing.
#include "system/lottery/ledger/ask_replica.h"
#include "system/lottery/ledger/format_waits.h"
#include "system/lottery/ledger/ledger_node.h"
#include "system/lottery/protocol/events.h"

namespace lottery {

env::awaitable<bool> LedgerNode::agree_on(std::uint8_t format, env::Instant deadline) {
  const std::string note = std::string(kFormatNote) + std::to_string(format);
  try {
    if (const auto noted = machine_.state().session(note); noted && noted->user == kLedgerItself) {
      co_return true;
    }
  } catch (const store::Error& error) {
    env_.fail_stop(error.what());
    co_return false;
  }
  const raft::Configuration members = replica_->core().configuration();
  for (const LedgerMember& member : options_.members) {
    if (member.id != options_.id && members.contains(member.id)) {
      std::string host = member.host;
      const auto known = co_await ask_replica<FormatView>(&env_, std::move(host), "format");
      if (!known || known->format < format) {
        env_.emit(FormatWaits{format, member.host});
        co_return false;
      }
    }
  }
  Proposals noting(1, SessionPut{std::string(kLedgerItself), note, 1, ""});
  const LedgerAnswers answers = co_await propose(std::move(noting), deadline);
  co_return answers.front().status == 200;
}

}  // namespace lottery
