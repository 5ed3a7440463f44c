#include "properties/sale_ends.h"

#include "system/store/database.h"

namespace properties {

void SaleEnds::on_event(simnet::Time at, const env::EventRef&, const Evidence& evidence) {
  if (evidence.reference.rewound()) {
    sold_.clear();
    draws_.clear();
  }
  if (evidence.books == nullptr || evidence.reference.folded().empty()) {
    return;
  }
  for (const PurchaseRow& row : evidence.purchases) {
    if (row.state != "CONFIRMED" || !sold_.insert(row.id).second) {
      continue;
    }
    const auto draw = draws_.find(row.draw);
    expect(draw == draws_.end() || draw->second == DrawState::open, at, [&] {
      return "purchase " + row.id + " got its tickets when " + row.draw + " was already " +
             std::string(name(draw->second));
    });
  }
  check_states(at, evidence);
}

void SaleEnds::check_states(simnet::Time at, const Evidence& evidence) {
  store::Query query = evidence.books->query("SELECT id, state FROM draws");
  while (query.step()) {
    const DrawState now = draw_state_named(query.text(1));
    const auto [known, fresh] = draws_.try_emplace(query.text(0), now);
    expect(fresh || known->second <= now, at, [&, &known = known] {
      return "draw " + known->first + " went back from " + std::string(name(known->second)) +
             " to " + std::string(name(now));
    });
    known->second = now;
  }
}

}  // namespace properties
