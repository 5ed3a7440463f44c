#include "properties/lottery/evidence/excuses.h"

#include <algorithm>
#include <vector>

namespace properties {
namespace {

struct Terms {
  const char* probe;
  const char* what;
  std::vector<faults::Kind> needs;  // one of them
};

const Terms& terms_of(std::size_t excuse) {
  using enum faults::Kind;
  static const std::array<Terms, 4> all{{
      {"excuse.damaged_replica",
       "a replica lacks entries or its vote",
       {disk_loss, disk_error, disk_full, latent_error, lying_sync, bit_rot, lost_write, torn_write,
        misdirected_write}},
      {"excuse.early_beacon", "a value of the beacon is known early", {clock_jump, clock_drift}},
      {"excuse.forgotten_key", "the bank has forgotten a key", {setting}},
      {"excuse.unreadable_books",
       "the books of a replica cannot be read",
       {power_loss, power_cut, power_cut_when, disk_loss, disk_error, disk_full, latent_error,
        lying_sync, bit_rot, lost_write, torn_write, misdirected_write}},
  }};
  return all.at(excuse);
}

}  // namespace

void Excuses::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  if (const auto* moved = event.as<lottery::BankMoved>(); moved != nullptr && moved->again != 0) {
    grant(at, Excuse::forgotten_key, evidence.outside);
  }
}

void Excuses::grant(simnet::Time at, Excuse excuse, const Outside* outside) {
  if (outside == nullptr) {
    return;
  }
  ++granted_.at(static_cast<std::size_t>(excuse));
  const Terms& terms = terms_of(static_cast<std::size_t>(excuse));
  const bool is_explained =
      std::ranges::any_of(terms.needs,
                          [&](faults::Kind kind) { return outside->has_struck(kind); }) &&
      (excuse != Excuse::forgotten_key || outside->bank_may_forget());
  expect(is_explained || (excuse == Excuse::damaged_replica && outside->folder_had_mishap()), at,
         [&] { return std::string(terms.what) + ", and no fault has struck that explains it"; });
}

void Excuses::add_to(std::map<std::string, std::uint64_t>& probes) const {
  for (std::size_t excuse = 0; excuse < granted_.size(); ++excuse) {
    probes[terms_of(excuse).probe] += granted_.at(excuse);
  }
}

template Checker make_property<Excuses>(const SharedEvidence&);

}  // namespace properties
