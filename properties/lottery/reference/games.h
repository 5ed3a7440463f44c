// The rules of the games (docs/lottery/ledger-rules.md, Games), written a second time: which
// games there may be, what can be chosen, what is drawn, and who wins how much.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/protocol/draw_messages.h"

namespace properties {

// Throws a fair die with any number of faces, again and again. The throws follow from the bytes.
class Die {
 public:
  explicit Die(std::string bytes) : bytes_(std::move(bytes)) {}
  std::int64_t throw_of(std::int64_t faces);  // 0 to faces - 1

 private:
  const std::string bytes_;
  std::uint64_t throws_ = 0;
};

bool game_allowed(const lottery::Game& game, std::int64_t capacity);
bool choice_allowed(const lottery::Game& game, const std::string& choice);

// What the draw must have ready before it opens.
std::int64_t worst_case(const lottery::Game& game, std::int64_t copies);

// `count` different numbers from 1 to `from`, in the order in which they are drawn.
std::vector<std::int64_t> different(Die& die, std::int64_t count, std::int64_t from);

// `root` and `beacon` in hex.
std::vector<std::int64_t> numbers_of(const lottery::Game& game, std::string_view seed,
                                     std::string_view root, std::string_view beacon,
                                     std::int64_t tickets);

// The tiers that a ticket wins.
std::set<std::int64_t> tiers_won(const lottery::Game& game,
                                 const std::vector<std::int64_t>& numbers, std::int64_t ticket,
                                 const std::string& choice);

// What each of `winners` gets in this tier.
std::int64_t prize_of(const lottery::Game& game, const lottery::Tier& tier, std::int64_t winners,
                      std::int64_t pool);

std::string six_digits(std::int64_t number);
// With the separator between them. When there are more than `most`, "..." stands for the rest.
std::string joined(const std::vector<std::int64_t>& numbers, std::string_view separator,
                   std::size_t most = SIZE_MAX);

}  // namespace properties
