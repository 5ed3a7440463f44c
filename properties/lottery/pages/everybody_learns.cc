// L4: who has the page open learns every result and what concerns himself, also when edges and
// networks failed meanwhile. Without faults everybody learns a result within a second of each
// other, and within two of its publication.
//
// Oracle: what the phones show (audience.h), and the announcements of the reference.
//
// Oracle: what the phones show at the end, and when the first and the last phone showed an
// announcement.
#include "properties/lottery/evidence/audience.h"
#include "properties/lottery/evidence/before_faults.h"

namespace properties {

class EverybodyLearns final : public OccasionalProperty {
 public:
  explicit EverybodyLearns(const Audience& audience) : audience_(audience) {}

  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  const Audience& audience_;
};

namespace {

constexpr auto kTogether = std::chrono::seconds(1);
constexpr auto kSoon = std::chrono::seconds(2);

}  // namespace

void EverybodyLearns::at_end(const FinalState& final, const Reference& reference) {
  if (!final.healed || audience_.phones() == 0) {
    return;
  }
  const std::size_t behind = audience_.behind(reference.state());
  expect(behind == 0, final.at,
         "{} of {} phones do not show the latest result, or the latest message to their owner",
         behind, audience_.phones());
  if (!final.faultless) {
    return;
  }
  for (const Audience::Spread& spread : audience_.spreads()) {
    const bool in_time =
        spread.last - spread.first <= kTogether && spread.last - spread.made <= kSoon;
    expect(in_time, spread.last, [&] {
      return fmt::format(
          "announcement {} of {} reached {} phones, the first {} after it was made and the last {} "
          "later",
          spread.offset, spread.draw, spread.phones, in_ms(spread.first - spread.made),
          in_ms(spread.last - spread.first));
    });
  }
}

template Checker make_property<EverybodyLearns>(const SharedEvidence&);

}  // namespace properties
