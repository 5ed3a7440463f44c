// S69: the leader changes members and hands over safely, and other replicas point to it.
//
// Oracle: the state of the core, which S61 checks, when a call begins and ends. Blind: how long a
// change takes; why one fails in a process that has handed over before.
#include "properties/lottery/monitors/monitor.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/raft/tracepoints.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

bool is_reachable(const raft::Core& core, raft::NodeId id) {
  const auto progress = core.progress();
  return progress.contains(id) && progress.at(id).recently_active && progress.at(id).counts;
}

bool has_effect_of(const raft::Configuration& members, const lottery::MemberChange& change) {
  const auto id = static_cast<raft::NodeId>(change.member);
  return change.action == "promote" ? members.is_voter(id)
                                    : members.contains(id) == (change.action == "add");
}

}  // namespace

class LeaderCalls final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (const auto* began = point.as<lottery::CallBegan>()) {
      const raft::NodeId leader = began->core.leader();
      Call call{&began->call, context.now(), began->core.term(), began->core.applied(), {}, {}, {}};
      if (const auto* change = std::get_if<lottery::MemberChange>(&began->call)) {
        call.change = *change;
        call.at_once = answer_at_once(context, *began, *change);
      } else if (const auto* commands = std::get_if<lottery::Proposals>(&began->call);
                 commands == nullptr || commands->empty()) {
        return;
      } else if (leader == raft::kNobody) {
        call.waits_until = std::min(began->deadline.time_since_epoch(),
                                    context.now() + std::chrono::milliseconds(150));
      } else if (leader != began->core.id()) {
        call.at_once = "not_leader";
      }
      processes_.of(context.host).calls.push_back(std::move(call));
    } else if (const auto* ended = point.as<lottery::CallEnded>()) {
      std::vector<Call>& calls = processes_.of(context.host).calls;
      if (const auto call = std::ranges::find(calls, ended->call, &Call::call);
          call != calls.end()) {
        on_ended(context, *call, *ended);
        calls.erase(call);
      }
    } else {
      judge_hand_over(context, point);
    }
  }

 private:
  struct Call {
    const lottery::LedgerCall* call = nullptr;
    simnet::Duration began_at{};
    raft::Term term = 0;
    raft::Index applied = 0;
    std::optional<lottery::MemberChange> change;
    // The error that it gets at once, or an empty word for success. Null: it must be proposed.
    std::optional<std::string> at_once;
    std::optional<simnet::Duration> waits_until;  // for an election
  };
  struct Process {
    std::vector<Call> calls;
    bool must_transfer = false;
    std::optional<simnet::Duration> hands_over_since;  // for the first time
  };

  static std::optional<std::string> answer_at_once(const Context& context,
                                                   const lottery::CallBegan& began,
                                                   const lottery::MemberChange& change) {
    const raft::Core& core = began.core;
    const raft::Configuration& members = core.configuration();
    const auto id = static_cast<raft::NodeId>(change.member);
    if (context.now() > began.deadline.time_since_epoch()) {
      return "too_late";
    }
    if (!core.leads_with_quorum()) {
      return "not_leader";
    }
    if (std::ranges::count(began.members, id, &lottery::LedgerMember::id) == 0 ||
        (change.action == "promote" ? !members.contains(id)
                                    : change.action != "add" && change.action != "remove")) {
      return "bad_request";
    }
    if (!core.configuration_committed() || has_effect_of(members, change)) {
      return core.configuration_committed() ? "" : "busy";
    }
    if (change.action == "promote") {
      const raft::Index match = is_reachable(core, id) ? core.progress().at(id).match : 0;
      if (match == 0 ||
          std::cmp_greater(core.last_index() - match, threshold("ledger.learner_lag_entries"))) {
        return "behind";
      }
    }
    const auto stays = [&](raft::NodeId voter) {
      return voter != id && (voter == core.id() || is_reachable(core, voter));
    };
    if (members.is_voter(id) &&
        2 * std::ranges::count_if(members.voters, stays) < std::ssize(members.voters)) {
      return "needed";
    }
    return std::nullopt;
  }

  void on_ended(const Context& context, const Call& call, const lottery::CallEnded& ended) {
    const lottery::LedgerAnswer& answer = ended.answers.at(0);
    require(context, answer.status >= 200, "each command is answered");
    const std::string word = answer.status < 400 ? "" : error_word(answer.body);
    if (call.at_once) {
      require(context, word == *call.at_once && !context.is_late(call.began_at),
              "a call that needs no entry gets its answer at once", *call.at_once);
      if (word == "not_leader") {
        const auto leader =
            std::ranges::find(ended.members, ended.core.leader(), &lottery::LedgerMember::id);
        require(context,
                rpc::decode_known<lottery::ErrorView>(answer.body).detail ==
                    (leader == ended.members.end() ? "" : leader->host),
                "a replica that does not lead names the leader");
      }
    } else if (call.change) {
      const bool is_undisturbed = ended.core.leads_with_quorum() &&
                                  ended.core.term() == call.term &&
                                  !processes_.of(context.host).hands_over_since;
      require(context,
              word.empty() || (!is_undisturbed &&
                               (word == "not_leader" || word == "unknown" || word == "busy")),
              "a safe change of members is made", call.change->action);
    } else if (call.waits_until && word == "not_leader" && ended.core.leader() == raft::kNobody &&
               ended.core.applied() == call.applied) {
      require(context, !context.is_early(*call.waits_until) && !context.is_late(call.waits_until),
              "a command waits a moment for the end of an election");
    }
    if (call.change && word.empty()) {
      const auto view = rpc::decode_known<lottery::MembersView>(answer.body);
      const raft::Configuration told{{view.voters.begin(), view.voters.end()},
                                     {view.learners.begin(), view.learners.end()}};
      require(context,
              has_effect_of(told, *call.change) && told == ended.core.committed_configuration(),
              "a confirmed change of members is committed", call.change->action);
    }
  }

  void judge_hand_over(const Context& context, const probe::Tracepoint& point) {
    if (const auto* began = point.as<lottery::HandOverBegan>()) {
      Process& own = processes_.of(context.host);
      own.must_transfer =
          began->core.leads_with_quorum() && began->core.configuration().voters.size() > 1;
      if (own.must_transfer && !own.hands_over_since) {
        own.hands_over_since = context.now();
      }
    } else if (const auto* called = point.as<raft::Called>();
               called != nullptr && called->call.verb == raft::Verb::transfer_leadership) {
      const raft::NodeId to = called->call.number;
      const bool is_first = std::exchange(processes_.of(context.host).must_transfer, false);
      require(context,
              !is_first ||
                  (called->core.configuration().is_voter(to) && is_reachable(called->core, to)),
              "leadership is first offered to a voter that answers");
    } else if (const auto* ended = point.as<lottery::HandOverEnded>()) {
      const Process& own = processes_.of(context.host);
      const bool gives_up =
          own.hands_over_since && ended->core.leads_with_quorum() &&
          context.now() < std::min(ended->deadline.time_since_epoch(),
                                   *own.hands_over_since + std::chrono::seconds(1));
      require(context, !own.must_transfer && !gives_up, "a leader that leaves hands over first");
    }
  }

  PerProcess<Process> processes_;
};

template Checker make_property<LeaderCalls>(const SharedEvidence&);

}  // namespace properties
