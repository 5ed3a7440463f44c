#include "system/lottery/simulated/staff/stand_in.h"

#include <algorithm>

namespace lottery {
namespace {

bool survives_any_region(const LedgerMembers& voters) {
  return std::ranges::all_of(voters, [&](const LedgerMember& lost) {
    const auto left = std::ranges::count_if(
        voters, [&](const LedgerMember& voter) { return voter.region != lost.region; });
    return 2 * static_cast<std::size_t>(left) > voters.size();
  });
}

}  // namespace

std::optional<LedgerMember> stand_in_for(const LedgerMembers& members,
                                         const LedgerMember& leaving) {
  LedgerMembers voters;
  std::ranges::copy_if(members, std::back_inserter(voters),
                       [](const LedgerMember& member) { return !member.learner; });
  for (const LedgerMember& learner : members) {
    if (!learner.learner || leaving.learner) {
      continue;
    }
    LedgerMembers with = voters;
    with.push_back(learner);
    LedgerMembers after = with;
    std::erase_if(after, [&](const LedgerMember& member) { return member.id == leaving.id; });
    if (survives_any_region(with) && survives_any_region(after)) {
      return learner;
    }
  }
  return std::nullopt;
}

}  // namespace lottery
