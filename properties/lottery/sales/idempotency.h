// S7: one (user, key) has one terminal reply for ever, however often the request is repeated.
// Another request under the key is refused with 409 key_reused and has no effect. Every reply of
// the ledger is the one that the rules require.
//
// Oracle: the first terminal reply of each key, emitted by the ledger or received by a client, is
// compared with all later ones. Every reply is compared with the reference byte by byte; of
// refusals only the status, the error word and the member current. Blind: the sentence for people
// in a refusal; replies that no client received and nobody asked for again.
#pragma once

#include "properties/lottery/evidence/property.h"
#include "system/env/lookup.h"

namespace properties {

// Whether a reply is final: not 202, no time-out (408), rate limit (429) or server error, and not
// the refusal of a reused key.
bool terminal_reply(std::int64_t status, std::string_view body);

class Idempotency final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  void remember(simnet::Time at, const UserKey& key, const lottery::Reply& reply,
                std::string_view who);
  void entry(simnet::Time at, const lottery::EntryApplied& applied, const Folded& folded);
  void client(simnet::Time at, const lottery::ClientReplied& replied, const Reference& reference);

  env::Lookup<UserKey, lottery::Reply> terminal_;
};

}  // namespace properties
