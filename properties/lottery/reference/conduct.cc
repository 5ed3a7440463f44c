// Limits, breaks and what staff decide about who may buy, in the reference
// (docs/lottery/ledger-conduct.md).
#include <algorithm>
#include <set>

#include "properties/lottery/reference/ledger.h"
#include "properties/lottery/reference/replies.h"
#include "system/rpc/codec.h"

namespace properties {
namespace {

template <class View>
View noted(const ReferenceSessions& sessions, const std::string& id) {
  const auto found = sessions.all().find(id);
  return found == sessions.all().end()
             ? View()
             : rpc::try_decode_known<View>(found->second.data).value_or(View());
}

// "<staff>: <reason>"; empty: one of them is missing or too long.
template <class Command>
std::string signature_of(const Command& command) {
  const auto [shorter, longer] = std::minmax({command.staff.size(), command.reason.size()});
  return shorter == 0 || longer > 200 ? "" : command.staff + ": " + command.reason;
}

std::int64_t in_force(const lottery::Limit& limit, std::int64_t now_us) {
  return limit.next_from_us == 0 || now_us < limit.next_from_us ? limit.amount : limit.next_amount;
}

}  // namespace

lottery::StandingView ReferenceLedger::standing(const std::string& user) const {
  return noted<lottery::StandingView>(sessions_, "conduct/of-" + user);
}

lottery::RulesView ReferenceLedger::house_rules() const {
  return noted<lottery::RulesView>(sessions_, "conduct/");
}

lottery::Reply ReferenceLedger::execute(const lottery::SetLimit& command) {
  if (!std::set<std::string>{"deposits", "losses"}.contains(command.kind) ||
      !std::set<std::int64_t>{1, 7, 30}.contains(command.days) ||
      command.amount != std::clamp<std::int64_t>(command.amount, 0, 1'000'000'000'000'000)) {
    return refusal(400, "bad_request");
  }
  lottery::StandingView own = standing(command.user);
  lottery::Limit wanted{command.kind, command.days, command.amount};
  bool is_known = false;
  for (lottery::Limit& limit : own.limits) {
    if (limit.kind == wanted.kind && limit.days == wanted.days) {
      if (in_force(limit, now_us_) < command.amount) {
        wanted = {command.kind, command.days, in_force(limit, now_us_), command.amount,
                  now_us_ + house_rules().day_us};
      }
      limit = wanted;
      is_known = true;
    }
  }
  if (!is_known) {
    own.limits.push_back(wanted);
  }
  sessions_.note("conduct/of-" + command.user, rpc::encode(own));
  return {200, rpc::encode(wanted)};
}

lottery::Reply ReferenceLedger::execute(const lottery::TakeBreak& command) {
  if (command.days <= 0 || command.days > 36'500) {
    return refusal(400, "bad_request");
  }
  lottery::StandingView own = standing(command.user);
  own.break_until_us = std::max(now_us_ + house_rules().day_us * command.days, own.break_until_us);
  sessions_.note("conduct/of-" + command.user, rpc::encode(own));
  return number_reply("until_us", own.break_until_us);
}

lottery::Reply ReferenceLedger::run(const lottery::MarkAccount& command) {
  const std::string signature = signature_of(command);
  const std::string act = command.mark + "=" + command.value;
  lottery::StandingView own = standing(command.customer);
  if (act == "blocked=yes" || act == "blocked=no") {
    own.blocked = command.value == "no" ? "" : signature;
  } else if (act == "verified=yes" || act == "verified=no") {
    own.verified = command.value == "no" ? "" : signature;
  } else if (act == "role=support" || act == "role=manager" || act == "role=none") {
    own.role = command.value == "none" ? "" : command.value;
  } else {
    return refusal(400, "bad_request");
  }
  if (signature.empty() || command.customer.empty()) {
    return refusal(400, "bad_request");
  }
  sessions_.note("conduct/of-" + command.customer, rpc::encode(own));
  return {200, rpc::encode(own)};
}

lottery::Reply ReferenceLedger::run(const lottery::SetRule& command) {
  const std::string signature = signature_of(command);
  const bool is_switch = command.value == 0 || command.value == 1;
  lottery::RulesView rules = house_rules();
  if (command.rule == "sales_stopped" && is_switch) {
    rules.sales_stopped = command.value == 0 ? "" : signature;
  } else if (command.rule == "verified_only" && is_switch) {
    rules.verified_only = command.value == 0 ? "" : signature;
  } else if (command.rule == "day_s" && command.value > 0 && command.value <= 86'400) {
    rules.day_us = 1'000'000 * command.value;
  } else {
    return refusal(400, "bad_request");
  }
  if (signature.empty()) {
    return refusal(400, "bad_request");
  }
  sessions_.note("conduct/", rpc::encode(rules));
  return {200, rpc::encode(rules)};
}

lottery::Reply ReferenceLedger::run(const lottery::EndPayments& command) {
  const lottery::StandingView own = standing(command.customer);
  std::vector<PurchaseId> paying;
  std::ranges::copy_if(open_, std::back_inserter(paying), [&](const PurchaseId& id) {
    const Purchase& purchase = purchases_.at(id);
    return purchase.user == command.customer && purchase.state == PurchaseState::charging &&
           (own.break_until_us > now_us_ || !own.blocked.empty());
  });
  for (const PurchaseId& id : paying) {
    release(purchases_.at(id), PurchaseState::abandoning, "void");
  }
  return number_reply("ended", std::ssize(paying));
}

std::optional<lottery::Reply> ReferenceLedger::refusal_to_play(const std::string& user) const {
  const lottery::StandingView own = standing(user);
  const lottery::RulesView rules = user == "@ledger" ? lottery::RulesView() : house_rules();
  for (const auto& [applies, word] :
       {std::pair<bool, const char*>(rules.restored_us != 0, "restored"),
        {!rules.sales_stopped.empty(), "stopped"},
        {!own.blocked.empty(), "barred"},
        {own.break_until_us > now_us_, "on_a_break"},
        {own.verified.empty() && !rules.verified_only.empty(), "unverified"}}) {
    if (applies) {
      return refusal(409, word);
    }
  }
  return std::nullopt;
}

bool ReferenceLedger::is_over_limit(const Purchase& purchase, bool by_card) const {
  const lottery::StandingView own = standing(purchase.user);
  return std::ranges::any_of(own.limits, [&](const lottery::Limit& limit) {
    const std::int64_t day_us = house_rules().day_us;
    const std::int64_t first_us = now_us_ - now_us_ % day_us - (limit.days - 1) * day_us;
    std::int64_t room = in_force(limit, now_us_);
    for (const lottery::DayOfPlay& day : own.days) {
      room -= day.from_us < first_us ? 0 : limit.kind == "losses" ? day.losses : day.deposits;
    }
    for (const PurchaseId& id : open_) {
      const Purchase& other = purchases_.at(id);
      const bool counts = other.user == purchase.user && other.state == PurchaseState::charging;
      room -= counts ? other.price : 0;
    }
    return purchase.price > room && (by_card || limit.kind == "losses");
  });
}

void ReferenceLedger::count_play(const std::string& user, std::int64_t deposit, std::int64_t loss) {
  lottery::StandingView own = standing(user);
  if (own.limits.empty()) {
    return;
  }
  const std::int64_t day_us = house_rules().day_us;
  const std::int64_t today_us = now_us_ / day_us * day_us;
  if (!own.days.empty() && own.days.back().from_us >= today_us) {
    own.days.back().deposits += deposit;
    own.days.back().losses += loss;
  } else {
    own.days.push_back({today_us, deposit, loss});
    own.days.erase(own.days.begin(),
                   own.days.end() - std::min<std::ptrdiff_t>(std::ssize(own.days), 30));
  }
  sessions_.note("conduct/of-" + user, rpc::encode(own));
}

}  // namespace properties
