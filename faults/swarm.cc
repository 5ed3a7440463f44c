#include "faults/swarm.h"

#include <algorithm>
#include <array>
#include <utility>

#include "faults/swarm_ranges.h"
#include "simnet/disk_faults.h"

namespace faults {
namespace {

using simnet::Random;
using Names = std::vector<std::string>;

constexpr std::int64_t kAfterMagnitudes = 11;  // after_ms below 2^11 ms
constexpr std::int64_t kCallMagnitudes = 9;  // a power cut at most 2^9 disk calls after its moment

// Each name draws a number, the highest wins (rendezvous hashing): when a host is added, either
// it is picked now or the pick stays what it was.
const std::string& pick(Random& random, const Names& from) {
  const simnet::StreamKey draw(random.next());
  return *std::ranges::max_element(from, {},
                                   [&](const std::string& name) { return draw.child(name).at(0); });
}

// A random part of the names, from one to three in `of`, and at least one name; in the original
// order. Whether a name is in does not depend on the others.
Names pick_some(Random& random, const Names& from, std::uint64_t of = 4) {
  Names result;
  const std::uint64_t share = 1 + random.below(3);
  const simnet::StreamKey draw(random.next());
  for (const std::string& each : from) {
    if (simnet::ratio(draw.child(each).at(0), share, of)) {
      result.push_back(each);
    }
  }
  if (result.empty()) {
    result.push_back(pick(random, from));
  }
  return result;
}

Names without(Names all, const Names& taken) {
  std::erase_if(all, [&](const std::string& each) {
    return std::find(taken.begin(), taken.end(), each) != taken.end();
  });
  return all;
}

Names joined(Names all, const Names& more) {
  all.insert(all.end(), more.begin(), more.end());
  return all;
}

// Draws the two sides of a cut: some servers against all other hosts, or some clients against all
// servers.
void draw_sides(Random& random, const SwarmTargets& targets, Fault& fault) {
  const bool clients = !targets.clients.empty() && random.ratio(1, 4);
  fault.hosts = pick_some(random, clients ? targets.clients : targets.servers);
  if (!clients && random.ratio(1, 2)) {
    fault.hosts = {pick(random, targets.servers)};
  }
  fault.peers = without(targets.servers, fault.hosts);
  if (!clients) {
    fault.peers = joined(fault.peers, targets.clients);
  }
}

constexpr std::int64_t kHour_ms = 3'600'000;

// The targets of one run: only the disks of some replicas, `damaged`, may be damaged in it, and
// only their clocks may be wrong by an hour.
struct Victims {
  const SwarmTargets& targets;
  Names sound;
  Names damaged;

  Victims(const SwarmTargets& all, Random random) : targets(all), sound(all.replicas) {
    while (damaged.size() < all.replicas_damaged_max && !sound.empty()) {
      damaged.push_back(pick(random, sound));
      sound = without(sound, damaged);
    }
  }

  // The hosts whose disks hold data that matters.
  Names keepers() const { return joined(joined(targets.durable, sound), damaged); }
};

// Hosts of the same standing.
struct Pool {
  const Names& hosts;
  const Standing& standing;
};

// The hosts that must survive the fault. Only these may be struck.
Names survivable(const Fault& fault, const std::vector<Pool>& pools) {
  Names result;
  for (const Pool& pool : pools) {
    if (excuse(fault, pool.standing).empty()) {
      result = joined(std::move(result), pool.hosts);
    }
  }
  return result;
}

// Draws the one host that a machine or disk fault strikes: a client in one of `client_share` cases,
// else a server. If one of the lists is empty, the host comes from the other.
void draw_victim(Random& random, const Names& servers, const Names& clients,
                 std::uint64_t client_share, Fault& fault) {
  const bool client = !clients.empty() && random.ratio(1, client_share);
  const Names& from = client || servers.empty() ? clients : servers;
  if (!from.empty()) {
    fault.hosts = {pick(random, from)};
  }
}

Names survivable_keepers(const Fault& fault, const Victims& victims) {
  const SwarmTargets& targets = victims.targets;
  return survivable(fault, {{targets.durable, targets.as_durable},
                            {victims.sound, targets.as_replica},
                            {victims.damaged, targets.as_minority}});
}

// A client that is also among the keepers has their standing as well.
Names survivable_clients(const Fault& fault, const Victims& victims) {
  const SwarmTargets& targets = victims.targets;
  const Names excused = without(victims.keepers(), survivable_keepers(fault, victims));
  return without(survivable(fault, {{targets.clients, targets.as_client}}), excused);
}

void draw_machine(Random& random, const Victims& victims, Fault& fault) {
  const SwarmTargets& targets = victims.targets;
  const Names keepers = victims.keepers();
  const Names stateless = without(targets.servers, keepers);
  switch (fault.kind) {
    case Kind::crash:
      // Many browsers at once, so that some of them are in the middle of something.
      if (!targets.clients.empty() && random.ratio(1, 3)) {
        fault.hosts = pick_some(random, targets.clients, 8);
      } else {
        fault.hosts = {pick(random, targets.servers)};
      }
      break;
    case Kind::power_loss: {
      const bool client = !targets.clients.empty() && random.ratio(1, 5);
      const Names& servers = random.ratio(2, 3) && !keepers.empty() ? keepers : targets.servers;
      fault.hosts = {pick(random, client ? targets.clients : servers)};
      break;
    }
    case Kind::power_cut:
      if (!keepers.empty()) {
        fault.hosts = {pick(random, keepers)};
      }
      break;
    case Kind::disk_loss:
      draw_victim(random,
                  joined(survivable(fault, {{stateless, targets.as_server}}),
                         survivable_keepers(fault, victims)),
                  survivable_clients(fault, victims), 3, fault);
      break;
    default:
      fault.hosts = {pick(random, targets.servers)};
      break;
  }
}

// A few of the calls fail often. In two of three cases, a failure makes a later call fail too.
void draw_calls(Random& random, const CallTarget& target, Fault& fault) {
  fault.calls = pick_some(random, target.calls, 6);
  if (random.ratio(2, 3)) {
    fault.then = random.ratio(1, 3) ? fault.calls : pick_some(random, target.calls);
  }
}

void draw_call_error(Random& random, const SwarmTargets& targets, Fault& fault) {
  if (targets.network_calls.empty()) {
    return;
  }
  const CallTarget& target = targets.network_calls[random.below(targets.network_calls.size())];
  fault.hosts = random.ratio(2, 3) ? target.hosts : pick_some(random, target.hosts);
  draw_calls(random, target, fault);
  fault.variant = random.ratio(1, 3) ? kLosesRequest : kLosesAnswer;
  fault.stall_ms = random.ratio(1, 3) ? random.between(500, 15'000) : 0;
}

// Half of the failed syncs are those of ext4 and XFS. Half of the faults name their calls.
void draw_disk_error(Random& random, const SwarmTargets& targets, Fault& fault) {
  using enum simnet::FailedSync;
  constexpr std::array kFailedSyncs{clean, clean, reverted, stays_dirty};
  fault.variant = static_cast<std::int64_t>(kFailedSyncs.at(random.below(kFailedSyncs.size())));
  std::vector<CallTarget> own = targets.disk_calls;
  std::erase_if(own, [&](const CallTarget& each) {
    return fault.hosts.empty() || std::ranges::count(each.hosts, fault.hosts.front()) == 0;
  });
  if (!own.empty() && random.ratio(1, 2)) {
    const CallTarget& target = own[random.below(own.size())];
    fault.hosts = random.ratio(1, 3) ? target.hosts : fault.hosts;
    draw_calls(random, target, fault);
    fault.value = random.between(value_of(Kind::call_error).low, value_of(Kind::call_error).high);
  }
}

// Only hosts that keep data are drawn. The others make no disk calls.
void draw_disk(Random& random, const Victims& victims, Fault& fault) {
  draw_victim(random, survivable_keepers(fault, victims), survivable_clients(fault, victims), 4,
              fault);
  if (fault.kind == Kind::disk_slow && random.ratio(1, 2)) {
    fault.stall_permille = random.between(1, 50);
    fault.stall_ms = random.between(10, 1000);
  }
}

void draw_links(Random& random, const SwarmTargets& targets, Fault& fault) {
  draw_sides(random, targets, fault);
  switch (fault.kind) {
    case Kind::degrade:
      fault.extra_latency_ms = random.between(0, 400);
      fault.loss_ppm = random.between(0, 200'000);
      fault.duplicate_ppm = random.between(0, 200'000);
      fault.reorder_ppm = random.between(0, 300'000);
      break;
    case Kind::bridge:
      fault.bridges = {pick(random, targets.servers)};
      fault.hosts = without(fault.hosts, fault.bridges);
      fault.peers = without(fault.peers, fault.bridges);
      break;
    case Kind::flip: {
      Fault unnoticed = fault;
      unnoticed.checksum = false;
      const bool survived = excuse(unnoticed, targets.as_server).empty() &&
                            excuse(unnoticed, targets.as_durable).empty() &&
                            excuse(unnoticed, targets.as_minority).empty() &&
                            excuse(unnoticed, targets.as_client).empty();
      fault.checksum = !(survived && random.ratio(1, 2));
      break;
    }
    default:
      break;
  }
}

// Short delays are as likely as long ones, because it matters how far a new leader got: before its
// first entry arrives anywhere, with part of its log replicated, or established.
void draw_aim(Random& random, const SwarmTargets& targets, Fault& fault) {
  Names left = targets.replicas;
  while (!left.empty()) {
    fault.hosts.push_back(pick(random, left));
    left = without(left, fault.hosts);
  }
  const std::int64_t magnitude = std::int64_t{1} << random.between(0, kAfterMagnitudes);
  fault.after_ms = random.between(0, magnitude - 1);
  if (fault.kind == Kind::isolate_leader && random.ratio(1, 2)) {
    fault.reaches = random.between(1, 2);
  }
  fault.joins = random.ratio(1, 4) ? 1 : 0;
  if (fault.kind == Kind::isolate_leader && random.ratio(1, 4)) {
    fault.company = random.between(1, 2);
  }
}

// Any replica may be the first to get there. The power is cut soon after or much later, because
// some of these moments begin with hundreds of disk calls.
void draw_moment(Random& random, const SwarmTargets& targets, Fault& fault) {
  if (targets.moments.empty()) {
    return;
  }
  fault.hosts = targets.replicas;
  fault.name = pick(random, targets.moments);
  fault.value = random.between(1, std::int64_t{1} << random.between(0, kCallMagnitudes));
  if (!targets.brief_moments.empty() && random.ratio(1, 3)) {
    fault.name = pick(random, targets.brief_moments);
    fault.value = random.between(1, 2);
  }
}

void draw_setting(Random& random, const SwarmTargets& targets, Fault& fault) {
  if (targets.settings.empty()) {
    return;
  }
  // The setting first and then the host, so that a role with many hosts does not crowd out the
  // others.
  const simnet::StreamKey draw(random.next());
  const SettingTarget& target =
      *std::ranges::max_element(targets.settings, {}, [&](const SettingTarget& each) {
        return std::pair(draw.child(each.name).at(0), draw.child(each.name).child(each.host).at(0));
      });
  fault.hosts = {target.host};
  fault.name = target.name;
  fault.value = random.between(target.low, target.high);
}

void draw_details(Random& random, const Victims& victims, Fault& fault) {
  const SwarmTargets& targets = victims.targets;
  const Shape& shape = shape_of(fault.kind);
  if (shape.family == Family::service) {
    draw_setting(random, targets, fault);
    return;
  }
  if (fault.kind == Kind::power_cut_when) {
    draw_moment(random, targets, fault);
    return;
  }
  if (shape.aimed) {
    draw_aim(random, targets, fault);
  } else if (shape.regions) {
    if (!targets.regions.empty()) {
      fault.regions = {pick(random, targets.regions)};
    }
  } else if (fault.kind == Kind::call_error) {
    draw_call_error(random, targets, fault);
  } else if (shape.peers) {
    draw_links(random, targets, fault);
  } else if (shape.family == Family::disk) {
    draw_disk(random, victims, fault);
  } else {
    draw_machine(random, victims, fault);
  }
  const bool has_value = !shape.numbers.empty() && shape.numbers.front().member == &Fault::value;
  if (has_value) {
    const Span span = value_of(fault.kind);
    fault.value = random.between(span.low, span.high);
  }
  if (fault.kind == Kind::disk_error) {
    draw_disk_error(random, targets, fault);
  }
  const bool may_lose_the_hour = fault.kind == Kind::clock_jump &&
                                 std::ranges::count(victims.damaged, fault.hosts.front()) != 0;
  if (may_lose_the_hour && random.ratio(1, 2)) {
    fault.value += random.ratio(2, 3) ? kHour_ms : -kHour_ms;
  }
}

// A draw may find no target: the other side of a cut can be empty, or no host has to survive the
// fault.
bool strikes_somebody(const Fault& fault) {
  const Shape& shape = shape_of(fault.kind);
  return !(shape.hosts && fault.hosts.empty()) && !(shape.peers && fault.peers.empty()) &&
         !(shape.regions && fault.regions.empty());
}

bool may_be_in(Kind kind, const SwarmOptions& options) {
  return std::ranges::count(options.kinds.empty() ? usual_kinds() : options.kinds, kind) != 0;
}

}  // namespace

Plan draw_plan(simnet::StreamKey randomness, const SwarmTargets& targets,
               const SwarmOptions& options) {
  Plan plan;
  if (targets.servers.empty()) {  // then the clients are all that can be struck
    SwarmTargets others = targets;
    std::swap(others.servers, others.clients);
    return others.servers.empty() ? plan : draw_plan(randomness, others, options);
  }
  const Victims victims(targets, Random(randomness.child("minority")));
  const std::int64_t earliest = earliest_ms(options);
  if (options.future != 0) {
    randomness = randomness.child(options.future);
  }
  for (const Kind kind : all_kinds()) {
    if (!may_be_in(kind, options)) {
      continue;
    }
    const simnet::StreamKey stream = randomness.child(to_string(kind));
    Random swarm(stream);
    const bool off = swarm.below(100) < static_cast<std::uint64_t>(options.kind_off_percent);
    const auto count = static_cast<std::uint64_t>(swarm.between(1, options.faults_per_kind));
    for (std::uint64_t i = 0; !off && i < count; ++i) {
      Random random(stream.child(i));
      Fault fault;
      fault.kind = kind;
      fault.at_ms = random.between(earliest, options.duration_ms - 1);
      if (shape_of(kind).lasts) {
        const Span span = duration_of(kind);
        const std::int64_t left = options.duration_ms - fault.at_ms;
        fault.for_ms =
            std::max<std::int64_t>(1, std::min(random.between(span.low, span.high), left));
      }
      draw_details(random, victims, fault);
      if (kind == Kind::power_cut_when) {  // its moment is rare, so it waits from early to the end
        fault.at_ms = earliest + (fault.at_ms - earliest) / 4;
        fault.for_ms = options.duration_ms - fault.at_ms;
      }
      if (kind == Kind::disk_error && !fault.calls.empty()) {  // some calls are made seldom
        fault.for_ms = std::min(4 * fault.for_ms, options.duration_ms - fault.at_ms);
      }
      if (strikes_somebody(fault)) {
        insert(plan, std::move(fault));
      }
    }
  }
  return plan;
}

}  // namespace faults
