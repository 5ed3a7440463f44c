#include "properties/lottery/universe/corrected.h"

#include <map>

#include "system/lottery/protocol/messages.h"
#include "system/lottery/protocol/money.h"
#include "system/rpc/codec.h"

namespace properties {

Corrected read_corrected(store::Database& books) {
  Corrected found;
  std::map<std::string, std::int64_t> unbooked;
  for (store::Query row = books.query(
           "SELECT movement, amount FROM strays WHERE kind = 'payout' AND payment <> ''");
       row.step();) {
    unbooked[row.text(0)] = row.integer(1);
  }
  // By their ids, the notes of lost payouts come before those of settled ones.
  store::Query note = books.query("SELECT id, data FROM sessions WHERE user = ?1 ORDER BY id",
                                  lottery::kLedgerItself);
  while (note.step()) {
    const std::string id = note.text(0);
    if (id == lottery::kRulesNote) {
      found.awaits_confirmation =
          rpc::decode_known<lottery::RulesView>(note.text(1)).restored_us != 0;
    } else if (id.starts_with(lottery::kLostPayoutNote)) {
      unbooked[id.substr(lottery::kLostPayoutNote.size())] = note.integer(1);
    } else if (id.starts_with(lottery::kSettledNote)) {
      unbooked.erase(id.substr(lottery::kSettledNote.size()));
      ++found.settled;
    }
  }
  for (const auto& [id, amount] : unbooked) {
    found.unbooked_payouts.push_back(id + " of " + lottery::money(amount));
  }
  store::Query count = books.query("SELECT count(*) FROM transfers WHERE id GLOB 'correct:*'");
  found.corrections = count.step() ? count.integer(0) : 0;
  return found;
}

}  // namespace properties
