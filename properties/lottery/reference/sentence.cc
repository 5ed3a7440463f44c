#include "properties/lottery/reference/sentence.h"

namespace properties {
namespace {

Sentence numbered(std::int64_t number, std::set<std::int64_t> Mentions::* kind) {
  Sentence sentence = std::to_string(number);
  (sentence.mentions.*kind).insert(number);
  return sentence;
}

}  // namespace

void Mentions::add(const Mentions& other) {
  nodes.insert(other.nodes.begin(), other.nodes.end());
  terms.insert(other.terms.begin(), other.terms.end());
  entries.insert(other.entries.begin(), other.entries.end());
  bank_rows.insert(other.bank_rows.begin(), other.bank_rows.end());
}

Sentence operator+(Sentence left, const Sentence& right) {
  left.text += right.text;
  left.mentions.add(right.mentions);
  return left;
}

Sentence as_node(std::int64_t id) { return numbered(id, &Mentions::nodes); }
Sentence as_term(std::int64_t term) { return numbered(term, &Mentions::terms); }
Sentence as_entry(std::int64_t index) { return numbered(index, &Mentions::entries); }
Sentence as_bank_row(std::int64_t sequence) { return numbered(sequence, &Mentions::bank_rows); }

}  // namespace properties
