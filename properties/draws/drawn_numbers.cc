#include "properties/draws/drawn_numbers.h"

#include <map>
#include <set>

#include "properties/draws/draw_record.h"

namespace properties {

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
      expect(fresh, final.at, [&, &first = first] {
        return "draws " + first->second + " and " + record.draw + " have the same seed";
      });
    }
  }
}

}  // namespace properties
