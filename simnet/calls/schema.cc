#include "simnet/calls/schema.h"

#include <algorithm>

#include "simnet/calls/bytes.h"

namespace calls {
namespace {

bool is_in_list(const std::string& name, std::string_view list) {
  return list.find(' ' + name + ' ') != std::string_view::npos;
}

// The state outside of tables that a function of the database itself works on. Empty: none.
std::string state_of_builtin(const std::string& name) {
  if (name.find("advisory") != std::string::npos ||
      is_in_list(name, " get_lock is_free_lock is_used_lock release_all_locks release_lock ")) {
    return "(advisory locks)";
  }
  if (name.starts_with("lo_") || is_in_list(name, " loread lowrite ")) {
    return "(large objects)";
  }
  return is_in_list(name, " nextval setval ") ? "(sequences)" : "";
}

// A trigger may set such a column.
bool mentions(const Schema& schema, const StoredCode& code, const std::string& column) {
  return code.is_unknown || code.names.contains(column) ||
         std::ranges::any_of(code.names, [&](const std::string& name) {
           const auto routine = schema.routines.find(name);
           return routine != schema.routines.end() &&
                  (routine->second.is_unknown || routine->second.names.contains(column));
         });
}

bool changes_unnamed(const Schema& schema, const Schema::Table& table, const std::string& name) {
  const auto column = std::ranges::find(table.columns, name, &Schema::Column::name);
  return column == table.columns.end() || column->is_computed ||
         mentions(schema, table.on_write, name);
}

class SchemaTouches {
 public:
  SchemaTouches(const Schema& schema, const SqlEffect& effect, Touch named, Mode write_mode,
                Children children = Children::included)
      : schema_(schema),
        effect_(effect),
        named_(std::move(named)),
        write_mode_(write_mode),
        children_(children) {
    named_.inserts = false;
    named_.meets_all_writers = named_.store == Protocol::mysql;
    for (const std::string& name : effect.tables) {
      add_named(name);
    }
    for (const std::string& name : effect.functions) {
      add_function(name);
    }
  }

  const Footprint& footprint() const { return footprint_; }
  bool runs_stored_code() const { return runs_stored_code_; }

 private:
  using Kind = SqlEffect::Kind;

  const Schema::Table* find(const std::string& name) const {
    const auto found = schema_.tables.find(name);
    return found == schema_.tables.end() ? nullptr : &found->second;
  }

  // A partition has the name of its root. Tables of equal name may seem to inherit in a circle.
  void add(Touch touch) {
    const Schema::Table* table = find(touch.name);
    for (std::size_t depth = 0;
         table != nullptr && !table->parent.empty() && depth < schema_.tables.size(); ++depth) {
      touch.name = table->parent;
      table = find(touch.name);
    }
    add_touches(footprint_, {std::move(touch)});
  }

  void add_whole(const std::string& name, bool writes) {
    add({.store = named_.store, .name = name, .mode = writes ? write_mode_ : Mode::read});
  }

  RowValues row_in(const Schema::Table& table) const {
    RowValues row = named_.row;
    for (std::size_t i = 0; i < effect_.values_by_place.size() && i < table.columns.size(); ++i) {
      if (const std::optional<std::string>& value = effect_.values_by_place[i]) {
        row.emplace(table.columns[i].name, *value);
      }
    }
    std::erase_if(row, [&](const auto& it) {
      return it.first != kRowIdentity && changes_unnamed(schema_, table, it.first);
    });
    return table.is_view ? RowValues() : row;
  }

  void add_named(const std::string& name) {
    const Schema::Table* const table = find(name);
    Touch touch = named_;
    if (table == nullptr) {
      touch.row.clear();
      add(touch);
      return;
    }
    touch.name = name;
    touch.row = row_in(*table);
    touch.only_inserts = effect_.is_plain_insert && !table->is_view;
    add(touch);
    add_code(table->on_use, table->is_view && effect_.kind != Kind::read);
    if (effect_.kind >= Kind::insert) {
      add_stored_code(table->on_write);
      add_routines_of(table->on_values);
      add_unique_keys(name, *table, touch.row);
      add_parents(*table, touch.row);
      if (children_ == Children::included) {
        add_children(name, touch.row);
      }
      add_relatives(name);
    }
  }

  bool may_set(const Schema::Table& table, const std::string& name) const {
    return effect_.kind != Kind::update || effect_.assigned.contains(name) ||
           changes_unnamed(schema_, table, name);
  }

  // The database draws a value for a column of the key, or leaves it NULL.
  bool cannot_collide(const Schema::Table& table, const std::set<std::string>& key) const {
    return effect_.is_plain_insert && !effect_.assigned.empty() &&
           std::ranges::any_of(table.columns, [&](const Schema::Column& it) {
             return key.contains(it.name) && !effect_.assigned.contains(it.name) &&
                    !changes_unnamed(schema_, table, it.name) && (it.is_drawn || !it.has_default);
           });
  }

  // Writers of different rows meet where one takes a unique value that the other takes or frees.
  void add_unique_keys(const std::string& name, const Schema::Table& table, const RowValues& row) {
    for (std::size_t i = 0; i < table.unique_keys.size(); ++i) {
      const std::set<std::string>& key = table.unique_keys[i];
      const bool may_change = key.empty() || std::ranges::any_of(key, [&](const auto& it) {
                                return may_set(table, it);
                              });
      if (may_change && !cannot_collide(table, key) && !has_no_value(only_columns(row, key))) {
        add({.store = named_.store,
             .name = name + " key " + std::to_string(i),
             .mode = effect_.only_deletes ? Mode::read : write_mode_,
             .row = only_columns(row, key),
             .locks_shared = effect_.only_deletes});
      }
    }
  }

  void add_parents(const Schema::Table& table, const RowValues& row) {
    for (const Schema::ForeignKey& key : table.foreign_keys) {
      Touch touch{.store = named_.store, .name = key.parent, .mode = Mode::read};
      bool is_checked = false;
      for (const auto& [own, referenced] : key.columns) {
        is_checked = is_checked || may_set(table, own);
        if (const auto value = row.find(own); value != row.end()) {
          touch.row.emplace(referenced, value->second);
        }
      }
      touch.locks_shared = true;
      if (is_checked && !effect_.only_deletes && !has_no_value(touch.row)) {
        add(std::move(touch));
      }
    }
  }

  // Whether the key cascades or refuses, the rows that refer to a removed one are locked.
  void add_children(const std::string& name, const RowValues& row) {
    for (const auto& [child_name, child] : schema_.tables) {
      for (const Schema::ForeignKey& key : child.foreign_keys) {
        const auto may_change = [&](const auto& it) { return may_set(*find(name), it.second); };
        if (key.parent != name || effect_.is_plain_insert ||
            std::ranges::none_of(key.columns, may_change)) {
          continue;
        }
        Touch touch{.store = named_.store, .name = child_name, .mode = write_mode_};
        for (const auto& [own, referenced] : key.columns) {
          if (const auto value = row.find(referenced); value != row.end() && effect_.only_deletes) {
            touch.row.emplace(own, value->second);
          }
        }
        add(std::move(touch));
        add_effects_of_any_write(child_name);
      }
    }
  }

  // A partition has triggers and keys of its own, and those of its parent.
  void add_relatives(const std::string& name) {
    for (const auto& [other_name, other] : schema_.tables) {
      if (other.parent == name || other_name == find(name)->parent) {
        add_effects_of_any_write(other_name);
      }
    }
  }

  // Beyond the table's own rows, for a write of which nothing more is known.
  void add_effects_of_any_write(const std::string& name) {
    const Schema::Table* const table = find(name);
    if (table == nullptr || !written_.insert(name).second) {
      return;
    }
    add_stored_code(table->on_write);
    add_routines_of(table->on_values);
    for (std::size_t i = 0; i < table->unique_keys.size(); ++i) {
      add_whole(name + " key " + std::to_string(i), true);
    }
    for (const Schema::ForeignKey& key : table->foreign_keys) {
      add({.store = named_.store, .name = key.parent, .mode = Mode::read, .locks_shared = true});
    }
    for (const auto& [other_name, other] : schema_.tables) {
      if (std::ranges::count(other.foreign_keys, name, &Schema::ForeignKey::parent) > 0) {
        add_whole(other_name, true);
        add_effects_of_any_write(other_name);
      }
    }
    add_relatives(name);
  }

  void add_function(const std::string& name) {
    if (const auto routine = schema_.routines.find(name); routine != schema_.routines.end()) {
      add_stored_code(routine->second);
    } else if (const std::string state = state_of_builtin(name); !state.empty()) {
      add_whole(state, true);
    } else if (schema_.tables.empty() || name.find("_to_xml") != std::string::npos) {
      add_whole("", true);
    }
  }

  void add_routines_of(const StoredCode& code) {
    for (const std::string& name : code.names) {
      if (schema_.routines.contains(name)) {
        add_function(name);
      }
    }
  }

  void add_stored_code(const StoredCode& code) {
    const auto is_table = [this](const std::string& name) { return find(name) != nullptr; };
    runs_stored_code_ =
        runs_stored_code_ || code.is_unknown || std::ranges::any_of(code.names, is_table);
    add_code(code, false);
  }

  void add_code(const StoredCode& code, bool is_written_through) {
    const bool writes = code.writes || is_written_through;
    if (!visited_.emplace(&code, writes).second) {
      return;
    }
    if (code.is_unknown) {
      add_whole("", true);
    }
    for (const std::string& name : code.names) {
      if (const Schema::Table* const table = find(name)) {
        add_whole(name, writes);
        add_code(table->on_use, table->is_view && writes);
        if (writes) {
          add_effects_of_any_write(name);
        }
      }
      add_function(name);
    }
  }

  const Schema& schema_;
  const SqlEffect& effect_;
  Touch named_;
  const Mode write_mode_;
  const Children children_;
  Footprint footprint_;
  std::set<std::string> written_;
  std::set<std::pair<const StoredCode*, bool>> visited_;
  bool runs_stored_code_ = false;
};

}  // namespace

void StoredCode::add(const StoredCode& other) {
  names.insert(other.names.begin(), other.names.end());
  writes = writes || other.writes;
  is_unknown = is_unknown || other.is_unknown;
}

StoredCode stored_code_of(std::string_view text, Dialect dialect) {
  StoredCode code;
  Tokens tokens(text, dialect);
  while (const std::optional<Token> token = tokens.next()) {
    const std::string name = lower_case(token->content);
    if (token->kind == Token::Kind::word || token->kind == Token::Kind::quoted_name) {
      code.names.insert(name);
    }
    if (token->kind == Token::Kind::word) {
      code.writes |= is_in_list(name, " delete insert lock merge replace share truncate update ");
      code.is_unknown |= name == "execute";
    }
  }
  return code;
}

bool is_plain_table(const Schema& schema, const std::string& table) {
  const auto found = schema.tables.find(table);
  return found != schema.tables.end() && !found->second.is_view && found->second.parent.empty() &&
         found->second.on_use.names.empty() && !found->second.on_use.is_unknown &&
         std::ranges::none_of(schema.tables,
                              [&](const auto& it) { return it.second.parent == table; });
}

bool may_change_unnamed(const Schema& schema, const std::string& table, const std::string& column) {
  return changes_unnamed(schema, schema.tables.at(table), column);
}

Footprint touches_by_schema(const Schema& schema, const SqlEffect& effect, const Touch& named,
                            Mode write_mode, Children children) {
  return SchemaTouches(schema, effect, named, write_mode, children).footprint();
}

bool runs_stored_code(const Schema& schema, const SqlEffect& effect) {
  const bool is_not_understood =
      effect.kind == SqlEffect::Kind::anything && effect.commits != SqlEffect::Commits::nothing;
  return is_not_understood ||
         SchemaTouches(schema, effect, Touch(), Mode::write).runs_stored_code();
}

}  // namespace calls
