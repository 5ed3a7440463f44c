// Makes each sync of a machine's disk a call of that machine to itself. So a power cut can be aimed
// at it, and strike between two disk calls of one task, where no message passes.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "faults/nemesis.h"
#include "properties/engine/search/aimed/watch.h"

namespace aim {

class SyncPoints {
 public:
  // Ownership: all three outlive it, and it lives as long as the world runs.
  SyncPoints(simnet::World& world, faults::Nemesis& nemesis, Watch& watch)
      : world_(world), nemesis_(nemesis), watch_(watch) {}
  SyncPoints(const SyncPoints&) = delete;
  SyncPoints& operator=(const SyncPoints&) = delete;
  ~SyncPoints() = default;

  void watch(const std::string& machine);
  // Adds those from Targets::from to `until`.
  void add_sites(const Targets& targets, simnet::Time until, std::vector<SeenSite>& sites) const;

 private:
  struct Sync {
    simnet::Time at;
    std::string machine;
    std::string operation;
  };

  std::string operation_of(const simnet::Host& host, std::string_view file) const;
  void pass(const simnet::Host& host, std::string_view file);

  simnet::World& world_;
  faults::Nemesis& nemesis_;
  Watch& watch_;
  std::vector<Sync> syncs_;
};

}  // namespace aim
