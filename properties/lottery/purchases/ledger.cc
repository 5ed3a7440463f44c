#include "properties/lottery/purchases/ledger.h"

#include <array>
#include <stdexcept>

#include "properties/lottery/purchases/terms.h"
#include "system/input/format.h"
#include "system/lottery/rules/schema.h"

namespace purchases {
namespace {

constexpr std::int64_t kAnyIndex = 100;
// The last one passes any threshold, and the others meet a rule about one exact count.
constexpr std::array kLargerSends{1, 2, 3, 1'000'000};

store::Database& with_tables(store::Database& database) {
  lottery::create_schema(database);
  return database;
}

bool has_key(const lottery::Command& command) {
  return std::visit([](const auto& known) { return requires { known.user == known.key; }; },
                    command);
}

Id mixed(Id hash, Id with) {
  hash = (hash ^ with) * 0x9e3779b97f4a7c15ULL;
  return hash ^ (hash >> 32U);
}

}  // namespace

Id id_of(const Slots& slots) {
  Id id = slots.size();
  for (const Rows* const rows : slots) {
    id = mixed(id, rows == nullptr ? 0 : rows->id);
  }
  return id;
}

Ledger::Ledger(exhaustive::Model& model, const Bounds& bounds, Catalogue<Answer>& answers,
               bool forgets_refusals)
    : model_(model),
      bounds_(bounds),
      answers_(answers),
      store_(with_tables(database_), model.parts, bounds, forgets_refusals) {
  open(kAnyIndex);
  store_.record();
  for (const lottery::Reply& reply : run(preparations(bounds))) {
    if (reply.status >= 300) {
      throw std::runtime_error("the draw cannot be opened: " + reply.body);
    }
  }
  first_ = store_.recorded().slots;
  rules_.reset();
}

Ledger::State& Ledger::state_of(const Slots& slots) {
  State& state = states_[id_of(slots)];
  if (state.slots.empty()) {
    state = {slots, std::vector<std::vector<const Applied*>>(slots.size() - 1)};
  } else if (state.slots != slots) {
    throw std::runtime_error("two states of the ledger have the same hash");
  }
  return state;
}

Ledger::State& Ledger::state_with(const Rows* rows) {
  Slots slots = first_;
  slots[1] = rows;
  return state_of(slots);
}

std::size_t Ledger::number_of(const Rows* rows, const Known<Entry>* entry) {
  std::map<Id, std::size_t>& numbers = numbers_[rows];
  return numbers.try_emplace(entry->id, numbers.size()).first->second;
}

const Applied& Ledger::apply_anew(State& state, std::size_t buyer, const Known<Entry>* entry,
                                  std::size_t number) {
  Applied applied = carry_out(state.slots, buyer, entry);
  applied.reads_capped_sends = depends_on_capped_sends(state.slots, buyer, entry, applied);
  const Id id = mixed(mixed(id_of(applied.changed), applied.reply->id),
                      exhaustive::hash_of(applied.error) + (4 * static_cast<Id>(applied.read)) +
                          (applied.acts_again ? 1 : 0) + (applied.reads_capped_sends ? 2 : 0));
  std::vector<const Applied*>& known = state.results[buyer - 1];
  if (known.size() <= number) {
    known.reserve(numbers_[state.slots[buyer]].size());
    known.resize(number + 1);
  }
  known[number] = &applied_.try_emplace(id, std::move(applied)).first->second;
  return *known[number];
}

bool Ledger::depends_on_capped_sends(const Slots& slots, std::size_t buyer,
                                     const Known<Entry>* entry, const Applied& usual) {
  const auto [known, is_new] = depends_on_sends_.try_emplace({slots[buyer], entry->id}, false);
  for (const Row* const row :
       is_new ? store_.with_capped_sends(buyer) : std::vector<const Row*>()) {
    for (const std::int64_t by : kLargerSends) {
      const Applied other = carry_out(slots, buyer, entry, row, by);
      known->second = known->second || other.changed != usual.changed ||
                      other.error != usual.error ||
                      other.reply->value.status != usual.reply->value.status;
    }
  }
  return known->second;
}

Ledger::Prepared Ledger::prepare(const Entry& entry, std::size_t buyer) {
  Prepared prepared{unpacked(renamed(entry.commands, 1, buyer)), entry.shifts, {}, {}};
  for (const lottery::Command& command : prepared.commands) {
    model_.notes.put(kind_of(command));
  }
  for (Shift& shift : prepared.shifts) {
    shift.row = renamed(shift.row, 1, buyer);
    const char* const key = shift.table == "payments" ? "key" : "id";
    prepared.back.push_back(
        fmt::format("UPDATE {0} SET {1} = {1} - ?2 WHERE {2} = ?1 AND {1} > {3}", shift.table,
                    shift.column, key, kNow_us));
    prepared.forward.push_back(
        fmt::format("UPDATE {0} SET {1} = {1} + ?2 WHERE {2} = ?1 AND {1} BETWEEN 1 AND {3}",
                    shift.table, shift.column, key, kNow_us));
  }
  return prepared;
}

// The rules read their caches from the rows, and the empty entry begins their transaction.
void Ledger::open(std::int64_t index) {
  database_.run("UPDATE meta SET applied_index = ?1 WHERE applied_index <> ?1", index - 2);
  rules_.emplace(database_).only_look();
  run({});
}

std::vector<lottery::Reply> Ledger::run(const lottery::Proposals& commands) {
  lottery::LedgerState& rules = rules_.value();
  return rules.apply({rules.applied_index() + 1, -kNow_us, commands});
}

std::int64_t Ledger::exchange_read(std::int64_t read, std::size_t buyer) {
  if (bounds_.path == kBank) {
    const std::int64_t before = rules_.value().settled_sequence();
    database_.run("UPDATE meta SET settled_sequence = ?1", read);
    return before;
  }
  const std::string before = database_.query("SELECT cursor FROM provider").all_texts().at(0);
  database_.run("UPDATE provider SET cursor = ?1", renamed(movement_id(read), 1, buyer));
  return movement_number(before);
}

Applied Ledger::carry_out(const Slots& slots, std::size_t buyer, const Known<Entry>* known,
                          const Row* raised, std::int64_t by) {
  const Entry& entry = known->value;
  const Prepared& own = prepared_.of(known->id, buyer, [&] { return prepare(entry, buyer); });
  if (slots != store_.loaded()) {
    rules_.reset();
    store_.load(slots);
  }
  if (!rules_ || entry.index != 0) {
    rules_.reset();
    // A key has the id of its purchase, so it needs no index of the buyer's own.
    const bool makes_id = entry.read < 0;
    open(entry.index == 0 ? kAnyIndex
                          : entry.index + (makes_id ? static_cast<std::int64_t>(buyer) - 1 : 0));
  }
  const auto shift = [&](const std::vector<std::string>& sql) {
    for (std::size_t i = 0; i < sql.size(); ++i) {
      database_.run(sql[i], own.shifts[i].row, own.shifts[i].by_us);
    }
  };
  Applied applied;
  store_.record();
  try {
    if (raised != nullptr) {
      store_.raise_sends(raised, buyer, by);
    }
    shift(own.back);
    if (entry.read >= 0) {
      exchange_read(entry.read, buyer);
    }
    const lottery::Reply reply = run(own.commands).back();
    applied.reply = answers_.of({reply.status, renamed(reply.body, buyer, 1)});
    applied.read = entry.read < 0 ? -1 : exchange_read(0, buyer);
    shift(own.forward);
    const RowStore::Recorded after = store_.recorded();
    for (std::size_t slot = 0; slot < slots.size() && after.slots != slots; ++slot) {
      applied.changed.push_back(after.slots[slot] == slots[slot] ? nullptr : after.slots[slot]);
    }
    // Only this repeat meets the keys that the rules have in memory, and have not read from rows.
    if (!applied.changed.empty() && has_key(own.commands.back())) {
      store_.record();
      run(own.commands);
      applied.acts_again = !store_.recorded().is_untouched;
    }
    if (!after.is_untouched) {
      rules_.reset();
    }
  } catch (const std::exception& error) {
    store_.record();
    store_.recorded();
    rules_.reset();
    applied = {{}, answers_.of({}), -1, false, error.what()};
  }
  return applied;
}

}  // namespace purchases
