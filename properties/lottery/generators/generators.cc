// `*generator` draws a value. RapidCheck shrinks the values of one rc::gen::exec() in the order in
// which they were drawn, and does not return to an earlier one. So what has least to do with most
// failures comes first.
#include "properties/lottery/generators/generators.h"

#include <algorithm>
#include <memory>

#include "properties/lottery/generators/pick.h"
#include "properties/lottery/universe/lasting_states.h"

namespace properties {
namespace {

using faults::Kind;
using lottery::Role;
using pick::between;
using pick::one_of;
using pick::percent;
using pick::up_to;

constexpr std::int64_t kUserNumbers = 24;

// Some failures need several things at once, which independent draws would seldom have. So most
// cases have a focus, for which the generators make them come together.
enum class Focus : std::uint8_t {
  none,
  // A charge is made twice only if its answer is lost, the news of it is lost or late too, and the
  // purchase is still wanted when the call is repeated.
  lost_answers,
  // The provider refuses to cancel a payment or to refund it, and the read that asks why fails too.
  // That needs payments which are still processing when their buyer gives up or the sale closes.
  refusals,
};

std::size_t any_index() { return static_cast<std::size_t>(*pick::any(0, 839)); }  // 840 = lcm(1..8)

rc::Gen<parts::Deployment> any_deployment() {
  return rc::gen::exec([] {
    parts::Deployment deployment;
    deployment.size.voters = *percent(20) ? 5 : 3;
    deployment.size.learners = one_of<std::int64_t>({0, 0, 1, 2});
    deployment.size.controllers = *between(1, 2);
    deployment.size.edges = *between(1, 2);
    deployment.size.apps = one_of<std::int64_t>({1, 2, 2, 3});
    deployment.size.regions = one_of<std::int64_t>({1, 2, 3, 3});
    deployment.tick_ms = *percent(15) ? 40 : 100;
    deployment.append_bytes_max = *percent(30) ? 1 : 65'536;
    deployment.appends_in_flight_max = *percent(30) ? 1 : 16;
    return deployment;
  });
}

rc::Gen<parts::Sale> any_sale(Focus focus) {
  return rc::gen::exec([focus] {
    const bool leaves_in_doubt = focus == Focus::lost_answers;
    parts::Sale sale;
    sale.draws = one_of<std::int64_t>({1, 1, 2, 3});
    sale.game = one_of<parts::Game>(
        {parts::Game::special, parts::Game::special, parts::Game::numbered, parts::Game::pick});
    const bool has_plenty = *percent(focus == Focus::none ? 20 : 80);
    sale.capacity = *pick::count(1, 12) + (has_plenty ? 60 : 0);
    sale.price = *percent(20) ? one_of<std::int64_t>({0, 1, 20, 47, 999'999'990})
                              : one_of<std::int64_t>({100, 199, 333, 12'345});
    sale.hold_ttl_s = focus == Focus::refusals ? 8 : one_of<std::int64_t>({8, 1, 2, 4, 8, 20});
    sale.lull_s = leaves_in_doubt ? one_of<std::int64_t>({0, 15, 25, 25, 25, 25})
                                  : one_of<std::int64_t>({0, 2, 6, 15});
    sale.rush_s = *between(1, 8);
    sale.beacon_period_s = *between(1, 3);
    return sale;
  });
}

// Troubles are mostly mild, or hardly a payment would get far enough to be repeated.
void maybe_add(const lottery::Misbehaviour& way, Focus focus,
               std::vector<parts::Trouble>& troubles) {
  const bool leaves_in_doubt = focus == Focus::lost_answers;
  const std::string_view name = way.setting;
  const bool loses_answers = name.ends_with("mute_ppm") || name.ends_with("fail_after_ppm");
  const bool hides_news = name.ends_with("event_lost_ppm") || name.ends_with("lag_ms");
  const bool adds_news = name.ends_with("event_twice_ppm") || name.ends_with("event_forged_ppm");
  const bool causes_refusals = name.ends_with("processing_ppm") || name.ends_with("dispute_ppm");
  std::int64_t chance = focus == Focus::none ? 15 : leaves_in_doubt ? 8 : 3;
  std::int64_t permille = *pick::any(0, 1000);
  permille >>= *pick::any(0, 2);
  if (adds_news) {
    chance = 40;
  } else if (leaves_in_doubt && loses_answers) {
    chance = 80;
    // A charge is one call to the bank within. The provider must answer a first call before that.
    permille = name.starts_with("bank.") ? 1000 - permille : permille;
  } else if (leaves_in_doubt && hides_news) {
    chance = 95;
    permille = 1000 - permille / 3;
  } else if (focus == Focus::refusals &&
             (causes_refusals || hides_news || name.ends_with("again_ppm"))) {
    chance = 95;
    permille = 1000 - permille / 2;
  } else if (focus == Focus::refusals && name.ends_with("invalid_ppm")) {
    chance = 40;
    permille /= 8;  // it refuses cancellations, but also the calls that begin a payment
  }
  if (*percent(chance)) {
    troubles.push_back({way, permille});
  }
}

rc::Gen<parts::Payments> any_payments(Focus focus) {
  return rc::gen::exec([focus] {
    const bool leaves_in_doubt = focus == Focus::lost_answers;
    parts::Payments payments;
    for (const Role role : {Role::bank, Role::payments}) {
      for (const lottery::Misbehaviour& way : lottery::traits_of(role).misbehaviours) {
        maybe_add(way, focus, payments.troubles);
      }
    }
    payments.provider = *percent(50) || focus == Focus::refusals;
    payments.keys_kept_s = leaves_in_doubt ? one_of<std::int64_t>({0, 10, 10, 16, 16})
                                           : one_of<std::int64_t>({0, 0, 0, 10, 16});
    payments.confirm_within_s =
        leaves_in_doubt ? one_of<std::int64_t>({15, 30, 30}) : one_of<std::int64_t>({15, 2, 30});
    if (focus == Focus::refusals) {
      // A payment may be processing for 20 s, and be disputed 20 s after that.
      payments.troubled_s = one_of<std::int64_t>({0, 50, 50, 50, 50});
    }
    if (*percent(focus == Focus::none ? 70 : 20)) {
      payments.state = one_of(lasting_state_names());
    }
    return payments;
  });
}

rc::Gen<parts::Features> any_features() {
  return rc::gen::exec([] {
    parts::Features features;
    features.players = *percent(20) ? 1 : 0;
    features.second_browser = *percent(30);
    features.limits = *percent(25);
    features.archive = *percent(30);
    return features;
  });
}

// When an impatient user presses the button again; empty: they do not.
std::optional<std::int64_t> any_second_press() {
  const bool presses = *percent(35);
  const std::int64_t after_ms = *pick::any(0, 299);
  return presses ? std::optional(after_ms) : std::nullopt;
}

rc::Gen<lottery::Try> any_try() {
  return rc::gen::exec([] {
    using lottery::Act;
    lottery::Try next;
    next.think_ms = *between(0, 1500);
    next.act = *percent(15) ? one_of<Act>({Act::cancel, Act::walk_away}) : Act::pay;
    if (next.act == Act::pay) {
      next.from_balance = *percent(20);
      next.declined = *percent(15);
      next.gives_up_after = *percent(25) ? *between(1, 3) : 0;
      next.press_again_ms = any_second_press();
      next.other_tab = next.press_again_ms && *percent(40);
    }
    return next;
  });
}

rc::Gen<lottery::Intent> any_intent() {
  return rc::gen::exec([] {
    lottery::Intent intent;
    intent.tries = {*any_try(), *any_try()};
    intent.tries.resize(intent.tries.front().declined ? 2 : 1);
    intent.tickets = *pick::count(1, 3);
    intent.think_ms = *between(0, 1000);
    intent.draw = one_of<std::int64_t>({1, 1, 2, 3});
    intent.choice = one_of<std::string>({"777770", "777770", "123451", ""});
    intent.cancel_again_ms = any_second_press();
    intent.press_again_ms = any_second_press();
    intent.other_cart = intent.press_again_ms && *percent(20);
    return intent;
  });
}

rc::Gen<parts::Buyer> any_buyer() {
  return rc::gen::exec([] {
    parts::Buyer buyer;
    buyer.intents = *rc::gen::nonEmpty(up_to(3, any_intent()));
    buyer.collects = *percent(50);
    buyer.arrives_permille = *between(0, 1000);
    buyer.number = *pick::any(1, kUserNumbers);
    return buyer;
  });
}

rc::Gen<std::vector<parts::Buyer>> any_buyers(Focus focus) {
  return rc::gen::exec([most = focus == Focus::none ? 10 : 18] {
    using Buyers = std::vector<parts::Buyer>;
    const auto number_of = [](const parts::Buyer& buyer) { return buyer.number; };
    Buyers buyers = *rc::gen::nonEmpty(
        rc::gen::resize(most, rc::gen::uniqueBy<Buyers>(any_buyer(), number_of)));
    std::ranges::sort(buyers, {}, number_of);
    return buyers;
  });
}

rc::Gen<parts::Strike> any_strike(std::vector<Kind> kinds, std::int64_t longest_ms) {
  return rc::gen::exec([kinds = std::move(kinds), longest_ms] {
    const std::vector<Role> roles{Role::app,    Role::app,  Role::ledger,
                                  Role::ledger, Role::edge, Role::bank};
    parts::Strike strike;
    strike.kind = one_of(kinds);
    strike.for_ms = *between(100, longest_ms);
    strike.role = roles[any_index() % roles.size()];
    strike.host = any_index();
    strike.at_permille = *pick::any(0, 1000);
    strike.keeps_its_users = *pick::any(0, 1) == 1;
    return strike;
  });
}

rc::Gen<parts::Strike> any_crash() {
  return any_strike({Kind::crash, Kind::crash, Kind::power_loss, Kind::crash_leader}, 5000);
}

rc::Gen<parts::Strike> any_partition() {
  return any_strike({Kind::partition, Kind::partition, Kind::one_way, Kind::isolate_leader}, 8000);
}

// A reset loses answers, so that browsers and servers retry. Degraded links deliver packets twice.
rc::Gen<parts::Strike> any_duplication() { return any_strike({Kind::reset, Kind::degrade}, 5000); }

rc::Gen<parts::SwarmFault> any_swarm_fault() {
  return rc::gen::exec([] {
    const std::vector<Kind>& kinds = faults::usual_kinds();
    const auto kind = static_cast<std::size_t>(*pick::any(0, std::ssize(kinds) - 1));
    return parts::SwarmFault{kinds[kind], any_index()};
  });
}

rc::Gen<parts::AimedFault> any_aimed_fault() {
  return rc::gen::exec([] {
    parts::AimedFault aimed;
    aimed.site = any_index();
    aimed.action = any_index();
    aimed.number = one_of<std::int64_t>({1, 1, 2, 2, 3, 5});
    return aimed;
  });
}

Case draw_case() {
  parts::All all;
  const std::vector<parts::SwarmFault> swarm = *up_to(20, any_swarm_fault());
  if (*pick::any(0, 1) == 1) {  // some failures need calm around them
    all.swarm = swarm;
  }
  for (const auto& strike : {any_duplication(), any_partition(), any_crash()}) {
    std::ranges::copy(*up_to(2, strike), std::back_inserter(all.strikes));
  }
  all.aimed = *up_to(6, any_aimed_fault());
  all.features = *any_features();
  const std::int64_t tenth = *pick::any(0, 9);
  const Focus focus = tenth < 5 ? Focus::lost_answers : tenth < 7 ? Focus::refusals : Focus::none;
  all.payments = *any_payments(focus);
  all.sale = *any_sale(focus);
  all.buyers = *any_buyers(focus);
  all.deployment = *any_deployment();
  all.seed = static_cast<std::uint64_t>(*pick::any(1, 999'999'999));
  return assemble(all);
}

rc::Shrinkable<Case> within(const std::shared_ptr<int>& left, rc::Shrinkable<Case> whole) {
  return rc::shrinkable::mapShrinks(std::move(whole), [left](rc::Seq<rc::Shrinkable<Case>> all) {
    return rc::seq::map(
        rc::seq::takeWhile(std::move(all), [left](const auto&) { return (*left)-- > 0; }),
        [left](rc::Shrinkable<Case> next) { return within(left, std::move(next)); });
  });
}

}  // namespace

rc::Gen<Case> any_case(int shrinks_max) {
  return [shrinks_max](const rc::Random& random, int size) {
    return within(std::make_shared<int>(shrinks_max), rc::gen::exec(&draw_case)(random, size));
  };
}

}  // namespace properties
