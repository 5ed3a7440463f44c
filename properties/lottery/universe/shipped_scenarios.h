// The text of properties/scenarios/*.json by name, compiled in.
//
// elections: tests Raft's rule about entries of older terms (paper, section 5.4.2 and figure 8).
// Its faults strike one leader after the other, soon after it won. Clients still reach a leader
// that is cut off from its followers, so the logs end in different uncommitted entries.
//
// It is just as important that the ledger sends one entry per message, and one message at a time.
// With the usual 64 KiB, all missing entries and the new leader's first entry arrive in one
// message. Then there is never a moment at which only old entries are acknowledged, and no append
// ends before the end of the leader's log. So a leader that counts old entries (M03) and a follower
// that acknowledges too much (R01) would behave correctly by luck, with any number of seeds.
//
// rare_moments: random faults hardly ever park a job, break off a snapshot, keep a payout open for
// minutes, or cut phones off while a result is announced. The fixed faults of this scenario aim at
// these moments, and its quotas show that they hit.
#pragma once

#include <functional>
#include <map>
#include <string>

namespace properties {

const std::map<std::string, std::string, std::less<>>& shipped_scenarios();

}  // namespace properties
