// S11: nothing is reserved or paid from the closing time on, and no ticket is issued after its draw
// has closed. A draw only goes forward. Staff may move the end of a sale while it lasts, but never
// closer to the numbers than two rounds of the beacon.
//
// Oracle: the draws and purchases in the books after each entry, and the time of the entry. Blind:
// the order of commands within one entry, which S5 compares.
#include <map>
#include <string>
#include <utility>

#include "properties/lottery/evidence/property.h"
#include "system/store/database.h"

namespace properties {

class SaleEnds final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  struct Sale {
    DrawState state = DrawState::open;
    std::int64_t closes_at_us = 0;
  };

  void check_purchase(simnet::Time at, const PurchaseRow& row, const Evidence& evidence);
  void check_draws(simnet::Time at, const Evidence& evidence);

  // Both as the books had them after the last event.
  std::map<std::string, std::string> purchases_;  // their states
  std::map<std::string, Sale> draws_;
  std::int64_t index_ = 0;  // of that event
};

void SaleEnds::on_event(simnet::Time at, const env::EventRef&, const Evidence& evidence) {
  if (evidence.reference.rewound()) {
    purchases_.clear();
    draws_.clear();
  }
  if (evidence.books == nullptr || evidence.reference.folded().empty()) {
    return;
  }
  if (evidence.reference.applied_index() != index_ + 1) {  // a payment may have begun unseen
    std::erase_if(purchases_, [](const auto& purchase) { return purchase.second == "HELD"; });
  }
  for (const PurchaseRow& row : evidence.purchases) {
    check_purchase(at, row, evidence);
  }
  check_draws(at, evidence);
  index_ = evidence.reference.applied_index();
}

// The time of a step is known when the books have come one entry further since the last event.
void SaleEnds::check_purchase(simnet::Time at, const PurchaseRow& row, const Evidence& evidence) {
  const std::string before = std::exchange(purchases_[row.id], row.state);
  const auto draw = draws_.find(row.draw);
  if (before == row.state || draw == draws_.end()) {
    return;
  }
  if (row.state == "CONFIRMED") {
    expect(draw->second.state == DrawState::open, at, [&] {
      return "purchase " + row.id + " got its tickets when " + row.draw + " was already " +
             std::string(name(draw->second.state));
    });
  }
  const std::int64_t index = evidence.reference.applied_index();
  const bool is_new = before.empty() && row.id.starts_with("p" + std::to_string(index) + ".");
  const bool is_paid = before == "HELD" && (row.state == "CHARGING" || row.state == "CONFIRMED");
  if ((is_new || is_paid) && index == index_ + 1) {
    const std::int64_t late_us = evidence.reference.state().now_us() - draw->second.closes_at_us;
    expect(late_us < 0, at, "purchase {} became {} {} ms after the closing time of {}", row.id,
           row.state, late_us / 1000, row.draw);
  }
}

void SaleEnds::check_draws(simnet::Time at, const Evidence& evidence) {
  const ReferenceLedger& rules = evidence.reference.state();
  store::Query query = evidence.books->query("SELECT id, state, closes_at_us FROM draws");
  while (query.step()) {
    const std::string id = query.text(0);
    const Sale now{draw_state_named(query.text(1)), query.integer(2)};
    const Sale before = std::exchange(draws_.try_emplace(id, now).first->second, now);
    expect(before.state <= now.state, at, [&] {
      return "draw " + id + " went back from " + std::string(name(before.state)) + " to " +
             std::string(name(now.state));
    });
    const Draw* draw = rules.draw(id);
    if (now.closes_at_us == before.closes_at_us || draw == nullptr) {
      continue;
    }
    const bool is_next = evidence.reference.applied_index() == index_ + 1;
    expect(before.state == DrawState::open && (!is_next || rules.now_us() < before.closes_at_us),
           at, [&] { return "the closing time of " + id + " was moved after its sale had ended"; });
    const std::int64_t left_us = draw->numbers_at_us() - now.closes_at_us;
    expect(draw->commitment.empty() || left_us >= 2 * draw->beacon.period_us, at,
           "the sale of {} now ends {} ms before its numbers can be known", id, left_us / 1000);
  }
}

template Checker make_property<SaleEnds>(const SharedEvidence&);

}  // namespace properties
