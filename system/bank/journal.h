// What the bank has moved, in the table `journal`: the truth about money for the properties and for
// audits, and the charges that look like one purchase paid twice.
//
// Two charges look like that when their metadata names the same order, unless orders are paid in
// instalments. Otherwise two charges, refunds or transfers do when all that describes them is
// equal, but for metadata about the attempt, and their metadata names an order; for refunds, a
// return. Without that they do when they have the same key, or the merchant had not heard of the
// first when making the second.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "system/bank/vault.h"

namespace bank {

struct JournalRow {
  std::int64_t sequence = 0;
  // Those of RecordMovement, or `closed`: nothing can be charged under this object any more.
  std::string kind;
  std::string name;       // metadata[key]
  std::string reference;  // metadata[reference]
  std::int64_t amount = 0;
  std::string movement;
  std::string object;
  std::string key;        // of the request that caused it
  std::string label;      // for people: amount, order, description
  std::int64_t twin = 0;  // the earlier row that this one seems to repeat
  std::string advice;     // what to do about that
};

inline constexpr const char* kAdviceOnInstalments =
    "The two charges differ. If an order may be paid in parts, start the bank with --instalments.";

// A charge, a refund or its failure, and how well it could be compared with the earlier ones.
struct Comparison {
  std::string kind;                   // as in JournalRow
  bool is_named = false;              // it names its order, or its return
  std::vector<std::string> metadata;  // the names
  Json movement = {};  // its id, payment_intent, amount, currency, idempotency_key and metadata
};

class Journal {
 public:
  Journal(Vault& vault, bool takes_instalments)
      : vault_(vault), takes_instalments_(takes_instalments) {}

  // `of`: the intent or transfer or refund whose metadata counts.
  JournalRow write(std::string kind, const Json& of, std::string object, std::string movement,
                   std::int64_t amount, std::string key);
  // The merchant gets no answer, or a 500, for the request that has written this row. Until an
  // answer names its object, he does not know of it. A restart forgets this.
  void note_unheard(const JournalRow& row, bool is_error) { unheard_[row.object] = is_error; }
  void note_heard(std::string_view body);
  // The request that is carried out next has waited since this row was the last. Whoever has sent
  // the same meanwhile has not waited for its answer. INT64_MAX: it has not waited.
  void note_wait(std::int64_t since) { waits_since_ = since; }
  std::int64_t last_sequence();

  std::vector<JournalRow> latest(std::int64_t most);  // the oldest of them first
  std::vector<JournalRow> paid_twice();
  std::vector<Comparison> take_comparisons() { return std::exchange(comparisons_, {}); }
  JournalRow row(std::int64_t sequence);
  std::int64_t count(std::string_view kind);

 private:
  Json with_session(Json object);
  Json purpose_of(const Json& object);
  bool has_same_purpose(const Json& first, const Json& second);
  void look_for_twin(JournalRow& row, const Json& of, const std::string& likeness, bool is_named);

  Vault& vault_;
  const bool takes_instalments_;
  std::vector<Comparison> comparisons_;
  std::int64_t waits_since_ = INT64_MAX;
  std::map<std::string, bool> unheard_;  // by object: whether he got a 500
};

// "pi_1 under the key k-17"
std::string mention_of(const JournalRow& row);

}  // namespace bank
