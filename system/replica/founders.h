// A service of several members begins once. A member whose disk is empty cannot tell by itself
// whether the service is new or whether the disk was lost. If it took part without knowing, it
// could vote a second time, and a majority of lost disks would begin a second service beside the
// first.
//
// So each new disk draws a number, and its member takes no part yet. The founder, which is the
// member with the smallest id, begins the service when all other voters have told it that they are
// new as well. It remembers their numbers. Every member that knows them passes them on: who finds
// his own number there is one of the first; for everybody else who is new, the disk was lost.
//
// Who has lost his disk has forgotten his vote. But whoever asked for it has stored the term
// before, and whoever sent entries has stored them. So when all other voters have told their terms
// and the ends of their logs, it is known what he can have promised at most, and he votes in later
// terms. This holds while fewer than a majority have lost their disks.
//
// A copy of a disk, the member's own or another's, may be out of date in the same ways, so its
// member asks as well. But somebody has chosen to put it there, so its log counts among those that
// are left: with copies, a service goes on that has lost most of its disks. It may then lack
// entries that were committed, so it first asks a witness outside, if it has one
// (ReplicaOptions::witness).
//
// Limits: members that were added later are not known by number. When the founder and all other
// voters have lost their disks, only ReplicaOptions::may_bootstrap keeps them from beginning again.
// So it is with a service that began with one member, if that has lost its disk while all others
// are away. Nothing does if it has got a copy of that time.
//
// Decisions:
// - A member that lost entries or its vote is distrusted (log.h says why). While there is no
//   leader, one that lost entries asks all voters how far their logs go, and then votes for a log
//   that is as good.
// - A member that lost entries reports it in its heartbeat replies (`system/raft`), so that a
//   leader without new entries sends the missing ones. Otherwise a quiet cluster would continue
//   with a voter that must not vote.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "system/env/async.h"
#include "system/raft/core.h"
#include "system/store/saved_text.h"

namespace replica {

struct Founder {
  std::uint64_t id = 0;
  std::uint64_t number = 0;  // of its disk
};
BOOST_DESCRIBE_STRUCT(Founder, (), (id, number))

enum class Standing : std::uint8_t {
  waiting,  // it is new, and does not know yet whether the service is
  begun,    // it takes part
  lost,     // it is new, and the service is not
  copied,   // it has a log, but perhaps not the one with which it took part last
};

// What a member remembers, and tells others who ask.
struct Founding {
  std::uint64_t standing = 0;     // Standing
  std::uint64_t number = 0;       // of this member's disk
  std::vector<Founder> founders;  // when it has begun; empty if it began before there were numbers
  // Of its log. Not stored here.
  std::uint64_t term = 0;
  std::uint64_t last_term = 0;
  std::uint64_t last_index = 0;
  std::vector<std::uint64_t> voters;  // of the latest configuration, and of the committed one
};
BOOST_DESCRIBE_STRUCT(Founding, (),
                      (standing, number, founders, term, last_term, last_index, voters))

class Founders {
 public:
  // `voters`: of the first configuration. `peers`: all others that can be members. Errors:
  // store::Error, here and everywhere.
  Founders(env::Env& env, const env::DatabaseFile& file, raft::NodeId self,
           std::set<raft::NodeId> voters, std::map<raft::NodeId, env::Endpoint> peers,
           std::function<env::awaitable<bool>()> may_bootstrap = {});

  // What was found of the member's log: whether there was one, whether it has ever known a term,
  // and whether its vote was lost. Call this once, before all that follows.
  struct Found {
    bool has_log = false;
    bool is_new = false;
    bool lost_its_vote = false;
    bool is_copy = false;
  };
  void open(const Found& found);
  Standing standing() const { return static_cast<Standing>(own_.standing); }
  bool has_forgotten() const {
    return standing() == Standing::lost || standing() == Standing::copied;
  }
  // Completes when the member no longer waits.
  env::awaitable<void> settle();
  const Founding& told() const { return own_; }

  // What this member can have promised at most before its disk was lost.
  struct Promised {
    raft::Term term = 0;
    raft::Core::LogEnd log;
    bool relies_on_copies = false;  // too few have their own disks to vouch for `log`
  };
  // Completes when enough others have told it. `own`: what it tells them.
  env::awaitable<Promised> remember(Founding own);
  // It takes part again like all others.
  void regained() { become(Standing::begun, std::move(own_.founders)); }

 private:
  using Answers = std::map<raft::NodeId, Founding>;

  void become(Standing standing, std::vector<Founder> founders);
  // Asks everybody once. Who does not answer keeps what he said before.
  env::awaitable<void> ask_around(Answers* answers);
  // Returns the founders if all that is left to do is to begin the service.
  std::optional<std::vector<Founder>> judge(const Answers& answers);
  // Null: others have to answer first.
  std::optional<Promised> promised(const Answers& answers) const;

  env::Env& env_;
  store::SavedText file_;
  const raft::NodeId self_;
  const std::set<raft::NodeId> voters_;
  const std::map<raft::NodeId, env::Endpoint> peers_;
  const std::function<env::awaitable<bool>()> may_bootstrap_;
  Founding own_;
  std::vector<std::uint64_t> missing_;  // who did not answer last time
};

}  // namespace replica
