// A question to one replica about itself, which it answers without its leader.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "system/lottery/protocol/ledger_call.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/frame.h"

namespace lottery {

// Null: no answer within a second. A view with its defaults: its release does not know the
// question.
template <class View>
env::awaitable<std::optional<View>> ask_replica(env::Env* env, std::string host,
                                                const char* operation) {
  rpc::FrameClient client(*env, {std::move(host), kLedgerPort});
  const LedgerQuery query{operation, "", "", std::string(kStale), 0, 0};
  std::string request = encode_call(query);
  const env::Result<std::string> answer =
      co_await client.request(std::move(request), std::chrono::seconds(1));
  if (!answer) {
    co_return std::nullopt;
  }
  const auto answers = rpc::try_unpack<LedgerAnswers>(*answer);
  if (answers && answers->size() == 1 && answers->front().status == 200) {
    co_return rpc::try_decode_known<View>(answers->front().body).value_or(View());
  }
  co_return View();
}

}  // namespace lottery
