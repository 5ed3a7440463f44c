// The truth about a simulated world, derived from the faults that have struck it.
#pragma once

#include <vector>

#include "faults/nemesis.h"
#include "properties/lottery/evidence/outside.h"
#include "simnet/world.h"
#include "system/lottery/deployment/sites.h"

namespace properties {

class StruckWorld final : public Outside {
 public:
  // The first three outlive it.
  StruckWorld(simnet::World& world, const faults::Nemesis& nemesis,
              const std::vector<lottery::Site>& sites, Setup setup = {})
      : world_(world), nemesis_(nemesis), sites_(sites), setup_(setup) {}

  bool disk_may_be_damaged(std::int64_t node) const override;
  std::int64_t true_time_us() const override;
  std::int64_t latest_beacon_time_us() const override;
  std::vector<std::uint64_t> first_voters() const override;
  bool has_struck(faults::Kind kind) const override { return nemesis_.struck().contains(kind); }
  bool is_untouched() const override { return nemesis_.struck().empty(); }
  bool folder_had_mishap() const override;
  simnet::Duration clock_of(std::string_view host) const override;
  bool bank_may_forget() const override;
  bool lists_may_lag() const override;
  Setup setup() const override { return setup_; }
  const simnet::Host* running_host() const override { return world_.running_host(); }
  std::string region_of(std::string_view server) const override;
  simnet::Duration tail_delay(std::string_view user) const override;

  // In words, the faults that can take from replicas what they have stored. Call it at the end.
  std::vector<std::string> faults_that_lose_data() const;
  // Whether a fault has changed this setting so far.
  bool has_changed(std::string_view setting) const;

 private:
  simnet::World& world_;
  const faults::Nemesis& nemesis_;
  const std::vector<lottery::Site>& sites_;
  const Setup setup_;
};

}  // namespace properties
