// L5: after healing every draw that was closed is settled, so all winners have their money.
//
// Oracle: the states of the draws at the end. When one is not settled, the violation names the job
// that it waits for.
#include "properties/lottery/evidence/property.h"
#include "system/store/database.h"

namespace properties {

class WinnersWait final : public Property {
 public:
  void at_end(const FinalState& final, const Reference& reference) override;
};

void WinnersWait::at_end(const FinalState& final, const Reference&) {
  if (!final.healed) {
    return;
  }
  store::Database& books = *final.furthest().books;
  store::Query draws = books.query("SELECT id, state FROM draws WHERE game <> ''");
  while (draws.step()) {
    expect(
        draws.text(1) == "SETTLED" || final.draws_not_awaited.contains(draws.text(0)), final.at,
        [&] {
          store::Query job =
              books.query("SELECT id, state, reason FROM jobs WHERE lane = ?1 AND state <> 'DONE'",
                          "draw:" + draws.text(0));
          const std::string waits =
              job.step() ? ": job " + job.text(0) + " is " + job.text(1) + " " + job.text(2) : "";
          return "draw " + draws.text(0) + " is still " + draws.text(1) + waits;
        });
  }
}

template Checker make_property<WinnersWait>(const SharedEvidence&);

}  // namespace properties
