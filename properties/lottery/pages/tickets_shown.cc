// S51: a player finds each of his tickets, and it tells the truth. One that he has been told of is
// on the first page, in the basket and in his account while it is reserved or being paid, and in
// his account once it is paid. A ticket that was shown as paid never looks unpaid again. It says
// what it has won, or that its numbers are not drawn yet, and never that again after a result. A
// prize names the ticket that has won it.
//
// Oracle: the purchases of the reference, its rules for prizes, and the pages that he has read
// since his browser started. Blind: what a page leaves out that says that it is incomplete.
#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "properties/lottery/evidence/property.h"
#include "properties/lottery/pages/past.h"
#include "properties/lottery/pages/text.h"
#include "system/lottery/protocol/player_events.h"
#include "system/probe/threshold.h"

namespace properties {
namespace {

constexpr const char* kTicketPath = "/purchases/";
constexpr const char* kNoPrize = "no prize";
constexpr const char* kNotDrawn = "not drawn yet";

std::string result_in(const std::string& words) {
  if (page_text::has(words, kNoPrize) || page_text::has(words, "No prize this time")) {
    return kNoPrize;
  }
  if (page_text::has(words, kNotDrawn) || page_text::has(words, "appears here after the draw")) {
    return kNotDrawn;
  }
  return page_text::between(words, " won ", " ");
}

}  // namespace

class TicketsShown final : public OccasionalProperty {
 public:
  // Ownership: `past` outlives it, and sees each event first.
  explicit TicketsShown(const Past& past) : past_(past) {}

  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (const auto* started = event.as<lottery::ClientStarted>()) {
      told_.erase(started->user);
    }
    const auto* read = event.as<lottery::PlayerRead>();
    if (read == nullptr) {
      return;
    }
    if (read->order == "/several" && read->path == "/basket" &&
        !page_text::has(read->text, "Alert: ")) {  // so all of them are reserved
      for (const auto& [id, purchase] : past_.purchases()) {
        const lottery::Hold* hold = evidence.reference.hold_of(id);
        if (hold != nullptr && hold->user == read->user && hold->key.starts_with(read->key)) {
          told_[read->user].purchases.insert(id);
        }
      }
    }
    if (read->path.starts_with(kTicketPath)) {
      judge_ticket_page(at, *read);
    } else {
      judge_completeness(at, *read);
      judge_lists(at, *read);
    }
  }

 private:
  struct Told {
    std::set<std::string> purchases;
    std::set<std::string> paid;
    std::set<std::string> drawn;  // draws
  };

  void judge_ticket_page(simnet::Time at, const lottery::PlayerRead& read) {
    if (page_text::has(read.text, "Too much is going on now") ||
        page_text::has(read.text, "We have no answer yet")) {
      return;
    }
    const Past::OfPurchase* purchase =
        own(at, read, read.path.substr(std::string_view(kTicketPath).size()), read.text);
    if (purchase != nullptr && page_text::has(read.text, "It is paid")) {
      judge_paid(at, read, *purchase, result_in(read.text));
    } else if (purchase != nullptr) {
      judge_unpaid(at, read, purchase->latest);
    }
  }

  // In this order, so that a page which contradicts itself is a violation too.
  void judge_lists(simnet::Time at, const lottery::PlayerRead& read) {
    std::string draw;  // of the heading
    for (const std::string& line : page_text::lines_that_begin(read.text, "")) {
      if (page_text::has(line, "[/draws/")) {
        draw = page_text::between(line, "[/draws/", "]");
      } else if (line.starts_with("Won with ")) {
        judge_win(at, read, line, draw);
      }
    }
    std::vector<std::string> bought = page_text::lines_that_begin(read.text, "Bought ");
    const std::int64_t with_result = probe::thresholds().at("web.tickets_with_result").value;
    bought.resize(std::min(bought.size(), static_cast<std::size_t>(with_result)));
    for (const std::string& line : bought) {
      if (const auto* purchase = own(at, read, page_text::between(line, kTicketPath, "]"), line)) {
        judge_paid(at, read, *purchase, result_in(line));
      }
    }
    for (const std::string& line : page_text::lines_that_begin(read.text, "[/purchases/")) {
      if (const auto* purchase = own(at, read, page_text::between(line, kTicketPath, "]"), line)) {
        judge_unpaid(at, read, purchase->latest);
      }
    }
  }

  // What is under way now has been so ever since he was told of it.
  void judge_completeness(simnet::Time at, const lottery::PlayerRead& read) {
    const bool is_account = read.path == "/account";
    if (read.status != 200 || (read.path != "/" && read.path != "/basket" && !is_account)) {
      return;
    }
    for (const std::string& id : told_[read.user].purchases) {
      const PurchaseState state = past_.purchases().at(id).latest.state;
      if (state == PurchaseState::held || state == PurchaseState::charging ||
          (is_account && !page_text::has(read.text, "[/history/") &&
           state == PurchaseState::confirmed)) {
        expect(page_text::has(read.text, kTicketPath + id + "]"), at,
               "{} lacks their purchase {}, which is {}", page_text::name_of(read), id,
               name(state));
      }
    }
  }

  void judge_win(simnet::Time at, const lottery::PlayerRead& read, const std::string& line,
                 const std::string& draw) {
    const std::string number = page_text::between(line, "Won with ", " ");
    const bool has_won = std::ranges::any_of(past_.purchases(), [&](const auto& each) {
      const Purchase& it = each.second.latest;
      return it.user == read.user && it.sku == number && it.draw == draw && !it.tickets.empty() &&
             result_of(it) != kNoPrize && result_of(it) != kNotDrawn;
    });
    expect(has_won, at, "{} says \"{}\", which names no winning ticket", page_text::name_of(read),
           line);
    told_[read.user].drawn.insert(draw);
  }

  // `words`: what the page says of the purchase. Null, and a violation, unless it is his and they
  // have its number.
  const Past::OfPurchase* own(simnet::Time at, const lottery::PlayerRead& read,
                              const std::string& id, const std::string& words) {
    const auto found = past_.purchases().find(id);
    const bool is_his = found != past_.purchases().end() &&
                        found->second.latest.user == read.user &&
                        page_text::has(words, found->second.latest.sku);
    expect(is_his, at, "{} does not show {} as one of their tickets", page_text::name_of(read), id);
    if (!is_his) {
      return nullptr;
    }
    told_[read.user].purchases.insert(id);
    return &found->second;
  }

  void judge_unpaid(simnet::Time at, const lottery::PlayerRead& read, const Purchase& purchase) {
    expect(!told_[read.user].paid.contains(purchase.text), at,
           "{} shows {} as not paid, and they were told that it is", page_text::name_of(read),
           purchase.text);
  }

  // `result`: an amount, "no prize", "not drawn yet", or empty.
  void judge_paid(simnet::Time at, const lottery::PlayerRead& read,
                  const Past::OfPurchase& purchase, const std::string& result) {
    const Purchase& it = purchase.latest;
    Told& told = told_[read.user];
    expect(purchase.states.contains(PurchaseState::confirmed), at,
           "{} shows {} as paid, which it has never been", page_text::name_of(read), it.text);
    told.paid.insert(it.text);
    const bool may_be_behind = result == kNotDrawn && !told.drawn.contains(it.draw);
    const bool is_unread = result.empty() && read.status == 503;
    expect(result == result_of(it) || may_be_behind || is_unread, at, [&] {
      return page_text::name_of(read) + " gives \"" + result + "\" as the result of " + it.text +
             " with the number " + it.sku + "; it is \"" + result_of(it) + "\"";
    });
    if (!result.empty() && result != kNotDrawn) {
      told.drawn.insert(it.draw);
    }
  }

  std::string result_of(const Purchase& purchase) const {
    const Past::OfDraw& draw = past_.draws().at(purchase.draw);
    if (draw.numbers.empty()) {
      return kNotDrawn;
    }
    std::int64_t prize = 0;
    for (const std::int64_t tier : tiers_won(draw.game, draw.numbers, 0, purchase.sku)) {
      prize += purchase.count * draw.game.tiers.at(static_cast<std::size_t>(tier)).amount;
    }
    return prize == 0 ? kNoPrize : page_text::euros(prize);
  }

  const Past& past_;
  std::map<std::string, Told> told_;  // by player
};

template Checker make_property<TicketsShown>(const SharedEvidence&);

}  // namespace properties
