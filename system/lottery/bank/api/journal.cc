#include "system/lottery/bank/api/journal.h"

#include <algorithm>
#include <utility>

#include "system/lottery/protocol/money.h"

namespace lottery::api {
namespace {

const std::string kJournalRows =
    "SELECT sequence, kind, name, reference, amount, movement, object, key, label, twin, advice "
    "FROM journal ";

std::vector<JournalRow> journal_rows(store::Query query) {
  return query.all([](const store::Query& row) {
    return JournalRow{row.integer(0), row.text(1),    row.text(2), row.text(3),
                      row.integer(4), row.text(5),    row.text(6), row.text(7),
                      row.text(8),    row.integer(9), row.text(10)};
  });
}

// Such as "order_id 17"; empty: the metadata names none.
std::string order_in(const Json& metadata) {
  for (const char* word : {"order", "purchase", "invoice", "booking", "reference"}) {
    for (const auto& [name, value] : metadata.items()) {
      std::string plain;
      for (const char c : name) {
        plain += c == '_' || c == '-' ? "" : std::string(1, static_cast<char>(c | ' '));
      }
      for (const char* ending : {"", "id", "number"}) {
        if (plain == std::string(word) + ending) {
          return name + " " + value.get<std::string>();
        }
      }
    }
  }
  return {};
}

std::string advice_for(const JournalRow& first, const JournalRow& second, bool got_error) {
  const std::string by_state =
      second.kind == "charge"
          ? "create the intent, store its id, and only then confirm it: an intent is never paid "
            "twice."
          : "give the transfer a transfer_group, and list that group before you send it again.";
  if (!second.key.empty() && second.key == first.key) {
    return "The key was forgotten before it was repeated. Do not repeat a request on the next day, "
           "but " +
           by_state;
  }
  if (got_error) {
    return "The first request got a 500, which does not mean that nothing was paid. Do not start "
           "anew after a 500, but " +
           by_state;
  }
  return std::string(first.key.empty() && second.key.empty()
                         ? "The requests have no Idempotency-Key."
                         : "Each try has a key of its own.") +
         " Make one key for each purchase, and send it with every try. Better still, " + by_state;
}

}  // namespace

std::string mention_of(const JournalRow& row) {
  return row.object + (row.key.empty() ? " without a key" : " under the key " + row.key);
}

JournalRow Journal::write(std::string kind, const Json& of, std::string object,
                          std::string movement, std::int64_t amount, std::string key) {
  const Json& metadata = of.at("metadata");
  const std::string order = order_in(metadata);
  JournalRow row{0,
                 std::move(kind),
                 text_in(metadata, "key"),
                 text_in(metadata, "reference"),
                 amount,
                 std::move(movement),
                 std::move(object),
                 std::move(key),
                 money(amount) + " " + text_in(of, "currency"),
                 0,
                 {}};
  // `since` tells two purchases of a lottery apart to which a restore has given one id.
  std::string likeness = row.kind + " " + row.label + " " + order + " " +
                         text_in(of, "destination") + " " + text_in(metadata, "since");
  for (const std::string& part :
       {order, text_in(of, "description"), text_in(of, "customer"), text_in(of, "destination")}) {
    row.label += part.empty() ? "" : ", " + part;
  }
  if (row.kind == "charge" || row.kind == "payout") {
    likeness = order.empty() ? row.kind + " " + row.label : likeness;
    look_for_twin(row, likeness, !order.empty());
  } else {
    likeness.clear();
  }
  vault_.database().run(
      "INSERT INTO journal VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12)",
      row.kind, row.name, row.reference, text_in(metadata, "since"), row.amount, row.movement,
      row.object, row.key, row.label, likeness, row.twin, row.advice);
  row.sequence = vault_.database().last_row();
  return row;
}

void Journal::look_for_twin(JournalRow& row, const std::string& likeness, bool names_order) {
  for (const JournalRow& earlier : journal_rows(vault_.database().query(
           kJournalRows + "WHERE likeness = ?1 AND likeness <> '' ORDER BY sequence DESC LIMIT 100",
           likeness))) {
    const auto unheard = unheard_.find(earlier.object);
    if (!names_order && unheard == unheard_.end() && earlier.sequence <= waits_since_ &&
        (row.key.empty() || row.key != earlier.key)) {
      continue;
    }
    const Json charge = vault_.find(text_in(vault_.find(earlier.object), "latest_charge"));
    if (charge.is_object() && charge.at("refunded") == true) {
      continue;  // that order is paid anew
    }
    row.twin = earlier.sequence;
    row.advice = advice_for(earlier, row, unheard != unheard_.end() && unheard->second);
    unheard_.erase(earlier.object);
    return;
  }
}

void Journal::note_heard(std::string_view body) {
  std::erase_if(unheard_, [&](const auto& each) { return body.find(each.first) != body.npos; });
}

std::vector<JournalRow> Journal::latest(std::int64_t most) {
  std::vector<JournalRow> rows =
      journal_rows(vault_.database().query(kJournalRows + "ORDER BY sequence DESC LIMIT ?1", most));
  std::ranges::reverse(rows);
  return rows;
}

std::vector<JournalRow> Journal::paid_twice() {
  return journal_rows(vault_.database().query(kJournalRows + "WHERE twin <> 0 ORDER BY sequence"));
}

JournalRow Journal::row(std::int64_t sequence) {
  return journal_rows(vault_.database().query(kJournalRows + "WHERE sequence = ?1", sequence))
      .at(0);
}

std::int64_t Journal::last_sequence() {
  return vault_.database().integer("SELECT max(sequence) FROM journal");
}

std::int64_t Journal::count(std::string_view kind) {
  return vault_.database().integer("SELECT count(*) FROM journal WHERE kind = ?1", kind);
}

}  // namespace lottery::api
