// S8: what clients read is the ledger's state at the index that the reply names. A linear read
// reflects every write that was acknowledged to any client before the read began. A session read
// reflects everything that its reader had seen.
//
// Oracle: the views of draws, purchases and sessions after each entry, from the reference; the
// newest index that any client, and each user, had received. What the browser says that its user
// has seen counts only if it is more. Blind: states between the commands of one entry; reads by
// planners and workers; after a restart, what the user was told before it.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "properties/evidence/property.h"

namespace properties {

class FreshReads final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  struct Look {
    std::string target;
    std::int64_t not_before = 0;  // the index that the answer must have reached
  };
  // The views of one row, each by the index from which it holds.
  using Versions = std::map<std::int64_t, std::string>;

  void remember(const Evidence& evidence);
  void judge(simnet::Time at, const lottery::ClientSaw& saw, const Reference& reference);
  void remember_results(std::int64_t index, const ReferenceLedger& state);
  void remember_balances(const Folded& folded, const ReferenceLedger& state);
  void tell(const std::string& user, std::int64_t index);

  std::map<std::string, Versions> versions_;  // by target
  // How far the results of each draw had come when their view was last encoded.
  std::map<std::string, std::pair<DrawState, std::size_t>> results_;
  std::map<std::pair<std::string, std::int64_t>, Look> looks_;
  std::int64_t acknowledged_ = 0;  // the newest index that any client was told
  // The newest index that each user was told since his browser started. What the browser itself
  // says about this proves nothing, because it is under test.
  std::map<std::string, std::int64_t> told_;
};

}  // namespace properties
