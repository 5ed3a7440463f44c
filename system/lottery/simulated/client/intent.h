// What a user decides, as opposed to his browser. It is plain data that is known before the run, so
// that one user or one intent can be removed without changing the others.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "system/lottery/protocol/post.h"

namespace lottery {

enum class Act : std::uint8_t {
  pay,
  cancel,     // gives the tickets back
  walk_away,  // lets the hold run out
};

// Where a user pays if the lottery has a payment provider.
enum class Checkout : std::uint8_t {
  any,    // the seed decides
  token,  // the browser sends a token of the card
  page,   // on the provider's page
};

// What the user does with the tickets that he holds. The next try follows when the bank declines
// the card.
struct Try {
  std::int64_t think_ms = 0;  // before he acts
  Act act = Act::pay;
  // The following apply to Act::pay only.
  bool declined = false;            // the bank will not take the card
  std::int64_t gives_up_after = 0;  // answers without an outcome before he cancels; 0: never
  std::optional<std::int64_t> press_again_ms = {};  // he presses again after this time
  bool other_tab = false;     // the second press is in another tab, which has a key of its own
  bool from_balance = false;  // he tries his balance first, and the card if it is too small
  Checkout checkout = Checkout::any;
  bool operator==(const Try&) const = default;
};

// One wish to buy tickets. After the last try the user walks away.
struct Intent {
  std::int64_t number = 1;    // identifies it; grows from intent to intent, with gaps allowed
  std::int64_t think_ms = 0;  // pause before it, after his arrival or the end of the intent before
  std::int64_t tickets = 1;
  std::int64_t draw = 1;    // which one, from 1; when it has closed, he takes the next
  std::string choice = {};  // the number or numbers that he wants; empty: whatever the draw gives
  std::optional<std::int64_t> press_again_ms = {};  // as in Try, for the hold
  bool other_cart = false;  // the second press of the hold asks for something else under its key
  std::vector<Try> tries = {Try{}};                  // not empty
  std::optional<std::int64_t> cancel_again_ms = {};  // as in Try, for a cancel
  std::int64_t at_ms = 0;                            // it does not begin earlier
  // The user buys nothing, but asks for a payout of this amount. `press_again_ms` then applies to
  // that request, and `declined` of the first try to the user's bank account.
  std::optional<std::int64_t> withdraws = {};
  // If its path names a purchase, the user first reserves the tickets, and goes on to the tries if
  // they are still held after this request. Otherwise the user buys nothing. `press_again_ms`
  // applies to it too.
  std::optional<Post> posts = {};
  bool operator==(const Intent&) const = default;
};

}  // namespace lottery
