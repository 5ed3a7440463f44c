// S50: the first page says what is on offer, and truly: that it is a lottery, for whom, what a
// ticket costs, and how likely the prizes are. The first page and the rules give the odds of each
// prize and the share that is paid out. Once it has offered him a draw, it never says that the next
// one opens in a moment while one is on sale.
//
// Oracle: the draws of the reference, and a second count of the numbers that win. Blind: times;
// what is on sale once a clock has been set wrong, because the website finds draws by its own.
#include <algorithm>
#include <set>
#include <string>

#include "properties/lottery/evidence/property.h"
#include "properties/lottery/pages/past.h"
#include "properties/lottery/pages/text.h"
#include "system/lottery/protocol/player_events.h"

namespace properties {
namespace {

// How many of the million numbers win the prize, whatever is drawn.
std::int64_t winners_of(const lottery::Tier& tier) {
  if (tier.match == "exact" || tier.match == "neighbour") {
    return tier.match == "exact" ? 1 : 2;
  }
  std::int64_t numbers = lottery::kNumbers;
  for (std::int64_t digit = 0; digit < tier.figure; ++digit) {
    numbers /= 10;
  }
  return numbers;
}

std::string odds_text(std::int64_t winners) {
  return "1 in " + page_text::grouped(lottery::kNumbers / winners);
}

}  // namespace

class OfferShown final : public OccasionalProperty {
 public:
  // Ownership: `past` outlives it, and sees each event first.
  explicit OfferShown(const Past& past) : past_(past) {}

  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (const auto* started = event.as<lottery::ClientStarted>()) {
      have_seen_a_draw_.erase(started->user);
    }
    const auto* read = event.as<lottery::PlayerRead>();
    if (read == nullptr || (read->path != "/" && read->path != "/rules") || past_.draws().empty() ||
        page_text::has(read->text, "Too much is going on now")) {
      return;
    }
    judge_odds(at, *read);
    if (read->path == "/rules") {
      return;
    }
    judge_offer(at, *read);
    if (page_text::has(read->text, "Reserve for")) {
      have_seen_a_draw_.insert(read->user);
    } else if (have_seen_a_draw_.contains(read->user) &&
               page_text::has(read->text, "opens in a moment")) {
      const std::string draw = draw_on_sale(*evidence.outside);
      expect(draw.empty(), at, "{} says that the next draw opens in a moment, while {} is on sale",
             page_text::name_of(*read), draw);
    }
  }

 private:
  void judge_offer(simnet::Time at, const lottery::PlayerRead& read) {
    const std::string price = page_text::between(read.text, "A ticket costs ");
    expect(std::ranges::any_of(
               past_.draws(), [&](const auto& draw) { return draw.second.prices.contains(price); }),
           at, [&] {
             return page_text::name_of(read) + " names the price \"" + price +
                    "\", which no draw has had";
           });
    std::int64_t most = 1;
    for (const lottery::Tier& tier : past_.draws().begin()->second.game.tiers) {
      most = std::max(most, winners_of(tier));
    }
    for (const std::string& words :
         {std::string("A lottery"), std::string("18+"), "Any prize " + odds_text(most) + "\n",
          "Top prize " + odds_text(1) + "\n"}) {
      expect(page_text::has(read.text, words), at, [&] {
        return page_text::name_of(read) + " does not say \"" + page_text::between(words, "") + "\"";
      });
    }
  }

  void judge_odds(simnet::Time at, const lottery::PlayerRead& read) {
    const Past::OfDraw& draw = past_.draws().rbegin()->second;
    std::int64_t prizes = 0;  // of one ticket of each number
    for (const lottery::Tier& tier : draw.game.tiers) {
      prizes += winners_of(tier) * tier.amount;
      std::string words = page_text::euros(tier.amount);
      words.resize(words.size() - (words.ends_with(".00") ? 3 : 0));
      words += " " + odds_text(winners_of(tier));
      expect(page_text::has(read.text, words + "\n"), at, "{} lacks the prize and odds \"{}\"",
             page_text::name_of(read), words);
    }
    if (draw.opening_price > 0) {
      const std::int64_t permille = 1000 * prizes / (lottery::kNumbers * draw.opening_price);
      const std::string share = std::to_string(permille / 10) +
                                (permille % 10 == 0 ? "" : "." + std::to_string(permille % 10));
      const std::string said = page_text::between(read.text, "On average ", " %");
      expect(said == share, at, "{} says that \"{}\" % are paid out; it is {}",
             page_text::name_of(read), said, share);
    }
  }

  // Of those that the calendar has on sale now; empty: none.
  std::string draw_on_sale(const Outside& outside) const {
    if (outside.clocks_may_be_wrong()) {
      return {};
    }
    const auto open = std::ranges::find_if(past_.draws(), [&](const auto& draw) {
      return !draw.second.has_closed && outside.true_time_us() < draw.second.first_closes_at_us;
    });
    return open == past_.draws().end() ? "" : open->first;
  }

  const Past& past_;
  std::set<std::string> have_seen_a_draw_;  // players
};

template Checker make_property<OfferShown>(const SharedEvidence&);

}  // namespace properties
