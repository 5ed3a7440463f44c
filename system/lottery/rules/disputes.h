// Charges that customers dispute at their own banks. Each blocks the payouts of its user until
// staff have decided, however the dispute itself ends: he may have won with a stolen card.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "system/lottery/rules/books.h"
#include "system/lottery/rules/outbox.h"
#include "system/lottery/rules/purchase_table.h"

namespace lottery {

class Disputes {
 public:
  Disputes(store::Database& database, Books& books, Outbox& outbox)
      : database_(database), books_(books), outbox_(outbox) {}

  // What the provider says, in any order and however often.
  DisputeView note(const RecordDispute& told, const Purchase& purchase);
  Reply run(const DecideDispute& command);

  bool blocks(std::string_view user);
  std::vector<DisputeView> undecided(std::int64_t limit, std::int64_t skip);
  std::vector<DisputeView> of(std::string_view purchase);
  std::vector<DisputeView> decided_of(std::string_view user);

 private:
  std::optional<DisputeView> find(std::string_view id);
  void save(const DisputeView& dispute);

  store::Database& database_;
  Books& books_;
  Outbox& outbox_;
};

}  // namespace lottery
