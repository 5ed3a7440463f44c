// Buyers who compete for the tickets of one draw, as a model for the exhaustive search. The rules
// of the ledger, the decisions of worker and cashier, and the client for Stripe are the code that
// ships. docs/lottery/proofs.md has the events, the assumptions and the reductions.
//
// A state is a few ids: of the shared rows of the ledger, and of each Buyer.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>

#include "properties/lottery/purchases/bounds.h"
#include "properties/model/model.h"

namespace purchases {

// The property of a failure of the model itself: its states do not tell apart what a rule does.
inline constexpr const char* kCapMatters = "abstraction";

class Buyers;
struct Applied;
struct Buyer;
struct Entry;
struct Move;

class Purchases final : public exhaustive::Model {
 public:
  // With Reductions::merged this searches the states of one buyer, until `go_on` says no. A failure
  // that is then found must be found again without that reduction. REQUIRES: no objection_to().
  Purchases(Bounds bounds, Reductions reductions, const std::function<bool()>& go_on);
  Purchases(const Purchases&) = delete;
  Purchases& operator=(const Purchases&) = delete;
  ~Purchases() override;

  // The search needs at least so much; 0: not known.
  double states_least() const { return states_least_; }
  double memory_least_bytes() const { return memory_least_bytes_; }

  std::string first() override;
  void expand(std::string_view state, exhaustive::Successors& next) override;
  std::optional<exhaustive::Failure> check(std::string_view state) override;
  std::optional<exhaustive::Failure> unfinished(std::string_view state) override;
  void normalise(std::string& state) override;
  std::uint64_t home(std::string_view state) override;
  std::vector<exhaustive::Line> tell(const exhaustive::Path& path) override;

  // For tests. REQUIRES: check() finds nothing.
  std::vector<const Buyer*> buyers_in(std::string_view state);
  // The entry of an event of this state in the names of buyer-1, and whose it is. Null: it has
  // none.
  std::pair<const Entry*, std::size_t> entry_of(std::string_view state,
                                                const exhaustive::Event& event);

 private:
  struct Whole;

  Whole whole_of(std::string_view state);
  // Empty: the state stays as it is.
  std::string successor(std::string_view state, const Whole& whole, std::size_t buyer,
                        const Move& move, const Applied* applied);
  std::string failed(const exhaustive::Failure& failure);

  const Bounds bounds_;
  const Reductions reductions_;
  std::unique_ptr<Buyers> buyers_;
  double states_least_ = 0;
  double memory_least_bytes_ = 0;
};

}  // namespace purchases
