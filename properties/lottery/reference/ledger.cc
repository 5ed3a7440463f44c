#include "properties/lottery/reference/ledger.h"

#include <algorithm>

#include "system/rpc/codec.h"

namespace properties {
namespace {

using lottery::Reply;

// Everything that identifies a request. What a buyer has seen of the stock decides nothing. Each
// text has its length in front, so that different requests cannot give the same result.
template <class Command>
std::string request_of(const Command& command) {
  std::string request(Command::kType);
  boost::mp11::mp_for_each<boost::describe::describe_members<Command, boost::describe::mod_public>>(
      [&](auto member) {
        constexpr std::string_view kName = decltype(member)::name;
        if constexpr (kName != "user" && kName != "key" && kName != "seen_available") {
          const auto& value = command.*member.pointer;
          request += ':';
          if constexpr (std::is_same_v<decltype(value), const std::string&>) {
            request.append(std::to_string(value.size())).append(":").append(value);
          } else {
            rpc::append_json(request, value);
          }
        }
      });
  return request;
}

}  // namespace

// The first reply to a (user, key) is kept for ever, except that a 202 is replaced by the outcome.
template <lottery::UserCommand Command>
Reply ReferenceLedger::run(const Command& command) {
  if (command.user.empty() || command.key.empty()) {
    return refusal(400, "bad_request");
  }
  std::string request = request_of(command);
  if (std::optional<Reply> earlier = earlier_reply(command.user, command.key, request)) {
    return std::move(*earlier);
  }
  std::optional<PurchaseId> subject = PurchaseId{index_, position_};
  if constexpr (requires { command.purchase; }) {
    subject = PurchaseId::parse(command.purchase);
  }
  Reply reply = execute(command);
  keys_.emplace({command.user, command.key}, KeyRow{std::move(request), reply, subject});
  return reply;
}

std::vector<Reply> ReferenceLedger::apply(const lottery::Entry& entry) {
  index_ = entry.index;
  // Log time never stands still. A negative one sets it.
  now_us_ = entry.now_us < 0 ? -entry.now_us : std::max(entry.now_us, now_us_ + 1);
  changes_.clear();
  books_.forget_touched();
  std::vector<Reply> replies;
  replies.reserve(entry.commands.size());
  position_ = 0;
  for (const lottery::Command& command : entry.commands) {
    command_ = &command;
    replies.push_back(std::visit([this](const auto& value) { return run(value); }, command));
    ++position_;
  }
  return replies;
}

const Purchase* ReferenceLedger::purchase(std::string_view id) const {
  const auto parsed = PurchaseId::parse(id);
  const auto found = parsed ? purchases_.find(*parsed) : purchases_.end();
  return found == purchases_.end() ? nullptr : &found->second;
}

Purchase* ReferenceLedger::find(std::string_view id) {
  return const_cast<Purchase*>(std::as_const(*this).purchase(id));
}

Purchase* ReferenceLedger::find_of(std::string_view id, std::string_view user) {
  Purchase* const purchase = find(id);
  return purchase != nullptr && purchase->user == user ? purchase : nullptr;
}

const Draw* ReferenceLedger::draw(std::string_view id) const {
  const auto found = draws_.find(id);
  return found == draws_.end() ? nullptr : &found->second;
}

const KeyRow* ReferenceLedger::key_row(const std::string& user, const std::string& key) const {
  return keys_.find({user, key});
}

void ReferenceLedger::move_to(Purchase& purchase, PurchaseState state) {
  changes_.push_back({purchase.id, purchase.state, state});
  purchase.state = state;
  if (terminal(state)) {
    open_.erase(purchase.id);
  }
}

// The tickets go back to stock; `hold_state` is void or expired.
void ReferenceLedger::release(Purchase& purchase, PurchaseState state,
                              std::string_view hold_state) {
  books_.resolve("hold:" + purchase.text, hold_state);
  move_to(purchase, state);
  if (state == PurchaseState::abandoning && open_payments_.contains(purchase.bank_key)) {
    payments_.at(purchase.bank_key).due_us = 1;
  }
}

std::optional<Reply> ReferenceLedger::earlier_reply(const std::string& user, const std::string& key,
                                                    const std::string& request) const {
  const KeyRow* const row = key_row(user, key);
  if (row == nullptr) {
    return std::nullopt;
  }
  if (row->request != (row->is_hashed ? request_hash_(*command_) : request)) {
    return refusal(409, "key_reused");
  }
  if (row->reply.status == 202 && row->purchase) {
    const auto payout = payouts_.find(*row->purchase);
    return payout != payouts_.end() ? Reply{202, payout_text(payout->second)}
                                    : view_reply(202, purchases_.at(*row->purchase));
  }
  return row->reply;
}

std::int64_t ReferenceLedger::copies_left(const std::string& id, const Draw& draw,
                                          const std::string& number) const {
  const auto stock = books_.accounts().find(account::stock(id, number));
  return stock == books_.accounts().end() ? draw.capacity : stock->second.free();
}

std::optional<ReferenceLedger::Offer> ReferenceLedger::offer(const std::string& id,
                                                             const Draw& draw,
                                                             const std::string& sku,
                                                             std::int64_t count) const {
  Die luck(id + ":" + std::to_string(token_here()));
  const bool lucky = sku == "lucky";
  if (draw.game.kind == "numbered") {
    if (!lucky) {
      return choice_allowed(draw.game, sku)
                 ? std::optional<Offer>({sku, copies_left(id, draw, sku)})
                 : std::nullopt;
    }
    const std::int64_t first = luck.throw_of(1'000'000);
    for (std::int64_t number = first; number < first + 100; ++number) {
      const std::string text = six_digits(number % 1'000'000);
      if (copies_left(id, draw, text) >= count) {
        return Offer{text, copies_left(id, draw, text)};
      }
    }
    return Offer{sku, 0};
  }
  Offer offer{sku, books_.account(account::stock(id, draw.sku)).free()};
  if (draw.game.kind == "pick") {
    if (lucky) {
      std::vector<std::int64_t> numbers = different(luck, draw.game.picks, draw.game.from);
      std::sort(numbers.begin(), numbers.end());
      offer.sku = joined(numbers, "-");
    }
    return choice_allowed(draw.game, offer.sku) ? std::optional(offer) : std::nullopt;
  }
  return sku == draw.sku ? std::optional(offer) : std::nullopt;
}

Reply ReferenceLedger::execute(const lottery::Hold& command) {
  const Draw* const draw = this->draw(command.draw);
  const std::optional<Offer> offer =
      draw == nullptr ? std::nullopt : this->offer(command.draw, *draw, command.sku, command.count);
  if (!offer) {
    return refusal(404, "not_found");
  }
  if (command.count < 1 || command.count > lottery::kMaxTicketsPerPurchase) {
    return refusal(400, "bad_request");
  }
  if (!draw->sells_at(now_us_)) {
    return refusal(409, "closed");
  }
  if (const std::optional<Reply> refused = refusal_to_play(command.user)) {
    return *refused;
  }
  if (command.seen_version != 0 && command.seen_version != draw->version) {
    return refusal(409, "changed", draw_text(command.draw, *draw));
  }
  if (offer->left < command.count) {
    return refusal(409, "sold_out");
  }
  const PurchaseId id{index_, position_};
  Purchase& purchase = purchases_[id];
  purchase.id = id;
  purchase.text = id.text();
  purchase.user = command.user;
  purchase.draw = command.draw;
  purchase.sku = offer->sku;
  purchase.count = command.count;
  purchase.price = command.count * draw->price;
  purchase.draw_version = draw->version;
  purchase.expires_at_us = now_us_ + draw->hold_ttl_us;
  open_.insert(id);
  changes_.push_back({id, std::nullopt, PurchaseState::held});
  const std::string& kept_as = draw->game.kind == "numbered" ? purchase.sku : draw->sku;
  const std::string stock = account::stock(command.draw, kept_as);
  if (!books_.accounts().contains(stock)) {  // the first hold of this number
    books_.post({"mint:" + command.draw + ":" + kept_as, "tickets",
                 account::mint(command.draw, kept_as), stock, draw->capacity});
  }
  books_.pend({"hold:" + purchase.text, "tickets", stock, account::sold(command.draw, kept_as),
               command.count});
  return view_reply(201, purchase);
}

Reply ReferenceLedger::execute(const lottery::Pay& command) {
  Purchase* const purchase = find_of(command.purchase, command.user);
  if (purchase == nullptr) {
    return refusal(404, "not_found");
  }
  if (command.card.empty()) {
    return refusal(400, "bad_request");
  }
  const std::optional<Reply> refused = refusal_to_pay(*purchase, true);
  return refused ? *refused : charge_card(*purchase, command);
}

std::optional<Reply> ReferenceLedger::refusal_to_pay(Purchase& purchase, bool by_card) {
  if (purchase.state == PurchaseState::charging) {
    return refusal(409, "payment_in_progress");
  }
  if (purchase.state != PurchaseState::held) {
    return refusal(409, "not_payable");
  }
  if (!draws_.at(purchase.draw).sells_at(now_us_)) {
    return refusal(409, "closed");
  }
  if (now_us_ >= purchase.expires_at_us) {
    release(purchase, PurchaseState::expired, "expired");
    return refusal(409, "expired");
  }
  const std::optional<Reply> refused = refusal_to_play(purchase.user);
  return !refused && is_over_limit(purchase, by_card) ? refusal(409, "over_limit") : refused;
}

Reply ReferenceLedger::execute(const lottery::Spend& command) {
  Purchase* const purchase = find_of(command.purchase, command.user);
  if (purchase == nullptr) {
    return refusal(404, "not_found");
  }
  if (const std::optional<Reply> refused = refusal_to_pay(*purchase, false)) {
    return *refused;
  }
  if (balance_of(command.user) < purchase->price) {
    return refusal(402, "no_funds");
  }
  pay_from(account::wallet(command.user), *purchase);
  return view_reply(200, *purchase);
}

void ReferenceLedger::pay_from(std::string_view payer, Purchase& purchase) {
  purchase.paid_from = payer;
  books_.post({"balance:" + purchase.text, "money", purchase.paid_from,
               account::suspense(purchase.text), purchase.price});
  confirm(purchase);
}

Reply ReferenceLedger::charge_card(Purchase& purchase, const lottery::Pay& command) {
  purchase.attempt += 1;
  purchase.bank_key = "charge-" + purchase.text + "-" + std::to_string(purchase.attempt);
  purchase.card = command.card;
  purchase.hold_left_us = purchase.expires_at_us - now_us_;
  purchase.expires_at_us = 0;
  purchase.call_due_us = begin_payment(purchase.bank_key, "charge", purchase.id);
  purchase.sends = 0;
  purchase.not_after_us = 0;
  purchase.pay_user = command.user;
  purchase.pay_key = command.key;
  move_to(purchase, PurchaseState::charging);
  return view_reply(202, purchase);
}

Reply ReferenceLedger::execute(const lottery::Cancel& command) {
  Purchase* const purchase = find_of(command.purchase, command.user);
  if (purchase == nullptr) {
    return refusal(404, "not_found");
  }
  switch (purchase->state) {
    case PurchaseState::held:
      release(*purchase, PurchaseState::expired, "void");
      break;
    case PurchaseState::charging:
      release(*purchase, PurchaseState::abandoning, "void");
      break;
    default:
      return refusal(409, "not_cancellable");
  }
  return view_reply(200, *purchase);
}

Reply ReferenceLedger::run(const lottery::ExpireHolds&) {
  std::int64_t expired = 0;
  const std::vector<PurchaseId> open(open_.begin(), open_.end());
  for (const PurchaseId& id : open) {
    Purchase& purchase = purchases_.at(id);
    if (purchase.state == PurchaseState::held && purchase.expires_at_us <= now_us_) {
      release(purchase, PurchaseState::expired, "expired");
      ++expired;
    }
  }
  return number_reply("expired", expired);
}

}  // namespace properties
