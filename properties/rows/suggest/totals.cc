// Totals agree: the stock with the orders, the charges with the paid orders, and the sum of all
// wallets with itself.
//
// Each total of stock or money is an anchor. The search is for other totals that have changed with
// it, so that a weighted sum of them is the same at the start and at the end of the run.
#include <algorithm>
#include <array>
#include <map>
#include <numeric>
#include <tuple>
#include <utility>

#include "properties/rows/suggest/names.h"
#include "properties/rows/suggest/shapes.h"
#include "properties/rows/suggest/sql_text.h"
#include "system/text/text.h"

namespace suggest {
namespace {

constexpr std::int64_t kCentsPerUnit = 100;

struct Total {
  void add(std::size_t step, Fixed amount) {
    changes[step] += amount;
    change += amount;
  }

  const TableFacts* table = nullptr;       // null: the bank
  std::optional<std::size_t> column = {};  // nothing: it counts rows
  std::size_t states = 0;                  // that it selects
  bool is_anchor = false;
  bool has_fractions = false;
  bool is_journal = false;            // it has negative entries, which undo others
  bool ignores_parent_state = false;  // so it may count the items of an order that has failed
  std::string words = {};
  std::string alias = {};
  std::string sql = {};
  Fixed start = 0;
  std::vector<Fixed> changes = {};  // by step
  Fixed change = 0;                 // their sum
};

Total total_of(const Facts& facts, const TableFacts& table, std::optional<std::size_t> column,
               const Selection& selection) {
  Total total{.table = &table,
              .column = column,
              .states = selection.states.size(),
              .changes = std::vector<Fixed>(facts.steps.size())};
  const auto value_of = [&](const Row& row) {
    const Fixed value = !selection.has(row) ? 0
                        : column            ? fixed_in(row[*column]).value_or(0)
                                            : kOne;
    total.has_fractions = total.has_fractions || value % kOne != 0;
    return value;
  };
  for (const Row& row : table.start->rows) {
    total.start += value_of(row);
  }
  for (const Life& life : table.lives) {
    for (const Life::Version& it : life.versions) {
      total.add(it.step, value_of(it.after) - value_of(it.before));
    }
  }
  const std::string name = column ? table.column_name(*column) : "count";
  const std::string rows = rows_in_words(table, selection);
  total.words = !column                ? "the number of " + rows
                : rows == table.name() ? fmt::format("the sum of {}.{}", rows, name)
                                       : fmt::format("the {} of {}", name, rows);
  total.alias = fmt::to_string(fmt::join(words_of(table.name() + " " + name), "_"));
  total.sql = fmt::format(
      "SELECT {} FROM {}{}",
      column ? fmt::format("coalesce(sum({}), 0)", column_sql(table, *column)) : "count(*)",
      table_sql(table), where_sql(conditions_of(table, selection)));
  return total;
}

// As the quantities of the items of paid orders. REQUIRES: the rows of `child` are not updated.
Total total_by_parent(const Facts& facts, const TableFacts& child,
                      std::optional<std::size_t> column, const Reference& reference,
                      const Selection& of_parent) {
  const TableFacts& parent = *reference.parent;
  Total total = total_of(facts, child, column, {});
  const auto value_of = [&](const Row& row, const Row& parent_row) {
    return row.empty() || !of_parent.has(parent_row) ? 0
           : column                                  ? fixed_in(row[*column]).value_or(0)
                                                     : kOne;
  };
  total.start = 0;
  for (const Row& row : child.start->rows) {
    const auto found = reference.first_parents.find(row[reference.column]);
    total.start += found == reference.first_parents.end() ? 0 : value_of(row, *found->second);
  }
  std::ranges::fill(total.changes, 0);
  total.change = 0;
  for (const Life& life : child.lives) {
    const Life* const of =
        life.is_new() ? reference.life_of_parent(life.versions.front().after) : nullptr;
    Fixed before = 0;
    for (std::size_t step = 0; of != nullptr && step < facts.steps.size(); ++step) {
      const Fixed now = value_of(life.as_of(step), of->as_of(step));
      total.add(step, now - std::exchange(before, now));
    }
  }
  total.states = of_parent.states.size();
  total.words += " of " + rows_in_words(parent, of_parent);
  total.sql = fmt::format(
      "SELECT {} FROM {} c JOIN {} p ON {} = {}\n   {}",
      column ? fmt::format("coalesce(sum({}), 0)", column_sql(child, *column, "c")) : "count(*)",
      table_sql(child), table_sql(parent), column_sql(child, reference.column, "c"),
      column_sql(parent, reference.parent_column, "p"),
      where_sql(conditions_of(parent, of_parent, "p")));
  return total;
}

// Each set of the states that the rows have had, for each column of states.
std::vector<Selection> selections_of(const TableFacts& table) {
  constexpr std::size_t kMostStates = 6;
  std::vector<Selection> all;
  for (const StateColumn& by : table.state_columns) {
    std::set<Value> seen;
    for (const Life& life : table.lives) {
      for (const Life::Version& it : life.versions) {
        for (const Row* const row : {&it.before, &it.after}) {
          if (!row->empty()) {
            seen.insert(by.state_of(*row));
          }
        }
      }
    }
    for (std::size_t mask = 1; seen.size() <= kMostStates && mask < 1U << seen.size(); ++mask) {
      Selection& selection = all.emplace_back(Selection{.by = by});
      for (std::size_t bit = 0; const Value& state : seen) {
        if ((mask >> bit++ & 1U) != 0) {
          selection.states.insert(state);
        }
      }
    }
  }
  all.resize(std::max<std::size_t>(all.size(), 1));
  // As the orders that have a voucher.
  const std::size_t plain = all.size();
  for (const std::size_t column : table.optional_references) {
    for (std::size_t i = 0; i < plain; ++i) {
      all.emplace_back(Selection(all[i])).required = column;
    }
  }
  return all;
}

// Whether new rows have negative values in the column, other ones, or both.
std::set<bool> signs_in(const TableFacts& table, std::optional<std::size_t> column) {
  std::set<bool> are_negative;
  for (const Life& life : table.lives) {
    if (column && life.is_new()) {
      are_negative.insert(fixed_in(life.versions.front().after[*column]).value_or(0) < 0);
    }
  }
  return are_negative;
}

// The parent whose state decides whether a row counts, because the row has none of its own.
const Reference* deciding_parent(const TableFacts& table) {
  const auto found = std::ranges::find_if(table.references, [](const Reference& it) {
    return it.parent->has_new_rows() && it.parent->main_state();
  });
  return table.state_columns.empty() && table.levels.empty() && found != table.references.end()
             ? &*found
             : nullptr;
}

void add_totals_of(const Facts& facts, const TableFacts& table, std::vector<Total>& all) {
  std::vector<std::optional<std::size_t>> summed{std::nullopt};
  for (std::size_t column = 0; column < table.end->columns.size(); ++column) {
    const std::string& name = table.column_name(column);
    if (std::ranges::count(table.levels, column) > 0) {
      all.emplace_back(total_of(facts, table, column, {})).is_anchor = true;
    } else if ((means(name, Meaning::stock) || means(name, Meaning::money)) &&
               table.is_quantity(column)) {
      summed.emplace_back(column);
    }
  }
  const Reference* const parent = deciding_parent(table);
  const auto add = [&all](Total total) {
    if (total.is_anchor || std::ranges::any_of(total.changes, std::identity())) {
      all.push_back(std::move(total));
    }
  };
  for (const std::optional<std::size_t>& column : summed) {
    const std::set<bool> signs = signs_in(table, column);
    for (const Selection& selection : selections_of(table)) {
      Total total = total_of(facts, table, column, selection);
      total.is_journal = signs.contains(true);
      total.is_anchor = signs.size() == 2 && total.change == 0;  // as in double entry
      total.ignores_parent_state = parent != nullptr && !total.is_journal;
      add(std::move(total));
    }
    if (parent != nullptr && !signs.contains(true)) {
      for (const Selection& selection : selections_of(*parent->parent)) {
        add(total_by_parent(facts, table, column, *parent, selection));
      }
    }
  }
}

Total total_of_bank(const Facts& facts, bool counts) {
  Total total{.is_anchor = true,
              .words = counts ? "the number of charges" : "the sum of charges less refunds",
              .alias = counts ? "charges" : "charged",
              .sql = counts ? "SELECT count(*) FROM bank_charges WHERE refunded < amount"
                            : "SELECT coalesce(sum(amount - refunded), 0) FROM bank_charges",
              .changes = std::vector<Fixed>(facts.steps.size())};
  for (const Payment& payment : facts.sample.payments) {
    total.add(facts.step_at(payment.at_us), (counts ? payment.charges : payment.amount) * kOne);
  }
  return total;
}

struct Equation {
  struct Term {
    std::int64_t factor = 1;
    const Total* total = nullptr;
  };
  // A lower one is better.
  using Rank = std::tuple<std::size_t, std::size_t, bool, std::size_t, bool, bool, std::size_t>;

  std::vector<Term> terms;  // the anchor is first, with a positive factor
  Rank rank = {};
};

// How the sides of an equation have come apart during the run.
struct Course {
  Course(const Facts& facts, const std::vector<Equation::Term>& terms) {
    const bool is_of_bank = terms.front().total->table == nullptr;
    for (std::size_t step = 0; step < facts.steps.size(); ++step) {
      Fixed change = 0;
      for (const auto& [factor, total] : terms) {
        change += factor * total->changes[step];
      }
      difference += change;
      steps_apart += (is_of_bank ? difference < 0 : difference != 0) ? 1 : 0;
      if (const std::size_t request = facts.steps[step].request; request != kBackground) {
        by_request[request] += change;
      } else if (change != 0) {
        background_raises.insert(change > 0);
      }
    }
    std::erase_if(by_request, [](const auto& it) { return it.second == 0; });
  }

  // Whether a request has made up for an earlier one, in a way in which no job or webhook has.
  bool needs_client() const {
    return std::ranges::any_of(by_request, [this](const auto& it) {
      const bool raises = it.second > 0;
      return raises != (by_request.begin()->second > 0) && !background_raises.contains(raises);
    });
  }

  Fixed difference = 0;  // at the end
  // No commit includes a charge. So for the bank only the steps count in which the rows are ahead.
  std::size_t steps_apart = 0;
  std::map<std::size_t, Fixed> by_request;  // what each has left unbalanced
  std::set<bool> background_raises;
};

// Nothing: it does not hold at the end, or only because a client has come back. The equation is
// best whose sides have changed for the same request, and then in the same commit.
std::optional<Equation::Rank> rank_of(const Facts& facts,
                                      const std::vector<Equation::Term>& terms) {
  const Total& anchor = *terms.front().total;
  const Course course(facts, terms);
  // Two totals that have changed once each, and apart, may have nothing to do with each other.
  const bool may_be_chance = anchor.table != nullptr && !course.by_request.empty() &&
                             std::ranges::count_if(anchor.changes, std::identity()) < 2;
  if (course.difference != 0 || course.needs_client() || may_be_chance) {
    return std::nullopt;
  }
  const Total& last = *terms.back().total;
  const std::int64_t ratio = terms.front().factor * std::abs(terms.back().factor);
  const bool is_indirect = (anchor.table == nullptr && last.is_anchor) ||
                           (anchor.table != nullptr && last.ignores_parent_state) ||
                           (last.table != nullptr && means(last.table->name(), Meaning::temporary));
  return Equation::Rank(course.by_request.size(), terms.size(), is_indirect, course.steps_apart,
                        ratio != 1 && ratio != kCentsPerUnit, !last.column, last.states);
}

bool can_be_joined(const Total& a, const Total& b) {
  return &a != &b && (a.table == nullptr || b.table == nullptr
                          ? a.table != b.table
                          : a.table->machine == b.table->machine && a.alias != b.alias);
}

class EquationSearch {
 public:
  EquationSearch(const Facts& facts, const Total& anchor) : facts_(facts), anchor_(anchor) {}

  // Tries the anchor alone, and with one or two of the others. The best comes first. A further run
  // may refute it, so some more follow.
  std::vector<Equation> among(const std::vector<Total>& others) {
    constexpr std::size_t kAlternatives = 6;
    if (anchor_.table != nullptr) {
      consider({{.total = &anchor_}});
    }
    for (const Total& other : others) {
      consider_pair(other);
    }
    for (std::size_t i = 0; i < others.size(); ++i) {
      for (const Total& third : std::span(others).subspan(i + 1)) {
        consider_triple(others[i], third);
      }
    }
    std::ranges::stable_sort(found_, {}, &Equation::rank);
    found_.resize(std::min(found_.size(), kAlternatives));
    return found_;
  }

 private:
  void consider(std::vector<Equation::Term> terms) {
    if (const std::optional<Equation::Rank> rank = rank_of(facts_, terms)) {
      found_.push_back({.terms = std::move(terms), .rank = *rank});
    }
  }

  // The factors may also be a price, if one side counts rows.
  void consider_pair(const Total& other) {
    constexpr std::int64_t kLargestFactor = 1'000'000;
    if (!can_be_joined(anchor_, other)) {
      return;
    }
    const Fixed own = anchor_.change;
    const Fixed theirs = other.change;
    const auto consider_with = [&](std::int64_t factor, std::int64_t other_factor) {
      consider({{.factor = factor, .total = &anchor_}, {.factor = other_factor, .total = &other}});
    };
    if (own == 0 || theirs == 0) {
      for (const std::int64_t sign : {1, -1}) {
        consider_with(1, sign);
        consider_with(1, sign * kCentsPerUnit);
      }
      return;
    }
    const std::int64_t divisor = std::gcd(own, theirs) * (theirs < 0 ? -1 : 1);
    const std::int64_t factor = theirs / divisor;
    const std::int64_t other_factor = -own / divisor;
    const std::int64_t ratio = factor * std::min(std::abs(other_factor), kLargestFactor);
    const bool counts_things =
        !other.column || means(other.table->column_name(*other.column), Meaning::stock);
    if (ratio == 1 || ratio == kCentsPerUnit ||
        (counts_things && factor <= kCentsPerUnit && std::abs(other_factor) < kLargestFactor &&
         changes_in_proportion(other, factor, other_factor))) {
      consider_with(factor, other_factor);
    }
  }

  // Otherwise the factors only make an average of different prices.
  bool changes_in_proportion(const Total& other, std::int64_t factor,
                             std::int64_t other_factor) const {
    return std::ranges::all_of(
               anchor_.changes,
               [&](Fixed it) { return (factor * it) % (other_factor * kOne) == 0; }) &&
           !other.has_fractions;
  }

  void consider_triple(const Total& second, const Total& third) {
    if (!can_be_joined(anchor_, second) || !can_be_joined(anchor_, third) ||
        !can_be_joined(second, third) || second.change == 0 || third.change == 0) {
      return;
    }
    for (const std::int64_t second_factor : {1, -1}) {
      for (const std::int64_t third_factor : {1, -1}) {
        if (anchor_.change + (second_factor * second.change) + (third_factor * third.change) == 0) {
          consider({{.total = &anchor_},
                    {.factor = second_factor, .total = &second},
                    {.factor = third_factor, .total = &third}});
        }
      }
    }
  }

  const Facts& facts_;
  const Total& anchor_;
  std::vector<Equation> found_;
};

Check check_of(const Facts& facts, const Equation& equation) {
  std::vector<std::string> totals;
  std::vector<std::string> words;
  std::vector<std::string> left;
  std::vector<std::string> right;
  Fixed constant = 0;
  bool has_fractions = false;
  std::string database;
  for (const auto& [factor, total] : equation.terms) {
    totals.push_back(fmt::format("  ({}) AS {}", total->sql, total->alias));
    words.push_back(total->words);
    (factor > 0 ? left : right)
        .push_back(std::abs(factor) == 1 ? total->alias
                                         : fmt::format("{} * {}", std::abs(factor), total->alias));
    constant += factor * total->start;
    has_fractions = has_fractions || total->has_fractions;
    database = total->table == nullptr ? database : facts.database_of(*total->table);
  }
  if (constant < 0) {
    left.push_back(number_sql(-constant));
  } else if (constant > 0 || right.empty()) {
    right.push_back(number_sql(constant));
  }
  const std::string one = fmt::to_string(fmt::join(left, " + "));
  const std::string other = fmt::to_string(fmt::join(right, " + "));
  const bool is_alone = words.size() == 1;
  return {
      .name = is_alone ? words.front() + " does not change"
                       : fmt::format("{} agrees with {}", words.front(),
                                     fmt::join(std::span(words).subspan(1), " and ")),
      .reason =
          is_alone ? "Requests have only moved it between rows." : "They have changed together.",
      // The column may have floating-point numbers.
      .query = fmt::format(
          "SELECT * FROM (SELECT\n{}) totals\nWHERE {}", fmt::join(totals, ",\n"),
          has_fractions ? fmt::format("abs({} - ({})) > 0.001", one, other) : one + " <> " + other),
      .database = database};
}

}  // namespace

void add_totals(const Facts& facts, Suggestions& to) {
  std::vector<Total> all;
  for (const TableFacts& table : facts.tables) {
    if (!table.is_record && !table.lives.empty()) {
      add_totals_of(facts, table, all);
    }
  }
  std::set<const Total*> explained;
  const auto explain = [&](const Total& anchor, const std::vector<Total>& by,
                           const std::string& name) {
    const std::vector<Equation> found = EquationSearch(facts, anchor).among(by);
    for (const Equation& equation : found) {
      to.checks.emplace_back(check_of(facts, equation)).total = name;
    }
    return found.empty() ? std::vector<Equation::Term>() : found.front().terms;
  };
  for (const Total& total : all) {
    if (!total.is_anchor || explained.contains(&total)) {
      continue;
    }
    for (const auto& [factor, term] : explain(total, all, to.totals.emplace_back(total.words))) {
      explained.insert(term);
      // A journal that records each change agrees with any mistake, and so does `sold` beside
      // `stock`. So the orders must agree too.
      if (term != &total && (term->is_journal || term->table == total.table)) {
        std::vector<Total> others;
        std::ranges::copy_if(all, std::back_inserter(others), [&, term = term](const Total& it) {
          return it.table != term->table && !it.is_anchor;
        });
        explain(total, others, total.words + ", again");
      }
    }
  }
  const std::array of_bank{total_of_bank(facts, false), total_of_bank(facts, true)};
  if (!facts.sample.payments.empty()) {
    to.totals.push_back(of_bank.front().words);
    for (const Total& total : of_bank) {
      explain(total, all, to.totals.back());
    }
  }
}

}  // namespace suggest
