#include "properties/lottery/draws/terms_of_game.h"

#include <algorithm>
#include <cstdlib>
#include <string>

namespace properties {
namespace {

bool digits_win(const lottery::Tier& terms, const std::string& drawn, const std::string& chosen) {
  const auto digits = static_cast<std::size_t>(terms.figure);
  if (terms.match == "neighbour") {
    const std::int64_t distance = std::abs(std::strtoll(drawn.c_str(), nullptr, 10) -
                                           std::strtoll(chosen.c_str(), nullptr, 10));
    return distance == 1 || distance == lottery::kNumbers - 1;
  }
  if (terms.match == "first") {
    return chosen.starts_with(drawn.substr(0, digits));
  }
  return chosen.ends_with(terms.match == "last" ? drawn.substr(drawn.size() - digits) : drawn);
}

}  // namespace

bool wins_by_terms(const lottery::Game& game, std::size_t tier,
                   const std::vector<std::int64_t>& drawn, const lottery::TicketRow& ticket) {
  const lottery::Tier& terms = game.tiers.at(tier);
  if (game.kind == lottery::kNumbered) {
    std::string digits;
    for (const std::int64_t digit : drawn) {
      digits += std::to_string(digit);
    }
    return digits_win(terms, digits, ticket.choice);
  }
  if (game.kind == lottery::kPick) {
    const std::string chosen = "-" + ticket.choice + "-";
    return std::ranges::count_if(drawn, [&](std::int64_t number) {
             return chosen.find("-" + std::to_string(number) + "-") != std::string::npos;
           }) == terms.figure;
  }
  const auto found = std::ranges::find(drawn, ticket.number);
  std::int64_t place = found - drawn.begin();  // within the tier, from 0
  for (std::size_t better = 0; better < tier; ++better) {
    place -= game.tiers.at(better).figure;
  }
  return found != drawn.end() && place >= 0 && place < terms.figure;
}

}  // namespace properties
