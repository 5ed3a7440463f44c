#include "system/replica/founders.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "system/probe/probe.h"
#include "system/replica/codec.h"
#include "system/replica/events.h"
#include "system/replica/tracepoints.h"
#include "system/rpc/binary.h"
#include "system/rpc/frame.h"

namespace replica {
namespace {

constexpr env::Duration kAnswer = std::chrono::seconds(2);
constexpr env::Duration kPause = std::chrono::milliseconds(100);

bool has_begun(const Founding& member) {
  return member.standing == static_cast<std::uint64_t>(Standing::begun) ||
         member.standing == static_cast<std::uint64_t>(Standing::copied);
}

bool only_follows(raft::NodeId id, const Founding& member) {
  return std::ranges::count(member.voters, id) == 0;
}

// Null: no answer.
env::awaitable<std::optional<Founding>> ask(env::Env* env, env::Endpoint member) {
  env::Result<env::Stream> connected = co_await env->connect(std::move(member), kAnswer);
  if (!connected) {
    co_return std::nullopt;
  }
  env::Stream stream = std::move(*connected);
  stream.expires_at(env->now() + kAnswer);
  const std::string question = encode_frame(FrameKind::founding_question, {});
  if (co_await rpc::write_frame(stream, question)) {
    co_return std::nullopt;
  }
  rpc::FrameReader reader;
  const env::Result<std::string> bytes = co_await reader.next(stream);
  if (!bytes) {
    co_return std::nullopt;
  }
  const std::optional<Frame> frame = rpc::try_read(decode_frame, *bytes);
  if (frame && frame->kind == FrameKind::founding_answer) {
    co_return rpc::try_unpack<Founding>(frame->body);
  }
  co_return std::nullopt;
}

}  // namespace

Founders::Founders(env::Env& env, const env::DatabaseFile& file, raft::NodeId self,
                   std::set<raft::NodeId> voters, std::map<raft::NodeId, env::Endpoint> peers,
                   std::function<env::awaitable<bool>()> may_bootstrap)
    : env_(env),
      file_(file),
      self_(self),
      voters_(std::move(voters)),
      peers_(std::move(peers)),
      may_bootstrap_(std::move(may_bootstrap)) {}

void Founders::open(const Found& found) {
  probe::tracepoint(FoundersOpened{self_, voters_, !peers_.empty(), found, file_.text(),
                                   may_bootstrap_ != nullptr});
  file_.save_again();
  std::optional<Founding> stored;
  if (const std::optional<std::string>& text = file_.text()) {
    stored = rpc::try_unpack<Founding>(*text);
    probe::hit_if<"replica.founders_forgotten">(!stored);
  }
  if (found.is_copy && found.is_new && stored &&
      stored->standing == static_cast<std::uint64_t>(Standing::waiting)) {
    stored.reset();  // the original may have become a founder with this number, and voted
  }
  own_ = stored.value_or(Founding());
  const bool was_copied = this->standing() == Standing::copied && found.has_log;
  const bool took_part = !found.is_new || (stored && has_begun(*stored) && found.has_log);
  if (took_part && !peers_.empty() && (was_copied || (found.is_copy && !found.lost_its_vote))) {
    probe::hit<"replica.disk_is_a_copy">();
    become(Standing::copied, std::move(own_.founders));
    return;
  }
  const bool founds = voters_.contains(self_) && (!peers_.empty() || may_bootstrap_);
  Standing standing = Standing::begun;
  if (found.is_new && founds) {
    standing = stored ? this->standing() : Standing::waiting;
    if (standing == Standing::begun && !found.has_log) {
      standing = Standing::lost;
    }
  }
  own_.standing = static_cast<std::uint64_t>(found.lost_its_vote ? Standing::lost : standing);
  if (this->standing() == Standing::waiting && !stored) {
    own_.number = env_.random("replica.founding");
    file_.save(rpc::pack(own_));
  }
}

void Founders::become(Standing standing, std::vector<Founder> founders) {
  own_.standing = static_cast<std::uint64_t>(standing);
  own_.founders = std::move(founders);
  file_.save(rpc::pack(own_));
}

env::awaitable<void> Founders::ask_around(Answers* answers) {
  probe::tracepoint(SurveyBegan{*answers});
  for (const auto& peer : peers_) {
    env::Endpoint member = peer.second;
    const std::optional<Founding> answer = co_await ask(&env_, std::move(member));
    probe::tracepoint(SurveyAnswered{peer.first, answer});
    if (answer) {
      answers->insert_or_assign(peer.first, *answer);
    }
  }
}

// Only the founder begins by himself. So he alone looks at members that had no part in the
// beginning: a term shows that there was one.
std::optional<std::vector<Founder>> Founders::judge(const Answers& answers) {
  const bool is_founder = self_ == *voters_.begin();
  std::vector<Founder> all{{self_, own_.number}};
  std::vector<std::uint64_t> missing;
  for (const auto& [id, endpoint] : peers_) {
    const auto answer = answers.find(id);
    const bool answered = answer != answers.end();
    const bool is_voter = voters_.contains(id);
    const bool known =
        answered && std::ranges::any_of(answer->second.founders, [&](const Founder& founder) {
          return founder.id == self_ && founder.number == own_.number;
        });
    // A founder that has lost its log at once is the only one who knows of the beginning.
    if ((known && is_voter) || (answered && has_begun(answer->second) &&
                                (is_voter || (is_founder && answer->second.term > 0)))) {
      probe::hit_if<"replica.disk_was_lost">(!known);
      become(known ? Standing::begun : Standing::lost, answer->second.founders);
      return std::nullopt;
    }
    if (!is_voter) {
      continue;
    }
    if (answered && answer->second.standing == static_cast<std::uint64_t>(Standing::waiting)) {
      all.push_back({id, answer->second.number});
    } else {
      missing.push_back(id);
    }
  }
  if (missing.empty() && is_founder) {
    return all;
  }
  if (!missing.empty() && missing != missing_) {
    missing_ = missing;
    const WaitsForFounders waits{self_, std::move(missing)};
    env_.emit(waits);
  }
  return std::nullopt;
}

env::awaitable<void> Founders::settle() {
  while (standing() == Standing::waiting) {
    Answers answers;
    co_await ask_around(&answers);
    std::optional<std::vector<Founder>> founders = judge(answers);
    if (founders && may_bootstrap_) {
      const bool may = co_await may_bootstrap_();
      probe::tracepoint(BootstrapJudged{may});
      if (!may) {
        founders.reset();
      }
    }
    if (founders) {
      become(Standing::begun, std::move(*founders));
    }
    probe::tracepoint(StandingKnown{own_});
    if (standing() == Standing::waiting) {
      co_await env::sleep_for(env_, kPause);
    }
  }
}

// The voters are those of the best log. All of them have to answer: one that does not may still be
// asking for votes in a term in which this member has given its own. And so many must have their
// logs that every majority has one of them.
std::optional<Founders::Promised> Founders::promised(const Answers& answers) const {
  Promised most;
  const std::vector<std::uint64_t>* voters = nullptr;
  for (const auto& [id, answer] : answers) {
    if (!has_begun(answer)) {
      continue;
    }
    most.term = std::max(most.term, answer.term);
    const raft::Core::LogEnd end{answer.last_term, answer.last_index};
    if (voters == nullptr || end > most.log) {
      most.log = end;
      voters = &answer.voters;
    }
  }
  if (voters == nullptr || voters->empty()) {
    return std::nullopt;
  }
  std::size_t whole = 0;
  std::size_t originals = 0;
  for (const std::uint64_t voter : *voters) {
    const auto answer = answers.find(voter);
    if (answer == answers.end()) {
      return std::nullopt;
    }
    whole += has_begun(answer->second) ? 1 : 0;
    // The empty disk of a member that was added later has begun, too.
    const bool is_own = answer->second.standing == static_cast<std::uint64_t>(Standing::begun);
    originals += is_own && !only_follows(voter, answer->second) ? 1 : 0;
  }
  const std::size_t majority = voters->size() / 2 + 1;
  if (whole + majority <= voters->size()) {
    return std::nullopt;
  }
  most.relies_on_copies = originals + majority <= voters->size();
  // A learner may have entries that no voter has, and no candidate could match its log. They were
  // not committed, unless the voters have copies.
  if (!most.relies_on_copies) {
    most.log = {};
    for (const auto& [id, answer] : answers) {
      if (has_begun(answer) &&
          (!only_follows(id, answer) || std::ranges::count(*voters, id) != 0)) {
        most.log = std::max(most.log, raft::Core::LogEnd{answer.last_term, answer.last_index});
      }
    }
  }
  return most;
}

env::awaitable<Founders::Promised> Founders::remember(Founding own) {
  Answers answers;
  answers.emplace(self_, std::move(own));
  for (;;) {
    co_await ask_around(&answers);
    if (const std::optional<Promised> known = promised(answers)) {
      co_return *known;
    }
    co_await env::sleep_for(env_, kPause);
  }
}

}  // namespace replica
