#include "properties/lottery/purchases/buyers.h"

#include <algorithm>

#include "properties/lottery/purchases/adapter.h"
#include "properties/lottery/purchases/terms.h"
#include "system/probe/invariant.h"

namespace purchases {
namespace {

const std::string kNoReply = "no answer";
const std::string kTooLate = "after the deadline of the payment";

bool has(const Sent& sorted, const Known<Message>* message) {
  return std::ranges::binary_search(sorted, message->id, {}, &Known<Message>::id);
}

// Runs the real code of a worker. If that fails, the result is the one event of its abort, so that
// the search has a path to it.
template <class Event, class Work>
std::vector<Event> unless_aborted(const Work& work) {
  Message end{"a worker aborts"};
  try {
    return work();
  } catch (const probe::BrokenInvariant& broken) {
    end.abort = broken.what();
  } catch (const ClientFailed& failure) {
    end.abort = failure.what();
  }
  return {Event{std::move(end)}};
}

}  // namespace

bool add_to(Sent& sorted, const Sent& more) {
  const std::size_t before = sorted.size();
  for (const Known<Message>* const message : more) {
    const auto place = std::ranges::lower_bound(sorted, message->id, {}, &Known<Message>::id);
    if (place == sorted.end() || *place != message) {
      sorted.insert(place, message);
    }
  }
  return sorted.size() > before;
}

std::string Move::name() const {
  return message->value.words + (words == nullptr ? "" : ": " + *words);
}

Buyers::Buyers(exhaustive::Model& model, const Bounds& bounds, const Reductions& reductions)
    : model_(model),
      bounds_(bounds),
      reductions_(reductions),
      answers_(model.parts),
      entries_(model.parts),
      messages_(model.parts),
      outsides_(model.parts),
      ledger_(model, bounds, answers_, reductions.forgets_refusals),
      payer_(bounds.path == kBank ? built_in_bank(bounds, model.notes)
                                  : provider(bounds, model.notes)) {}

const Books& Buyers::books_of(const Rows* rows) {
  return books_.try_emplace(rows, *rows).first->second;
}

const Sent& Buyers::kept(const std::vector<Message>& messages) {
  Sent sent;
  for (const Message& message : messages) {
    sent.push_back(messages_.of(message));
  }
  return *sent_.insert(std::move(sent)).first;
}

const std::vector<Move>& Buyers::offered(const Situation& situation) {
  const auto compute = [&] {
    const Books& books = books_of(situation.rows);
    std::vector<Offer> all = offers_of_people(books, bounds_);
    std::ranges::move(
        unless_aborted<Offer>([&] { return payer_->offers(books, situation.outside->value); }),
        std::back_inserter(all));
    Offers offers;
    offers.all.reserve(all.size());
    offers.moves.reserve(all.size());
    for (const Offer& offer : all) {
      offers.all.push_back(
          {offer.keeps, offer.is_repeat, offer.is_for_all, offer.is_after_closing});
      Move move{messages_.of(offer.message), &offers.all.back()};
      if (!offer.message.entry.commands.empty()) {
        move.entry = entries_.of(offer.message.entry);
        move.number = ledger_.number_of(situation.rows, move.entry);
      }
      move.outside = offer.outside ? outsides_.of(*offer.outside) : situation.outside;
      move.sent = offer.sent.empty() ? nullptr : &kept(offer.sent);
      move.is_dependable = offer.is_dependable;
      offers.moves.push_back(move);
    }
    return offers;
  };
  return offers_.of(situation.rows->id, situation.outside->id, compute).moves;
}

const Sent& Buyers::resumed(const Known<Message>* message, const Known<Answer>* answer) {
  return *resumed_.of(message->id, answer->id, [&] {
    return &kept(
        unless_aborted<Message>([&] { return payer_->resume(message->value, answer->value); }));
  });
}

void Buyers::add_entry_moves(const Situation& situation, const Known<Message>* message,
                             std::vector<Move>& moves) {
  const Message& fact = message->value;
  const Payment* const charge = books_of(situation.rows).payment(fact.charge);
  const bool is_open = charge != nullptr && charge->is_open;
  // Until the ledger or the provider tells the two objects apart, the first stands for both.
  if (fact.is_twin && reductions_.symmetry && is_open && charge->object.empty() &&
      std::ranges::none_of(situation.outside->value.objects, [&](const Object& object) {
        return object.id.ends_with(fact.charge);
      })) {
    return;
  }
  for (Id is_late = 0; is_late <= (is_open ? 1U : 0U); ++is_late) {
    const Known<Entry>* const entry = entries_of_.of(message->id, is_late, [&] {
      Entry own = fact.entry;
      if (is_late != 0) {
        own.shifts.push_back({"payments", "until_us", fact.charge, kConfirmWithin_us});
      }
      return entries_.of(own);
    });
    moves.push_back({message, nullptr, is_late != 0 ? &kTooLate : nullptr, entry,
                     ledger_.number_of(situation.rows, entry), situation.outside});
  }
  if (!fact.task.empty()) {
    moves.push_back({message, nullptr, &kNoReply, nullptr, 0, situation.outside,
                     &resumed(message, answers_.of({}))});
  }
}

void Buyers::add_moves(const Situation& situation, const Known<Message>* message,
                       std::vector<Move>& moves) {
  if (!message->value.abort.empty()) {
    moves.push_back({message, nullptr, nullptr, nullptr, 0, situation.outside});
    return;
  }
  const Request& request = message->value.request;
  if (request.method.empty()) {
    add_entry_moves(situation, message, moves);
    return;
  }
  const auto compute = [&] {
    std::vector<Answered> all;
    for (const Effect& effect : payer_->effects(situation.outside->value, request)) {
      all.push_back({effect.words, answers_.of(effect.answer),
                     effect.outside ? outsides_.of(*effect.outside) : situation.outside});
    }
    return all;
  };
  const Id asked =
      requests_.of(message->id, 0, [&] { return exhaustive::hash_of(rpc::pack(request)); });
  for (const Answered& each : effects_.of(situation.outside->id, asked, compute)) {
    moves.push_back(
        {message, nullptr, &each.words, nullptr, 0, each.outside, &resumed(message, each.answer)});
  }
}

std::vector<Move> Buyers::all_moves(const Situation& situation) {
  std::vector<Move> moves = offered(situation);
  for (const Known<Message>* const message : situation.messages) {
    add_moves(situation, message, moves);
  }
  return moves;
}

// The arrival of a message is dependable if it would be sent again after a crash of every process.
const std::vector<Move>& Buyers::moves_of(const Buyer& buyer) {
  if (buyer.moves) {
    return *buyer.moves;
  }
  const Situation& now = buyer.situation;
  Situation after_crash{now.rows, now.outside, {}};
  saturate(after_crash, true);
  std::vector<Move> moves;
  for (Move& move : all_moves(now)) {
    move.is_dependable |= move.offer == nullptr && has(after_crash.messages, move.message);
    const Sent* const sent = move.entry == nullptr ? sent_quietly(now, move) : nullptr;
    const bool is_idle = sent != nullptr && std::ranges::all_of(*sent, [&](const auto* message) {
                           return has(now.messages, message);
                         });
    if (!is_idle) {
      moves.push_back(std::move(move));
    }
  }
  moves.shrink_to_fit();
  return buyer.moves.emplace(std::move(moves));
}

// An entry is tried with the buyer alone. That only decides what is sent early: every entry is also
// applied to the whole state.
const Sent* Buyers::sent_quietly(const Situation& situation, const Move& move) {
  if (move.outside != situation.outside || (move.offer != nullptr && move.offer->keeps)) {
    return nullptr;
  }
  if (move.entry == nullptr || move.message->value.task.empty()) {
    return move.sent;
  }
  const Applied& applied =
      ledger_.apply(ledger_.state_with(situation.rows), 1, move.entry, move.number);
  return applied.changed.empty() && applied.error.empty() ? &resumed(move.message, applied.reply)
                                                          : nullptr;
}

void Buyers::saturate(Situation& situation, bool only_dependable, std::vector<Origin>* origins) {
  std::vector<Move> moves = all_moves(situation);
  for (std::size_t next = 0; next < moves.size(); ++next) {
    const Move move = moves[next];
    const bool counts = !only_dependable || move.offer == nullptr || move.is_dependable;
    const Sent* const sent = counts ? sent_quietly(situation, move) : nullptr;
    for (std::size_t i = 0; sent != nullptr && i < sent->size(); ++i) {
      const Known<Message>* const message = (*sent)[i];
      if (!has(situation.messages, message)) {
        add_to(situation.messages, {message});
        add_moves(situation, message, moves);
        if (origins != nullptr) {
          origins->push_back(
              {message, move.offer == nullptr ? move.message : nullptr, move.name()});
        }
      }
    }
  }
}

Situation Buyers::moved(Situation situation, const Move& move, const Applied* applied,
                        const Rows* rows) {
  situation.rows = rows;
  situation.outside = move.outside;
  if (move.offer != nullptr && move.offer->keeps) {
    for (const Known<Message>* const message : std::exchange(situation.messages, {})) {
      if (const std::optional<Message> left = move.offer->keeps(message->value)) {
        add_to(situation.messages, {messages_.of(*left)});
      }
    }
  }
  if (move.sent != nullptr) {
    add_to(situation.messages, *move.sent);
  }
  if (applied != nullptr && !move.message->value.task.empty()) {
    add_to(situation.messages, resumed(move.message, applied->reply));
  }
  if (applied != nullptr && applied->read >= 0 && applied->read != situation.outside->value.read) {
    Outside outside = situation.outside->value;
    outside.read = applied->read;
    situation.outside = outsides_.of(outside);
  }
  return situation;
}

const Buyer& Buyers::settled(Situation situation, std::vector<Origin>* origins) {
  const auto found = merged_.find({situation.rows, situation.outside});
  if (found != merged_.end()) {
    add_to(situation.messages, found->second);
  }
  const bool is_saturated = found != merged_.end() && situation.messages == found->second;
  if (reductions_.eager && !is_saturated &&
      !check(books_of(situation.rows), situation.outside->value)) {
    saturate(situation, false, origins);
  }
  std::vector<Id> ids{situation.rows->id, situation.outside->id};
  std::ranges::transform(situation.messages, std::back_inserter(ids), &Known<Message>::id);
  return at(model_.parts.put(rpc::pack(ids)));
}

const Buyer& Buyers::at(Id id) {
  Buyer& buyer = buyers_[id];
  if (buyer.id == 0) {
    const auto ids = rpc::unpack<std::vector<Id>>(model_.parts.get(id));
    Situation situation{ledger_.rows(ids.at(0)), outsides_.at(ids.at(1)), {}};
    for (std::size_t i = 2; i < ids.size(); ++i) {
      situation.messages.push_back(messages_.at(ids[i]));
    }
    const Books& books = books_of(situation.rows);
    const Outside& outside = situation.outside->value;
    buyer = {id, situation, &books, check(books, outside), unfinished(books, outside)};
  }
  return buyer;
}

const Buyer& Buyers::first() {
  return settled({ledger_.first()[1], outsides_.of({}), {}}, nullptr);
}

const Buyer& Buyers::after(const Buyer& buyer, const Move& move, const Applied* applied,
                           const Rows* rows, std::vector<Origin>* origins) {
  const Situation& before = buyer.situation;
  Situation situation = moved(before, move, applied, rows);
  const bool stays = situation.rows == before.rows && situation.outside == before.outside &&
                     situation.messages == before.messages;
  return stays ? buyer : settled(std::move(situation), origins);
}

const Buyer& Buyers::with_rows(const Buyer& buyer, const Rows* rows, std::vector<Origin>* origins) {
  return settled({rows, buyer.situation.outside, buyer.situation.messages}, origins);
}

}  // namespace purchases
