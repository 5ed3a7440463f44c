// S12: the numbers of a draw are what seed, tickets and beacon give, and no seed serves twice. No
// ticket or number is drawn for two places.
//
// Oracle: the final books, from which everything is computed again.
// tests/system/lottery/rules/draw_numbers_test.cc and tests/system/randomness check that all
// numbers are equally likely.
#include <map>
#include <set>

#include "properties/lottery/draws/draw_record.h"
#include "properties/lottery/evidence/property.h"

namespace properties {

class DrawnNumbers final : public Property {
 public:
  void at_end(const FinalState& final, const Reference& reference) override;
};

void DrawnNumbers::at_end(const FinalState& final, const Reference&) {
  std::map<std::string, std::string> seeds;
  for (const DrawRecord& record : read_draw_records(*final.furthest().books)) {
    checked();
    for (const std::string& wrong : check(record).wrong) {
      violated(final.at, "draw " + record.draw + ": " + wrong);
    }
    const std::set<std::int64_t> different(record.numbers.begin(), record.numbers.end());
    expect(record.game.kind == lottery::kNumbered || different.size() == record.numbers.size(),
           final.at, [&] { return "draw " + record.draw + " gives two places to one number"; });
    if (!record.seed.empty()) {
      const auto [first, fresh] = seeds.emplace(record.seed, record.draw);
      expect(fresh, final.at, "draws {} and {} have the same seed", first->second, record.draw);
    }
  }
}

template Checker make_property<DrawnNumbers>(const SharedEvidence&);

}  // namespace properties
