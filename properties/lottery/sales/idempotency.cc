#include "properties/lottery/sales/idempotency.h"

#include <utility>

#include "properties/lottery/reference/replies.h"
#include "properties/lottery/evidence/reply_difference.h"

namespace properties {
namespace {

std::string text(const lottery::Reply& reply) {
  return std::to_string(reply.status) + " " + reply.body;
}

std::optional<UserKey> key_of(const lottery::Command& command) {
  return std::visit(
      [](const auto& value) -> std::optional<UserKey> {
        if constexpr (requires {
                        value.user;
                        value.key;
                      }) {
          if (!value.user.empty() && !value.key.empty()) {
            return UserKey{value.user, value.key};
          }
        }
        return std::nullopt;
      },
      command);
}

}  // namespace

bool terminal_reply(std::int64_t status, std::string_view body) {
  if (status == 202 || status == 408 || status == 429 || status >= 500 || status < 200) {
    return false;
  }
  return status != 409 || error_word(body) != "key_reused";
}

void Idempotency::remember(simnet::Time at, const UserKey& key, const lottery::Reply& reply,
                           std::string_view who) {
  if (!terminal_reply(reply.status, reply.body)) {
    return;
  }
  const auto [known, fresh] = terminal_.emplace(key, reply);
  expect(fresh || same_reply(known, reply), at, [&, &known = known] {
    return "user " + key.first + ", key " + key.second + ": " + std::string(who) + " " +
           text(reply) + " after " + text(known);
  });
}

void Idempotency::entry(simnet::Time at, const lottery::EntryApplied& applied,
                        const Folded& folded) {
  expect(applied.replies.size() == folded.replies.size(), at,
         "entry {} has {} commands but got {} replies", as_entry(applied.index),
         folded.replies.size(), applied.replies.size());
  const std::size_t count = std::min(applied.replies.size(), folded.replies.size());
  for (std::size_t i = 0; i < count; ++i) {
    const lottery::Reply reply{static_cast<int>(applied.replies[i].status),
                               applied.replies[i].body};
    expect(same_reply(reply, folded.replies[i]), at, [&] {
      return "entry " + as_entry(applied.index) + ", command " + std::to_string(i) +
             ": the ledger answered " + reply_difference(reply, folded.replies[i]);
    });
    if (const auto key = key_of(folded.entry.commands[i])) {
      remember(at, *key, reply, "the ledger answered");
    }
  }
}

void Idempotency::client(simnet::Time at, const lottery::ClientReplied& replied,
                         const Reference& reference) {
  if (!terminal_reply(replied.status, replied.body)) {
    return;
  }
  const UserKey key{replied.user, replied.key};
  const lottery::Reply reply{static_cast<int>(replied.status), replied.body};
  remember(at, key, reply, "the client was answered");
  const KeyRow* const row = reference.state().key_row(key.first, key.second);
  if (row != nullptr) {
    expect(same_reply(reply, row->reply), at, [&] {
      return "user " + key.first + ", key " + key.second + ": the client was answered " +
             reply_difference(reply, row->reply);
    });
  }
}

void Idempotency::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  if (const auto* applied = event.as<lottery::EntryApplied>()) {
    for (const Folded& folded : evidence.reference.folded()) {
      if (folded.entry.index == applied->index) {
        entry(at, *applied, folded);
      }
    }
  } else if (const auto* replied = event.as<lottery::ClientReplied>()) {
    client(at, *replied, evidence.reference);
  }
}

template Checker make_property<Idempotency>(const SharedEvidence&);

}  // namespace properties
