// The steps of buyers and staff, as intents and steps of a workload.
#include "tests/driver/lottery.h"
#include "tests/driver/session.h"

namespace driver {
namespace {

constexpr std::int64_t kSecondPress_ms = 5;

lottery::Try first_try(const Options& options, Pay pay) {
  const Duration thinks = pay == Pay::slowly               ? 3s
                          : pay == Pay::at_the_last_moment ? kReservation - 100ms
                                                           : 0s;
  return {.think_ms = thinks.count(),
          .act = pay == Pay::cancel  ? lottery::Act::cancel
                 : pay == Pay::never ? lottery::Act::walk_away
                                     : lottery::Act::pay,
          .declined = pay == Pay::declined_card || pay == Pay::declined_then_balance,
          .gives_up_after = pay == Pay::impatiently ? 1 : 0,
          .from_balance = pay == Pay::balance,
          .checkout = pay == Pay::cancel || pay == Pay::never ? lottery::Checkout::any
                      : options.on_page                       ? lottery::Checkout::page
                                                              : lottery::Checkout::token};
}

// Errors: std::out_of_range for a count that a workload cannot have.
lottery::Intent purchase(const Options& options, std::int64_t tickets, Pay pay) {
  if (tickets < 1 || tickets > lottery::kMaxTicketsPerPurchase) {
    throw std::out_of_range(
        fmt::format("expected 1 to {} tickets, got {}", lottery::kMaxTicketsPerPurchase, tickets));
  }
  return {
      .tickets = tickets,
      .choice = options.game == Game::numbered ? "777770" : "",
      .tries = {first_try(options, pay),
                first_try(options, pay == Pay::declined_then_balance ? Pay::balance : Pay::card),
                first_try(options, Pay::card)}};
}

// Errors: std::invalid_argument if another step of the driver is meant for it.
void check_request(const UserRequest& request, bool is_about_a_purchase) {
  if (!properties::may_be_posted(request.post.path) ||
      lottery::names_a_purchase(request.post.path) != is_about_a_purchase) {
    throw std::invalid_argument(request.code +
                                ": expected buy(tickets, command) for a command about a purchase, "
                                "buy(tickets) for Hold and Pay, withdraw() for Withdraw, and "
                                "post() for the others");
  }
}

}  // namespace

void Buyer::buy(std::int64_t tickets, Pay pay) {
  session_->transcribe(code + ".buy", tickets, pay);
  session_->add_intent(name, purchase(session_->options(), tickets, pay));
  ++orders_;
}

void Buyer::submit_twice(std::int64_t tickets, Twice how) {
  session_->transcribe(code + ".submit_twice", tickets, how);
  lottery::Intent intent =
      purchase(session_->options(), tickets, how == Twice::from_balance ? Pay::balance : Pay::card);
  intent.press_again_ms = intent.tries.front().press_again_ms = kSecondPress_ms;
  intent.other_cart = how == Twice::other_cart;
  intent.tries.front().other_tab = how == Twice::two_tabs;
  session_->add_intent(name, std::move(intent));
  ++orders_;
}

void Buyer::withdraw(std::int64_t amount, Payout how) {
  session_->transcribe(code + ".withdraw", amount, how);
  session_->add_intent(
      name,
      {.press_again_ms = how == Payout::sent_twice ? std::optional(kSecondPress_ms) : std::nullopt,
       .tries = {{.declined = how == Payout::wrong_account}},
       .withdraws = amount});
}

void Buyer::post(const UserRequest& request) {
  check_request(request, false);
  session_->transcribe(code + ".post", request);
  session_->add_intent(name, {.posts = request.post});
}

void Buyer::buy(std::int64_t tickets, const UserRequest& request) {
  check_request(request, true);
  session_->transcribe(code + ".buy", tickets, request);
  lottery::Intent intent = purchase(session_->options(), tickets, Pay::card);
  intent.posts = request.post;
  session_->add_intent(name, std::move(intent));
  ++orders_;
}

std::vector<std::string> Buyer::outcomes_of(std::string_view type) const {
  return session_->records().outcomes_of(name, type);
}

std::int64_t Buyer::tickets() const { return session_->records().tickets_of(name); }

std::int64_t Buyer::balance() const { return session_->records().balance_of(name); }

void Staff::refund(const Buyer& buyer) {
  session_->transcribe("lottery.staff().refund", buyer);
  session_->take({.deed = lottery::StaffDeed::refund, .user = buyer.name});
}

void Staff::correct_balance(const Buyer& buyer, std::int64_t amount) {
  session_->transcribe("lottery.staff().correct_balance", buyer, amount);
  session_->take(
      {.deed = lottery::StaffDeed::correct_balance, .user = buyer.name, .amount = amount});
}

void Staff::decide_disputes(const Buyer& buyer, std::int64_t take_back) {
  session_->transcribe("lottery.staff().decide_disputes", buyer, take_back);
  session_->take(
      {.deed = lottery::StaffDeed::decide_disputes, .user = buyer.name, .amount = take_back});
}

void Staff::change_price(std::int64_t price) {
  session_->transcribe("lottery.staff().change_price", price);
  session_->take({.deed = lottery::StaffDeed::change_price, .amount = price});
}

void Staff::close_sale() {
  session_->transcribe("lottery.staff().close_sale");
  session_->take({.deed = lottery::StaffDeed::close_sale});
}

void Staff::post(const StaffRequest& request) {
  session_->transcribe("lottery.staff().post", request);
  session_->take({.deed = lottery::StaffDeed::post, .posts = request.post});
}

}  // namespace driver
