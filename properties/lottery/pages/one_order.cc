// S56: one order of a user is one order in the ledger, whichever layer has repeated it: the user,
// the browser, the website, an edge or an app server. So each reservation and payout has a key that
// its user has announced, or that follows from the key of a form, and a form causes no more than it
// says. Likewise a correction of a balance has the id and amount that staff have announced. S3 and
// S31 judge the rest of the way, from the ledger to the bank or provider.
//
// Oracle: the commands of the log; the intents and forms of the users. Blind: audits; how often a
// limit is set, because the website gives that a new key each time.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "properties/lottery/evidence/property.h"
#include "properties/lottery/pages/text.h"
#include "system/lottery/protocol/money.h"
#include "system/lottery/protocol/player_events.h"
#include "system/lottery/web/forms.h"

namespace properties {
namespace {

std::string only(std::string text, std::string_view kept) {
  std::erase_if(text, [kept](char c) { return kept.find(c) == std::string_view::npos; });
  return text;
}

// Says for each kind of command whether a form asks for it.
struct OrderForm {
  const std::string& action;
  const lottery::Fields& fields;

  std::string text(const char* name) const { return lottery::field(fields, name); }
  bool has_key_of(const auto& command) const { return command.key.starts_with(text("key")); }
  bool has_amount(std::int64_t amount) const {
    std::string typed = only(text("amount"), "0123456789.,");
    std::ranges::replace(typed, ',', '.');
    return lottery::money(amount) == typed || lottery::money(amount) == typed + ".00";
  }
  bool names(const auto& command, const char* step) const {
    return has_key_of(command) && (action == "/purchases/" + command.purchase + step ||
                                   page_text::has(text("purchases"), command.purchase));
  }

  bool asks_for(const lottery::Hold& hold) const {
    const std::string typed = only(text("number") + text("numbers"), "0123456789");
    const bool takes_any = action == "/buy" ? typed.empty() : text("lucky") != "0";
    return has_key_of(hold) && hold.count == 1 && hold.draw == text("draw") &&
           std::to_string(hold.seen_version) == text("version") &&
           (hold.sku == lottery::kLucky ? takes_any
                                        : !hold.sku.empty() && page_text::has(typed, hold.sku));
  }
  bool asks_for(const lottery::Pay& pay) const {
    return names(pay, "/pay") && pay.card == text("card") && pay.card != "balance";
  }
  bool asks_for(const lottery::Spend& spend) const {
    return names(spend, "/spend") && !text("card").starts_with("tok_");
  }
  bool asks_for(const lottery::Cancel& cancel) const {
    return names(cancel, "/cancel") && action != "/basket";
  }
  bool asks_for(const lottery::Withdraw& payout) const {
    return has_key_of(payout) && has_amount(payout.amount) && payout.account == text("account");
  }
  bool asks_for(const lottery::SetLimit& limit) const {
    return limit.kind == text("kind") && std::to_string(limit.days) == text("days") &&
           (limit.amount == lottery::kNoLimit ? text("amount").empty() : has_amount(limit.amount));
  }
  bool asks_for(const lottery::TakeBreak& pause) const {
    return action == "/breaks" && std::to_string(pause.days) == text("days");
  }
  bool asks_for(const auto& /*other*/) const { return false; }  // the website has no form for it

  std::int64_t commands_max() const {
    return std::max<std::int64_t>(1, std::ssize(only(text("numbers"), "0123456789")) / 6) +
           std::ranges::count(text("purchases"), ' ') +
           (action == "/several" ? std::stoll(text("lucky")) : 0);
  }
};

}  // namespace

class OneOrder final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (evidence.is_audit()) {
      return;
    }
    if (const auto* intent = event.as<lottery::UserIntent>()) {
      announced_[intent->user].insert(intent->key);
    } else if (const auto* payout = event.as<lottery::WithdrawalAsked>()) {
      announced_[payout->user].insert(payout->key);
    } else if (const auto* asked = event.as<lottery::CorrectionAsked>()) {
      corrections_[asked->staff].emplace(asked->customer, asked->id, asked->amount);
    } else if (const auto* ordered = event.as<lottery::PlayerOrdered>()) {
      orders_[ordered->user].push_back({ordered->action, lottery::parse_form(ordered->form)});
    }
    for (const Folded& folded : evidence.reference.folded()) {
      for (const lottery::Command& command : folded.entry.commands) {
        if (const auto* correction = std::get_if<lottery::CorrectBalance>(&command)) {
          judge_correction(at, *correction);
        }
        std::visit(
            [&](const auto& each) {
              if constexpr (requires {
                              each.user;
                              each.key;
                            }) {
                judge(at, each);
              }
            },
            command);
      }
    }
  }

 private:
  struct Order {
    std::string action;
    lottery::Fields fields;
    std::set<std::string> keys = {};  // of its commands
  };

  void judge_correction(simnet::Time at, const lottery::CorrectBalance& command) {
    if (const auto asked = corrections_.find(command.staff); asked != corrections_.end()) {
      expect(asked->second.contains({command.customer, command.id, command.amount}), at, [&] {
        return "the log has a correction that " + command.staff +
               " has not asked for: " + rpc::encode(command);
      });
    }
  }

  template <class Command>
  void judge(simnet::Time at, const Command& command) {
    const auto unasked = [&] {
      return "the log has a " + std::string(Command::kType) + " that " + command.user +
             " has not ordered: " + rpc::encode(command);
    };
    if constexpr (std::is_same_v<Command, lottery::Hold> ||
                  std::is_same_v<Command, lottery::Withdraw>) {
      if (const auto keys = announced_.find(command.user); keys != announced_.end()) {
        expect(keys->second.contains(command.key), at,
               [&] { return unasked() + "; its key is none of the user's"; });
      }
    }
    const auto orders = orders_.find(command.user);
    if (orders == orders_.end()) {
      return;
    }
    const auto order = std::ranges::find_if(orders->second, [&](const Order& one) {
      return OrderForm{one.action, one.fields}.asks_for(command);
    });
    expect(order != orders->second.end(), at, [&] {
      const Order& last = orders->second.back();
      return unasked() + "; the last form was " + last.action + ", with the key " +
             lottery::field(last.fields, "key");
    });
    if (order != orders->second.end() && order->action != "/limits") {
      order->keys.insert(command.key);
      // The key of a break does not show its form, so all count towards the first.
      const std::int64_t most = order->action == "/breaks"
                                    ? std::ranges::count(orders->second, "/breaks", &Order::action)
                                    : OrderForm{order->action, order->fields}.commands_max();
      expect(std::ssize(order->keys) <= most, at, "one form {} of {} has become {} orders",
             order->action, command.user, order->keys.size());
    }
  }

  std::map<std::string, std::set<std::string>> announced_;  // the keys of each user of the API
  std::map<std::string, std::vector<Order>> orders_;        // of each player
  // Of each member of the staff: the customer, id and amount.
  std::map<std::string, std::set<std::tuple<std::string, std::string, std::int64_t>>> corrections_;
};

template Checker make_property<OneOrder>(const SharedEvidence&);

}  // namespace properties
