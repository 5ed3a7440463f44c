// S81: bootstrap needs every initial voter, and a replica with a replaced disk does not count as
// one. See system/replica/founders.h. Otherwise a mistake here would show only after most disks are
// lost.
//
// Oracle: what a replica has found on its disk, and what the others have answered. Blind: the later
// return of its vote (S66).
#include "properties/lottery/monitors/monitor.h"
#include "system/replica/tracepoints.h"
#include "system/rpc/binary.h"

namespace properties {
namespace {

replica::Standing standing_in(const replica::Founding& member) {
  return static_cast<replica::Standing>(member.standing);
}

std::map<std::uint64_t, std::uint64_t> disks_in(const replica::Founding& member) {
  std::map<std::uint64_t, std::uint64_t> numbers;
  for (const replica::Founder& founder : member.founders) {
    numbers[founder.id] = founder.number;
  }
  return numbers;
}

replica::Standing standing_at_start(const replica::FoundersOpened& opened,
                                    replica::Standing stored) {
  using enum replica::Standing;
  const replica::Founders::Found& found = opened.found;
  if (opened.has_peers && found.has_log && stored == copied) {
    return copied;
  }
  if (found.lost_its_vote) {
    return lost;
  }
  if (!found.is_new || (found.has_log && stored == begun)) {
    return opened.has_peers && found.is_copy ? copied : begun;
  }
  if ((!opened.has_peers && !opened.is_guarded) || !opened.voters.contains(opened.self)) {
    return begun;
  }
  return stored == begun ? lost : stored;
}

replica::Founding known_at_start(const replica::FoundersOpened& opened) {
  auto known =
      rpc::try_unpack<replica::Founding>(opened.stored.value_or("")).value_or(replica::Founding());
  if (opened.found.is_copy && opened.found.is_new &&
      standing_in(known) == replica::Standing::waiting) {
    known = {};
  }
  known.standing = static_cast<std::uint64_t>(standing_at_start(opened, standing_in(known)));
  return known;
}

}  // namespace

class Bootstrap final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (const auto* opened = point.as<replica::FoundersOpened>()) {
      processes_.of(context.host) = {opened->self,
                                     opened->voters,
                                     known_at_start(*opened),
                                     opened->stored.has_value(),
                                     false,
                                     true,
                                     {},
                                     opened->is_guarded};
    } else if (const auto* judged = point.as<replica::BootstrapJudged>()) {
      processes_.of(context.host).lacks_leave = !judged->is_allowed;
    } else if (const auto* change = point.as<store::FileChange>();
               change != nullptr && change->name == "log-founders") {
      processes_.of(context.host).has_saved = change->kind == store::FileChange::Kind::sync;
    } else if (const auto* answered = point.as<replica::SurveyAnswered>();
               answered != nullptr && answered->answer) {
      processes_.of(context.host).answers[answered->by] = *answered->answer;
    } else if (const auto* standing = point.as<replica::StandingKnown>()) {
      on_standing(context, standing->own, processes_.of(context.host));
    }
  }

 private:
  struct Process {
    raft::NodeId self = raft::kNobody;
    std::set<raft::NodeId> voters;
    replica::Founding known;  // number 0: it has to draw one
    bool has_file = false;
    bool has_saved = false;  // since its standing was last known
    bool is_starting = false;
    std::map<raft::NodeId, replica::Founding> answers;  // of this survey
    bool lacks_leave = false;
  };

  static replica::Founding after_survey(const Process& own) {
    using enum replica::Standing;
    const bool is_founder = own.self == *own.voters.begin();
    replica::Founding next = own.known;
    next.founders = {{own.self, own.known.number}};
    for (const auto& [id, answer] : own.answers) {
      const bool takes_part = standing_in(answer) == begun || standing_in(answer) == copied;
      const bool names_own_disk = disks_in(answer)[own.self] == own.known.number;
      if (own.voters.contains(id) ? takes_part || names_own_disk
                                  : takes_part && is_founder && answer.term != 0) {
        next.founders = answer.founders;
        next.standing = static_cast<std::uint64_t>(names_own_disk ? begun : lost);
        return next;
      }
      if (own.voters.contains(id) && standing_in(answer) == waiting) {
        next.founders.push_back({id, answer.number});
      }
    }
    next.standing = static_cast<std::uint64_t>(begun);
    return is_founder && !own.lacks_leave && next.founders.size() == own.voters.size() ? next
                                                                                       : own.known;
  }

  void on_standing(const Context& context, const replica::Founding& told, Process& own) {
    const replica::Founding right = own.is_starting ? own.known : after_survey(own);
    const bool waits = standing_in(right) == replica::Standing::waiting;
    require(context, told.standing == right.standing,
            own.is_starting ? "a replica's files say whether it is new, lost or a copy"
                            : "the first voter bootstraps when all are new, and the others join or "
                              "learn that they were lost");
    require(context,
            (waits && right.number == 0 ? told.number != 0 : told.number == right.number) &&
                disks_in(told) == disks_in(right),
            "a disk keeps its number, and passes on those of the first disks");
    require(context, own.has_saved || (own.is_starting ? !own.has_file && !waits : waits),
            "what a replica knows of the bootstrap is synced before it is told");
    own.known = told;
    own.is_starting = own.has_saved = false;
    own.answers.clear();
  }

  PerProcess<Process> processes_;
};

template Checker make_property<Bootstrap>(const SharedEvidence&);

}  // namespace properties
