// A row in one table implies a row or a state in another, and no row stays in a state that the run
// has only passed through.
#include <algorithm>

#include "properties/rows/suggest/names.h"
#include "properties/rows/suggest/shapes.h"
#include "properties/rows/suggest/sql_text.h"
#include "system/text/text.h"

namespace suggest {
namespace {

// Whether the later step comes without a further request of a client. A webhook may follow from one
// that has paid at the bank.
bool follows_by_itself(const Facts& facts, std::size_t earlier, std::size_t later) {
  if (facts.sample.history.is_cut_short && later + 1 == facts.steps.size()) {
    return false;  // that step has the changes of many requests
  }
  const Step& from = facts.steps[earlier];
  const Step& to = facts.steps[later];
  const auto pays_between = [&](const Request& it) {
    return it.is_to_bank && from.at_us < it.began_us && it.began_us < to.at_us;
  };
  return to.request == kBackground ? std::ranges::none_of(facts.sample.requests, pays_between)
                                   : to.request == from.request;
}

class Relation {
 public:
  Relation(const Facts& facts, const TableFacts& child, const Reference& reference)
      : facts_(facts),
        child_(child),
        parent_(*reference.parent),
        reference_(reference),
        finished_(child.finished()) {
    for (const Row& row : child.end->rows) {
      if (finished_.has(row)) {
        children_.insert(row[reference.column]);
      }
    }
  }

  // As: a payment implies that its order is paid. Rows that came with their parent, such as the
  // items of an order, stay whatever becomes of it.
  std::optional<Check> child_implies_state() const {
    Selection implied{.by = parent_.main_state()};
    for (const Life& life : child_.lives) {
      if (!implied.by || !life.is_new() || !finished_.has(life.last())) {
        continue;
      }
      const Life* const parent = reference_.life_of_parent(life.last());
      const std::size_t inserted = life.versions.front().step;
      const std::size_t from = facts_.end_of_work(life.versions.back().step);
      if (parent == nullptr || (parent->is_new() && parent->versions.front().step == inserted) ||
          !changes_state(*parent, *implied.by) || parent->as_of(from).empty()) {
        return std::nullopt;
      }
      implied.states.insert(implied.by->state_of(parent->as_of(from)));
      for (const Life::Version& it : parent->versions) {
        if (it.step > from && !it.after.empty()) {
          implied.states.insert(implied.by->state_of(it.after));
        }
      }
    }
    if (implied.states.empty() || implied.has_provisional_state() ||
        state_sql(parent_, implied).empty()) {
      return std::nullopt;
    }
    Conditions conditions = conditions_of(child_, finished_, "c");
    conditions.push_back(fmt::format("NOT EXISTS (SELECT 1 FROM {} p WHERE {} AND {})",
                                     table_sql(parent_), join_sql(),
                                     state_sql(parent_, implied, "p")));
    return Check{
        .name = fmt::format("all {} belong to {}", rows_in_words(child_, finished_),
                            rows_in_words(parent_, implied)),
        .reason = "Each has been added when its parent came into that state.",
        .query = fmt::format("SELECT {} FROM {} c\nWHERE {}", key_sql(child_, {reference_.column}),
                             table_sql(child_), fmt::join(conditions, " AND ")),
        .database = facts_.database_of(child_)};
  }

  // As: each paid order has one invoice.
  std::optional<Check> state_implies_child() const {
    Selection implying = parent_.finished();
    if (!implying.by && (!parent_.has_new_rows() || !implies_child(implying))) {
      return std::nullopt;
    }
    std::erase_if(implying.states, [&](const Value& state) {
      return !implies_child({.by = implying.by, .states = {state}});
    });
    if (implying.by && implying.states.empty()) {
      return std::nullopt;
    }
    const bool is_one = std::ranges::all_of(parent_.end->rows, [&](const Row& row) {
      return !implying.has(row) || children_of(row) == 1;
    });
    Conditions own = conditions_of(child_, finished_, "c");
    own.insert(own.begin(), join_sql());
    Conditions conditions = conditions_of(parent_, implying, "p");
    conditions.push_back(fmt::format("(SELECT count(*) FROM {} c{}) {}", table_sql(child_),
                                     where_sql(own), is_one ? "<> 1" : "= 0"));
    return Check{.name = fmt::format("all {} have {} of {}", rows_in_words(parent_, implying),
                                     is_one ? "one row" : "rows", rows_in_words(child_, finished_)),
                 .reason = "Each has got that without a further request.",
                 .query = fmt::format("SELECT {} FROM {} p\nWHERE {}",
                                      key_sql(parent_, {reference_.parent_column}),
                                      table_sql(parent_), fmt::join(conditions, " AND ")),
                 .database = facts_.database_of(child_)};
  }

 private:
  static bool changes_state(const Life& life, const StateColumn& by) {
    return std::ranges::any_of(life.versions, [&](const Life::Version& it) {
      return !it.before.empty() && !it.after.empty() &&
             by.state_of(it.before) != by.state_of(it.after);
    });
  }

  bool refers(const Row& child, const Row& parent) const {
    return !child.empty() && !parent.empty() &&
           child[reference_.column] == parent[reference_.parent_column];
  }

  std::size_t children_of(const Row& parent) const {
    return children_.count(parent[reference_.parent_column]);
  }

  // Some parent must have come into the state and got its child without a further request.
  bool implies_child(const Selection& selection) const {
    bool has_come_by_itself = false;
    for (const Life& parent : parent_.lives) {
      const auto entry = std::ranges::find_if(parent.versions, [&](const Life::Version& it) {
        return !selection.has(it.before) && selection.has(it.after);
      });
      if (entry == parent.versions.end() || !selection.has(parent.last())) {
        continue;
      }
      for (const Life& child : child_.lives) {
        const auto finishes = std::ranges::find_if(
            child.versions, [this](const Life::Version& it) { return finished_.has(it.after); });
        if (finishes == child.versions.end() || !refers(child.last(), parent.last())) {
          continue;
        }
        if (finishes->step <= entry->step ||
            follows_by_itself(facts_, entry->step, finishes->step)) {
          has_come_by_itself = true;
        } else if (facts_.steps[finishes->step].request != kBackground) {
          return false;
        }
      }
    }
    return has_come_by_itself && std::ranges::all_of(parent_.end->rows, [&](const Row& row) {
             return !selection.has(row) || children_of(row) > 0;
           });
  }

  std::string join_sql() const {
    return column_sql(child_, reference_.column, "c") + " = " +
           column_sql(parent_, reference_.parent_column, "p");
  }

  const Facts& facts_;
  const TableFacts& child_;
  const TableFacts& parent_;
  const Reference& reference_;
  const Selection finished_;
  std::multiset<Value> children_;  // what the finished ones refer to
};

// The states that each row has left by itself, or that a job ends if the client does not.
Selection passing_states_of(const Facts& facts, const TableFacts& table, const StateColumn& by) {
  Selection passing{.by = by};
  std::set<Value> lasting;
  std::set<Value> left_by_client;
  std::set<Value> left_by_job;
  for (const rows::Table* const rows : {table.start, table.end}) {
    for (const Row& row : rows->rows) {
      lasting.insert(by.state_of(row));
    }
  }
  for (const Life& life : table.lives) {
    std::size_t entered = life.versions.front().step;
    for (const Life::Version& it : life.versions) {
      if (!it.before.empty() &&
          (it.after.empty() || by.state_of(it.before) != by.state_of(it.after))) {
        const bool is_by_itself = follows_by_itself(facts, entered, it.step);
        (is_by_itself ? passing.states : left_by_client).insert(by.state_of(it.before));
        if (is_by_itself && facts.steps[it.step].request == kBackground) {
          left_by_job.insert(by.state_of(it.before));
        }
        entered = it.step;
      }
    }
  }
  std::erase_if(passing.states, [&](const Value& it) {
    return lasting.contains(it) || (left_by_client.contains(it) && !left_by_job.contains(it));
  });
  return passing;
}

}  // namespace

void add_relations(const Facts& facts, Suggestions& to) {
  for (const TableFacts& child : facts.tables) {
    for (const Reference& reference : child.references) {
      if (means(child.name(), Meaning::temporary) ||
          means(reference.parent->name(), Meaning::temporary)) {
        continue;
      }
      const Relation relation(facts, child, reference);
      for (const std::optional<Check>& check :
           {child.is_record ? std::nullopt : relation.child_implies_state(),
            relation.state_implies_child()}) {
        if (check) {
          to.checks.push_back(*check);
        }
      }
    }
  }
}

// Only the main state counts, and only if no other column can say that the row has failed.
void add_passing_states(const Facts& facts, Suggestions& to) {
  for (const TableFacts& table : facts.tables) {
    const auto changes = std::ranges::find_if(
        table.state_columns, [&](const StateColumn& it) { return table.is_updated(it.column); });
    if (changes == table.state_columns.end() || changes != table.state_columns.begin()) {
      continue;
    }
    const Selection passing = passing_states_of(facts, table, *changes);
    if (!passing.states.empty()) {
      to.checks.push_back(
          {.name = fmt::format("no {} are left", rows_in_words(table, passing)),
           .reason = "Rows have left that state without a further request.",
           .query = fmt::format("SELECT {} FROM {}{}", key_sql(table, {changes->column}),
                                table_sql(table), where_sql(conditions_of(table, passing))),
           .database = facts.database_of(table)});
    }
  }
}

}  // namespace suggest
