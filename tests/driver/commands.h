// The commands of a stateful property test. A command is a function whose parameters are drawn by
// their types. Each type has a list of choices, the simplest first, and a choice shrinks towards
// the first.
#pragma once

#include <array>
#include <boost/mp11.hpp>
#include <functional>
#include <span>
#include <tuple>
#include <type_traits>
#include <vector>

#include "tests/driver/lottery.h"

namespace driver {

// A number that converts to std::int64_t, with a type that says how it is drawn.
template <class Meaning>
struct Number {
  std::int64_t value = 0;
  operator std::int64_t() const { return value; }  // NOLINT(google-explicit-constructor)
};
using Count = Number<struct OfTickets>;
using Amount = Number<struct OfMoney>;

// How long something is down or cut off.
struct Outage : Duration {};
// A trouble in spite of which the lottery becomes idle, so it may last for ever.
struct Habit {
  Trouble trouble = Trouble::late_news;
};

// For a new type of parameter, add a specialization.
template <class Type>
struct Choices;

template <class Enum>
  requires std::is_enum_v<Enum>
struct Choices<Enum> {
  static constexpr int kCount =
      boost::mp11::mp_size<boost::describe::describe_enumerators<Enum>>::value;
  static Enum at(Lottery& /*lottery*/, int choice) { return static_cast<Enum>(choice); }
};

template <>
struct Choices<Lottery&> {
  static constexpr int kCount = 1;
  static Lottery& at(Lottery& lottery, int /*choice*/) { return lottery; }
};

// A buyer is added when a step first needs one. Most steps go to the first, because most paths take
// several.
template <>
struct Choices<Buyer&> {
  static constexpr std::array<std::size_t, 6> kNumbers{0, 0, 0, 1, 1, 2};
  static constexpr int kCount = kNumbers.size();
  static Buyer& at(Lottery& lottery, int choice) {
    return kNumbers.at(choice) < lottery.buyers().size() ? lottery.buyers()[kNumbers.at(choice)]
                                                         : lottery.add_buyer();
  }
};

template <>
struct Choices<Host> {
  static constexpr int kCount = 10;
  static Host at(Lottery& lottery, int choice) {
    const Host browser = lottery.buyers().empty() ? lottery.edge() : lottery.buyers().front();
    return std::array<Host, kCount>{
        lottery.leader(), lottery.leader(), lottery.caller(),   lottery.caller(), lottery.bank(),
        lottery.bank(),   lottery.app(2),   lottery.follower(), lottery.edge(),   browser}
        .at(choice);
  }
};

template <>
struct Choices<Count> {
  static constexpr int kCount = 8;
  static Count at(Lottery& lottery, int choice) {
    const std::int64_t all = std::min<std::int64_t>(lottery.options().tickets, 100);
    return {std::array<std::int64_t, kCount>{1, 1, 1, 2, 2, 2, 3, all}.at(choice)};
  }
};

// Around the price and the provider's least charge, and some that are far too small or too large.
template <>
struct Choices<Amount> {
  static constexpr int kCount = 12;
  static Amount at(Lottery& lottery, int choice) {
    const std::int64_t price = lottery.options().price;
    return {std::array<std::int64_t, kCount>{10 * price + 1000, 10 * price + 1000, 2 * price, price,
                                             price - 1, price + 1, 1, 49, 50, 0, -price - 1,
                                             5'000'000'001}
                .at(choice)};
  }
};

// On both sides of the lottery's timeouts, leases and reservations.
template <>
struct Choices<Duration> {
  static constexpr std::array<Duration, 8> kAll{1s, 20ms, 100ms, 300ms, 3s, 7s, 13s, 25s};
  static constexpr int kCount = kAll.size();
  static Duration at(Lottery& /*lottery*/, int choice) { return kAll.at(choice); }
};

// On both sides of the times after which the bank and the provider forget a key, and after which
// the lottery stops repeating a call.
template <>
struct Choices<Outage> {
  static constexpr std::array<Duration, 5> kAll{1s, 7s, 13s, 30s, 45s};
  static constexpr int kCount = kAll.size();
  static Outage at(Lottery& /*lottery*/, int choice) { return {kAll.at(choice)}; }
};

template <>
struct Choices<Call> {
  using enum Call;
  static constexpr std::array kAll{charge,  charge, charge, refund, refund, payout,  payout,
                                   look_up, record, hold,   pay,    spend,  withdraw};
  static constexpr int kCount = kAll.size();
  static Call at(Lottery& /*lottery*/, int choice) { return kAll.at(choice); }
};

template <>
struct Choices<Trouble> {
  static constexpr int kCount = 70;  // the bank has 7, and the provider 10
  static Trouble at(Lottery& lottery, int choice) {
    const std::vector<Trouble> troubles = lottery.bank().troubles();
    return troubles.at(choice % troubles.size());
  }
};

template <>
struct Choices<Habit> {
  using enum Trouble;
  static constexpr std::array kOfProvider{late_news, late_news, failing_refunds, disputes,
                                          processing};
  static constexpr int kCount = kOfProvider.size();
  static Habit at(Lottery& lottery, int choice) {
    return {lottery.options().provider ? kOfProvider.at(choice) : late_news};
  }
};

struct Command {
  // `weight`: how often it is drawn, compared with the others.
  template <class Function>
  Command(int weight, Function function) : Command(weight, std::function(function)) {}

  template <class... Parameters>
  Command(int weight, std::function<void(Parameters...)> function)
      : weight(weight),
        choice_counts{Choices<Parameters>::kCount...},
        run([function](Lottery& lottery, std::span<const int> choices) {
          auto choice = choices.begin();
          std::apply(function,
                     std::tuple<Parameters...>{Choices<Parameters>::at(lottery, *choice++)...});
        }) {}

  int weight;
  std::vector<int> choice_counts;  // of each parameter
  std::function<void(Lottery&, std::span<const int> choices)> run;
};

// Runs `cases` random sequences of the commands, each on a lottery with random options.
// `expectations` uses GoogleTest's macros, and is called after each step and after
// Lottery::finish(). A sequence that fails these or any property is shrunk, and printed as a test.
// RC_PARAMS="seed=7 max_success=200" draws other sequences, and twice as many.
void check_sequences(int cases, const std::vector<Command>& commands,
                     const std::function<void(Lottery&)>& expectations);

}  // namespace driver
