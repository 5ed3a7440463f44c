// The servers of a lottery, in one table that the simulated universe, the faults, the story of a
// run and the tests read. To add a service, add its role here and its start in start.cc.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "system/env/env.h"
#include "system/lottery/protocol/ledger_members.h"
#include "system/traffic/endpoints.h"

namespace lottery {

// What a server does. Its code is in the folder of system/lottery with the role's name.
enum class Role : std::uint8_t {
  edge,
  app,
  controller,
  backoffice,
  auditor,
  bank,
  beacon,
  provider,
  ledger,
  payments  // a stand-in for a payment provider, which is in system/bank
};

// What a server's disk holds. It decides which damage to the disk the system must survive.
enum class Disk : std::uint8_t {
  nothing,    // the process needs nothing from its disk
  only_copy,  // no other server has a copy of its data
  replica,    // others have copies, but rely on its votes and on what it confirmed
};

// A setting (env::Env::setting) by which a service can be made to misbehave, with the values that
// the rest of the system must survive.
struct Misbehaviour {
  std::string_view setting;
  std::int64_t low = 0;
  std::int64_t high = 0;
};

struct RoleTraits {
  std::string_view name;
  Disk disk = Disk::nothing;
  std::span<const Misbehaviour> misbehaviours{};
};
const RoleTraits& traits_of(Role role);

struct Site {
  std::string name;  // of the host, unique
  Role role = Role::edge;
  std::string region;
  std::uint64_t replica = 0;  // ledger only: its number in the group, from 1
  bool learner = false;       // ledger only: follows and serves reads, has no vote
  bool joins_later = false;   // ledger only: an operator makes it a member
  bool spare = false;         // app only: runs while the planner wants it (provider/machines.h)
};

// How many servers there are. The servers of one role are spread over the regions in turn. With
// three regions, the loss of any region leaves a majority of the ledger's voters.
struct DeploymentSize {
  std::int64_t regions = 3;  // 1 to kRegionsMax
  std::int64_t edges = 1;
  std::int64_t apps = 2;
  std::int64_t spares = 0;  // more app servers, for when the load needs them
  std::int64_t controllers = 2;
  std::int64_t voters = 5;  // of the ledger; odd
  std::int64_t learners = 2;
  bool payments = false;  // there is a payment provider
};
inline constexpr std::int64_t kRegionsMax = 3;

std::vector<Site> sites_of(const DeploymentSize& size);

// The replicas of the ledger among the sites.
LedgerMembers ledger_members(const std::vector<Site>& sites);
// Where the sites of a role take HTTP requests, without spares.
std::vector<env::Endpoint> http_endpoints(const std::vector<Site>& sites, Role role);
// The edges as users near `region` see them: the nearest ones have the lowest tier.
std::vector<traffic::Target> edges_near(const std::vector<Site>& sites, std::string_view region);
// The app servers as the edge in `region` sees them: tier 0 has those that no other edge is nearer
// to, so that a single edge uses all alike.
std::vector<traffic::Target> apps_of_edge(const std::vector<Site>& sites, std::string_view region);

}  // namespace lottery
