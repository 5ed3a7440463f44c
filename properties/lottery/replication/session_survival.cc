// S26: a session's version grows by one with each accepted write, and a user always finds the
// session that he was told is stored, or a newer one, whichever servers answer. Two browsers
// are never told different things about one version.
//
// Oracle: the ledger's replies, the carts that clients were told are stored, their later reads, and
// the final table. Blind: writes whose reply was lost; replies that no replica reported, because
// the power was cut between the commit of the books and the event. S26 and S14 then use the replies
// of the reference instead.
#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/curious_events.h"
#include "system/lottery/protocol/protocol.h"

namespace properties {

class SessionSurvival final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;
  void begin_from(const Reference& reference) override;

 private:
  struct Stored {
    std::int64_t version = 0;
    std::string body;
  };

  void applied(simnet::Time at, const Folded& folded,
               const std::vector<lottery::CommandReply>& replies);
  // A browser was told that this is stored.
  void told(simnet::Time at, const std::string& body);
  void saw(simnet::Time at, const lottery::ClientSaw& event);

  std::map<std::string, std::int64_t> versions_;  // session -> version in the ledger's latest reply
  std::map<std::string, Stored> acknowledged_;    // target -> latest acknowledged
  std::map<std::pair<std::string, std::int64_t>, std::string> data_;  // by session and version
  std::map<std::pair<std::string, std::int64_t>, std::pair<std::string, Stored>> looks_;
};

namespace {

lottery::SessionView decoded(const std::string& body) {
  return rpc::try_decode<lottery::SessionView>(body).value_or(lottery::SessionView());
}

}  // namespace

void SessionSurvival::begin_from(const Reference& reference) {
  for (const auto& [id, session] : reference.state().sessions().all()) {
    versions_[id] = session.version;
  }
}

// This judges the ledger's own replies and not those of the reference; S7 compares the two.
void SessionSurvival::applied(simnet::Time at, const Folded& folded,
                              const std::vector<lottery::CommandReply>& replies) {
  const std::size_t count = std::min(replies.size(), folded.entry.commands.size());
  for (std::size_t i = 0; i < count; ++i) {
    const auto* put = std::get_if<lottery::SessionPut>(&folded.entry.commands[i]);
    if (put == nullptr || replies[i].status != 200) {
      continue;
    }
    const std::int64_t stored = decoded(replies[i].body).version;
    std::int64_t& before = versions_[put->session];
    // Commands such as TakeBreak also write the sessions that the ledger owns, without reporting
    // the new version. If the reference accepts this write, the previous version did exist.
    if (put->user == lottery::kLedgerItself && folded.replies[i].status == 200) {
      before = std::max(before, put->version - 1);
    }
    expect(stored == before || stored == before + 1, at,
           "session {} went from version {} to {} in entry {}", put->session, before, stored,
           as_entry(folded.entry.index));
    before = stored;
  }
}

void SessionSurvival::told(simnet::Time at, const std::string& body) {
  const lottery::SessionView view = decoded(body);
  const std::string& first =
      data_.try_emplace({view.session, view.version}, view.data).first->second;
  expect(first == view.data, at,
         "version {} of session {} is \"{}\" in one browser, and \"{}\" in another", view.version,
         view.session, first, view.data);
}

void SessionSurvival::saw(simnet::Time at, const lottery::ClientSaw& event) {
  const auto look = looks_.find({event.user, event.look});
  if (look == looks_.end()) {
    return;
  }
  const auto [target, stored] = look->second;
  looks_.erase(look);
  const lottery::SessionView seen = decoded(event.body);
  const bool same = seen.version == stored.version && event.body == stored.body;
  expect(event.status == 200 && (seen.version > stored.version || same), at,
         "user {} had stored {} and then found {} {} at {}", event.user, stored.body, event.status,
         event.body, target);
}

void SessionSurvival::on_event(simnet::Time at, const env::EventRef& event,
                               const Evidence& evidence) {
  for (const Folded& folded : evidence.reference.folded()) {
    applied(at, folded, replies_told(folded, event));
  }
  if (const auto* got = event.as<lottery::CuriousGot>()) {
    if (got->attempt == lottery::attempt::kSecondBrowser && got->status == 200) {
      told(at, got->body);
    }
  } else if (const auto* stored = event.as<lottery::CartStored>()) {
    told(at, stored->body);
    Stored& known = acknowledged_[stored->target];
    if (known.version <= stored->version) {
      known = {stored->version, stored->body};
    }
  } else if (const auto* looked = event.as<lottery::ClientLooked>()) {
    looks_.erase({looked->user, looked->look});  // a restarted client counts from 1 again
    const auto known = acknowledged_.find(looked->target);
    if (known != acknowledged_.end()) {
      looks_.emplace(std::pair{looked->user, looked->look}, *known);
    }
  } else if (const auto* seen = event.as<lottery::ClientSaw>()) {
    saw(at, *seen);
  }
}

void SessionSurvival::at_end(const FinalState& final, const Reference&) {
  for (const auto& [target, stored] : acknowledged_) {
    const std::string session = target.substr(target.rfind('/') + 1);
    const std::int64_t version =
        final.furthest().books->integer("SELECT version FROM sessions WHERE id = ?1", session);
    expect(version >= stored.version, final.at,
           "session {} ended at version {} after version {} was acknowledged", session, version,
           stored.version);
  }
}

template Checker make_property<SessionSurvival>(const SharedEvidence&);

}  // namespace properties
