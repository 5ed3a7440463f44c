// Between the closing time and the command that closes the draw, the search tries to buy.
#include <gtest/gtest.h>

#include "properties/lottery/purchases/model.h"

namespace purchases {
namespace {

// Returns the state after the event, which must have this result.
std::string after_event(Purchases& model, const std::string& state, const std::string& name,
                        const std::string& result) {
  exhaustive::Successors successors(true);
  model.expand(state, successors);
  for (const exhaustive::Successors::Next& next : successors.all()) {
    if (next.event.name == name) {
      EXPECT_EQ(next.event.result, result) << name;
      return next.state;
    }
  }
  ADD_FAILURE() << "the search has no event \"" << name << "\"";
  return state;
}

TEST(ClosingTime, PassesBeforeEachRequestToHoldOrPayWhileTheDrawIsOpen) {
  for (const std::string_view path : kPaths) {
    Purchases model({1, 1, 1, std::string(path), {std::string(kPayouts)}}, {.merged = false}, {});
    const auto is_refused = [&](const std::string& state, const std::string& deed) {
      EXPECT_EQ(after_event(model, state, deed + " after the closing time", "closed"), state);
    };
    is_refused(model.first(), "buyer-1 holds a ticket");
    const std::string held = after_event(model, model.first(), "buyer-1 holds a ticket", "HELD");
    is_refused(held, "buyer-1 pays under the key pay-1");
    is_refused(held, "buyer-1 pays from the balance");
  }
}

}  // namespace
}  // namespace purchases
