#include "properties/lottery/purchases/model.h"

#include <algorithm>
#include <cstring>
#include <set>

#include "properties/lottery/purchases/buyers.h"
#include "properties/lottery/purchases/terms.h"
#include "properties/model/graph.h"
#include "system/input/format.h"

namespace purchases {

// A state with this as its first id is a failure of an event, and has that as its second.
struct EventFailure {
  std::string property;
  std::string message;
};
BOOST_DESCRIBE_STRUCT(EventFailure, (), (property, message))

namespace {

using exhaustive::Failure;

constexpr Id kFailed = 0;
constexpr int kFirstRefusal = 400;
constexpr double kBytesPerLedgerState = 400;  // at least
constexpr std::uint64_t kBuyersPerTag = 16;

Id id_at(std::string_view state, std::size_t slot) {
  Id id = 0;
  std::memcpy(&id, &state[slot * sizeof id], sizeof id);
  return id;
}

void set_id(std::string& state, std::size_t slot, Id id) {
  std::memcpy(&state[slot * sizeof id], &id, sizeof id);
}

// In how many ways `buyers` can each be in one of so many states, in any order.
double multisets(std::uint64_t states, std::int64_t buyers) {
  double count = 1;
  for (std::int64_t i = 0; i < buyers; ++i) {
    count *= (static_cast<double>(states) + static_cast<double>(i)) / static_cast<double>(i + 1);
  }
  return count;
}

std::string result_of(const Applied* applied) {
  if (applied == nullptr || !applied->error.empty()) {
    return {};
  }
  const Answer& reply = applied->reply->value;
  const rpc::Json body = rpc::Json::parse(reply.body, nullptr, false);
  for (const char* const name : {"error", "state"}) {
    if (body.is_object() && body.contains(name) && body.at(name).is_string()) {
      return body.at(name);
    }
  }
  return {};
}

bool is_closed(const Rows& shared) {
  return std::ranges::any_of(shared.all, [](const Row* row) {
    return row->table->name == "draws" && row->text("state") != "OPEN";
  });
}

std::optional<Failure> of_buyer(std::optional<Failure> failure, std::size_t buyer) {
  if (failure) {
    failure->message = renamed(failure->message, 1, buyer);
  }
  return failure;
}

}  // namespace

// A state with its ids looked up. Buyers count from 1, as the slots do.
struct Purchases::Whole {
  Slots slots;
  std::vector<const Buyer*> buyers{nullptr};
};

Purchases::Purchases(Bounds bounds, Reductions reductions, const std::function<bool()>& go_on)
    : bounds_(std::move(bounds)),
      reductions_(reductions),
      buyers_(std::make_unique<Buyers>(*this, bounds_, reductions_)) {
  if (reductions.merged) {
    // A buyer without a ticket does not stand in the way of the next one.
    const Buyers::Size size = buyers_->merge(go_on);
    states_least_ = multisets(size.states, bounds_.buyers);
    memory_least_bytes_ = (states_least_ * exhaustive::Graph::kBytesPerState) +
                          (multisets(size.rows, bounds_.buyers) * kBytesPerLedgerState);
  }
}

Purchases::~Purchases() = default;

std::string Purchases::first() {
  std::string state(sizeof(Id) * static_cast<std::size_t>(bounds_.buyers + 1), 0);
  set_id(state, 0, buyers_->ledger().first()[0]->id);
  for (std::size_t buyer = 1; buyer < state.size() / sizeof(Id); ++buyer) {
    set_id(state, buyer, buyers_->first().id);
  }
  return state;
}

Purchases::Whole Purchases::whole_of(std::string_view state) {
  Whole whole;
  const std::size_t size = state.size() / sizeof(Id);
  whole.slots.reserve(size);
  whole.buyers.reserve(size);
  whole.slots.push_back(buyers_->ledger().rows(id_at(state, 0)));
  for (std::size_t buyer = 1; buyer < size; ++buyer) {
    whole.buyers.push_back(&buyers_->at(id_at(state, buyer)));
    whole.slots.push_back(whole.buyers.back()->situation.rows);
  }
  return whole;
}

std::string Purchases::failed(const Failure& failure) {
  std::string state(2 * sizeof(Id), 0);
  set_id(state, 1, parts.put(rpc::pack(EventFailure{failure.property, failure.message})));
  return state;
}

std::string Purchases::successor(std::string_view state, const Whole& whole, std::size_t buyer,
                                 const Move& move, const Applied* applied) {
  const bool changes = applied != nullptr && !applied->changed.empty();
  if (const std::string& abort = move.message->value.abort; !abort.empty()) {
    return failed({"", "a worker stops: " + abort});
  }
  // Both texts are the same for every buyer, so that symmetric failures are one state.
  if (applied != nullptr && !applied->error.empty()) {
    return failed({"", "the ledger stops: " + renamed(applied->error, buyer, 1)});
  }
  if (applied != nullptr && applied->reads_capped_sends) {
    return failed({kCapMatters,
                   "a rule of the ledger depends on how often a call was handed out, beyond the "
                   "count that a state keeps"});
  }
  if (changes && (applied->acts_again || (move.offer != nullptr && move.offer->is_repeat))) {
    return failed({"S7", "a request that was repeated under its key has changed the ledger"});
  }
  if (applied != nullptr && move.offer != nullptr && move.offer->is_after_closing &&
      applied->reply->value.status < kFirstRefusal) {
    return failed({"S11", "the ledger has accepted a hold or a payment after the closing time"});
  }
  auto known = std::ranges::find(move.next, applied, &decltype(move.next)::value_type::first);
  if (known == move.next.end()) {
    const Buyer& own = buyers_->after(*whole.buyers[buyer], move, applied,
                                      rows_after(whole.slots, applied, buyer));
    known = move.next.emplace(known, applied, &own);
  }
  if (!changes && known->second == whole.buyers[buyer]) {
    return {};
  }
  std::string after(state);
  set_id(after, 0, rows_after(whole.slots, applied, 0)->id);
  set_id(after, buyer, known->second->id);
  for (std::size_t other = 1; other < whole.slots.size(); ++other) {
    if (const Rows* rows = rows_after(whole.slots, applied, other);
        other != buyer && rows != whole.slots[other]) {
      set_id(after, other, buyers_->with_rows(*whole.buyers[other], rows).id);
    }
  }
  return after;
}

void Purchases::expand(std::string_view state, exhaustive::Successors& next) {
  const Whole whole = whole_of(state);
  Ledger& ledger = buyers_->ledger();
  Ledger::State& of_ledger = ledger.state_of(whole.slots);
  for (std::size_t buyer = 1; buyer < whole.slots.size(); ++buyer) {
    const Buyer& own = *whole.buyers[buyer];
    if (&own == whole.buyers[buyer - 1] && reductions_.symmetry && !next.describes()) {
      continue;
    }
    const std::vector<Move> all =
        next.describes() ? buyers_->all_moves(own.situation) : std::vector<Move>();
    std::uint64_t number = 0;
    for (const Move& move : next.describes() ? all : buyers_->moves_of(own)) {
      const std::uint64_t tag = (number++ * kBuyersPerTag) + buyer;
      if (buyer > 1 && move.offer != nullptr && move.offer->is_for_all) {
        continue;
      }
      const Applied* const applied = move.apply(ledger, of_ledger, buyer);
      std::string after = successor(state, whole, buyer, move, applied);
      if (next.describes()) {
        next.add({after.empty() ? std::string(state) : after,
                  false,
                  {renamed(move.name(), 1, buyer), result_of(applied), tag}});
      } else if (!after.empty()) {
        next.add({std::move(after), move.is_dependable});
      }
    }
  }
}

std::optional<Failure> Purchases::check(std::string_view state) {
  if (id_at(state, 0) == kFailed) {
    auto failure = rpc::unpack<EventFailure>(parts.get(id_at(state, 1)));
    const auto kind = failure.property.empty() ? Failure::Kind::abort : Failure::Kind::safety;
    return Failure{std::move(failure.property), std::move(failure.message), kind};
  }
  const Whole whole = whole_of(state);
  std::int64_t claims = 0;
  for (std::size_t buyer = 1; buyer < whole.buyers.size(); ++buyer) {
    const Buyer& own = *whole.buyers[buyer];
    if (own.failure) {
      return of_buyer(own.failure, buyer);
    }
    if (own.books->is_live() && is_closed(*whole.slots[0])) {
      const std::string message =
          fmt::format("{} is {} in a closed draw", kPurchase, own.books->state);
      return of_buyer(Failure{"S11", message}, buyer);
    }
    claims += own.books->claims();
  }
  if (claims > bounds_.tickets) {
    return Failure{bounds_.has(kNumbers) ? "S2" : "S1",
                   fmt::format("{} tickets are sold or held, of {}", claims, bounds_.tickets)};
  }
  return std::nullopt;
}

std::optional<Failure> Purchases::unfinished(std::string_view state) {
  for (std::size_t buyer = 1; buyer < state.size() / sizeof(Id); ++buyer) {
    if (const Buyer& own = buyers_->at(id_at(state, buyer)); own.unfinished) {
      return of_buyer(own.unfinished, buyer);
    }
  }
  return std::nullopt;
}

// By their rows first, so that symmetric states also share the state of the ledger.
void Purchases::normalise(std::string& state) {
  if (!reductions_.symmetry || id_at(state, 0) == kFailed) {
    return;
  }
  std::array<std::pair<Id, Id>, kBuyersMax> order;
  const std::size_t count = (state.size() / sizeof(Id)) - 1;
  for (std::size_t i = 0; i < count; ++i) {
    const Id id = id_at(state, i + 1);
    order.at(i) = {buyers_->at(id).situation.rows->id, id};
  }
  std::sort(order.begin(), order.begin() + static_cast<std::ptrdiff_t>(count));
  for (std::size_t i = 0; i < count; ++i) {
    set_id(state, i + 1, order.at(i).second);
  }
}

std::uint64_t Purchases::home(std::string_view state) {
  return id_at(state, 0) == kFailed ? 0 : id_of(whole_of(state).slots);
}

std::vector<const Buyer*> Purchases::buyers_in(std::string_view state) {
  const Whole whole = whole_of(state);
  return {whole.buyers.begin() + 1, whole.buyers.end()};
}

std::pair<const Entry*, std::size_t> Purchases::entry_of(std::string_view state,
                                                         const exhaustive::Event& event) {
  const std::size_t buyer = event.tag % kBuyersPerTag;
  const Move move =
      buyers_->all_moves(whole_of(state).buyers[buyer]->situation).at(event.tag / kBuyersPerTag);
  return {move.entry == nullptr ? nullptr : &move.entry->value, buyer};
}

// Of the events that were taken along with a step, it tells those that a later step depends on.
std::vector<exhaustive::Line> Purchases::tell(const exhaustive::Path& path) {
  struct Along {
    std::size_t step = 0;
    std::size_t buyer = 0;
    Origin origin;
    bool is_needed = false;
  };
  std::vector<Along> along;
  std::string state = first();
  for (std::size_t step = 1; step <= path.size(); state = path[step++ - 1].state) {
    const Whole whole = whole_of(state);
    const std::uint64_t tag = path[step - 1].event.tag;
    const std::size_t buyer = tag % kBuyersPerTag;
    const Move move = buyers_->all_moves(whole.buyers[buyer]->situation).at(tag / kBuyersPerTag);
    const Known<Message>* needed = move.offer == nullptr ? move.message : nullptr;
    for (auto each = along.rbegin(); each != along.rend(); ++each) {
      if (each->buyer == buyer && each->origin.sent == needed) {
        each->is_needed = true;
        needed = each->origin.cause;
      }
    }
    Ledger& ledger = buyers_->ledger();
    const Applied* const applied = move.apply(ledger, ledger.state_of(whole.slots), buyer);
    for (std::size_t slot = 1; slot < whole.slots.size(); ++slot) {
      std::vector<Origin> origins;
      const Rows* const rows = rows_after(whole.slots, applied, slot);
      slot == buyer ? buyers_->after(*whole.buyers[slot], move, applied, rows, &origins)
                    : buyers_->with_rows(*whole.buyers[slot], rows, &origins);
      for (Origin& origin : origins) {
        along.push_back({step, slot, std::move(origin)});
      }
    }
  }
  std::vector<exhaustive::Line> lines;
  for (const exhaustive::Line& line : Model::tell(path)) {
    lines.push_back(line);
    for (const Along& each : along) {
      if (each.step == line.step && each.is_needed) {
        const std::string words = renamed(each.origin.words, 1, each.buyer);
        const bool is_again = std::ranges::count(lines, words, &exhaustive::Line::text) != 0;
        lines.push_back({0, words + (is_again ? " (once more)" : "")});
      }
    }
  }
  return lines;
}

}  // namespace purchases
