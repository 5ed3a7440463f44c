#include "properties/rows/suggest/suggest.h"

#include "properties/rows/suggest/shapes.h"

namespace suggest {

Suggestions suggest_checks(const Sample& sample) {
  const Facts facts(sample);
  Suggestions all;
  add_never_negative(facts, all);
  add_uniqueness(facts, add_limits(facts, all), all);
  add_totals(facts, all);
  add_relations(facts, all);
  add_passing_states(facts, all);
  add_confirmations(facts, all);
  std::map<std::string, std::string> first_database;  // by name
  for (Check& check : all.checks) {
    if (first_database.emplace(check.name, check.database).first->second != check.database) {
      check.name += " in " + check.database;
    }
  }
  return all;
}

}  // namespace suggest
