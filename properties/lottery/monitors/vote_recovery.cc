// S66: a replica that cannot trust its disk asks the voters before it votes, and no other one does.
// See system/replica/founders.h.
//
// Oracle: the answers that it got, the cores that gave them, and the faults. Blind: whether the
// witness is right; how many must answer while the members disagree on who votes.
#include "properties/lottery/monitors/monitor.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/replica/events.h"
#include "system/replica/tracepoints.h"

namespace properties {
namespace {

bool stands_as(const replica::Founding& member, replica::Standing standing) {
  return member.standing == static_cast<std::uint64_t>(standing);
}

struct Quorums {
  bool of_logs = false;       // all voters have answered, and every majority has one with a log
  bool of_originals = false;  // even without the copies
};

// Null: the answers disagree on who votes.
std::optional<Quorums> quorums_in(const std::map<raft::NodeId, replica::Founding>& answers) {
  const std::vector<std::uint64_t>& voters = answers.begin()->second.voters;
  std::size_t answered = 0;
  std::size_t originals = 0;
  std::size_t copies = 0;
  for (const auto& [id, answer] : answers) {
    if (answer.voters != voters || voters.empty()) {
      return std::nullopt;
    }
    if (std::ranges::count(voters, id) != 0) {
      ++answered;
      originals += stands_as(answer, replica::Standing::begun) ? 1 : 0;
      copies += stands_as(answer, replica::Standing::copied) ? 1 : 0;
    }
  }
  return Quorums{answered == voters.size() && 2 * (originals + copies) >= answered,
                 2 * originals >= answered};
}

}  // namespace

class VoteRecovery final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    judge_quorum(context, point);
    if (const auto* survey = point.as<replica::SurveyBegan>()) {
      on_survey(context);
      processes_.of(context.host).answers = survey->known;
    } else if (const auto* answered = point.as<replica::SurveyAnswered>()) {
      Process& own = processes_.of(context.host);
      own.surveyed_at = context.now();
      if (answered->answer) {
        own.answers[answered->by] = *answered->answer;
      }
    } else if (const auto* telling = point.as<replica::FoundingTold>()) {
      const raft::Core& core = telling->core;
      const replica::Founding& told = telling->told;
      require(context,
              told.term == core.term() && told.last_index == core.last_index() &&
                  told.last_term == core.term_at(core.last_index()) &&
                  std::ranges::includes(told.voters, core.configuration().voters) &&
                  std::ranges::includes(told.voters, core.committed_configuration().voters),
              "a replica tells its term, the end of its log and its voters");
      require(context, core.may_vote() || !stands_as(told, replica::Standing::begun),
              "a log with lost entries vouches for nothing");
    } else if (const auto* settled = point.as<replica::Settled>();
               settled != nullptr && settled->options.is_copy) {
      require(
          context,
          settled->options.members.size() == 1 || !processes_.of(context.host).votes_from_its_disk,
          "the copy of a disk is not trusted");
    } else if (const auto* called = point.as<raft::Called>();
               called != nullptr && called->call.verb == raft::Verb::regain_vote) {
      on_regain(context, *called);
    }
  }

  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    const auto context = event.name().starts_with("raft.")
                             ? Context::of(at, evidence.outside, evidence.reference)
                             : std::nullopt;
    if (!context) {
      return;
    }
    if (const auto* opened = event.as<replica::Opened>()) {
      Process& own = processes_.of(context->host);
      own.is_open = true;
      own.votes_from_its_disk = opened->term != 0 && opened->distrusted_up_to == 0;
      require(*context, !context->is_late(std::exchange(own.surveyed_at, std::nullopt)),
              "a new replica takes part as soon as it knows enough");
    } else if (const auto* waits = event.as<replica::WaitsForFounders>()) {
      require(*context,
              !waits->missing.empty() && std::exchange(processes_.of(context->host).missing,
                                                       waits->missing) != waits->missing,
              "the voters that a bootstrap lacks are reported when they change");
    } else if (event.as<replica::DiskIsACopy>() != nullptr) {
      require(*context, context->outside.folder_had_mishap(),
              "only a moved folder counts as a copy");
    }
  }

 private:
  struct Process {
    std::map<raft::NodeId, replica::Founding> answers;
    std::optional<simnet::Duration> surveyed_at;
    std::vector<std::uint64_t> missing;  // as it has reported
    bool is_open = false;
    bool votes_from_its_disk = false;
    bool is_surveying = false;
    bool has_witness = false;
    std::optional<raft::Index> unwitnessed;  // the end of a log that only copies vouch for
  };

  void on_regain(const Context& context, const raft::Called& called) {
    const Process& own = processes_.of(context.host);
    require(context, !called.core.may_vote(), "only a replica without a vote regains one");
    require(context, !own.unwitnessed, "copies count only if they have all that the witness knows");
    for (const auto& [id, answer] : own.answers) {
      if (stands_as(answer, replica::Standing::begun) &&
          std::ranges::count(answer.voters, id) != 0) {
        require(context,
                called.call.number >= answer.term &&
                    called.call.end >= raft::Core::LogEnd{answer.last_term, answer.last_index},
                "a lost vote is regained beyond the term and log of every voter");
      }
    }
  }

  void judge_quorum(const Context& context, const probe::Tracepoint& point) {
    if (const auto* configured = point.as<lottery::LedgerConfigured>()) {
      processes_.of(context.host).has_witness = configured->has_bank;
    } else if (const auto* began = point.as<replica::SurveyBegan>();
               began != nullptr && !began->known.empty()) {
      Process& own = processes_.of(context.host);
      require(context,
              !std::exchange(own.is_surveying, true) ||
                  !quorums_in(own.answers).value_or(Quorums()).of_logs,
              "a replica stops asking when it knows enough");
    } else if (const auto* ended = point.as<replica::SurveyEnded>()) {
      Process& own = processes_.of(context.host);
      const std::optional<Quorums> quorums = quorums_in(own.answers);
      require(context,
              !quorums ||
                  (quorums->of_logs && quorums->of_originals != ended->promised.relies_on_copies),
              "a vote returns only when all voters have answered, and half of them have logs");
      own.is_surveying = false;
      own.unwitnessed = own.has_witness && ended->promised.relies_on_copies
                            ? std::optional(ended->promised.log.index)
                            : std::nullopt;
    } else if (const auto* witness = point.as<replica::WitnessAnswered>()) {
      Process& own = processes_.of(context.host);
      require(context, own.unwitnessed.has_value(), "the witness is asked only about copies");
      if (witness->last && witness->last <= own.unwitnessed) {
        own.unwitnessed.reset();
      }
    }
  }

  void on_survey(const Context& context) {
    const Process& own = processes_.of(context.host);
    require(context, !own.votes_from_its_disk, "a replica with a sound disk asks nobody");
    if (!own.surveyed_at) {
      return;
    }
    require(context, !context.is_early(*own.surveyed_at + std::chrono::milliseconds(100)),
            "a replica pauses before it asks the others again");
    const auto silent = std::ranges::count_if(
        context.outside.first_voters(), [&](raft::NodeId id) { return !own.answers.contains(id); });
    require(context, own.is_open || silent <= 1 || !own.missing.empty(),
            "a bootstrap that lacks voters says so");
  }

  PerProcess<Process> processes_;
};

template Checker make_property<VoteRecovery>(const SharedEvidence&);

}  // namespace properties
