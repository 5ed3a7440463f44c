#include "properties/lottery/purchases/rows.h"

#include <algorithm>
#include <iterator>
#include <span>

#include "properties/lottery/purchases/terms.h"
#include "system/input/format.h"
#include "system/lottery/rules/idempotency.h"

namespace purchases {
namespace {

constexpr char kBetweenValues = '\x1f';

void set(Row& row, std::string_view column, std::string value) {
  row.values[row.place_of(column)] = std::move(value);
}

void normalise_lease(Row& row, std::string_view due, std::int64_t sends_max) {
  if (row.number(due) > 0 && row.number(due) != lottery::kNeverDue_us) {
    set(row, due, std::to_string(kNow_us + 1));
  }
  set(row, "sends", std::to_string(std::min(row.number("sends"), sends_max)));
}

std::vector<const Row*> missing_in(const Rows* other, const Rows* rows) {
  std::vector<const Row*> missing;
  if (rows != other) {
    std::ranges::set_difference(rows->all, other->all, std::back_inserter(missing));
  }
  return missing;
}

}  // namespace

std::size_t Row::place_of(std::string_view column) const {
  return static_cast<std::size_t>(std::ranges::find(table->columns, column) -
                                  table->columns.begin());
}

std::string Row::joined() const {
  std::string text = table->name;
  for (const std::string& value : values) {
    text += kBetweenValues + value;
  }
  return text;
}

RowStore::RowStore(store::Database& database, exhaustive::Parts& parts, const Bounds& bounds,
                   bool forgets_refusals)
    : database_(database), parts_(parts), bounds_(bounds), forgets_refusals_(forgets_refusals) {
  sqlite3_create_function(database.native_handle(), "changed", -1, SQLITE_UTF8, this, on_change,
                          nullptr, nullptr);
  database.execute("PRAGMA recursive_triggers = ON");  // so that REPLACE tells what it deletes
  const std::vector<std::string> tables =
      database
          .query(
              "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT IN "
              "('meta', 'key_hashes', 'outbox', 'outbox_topics', 'jobs')")
          .all_texts();
  for (const std::string& table : tables) {
    watch(table);
  }
  loaded_.assign(static_cast<std::size_t>(bounds.buyers) + 1, rows_of({}));
}

void RowStore::watch(const std::string& name) {
  Table& table = tables_[name];
  table.name = name;
  std::vector<std::string> equal;
  for (store::Query column = database_.query("SELECT name, pk FROM pragma_table_info(?1)", name);
       column.step();) {
    if (column.integer(1) != 0) {
      table.key.push_back(table.columns.size());
      equal.push_back(column.text(0) + " = ?");
    }
    table.columns.push_back(column.text(0));
  }
  table.insert = fmt::format("INSERT INTO {} VALUES ({})", name,
                             fmt::join(std::vector(table.columns.size(), '?'), ", "));
  table.remove = fmt::format("DELETE FROM {}{}{}", name, equal.empty() ? "" : " WHERE ",
                             fmt::join(equal, " AND "));
  const std::string triggers = fmt::format(
      "CREATE TEMP TRIGGER {0}_in AFTER INSERT ON {0} BEGIN {1} END;"
      "CREATE TEMP TRIGGER {0}_out AFTER DELETE ON {0} BEGIN {2} END;"
      "CREATE TEMP TRIGGER {0}_set AFTER UPDATE ON {0} BEGIN {1} {2} END;",
      name,
      fmt::format("SELECT changed(1, '{}', new.{});", name, fmt::join(table.columns, ", new.")),
      fmt::format("SELECT changed(-1, '{}', old.{});", name, fmt::join(table.columns, ", old.")));
  database_.execute(triggers.c_str());
}

void RowStore::on_change(sqlite3_context* context, int count, sqlite3_value** values) {
  RowStore& store = *static_cast<RowStore*>(sqlite3_user_data(context));
  if (!store.records_) {
    return;
  }
  std::string text;
  for (sqlite3_value* const value : std::span(values, static_cast<std::size_t>(count)).subspan(1)) {
    if (sqlite3_value_type(value) == SQLITE_INTEGER) {
      text += fmt::format_int(sqlite3_value_int64(value)).c_str();
    } else {
      const void* const bytes = sqlite3_value_blob(value);
      text.append(static_cast<const char*>(bytes),
                  static_cast<std::size_t>(sqlite3_value_bytes(value)));
    }
    text += kBetweenValues;
  }
  text.pop_back();
  store.changes_.emplace_back(std::move(text), sqlite3_value_int(*values));
}

Row RowStore::parsed(std::string_view text) const {
  std::size_t end = text.find(kBetweenValues);
  Row row{&tables_.find(text.substr(0, end))->second, {}};
  while (end != std::string_view::npos) {
    text.remove_prefix(end + 1);
    end = text.find(kBetweenValues);
    row.values.emplace_back(text.substr(0, end));
  }
  return row;
}

const Row* RowStore::interned(const std::string& text) {
  const auto found = rows_.find(text);
  return found != rows_.end() ? &found->second : &rows_.emplace(text, parsed(text)).first->second;
}

const Rows* RowStore::rows_of(std::vector<const Row*> all) {
  std::ranges::sort(all);
  Rows& rows = sets_[all];
  if (rows.id == 0) {
    std::vector<std::string> texts;
    std::ranges::transform(all, std::back_inserter(texts), &Row::joined);
    std::ranges::sort(texts);
    rows = {parts_.put(rpc::pack(texts)), std::move(all)};
    by_id_[rows.id] = &rows;
  }
  return &rows;
}

const Rows* RowStore::at(Id id) {
  if (const auto found = by_id_.find(id); found != by_id_.end()) {
    return found->second;
  }
  std::vector<const Row*> all;
  for (const std::string& text : rpc::unpack<std::vector<std::string>>(parts_.get(id))) {
    all.push_back(interned(text));
  }
  return rows_of(std::move(all));
}

std::string RowStore::hash_under(const std::string& key, std::size_t buyer) const {
  const std::string request = packed({request_under(key, bounds_)});
  return lottery::request_hash(unpacked(renamed(request, 1, buyer)).front());
}

// Null: its table has no such count.
std::optional<std::int64_t> RowStore::cap_of_sends(const Row& row) const {
  const std::string& table = row.table->name;
  if (table == "payments") {
    // The model of the provider does not look at the keys of charges, which `sends` is part of.
    return (row.text("key").starts_with("charge") ? 0 : 1) + bounds_.more_sends;
  }
  return table == "purchases" || table == "payouts" ? std::optional(1 + bounds_.more_sends)
                                                    : std::nullopt;
}

std::vector<const Row*> RowStore::with_capped_sends(std::size_t slot) const {
  std::vector<const Row*> capped;
  std::ranges::copy_if(loaded_.at(slot)->all, std::back_inserter(capped), [this](const Row* row) {
    const std::optional<std::int64_t> cap = cap_of_sends(*row);
    return cap && row->number("sends") == *cap;
  });
  return capped;
}

void RowStore::raise_sends(const Row* row, std::size_t slot, std::int64_t by) {
  const Row& own = for_slot(row, slot);
  const std::size_t key = own.table->key.at(0);
  database_.run(fmt::format("UPDATE {} SET sends = sends + ?2 WHERE {} = ?1", own.table->name,
                            own.table->columns[key]),
                own.values[key], by);
}

RowStore::Stored RowStore::normalised(const std::string& text) {
  const std::size_t slot = buyer_in(text);
  Row row = parsed(renamed(text, slot, 1));
  const std::string& table = row.table->name;
  if (table == "purchases" || table == "payouts") {
    set(row, "entry", "");
    normalise_lease(row, "call_due_us", cap_of_sends(row).value());
  } else if (table == "payments") {
    normalise_lease(row, "due_us", cap_of_sends(row).value());
  } else if (table == "idempotency") {
    if (forgets_refusals_ && (row.text("purchase").empty() || row.text("key") == "cancel")) {
      return {slot, nullptr, row.text("number")};
    }
    set(row, "number", "");
    if (row.text("request_hash") == hash_under(row.text("key"), slot)) {
      set(row, "request_hash", "");
    }
  }
  return {slot, interned(row.joined()), ""};
}

const Row& RowStore::for_slot(const Row* row, std::size_t slot) {
  Row& own = concrete_[{row, slot}];
  if (own.table != nullptr) {
    return own;
  }
  own = parsed(renamed(row->joined(), 1, std::max<std::size_t>(slot, 1)));
  const std::string& table = own.table->name;
  if (table == "purchases" || table == "payouts") {
    set(own, "entry", std::to_string(std::stoll(own.text("id").substr(1))));
  } else if (table == "idempotency") {
    const auto key = std::ranges::find(kKeys, own.text("key")) - kKeys.begin();
    set(own, "number", std::to_string((slot * kKeys.size()) + static_cast<std::size_t>(key)));
    if (own.text("request_hash").empty()) {
      set(own, "request_hash", hash_under(own.text("key"), slot));
    }
  }
  return own;
}

// All rows go before the first one comes, because a ticket may pass from one slot to another.
void RowStore::load(const Slots& slots) {
  store::Transaction transaction(database_);
  std::vector<std::string> key;
  for (std::size_t slot = 0; slot < slots.size(); ++slot) {
    for (const Row* const row : missing_in(slots[slot], loaded_[slot])) {
      const Row& own = for_slot(row, slot);
      key.clear();
      for (const std::size_t column : own.table->key) {
        key.push_back(own.values[column]);
      }
      database_.run_with(own.table->remove, key);
    }
  }
  for (std::size_t slot = 0; slot < slots.size(); ++slot) {
    for (const Row* const row : missing_in(loaded_[slot], slots[slot])) {
      database_.run_with(row->table->insert, for_slot(row, slot).values);
    }
  }
  transaction.commit();
  loaded_ = slots;
}

void RowStore::record() {
  changes_.clear();
  records_ = true;
}

RowStore::Recorded RowStore::recorded() {
  records_ = false;
  std::map<const Stored*, int> net;
  for (const auto& [text, change] : changes_) {
    auto found = stored_.find(text);
    if (found == stored_.end()) {
      found = stored_.emplace(text, normalised(text)).first;
    }
    net[&found->second] += change;
  }
  Recorded result{loaded_, true};
  std::map<std::size_t, std::map<const Row*, int>> by_slot;
  for (const auto& [stored, change] : net) {
    if (change != 0 && stored->row == nullptr) {
      database_.run("DELETE FROM idempotency WHERE number = ?1", stored->number);
    } else if (change != 0) {
      result.is_untouched = false;
      by_slot[stored->slot][stored->row] += change;
    }
  }
  for (const auto& [slot, changes] : by_slot) {
    std::vector<const Row*> all = loaded_.at(slot)->all;
    for (const auto& [row, change] : changes) {
      if (change < 0) {
        std::erase(all, row);
      } else if (change > 0) {
        all.push_back(row);
      }
    }
    result.slots[slot] = rows_of(std::move(all));
  }
  return result;
}

}  // namespace purchases
