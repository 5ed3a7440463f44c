// What a statement touches, judged by the rows that the database has. An ORM reads by one column
// what it writes by another, and reaches most tables through joins, so the text alone makes all its
// statements on a table conflict.
//
// A use of a table reads whatever has the values that its condition asks for, whether or not such a
// row exists yet. A join asks for the values in the rows that the joined table can give. Those are
// only right until another request changes them, but that write conflicts with the statement too.
// A write touches each row that it can concern, with all the values of that row.
#pragma once

#include <optional>
#include <vector>

#include "simnet/calls/footprints.h"
#include "simnet/calls/known_rows.h"

namespace calls {

class RowTouches {
 public:
  // Ownership: `schema` and `rows` outlive it.
  RowTouches(const Schema& schema, KnownRows& rows, Protocol store, StatementFootprint statement,
             SqlTerms terms);

  // Adds what the statement may write to the known rows, and returns its footprint. Call it again
  // when other statements have run, until this one is answered. `answer`: null before that, or if
  // it is also that of other statements.
  Footprint evaluate(const Answer* answer);

 private:
  using Alternatives = std::vector<RowValues>;  // a row has all values of one of them
  struct Reach {
    Alternatives alternatives;
    std::optional<KnownRows::Places> rows = {};  // null: they are not known, or too many
  };

  Alternatives alternatives_of(const RowCondition& condition, std::size_t use) const;
  Alternatives alternatives_of_join(UsedColumn own, UsedColumn other, std::size_t use) const;
  Reach reach_of(const std::string& table, Alternatives alternatives) const;
  bool names_a_key(std::size_t use, const Alternatives& alternatives) const;
  void resolve_uses();

  void add(const std::string& table, RowValues row, SqlEffect::Kind kind,
           const GivenValues& assigned = {});
  void add_read(const std::string& table, const Alternatives& alternatives);
  void add_rows(const std::string& table, const Reach& reach, SqlEffect::Kind kind);
  void add_update(const std::string& table, const Reach& reach);
  void add_children(const std::string& table, const RowValues& deleted);
  void add_insert(const std::string& table, const Answer* answer);
  void add_upsert(const std::string& table, const RowValues& row);
  GivenValues with_defaults(const std::string& table, GivenValues given) const;
  void learn_returned_values(const std::string& table, const Answer& answer);

  const Schema& schema_;
  KnownRows& rows_;
  const Protocol store_;
  const StatementFootprint statement_;
  const std::optional<SqlUses> uses_;  // null: the rows say nothing about this statement
  KnownRows::Places inserted_;
  bool has_learned_ = false;
  // Of one evaluation.
  std::vector<std::optional<Reach>> reaches_;  // by use
  std::set<std::pair<std::string, RowValues>> deleted_;
  Footprint footprint_;
};

}  // namespace calls
