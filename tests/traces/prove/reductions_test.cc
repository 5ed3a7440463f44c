// Each reduction of the search through purchases, against the search without it.
#include <gtest/gtest.h>

#include <deque>
#include <set>

#include "properties/lottery/purchases/buyers.h"
#include "properties/lottery/purchases/model.h"
#include "system/text/text.h"

namespace purchases {
namespace {

// All that the properties look at, and the states of payments and objects.
std::string seen_of(const Buyer& buyer) {
  const Books& books = *buyer.books;
  const Outside& outside = buyer.situation.outside->value;
  std::string text =
      fmt::format("{} {} {} {} {} {} {} {}", books.state, books.attempt, books.tickets,
                  books.credited, books.spent, books.payouts, books.is_in_transit, outside.read);
  for (const Payment& payment : books.payments) {
    text += " " + payment.key + " " + payment.state;
  }
  for (const Moved& row : outside.rows) {
    text += " " + row.kind;
  }
  std::set<std::string> objects;  // without the letter that tells two of one charge apart
  for (const Object& object : outside.objects) {
    objects.insert(object.id.substr(object.id.rfind('_')) + object.id.substr(0, 2) + object.status);
  }
  return fmt::format("{} {}", text, objects);
}

struct Explored {
  std::set<std::multiset<std::string>> seen;
  std::size_t states = 0;
};

// A search of its own, which keeps whole states.
Explored explore(const Bounds& bounds, const Reductions& reductions) {
  Purchases model(bounds, reductions, [] { return true; });
  Explored explored;
  std::set<std::string> known{model.first()};
  for (std::deque<std::string> queue{model.first()}; !queue.empty(); queue.pop_front()) {
    if (const std::optional<exhaustive::Failure> failure = model.check(queue.front())) {
      ADD_FAILURE() << failure->message;
      break;
    }
    std::multiset<std::string> buyers;
    for (const Buyer* const buyer : model.buyers_in(queue.front())) {
      buyers.insert(seen_of(*buyer));
    }
    explored.seen.insert(std::move(buyers));
    exhaustive::Successors successors(false);
    model.expand(queue.front(), successors);
    for (exhaustive::Successors::Next& next : successors.all()) {
      model.normalise(next.state);
      if (known.insert(next.state).second) {
        queue.push_back(std::move(next.state));
      }
    }
  }
  explored.states = known.size();
  return explored;
}

void expect_same(const Bounds& bounds, const Reductions& fewer) {
  const Explored reduced = explore(bounds, {});
  const Explored whole = explore(bounds, fewer);
  EXPECT_EQ(reduced.seen, whole.seen) << to_string(bounds);
  EXPECT_LT(reduced.states, whole.states) << to_string(bounds);
  EXPECT_GT(reduced.seen.size(), 10U);
}

TEST(Reductions, Symmetry) {
  expect_same({2, 2, 1, "bank"}, {.symmetry = false});
  expect_same({2, 1, 1, "provider"}, {.symmetry = false});
  expect_same({1, 1, 2, "page"}, {.symmetry = false});
}

TEST(Reductions, MergedMessages) {
  expect_same({2, 1, 1, "bank"}, {.merged = false});
  expect_same({1, 1, 1, "bank", {"payouts"}}, {.merged = false});
  expect_same({1, 1, 2, "provider"}, {.merged = false});
  expect_same({1, 1, 1, "page", {"failed-refunds"}}, {.merged = false});
}

TEST(Reductions, ForgottenRefusals) {
  expect_same({1, 1, 2, "bank", {"staff-refunds"}}, {.forgets_refusals = false});
  expect_same({1, 1, 2, "provider"}, {.forgets_refusals = false});
}

TEST(Reductions, EagerSends) { expect_same({1, 1, 2, "bank"}, {.eager = false, .merged = false}); }

TEST(Reductions, AllTogether) { expect_same({1, 1, 1, "bank"}, {false, false, false, false}); }

}  // namespace
}  // namespace purchases
