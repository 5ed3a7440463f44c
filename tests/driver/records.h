// What a test may ask about a run: the rows of the ledger's own database, the journal of the
// bank, and the responses that buyers got.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "properties/lottery/evidence/book_rows.h"
#include "properties/lottery/universe/watcher.h"

namespace driver {

class Records final : public properties::Watcher {
 public:
  void on_event(simnet::Time at, const std::string& host, const env::EventRef& event) override;
  void on_fault(simnet::Time /*at*/, const faults::Fault& /*fault*/, bool /*strikes*/) override {}
  void on_books(simnet::Time at, const properties::Evidence& evidence) override;

  const std::string& leader() const { return leader_; }
  std::int64_t settled_draws() const { return settled_draws_; }
  // An empty `user` stands for all.
  std::int64_t tickets_of(std::string_view user) const;
  std::int64_t balance_of(const std::string& user) const;
  std::map<std::string, std::int64_t> tickets_by_draw() const;
  std::map<std::string, std::int64_t> charges_by_purchase() const;
  // `kind`: as in the journal, such as "charge".
  std::vector<std::int64_t> amounts_of(std::string_view user, std::string_view kind) const;
  std::vector<std::string> outcomes_of(std::string_view user, std::string_view type) const;

 private:
  void keep(const std::vector<properties::AccountRow>& accounts,
            const std::vector<properties::PurchaseRow>& purchases);

  std::string leader_;
  std::uint64_t term_ = 0;
  std::int64_t last_entry_ = 0;  // whose rows were read
  std::int64_t settled_draws_ = 0;
  std::vector<lottery::ClientReplied> responses_;  // the definite ones
  std::map<std::string, properties::Account> accounts_;
  std::map<std::string, properties::PurchaseRow> purchases_;
  std::map<std::pair<bool, std::int64_t>, lottery::BankMoved>
      journal_;  // by whether it is the provider's, and sequence
  const properties::Reference* log_ =
      nullptr;  // only to find whose request a row of the journal is about
};

}  // namespace driver
