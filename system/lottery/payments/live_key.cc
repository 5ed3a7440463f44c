#include "system/lottery/payments/live_key.h"

#include <optional>
#include <string>
#include <utility>

#include "system/rpc/codec.h"

namespace lottery {
namespace {

// Null: the ledger has not answered, or another server has changed the note meanwhile.
env::awaitable<std::optional<bool>> try_to_admit(LedgerClient* ledger, KeyTerms key) {
  Freshness linear{std::string(kLinear), 0};
  const std::string owner(kLedgerItself);
  const std::string id(kKeyNote);
  const env::Result<LedgerReply> found = co_await ledger->session(owner, id, std::move(linear));
  if (!found) {
    co_return std::nullopt;
  }
  const auto note =
      found->status == 200 ? rpc::decode_known<SessionView>(found->body) : SessionView();
  const std::string kind(key.is_live ? kLiveKey : "test");
  if (note.data == kind) {
    co_return true;
  }
  if (!key.is_live || !key.keeps_play_money) {
    // Each sale, prize and correction leaves a notification.
    const env::Result<LedgerClient::News> news = co_await ledger->news(-1);
    const env::Result<ProviderView> used = co_await ledger->provider();
    if (!news || !used || news->index < found->index) {
      co_return std::nullopt;
    }
    const bool was_live =
        note.version == 0 ? key.has_live_mark && used->since_us != 0 : note.data == kLiveKey;
    if (news->told.last != 0 && was_live != key.is_live) {
      co_return false;
    }
  }
  Command noting = SessionPut{owner, id, note.version + 1, kind};
  const env::Result<LedgerReply> reply = co_await ledger->propose(std::move(noting));
  co_return reply && reply->status == 200 ? std::optional(true) : std::nullopt;
}

}  // namespace

env::awaitable<bool> admit_key(env::Env* env, LedgerClient* ledger, KeyTerms key) {
  for (;;) {
    const std::optional<bool> is_admitted = co_await try_to_admit(ledger, key);
    if (is_admitted) {
      co_return *is_admitted;
    }
    co_await env::sleep_for(*env, std::chrono::milliseconds(100));
  }
}

}  // namespace lottery
