#include "system/lottery/rules/conduct.h"

#include <algorithm>

#include "system/probe/probe.h"

namespace lottery {
namespace {

constexpr std::size_t kDaysKept = 30;

template <class View>
View view_in(const std::optional<SessionView>& note) {
  return note ? rpc::try_decode_known<View>(note->data).value_or(View()) : View();
}

std::int64_t amount_at(const Limit& limit, std::int64_t now_us) {
  return limit.next_from_us != 0 && now_us >= limit.next_from_us ? limit.next_amount : limit.amount;
}

std::optional<Refusal> refusal_of(const StandingView& standing, const RulesView& rules,
                                  std::int64_t now_us) {
  if (rules.restored_us != 0) {
    return Refusal::restored;
  }
  if (!rules.sales_stopped.empty()) {
    return Refusal::stopped;
  }
  if (!standing.blocked.empty()) {
    return Refusal::barred;
  }
  if (now_us < standing.break_until_us) {
    return Refusal::on_a_break;
  }
  if (!rules.verified_only.empty() && standing.verified.empty()) {
    return Refusal::unverified;
  }
  return std::nullopt;
}

}  // namespace

StandingView Conduct::standing(std::string_view user) {
  return view_in<StandingView>(sessions_.find(standing_note(user)));
}

RulesView Conduct::rules() { return view_in<RulesView>(sessions_.find(kRulesNote)); }

bool Conduct::is_anybody_verified() {
  for (store::Query row = sessions_.data_from(standing_note("")); row.step();) {
    if (!rpc::try_decode_known<StandingView>(row.text(0))
             .value_or(StandingView())
             .verified.empty()) {
      return true;
    }
  }
  return false;
}

Outcome Conduct::execute(const SetLimit& command, const LogPoint& at) {
  if ((command.kind != "deposits" && command.kind != "losses") ||
      (command.days != 1 && command.days != 7 && command.days != 30) || command.amount < 0 ||
      command.amount > kNoLimit) {
    return {refuse(Refusal::bad_request), "", 0};
  }
  StandingView own = standing(command.user);
  auto limit = std::ranges::find_if(own.limits, [&](const Limit& each) {
    return each.kind == command.kind && each.days == command.days;
  });
  if (limit == own.limits.end()) {
    limit = own.limits.insert(limit, {command.kind, command.days});
  }
  const std::int64_t now = amount_at(*limit, at.now_us);
  *limit = {command.kind, command.days, std::min(now, command.amount)};
  if (command.amount > now) {
    probe::hit<"conduct.rise_has_to_wait">();
    limit->next_amount = command.amount;
    limit->next_from_us = at.now_us + rules().day_us;
  }
  sessions_.note(standing_note(command.user), rpc::encode(own));
  return {reply_with(200, *limit), "", 0};
}

Outcome Conduct::execute(const TakeBreak& command, const LogPoint& at) {
  if (command.days < 1 || command.days > kLongestBreak_days) {
    return {refuse(Refusal::bad_request), "", 0};
  }
  StandingView own = standing(command.user);
  const std::int64_t until_us = at.now_us + command.days * rules().day_us;
  probe::hit_if<"conduct.break_is_not_shortened">(until_us < own.break_until_us);
  own.break_until_us = std::max(own.break_until_us, until_us);
  sessions_.note(standing_note(command.user), rpc::encode(own));
  return {reply_count("until_us", own.break_until_us), "", 0};
}

Reply Conduct::run(const MarkAccount& command) {
  const bool is_switch = (command.mark == "blocked" || command.mark == "verified") &&
                         (command.value == "yes" || command.value == "no");
  const bool is_role =
      command.mark == "role" &&
      (command.value == "support" || command.value == "manager" || command.value == "none");
  if (!is_signed(command.staff, command.reason) || command.customer.empty() ||
      (!is_switch && !is_role)) {
    return refuse(Refusal::bad_request);
  }
  StandingView own = standing(command.customer);
  if (is_role) {
    own.role = command.value == "none" ? "" : command.value;
  } else {
    (command.mark == "blocked" ? own.blocked : own.verified) =
        command.value == "yes" ? command.staff + ": " + command.reason : "";
  }
  sessions_.note(standing_note(command.customer), rpc::encode(own));
  return reply_with(200, own);
}

Reply Conduct::run(const SetRule& command) {
  const bool is_switch = (command.rule == "sales_stopped" || command.rule == "verified_only") &&
                         (command.value == 0 || command.value == 1);
  const bool is_day = command.rule == "day_s" && command.value >= 1 && command.value <= 86'400;
  if (!is_signed(command.staff, command.reason) || (!is_switch && !is_day)) {
    return refuse(Refusal::bad_request);
  }
  RulesView all = rules();
  if (is_day) {
    all.day_us = command.value * 1'000'000;
  } else {
    (command.rule == "sales_stopped" ? all.sales_stopped : all.verified_only) =
        command.value == 1 ? command.staff + ": " + command.reason : "";
  }
  return save(all);
}

Reply Conduct::save(const RulesView& rules) {
  sessions_.note(std::string(kRulesNote), rpc::encode(rules));
  return reply_with(200, rules);
}

std::optional<Refusal> Conduct::refusal_to_hold(std::string_view user, const LogPoint& at) {
  return refusal_of(standing(user), user == kLedgerItself ? RulesView() : rules(), at.now_us);
}

std::optional<Refusal> Conduct::refusal_to_pay(const Purchase& purchase, bool by_card,
                                               const LogPoint& at) {
  const StandingView own = standing(purchase.user);
  const RulesView all = rules();
  const RulesView binding = purchase.user == kLedgerItself ? RulesView() : all;
  if (const std::optional<Refusal> refusal = refusal_of(own, binding, at.now_us)) {
    probe::hit<"conduct.refused_between_hold_and_payment">();
    return refusal;
  }
  if (own.limits.empty()) {
    return std::nullopt;
  }
  std::int64_t charging = 0;  // it may all be paid yet
  for (const Purchase& other : purchases_.under_way_of(purchase.user)) {
    charging += other.state == PurchaseState::charging ? other.price : 0;
  }
  for (const Limit& limit : own.limits) {
    const bool of_deposits = limit.kind == "deposits";
    std::int64_t sum = purchase.price + charging;
    for (const DayOfPlay& day : own.days) {
      if (day.from_us >= (at.now_us / all.day_us - limit.days + 1) * all.day_us) {
        sum += of_deposits ? day.deposits : day.losses;
      }
    }
    if ((by_card || !of_deposits) && sum > amount_at(limit, at.now_us)) {
      return Refusal::over_limit;
    }
  }
  return std::nullopt;
}

void Conduct::count(std::string_view user, DayOfPlay play, const LogPoint& at) {
  StandingView own = standing(user);
  if (own.limits.empty()) {
    return;
  }
  const std::int64_t today_us = at.now_us - at.now_us % rules().day_us;
  if (own.days.empty() || own.days.back().from_us < today_us) {
    own.days.push_back({today_us});
  }
  if (own.days.size() > kDaysKept) {
    own.days.erase(own.days.begin());
  }
  own.days.back().deposits += play.deposits;
  own.days.back().losses += play.losses;
  sessions_.note(standing_note(user), rpc::encode(own));
}

}  // namespace lottery
