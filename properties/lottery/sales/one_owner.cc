// S2: each copy of a number belongs to one owner. In a `numbered` draw no more copies of a number
// are sold than there are, and a ticket never changes hands.
//
// Oracle: the purchase rows after each entry that concerns them, the copies that the draw has, and
// all tickets at the end.
#include <map>
#include <string>
#include <utility>

#include "properties/lottery/evidence/property.h"

namespace properties {

class OneOwner final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  // Purchases of one number and how many copies each of them has.
  using Buyers = std::map<std::string, std::int64_t>;
  void check(simnet::Time at, const std::string& draw, const std::string& number,
             const Buyers& buyers, const Reference& reference);

  std::map<std::pair<std::string, std::string>, Buyers> sold_;  // by draw and number
};

void OneOwner::check(simnet::Time at, const std::string& draw, const std::string& number,
                     const Buyers& buyers, const Reference& reference) {
  const Draw* const known = reference.state().draw(draw);
  if (known == nullptr || known->game.kind != lottery::kNumbered) {
    checked();
    return;
  }
  std::int64_t copies = 0;
  std::string listed;
  for (const auto& [purchase, count] : buyers) {
    copies += count;
    listed += (listed.empty() ? "" : ", ") + purchase;
  }
  expect(copies <= known->capacity, at,
         "number {} of {} has {} copies, and {} are sold (purchases {})", number, draw,
         known->capacity, copies, listed);
}

void OneOwner::on_event(simnet::Time at, const env::EventRef&, const Evidence& evidence) {
  if (evidence.reference.rewound()) {
    sold_.clear();
  }
  for (const PurchaseRow& row : evidence.purchases) {
    if (row.state == "CONFIRMED") {
      Buyers& buyers = sold_[{row.draw, row.sku}];
      buyers[row.id] = row.count;
      check(at, row.draw, row.sku, buyers, evidence.reference);
    }
  }
}

void OneOwner::at_end(const FinalState& final, const Reference& reference) {
  std::map<std::pair<std::string, std::string>, Buyers> sold;
  store::Query query = final.furthest().books->query(
      "SELECT t.draw, p.sku, t.purchase, t.owner, p.user, t.number FROM tickets AS t "
      "LEFT JOIN purchases AS p ON p.id = t.purchase");
  while (query.step()) {
    sold[{query.text(0), query.text(1)}][query.text(2)] += 1;
    expect(query.text(3) == query.text(4), final.at, [&] {
      return "ticket " + query.text(5) + " of " + query.text(0) + " belongs to " + query.text(3) +
             ", but " + query.text(4) + " bought it";
    });
  }
  for (const auto& [number, buyers] : sold) {
    check(final.at, number.first, number.second, buyers, reference);
  }
}

template Checker make_property<OneOwner>(const SharedEvidence&);

}  // namespace properties
