#include "system/bank/journal.h"

#include <algorithm>
#include <utility>

#include "system/bank/money.h"

namespace bank {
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

// "Order-ID" and "order_number" both give "order".
std::string stem_of(const std::string& name) {
  std::string plain;
  for (const char c : name) {
    plain += c == '_' || c == '-' ? "" : std::string(1, static_cast<char>(c | ' '));
  }
  for (const std::string_view ending : {"id", "number"}) {
    if (plain.ends_with(ending)) {
      return plain.substr(0, plain.size() - ending.size());
    }
  }
  return plain;
}

// Such as "order_id 17"; empty: the metadata names none of `stems`.
std::string named_in(const Json& metadata, std::initializer_list<const char*> stems) {
  for (const char* stem : stems) {
    for (const auto& [name, value] : metadata.items()) {
      if (stem_of(name) == stem) {
        return name + " " + value.get<std::string>();
      }
    }
  }
  return {};
}

std::string order_in(const Json& metadata) {
  return named_in(metadata, {"order", "purchase", "invoice", "booking", "reference"});
}

// Such as "payment_attempt", "retryCount" or "Order 5, try 2".
bool mentions_attempt(const std::string& text) {
  constexpr std::string_view kWords =
      " attempt attempts try tries retry retries retrycount correlation trace idempotency "
      "idempotencykey nonce timestamp ts ";
  std::string word;
  bool follows_small = false;
  for (const char c : text + " ") {
    const bool is_small = c >= 'a' && c <= 'z';
    const bool is_capital = c >= 'A' && c <= 'Z';
    if (!is_small && (!is_capital || follows_small) &&
        kWords.find(" " + std::exchange(word, {}) + " ") != kWords.npos) {
      return true;
    }
    word += is_small || is_capital ? std::string(1, static_cast<char>(c | ' ')) : "";
    follows_small = is_small;
  }
  return false;
}

// Whether metadata of this name tells two tries apart, and not two things to pay for.
bool is_about_attempt(const std::string& name) {
  constexpr std::string_view kStems =
      " request span key uu time created createdat host hostname server worker p pod podname "
      "servedby handledby processedby replica ";
  return mentions_attempt(name) || kStems.find(" " + stem_of(name) + " ") != kStems.npos;
}

std::string advice_for(const JournalRow& first, const JournalRow& second, bool got_error) {
  const std::string by_state =
      second.kind == "charge"
          ? "create the intent, store its id, and only then confirm it: an intent is never paid "
            "twice."
      : second.kind == "refund"
          ? "name the return in the refund's metadata, and list the refunds of the payment before "
            "you send it again."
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
         " Make one key for each " + (second.kind == "refund" ? "refund" : "purchase") +
         ", and send it with every try. Better still, " + by_state;
}

}  // namespace

std::string mention_of(const JournalRow& row) {
  return row.object + (row.key.empty() ? " without a key" : " under the key " + row.key);
}

JournalRow Journal::write(std::string kind, const Json& of, std::string object,
                          std::string movement, std::int64_t amount, std::string key) {
  const Json metadata = (kind == "charge" ? with_session(of) : of).at("metadata");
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
  // `since` tells two purchases apart to which a restore of the shop has given one id.
  std::string likeness = row.kind + " " + row.label + " " + order + " " +
                         text_in(of, "destination") + " " + text_in(metadata, "since");
  for (const std::string& part :
       {order, text_in(of, "description"), text_in(of, "customer"), text_in(of, "destination")}) {
    row.label += part.empty() ? "" : ", " + part;
  }
  if (row.kind == "charge" || row.kind == "payout") {
    if (order.empty()) {
      likeness = row.kind + " " + row.label;
    } else if (row.kind == "charge" && !takes_instalments_) {
      likeness = "charge " + order + " " + text_in(metadata, "since");
    }
    look_for_twin(row, of, likeness, !order.empty());
  } else if (row.kind == "refund") {
    // One order may have several returns, so its name is not enough.
    const std::string named =
        named_in(metadata, {"return", "refund", "rma", "creditnote", "reference"});
    const Json paid = with_session(vault_.find(text_in(of, "payment_intent")));
    row.label += named.empty() || named == order ? "" : ", " + named;
    likeness = "refund " + std::to_string(amount) + " " + text_in(of, "charge");
    look_for_twin(row, of, likeness, !named.empty() && named != order_in(paid.at("metadata")));
  } else {
    likeness.clear();
  }
  if (row.kind == "refund_failure") {
    comparisons_.push_back({.kind = row.kind, .metadata = {}});
  }
  if (row.kind == "charge" || row.kind.starts_with("refund")) {
    comparisons_.back().movement = {
        {"id", row.object},
        {"payment_intent", row.kind == "charge" ? row.object : text_in(of, "payment_intent")},
        {"amount", amount},
        {"currency", text_in(of, "currency")},
        {"idempotency_key", row.key},
        {"metadata", metadata},
        {"purpose", purpose_of(of)}};
  }
  vault_.database().run(
      "INSERT INTO journal VALUES (NULL, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12)",
      row.kind, row.name, row.reference, text_in(metadata, "since"), row.amount, row.movement,
      row.object, row.key, row.label, likeness, row.twin, row.advice);
  row.sequence = vault_.database().last_row();
  return row;
}

// A shop often names its order only in the session.
Json Journal::with_session(Json object) {
  const Json session = vault_.find(vault_.parent_of(text_in(object, "id")), "checkout.session");
  if (!session.is_null()) {
    Json metadata = session.at("metadata");
    if (session.at("client_reference_id").is_string()) {
      metadata["reference"] = session.at("client_reference_id");
    }
    metadata.update(object.at("metadata"));
    object["metadata"] = std::move(metadata);
    object["payer"] = session.value("customer_email", Json());
  }
  return object;
}

// Who pays for what. A shop may make its customer anew for each try, so the address counts.
Json Journal::purpose_of(const Json& object) {
  const Json whole = with_session(object);
  const std::string email = text_in(vault_.find(text_in(whole, "customer")), "email");
  std::map<std::string, std::string> metadata;
  for (const auto& [name, value] : whole.at("metadata").items()) {
    if (!is_about_attempt(name)) {
      metadata[name] = value;
    }
  }
  return Json::array(
      {email.empty() ? text_in(whole, "customer") + text_in(whole, "payer") : email, metadata});
}

bool Journal::has_same_purpose(const Json& first, const Json& second) {
  const std::string before = text_in(first, "description");
  const std::string now = text_in(second, "description");
  return (before == now || mentions_attempt(before + " " + now)) &&
         purpose_of(first) == purpose_of(second);
}

void Journal::look_for_twin(JournalRow& row, const Json& of, const std::string& likeness,
                            bool is_named) {
  comparisons_.push_back({.kind = row.kind, .is_named = is_named, .metadata = {}});
  for (const auto& [name, value] : of.at("metadata").items()) {
    comparisons_.back().metadata.push_back(name);
  }
  for (const JournalRow& earlier : journal_rows(vault_.database().query(
           kJournalRows + "WHERE likeness = ?1 AND likeness <> '' ORDER BY sequence DESC LIMIT 100",
           likeness))) {
    const auto unheard = unheard_.find(earlier.object);
    if (!is_named && unheard == unheard_.end() && earlier.sequence <= waits_since_ &&
        (row.key.empty() || row.key != earlier.key)) {
      continue;
    }
    const Json first = vault_.find(earlier.object);
    if (first.is_null()) {
      continue;  // it is of another account
    }
    const Json charge = vault_.find(text_in(first, "latest_charge"));
    if ((charge.is_object() && charge.at("refunded") == true) ||
        text_in(first, "status") == "failed") {
      continue;  // that is paid anew
    }
    const bool is_same = has_same_purpose(first, of);
    // Two known customers do not pay for one order, so such a name is not that of an order.
    const std::string payer = purpose_of(of).at(0);
    const std::string first_payer = purpose_of(first).at(0);
    const bool has_other_payer = payer != first_payer && payer.find('@') != payer.npos &&
                                 first_payer.find('@') != payer.npos;
    if (!is_same && (takes_instalments_ || !is_named || row.kind != "charge" || has_other_payer)) {
      continue;
    }
    row.twin = earlier.sequence;
    row.advice = is_same && earlier.amount == row.amount
                     ? advice_for(earlier, row, unheard != unheard_.end() && unheard->second)
                     : kAdviceOnInstalments;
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

}  // namespace bank
