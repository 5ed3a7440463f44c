// Random commands for the twin test: numbers that become commands which mean something
// in the state they meet.
#pragma once

#include <rapidcheck.h>

#include <algorithm>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "properties/lottery/reference/ledger.h"
#include "system/lottery/protocol/messages.h"
#include "tests/properties/reference/twin_conduct.h"
#include "tests/properties/reference/twin_described.h"
#include "tests/properties/reference/twin_payments.h"

namespace properties {

// Numbers that an interpreter turns into a command that means something in the
// state it meets; a shorter list is still a list of commands.
struct Choice {
  int kind = 0;
  int a = 0;
  int b = 0;
  int c = 0;
};

inline std::ostream& operator<<(std::ostream& out, const Choice& choice) {
  return out << "{" << choice.kind << "," << choice.a << "," << choice.b << "," << choice.c << "}";
}

// The last three ask again for something that was asked before.
inline constexpr int kKinds = 68;
inline constexpr int kKindsWithProvider = kKinds + kPaymentKinds;
inline constexpr int kAllKinds = kKindsWithProvider + kConductKinds;
// This many kinds after all those are made from descriptions.
inline constexpr int kDescribedKinds = 12;

inline rc::Gen<Choice> any_choice() {
  return rc::gen::build<Choice>(
      rc::gen::set(&Choice::kind, rc::gen::inRange(0, kAllKinds + kDescribedKinds)),
      rc::gen::set(&Choice::a, rc::gen::inRange(0, 1000)),
      rc::gen::set(&Choice::b, rc::gen::inRange(0, 1000)),
      rc::gen::set(&Choice::c, rc::gen::inRange(0, 1000)));
}

class Interpreter {
 public:
  explicit Interpreter(const ReferenceLedger& state) : state_(state) {}

  lottery::Command command(const Choice& choice) const {
    const auto& [kind, a, b, c] = choice;
    if (kind >= kAllKinds) {
      return described_command({owner(a), key(c), purchase(a), draw(c)}, 1000 * b + c);
    }
    if (kind >= kKindsWithProvider) {
      return conduct_command(kind - kKindsWithProvider, user(a), key(c), b, c);
    }
    if (kind >= kKinds) {
      return payment_command(state_, kind - kKinds, a, b, c);
    }
    if (kind < 7) {
      return lottery::Hold{user(a),
                           key(b),
                           c % 23 == 0 ? "nowhere" : draw(c),
                           a % 29 == 0 ? "other" : wish(draw(c), a / 3),
                           b % 31 == 0 ? (c % 3 == 0 ? 101 : c % 14 - 1) : 1 + c % 3,
                           a,
                           seen_version(a, c)};
    }
    if (kind < 12) {
      return lottery::Pay{b % 13 == 0 ? user(b) : owner(a), key(c), purchase(a),
                          b % 17 == 0 ? "" : "card" + std::to_string(b % 2)};
    }
    if (kind < 17) {
      return lottery::RecordCharge{purchase(a), b % 11 == 0 ? "charge-x" : bank_key(a),
                                   c % 19 == 0 ? "maybe" : (c % 2 == 0 ? "captured" : "declined")};
    }
    switch (kind) {
      case 17:
        return open_draw(a, b, c);
      case 18:
        return lottery::Cancel{b % 13 == 0 ? user(b) : owner(a), key(c), purchase(a)};
      case 19:
        return lottery::ExpireHolds{};
      case 20:
        return lottery::CloseDraws{};
      case 21:
        if (b % 3 == 0) {
          return lottery::EndBankCalls{state_.settled_sequence() + (c % 9 == 0 ? 1 : 0),
                                       state_.now_us() - c};
        }
        return lottery::LeaseBankCalls{"w", a % 7 - 1, c % 3 == 0 ? 0 : c * 100'000 - 1,
                                       b % 2 == 0 ? 0 : state_.now_us() + (a % 5 - 2) * 1'000'000};
      case 22:
        return lottery::RecordRefund{purchase(a),
                                     b % 7 == 0 ? "refund-x" : "refund-" + purchase(a)};
      case 23:
        return settlement(a, b, c);
      case 24:
      case 25:
      case 26:
        return session_put(a, b, c);
      case 27:
      case 28:
        return lottery::AcquireLock{c % 41 == 0 ? "" : owner_name(a), resource(b),
                                    1'000'000 * (c % 12)};
      case 29:
        return lottery::RenewLock{owner_name(a), resource(b), lock_token(b, c)};
      case 30:
        return lottery::ReleaseLock{owner_name(a), resource(b), lock_token(b, c)};
      case 31:
        return lottery::AmendDraw{c % 29 == 0 ? "nowhere" : draw(a), version(draw(a)) - c % 3 / 2,
                                  c % 7 == 0 ? version(draw(a)) : b % 400 - 1,
                                  state_.now_us() + 1'000'000 * (b % 300 - 3)};
      case 32:
        return lottery::AckOutbox{b % 23 == 0 ? "" : "push" + std::to_string(b % 2),
                                  state_.outbox().told() + 1 - a % 9};
      case 33:
      case 34:
      case 35:
        return lease_jobs(a, b, c);
      case 36:
        return lottery::RenewJob{job(a).id, job(a).token - (c % 5 == 0 ? 1 : 0)};
      case 37:
        return complete_job(a, b, c);
      case 38:
      case 39:
        return lottery::FailJob{job(a).id, job(a).token, job(a).attempt - (c % 9 == 0 ? 1 : 0)};
      case 40:
      case 41:
        return seal_draw(a, b, c);
      case 42:
      case 43:
        return lottery::DrawNumbers{b % 31 == 0 ? "nowhere" : draw(a),
                                    c % 29 == 0  ? std::string(256 + a % 2, 's')
                                    : c % 7 == 0 ? ""
                                                 : seed(draw(c % 5 == 0 ? b : a)),
                                    c % 11 == 0 ? "no value" : beacon_value(kRound - (c % 13 == 0)),
                                    draw_token(a, c)};
      case 44:
        return lottery::PublishDraw{b % 31 == 0 ? "nowhere" : draw(a), draw_token(a, c)};
      case 45:
        if (b % 2 == 0) {
          return lottery::CloseDraw{c % 11 == 0 ? "nowhere" : draw(a)};
        }
        if (b % 3 == 0) {
          return lottery::CorrectResult{c % 11 == 0 ? "nowhere" : draw(a),
                                        c % 13 == 0 ? std::string(501, 'x') : "notice " + key(c)};
        }
        return put_plan(a, b, c);
      case 46:
      case 47:
      case 48:
        return next_step(draw(a), c);
      case 49:
      case 50:
      case 51:
        return record_wins(a, c);
      case 52:
      case 53:
        return lottery::CreditPrizes{job(a).id, job(a).token, job(a).attempt, c % 4};
      case 54:
      case 58:
        return spend(a, b, c);
      case 55:
        return lottery::Withdraw{user(a), key(c), b % 17 == 0 ? 0 : 1 + b / 2,
                                 c % 19 == 0 ? "" : "account"};
      case 56:
        return lottery::RecordPayout{payout(a), b % 11 == 0 ? "payout-x" : "payout-" + payout(a),
                                     c % 7 == 0   ? "maybe"
                                     : c % 2 == 0 ? "paid"
                                                  : "rejected"};
      case 57:
        return lottery::ReleaseJob{parked_job(a)};
      case 59:
      case 60:
      case 61:
      case 62:
      case 63:
      case 64:
        return next_step(draw(a), c);
      default:
        return put_plan(a, b, c);
    }
  }

 private:
  static std::string owner_name(int n) { return "w" + std::to_string(n % 2); }
  static std::string resource(int n) { return "r" + std::to_string(n % 2); }
  // That of the latest grant, or an older one.
  std::int64_t lock_token(int b, int c) const {
    const auto found = state_.locks().leases().find(resource(b));
    const std::int64_t token = found == state_.locks().leases().end() ? 0 : found->second.token;
    return c % 5 == 0 ? token - 1000 : token;
  }
  // The games are small, so that there are winners, and the beacon is the same for all draws.
  static constexpr std::int64_t kRound = 400;
  static std::string beacon_value(std::int64_t round) {
    std::string value = sha256_hex("the last value");
    for (; round < kRound; ++round) {
      value = sha256_hex(from_hex(value));
    }
    return value;
  }
  static lottery::Game game(int n) {
    switch (n % 4) {
      case 0:
        return {"numbered", 0, 0, {{"last", 1, 3000, 0}, {"exact", 0, 500, 0}}};
      case 1:
        return {"pick", 2, 4, {{"hits", 2, 0, 600'000}, {"hits", 1, 0, 200'000}}};
      default:
        return {"special", 0, 0, {{"place", 1, 0, 500'000}, {"place", 2, 0, 400'000}}};
    }
  }
  std::string wish(const std::string& draw, int n) const {
    const Draw* const found = state_.draw(draw);
    const std::string kind = found == nullptr ? "" : found->game.kind;
    if (kind == "numbered") {
      return n % 3 == 0 ? "lucky" : n % 13 == 0 ? "12" : "00000" + std::to_string(n % 4);
    }
    if (kind == "pick") {
      return n % 3 == 0 ? "lucky" : n % 13 == 0 ? "2-1" : "1-" + std::to_string(2 + n % 3);
    }
    return "s";
  }
  lottery::Command open_draw(int a, int b, int c) const {
    lottery::OpenDraw open{draw(a),
                           "s",
                           b % 12,
                           c % 400,
                           1'000'000 * (5 + a % 300),
                           b % 37 == 0 ? 0 : 1'000'000 * (1 + c % 30),
                           commitment(a, b)};
    if (!open.commitment.empty()) {
      constexpr std::int64_t kKnown = kRound - 9;
      open.game = game(c);
      open.beacon = {kRound, 1'000'000, kKnown, beacon_value(kKnown)};
      open.series = c % 3 == 0 ? "" : "weekly";
    }
    if (a % 7 == 0) {  // with the seed of another one
      open.draw = "d3";
    }
    return open;
  }
  // That of the draw's lock, or an older one.
  std::int64_t draw_token(int a, int c) const {
    const auto found = state_.locks().leases().find("draw:" + draw(a));
    const std::int64_t token = found == state_.locks().leases().end() ? 0 : found->second.token;
    return c % 17 == 0 ? token - 1 : token;
  }
  lottery::Command work_on_prizes(const std::string& id, int c) const {
    for (const auto& [place, job] : state_.jobs().all()) {
      if (job.payload != id || job.state != JobState::open || job.token == 0) {
        continue;
      }
      if (job.kind == "wins") {
        return found_wins(job, c);
      }
      return lottery::CreditPrizes{job.id, job.token, job.attempt, 1 + c % 4};
    }
    return lottery::LeaseJobs{"w", 9, {"wins", "prizes"}};
  }
  // What takes the draw a step further, so that the sequences reach the last one.
  lottery::Command next_step(const std::string& id, int c) const {
    const Draw* const found = state_.draw(id);
    const auto lock = state_.locks().leases().find("draw:" + id);
    // One stays open, where winners can spend their money.
    if (found == nullptr || found->state == DrawState::open) {
      return lottery::CloseDraw{c % 20 == 0 && id != "d2" ? id : "nowhere"};
    }
    if (found->state >= DrawState::published) {
      return work_on_prizes(id, c);
    }
    if (lock == state_.locks().leases().end() || lock->second.ends_us <= state_.now_us() + 1) {
      return lottery::AcquireLock{"w0", "draw:" + id, 1'000'000 * (1 + c % 300)};
    }
    const std::int64_t token = lock->second.token;
    if (found->state == DrawState::closed) {
      const Manifest right = state_.manifest(id);
      return lottery::SealDraw{id, right.count, right.sum, right.root, token};
    }
    if (found->state == DrawState::sealed) {
      return lottery::DrawNumbers{id, seed(id), beacon_value(kRound), token};
    }
    return lottery::PublishDraw{id, token};
  }
  // Mostly what an honest worker finds.
  lottery::Command record_wins(int a, int c) const { return found_wins(job(a), c); }
  lottery::Command found_wins(const Job& found, int c) const {
    lottery::RecordWins wins{found.id, found.token, found.attempt, 1, {}};
    const Draw* const draw = state_.draw(found.payload);
    if (draw == nullptr) {
      return wins;
    }
    wins.last = std::min(draw->checked + 1 + c % 4, draw->sealed.count + (c % 13 == 0 ? 1 : 0));
    for (std::int64_t ticket = draw->checked + 1; ticket <= wins.last; ++ticket) {
      const auto bought = state_.tickets().find({found.payload, ticket});
      if (bought != state_.tickets().end()) {
        for (const std::int64_t tier :
             tiers_won(draw->game, draw->numbers, ticket, state_.purchase(bought->second)->sku)) {
          wins.wins.push_back({ticket, tier});
        }
      }
    }
    if (c % 11 == 0) {
      wins.wins.push_back({wins.last, 1});
    }
    return wins;
  }
  // Mostly a purchase that its owner can afford.
  lottery::Command spend(int a, int b, int c) const {
    for (const PurchaseId& id : state_.open_purchases()) {
      const Purchase& held = state_.purchases().at(id);
      const std::int64_t balance = state_.books().account("WALLET[" + held.user + "]").free();
      if (c % 5 != 0 && held.state == PurchaseState::held && balance >= held.price) {
        return lottery::Spend{held.user, key(c), held.text};
      }
    }
    return lottery::Spend{b % 13 == 0 ? user(b) : owner(a), key(c), purchase(a)};
  }
  std::string payout(int n) const {
    const auto& all = state_.payouts();
    return all.empty() || n % 23 == 0 ? "w9999.0" : all.rbegin()->second.text;
  }
  std::string parked_job(int n) const {
    for (const auto& [place, job] : state_.jobs().all()) {
      if (job.state == JobState::poisoned && n % 5 != 0) {
        return job.id;
      }
    }
    return job(n).id;
  }
  // Each draw has a seed of its own; now and then one commits to another's, to none, or to
  // what cannot be a hash.
  static std::string seed(const std::string& draw) { return "seed of " + draw; }
  static std::string commitment(int a, int b) {
    switch (b % 9) {
      case 0:
        return "";
      case 1:
        return "123";
      default:
        return sha256_hex(seed(b % 9 == 2 ? "d0" : draw(a)));
    }
  }
  lottery::Command seal_draw(int a, int b, int c) const {
    const Manifest right = state_.manifest(draw(a));
    return lottery::SealDraw{b % 31 == 0 ? "nowhere" : draw(a), right.count + (c % 11 == 0 ? 1 : 0),
                             right.sum - (c % 13 == 0 ? 1 : 0),
                             c % 17 == 0 ? sha256_hex("another list") : right.root,
                             draw_token(a, b)};
  }
  // The latest job that somebody works on, or any.
  Job job(int n) const {
    const auto& all = state_.jobs().all();
    if (all.empty() || n % 53 == 0) {
      return {"receipt:nothing", "", "", "", JobState::open, 1, 1, 0};
    }
    if (n % 4 == 0) {
      const auto at = static_cast<std::ptrdiff_t>(static_cast<std::size_t>(n) % all.size());
      return std::next(all.begin(), at)->second;
    }
    const auto held = std::find_if(all.rbegin(), all.rend(), [](const auto& entry) {
      return entry.second.state == JobState::open && entry.second.token != 0;
    });
    return held != all.rend() ? held->second : all.rbegin()->second;
  }
  static lottery::Command lease_jobs(int a, int b, int c) {
    std::vector<std::string> kinds;
    if (b % 3 == 0) {
      kinds.emplace_back(c % 5 == 0 ? "other" : "receipt");
    }
    return lottery::LeaseJobs{"w", a % 4, std::move(kinds)};
  }
  lottery::Command complete_job(int a, int b, int c) const {
    const Job found = job(a);
    return lottery::CompleteJob{
        found.id, found.token + (b % 7 == 0 ? 1 : 0), found.attempt - (c % 7 == 0 ? 1 : 0),
        c % 11 == 0 ? std::string(4096 + a % 2, 'r') : "thanks " + std::to_string(c % 2)};
  }
  std::int64_t version(const std::string& id) const {
    const Draw* const found = state_.draw(id);
    return found != nullptr ? found->version : 1;
  }
  std::int64_t seen_version(int a, int c) const {
    return a % 3 != 0 ? 0 : version(draw(c)) - (a % 5 == 0 ? 1 : 0);
  }
  lottery::Command put_plan(int a, int b, int c) const {
    const auto found = state_.locks().plans().find(resource(b));
    const bool known = found != state_.locks().plans().end();
    return lottery::PutPlan{b % 43 == 0 ? "" : resource(b), lock_token(b, c),
                            (known ? found->second.generation : 0) + a % 4 - 1,
                            known && a % 3 == 0 ? found->second.value
                            : a % 31 == 0       ? std::string(4096 + c % 2, 'p')
                                                : "plan" + std::to_string(c % 3)};
  }
  lottery::Command session_put(int a, int b, int c) const {
    const std::string id = b % 37 == 0 ? "" : "s" + std::to_string(b % 3);
    const auto& all = state_.sessions().all();
    const auto found = all.find(id);
    const bool known = found != all.end();
    const std::int64_t version = (known ? found->second.version : 0) + (c % 7 < 5 ? 1 : c % 3 - 1);
    // Mostly its owner, now and then with data of the greatest size and one byte more.
    const std::string data = c % 25 == 0           ? std::string(4096 + c % 2, 'x')
                             : c % 4 == 0 && known ? found->second.data
                                                   : "cart" + std::to_string(c % 5);
    return lottery::SessionPut{known && a % 5 != 0 ? found->second.user : user(a), id, version,
                               data};
  }
  lottery::Command settlement(int a, int b, int c) const {
    const Purchase* const found = state_.purchase(purchase(a));
    const std::int64_t price = found != nullptr ? found->price : 100;
    if (b % 9 == 4) {
      const auto& all = state_.payouts();
      const std::int64_t amount = all.empty() ? 5 : all.rbegin()->second.amount;
      return lottery::RecordSettlement{c, "payout", "payout-" + payout(a), payout(a),
                                       amount + (c % 5 == 0 ? 1 : 0)};
    }
    const bool refund = b % 2 == 0;
    return lottery::RecordSettlement{c, b % 15 == 0 ? "gift" : (refund ? "refund" : "charge"),
                                     refund ? "refund-" + purchase(a) : bank_key(a), purchase(a),
                                     b % 5 == 0 ? price + 1 : price};
  }
  static std::string user(int n) { return n % 41 == 0 ? "" : "u" + std::to_string(n % 3); }
  static std::string key(int n) { return n % 43 == 0 ? "" : "k" + std::to_string(n % 60); }
  static std::string draw(int n) { return "d" + std::to_string(n % 3); }
  std::string purchase(int n) const {
    const auto& all = state_.purchases();
    if (all.empty() || n % 47 == 0) {
      return "p9999.0";
    }
    // The later ones mostly: those are still alive.
    const auto back = std::min<std::size_t>(all.size(), 1 + static_cast<std::size_t>(n) % 6);
    return std::prev(all.end(), static_cast<std::ptrdiff_t>(back))->second.text;
  }
  std::string owner(int n) const {
    const Purchase* const found = state_.purchase(purchase(n));
    return found != nullptr ? found->user : "u0";
  }
  std::string bank_key(int n) const {
    const Purchase* const found = state_.purchase(purchase(n));
    return found != nullptr ? found->bank_key : "charge-p9999.0-1";
  }

  const ReferenceLedger& state_;
};

}  // namespace properties
