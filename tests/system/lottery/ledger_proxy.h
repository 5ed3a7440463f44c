// A host that passes calls on to the host "ledger", and lets a test change the answers.
#pragma once

#include <functional>
#include <string>
#include <utility>

#include "system/lottery/protocol/ledger_call.h"
#include "system/rpc/frame.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {

using AnswerEdit = std::function<void(const LedgerCall&, LedgerAnswers&)>;

inline env::awaitable<std::string> pass_on(env::Env* env, AnswerEdit edit, std::string frame) {
  const LedgerCall call = decode_call(frame);
  rpc::FrameClient ledger(*env, {.host = "ledger", .port = kLedgerPort});
  const env::Result<std::string> reply = co_await ledger.request(std::move(frame), seconds(2));
  auto answers = rpc::unpack<LedgerAnswers>(reply.value());
  edit(call, answers);
  co_return rpc::pack(answers);
}

// Returns what a client needs to call it.
inline LedgerMembers add_ledger_proxy(ServicesWorld& world, const AnswerEdit& edit) {
  world.add("proxy", [edit](env::Env& env) {
    return rpc::serve_frames(env, kLedgerPort, [edit, &env](std::string call, env::Instant) {
      return pass_on(&env, edit, std::move(call));
    });
  });
  return {{.id = 1, .host = "proxy", .learner = false}};
}

inline bool is_read_of(const std::string& operation, const LedgerCall& call) {
  const auto* const query = std::get_if<LedgerQuery>(&call);
  return query != nullptr && query->operation == operation;
}

}  // namespace lottery_test
