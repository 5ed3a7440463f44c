// One fault as plain data, and the shape of each kind: its fields and their ranges. The reader and
// the writer of plans, the swarm and the tests all use this table. descriptions.cc describes what
// each kind does and the real cause it stands for.
//
// Decisions:
// - The main number of a kind is stored as `value`, but its name in the file contains the unit, so
//   that nobody confuses `drift_ppm` and `task_cost_us` when editing a plan.
// - A power cut counts disk calls, not time. The interesting moments lie between two calls of one
//   commit, and a time would hardly ever hit them.
// - A fault's end is part of the plan. Removing one fault leaves the rest of the plan as it was,
//   which the shrinker relies on.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace faults {

enum class Kind : std::uint8_t {
  // The machine and its process.
  crash,           // the process dies; the machine stays up
  power_loss,      // the machine loses power; each unsynced sector is kept, lost or torn
  power_cut,       // the machine loses power during the `value`-th disk call from then
  power_cut_when,  // the same, once the system has reached the probe `name` there
  pause,           // the process stops; its kernel still accepts data
  // The network.
  partition,  // no packets between `hosts` and `peers`, in both directions
  one_way,    // no packets from `hosts` to `peers`
  degrade,    // packets between `hosts` and `peers` late, lost, duplicated or reordered
  // A clock, and a setting of a service.
  clock_jump,  // the wall clock jumps by `value` ms permanently
  setting,     // the setting `name` of the service has `value`
  // More network faults. Those with `peers` act between `hosts` and `peers`, in both directions.
  bridge,     // a partition, but `bridges` can reach everybody
  region,     // no packets between the hosts of `regions` and all others
  clog,       // packets are held back and arrive when the fault ends
  reset,      // all open connections are reset
  half_open,  // the same, but the ends on `peers` only learn of it when they next send
  refuse,     // connects are refused
  hang,       // connects get no answer
  short_io,   // stream reads and writes transfer only a part
  flip,       // one bit of a packet is flipped
  slow_link,  // the links have little bandwidth
  dns_fail,   // the resolvers of `hosts` get no answer
  dns_stale,  // the resolvers of `hosts` never expire cached answers
  // More clock faults.
  clock_drift,   // both clocks run fast or slow by `value` ppm
  clock_freeze,  // the wall clock stops
  // More machine faults.
  slow_cpu,   // every task of the process takes `value` us longer
  disk_loss,  // the machine loses power, and its disk is empty afterwards
  restart,    // an operator asks the process to end and starts it again
  // The disk.
  disk_slow,          // disk calls take `value` times as long, and some stall
  disk_error,         // disk calls fail with EIO: all kinds, or only `calls`
  disk_full,          // writes that extend a file fail with ENOSPC
  lying_sync,         // fsync reports success and does nothing
  bit_rot,            // a sector is read with one bit flipped
  latent_error,       // a sector cannot be read
  lost_write,         // a sector keeps its old content
  torn_write,         // a sector has a new beginning and an old rest
  misdirected_write,  // a sector's content lands in another one
  // Aimed faults: they strike the current or next leader of the group `hosts` (aim.h).
  isolate_leader,  // cut off from the other `hosts`, except `reaches` of them
  deafen_leader,   // receives nothing from the other `hosts`; they still receive from it
  pause_leader,
  crash_leader,
  call_error,  // of the `calls` that `hosts` make, the request or the answer is lost
  // Of a guest with several processes; `value` picks one.
  kill_process,   // SIGKILL; only while its parent lives
  pause_process,  // it gets no processor
};

enum class Family : std::uint8_t { machine, network, clock, disk, service };
std::string_view to_string(Family family);

enum class CallMoment : std::uint8_t {
  request,  // its last bytes are about to leave the caller
  answer,   // its first bytes are about to leave the callee
};

// Names one call by its site, which survives most edits of a program.
struct AtCall {
  std::vector<std::string> callers;
  std::vector<std::string> callees;
  std::string operation;
  // The operation of the call that the caller is serving. Empty: it serves none. Null: any.
  std::optional<std::string> serving = std::nullopt;
  std::int64_t number = 1;  // of the call among those of the site
  CallMoment moment = CallMoment::request;
  std::int64_t after_us = 0;  // from that moment to the strike
  bool prefers_caller = false;  // if the fault's hosts have both ends of the call
  // Only the calls for this request count; 0: all do. The requests of HTTP with one operation are
  // numbered from 1. Equal ones share a number, so that a retry does not renumber the others.
  std::int64_t request = 0;
  // Only the COMMITs of transactions that have changed all these tables count.
  std::vector<std::string> writes = {};

  bool operator==(const AtCall&) const = default;
};

// What a call_error does to the request or answer that its `at_call` names.
enum class CallEffect : std::uint8_t {
  lose,              // the connection is silent while the fault lasts, and is then reset
  hold,              // it arrives when the fault ends
  repeat,            // a copy of the request goes to the same callee, on a new connection
  repeat_elsewhere,  // the same, to the next of the callees
  error,             // it is lost, and the caller gets the HTTP status `value` in its place
  error_and_hold,    // the same, but the request still arrives when the fault ends
  stall,             // the answer arrives, and the guest's thread that reads it stops meanwhile
};

struct Fault {
  Kind kind = Kind::crash;
  std::int64_t at_ms = 0;
  std::int64_t for_ms = 0;           // duration; 0 for kinds that act at once
  std::vector<std::string> hosts;    // targets; all kinds but region
  std::vector<std::string> peers;    // the other end of the affected links
  std::vector<std::string> bridges;  // bridge only
  std::vector<std::string> regions;  // region only
  std::string name;                  // of a setting or of a probe
  // The main number of most kinds. Its name in a plan file, which contains the unit, depends on the
  // kind.
  std::int64_t value = 0;
  std::int64_t extra_latency_ms = 0;  // degrade only
  std::int64_t loss_ppm = 0;          // degrade only
  std::int64_t duplicate_ppm = 0;     // degrade only
  std::int64_t reorder_ppm = 0;       // degrade only
  bool checksum = true;               // flip only: the receiver's checksum detects it
  std::int64_t stall_ms = 0;          // disk_slow and call_error
  std::int64_t stall_permille = 0;    // disk_slow only
  // Aimed kinds only: the time from claiming a leader to striking it (aim.h).
  std::int64_t after_ms = 0;
  std::int64_t joins = 0;    // 1: strikes together with other aimed faults
  std::int64_t reaches = 0;  // isolate_leader only: how many others the leader still reaches
  std::int64_t company = 0;  // isolate_leader only: how many others are cut off together with it
  // call_error and disk_error, as in simnet::CallRule.
  std::vector<std::string> calls = {};
  std::vector<std::string> then = {};
  std::int64_t variant = 0;  // which of the words of Shape::variants
  // Above 0, the fault waits from at_ms on for its trigger, and for_ms counts from there.
  std::int64_t at_message = 0;  // the n-th that `hosts` send to `peers`, before it leaves
  std::int64_t after_task = 0;  // the n-th that one of `hosts` runs
  std::optional<AtCall> at_call = std::nullopt;
  CallEffect effect = CallEffect::lose;  // call_error with at_call only
  // With at_call: it ends at this call, if that comes after the strike and before for_ms are over.
  std::optional<AtCall> until_call = std::nullopt;

  bool operator==(const Fault&) const = default;
};

inline bool strikes_one_call(const Fault& fault) {
  return fault.kind == Kind::call_error && fault.at_call;
}
inline bool repeats(const Fault& fault) {
  return strikes_one_call(fault) &&
         (fault.effect == CallEffect::repeat || fault.effect == CallEffect::repeat_elsewhere);
}
inline bool answers_with_error(const Fault& fault) {
  return strikes_one_call(fault) &&
         (fault.effect == CallEffect::error || fault.effect == CallEffect::error_and_hold);
}

// An integer field of a fault.
struct Number {
  std::string_view name;  // in a plan file
  std::int64_t Fault::*member = nullptr;
  std::int64_t low = 0;
  std::int64_t high = 0;
  std::optional<std::int64_t> otherwise = std::nullopt;  // default; nullopt: required
};

// A field that is one of a few words. The first is its default, and is not written.
struct Variants {
  std::string_view name;  // in a plan file; empty: the kind has no such field
  std::span<const std::string_view> words;
};

// The variants of call_error. Those of disk_error are the values of simnet::FailedSync.
inline constexpr std::int64_t kLosesAnswer = 0;
inline constexpr std::int64_t kLosesRequest = 1;
// Of power_loss and power_cut: nothing that was not synced is kept. With 0 the seed decides.
inline constexpr std::int64_t kLosesUnsynced = 1;

// The fields that a kind of fault has.
struct Shape {
  std::string_view name;
  Family family = Family::machine;
  bool lasts = true;  // has for_ms; otherwise it acts once
  bool hosts = true;
  bool peers = false;
  bool bridges = false;
  bool regions = false;
  bool named = false;
  bool checksum = false;
  bool aimed = false;  // strikes the leader of `hosts`; for_ms counts from the strike
  std::span<const Number> numbers{};
  bool calls = false;  // may have `calls` and `then`
  Variants variants{};
  bool needs_guests = false;  // so it is drawn only where it is asked for by name
};

inline constexpr std::int64_t kDay_ms = 86'400'000;

const Shape& shape_of(Kind kind);
// Whether a fault of this kind may have `at_message`, `after_task`, or `at_call`.
bool may_wait_for_a_message(Kind kind);
bool may_wait_for_a_task(Kind kind);
bool may_wait_for_a_call(Kind kind);
std::string_view to_string(Kind kind);
// In the order of the enumeration.
const std::vector<Kind>& all_kinds();
// Without those that need guests.
const std::vector<Kind>& usual_kinds();

}  // namespace faults
