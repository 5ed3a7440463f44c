// Draws one scenario from a mixed one (mix.h). mix.cc has the features, mix_faults.cc the faults.
#pragma once

#include <algorithm>
#include <array>

#include "properties/lottery/universe/scenario.h"
#include "simnet/random.h"

namespace properties {

// Each choice has a name and a stream of its own, so a new one leaves the others of a seed alone.
class Mixer {
 public:
  Mixer(Scenario scenario, std::uint64_t seed)
      : s_(std::move(scenario)), key_(simnet::StreamKey(0).child(seed).child("mix")) {}

  Scenario mixed() && {
    s_.is_mixed = false;
    s_.scene.reset();  // it was written for other times and draws
    s_.is_scripted = false;
    mix_servers();
    mix_people();
    mix_money();
    mix_draws();
    mix_game();
    mix_turnover();
    mix_regulars();
    mix_thresholds();
    if (chance("no faults", 4)) {  // some properties judge only such universes
      s_.kind_off_percent = 100;
      return std::move(s_);
    }
    mix_calls();
    mix_doubts();
    mix_bad_days();
    mix_moods();
    mix_clocks();
    mix_folders();
    mix_replica_faults();
    mix_disk_errors();
    mix_long_pause();
    return std::move(s_);
  }

 private:
  std::int64_t between(std::string_view name, std::int64_t low, std::int64_t high) const {
    return simnet::Random(key_.child(name)).between(low, high);
  }
  bool chance(std::string_view name, std::uint64_t percent) const {
    return simnet::Random(key_.child(name).child("on")).ratio(percent, 100);
  }
  template <class Value, std::size_t kCount>
  Value one_of(std::string_view name, const std::array<Value, kCount>& values) const {
    return values[static_cast<std::size_t>(between(name, 0, std::ssize(values) - 1))];
  }
  // In `percent` of the seeds, the member becomes at least a number from `low` to `high`.
  void raise(std::int64_t& member, std::string_view name, std::uint64_t percent, std::int64_t low,
             std::int64_t high) const {
    member = std::max(member, chance(name, percent) ? between(name, low, high) : 0);
  }
  faults::Fault& add_fault(faults::Kind kind, std::int64_t at_ms, std::int64_t for_ms,
                           std::vector<std::string> hosts) {
    faults::Fault& fault = s_.faults.emplace_back();
    fault.kind = kind;
    fault.at_ms = at_ms;
    fault.for_ms = for_ms;
    fault.hosts = std::move(hosts);
    return fault;
  }
  void add_setting(std::string_view name, std::int64_t value, std::int64_t at_ms,
                   std::int64_t for_ms, std::vector<std::string> hosts) {
    faults::Fault& fault = add_fault(faults::Kind::setting, at_ms, for_ms, std::move(hosts));
    fault.name = name;
    fault.value = value;
  }
  // From `at_ms` to the end of the faults.
  faults::Fault& fail_calls(faults::Kind kind, std::vector<std::string> calls,
                            std::int64_t permille, std::int64_t at_ms,
                            std::vector<std::string> hosts) {
    faults::Fault& fault = add_fault(kind, at_ms, s_.duration_s * 1000 - at_ms, std::move(hosts));
    fault.calls = std::move(calls);
    fault.value = permille;
    return fault;
  }

  std::vector<std::string> servers(const char* prefix) const {
    std::vector<std::string> names = s_.servers();
    std::erase_if(names, [prefix](const std::string& name) { return !name.starts_with(prefix); });
    return names;
  }
  std::vector<std::string> voters() const { return servers("ledger-"); }
  bool has_turnover() const { return chance("turnover", s_.players > 0 ? 20 : 55); }
  // Lasting failures may spare most of the sale, so that there are refunds and payouts to fail.
  std::int64_t failures_from_ms() const {
    return chance("late failures", 50) ? between("late failures", 25'000, 38'000) : 0;
  }
  std::string a_voter(std::string_view name) const {
    return "ledger-" + std::to_string(between(name, 1, s_.size.voters));
  }

  void mix_servers();
  void mix_people();
  void mix_money();
  void mix_draws();
  void mix_game();
  void mix_turnover();
  void mix_regulars();
  void mix_calls();
  void mix_doubts();
  void mix_bad_days();
  void mix_moods();
  void mix_clocks();
  void mix_folders();
  void mix_replica_faults();
  void mix_disk_errors();
  void mix_long_pause();
  void mix_snapshot_errors(const std::string& late, std::int64_t back_ms);
  void mix_thresholds();

  Scenario s_;
  const simnet::StreamKey key_;
};

}  // namespace properties
